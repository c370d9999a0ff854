// Turns the routes of the OpenAPI document into the methods of `Backend`, and the types that the stream lacks.

import { readFileSync } from "node:fs";

import { declarationOf, frames, namesIn, reachable, typeOf, type Schema, type Schemas } from "./json_types.js";
import { block, docComment, heading } from "./text.js";

type Content = Record<string, { schema: Schema }>;

interface Parameter {
  $ref?: string;
  name: string;
  in?: string;
  required?: boolean;
  description?: string;
  schema: Schema;
}

interface Operation {
  operationId: string;
  summary: string;
  parameters?: Parameter[];
  requestBody?: { required?: boolean; content: Content };
  responses: Record<string, { content?: Content }>;
}

interface Document {
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Schemas };
}

const json = "application/json";

function read(path: string) {
  const { paths, components: { schemas } } = JSON.parse(readFileSync(path, "utf8")) as Document;
  const routes = Object.entries(paths).filter(([route]) => route.startsWith("/v1/")).flatMap(([route, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ route, method: method.toUpperCase(), ...operation })));
  return { routes, schemas };
}

type Route = ReturnType<typeof read>["routes"][number];

const queryOf = ({ parameters = [] }: Route) => parameters.filter(x => x.in === "query");

const queryName = ({ operationId: id }: Route) => `${id[0]!.toUpperCase()}${id.slice(1)}Query`;

export function backendTypes(path: string): string {
  const { routes, schemas } = read(path);
  const ofStream = reachable(schemas, frames);
  const declared = [...reachable(schemas, [...namesIn(routes), "Problem"])].filter(name => !ofStream.has(name)).sort()
    .map((name): [string, Schema] => [name, schemas[name]!]);
  for (const route of routes.filter(route => queryOf(route)[0]))
    declared.push([queryName(route), {
      properties: Object.fromEntries(queryOf(route).map(x => [x.name, { ...x.schema, description: x.description }])),
      required: queryOf(route).filter(x => x.required).map(x => x.name),
    }]);
  const imported = [...new Set(namesIn(declared))].filter(name => ofStream.has(name)).sort();
  return [
    heading(path),
    block("import type {", imported.map(name => `${name},`), '} from "../wire/json.js";'),
    'export type * from "../wire/json.js";\n',
    ...declared.map(([name, schema]) => declarationOf(name, schema)),
  ].join("\n");
}

const qualified = (schema: Schema) => typeOf(schema).replace(/(?<!")\b(?!Record<)[A-Z]\w*/g, "api.$&");

function resultOf({ responses }: Route): string {
  const results = Object.entries(responses).filter(([status]) => status.startsWith("2"))
    .map(([, { content }]) => !content ? "undefined" : content[json] ? qualified(content[json].schema)
      : content["text/plain"] ? "string" : "Response");
  return [...new Set(results.flatMap(x => x.split(" | ")))].join(" | ").replace(/^undefined$/, "void");
}

function methodOf(route: Route): string {
  const { operationId, summary, method, parameters = [], requestBody } = route;
  const takes = (header: string) => parameters.some(x => x.$ref?.endsWith(`/${header}`));
  const body = requestBody?.content[json];
  const result = resultOf(route);
  const options = [takes("IdempotencyKey") ? "KeyedOptions" : takes("Range") ? "RangeOptions" : "CallOptions",
    ...takes("IfNoneMatch") ? ["CreateOptions"] : [],
    ...queryOf(route)[0] ? [`api.${queryName(route)}`] : []].join(" & ");
  const signature = [
    ...parameters.filter(x => x.in === "path").map(x => `${x.name}: ${qualified(x.schema)},`),
    ...requestBody ? [`body: ${body ? qualified(body.schema) : "Upload"}${requestBody.required ? "" : " = {}"},`] : [],
    `options${queryOf(route).some(x => x.required) ? "" : "?"}: ${options},`,
  ];
  const call = [
    `method: "${method}",`, `path: path\`${route.route.replaceAll("{", "${")}\`,`,
    ...requestBody ? [body ? "json: body," : "bytes: body,"] : [], "options,",
    ...takes("IdempotencyKey") ? ["keyed: true,"] : [], ...result === "Response" ? ["raw: true,"] : [],
    ...result === "string" ? ["text: true,"] : [],
  ];
  return docComment([`${summary}.`], "  ") + block(`  async ${operationId}(`, signature, `  ): Promise<${result}> {`, 4)
    + block("    return this.call({", call, "    });", 6) + "  }\n";
}

export const backendCalls = (path: string): string => [
  heading(path),
  'import { path, Transport } from "./transport.js";',
  'import type { CallOptions, CreateOptions, KeyedOptions, RangeOptions, Upload } from "./transport.js";',
  'import type * as api from "./types.js";\n',
  "/** Has a method for each route of docs/reference/routes.md. */",
  `export class Backend extends Transport {\n${read(path).routes.map(methodOf).join("\n")}}\n`,
].join("\n");
