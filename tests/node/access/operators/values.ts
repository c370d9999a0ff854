// The values of the placeholders in operators.txt. Each is created when a call first needs it.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { join } from "node:path";

import { takePort } from "../../../../web/test/ports.js";
import { eventually, until } from "../../../../web/test/wait.js";
import { HttpClient } from "../http_client.js";
import { SocketClient } from "../socket_client.js";
import { bearerOf, memoized, unique } from "../values.js";
import type { Site } from "./site.js";

type Make = (values: Values, site: Site) => string | number | Promise<string | number>;

/** One set of values: `$user` has sent the file `$sha256` at `$seq` in `$room`, which `$case` reports. */
export class Values {
  #socket: SocketClient | undefined;

  constructor(readonly site: Site) {}

  readonly get: (name: string) => Promise<string> = memoized(async (name: string) =>
    String(await (makers[name] ?? assert.fail(`there is no placeholder $${name}`))(this, this.site)));

  /** Replaces all placeholders but `$ownKeyFile`, which depends on the caller. */
  async fill(call: string): Promise<string> {
    for (const [placeholder, name] of call.matchAll(/\$(?!ownKeyFile)(\w+)/g))
      call = call.replace(placeholder, await this.get(name!));
    return call;
  }

  /** A connection of `$user`. */
  readonly socket = memoized(async () => {
    const session = await manage<{ name: string; token: string }>(this.site,
      `POST /v1/users/${await this.get("appId")}/sessions`);
    this.#socket = await SocketClient.open(this.site.node.port, "json");
    return this.#socket.logIn({ bearer: bearerOf(session) }, "login");
  });

  readonly device = memoized(async () => {
    await this.socket();
    const { devices } = await this.site.operate<{ devices: { device: string; session: number | string }[] }>(
      `GET /v1/users/@${await this.get("user")}`);
    return devices[0]!;
  });

  close(): void {
    this.#socket?.close();
  }
}

const manage = async <T>(site: Site, route: string, body?: object) => (await site.backend()).must<T>(route, body ?? {});
const newUser = async (site: Site, id = `id:${unique("user")}`) =>
  (await manage<{ name: string }>(site, `PUT /v1/users/${id}`)).name;

/** Creates something under a new name, and returns the name. */
const named = (create: (name: string, site: Site, values: Values) => Promise<unknown>): Make => async (x, site) => {
  const name = unique("name");
  await create(name, site, x);
  return name;
};

/** A node has room for only a few of these, so all sets of values share one. */
const shared = (make: Make): Make => {
  const of = memoized((site: Site) => make(new Values(site), site));
  return (_, site) => of(site);
};

const newUrl = async (site: Site) => `${await site.receiverUrl()}${unique("hook")}`;

const webhook: Make = async (_, site) => (await site.operate<{ id: number }>("POST /v1/webhooks",
  { url: await newUrl(site), events: ["user.away"], tenant: "nobody" })).id;

const pushApp = named((name, site) =>
  site.parleyctl("push", "add", name, "--web", "mailto:ops@example.org"));

/** A node runs one backup job at a time. */
export const untilNoBackupRuns = (site: Site): Promise<void> =>
  until(async () => (await site.operate<{ state: string }>("GET /v1/backups/job")).state !== "running");

const makers: Record<string, Make> = {
  clients: (_, site) => `127.0.0.1:${site.node.port}`,
  monitoring: (_, site) => `127.0.0.1:${site.monitoringPort}`,
  vacant: shared(async () => `127.0.0.1:${await takePort()}`),
  receiver: (_, site) => newUrl(site),
  zeros: () => "0".repeat(32),
  newName: () => unique("new"),
  newPath: (_, site) => join(site.outputs, unique("new")),
  code: async (_, site) => (await site.operate<{ code: string }>("POST /v1/dashboard/codes")).code,

  appId: async (_, site) => {
    const id = `id:${unique("user")}`;
    await newUser(site, id);
    return id;
  },
  user: async (x, site) => newUser(site, await x.get("appId")),
  namedUser: (_, site) => newUser(site, `@${unique("named")}`),
  lockedUser: async (_, site) => {
    const name = await newUser(site);
    await site.operate(`POST /v1/users/@${name}/lock`);
    return name;
  },
  device: async x => (await x.device()).device,
  session: async x => (await x.device()).session,
  reporter: (_, site) => newUser(site),
  roomKey: async (x, site) => {
    const key = `key:${unique("room")}`;
    await manage(site, `PUT /v1/rooms/${key}`,
      { title: "club", members: [await x.get("user"), await x.get("reporter")] });
    return key;
  },
  room: async (x, site) =>
    (await (await site.backend()).must<{ room: string }>(`GET /v1/rooms/${await x.get("roomKey")}`)).room,
  bytes: () => unique("file "),
  sha256: async x => {
    const bytes = Buffer.from(await x.get("bytes"));
    const sha256 = createHash("sha256").update(bytes).digest("hex");
    await (await x.socket()).must("put_file", { sha256, size: bytes.length, data: bytes.toString("hex") });
    return sha256;
  },
  seq: async x => {
    const [sha256, { length }] = [await x.get("sha256"), await x.get("bytes")];
    const file = { name: "a.txt", type: "text/plain", sha256, size: length };
    return (await (await x.socket()).must<{ seq: number }>("send", { to: await x.get("room"), file })).seq;
  },
  counter: async x => {
    const fields = { conversation: await x.get("room"), from: Number(await x.get("seq")) };
    const page = await (await x.socket()).must<{ messages: { client_id: { counter: string } }[] }>("history", fields);
    return page.messages[0]!.client_id.counter;
  },
  case: async (x, site) => {
    const [conversation, seq] = [await x.get("room"), await x.get("seq")];
    const [bearer, actFor] = [await site.backendKey(), await x.get("reporter")];
    const reporter = new HttpClient(site.node.port, { bearer, actFor });
    await reporter.must("POST /v1/reports", { conversation, seqs: [Number(seq)], reason: "spam" })
      .finally(() => reporter.close());
    await eventually(() => site.operate(`GET /v1/reports/${conversation}-${seq}`));
    return `${conversation}-${seq}`;
  },
  erasure: shared(async (x, site) => {
    const fields = { conversation: await x.get("room"), seqs: [Number(await x.get("seq"))] };
    const { erasure } = await site.operate<{ erasure: string }>("POST /v1/erasures", fields).finally(() => x.close());
    await until(async () => (await site.operate<{ state: string }>("GET /v1/erasures")).state === "hidden");
    return erasure;
  }),
  tenant: shared(named((name, site) => manage(site, `PUT /v1/tenants/${name}`))),

  service: named((name, site) => site.addKey(name, ["send"])),
  apiKey: named(async (name, site, x) => site.addKey(await x.get("service"), ["send"], name)),
  operator: named((name, site) => site.addOperator("viewer", name)),
  webhook: shared(webhook),
  spareWebhook: webhook,
  pushApp: shared(pushApp),
  sparePushApp: pushApp,
  backup: shared(async (x, site) => {
    await site.parleyctl("backup", "create", "--cluster", await x.get("newPath"));
    return x.get("newPath");
  }),

  serviceTokenFile: (_, site) => join(site.node.dataDir, "service.token"),
  setupFile: (_, site) =>
    site.fileWith(`[keys."${unique("shop")}/backend"]\nscopes = ["send"]\n[tenants.${unique("west")}]`),
  importFile: (_, site) => site.fileWith(JSON.stringify({ type: "user", user: `id:${unique("old")}` })),
};
