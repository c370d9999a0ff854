// Reads the fields of a request by name, and checks their types. The node's twin is schema/json/fields.cpp.

import { fail } from "../codec/layout.js";
import type { Fields } from "../wire/types.js";
import { fromBase64 } from "./base64.js";
import { fromHex, idFromHex } from "./hex.js";
import type { Id } from "./schema.js";

export const forever = 2n ** 63n - 1n;

/** What requests take from their connection. */
export interface Context {
  /** For a request without a counter or nonce of its own. */
  counter: bigint;
  directId(peer: string): string;
  /** Good for secrets. */
  randomBytes(count: number): Uint8Array;
}

/** A field that is left out reads as zero or empty, except for ids and words without a default. */
export class FieldReader {
  #fields: Fields;
  #unread: Set<string>;

  private constructor(fields: Fields, readonly context: Context) {
    this.#fields = fields;
    this.#unread = new Set(Object.keys(fields));
  }

  /** Throws a CodecError if a field is wrong, or `read` did not use it. */
  static read<T>(fields: unknown, context: Context, read: (x: FieldReader) => T): T {
    if (!fields || typeof fields !== "object" || Array.isArray(fields))
      fail("this is no object");
    const reader = new FieldReader(fields as Fields, context);
    const result = read(reader);
    for (const name of reader.#unread)
      if (reader.has(name))
        fail(`'${name}' is not known here`);
    return result;
  }

  has(name: string): boolean {
    return this.#fields[name] != null;
  }

  need(...names: string[]): this {
    names.forEach(name => this.has(name) || fail(`'${name}' is missing`));
    return this;
  }

  /** Allows fields that are not read. */
  skipRest(): void {
    this.#unread.clear();
  }

  /** Calls the function of the one field that is there. */
  oneOf<T>(choices: Record<string, (name: string) => NoInfer<T>>): T {
    const [name, second] = Object.keys(choices).filter(name => this.has(name));
    return name && !second ? choices[name]!(name) : fail(`give one of ${Object.keys(choices).join(", ")}`);
  }

  text(name: string): string {
    const value = this.#take(name) ?? "";
    return typeof value === "string" ? value : fail(`'${name}' is a text`);
  }

  matching(name: string, pattern: RegExp, what: string): string {
    return pattern.test(this.text(name)) ? this.text(name) : fail(`'${name}' is ${what}`);
  }

  word<W extends string>(name: string, { names }: { names: readonly W[] }, otherwise?: W): W {
    const word = this.has(name) ? this.text(name) : otherwise;
    return names.find(x => x === word) ?? fail(`'${name}' is one of ${names.join(", ")}`);
  }

  flag(name: string): boolean {
    const value = this.#take(name) ?? false;
    return typeof value === "boolean" ? value : fail(`'${name}' is true or false`);
  }

  float(name: string): number {
    const value = this.#take(name);
    return typeof value === "number" ? value : fail(`'${name}' is a number`);
  }

  /** A number that JavaScript would round is given as a text. */
  uint64(name: string, otherwise = 0n): bigint {
    const value = (this.#take(name) ?? otherwise) as string;
    return typeof value !== "object" && /^\d+$/.test(value) ? BigInt(`${value}`)
      : fail(`'${name}' is a number, from 0 on`);
  }

  uint32(name: string, otherwise?: bigint): number {
    return Number(this.uint64(name, otherwise));
  }

  /** Microseconds, "forever", or a date of RFC 3339. */
  time(name: string): bigint {
    const value = this.#take(name);
    const isDate = typeof value === "string" && /^\d{4}-\d\d-\d\d(T.*(Z|[+-]\d\d:\d\d))?$/i.test(value);
    const seconds = isDate ? Math.floor(Date.parse(value) / 1000) : NaN;
    if (isNaN(seconds))
      return value === "forever" ? forever : this.uint64(name);
    const fraction = /\.(\d{1,6})/.exec(value as string)?.[1] ?? "";
    return BigInt(seconds) * 1_000_000n + BigInt(fraction.padEnd(6, "0"));
  }

  /** The end of a range. A day alone stands for its last microsecond. */
  endTime(name: string): bigint {
    const isDay = /^\d{4}-\d\d-\d\d$/.test(this.#fields[name] as string);
    return this.time(name) + (isDay ? 86_400_000_000n - 1n : 0n);
  }

  /** An object of the app, as a text. */
  json(name: string): string {
    const value = this.#take(name);
    return value == null ? ""
      : typeof value === "object" && !Array.isArray(value) ? JSON.stringify(value) : fail(`'${name}' is an object`);
  }

  bytes(name: string): Uint8Array {
    return fromHex(this.matching(name, /^(?:[\da-f]{2})*$/i, "in hexadecimal digits"));
  }

  base64(name: string): Uint8Array {
    const text = this.matching(name, /^[\dA-Za-z+/]*={0,2}$/, "in base64");
    return text.length % 4 ? fail(`'${name}' is in base64`) : fromBase64(text);
  }

  id(name: string): Id {
    return idFromHex(this.matching(name, /^[\da-f]{32}$/i, "32 hexadecimal digits"));
  }

  /** The id of a device or of a link. */
  shortId(name: string): bigint {
    return BigInt(`0x${this.matching(name, /^[\da-f]{16}$/i, "16 hexadecimal digits")}`);
  }

  /** An id, or "@bob" for the chat with bob. */
  conversation(name: string): Id {
    const text = this.text(name);
    return /^@[\w.-]{1,64}$/.test(text) ? idFromHex(this.context.directId(text)) : this.id(name);
  }

  user(name: string): string {
    return this.text(name).replace(/^@/, "");
  }

  users(name: string): string[] {
    return this.list(name, x => x.user(name));
  }

  object<T>(name: string, read: (x: FieldReader) => T): T {
    return FieldReader.read(this.#take(name), this.context, read);
  }

  objects<T>(name: string, read: (x: FieldReader) => T): T[] {
    return this.list(name, x => x.object(name, read));
  }

  /** `read` gets each item under the name of the list. */
  list<T>(name: string, read: (x: FieldReader) => T): T[] {
    const items = this.#take(name) ?? [];
    return Array.isArray(items) ? items.map((item: unknown) => FieldReader.read({ [name]: item }, this.context, read))
      : fail(`'${name}' is a list`);
  }

  #take(name: string): unknown {
    this.#unread.delete(name);
    return this.#fields[name];
  }
}
