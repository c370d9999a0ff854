// The form of a scenario, and the stage on which it runs.

import { Backend } from "../../web/client/src/backend.js";
import type { Node } from "../../web/test/node.js";
import { startJwtNode, User } from "../../web/test/users.js";
import type { Adapters } from "./adapter.js";
import { addressOf, Client } from "./client.js";
import { FrameProxy } from "./frame_proxy.js";
import type { Feature, Place } from "./protocol.js";
import { TokenBackend } from "./token_backend.js";

export interface Stage {
  /** The library under test. It is online, with a new store. */
  ada: Client;
  /** The proxy between ada and the node. */
  proxy: FrameProxy;
  /** A user who writes over HTTP. */
  bob: User;
  node: Node;
  /** Returns another program of ada, with a proxy and a store of its own. It is not open yet. */
  another: () => Promise<Client>;
  /** Creates an app's backend, from which the next `open` of this program gets short tokens. */
  addBackend: (client: Client) => Promise<{ backend: Backend; tokens: TokenBackend; service: string }>;
}

export interface Scenario {
  /** The number of the rule in docs/build/clients.md. */
  rule: string;
  claim: string;
  needs?: Feature;
  /** It applies only to the adapters with these names. */
  only?: string[];
  /** It waits for ten seconds or more, so it runs only with PARLEY_LONG. */
  slow?: true;
  /** It restores the node or changes its settings, so it gets one that no other scenario uses. */
  ownNode?: true;
  /** ada logs in with short tokens. */
  shortTokens?: true;
  /** It gets a node of its own, with these options. */
  nodeOptions?: string[];
  run(stage: Stage): Promise<void>;
}

let services = 0;

export async function play(scenario: Scenario, shared: Node, adapters: Adapters): Promise<void> {
  const node = scenario.ownNode || scenario.nodeOptions ? await startJwtNode(...scenario.nodeOptions ?? []) : shared;
  const [user, bob] = [await User.create(node), await User.create(node)];
  const clients: Client[] = [];
  const another = async () => {
    const client = new Client(adapters, user, await new FrameProxy(node.port).start());
    clients.push(client);
    return client;
  };
  const backends: TokenBackend[] = [];
  const addBackend = async (client: Client) => {
    const service = `app${++services}`;
    const backend = new Backend(node.url, await node.addKey(service, "users", "act", "configure"));
    const issue = (device: string) => backend.issueToken(`@${user.name}`, { device });
    const tokens = await new TokenBackend(issue, client.proxy).start();
    backends.push(tokens);
    client.opening.tokens = tokens.url;
    return { backend, tokens, service };
  };
  let passed = false;
  try {
    const ada = await another();
    if (scenario.shortTokens)
      await addBackend(ada);
    await ada.open();
    await ada.online();
    await scenario.run({ ada, proxy: ada.proxy, bob, node, another, addBackend });
    passed = true;
  } catch (cause) {
    throw new Error([(cause as Error).message, ...clients.map(client => client.describe())].join("\n"), { cause });
  } finally {
    for (const client of clients)
      await client.end(passed);
    backends.forEach(backend => backend.stop());
    if (node !== shared)
      await node.remove();
  }
}

/** Sends texts over HTTP, one after the other. Returns the place of the last one. */
export async function write(user: User, to: string | { name: string }, ...texts: string[]): Promise<Place> {
  let place: Place | undefined;
  for (const text of texts)
    place = await user.http<Place>("POST", `conversations/${addressOf(to)}/messages`, { text });
  return place!;
}

/** Returns the numbers from `first` to `last` as texts. */
export const numbered = (first: number, last: number): string[] =>
  Array.from({ length: last - first + 1 }, (_, i) => `${first + i}`);

/** Gives each message with this text a time at which it disappears, in pushes, in history and in the list. */
export function expire({ proxy }: Stage, text: string, inMs: number): void {
  const change = (x?: { time: number; text?: string }) => x?.text === text
    && Object.assign(x, { expires: x.time + inMs * 1000 });
  proxy.rewrite("< message", change);
  proxy.rewrite("< history", page => page.messages.forEach(change));
  proxy.rewrite("< conversation", row => [row.last, row.preview].forEach(change));
  proxy.rewrite("< conversations", page => page.conversations.flatMap(row => [row.last, row.preview]).forEach(change));
}

export async function createRoom(owner: User, members: { name: string }[], options?: object): Promise<string> {
  const body = { title: "a room", members: members.map(x => x.name), ...options };
  return (await owner.http<{ room: string }>("POST", "rooms", body)).room;
}

/** Logs another device of the user in and out. That ends all short tokens of the user. */
export async function logOutElsewhere(user: User): Promise<void> {
  const { token } = await user.http<{ token: string }>("POST", "sessions", { jwt: user.jwt, device: "laptop" });
  await new Backend(user.node.url, `${user.name}~${token}`).logOut();
}

/** The fields of an `error` that the proxy gives in the node's place. With a pause it is retryable. */
export const refusal = (code: string, retryAfterMs?: number): object =>
  ({ code, text: "refused by the proxy", retryable: retryAfterMs !== undefined, retry_after_ms: retryAfterMs ?? 0 });
