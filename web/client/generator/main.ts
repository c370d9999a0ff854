// `npm run generate` in web/ runs this, after a change of the schema or of the OpenAPI document.

import { writeFileSync } from "node:fs";

import { outputs } from "./outputs.js";

for (const [path, text] of outputs())
  writeFileSync(path, text);
