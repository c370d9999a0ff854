// Saves pictures of every screen, to look at them:
//
//   OUT=folder [CHAT_LANGUAGE=zh] [SCREENS='list|conversation'] [WIDTHS=1400,390] \
//     web/test/run.sh chat/test/screenshots.ts

import { test } from "node:test";

import { suite } from "../../test/suite.js";
import { languages } from "../src/texts/languages.js";
import { Fixture } from "./fixture.js";
import { tour } from "./tour.js";

const { OUT = "../build/screenshots", CHAT_LANGUAGE = "en", SCREENS = "", WIDTHS = "1400,800,390" } = process.env;
const fixture = await Fixture.start();
await fixture.parleyctl("push", "add", "web", "--web", "mailto:ops@example.org");

suite("screenshots", fixture.stop, () => {
  test(`are saved in ${OUT}`, async () => {
    const visitor = await fixture.visit({ locale: CHAT_LANGUAGE }, fixture.namedUrl);
    const { page } = visitor;
    if (CHAT_LANGUAGE !== "en")
      visitor.texts = { ...visitor.texts, ...await languages[CHAT_LANGUAGE]!.load() };
    await tour(fixture, visitor, async screen => {
      if (!new RegExp(SCREENS).test(screen))
        return;
      await page.mouse.move(0, 0);
      for (const width of WIDTHS.split(",").map(Number))
        for (const colorScheme of ["light", "dark"] as const) {
          await page.setViewportSize({ width, height: 780 });
          await page.emulateMedia({ colorScheme });
          await page.screenshot({ path: `${OUT}/${screen}-${CHAT_LANGUAGE}-${width}-${colorScheme}.png` });
        }
      await page.setViewportSize({ width: Number(WIDTHS.split(",")[0]), height: 780 }); // Menus open at this width.
    });
  });
});
