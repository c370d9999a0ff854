// `npm run live` in web/ runs this.

import { openLiveEvent } from "./live.js";

const { url, stop } = await openLiveEvent();
process.once("SIGINT", () => void stop());
console.log(`The live event is at ${url}`);
