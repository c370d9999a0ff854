// Revocation in a cluster of three. The first node takes each change, and the other two hold the connections.
// The cases mostly wait, so they run concurrently, each in its own tenant.

import { after, describe } from "node:test";

import { startCluster } from "../../../web/test/cluster.js";
import { eventually } from "../../../web/test/wait.js";
import { HttpClient } from "./http_client.js";
import { keyCases, tenantCases, userCases } from "./revocation/connection_cases.js";
import { grantCases } from "./revocation/grant_cases.js";
import { Tenant } from "./revocation/tenant.js";
import { allScopes, jwtOptions } from "./values.js";

const nodes = await startCluster("safe_defaults", ...jwtOptions);
const bearer = await eventually(() => nodes[0]!.addKey("vendor", ...allScopes));
const vendor = new HttpClient(nodes[0]!.port, { bearer });
await vendor.must("PUT /v1/room-types/read-only", { roles: [{ name: "member", can: [] }] });
await vendor.must("PUT /v1/rights-profiles/no-invite", { deny: ["invite"] });

describe("revocation", { concurrency: true }, () => {
  after(() => Promise.all(nodes.map(x => x.remove())));
  for (const cases of [keyCases, userCases, tenantCases, grantCases])
    cases(name => Tenant.create(nodes, bearer, name));
});
