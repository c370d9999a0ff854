// Turns a ServerFrame into the library's JSON, as the annotations of the schema say. The node's twin is the code that
// schema/generator/json_code.cpp prints.

import { isList, isStruct, type Notes, type Struct, type Type } from "../codec/layout.js";
import { toHex } from "../wire/ids.js";
import { forms, shapes } from "./answer_shapes.js";
import { idToHex } from "./hex.js";
import type { Links } from "./links.js";
import { optional, type Output } from "./messages.js";
import { Id, ServerFrame } from "./schema.js";

/** An enum is empty with its first word, and a struct if all its fields are. */
const isEmpty = (type: Type, x: unknown): boolean => isStruct(type)
  ? type.fields().every(([name, fieldType]) => isEmpty(fieldType, (x as Record<string, unknown> | undefined)?.[name]))
  : typeof type === "object" && "names" in type ? x === type.names[0] : !optional(x);

class Writer implements Output {
  constructor(readonly links?: Links) {}

  /** Each member of a frame is an object. A single value stands in it under the name of its $member. */
  frame(x: ServerFrame): object {
    const [name, type] = ServerFrame.fields().find(([name, , , tag]) => tag !== undefined && name in x) ?? [];
    const id = optional(x.request_id);
    if (!name || !type)
      return { id, unknown: {} };
    const [value, notes = {}] = [x[name as keyof ServerFrame], ServerFrame.notes[name]];
    const fields = type === "Void" ? {}
      : isStruct(type) && type !== Id ? this.struct(type, value) : this.#field(notes.member!, type, value, notes);
    return { id, [name]: { ...fields, ...this.#shape(value, notes) } };
  }

  /** A shape takes the place of the union. */
  struct<T>(type: Struct<T>, x: T): object {
    const result = {};
    for (const [name, fieldType, , tag] of type.fields()) {
      const [value, notes = {}] = [x[name as keyof T], type.notes[name]];
      if (notes.json !== "" && (tag === undefined || (value !== undefined && !type.notes.$?.shape)))
        Object.assign(result, this.#field(notes.json ?? name, fieldType, value, notes));
    }
    return Object.assign(result, this.#shape(x, type.notes.$));
  }

  #shape(x: unknown, notes?: Notes): object | undefined {
    return notes?.shape ? shapes[notes.shape]!(x as never, this) : undefined;
  }

  #field(name: string, type: Type, x: unknown, { optional, flat, form }: Notes): object {
    if (optional && isEmpty(type, x))
      return {};
    return flat ? this.struct(type as Struct, x)
      : { [name]: form ? forms[form]!(x as never, this) : this.#value(type, x) };
  }

  #value(type: Type, x: unknown): unknown {
    if (isList(type))
      return (x as unknown[]).map(item => this.#value(type.list, item));
    return type === "Void" ? true : isStruct(type) && type !== Id ? this.struct(type, x) : x;
  }
}

/** Ids and bytes become hexadecimal digits. Integers that need all 64 bits are texts already. */
function replacer(_: string, x: unknown): unknown {
  if (typeof x === "bigint")
    return Number(x);
  if (x instanceof Uint8Array)
    return toHex(x, 2);
  return typeof (x as Partial<Id> | undefined)?.high === "bigint" ? idToHex(x as Id) : x;
}

/** Throws a CodecError if a stored message in the frame is malformed. */
export const toJson = (frame: ServerFrame, links?: Links): string =>
  JSON.stringify(new Writer(links).frame(frame), replacer);
