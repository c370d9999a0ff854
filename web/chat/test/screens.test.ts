import assert from "node:assert/strict";
import { test } from "node:test";

import axe from "axe-core";

import { suite } from "../../test/suite.js";
import type { Texts } from "../src/texts/en.js";
import { languages } from "../src/texts/languages.js";
import { pseudo, pseudoLocale } from "../src/texts/pseudo.js";
import { Fixture, phone } from "./fixture.js";
import { tour } from "./tour.js";
import { english } from "./visitor.js";

const fixture = await Fixture.start();
await fixture.parleyctl("push", "add", "web", "--web", "mailto:ops@example.org");

// These three run in the page.

async function violations(runOnly?: string[]): Promise<string[]> {
  const result = await (window as unknown as { axe: typeof axe }).axe
    .run([...document.querySelectorAll("html, dialog")].at(-1)!, { runOnly, resultTypes: ["violations"] });
  return result.violations.flatMap(({ id, nodes }) => nodes.map(node => `${id} ${node.html} ${node.failureSummary}`));
}

function allTexts(): string[] {
  return [...document.querySelectorAll("body :not(script, kbd)")].flatMap(element => [
    ...[...element.childNodes].filter(child => child instanceof Text).map(child => child.data),
    ...["aria-label", "title", "placeholder", "alt"].map(name => element.getAttribute(name) ?? ""),
  ]);
}

function misfits(): string[] {
  return [...document.querySelectorAll("button, input, select, textarea, .row, .bubble, .checkbox, dialog, p")]
    .filter(element => {
      const { left, right, width, height } = element.getBoundingClientRect();
      const isTarget = !element.matches("p, .bubble, [type=checkbox]");
      const reach = parseFloat(getComputedStyle(element, "::after").height) || Math.min(width, height);
      return width > 1 && (left < -0.5 || right > 320.5 || (isTarget && reach < 43.5));
    }).map(element => element.outerHTML.slice(0, 120));
}

/** The names of the product, of languages, users, hosts, browsers and emoji, and recovery keys. */
const sameInAllLanguages = new RegExp([
  ...Object.values(languages).map(({ name }) => name),
  /Parley|@all|UTC|localhost|[a-z]+\.x|Chrome, \w+|:[\w+-]+:|(?:[A-Z2-7]{4}-?){4}/.source,
].join("|"), "g");

suite("every screen", fixture.stop, () => {
  test("axe finds no violation, in light and in dark", async () => {
    const visitor = await fixture.visit({}, fixture.namedUrl);
    const { page } = visitor;
    const found: string[] = [];
    await page.addInitScript(axe.source); // The tour loads the page again.
    await page.evaluate(axe.source);
    await tour(fixture, visitor, async screen => {
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme });
        // The themes differ in colours only.
        const rules = colorScheme === "dark" ? ["color-contrast", "link-in-text-block"] : undefined;
        found.push(...(await page.evaluate(violations, rules)).map(text => `${screen}, ${colorScheme}: ${text}`));
      }
    });
    assert.deepEqual(found, []);
  });

  test("no text is forgotten, and right to left all fits into 320 px with targets of 44 px", async () => {
    const visitor = await fixture.visit({ ...phone, storageState: {
      cookies: [],
      origins: [{ origin: fixture.namedUrl, localStorage: [{ name: "parley-language", value: pseudoLocale }] }],
    } }, fixture.namedUrl);
    visitor.texts = Object.fromEntries(Object.entries(english)
      .map(([key, text]) => [key, typeof text === "string" ? pseudo(text) : text])) as Texts;
    const found: string[] = [];
    await visitor.sees("html[dir=rtl]");
    await tour(fixture, visitor, async screen => {
      const forgotten = (await visitor.page.evaluate(allTexts))
        .filter(text => /[a-z]/i.test(text.replace(sameInAllLanguages, "")));
      found.push(...[...forgotten, ...await visitor.page.evaluate(misfits)].map(text => `${screen}: ${text}`));
    }, { words: pseudo, suffix: ".x" });
    assert.deepEqual(found, []);
  });
});
