// The callers behind each column of operators.txt.

import { randomBytes } from "node:crypto";

import { until } from "../../../../web/test/wait.js";
import { allScopes, memoized } from "../values.js";
import type { Site } from "./site.js";

/** Returns the text of a key, which is empty for none. */
type Source = (site: Site) => string | Promise<string>;

export interface Caller {
  column: string;
  name: string;
  key: Source;
  onlyHttp?: boolean;
}

const named = (role: string): Source => memoized(async (site: Site) => {
  const key = await site.addOperator(role);
  await until(async () => (await site.client(key).ask("GET /v1/dashboard/session")).code === "ok");
  return key;
});

/** Each call gets a new session, because one of the routes ends it. */
const sessionOf = (source: Source): Source => async site => {
  const { code } = await site.client(await source(site)).must<{ code: string }>("POST /v1/dashboard/codes");
  return (await site.client("").must<{ token: string }>("POST /v1/dashboard/session", { code })).token;
};

/** A removal takes a moment to reach a node. */
const untilRejected = (site: Site, key: string) =>
  until(async () => (await site.client(key).ask("GET /v1/webhooks")).code === "wrong_credentials");

const removedOperator = memoized(async (site: Site) => {
  const key = await site.addOperator("admin", "former");
  await until(async () => (await site.client(key).ask("GET /v1/webhooks")).code === "ok");
  const session = await sessionOf(() => key)(site);
  await site.operate("DELETE /v1/operators/former");
  await untilRejected(site, key);
  return { key, session };
});

const removedApiKey = memoized(async (site: Site) => {
  const key = await site.addKey("hooks", allScopes, "former");
  await site.client(key).must("GET /v1/webhooks");
  await site.operate("DELETE /v1/users/@hooks/keys/former");
  await untilRejected(site, key);
  return key;
});

const apiKey = (scopes: string[]): Source => memoized((site: Site) => site.addKey("hooks", scopes));
const wrongKey = randomBytes(32).toString("hex");

function holdersOf(column: string, role: string): Caller[] {
  const key = named(role);
  return [
    { column, name: `${role}.key`, key: site => site.secret(`${role}.key`) },
    { column, name: `named ${role}`, key },
    { column, name: `${role}'s session`, key: sessionOf(key), onlyHttp: true },
  ];
}

export const callers: Caller[] = [
  { column: "bad", name: "no key", key: () => "" },
  { column: "bad", name: "wrong key", key: () => wrongKey },
  { column: "bad", name: "removed operator", key: async site => (await removedOperator(site)).key },
  { column: "bad", name: "removed session", key: async site => (await removedOperator(site)).session, onlyHttp: true },
  { column: "bad", name: "removed API key", key: removedApiKey, onlyHttp: true },
  { column: "bad", name: "service token", key: site => site.secret("service.token"), onlyHttp: true },
  ...holdersOf("admin", "admin"),
  ...holdersOf("view", "viewer"),
  ...holdersOf("mod", "moderator"),
  { column: "hook", name: "API key with webhooks", key: apiKey(["webhooks"]) },
  { column: "api", name: "API key without webhooks", key: apiKey(allScopes.filter(x => x !== "webhooks")) },
];
