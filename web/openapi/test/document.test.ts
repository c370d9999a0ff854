// The committed OpenAPI document, under Redocly's rules. The library has no telemetry, unlike its CLI.

import assert from "node:assert/strict";
import { it } from "node:test";
import { createConfig, lint } from "@redocly/openapi-core";

it("has no error by Redocly's recommended rules", async () => {
  const config = await createConfig({ extends: ["recommended"] });
  const problems = await lint({ ref: "../docs/reference/openapi.json", config });
  const errors = problems.filter(x => x.severity === "error");
  assert.deepEqual(errors.map(x => `${x.location[0]?.pointer}: ${x.message} (${x.ruleId})`), []);
});
