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

/** Gives the user a password, and uses 14 of the user's 16 devices. */
export async function userAccesses(t: Tenant, user: Member): Promise<Access[]> {
  await t.resetPassword(user, password);
  const [{ id, name }, jwt] = [user, jwtOf(user.id, { tenant: t.name })];
  return atOtherNodes(t, async (port, encoding) => {
    const deviceToken = async () => bearerOf({
      name, ...await new HttpClient(port).must<{ token: string }>("POST /v1/sessions", { jwt, device: unique("pc") }),
    });
    const tokens = { "device token": await deviceToken(), "short token": await t.shortToken(id, unique("phone")) };
    const uses: Uses = {};
    for (const request of ["login", "quiet_login"]) {
      const logins: Record<string, Fields> = {
        "password": { name, password, device: unique("pc") },
        "password, temporary": { name, password, temporary: true },
        "JWT": { jwt, device: unique("pc") },
        "JWT, temporary": { jwt, temporary: true },
        "device token": loginFields({ bearer: request === "login" ? await deviceToken() : tokens["device token"] }),
        "short token": loginFields({ bearer: tokens["short token"] }),
        "short token, temporary": loginFields({ bearer: await t.shortToken(id) }),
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
