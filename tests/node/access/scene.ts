// The users, rooms and messages that one caller's requests name. Each is created when a request first needs it.

import { createHash } from "node:crypto";

import type { Deployment } from "./deployment.js";
import { HttpClient, type Credential } from "./http_client.js";
import type { Fields } from "./outcome.js";
import { SocketClient } from "./socket_client.js";
import { allScopes, bearerOf, boundScopes, memoized, password, unique } from "./values.js";
import type { Encoding } from "./wires.js";

export interface User {
  /** Empty for an account with a password. */
  id: string;
  name: string;
}

/** The caller's account, as the scene's rooms see it. */
export type Role = "owner" | "admin" | "member" | "former" | "stranger" | "watcher" | "viewer" | "backend" | "bound"
  | "service";

const picture = Buffer.from("89504e470d0a1a0a00000000", "hex");
const sha256 = createHash("sha256").update(picture).digest("hex");

export class Scene {
  readonly #clients: { close(): void }[] = [];
  readonly #service = unique("shop");

  /** `tenant` is empty for none. `settings` are those of the caller's account, if it is a member. */
  constructor(readonly deployment: Deployment, readonly tenant: string, readonly role: Role,
    readonly settings: Fields = {}, readonly hasPassword = false) {}

  http(credential: Credential): HttpClient {
    const client = new HttpClient(this.deployment.node.port, credential);
    this.#clients.push(client);
    return client;
  }

  async socket(encoding: Encoding = "json"): Promise<SocketClient> {
    const client = await SocketClient.open(this.deployment.node.port, encoding);
    this.#clients.push(client);
    return client;
  }

  close(): void {
    this.#clients.forEach(x => x.close());
  }

  /** All unbound keys of a scene belong to one service, so they differ only in their scopes. */
  async key(scopes: string[]): Promise<Credential> {
    return { bearer: await this.deployment.addKey(this.#service, scopes), tenant: this.tenant };
  }

  readonly fullKey = memoized(() => this.key(allScopes));
  readonly backend = memoized(async () => (await this.socket()).logIn(await this.fullKey()));

  async manage<T>(request: string, fields: Fields): Promise<T> {
    return (await this.backend()).must<T>(request, fields);
  }

  async newUser(settings: Fields = {}, hasPassword = false): Promise<User> {
    const [word, fields] = [unique("user"), { rights: "everything", directory: "staff", ...settings }];
    const changes = Object.fromEntries(Object.keys(fields).map(x => [x, true]));
    const { name } = await this.manage<User>("put_user", { [hasPassword ? "name" : "id"]: word, ...fields, changes });
    if (hasPassword)
      await this.deployment.operate(`POST /v1/users/@${name}/reset-password`, { password });
    return { id: hasPassword ? "" : word, name };
  }

  readonly owner = memoized(() => this.newUser({}, this.hasPassword && this.role === "owner"));
  /** A member on whom requests act. */
  readonly peer = memoized(() => this.newUser());
  /** The caller, unless that is the owner or a service. */
  readonly user = memoized(() => this.newUser(this.settings, this.hasPassword));

  async newDevice(user: User): Promise<Credential> {
    const { token } = await (!user.id
      ? this.http({}).must<{ token: string }>("POST /v1/sessions", { name: user.name, password })
      : this.manage<{ token: string }>("import_account", { id: user.id }));
    return { bearer: bearerOf({ name: user.name, token }) };
  }

  /** A connection on which the backend acts for the user. */
  readonly as = memoized(async ({ name }: User) =>
    (await this.socket()).logIn({ ...await this.fullKey(), actFor: name }));

  async asOwner<T>(request: string, fields: Fields): Promise<T> {
    return (await this.as(await this.owner())).must<T>(request, fields);
  }

  get hasJoined(): boolean {
    return ["admin", "member", "former"].includes(this.role);
  }

  readonly boundKey = memoized(async () => ({
    bearer: await this.deployment.addKey(unique("office"), boundScopes, this.tenant),
  }));

  get serviceToken(): Credential {
    return { bearer: `service~${this.deployment.secret("service.token")}`, tenant: this.tenant };
  }

  /** Writes in the name of the caller's account, or of the owner if that account cannot write in the rooms. */
  readonly author = memoized(async () => {
    if (this.role === "bound" || this.role === "service")
      return (await this.socket()).logIn(this.role === "bound" ? await this.boundKey() : this.serviceToken);
    const writes = this.hasJoined || this.role === "watcher";
    return this.role === "backend" ? this.backend() : this.as(await (writes ? this.user() : this.owner()));
  });

  /** Creates a room of the owner, and returns the result of `fill`. A former member leaves after `fill`. */
  async newRoom<T>(fill: (room: string) => T | Promise<T>, settings: Fields = {}): Promise<T> {
    const members = this.hasJoined ? [(await this.user()).name] : [];
    const { room } = await this.asOwner<{ room: string }>("create_room",
      { title: "club", members: [(await this.peer()).name, ...members], ...settings });
    if (this.role === "admin")
      await this.manage("change_members", { room, members, role: "admin" });
    if (["watcher", "viewer"].includes(this.role) && !settings.access && !settings.live)
      await this.makeWatchable(room);
    const result = await fill(room);
    if (this.role === "former")
      await (await this.author()).must("leave", { room });
    return result;
  }

  async makeWatchable(room: string): Promise<void> {
    for (const change of [{ type: "stream" }, { access: "open" }, { history: "shared" }])
      await this.manage("change_room", { room, ...change });
  }

  /** A watchable room, whatever the caller's role. */
  readonly channel = memoized(() => this.newRoom(room => this.makeWatchable(room).then(() => room),
    { access: "closed" }));

  /** An upload of the owner. */
  readonly picture = memoized(async () => {
    await this.asOwner("put_file", { sha256, size: picture.length, data: picture.toString("hex") });
    return { name: "a.png", type: "image/png", sha256, size: picture.length };
  });

  /** The room for requests that leave it usable. The owner has sent a file at `seq`, and a poll. */
  readonly shared = memoized(() => this.newRoom(async room => {
    const send = async (content: Fields) => (await this.asOwner<{ seq: number }>("send", { to: room, ...content })).seq;
    const seq = await send({ file: await this.picture() });
    const poll = await send({ text: "lunch", poll: { options: ["yes", "no"] } });
    await send({ text: "reply", thread: seq });
    return { room, seq, poll };
  }));

  /** The owner's link to the file in the shared room. */
  readonly fileUrl = memoized(async () => {
    const [{ room }, device] = [await this.shared(), this.http(await this.newDevice(await this.owner()))];
    const { messages } =
      await device.must<{ messages: { file: { url: string } }[] }>(`GET /v1/conversations/${room}/files`);
    return messages.at(-1)!.file.url;
  });
}
