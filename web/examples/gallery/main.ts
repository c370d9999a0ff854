// `npm run gallery` in web/ runs this. docs/build/fitting.md has its pictures.

import { start } from "./start.js";

const { url, stop } = await start();
process.once("SIGINT", () => void stop());
console.log(`The gallery is at ${url}`);
