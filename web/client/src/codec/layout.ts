// How generated files describe a schema. The encoding is that of https://capnproto.org/encoding.html.

/** Bytes that are no valid frame, or a value that does not fit its field. */
export class CodecError extends Error {
  override name = "CodecError";
}

export function fail(why: string): never {
  throw new CodecError(why);
}

/** The bytes of each type of number. The names are those of DataView's methods. */
export const widths = {
  Int8: 1, Int16: 2, Int32: 4, BigInt64: 8, Uint8: 1, Uint16: 2, Uint32: 4, BigUint64: 8, Float32: 4, Float64: 8,
};

export type Scalar = keyof typeof widths | { names: readonly string[] };
export type Pointer = "Text" | "Data" | { list: Scalar | Pointer } | Struct;
export type Type = "Void" | "Bool" | Scalar | Pointer | { group: Struct };

export type Field = [
  name: string,
  type: Type,
  /** In the data section, in units of the type's size; or in the pointer section. */
  offset: number,
  /** Of a member of the union. */
  tag?: number,
  /** The wire has the value XOR this. */
  defaultValue?: bigint,
];

/** The annotations that say how a struct or a field looks in JSON. The end of schema/client.capnp explains them. */
export interface Notes {
  json?: string;
  member?: string;
  required?: true;
  optional?: true;
  clearable?: true;
  flat?: true;
  form?: string;
  shape?: string;
  words?: string;
}

export interface Struct<T = unknown> {
  dataWords: number;
  pointers: number;
  /** In units of 16 bits. */
  tagOffset: number;
  /** A function, because structs may contain each other. */
  fields(): Field[];
  /** By the name of the field. Those of the struct itself are under `$`. */
  notes: Partial<Record<string, Notes>>;
  /** For the type checker only. */
  value?: T;
}

/** A value to encode. A field that is left out has its default. */
export type Init<T> = T extends Uint8Array ? T : T extends (infer Item)[] ? Init<Item>[]
  : T extends object ? { [K in keyof T]?: Init<T[K]> } : T;

export function struct<T>(dataWords: number, pointers: number, tagOffset: number, list: () => Field[],
  notes: Struct["notes"] = {}): Struct<T> {
  let fields: Field[] | undefined;
  return { dataWords, pointers, tagOffset, fields: () => fields ??= list(), notes };
}

export const isScalar = (type: Type): type is Scalar => typeof type === "string" ? type in widths : "names" in type;
export const isStruct = (type: Type): type is Struct => typeof type === "object" && "fields" in type;
export const isList = (type: Type): type is { list: Scalar | Pointer } => typeof type === "object" && "list" in type;
export const isGroup = (type: Type): type is { group: Struct } => typeof type === "object" && "group" in type;

export const numberType = (type: Scalar): keyof typeof widths => typeof type === "string" ? type : "Uint16";

/** The bytes of a number, or of a pointer. */
export const widthOf = (type: Scalar | Pointer): number => isScalar(type) ? widths[numberType(type)] : 8;

/** The lowest two bits of a pointer. */
export const pointerKind = { struct: 0, list: 1, far: 2 };

/** The three bits of a list pointer that give the size of its elements. */
export const sizeCode = (element: Scalar | Pointer): number =>
  isScalar(element) ? 2 + Math.log2(widthOf(element)) : isStruct(element) ? 7 : 6;

export const padded = (bytes: number): number => 8 * Math.ceil(bytes / 8);

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
