// The languages that the chat brings. To add one, translate all English files, and list the result here.

import { en, type Texts } from "./en.js";

export const languages: Record<string, { name: string; load: () => Promise<Partial<Texts>> }> = {
  en: { name: "English", load: () => Promise.resolve(en) },
  zh: { name: "中文", load: async () => (await import("./zh.js")).zh },
};
