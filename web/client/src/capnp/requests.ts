// Turns the library's requests into members of ClientFrame, as the annotations of the schema say. The node's twin is
// the code that schema/generator/json_code.cpp prints.

import { fail, isList, isStruct, type Field, type Init, type Notes, type Struct, type Type } from "../codec/layout.js";
import { FieldReader, type Context } from "./fields.js";
import { defaults, forms, shapes } from "./request_shapes.js";
import { ClientFrame, Id } from "./schema.js";

const wordLists = ["tags", "with", "features", "options"];

/** Throws a CodecError if the request is malformed. */
export function toRequest(member: string, fields: unknown, context: Context): Init<ClientFrame> {
  const [, type] = ClientFrame.fields().find(([name, , , tag]) => name === member && tag !== undefined) ?? [];
  const notes = ClientFrame.notes[member] ?? {};
  if (!type || notes.json === "")
    fail(`'${member}' is no request`);
  return {
    [member]: FieldReader.read(fields, context, x => type === "Void" ? null
      : isStruct(type) && type !== Id ? { ...struct(x, type), ...shape(x, type, notes), ...defaults[member]?.(x) }
        : field(x, notes.member!, type, notes)),
  };
}

const shape = (x: FieldReader, type: Struct, notes = type.notes.$) =>
  notes?.shape ? shapes[notes.shape]!(x, struct, type) : {};

const jsonName = ({ notes }: Struct, name: string) => notes[name]?.json ?? name;

/** The wire cannot tell such a value from an omitted one. A pointer can be null. */
const isDefault = (value: unknown, type: Type) =>
  typeof type === "object" && "names" in type ? value === type.names[0] : [false, 0, 0n].includes(value as 0);

/** A shape takes the place of the union. */
function struct(x: FieldReader, type: Struct): object {
  const result: Record<string, unknown> = {};
  const members = [];
  for (const layout of type.fields()) {
    const [name, fieldType, , tag] = layout;
    if (tag !== undefined)
      members.push(layout);
    else if (jsonName(type, name))
      result[name] = field(x, jsonName(type, name), fieldType, type.notes[name]);
  }
  const clear = type.fields()
    .flatMap(([name, fieldType]) => type.notes[name]?.clearable && isDefault(result[name], fieldType) ? name : []);
  if (clear[0])
    result.clear = clear;
  return { ...result, ...members.length && !type.notes.$?.shape ? union(x, type, members) : shape(x, type) };
}

/** Exactly one member is given. With $words, those without a value are words of one field. */
function union(x: FieldReader, type: Struct, members: Field[]): object {
  const words = type.notes.$?.words;
  const verbs = members.filter(([, memberType]) => memberType === "Void").map(([name]) => name);
  const names = verbs.map(verb => jsonName(type, verb));
  return x.oneOf<object>(Object.fromEntries(members.map(([member, memberType]) => words && verbs.includes(member)
    ? [words, () => ({ [verbs[names.indexOf(x.word(words, { names }))]!]: null })]
    : [jsonName(type, member), (name: string) => ({ [member]: field(x, name, memberType, type.notes[member]) })])));
}

function field(x: FieldReader, name: string, type: Type, notes: Notes = {}): unknown {
  const { required, optional, clearable, flat, form } = notes;
  if (required)
    x.need(name);
  if ((optional ?? clearable) && !x.has(name))
    return undefined;
  return flat ? struct(x, type as Struct) : form ? forms[form]!(x, name) : value(x, name, type);
}

/** The ids of users have names that end with _id. Lists of texts are names of users, except those in `wordLists`. */
function value(x: FieldReader, name: string, type: Type): unknown {
  if (type === Id)
    return name.endsWith("_id") ? x.id(name) : x.conversation(name);
  if (isStruct(type))
    return x.has(name) ? x.object(name, y => struct(y, type)) : undefined;
  if (isList(type))
    return x.list(name, y => type.list === "Text" && !wordLists.includes(name) ? y.user(name)
      : value(y, name, type.list) ?? y.need(name));
  if (typeof type === "object")
    return "names" in type ? x.word(name, type, type.names[0]) : fail(`'${name}' needs a shape`);
  switch (type) {
    case "Void": return x.flag(name) ? null : fail(`'${name}' is true`);
    case "Bool": return x.flag(name);
    case "Text": return x.text(name);
    case "Data": return x.bytes(name);
    case "BigInt64": return x.time(name);
    case "BigUint64": return x.uint64(name);
    case "Float64": return x.has(name) ? x.float(name) : 0;
    default: return x.uint32(name);
  }
}
