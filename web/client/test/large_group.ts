// Measures how long a page is blocked while it begins, joins and changes a group of 250 devices.
// It is a benchmark, and fails on no time. Run it on a quiet machine.

import { openBrowser } from "../../test/browser.js";
import { bundle, serve } from "../../test/site.js";

const browser = await openBrowser();
const page = await browser.newPage();
await page.goto(await serve({ "/page.js": bundle("client/test/support/large_group_page.ts", "--minify") }));
console.table(await page.evaluate(
  "Promise.all([import('/page.js'), import('/page.js?2')]).then(([one, other]) => one.begin().then(other.follow))"));
await browser.close();
