// Turns the JSON Schemas of the OpenAPI document into TypeScript: those of both frames, and all that they refer to.

import { readFileSync } from "node:fs";

import { block, docComment, heading } from "./text.js";

/** The keywords that decide a type or its comment. */
export interface Schema {
  $ref?: string;
  type?: string;
  description?: string;
  const?: unknown;
  enum?: string[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: Schema | boolean;
  "x-enumDescriptions"?: Record<string, string>;
  "x-parley-answers"?: string[];
}

export type Schemas = Record<string, Schema>;

const plainTypes: Record<string, string> =
  { string: "string", boolean: "boolean", integer: "number", number: "number" };

export const frames = ["ClientFrame", "ServerFrame"];

/** The names of the schemas that a part of the document refers to. */
export const namesIn = (part: unknown): string[] =>
  [...JSON.stringify(part).matchAll(/"#\/components\/schemas\/(\w+)"/g)].map(([, name]) => name!);

/** These schemas, and all that they refer to. */
export function reachable(schemas: Schemas, roots: string[]): Set<string> {
  const names = new Set(roots);
  for (const name of names) // The loop also visits the names that it adds.
    namesIn(schemas[name]).forEach(used => names.add(used));
  return names;
}

export function jsonTypes(path: string): string {
  const { schemas } = (JSON.parse(readFileSync(path, "utf8")) as { components: { schemas: Schemas } }).components;
  return [
    heading(path),
    ...[...reachable(schemas, frames)].sort().map(name => declarationOf(name, schemas[name]!)),
    declarationOf("Answers", answersOf(schemas)),
    block("export const eventKinds: readonly EventKind[] = [", schemas.EventKind!.enum!.map(x => `"${x}",`), "];"),
  ].join("\n");
}

function answersOf({ ClientFrame, ServerFrame }: Schemas): Schema {
  const properties: Schemas = {};
  for (const [name, { "x-parley-answers": answers }] of Object.entries(ClientFrame!.properties!))
    if (answers)
      properties[name] = { anyOf: answers.map(member => ServerFrame!.properties![member]!) };
  return { description: "The answer to each request that has one.", properties, required: Object.keys(properties) };
}

function commentOf({ description = "", "x-enumDescriptions": words = {} }: Schema, indent?: string): string {
  return docComment([description, ...Object.entries(words).map(([word, text]) => `- \`${word}\`: ${text}`)], indent);
}

export function declarationOf(name: string, x: Schema): string {
  const fields = Object.entries(x.properties ?? {}).map(([field, y]) =>
    `${commentOf(y, "  ")}  ${field}${x.required?.includes(field) ? "" : "?"}: ${typeOf(y)};\n`);
  if (fields.length)
    return `${commentOf(x)}export type ${name} = {\n${fields.join("")}};\n`;
  const choices = `| ${typeOf(x)};`.split(/ (?=\| )/);
  return commentOf(x) + (choices.length < 4 ? `export type ${name} = ${typeOf(x)};\n`
    : block(`export type ${name} =`, choices, "").slice(0, -1));
}

export function typeOf(x: Schema): string {
  const choices = x.enum?.map(word => ({ const: word })) ?? x.anyOf ?? x.oneOf;
  if (x.$ref)
    return x.$ref.replace(/.*\//, "");
  if ("const" in x)
    return JSON.stringify(x.const);
  if (choices)
    return choices.map(typeOf).join(" | ");
  if (x.items)
    return `${typeOf(x.items).replace(/.* \| .*/, "($&)")}[]`;
  if (x.type === "object" && !Object.keys(x.properties ?? {}).length)
    return !x.additionalProperties ? "object"
      : `Record<string, ${x.additionalProperties === true ? "unknown" : typeOf(x.additionalProperties)}>`;
  const plain = plainTypes[x.type!];
  if (!plain)
    throw new Error(`the generator has no type for ${JSON.stringify(x)}`);
  return plain;
}
