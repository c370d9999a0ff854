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

const largestUnit = (value: number, units: Record<string, number>) =>
  Object.entries(units).find(([, size]) => value >= size || size === 1)!;

/** In the largest unit that fits. */
export function inUnits(locale: string, value: number, units: Record<string, number>,
  unitDisplay: "short" | "long"): string {
  const [unit, size] = largestUnit(value, units);
  return (value / size).toLocaleString(locale, { style: "unit", unit, unitDisplay, maximumFractionDigits: 1 });
}

/** Hermes on iOS converts units, and writes 1 hour as 3,600 seconds. There, durations get international symbols. */
export function durationIn(locale: string, seconds: number): string {
  const units = { day: 86_400, hour: 3600, minute: 60, second: 1 };
  if (inUnits("en", 3600, units, "long") === "1 hour")
    return inUnits(locale, seconds, units, "long");
  const [symbol, size] = largestUnit(seconds, { d: 86_400, h: 3600, min: 60, s: 1 });
  return `${(seconds / size).toLocaleString(locale, { maximumFractionDigits: 1 })} ${symbol}`;
}
