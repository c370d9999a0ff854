// Opens every kind of access that a user or an API key can have, at the nodes that do not take the changes.

import { jwtOf } from "../../../../web/test/users.js";
import { HttpClient, type Credential } from "../http_client.js";
import type { Fields, Outcome } from "../outcome.js";
import { loginFields, SocketClient } from "../socket_client.js";
import { bearerOf, password, unique } from "../values.js";
import type { Encoding } from "../wires.js";
import type { Key, Member, Tenant } from "./tenant.js";

export interface Access {
  name: string;
  use(): Promise<Outcome>;
}

type Uses = Record<string, Access["use"]>;

/** Sockets speak JSON at the second node, and Cap'n Proto at the third. */
async function atOtherNodes(t: Tenant, open: (port: number, encoding: Encoding) => Promise<Uses>): Promise<Access[]> {
  return (await Promise.all((["json", "capnp"] as const).map(async (encoding, i) =>
    Object.entries(await open(t.nodes[i + 1]!.port, encoding))
      .map(([name, use]) => ({ name: `${name} at node ${i + 2}`, use }))))).flat();
}

function overHttp(port: number, credential: Credential, route: string, body?: object): Access["use"] {
  const client = new HttpClient(port, credential);
  return () => client.ask(route, body);
}

const loggedIn = async (port: number, encoding: Encoding, credential: Credential, request?: string) =>
  (await SocketClient.open(port, encoding)).logIn(credential, request);

/** The URLs of a file and an avatar that the user uploads. Their tickets come from this token. */
async function fileLinks(t: Tenant, port: number, bearer: string) {
  const client = new HttpClient(port, { bearer });
  const file = await client.must<{ sha256: string }>("POST /v1/files", unique("GIF89a without pixels "));
  await client.must(`POST /v1/conversations/${t.room}/messages`, { file: { name: "a.gif", ...file } });
  await client.must("PATCH /v1/me", { avatar: `file:${file.sha256}` });
  const { messages: [message] } =
    await client.must<{ messages: { seq: number; file: { url: string } }[] }>(`GET /v1/conversations/${t.room}/files`);
  const { avatar_url } = await client.must<{ avatar_url: string }>("GET /v1/me");
  return { seq: message!.seq, url: message!.file.url, avatar_url };
}

/** The secrets of the account's owner: a password, or else a JWT and short tokens. */
export function userAccesses(t: Tenant, { id, name }: Member): Promise<Access[]> {
  const [kind, secret] = id ? ["JWT", { jwt: jwtOf(id, { tenant: t.name }) }] : ["password", { name, password }];
  const logins = () => ({
    [kind]: { ...secret, device: unique("pc") }, [`${kind}, temporary`]: { ...secret, temporary: true },
  });
  return loginAccesses(t, logins, async port => bearerOf({
    name,
    ...await new HttpClient(port).must<{ token: string }>("POST /v1/sessions", { ...secret, device: unique("pc") }),
  }), id ? device => t.shortToken(id, device) : undefined);
}

/** The short tokens and device tokens that this key issues. */
export function issuedAccesses(t: Tenant, key: Key, { id }: Member): Promise<Access[]> {
  const backend = new HttpClient(t.nodes[0]!.port, key);
  const issue = async (what: string, body: object) =>
    bearerOf(await backend.must(`POST /v1/users/id:${id}/${what}`, body));
  return loginAccesses(t, () => ({}), () => issue("sessions", {}), device => issue("tokens", { device }));
}

/** Uses up to 12 of the user's 16 devices. */
function loginAccesses(t: Tenant, others: () => Record<string, Fields>, deviceToken: (port: number) => Promise<string>,
  shortToken?: (device?: string) => Promise<string>): Promise<Access[]> {
  return atOtherNodes(t, async (port, encoding) => {
    const tokens = {
      "device token": await deviceToken(port), ...shortToken && { "short token": await shortToken(unique("phone")) },
    };
    const uses: Uses = {};
    for (const request of ["login", "quiet_login"]) {
      const logins: Record<string, Fields> = {
        ...others(),
        "device token": loginFields({ bearer: request === "login" ? await deviceToken(port) : tokens["device token"] }),
        ...shortToken && {
          "short token": loginFields({ bearer: tokens["short token"] }),
          "short token, temporary": loginFields({ bearer: await shortToken() }),
        },
      };
      for (const [kind, fields] of Object.entries(logins)) {
        const socket = await SocketClient.open(port, encoding);
        await socket.must(request, fields);
        // A socket that gets pushes must be closed even if it sends no request that needs the login.
        uses[`${request} by ${kind}`] = () => socket.ask(request === "login" ? "ping" : "privacy");
      }
    }
    for (const [kind, bearer] of Object.entries(tokens)) {
      const { seq, url, avatar_url } = await fileLinks(t, port, bearer);
      const socket = await SocketClient.open(port, "capnp");
      await socket.must("ticket_login", { url });
      uses[`HTTP by ${kind}`] = overHttp(port, { bearer }, "GET /v1/me");
      uses[`file link of a ${kind}`] = overHttp(port, {}, `GET ${url}`);
      uses[`avatar link of a ${kind}`] = overHttp(port, {}, `GET ${avatar_url}`);
      uses[`ticket_login of a ${kind}`] = () => socket.ask("get_file", { conversation: t.room, seq });
    }
    return uses;
  });
}

/** A socket and an HTTP connection that read the caller's own profile. A key needs the scope `send` for that. */
export const basicAccesses = (t: Tenant, who: string, credential: Credential): Promise<Access[]> =>
  atOtherNodes(t, async (port, encoding) => {
    const socket = await loggedIn(port, encoding, credential);
    return {
      [`socket of ${who}`]: () => socket.ask("profile"),
      [`HTTP of ${who}`]: overHttp(port, credential, "GET /v1/me"),
    };
  });

export const actingAccesses = (t: Tenant, key: Credential, { name }: Member): Promise<Access[]> =>
  basicAccesses(t, "a key that acts for a user", { ...key, actFor: name });

/** Each of these needs the scope `read`. */
export async function keyAccesses(t: Tenant, key: Key): Promise<Access[]> {
  const feed = await t.feed();
  return atOtherNodes(t, async (port, encoding) => {
    const [socket, worker] = [await loggedIn(port, encoding, key), await loggedIn(port, encoding, key)];
    return {
      "quiet_login by key": () => socket.ask("chats"),
      "HTTP by key": overHttp(port, key, "GET /v1/chats"),
      "feed over a socket": () => worker.ask("pull", { feed, lease: 5 }),
      "feed over HTTP": overHttp(port, key, `POST /v1/feeds/${feed}/pull`, { lease: 5 }),
    };
  });
}
