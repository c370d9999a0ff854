// Plays each story of content/stories.ts on a real node, and compares the content of previews, folded history, list
// changes and exports with what each person may see. PARLEY_ROWS is a regular expression that selects stories.

import assert from "node:assert/strict";
import { test } from "node:test";

import { defer, suite } from "../../../web/test/suite.js";
import { deadCitations } from "./citations.js";
import { Stage, type Person } from "./content/stage.js";
import { roomTypes, stories } from "./content/stories.js";
import { Audit } from "./content/views.js";
import { Deployment } from "./deployment.js";
import { HttpClient } from "./http_client.js";

const deployment = await Deployment.start(false);
const backend = new HttpClient(deployment.node.port, { bearer: await deployment.addKey("vendor", ["configure"]) });
for (const [name, type] of Object.entries(roomTypes))
  await backend.must(`PUT /v1/room-types/${name}`, type);

suite("content matrix", () => deployment.node.remove(), () => {
  let views = 0;

  for (const { name, play, sees } of stories.filter(x => new RegExp(process.env.PARLEY_ROWS ?? "").test(x.name)))
    test(name, async () => {
      const stage = new Stage(deployment);
      defer(() => stage.close());
      const readers = Object.entries({ stranger: "", far: "", ...sees });
      for (const [reader] of readers.filter(([x]) => x !== "backend"))
        await stage.add(reader as Person);
      await play(stage);
      const audits = await Promise.all(readers.map(([reader, sight]) =>
        new Audit(stage, reader as Person | "backend", typeof sight === "string" ? { timeline: sight } : sight).run()));
      views += audits.reduce((sum, x) => sum + x.views, 0);
      const problems = audits.flatMap(x => x.problems);
      assert.ok(!problems.length, ["", ...problems].join("\n"));
    });

  test("the cited pages and sections exist", t => {
    t.diagnostic(`${stories.length} stories, ${views} responses`);
    assert.deepEqual(deadCitations("../tests/node/access/content/stories.ts"), []);
  });
});
