// `npm run gallery` in web/ runs this. docs/build/fitting.md has its pictures.

import { openGallery } from "./gallery.js";

const { url, stop } = await openGallery();
process.once("SIGINT", () => void stop());
console.log(`The gallery is at ${url}`);
