// `npm run shop` in web/ runs this. docs/build/apps.md explains the shop.

import { slowModel } from "./assistant.js";
import { openShop } from "./shop.js";

const { url, stop } = await openShop(slowModel);
process.once("SIGINT", () => void stop());
console.log(`The shop is at ${url}. Sign in with any password as ada or bob, and in another browser as sam.`);
