// The mixed trial, with two programs of each chosen library. PARLEY_CUTS=1000 is the full run.

import { test } from "node:test";

import { wantedCuts } from "../../../web/client/test/support/trial.js";
import { startJwtNode, User } from "../../../web/test/users.js";
import { Adapters } from "../adapter.js";
import { Client } from "../client.js";
import { FrameProxy } from "../frame_proxy.js";
import { chosenLibraries } from "../libraries.js";
import { MixedTrial } from "../trial.js";

test(`programs of ${chosenLibraries.join(", ")} lose, duplicate and reorder nothing`, async t => {
  const node = await startJwtNode();
  const clients: Client[] = [];
  t.after(() => Promise.all([...clients.map(client => client.end(false)), node.remove()]));
  for (const library of [...chosenLibraries, ...chosenLibraries])
    clients.push(new Client(new Adapters(library), await User.create(node), await new FrameProxy(node.port).start()));
  t.diagnostic(await new MixedTrial(clients, wantedCuts(100)).run());
});
