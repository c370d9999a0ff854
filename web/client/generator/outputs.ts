import { backendCalls, backendTypes } from "./backend.js";
import { generate } from "./generate.js";
import { jsonTypes } from "./json_types.js";
import { libraryManifest, topManifest } from "./manifests.js";

/** The generated files, by their path in web/. They are committed, so packing the library needs no `capnp`. */
export const outputs = (): [path: string, text: string][] => [
  ["client/src/capnp/schema.ts", generate("../schema/client.capnp", "../codec/layout.js")],
  ["client/src/wire/json.ts", jsonTypes("../docs/reference/openapi.json")],
  ["client/src/backend/types.ts", backendTypes("../docs/reference/openapi.json")],
  ["client/src/backend/calls.ts", backendCalls("../docs/reference/openapi.json")],
  ["client/package.json", libraryManifest()],
  ["../package.json", topManifest()],
  ...["im", "v1", "v2"].map(name => `client/test/schemas/${name}`)
    .map((stem): [string, string] => [`${stem}.ts`, generate(`${stem}.capnp`, "../../src/codec/layout.js")]),
];
