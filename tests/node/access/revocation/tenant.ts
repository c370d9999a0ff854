// A tenant in a cluster, or with an empty name the users outside of tenants. All changes go through the first node.

import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";

import type { Node } from "../../../../web/test/node.js";
import { becomes, eventually } from "../../../../web/test/wait.js";
import { HttpClient } from "../http_client.js";
import { bearerOf, boundScopes, memoized, password, unique } from "../values.js";

export interface Key {
  service: string;
  name: string;
  isBound: boolean;
  bearer: string;
  tenant?: string;
}

export interface Member {
  /** Empty for an account with a password. */
  id: string;
  name: string;
}

export const newSecret = (service: string): string => `parley_sk_${service}~${randomBytes(32).toString("hex")}`;

export type NewTenant = (name?: string) => Promise<Tenant>;

export class Tenant {
  readonly backend: HttpClient;
  room = "";

  private constructor(readonly nodes: Node[], readonly vendorKey: string, readonly name: string) {
    this.backend = new HttpClient(nodes[0]!.port, { bearer: vendorKey, tenant: this.name });
  }

  static async create(nodes: Node[], vendorKey: string, name = unique("north")): Promise<Tenant> {
    const tenant = new Tenant(nodes, vendorKey, name);
    await tenant.open();
    return tenant;
  }

  /** Creates the tenant and its room, also after a deletion. Members may invite. */
  async open(): Promise<void> {
    if (this.name)
      await this.backend.must(`PUT /v1/tenants/${this.name}`, {});
    const key = this.name ? "class" : unique("class");
    this.room = (await this.#create<{ room: string }>(`PUT /v1/rooms/key:${key}`, { title: "class" })).room;
    await this.backend.must(`PATCH /v1/rooms/${this.room}`, { inviters: "member" });
  }

  suspend(): Promise<void> {
    return this.backend.must(`PUT /v1/tenants/${this.name}`, { suspended: true });
  }

  async delete(): Promise<void> {
    await this.backend.must(`DELETE /v1/tenants/${this.name}`);
    await becomes(async () => (await this.backend.ask(`GET /v1/tenants/${this.name}`)).code === "ok", false);
  }

  /** Repeats the command if it fails, as during an election. */
  parleyctl(...command: string[]): Promise<string> {
    return eventually(() => this.nodes[0]!.parleyctl("--json", ...command));
  }

  /** With an empty id the account gets a password. That works only outside of tenants. */
  async addMember(id = unique("user")): Promise<Member> {
    const { name } = await this.#create<Member>(`PUT /v1/users/${id ? `id:${id}` : `@${unique("own")}`}`, {});
    await this.#create(`POST /v1/rooms/${this.room}/members`, { members: [name] });
    if (!id)
      await this.resetPassword({ id, name }, password);
    return { id, name };
  }

  changeUser({ id, name }: Member, fields: object): Promise<void> {
    return this.backend.must(`PUT /v1/users/${id ? `id:${id}` : `@${name}`}`, fields);
  }

  /** A token from the owner of the account. */
  async token({ id, name }: Member): Promise<string> {
    return id ? this.shortToken(id)
      : bearerOf(await new HttpClient(this.nodes[0]!.port).must("POST /v1/sessions", { name, password }));
  }

  async shortToken(id: string, device?: string): Promise<string> {
    return bearerOf(await this.#create(`POST /v1/users/id:${id}/tokens`, { device }));
  }

  async resetPassword({ name }: Member, password: string): Promise<void> {
    await this.parleyctl("reset-password", name, "--password-file", this.#file(password));
  }

  /** Adds a key, by default an unbound one of a new service. */
  async addKey({ service = unique("shop"), name = unique("key"), isBound = false }: Partial<Key> = {}): Promise<Key> {
    const output = await this.parleyctl("key", "add", service, name, ...isBound ? ["--tenant", this.name] : [],
      "--scope", ...boundScopes);
    const bearer = (JSON.parse(output) as { key: string }).key;
    return { service, name, isBound, bearer, ...!isBound && { tenant: this.name } };
  }

  async addSuccessor({ service, name }: Key): Promise<Key> {
    const next = unique("key");
    const output = await this.parleyctl("key", "add", service, next, "--successor-of", name, "--scope", ...boundScopes);
    return { service, name: next, isBound: false, bearer: (JSON.parse(output) as { key: string }).key };
  }

  async removeKey({ service, name }: Key): Promise<void> {
    await this.parleyctl("key", "remove", service, name);
  }

  /** Changes the secret or the scopes of an unbound key in one step. */
  async applyKey({ service, name, bearer }: Key, scopes = boundScopes): Promise<void> {
    const setup = [`[keys."${service}/${name}"]`, `scopes = ${JSON.stringify(scopes)}`,
      `secret = { file = "${this.#file(bearer)}" }`];
    await this.parleyctl("apply", this.#file(setup.join("\n")), "--connect", `127.0.0.1:${this.nodes[0]!.port}`);
  }

  readonly feed = memoized(async () => (JSON.parse(await this.parleyctl(
    "webhook", "add", "--pull", "--events", "message.created", "--tenant", this.name)) as { id: number }).id);

  /** A node that has not yet learned of a tenant's recreation refuses these requests. */
  #create<T>(route: string, body: object): Promise<T> {
    return eventually(() => this.backend.must<T>(route, body));
  }

  #file(content: string): string {
    const path = `${this.nodes[0]!.dataDir}/${unique("input")}`;
    writeFileSync(path, content, { mode: 0o600 });
    return path;
  }
}
