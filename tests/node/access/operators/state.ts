// What a refused call must leave unchanged.

import { readdirSync } from "node:fs";

import type { Fields } from "../outcome.js";
import type { Site } from "./site.js";
import type { Values } from "./values.js";

const operatorViews = [
  "cluster", "log/level", "users", "rooms", "tenants", "keys", "operators", "push", "webhooks", "backups",
  "backups/job", "erasures", "reports?all=true", "reports/$case",
];

const backendViews = ["users/@$user", "rooms/$room", "conversations/$room/messages"];

/** These change with time, or because they are read. */
const volatile = /\.(last_used|last_seen|file\.url)$/;

/** Maps the path of each value in a JSON document to the value. */
function flatten(value: unknown, path: string): [string, unknown][] {
  if (typeof value !== "object" || !value)
    return volatile.test(path) ? [] : [[path, value]];
  return Object.entries(value).flatMap(([name, x]) => flatten(x, `${path}.${name}`));
}

export type State = Map<string, unknown>;

export async function readState(site: Site, values: Values): Promise<State> {
  const state: Record<string, unknown> = {
    secrets: ["admin.key", "viewer.key", "moderator.key", "service.token"].map(x => site.secret(x)),
    draining: (await site.operate<Fields>("GET /v1/status")).draining,
    files: readdirSync(site.outputs),
    webhookRequests: site.webhookRequests,
    connection: (await (await values.socket()).ask("ping")).code,
  };
  for (const view of operatorViews)
    state[view] = await site.client(site.secret("admin.key")).ask(`GET /v1/${await values.fill(view)}`);
  for (const user of ["user", "lockedUser"]) // The rest of this view shows work in progress.
    state[`${user} is locked`] = (await site.operate<Fields>(`GET /v1/users/@${await values.get(user)}`)).locked;
  for (const view of backendViews)
    state[`backend ${view}`] = await (await site.backend()).ask(`GET /v1/${await values.fill(view)}`);
  return new Map(flatten(state, "state"));
}

export const differences = (before: State, after: State): string[] =>
  [...new Set([...before.keys(), ...after.keys()])].filter(x => before.get(x) !== after.get(x));
