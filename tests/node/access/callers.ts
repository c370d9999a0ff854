// The callers behind each column of matrix.txt, and how they log in.

import { jwtOf } from "../../../web/test/users.js";
import type { Credential, HttpClient } from "./http_client.js";
import type { Fields } from "./outcome.js";
import { Scene, type Role } from "./scene.js";
import type { SocketClient } from "./socket_client.js";
import { allScopes, bearerOf, password, unique } from "./values.js";
import type { Encoding } from "./wires.js";

export type Transport = Encoding | "http";
export type Client = HttpClient | SocketClient;
type Connect = (scene: Scene, transport: Transport) => Promise<Client>;
type Source = (scene: Scene) => Credential | Promise<Credential>;

export interface Caller {
  column: string;
  name: string;
  role: Role;
  connect: Connect;
  /** The default is all three. */
  transports?: Transport[];
  settings?: Fields;
  scopes?: string[];
  withoutTenant?: boolean;
  needsJwt?: boolean;
  /** The account is its own, and so lies outside of tenants. */
  hasPassword?: boolean;
}

const sockets: Transport[] = ["json", "capnp"];
const overHttp: Partial<Caller> = { transports: ["http"] };
const ownAccount: Partial<Caller> = { withoutTenant: true, hasPassword: true };

const using = (source: Source, request?: string): Connect => async (s, transport) => {
  const credential = await source(s);
  return transport === "http" ? s.http(credential) : (await s.socket(transport)).logIn(credential, request);
};

/** A login that creates a device. */
const signingIn = (secret: (s: Scene) => Promise<Fields>, request: string): Connect => async (s, transport) => {
  const fields = { name: (await s.owner()).name, ...await secret(s) };
  if (transport === "http") {
    const { token } = await s.http({}).must<{ token: string }>("POST /v1/sessions", fields);
    return s.http({ bearer: bearerOf({ ...fields, token }) });
  }
  const socket = await s.socket(transport);
  await socket.must(request, fields);
  return socket;
};

const byPassword = () => Promise.resolve({ password });
const byJwt = async (s: Scene) => ({ jwt: jwtOf((await s.owner()).id, { tenant: s.tenant }) });
const ownerDevice: Source = async s => s.newDevice(await s.owner());
const userDevice: Source = async s => s.newDevice(await s.user());
const shortToken = (who: "owner" | "user"): Source => async s =>
  ({ bearer: bearerOf(await s.manage("issue_token", { id: (await s[who]()).id, device: "phone" })) });
const viewerToken: Source = async s => {
  const rooms = [(await s.shared()).room, await s.channel()];
  return { bearer: bearerOf(await s.manage("issue_viewer_token", { rooms })) };
};
const acting = (source: Source, who: "owner" | "user" = "owner"): Source => async s =>
  ({ ...await source(s), actFor: (await s[who]()).name });

const elsewhere = (source: Source): Source => async s => {
  const other = new Scene(s.deployment, unique("south"), "stranger");
  return Promise.resolve(source(other)).finally(() => other.close());
};

const withTicket: Connect = async (s, transport) => {
  const url = await s.fileUrl();
  if (transport === "http")
    return s.http({ ticket: url.split("ticket=")[1] });
  const socket = await s.socket(transport);
  await socket.must("ticket_login", { url });
  return socket;
};

const afterActFor: Connect = async (s, transport) => {
  const socket = await using(userDevice)(s, transport);
  await socket.ask("act_for", { name: (await s.owner()).name });
  return socket;
};

const caller = (column: string, name: string, role: Role, connect: Connect, more: Partial<Caller> = {}): Caller =>
  ({ column, name, role, connect, ...more });

const keyWith = (...scopes: string[]) =>
  caller("key", `key with ${scopes.join("+")}`, "backend", using(s => s.key(scopes)), { scopes });

const impostor = (name: string, source: Source, more: Partial<Caller> = {}) =>
  caller("fake", `${name} with Parley-As`, "stranger", using(acting(source)), { ...overHttp, ...more });

const intruder = (name: string, source: Source) => caller("fake", `${name} with a foreign Parley-Tenant`, "stranger",
  using(async s => ({ ...await elsewhere(source)(s), tenant: s.tenant })), overHttp);

const anonymous = caller("anon", "anonymous", "stranger", async (s, x) => x === "http" ? s.http({}) : s.socket(x));
const owner = caller("own", "owner", "owner", using(ownerDevice, "login"));
export const fullKey =
  caller("key", "key with all scopes", "backend", using(s => s.fullKey()), { scopes: allScopes });

/** The callers who may repeat a request that was refused, the most similar one first. */
export const twinsOf = ({ role }: Caller): Caller[] =>
  role === "backend" ? [fullKey, owner, anonymous] : [owner, fullKey, anonymous];

/** Keys with the pairs of scopes that the table names. */
export const pairKeys = (sets: string[][]): Caller[] =>
  [...new Set(sets.filter(x => x.length === 2).map(String))].map(x => keyWith(...x.split(",")));

export const callers: Caller[] = [
  anonymous,
  caller("tick", "file ticket", "stranger", withTicket, { transports: ["http", "capnp"] }),

  owner,
  caller("own", "owner, quiet_login", "owner", using(ownerDevice), { transports: sockets }),
  ...["login", "quiet_login"].flatMap(request => {
    const more = request === "login" ? { transports: sockets } : {};
    return [
      caller("own", `owner, ${request} by short token`, "owner", using(shortToken("owner"), request), more),
      caller("own", `owner, ${request} by JWT`, "owner", signingIn(byJwt, request), { ...more, needsJwt: true }),
      caller("own", `owner, ${request} by password`, "owner", signingIn(byPassword, request),
        { ...more, ...ownAccount }),
    ];
  }),
  caller("adm", "admin", "admin", using(userDevice, "login")),
  caller("mem", "member", "member", using(userDevice, "login"), { settings: { rights: "" } }),
  caller("mem", "member, no tenants", "member", using(userDevice, "login"),
    { settings: { rights: "" }, transports: ["json"], withoutTenant: true }),
  caller("conf", "confined member", "member", using(userDevice, "login"), { settings: { confined: true } }),
  caller("conf", "confined member with a password", "member", using(userDevice, "login"),
    { settings: { confined: true }, transports: ["json"], ...ownAccount }),
  caller("gst", "guest", "member", using(shortToken("user")), { settings: { confined: true, rights: "" } }),
  caller("deny", "member without rights", "member", using(userDevice, "login"), { settings: { rights: "nothing" } }),
  caller("left", "former member", "former", using(userDevice, "login")),
  caller("non", "non-member", "stranger", using(userDevice, "login")),
  caller("non", "non-member after act_for", "stranger", afterActFor, { transports: sockets }),
  caller("far", "user of another tenant", "stranger", using(elsewhere(userDevice), "login")),

  caller("wat", "watcher", "watcher", using(userDevice, "login")),
  caller("view", "viewer token", "viewer", using(viewerToken)),
  caller("mod", "moderator", "watcher", using(userDevice, "login"), { settings: { moderator: true } }),

  impostor("device token", userDevice),
  impostor("viewer token", viewerToken),
  impostor("user of no tenant", userDevice, { withoutTenant: true }),
  impostor("short token", shortToken("user")),
  impostor("key without act and rooms", s => s.key(allScopes.filter(x => x !== "act" && x !== "rooms"))),
  intruder("user", userDevice),
  intruder("bound key", s => s.boundKey()),
  caller("act", "key with act, as the owner", "owner", using(acting(s => s.key(["act"])))),
  caller("act", "key with all scopes, as the owner", "owner", using(acting(s => s.fullKey())),
    { ...overHttp, ...ownAccount }),
  caller("act", "bound key, as the owner", "owner", using(acting(s => s.boundKey())), { transports: ["json"] }),
  caller("act", "service token, as the owner", "owner", using(acting(s => s.serviceToken)), { transports: ["capnp"] }),
  caller("actN", "key with all scopes, as a non-member", "stranger", using(acting(s => s.fullKey(), "user"))),
  caller("actR", "key with rooms, as the owner", "owner", using(acting(s => s.key(["rooms"])))),

  caller("svc", "service token", "service", using(s => s.serviceToken)),
  caller("bnd", "bound key", "bound", using(s => s.boundKey())),
  caller("bndF", "key bound to another tenant", "backend", using(elsewhere(s => s.boundKey()))),
  caller("keyF", "unbound key in another tenant", "backend",
    using(async s => ({ ...await s.fullKey(), tenant: unique("south") }))),
  fullKey,
  { ...fullKey, name: "key with all scopes, no tenants", withoutTenant: true },
  ...allScopes.map(x => keyWith(x)),
];
