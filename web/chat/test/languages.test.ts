// The chat's translations, and an app's own texts.

import assert from "node:assert/strict";
import { test } from "node:test";

import { chooseLocale } from "../src/texts/catalogs.js";
import type { AppTexts, Texts } from "../src/texts/contract.js";
import { direction, languages, setAppTexts, setLanguage, t } from "../src/texts/index.js";
import { english } from "./visitor.js";

Object.defineProperty(globalThis, "navigator", { value: { languages: ["en-US"] } });

const formsOf = (entry: Texts[keyof Texts]) => typeof entry === "string" ? { other: entry } : entry;
const placesIn = (text: string) => [...new Set(text.match(/\{[^}]*\}/g))].sort();

function use(tag: string, texts?: AppTexts): Promise<void> {
  setAppTexts(use, texts);
  return setLanguage(tag);
}

for (const [tag, { load }] of Object.entries(languages).filter(([tag]) => tag !== "en"))
  test(`${tag} has every entry and every placeholder of English`, async () => {
    const [texts, rules] = [await load(), new Intl.PluralRules(tag)];
    const selected: string[] = Array.from({ length: 200 }, (_, count) => rules.select(count));
    assert.deepEqual(Object.keys(texts).sort(), Object.keys(english).sort());
    for (const [key, entry] of Object.entries(texts))
      for (const [form, text] of Object.entries(formsOf(entry))) {
        const counts = selected.filter(each => each === form).length;
        // A form for a single number may spell that number out.
        const needed = (text: string) => placesIn(text).filter(place => counts > 1 || place !== "{0}");
        assert.ok(text && counts > 0, `${key} has no usable form ${form}`);
        assert.deepEqual(needed(text), needed(formsOf(english[key as keyof Texts]).other), key);
      }
  });

test("the wanted language wins if it has texts, and the browser adds its region", () => {
  const choose = (wanted: string) => chooseLocale(wanted, ["nl", "de-CH", "en"], [{ "sv-SE": {} }]);
  assert.deepEqual(["", "de", "de-AT", "pt_br", "fi", "sv", "not a tag"].map(choose),
    ["de-CH", "de-CH", "de-AT", "pt-BR", "de-CH", "sv", "de-CH"]);
});

test("an entry comes from the closest catalog, with that catalog's plural rules", async () => {
  const texts: AppTexts = {
    "pt": { save: "pt", close: "pt" }, "pt-PT": { save: "Guardar" }, "en": { send: "Post" },
    "ru": () => Promise.resolve({ replyCount: { one: "{0} ответ", few: "{0} ответа", other: "{0} ответов" } }),
  };
  await use("pt-PT", texts);
  assert.deepEqual([t("save"), t("close"), t("send")], ["Guardar", "pt", "Enviar"]);
  await use("ru", texts);
  assert.deepEqual([t("replyCount", 21), t("replyCount", 3), t("replyCount", 5), t("memberCount", 21), t("send")],
    ["21 ответ", "3 ответа", "5 ответов", "21 members", "Post"]);
});

test("numbers and the direction follow the locale", async () => {
  await use("de");
  assert.deepEqual([t("memberCount", 1200), direction()], ["1.200 Mitglieder", "ltr"]);
  await use("ar-EG");
  assert.deepEqual([t("replyCount", 3), direction()], ["٣ ردود", "rtl"]);
  await use("yi", { yi: {} });
  assert.equal(direction(), "rtl");
});

test("malformed texts and failed loads are reported, and the chat's own texts serve", async context => {
  const { mock } = context.mock.method(console, "error", () => undefined);
  await use("de-AT", { "de": { save: null, close: { one: "x" }, send: "Los" } as unknown as Texts,
    "de-AT": () => Promise.reject(new Error("offline")) });
  assert.deepEqual([t("save"), t("close"), t("send")], ["Speichern", "Schließen", "Los"]);
  for (const words of ["'save'", "'close'", "could not be loaded"])
    assert.ok(mock.calls.some(call => String(call.arguments[0]).includes(words)), words);
});
