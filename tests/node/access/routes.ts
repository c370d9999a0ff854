// Turns the fields of a request into a call of an HTTP route, as the OpenAPI document describes the route.

import { readFileSync } from "node:fs";

import type { Fields } from "./outcome.js";

interface Schema {
  $ref?: string;
  properties?: Record<string, { description?: string }>;
}

interface Operation {
  parameters?: { name?: string; in?: string }[];
  requestBody?: { content: Record<string, { schema: Schema }> };
}

const { paths, components } = JSON.parse(readFileSync("../docs/reference/openapi.json", "utf8")) as
  { paths: Record<string, Record<string, Operation>>; components: { schemas: Record<string, Schema> } };

const operations = new Map<string, Operation>(Object.entries(paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) => [`${method.toUpperCase()} ${path}`, operation] as const)));

export const routes = [...operations.keys()];

/** The fields of the route's JSON body, if it has one. */
export function bodyFields(route: string): Schema["properties"] {
  const schema = operations.get(route)!.requestBody?.content["application/json"]?.schema;
  return (schema?.$ref ? components.schemas[schema.$ref.split("/").pop()!] : schema)?.properties;
}

export const queryFields = (route: string): string[] =>
  operations.get(route)!.parameters?.flatMap(x => x.in === "query" ? x.name! : []) ?? [];

function pathParameter(name: string, x: Fields): string {
  const user = (given: unknown) => String(given).replace(/^(?!id:)/, "@");
  switch (name) {
    case "conversation": return String(x.conversation ?? x.to);
    case "room": return String(x.room ?? x.conversation);
    case "seq": return String(x.seq ?? x.target ?? x.root);
    case "name": return user(x.name);
    case "member": return user(x.members);
    default: return String(x[name]);
  }
}

/** Fields that the route does not declare are left out. The field `bytes` is a raw body. */
export function toCall(route: string, fields: Fields): [route: string, body?: object | string] {
  const given = (names: string[]) => Object.entries(fields).filter(([name]) => names.includes(name));
  const query = new URLSearchParams(given(queryFields(route)).map(([name, x]) => [name, String(x)])).toString();
  const body = bodyFields(route);
  return [route.replace(/\{(\w+)\}/g, (_, name: string) => pathParameter(name, fields)) + (query && `?${query}`),
    body ? Object.fromEntries(given(Object.keys(body))) : fields.bytes as string | undefined];
}
