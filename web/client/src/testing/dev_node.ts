// A test's node, with its users and rooms under the app's ids.

import { Backend, type api } from "../backend.js";
import { Captures, type Push, type WebhookRequest } from "./captures.js";
import type { ServerOptions } from "./command.js";
import { Server } from "./server.js";

export interface NodeOptions extends ServerOptions {
  /** The app's ids of users. */
  users?: string[];
  /** The app's keys of rooms, each with the ids of its members. */
  rooms?: Record<string, string[]>;
  /** The tenant of these users and rooms, and of the returned node. */
  tenant?: string;
}

export interface PushFilter {
  /** The app's id of a user. */
  user?: string;
  /** The app's key of a room. */
  room?: string;
}

export interface EventFilter extends PushFilter {
  /** The name of a webhook in the setup file. */
  webhook?: string;
}

export interface Waiting {
  /** The longest wait in real time; by default 30. */
  seconds?: number;
}

type EventType = api.WebhookEvent["type"];
type EventOf<T extends EventType> = Extract<api.WebhookEvent, { type: T }>;

/** The state that a node has once for all its tenants. */
interface Shared {
  server: Server;
  requests: Captures<WebhookRequest>;
  pushes: Captures<Push>;
  /** Users' names by tenant and id. A closed account can no longer be looked up. */
  names: Map<string, string>;
  eventTypes?: Promise<string[]>;
}

const tokenSeconds = 86_400;
const fieldsWithUsers = ["sender", "user", "to", "other", "contact", "members"];

async function eventTypesAt(url: string): Promise<string[]> {
  const document = await (await fetch(`${url}/v1/openapi.json`)).json() as
    { components: { schemas: { WebhookEvent: { discriminator: { mapping: object } } } } };
  return Object.keys(document.components.schemas.WebhookEvent.discriminator.mapping);
}

class TenantBackend extends Backend {
  constructor(url: string, key: string, private readonly tenant?: string) {
    super(url, key);
  }

  protected override call<T>(call: Parameters<Backend["call"]>[0]): Promise<T> {
    return super.call({ ...call, options: { tenant: this.tenant, ...call.options } });
  }
}

export class DevNode {
  readonly url: string;
  readonly operatorUrl: string;
  readonly adminAddress: string;
  readonly dataDir: string;
  readonly adminKey: string;
  /** An API key with all scopes. */
  readonly apiKey: string;
  /** The API keys of the setup file, by names such as `shop/backend`. */
  readonly keys: Record<string, string>;
  readonly webhooks: Record<string, { id: number; secret: string }>;
  readonly feeds: Record<string, { id: number }>;
  /** A client with `apiKey`. */
  readonly backend: Backend;
  readonly #shared: Shared;
  readonly #tenant: string | undefined;

  /** @internal */
  constructor(shared: Shared, tenant?: string) {
    ({
      url: this.url, operator_url: this.operatorUrl, admin_address: this.adminAddress, data_dir: this.dataDir,
      admin_key: this.adminKey, api_key: this.apiKey, keys: this.keys, webhooks: this.webhooks, feeds: this.feeds,
    } = shared.server.ready);
    this.backend = new TenantBackend(this.url, this.apiKey, tenant);
    this.#shared = shared;
    this.#tenant = tenant;
  }

  /** The node's warnings so far. */
  get log(): string {
    return this.#shared.server.log;
  }

  /** Returns the same node, with the ids, the keys and the `backend` of a tenant. */
  inTenant(tenant: string): DevNode {
    return new DevNode(this.#shared, tenant);
  }

  /** Creates a user whose display name is the id, and returns Parley's name for it. */
  async addUser(user: string): Promise<string> {
    await this.backend.putUser(`id:${user}`, { display_name: user });
    return this.userName(user);
  }

  /** Creates a managed room whose title is the key, and returns Parley's id for it. */
  async addRoom(room: string, members: string[] = []): Promise<string> {
    return (await this.backend.putRoom(`key:${room}`, { title: room, members: members.map(x => `id:${x}`) })).room;
  }

  async userName(user: string): Promise<string> {
    const { names } = this.#shared, key = JSON.stringify([this.#tenant, user]);
    if (!names.has(key))
      names.set(key, (await this.backend.getProfile(`id:${user}`)).name);
    return names.get(key)!;
  }

  async roomId(room: string): Promise<string> {
    return (await this.backend.getRoom(`key:${room}`)).room;
  }

  /** Issues a short token, which holds for a day of the node's clock. */
  token(user: string, device = "test"): Promise<api.ShortToken> {
    return this.backend.issueToken(`id:${user}`, { device, seconds: tokenSeconds });
  }

  /** Returns a client with such a token. */
  async device(user: string, device?: string): Promise<Backend> {
    const { name, token } = await this.token(user, device);
    return new Backend(this.url, `${name}~${token}`);
  }

  /** Moves the node's clock, and returns its time when all that became due has fired. */
  async advance(seconds: number): Promise<Date> {
    return new Date((await this.#shared.server.ask<{ now: string }>("clock", { seconds })).now);
  }

  webhookRequests(): Promise<WebhookRequest[]> {
    return this.#shared.requests.all();
  }

  /** Returns the webhook events so far, each once. */
  async events<T extends EventType>(type?: T, filter: EventFilter = {}): Promise<EventOf<T>[]> {
    return [...(await this.#selectEvents(await this.webhookRequests(), type, filter)).values()];
  }

  /** Returns the first such event that no earlier wait has returned. */
  waitForEvent<T extends EventType>(type: T, { seconds, ...filter }: EventFilter & Waiting = {}): Promise<EventOf<T>> {
    return this.#shared.requests.waitFor(`event ${type} for ${JSON.stringify(filter)}`,
      requests => this.#selectEvents(requests, type, filter), seconds);
  }

  /** Returns the pushes so far. */
  async pushes(filter: PushFilter = {}): Promise<Push[]> {
    return [...(await this.#selectPushes(await this.#shared.pushes.all(), filter)).values()];
  }

  /** Returns the first such push that no earlier wait has returned. */
  waitForPush({ seconds, ...filter }: PushFilter & Waiting = {}): Promise<Push> {
    return this.#shared.pushes.waitFor(`push for ${JSON.stringify(filter)}`,
      pushes => this.#selectPushes(pushes, filter), seconds);
  }

  /** Ends the node, which deletes its data. Without this call it ends with the process. */
  close(): Promise<void> {
    return this.#shared.server.close();
  }

  async #matcher({ user, room }: PushFilter): Promise<(fields: Record<string, unknown>) => boolean> {
    const name = user !== undefined && await this.userName(user), id = room !== undefined && await this.roomId(room);
    return fields =>
      (!name || fieldsWithUsers.flatMap(x => fields[x]).includes(name)) && (!id || fields.conversation === id);
  }

  async #selectEvents<T extends EventType>(requests: WebhookRequest[], type: T | undefined, filter: EventFilter) {
    const { webhook } = filter;
    if (webhook && !this.webhooks[webhook])
      throw new Error(`the setup file has no webhook ${webhook}`);
    if (type && !(await (this.#shared.eventTypes ??= eventTypesAt(this.url))).includes(type))
      throw new Error(`no event has the type ${type}`);
    const matches = await this.#matcher(filter);
    return new Map(requests.filter(x => !webhook || x.webhook === this.webhooks[webhook]!.id)
      .map(x => JSON.parse(x.body) as { type: string; data: EventOf<T>[] })
      .flatMap(x => x.type === "batch" ? x.data : []) // The others are questions to the before-send hook.
      .filter(x => (!type || x.type === type) && matches(x.data))
      .map(x => [`${webhook} ${x.id}`, x]));
  }

  async #selectPushes(pushes: Push[], filter: PushFilter) {
    const matches = await this.#matcher(filter);
    return new Map(pushes.filter(x => matches({ ...x })).map(x => [`${x.number}`, x]));
  }
}

/** Starts a node with new data on free ports. Members of `rooms` need not be among `users`. */
export async function startNode(given: NodeOptions = {}): Promise<DevNode> {
  const { users = [], rooms = {}, tenant, options = [], command = [] } = given;
  for (const list of [users, options, command, ...Object.values(rooms)])
    if (!Array.isArray(list))
      throw new TypeError(`users, members, options and command must be lists, not ${JSON.stringify(list)}`);
  const server = await Server.start(given);
  const node = new DevNode({
    server, requests: new Captures(server, "webhooks"), pushes: new Captures(server, "pushes"), names: new Map(),
  }, tenant);
  try {
    for (const user of new Set(users.concat(...Object.values(rooms))))
      await node.addUser(user);
    for (const [room, members] of Object.entries(rooms))
      await node.addRoom(room, members);
    return node;
  } catch (error) {
    await node.close();
    throw error;
  }
}
