// Reads a frame into plain objects. Every pointer is checked against its segment, and the work is linear in the
// frame's size. A union member of a later schema is left out, and such an enumerant is "unknown".

import { fromUtf8 } from "../util/utf8.js";
import { segmentBounds } from "./framing.js";
import {
  fail, isGroup, isScalar, isStruct, numberType, pointerKind, sizeCode, viewOf, widthOf,
  type Field, type Pointer, type Scalar, type Struct,
} from "./layout.js";

const maxDepth = 16;
/** Many pointers may share a target, so a small frame could stand for a huge value. */
const maxAmplification = 4;

/** What a pointer points to. `size` is the pointer's upper half. */
interface Target {
  segment: DataView;
  at: number;
  kind: number;
  size: number;
}

const dataBytes = (size: number) => 8 * (size & 0xffff);
const structBytes = (size: number) => dataBytes(size) + 8 * (size >>> 16);

/** Throws a CodecError if the bytes are no valid frame. */
export function decode<T>(type: Struct<T>, frame: Uint8Array): T {
  return new Decoder(frame).root(type) as T;
}

class Decoder {
  #segments: DataView[];
  #budget: number;

  constructor(frame: Uint8Array) {
    const bounds = segmentBounds(frame) ?? fail("truncated frame");
    this.#segments = bounds.slice(1).map((end, i) => viewOf(frame.subarray(bounds[i], end)));
    this.#budget = maxAmplification * frame.length;
  }

  root(type: Struct): unknown {
    return this.#object(type, this.#follow(this.#segments[0]!, 0), 0);
  }

  /** Undefined for a null pointer. */
  #follow(segment: DataView, at: number): Target | undefined {
    const pointer = this.#pointer(segment, at);
    if (pointer?.kind !== pointerKind.far)
      return pointer;
    const pad = this.#pointer(pointer.segment, pointer.at);
    if (!pointer.double)
      return pad;
    if (pad?.kind !== pointerKind.far || pad.double)
      fail("bad landing pad");
    const { kind = pointerKind.struct, size = 0 } = this.#pointer(pointer.segment, pointer.at + 8) ?? {};
    return { ...pad, kind, size };
  }

  #pointer(segment: DataView, at: number): Target & { double?: boolean } | undefined {
    checkBounds(segment, at, 8);
    const low = segment.getInt32(at, true);
    const size = segment.getUint32(at + 4, true);
    const kind = low & 3;
    if (kind !== pointerKind.far)
      return low || size ? { segment, at: at + 8 + 8 * (low >> 2), kind, size } : undefined;
    return { segment: this.#segments[size] ?? fail("no such segment"), at: 8 * (low >>> 3), kind, size,
      double: (low & 4) !== 0 };
  }

  /** An empty object costs a word too. */
  #visit(target: Target, kind: number, bytes: number): void {
    if (target.kind !== kind)
      fail("wrong kind of pointer");
    checkBounds(target.segment, target.at, bytes);
    if ((this.#budget -= bytes || 8) < 0)
      fail("traversal limit exceeded");
  }

  #object(type: Pointer, target: Target | undefined, depth: number): unknown {
    if (depth > maxDepth)
      fail("nested too deeply");
    if (type === "Data")
      return target ? this.#bytes(target).slice() : new Uint8Array(0);
    if (type === "Text")
      return target ? toText(this.#bytes(target)) : "";
    if (!isStruct(type))
      return target ? this.#list(type.list, target, depth) : [];
    if (target)
      this.#visit(target, pointerKind.struct, structBytes(target.size));
    return this.#struct(type, target ?? { segment: this.#segments[0]!, at: 0, kind: 0, size: 0 }, depth);
  }

  #struct(type: Struct, target: Target, depth: number): object {
    const which = this.#field(["", "Uint16", type.tagOffset], target, depth);
    const value: Record<string, unknown> = {};
    for (const field of type.fields()) {
      const [name, , , tag = which] = field;
      if (tag === which)
        value[name] = this.#field(field, target, depth);
    }
    return value;
  }

  /** A struct of an earlier schema may end before the field. */
  #field([, type, offset, , defaultValue]: Field, target: Target, depth: number): unknown {
    const { segment, at, size } = target;
    const data = dataBytes(size);
    if (type === "Void")
      return null;
    if (type === "Bool")
      return (offset < 8 * data && !!(segment.getUint8(at + (offset >> 3)) & 1 << offset % 8)) !== !!defaultValue;
    if (isGroup(type))
      return this.#struct(type.group, target, depth);
    const begin = offset * widthOf(type);
    if (isScalar(type))
      return begin < data ? scalar(type, segment, at + begin, defaultValue) : scalar(type, zeros, 0, defaultValue);
    const present = data + begin < structBytes(size);
    return this.#object(type, present ? this.#follow(segment, at + data + begin) : undefined, depth + 1);
  }

  /** The number of elements, or for structs the number of their words. */
  #length(element: Scalar | Pointer, target: Target): number {
    const length = target.size >>> 3;
    if (target.size % 8 !== sizeCode(element))
      fail("wrong kind of list");
    this.#visit(target, pointerKind.list, length * widthOf(element) + (isStruct(element) ? 8 : 0));
    return length;
  }

  #bytes(target: Target): Uint8Array {
    const { segment, at } = target;
    return new Uint8Array(segment.buffer, segment.byteOffset + at, this.#length("Uint8", target));
  }

  #list(element: Scalar | Pointer, target: Target, depth: number): unknown[] {
    const { segment, at } = target;
    const length = this.#length(element, target);
    if (isScalar(element))
      return Array.from({ length }, (_, i) => scalar(element, segment, at + i * widthOf(element)));
    if (!isStruct(element))
      return Array.from({ length }, (_, i) => this.#object(element, this.#follow(segment, at + 8 * i), depth + 1));
    // The first word is like a struct pointer, with the number of elements as its offset.
    const tag = segment.getUint32(at, true);
    const size = segment.getUint32(at + 4, true);
    const step = structBytes(size);
    if ((tag >>> 2) * step > 8 * length)
      fail("elements overrun their list");
    const values = [];
    for (let i = 0; i < tag >>> 2; ++i)
      values.push(this.#object(element, { segment, at: at + 8 + i * step, kind: tag & 3, size }, depth + 1));
    return values;
  }
}

const zeros = viewOf(new Uint8Array(8));

function checkBounds(segment: DataView, at: number, bytes: number): void {
  if (at < 0 || at + bytes > segment.byteLength)
    fail("pointer out of bounds");
}

function scalar(type: Scalar, view: DataView, at: number, defaultValue?: bigint): unknown {
  let value = view[`get${numberType(type)}`](at, true);
  if (defaultValue)
    value = typeof value === "bigint" ? value ^ defaultValue : Number(BigInt(value) ^ defaultValue);
  return typeof type === "string" ? value : type.names[Number(value)] ?? "unknown";
}

function toText(bytes: Uint8Array): string {
  return bytes.at(-1) === 0 ? fromUtf8(bytes.subarray(0, -1)) : fail("text without a final NUL");
}
