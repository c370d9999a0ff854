// Turns a schema into TypeScript: a type and a layout for each struct and enum. Fields and enumerants are in
// snake_case, as in the library. Members of a union are optional fields. Constants are left out.
// A layout also has the annotations that say how its struct looks in JSON.

import { compile, noTag, type Annotation, type Field, type Node, type Type } from "./compiler.js";
import { block, heading } from "./text.js";

/** The names of `Notes` in codec/layout.ts. Only the members of a frame also keep `member`. */
const jsonAnnotations = ["json", "required", "optional", "clearable", "flat", "form", "shape", "words"];

const valueTypes: Partial<Record<Type["kind"], string>> =
  { Void: "null", Bool: "boolean", BigInt64: "bigint", BigUint64: "bigint", Text: "string", Data: "Uint8Array" };

type Names = Map<bigint, string>;

const snakeCase = (name: string) => name.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`);

/** `runtime` is the path by which the result imports codec/layout.ts. */
export function generate(path: string, runtime: string): string {
  const nodes = compile(path)
    .map(node => ({ ...node, name: node.name.replace(/.*:/, "").replaceAll(".", "_") }))
    .sort((a, b) => a.name < b.name ? -1 : 1); // The compiler's order depends on its version.
  const names = new Map(nodes.map(node => [node.id, node.name]));
  return [
    heading(path),
    `import { struct, type Struct } from "${runtime}";\n`,
    ...nodes.flatMap(node => node.struct ? structOf(node, names) : node.enumerants ? enumOf(node) : []),
  ].join("\n");
}

function enumOf({ name, enumerants }: Node): string {
  return `export type ${name} =\n  typeof ${name}.names[number] | "unknown";\n`
    + block(`export const ${name} = { names: [`, enumerants!.map(x => `"${snakeCase(x.name)}",`), "] } as const;");
}

function structOf(node: Node, names: Names): string {
  const { name, struct } = node;
  const { dataWords, pointers, tagOffset, fields } = struct!;
  const parts = fields.map(field => fieldOf(field, names));
  const type = parts.length ? block(`export interface ${name} {`, parts.map(([member]) => member), "}")
    : `export type ${name} = object;\n`;
  const notes = notesOfStruct(node, names);
  return type + block(
    `export const ${name}: Struct<${name}> =\n  struct(${dataWords}, ${pointers}, ${tagOffset}, () => [`,
    parts.map(([, layout]) => layout), notes.length ? block("  ], {", notes, "  });", 4).trimEnd() : "  ]);", 4);
}

function notesOfStruct({ name, annotations, struct }: Node, names: Names): string[] {
  const notesOf = (all: Annotation[], wanted: string[]) => all.filter(x => wanted.includes(names.get(x.id)!))
    .map(x => `${names.get(x.id)}: ${JSON.stringify(x.value.text ?? true)}`);
  const ofFields = name.endsWith("Frame") ? [...jsonAnnotations, "member"] : jsonAnnotations;
  return [
    ["$", notesOf(annotations, ["shape", "words"])] as const,
    ...struct!.fields.map(field => [snakeCase(field.name), notesOf(field.annotations, ofFields)] as const),
  ].flatMap(([key, notes]) => notes.length ? `${key}: { ${notes.join(", ")} },` : []);
}

function fieldOf({ name, tag, slot, group }: Field, names: Names): [member: string, layout: string] {
  const [value, type] = slot ? typeOf(slot.type, names) : [names.get(group!), `{ group: ${names.get(group!)} }`];
  const layout = [`"${snakeCase(name)}"`, type, slot?.offset ?? 0];
  if (tag !== noTag || slot?.hasDefault)
    layout.push(tag === noTag ? "undefined" : tag);
  if (slot?.hasDefault)
    layout.push(`${BigInt(slot.default.integer ?? unsupported(`the default of ${name}`))}n`);
  return [`${snakeCase(name)}${tag === noTag ? "" : "?"}: ${value};`, `[${layout.join(", ")}],`];
}

function typeOf({ kind, id, element }: Type, names: Names): [value: string, layout: string] {
  if (kind === "unknown" || element?.kind === "Bool" || element?.kind === "Void")
    unsupported(element ? `List(${element.kind})` : "an interface or AnyPointer");
  if (kind === "Enum" || kind === "Struct")
    return [names.get(id)!, names.get(id)!];
  if (!element)
    return [valueTypes[kind] ?? "number", `"${kind}"`];
  const [value, layout] = typeOf(element, names);
  return [`${value}[]`, `{ list: ${layout} }`];
}

function unsupported(what: string): never {
  throw new Error(`the codec does not support ${what}`);
}
