// Runs the schema compiler and decodes its CodeGeneratorRequest. The layouts are a part of capnp/schema.capnp,
// as `capnp compile -ocapnp` prints it.

import { execFileSync } from "node:child_process";

import { decode } from "../src/codec/decode.js";
import { struct, widths, type Field as Layout, type Struct } from "../src/codec/layout.js";

/** In the order of the unions of Type and Value. */
const kinds = [
  "Void", "Bool", "Int8", "Int16", "Int32", "BigInt64", "Uint8", "Uint16", "Uint32", "BigUint64", "Float32", "Float64",
  "Text", "Data", "List", "Enum", "Struct",
] as const;

export interface Type {
  kind: typeof kinds[number] | "unknown";
  id: bigint;
  element?: Type;
}

export interface Annotation {
  /** Of the node that declares it. */
  id: bigint;
  value: { text?: string };
}

export interface Field {
  name: string;
  annotations: Annotation[];
  tag: number;
  slot?: { offset: number; type: Type; hasDefault: boolean; default: { integer?: boolean | number | bigint } };
  group?: bigint;
}

export interface Node {
  id: bigint;
  /** As in "client.capnp:Content.File". */
  name: string;
  annotations: Annotation[];
  struct?: { dataWords: number; pointers: number; tagOffset: number; fields: Field[] };
  enumerants?: { name: string }[];
}

/** Of a field outside the union. */
export const noTag = 0xffff;

/** Decoding takes the sizes of structs from the wire. */
const layout = <T>(tagOffset: number, fields: () => Layout[]) => struct<T>(0, 0, tagOffset, fields);

const type: Struct = layout(0, () => [
  ["kind", { names: kinds }, 0], ["id", "BigUint64", 1], ["element", type, 0, kinds.indexOf("List")],
]);

const value = layout(0, () => [
  ["integer", "Bool", 16, kinds.indexOf("Bool")],
  ["integer", "Uint16", 1, kinds.indexOf("Enum")],
  ["text", "Text", 0, kinds.indexOf("Text")],
  ...(Object.keys(widths) as (keyof typeof widths)[]).filter(kind => !kind.startsWith("Float"))
    .map((kind): Layout => ["integer", kind, widths[kind] === 1 ? 2 : 1, kinds.indexOf(kind)]),
]);

const annotation = layout(0, () => [["id", "BigUint64", 0], ["value", value, 0]]);

const slot = layout(0, () => [
  ["offset", "Uint32", 1], ["type", type, 2], ["default", value, 3], ["hasDefault", "Bool", 128],
]);

const field = layout(4, () => [
  ["name", "Text", 0], ["annotations", { list: annotation }, 1], ["tag", "Uint16", 1, undefined, BigInt(noTag)],
  ["slot", { group: slot }, 0, 0], ["group", "BigUint64", 2, 1],
]);

const structNode = layout(0, () => [
  ["dataWords", "Uint16", 7], ["pointers", "Uint16", 12], ["tagOffset", "Uint32", 8], ["fields", { list: field }, 3],
]);

const enumerant = layout(0, () => [["name", "Text", 0]]);

const node = layout(6, () => [
  ["id", "BigUint64", 0], ["name", "Text", 0], ["annotations", { list: annotation }, 2],
  ["struct", { group: structNode }, 0, 1], ["enumerants", { list: enumerant }, 3, 2],
]);

const request = layout<{ nodes: Node[] }>(0, () => [["nodes", { list: node }, 0]]);

export const compile = (path: string): Node[] => decode(request, execFileSync("capnp", ["compile", "-o-", path])).nodes;
