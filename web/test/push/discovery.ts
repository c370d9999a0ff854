// Checks JSON against a discovery document of Google.

import { readFileSync } from "node:fs";

import { isObject } from "./stand_in.js";

interface Schema {
  $ref?: string;
  type?: string;
  format?: string;
  enum?: unknown[];
  items?: Schema;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema;
}

const scalars: Record<string, (x: unknown) => boolean> = {
  "any": () => true,
  "boolean": x => typeof x === "boolean",
  "integer": Number.isInteger,
  "number": x => typeof x === "number",
  "string": x => typeof x === "string",
  "google-duration": x => typeof x === "string" && /^\d+(\.\d{1,9})?s$/.test(x),
  "google-datetime": x => typeof x === "string" && /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?Z$/.test(x),
};

/** Google takes a field in both spellings. */
const camelCase = (name: string) => name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());

export class Discovery {
  readonly #schemas: Record<string, Schema>;

  constructor(file: string) {
    this.#schemas = (JSON.parse(readFileSync(file, "utf8")) as { schemas: Record<string, Schema> }).schemas;
  }

  /** Returns the paths of all fields that are unknown or have a wrong value. */
  mistakes(schema: Schema | undefined, value: unknown, path = ""): string[] {
    if (schema?.$ref)
      return this.mistakes(this.#schemas[schema.$ref], value, path);
    if (schema?.type === "object" && isObject(value))
      return Object.entries(value).flatMap(([name, x]) =>
        this.mistakes(schema.properties?.[camelCase(name)] ?? schema.additionalProperties, x, `${path}.${name}`));
    if (schema?.type === "array" && Array.isArray(value))
      return value.flatMap((x, index) => this.mistakes(schema.items, x, `${path}[${index}]`));
    const fits = scalars[schema?.format ?? ""] ?? scalars[schema?.type ?? ""];
    return fits?.(value) && (schema?.enum?.includes(value) ?? true) ? [] : [path];
  }
}
