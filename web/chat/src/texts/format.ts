// Times, sizes and lists in the user's language. Times are microseconds since 1970.

import { durationIn, inUnits, listIn } from "../../../client/src/internal.js";
import type { Access } from "../client.js";
import { locale, t, type TextKey } from "./index.js";

const dateFormats = new Map<string, Intl.DateTimeFormat>(); // They are slow to create.

function formatDate(time: number, options: Intl.DateTimeFormatOptions): string {
  const key = locale() + JSON.stringify(options);
  if (!dateFormats.has(key))
    dateFormats.set(key, new Intl.DateTimeFormat(locale(), options));
  return dateFormats.get(key)!.format(time / 1000);
}

/** The number of the local day. */
export function dayOf(time: number): number {
  const date = new Date(time / 1000);
  return Math.floor((date.getTime() - date.getTimezoneOffset() * 60_000) / 86_400_000);
}

const daysAgo = (time: number) => dayOf(Date.now() * 1000) - dayOf(time);
const yearIfOld = (time: number) => daysAgo(time) > 300 ? "numeric" : undefined;

export function clock(time: number): string {
  return formatDate(time, { timeStyle: "short" });
}

export function dateAndTime(time: number): string {
  return daysAgo(time) === 0 ? clock(time) : formatDate(time, { dateStyle: "medium", timeStyle: "short" });
}

export function dayName(time: number): string {
  const name = (["today", "yesterday"] as const)[daysAgo(time)];
  return name ? t(name) : formatDate(time, { weekday: "long", day: "numeric", month: "long", year: yearIfOld(time) });
}

export function shortTime(time: number): string {
  if (daysAgo(time) < 7)
    return daysAgo(time) < 1 ? clock(time) : formatDate(time, { weekday: "short" });
  return formatDate(time, { day: "numeric", month: "short", year: yearIfOld(time) });
}

/** The size of a sealed file is that of its ciphertext, which has 16 more bytes for each piece of 64 KiB. */
export const sizeOfFile = ({ size, key }: { size: number; key?: string }): string =>
  fileSize(key ? Math.max(0, size - 16 * Math.ceil(size / 65_552)) : size);

/** Hermes on iOS converts units, so there sizes get international symbols. */
export function fileSize(bytes: number): string {
  if (inUnits("en", 1000, { kilobyte: 1000 }, "short") !== "1 kB")
    return bytes < 1e6 ? `${numeral(Math.ceil(bytes / 1e3))} kB` : `${numeral(Math.round(bytes / 1e5) / 10)} MB`;
  return inUnits(locale(), bytes, { gigabyte: 1e9, megabyte: 1e6, kilobyte: 1e3, byte: 1 },
    bytes < 1e3 ? "long" : "short");
}

export function duration(seconds: number): string {
  return durationIn(locale(), seconds);
}

/** For a list of choices: what 0 means, the usual times, and the current one, which another client may have set. */
export function secondsOptions(zero: TextKey, usual: number[], current = 0): [number, string][] {
  return [...new Set([0, ...usual, current])].map(seconds => [seconds, seconds ? duration(seconds) : t(zero)]);
}

/** As in 0:07. */
export function minutesAndSeconds(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return `${numeral(Math.floor(seconds / 60))}:${numeral(seconds % 60).padStart(2, numeral(0))}`;
}

export function accessOptions(): [Access, string][] {
  return (["closed", "by_request", "open"] as const).map(access => [access, t(`access_${access}`)]);
}

export function listOf(items: string[]): string {
  return listIn(locale(), items);
}

export function numeral(value: number): string {
  return value.toLocaleString(locale());
}
