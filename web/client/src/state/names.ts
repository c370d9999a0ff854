import { deletedName } from "../wire/messages.js";

/** Whether the node has made the name from an app's id. Such a name means nothing to people. */
export function isDerived(name: string): boolean {
  return /^u-[a-z2-7]{26}$/.test(name);
}

/** Returns @name, or nothing if people cannot use the name. */
export function handleOf(name: string): string {
  return isDerived(name) || name === deletedName ? "" : `@${name}`;
}

/** Removes the characters that reorder text, with which `invoice<U+202E>fdp.exe` looks like a PDF. */
export function inPlainOrder(text: string): string {
  return text.replace(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, "");
}
