// The languages that the chat brings. To add one, translate all English files, and list the result here.

import { en, type Texts } from "./en.js";

export const languages: Record<string, { name: string; load: () => Promise<Partial<Texts>> }> = {
  en: { name: "English", load: () => Promise.resolve(en) },
  de: { name: "Deutsch", load: async () => (await import("./de.js")).de },
  es: { name: "Español", load: async () => (await import("./es.js")).es },
  fr: { name: "Français", load: async () => (await import("./fr.js")).fr },
  pt: { name: "Português", load: async () => (await import("./pt.js")).pt },
  ar: { name: "العربية", load: async () => (await import("./ar.js")).ar },
  ja: { name: "日本語", load: async () => (await import("./ja.js")).ja },
  zh: { name: "中文", load: async () => (await import("./zh.js")).zh },
};
