// Texts, lists and units in a language. React Native may lack `Intl.PluralRules` and `Intl.ListFormat`.

export type Plural = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string };

export function formOf(entry: string | Plural, count: number, locale: string): string {
  return typeof entry === "string" ? entry
    : entry[Intl.PluralRules ? new Intl.PluralRules(locale).select(count) : count === 1 ? "one" : "other"]
      ?? entry.other;
}

/** Puts the values in the places {0}, {1} and so on. */
export const filled = (text: string, values: (string | number)[], locale: string): string =>
  text.replace(/\{(\d)\}/g, (place, at: number) => values[at]?.toLocaleString(locale) ?? place);

export const listIn = (locale: string, items: string[]): string =>
  Intl.ListFormat ? new Intl.ListFormat(locale).format(items) : items.join(", ");

/** In the largest unit that fits. */
export function inUnits(locale: string, value: number, units: Record<string, number>,
  unitDisplay: "short" | "long"): string {
  const [unit, size] = Object.entries(units).find(([, size]) => value >= size || size === 1)!;
  return (value / size).toLocaleString(locale, { style: "unit", unit, unitDisplay, maximumFractionDigits: 1 });
}

export const durationIn = (locale: string, seconds: number): string =>
  inUnits(locale, seconds, { day: 86_400, hour: 3600, minute: 60, second: 1 }, "long");
