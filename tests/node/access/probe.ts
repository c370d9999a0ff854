// Runs rows of the matrix as one caller over one transport.

import { fullKey, twinsOf, type Caller, type Client, type Transport } from "./callers.js";
import type { Deployment } from "./deployment.js";
import type { Fields, Outcome } from "./outcome.js";
import { queryFields, toCall } from "./routes.js";
import { hashing, isolated, samples } from "./samples.js";
import { Scene } from "./scene.js";
import { SocketClient } from "./socket_client.js";
import { expectedCodes, scopeSets, type Row } from "./table.js";
import { unique } from "./values.js";

export interface Result {
  outcome?: Outcome;
  mismatch?: string;
}

const show = ({ code, text }: Outcome) => text ? `${code} (${text})` : code;

export class Probe {
  readonly #scene: Scene;
  readonly #clients = new Map<Caller, Client>();

  constructor(deployment: Deployment, readonly caller: Caller, readonly transport: Transport,
    tenant = caller.withoutTenant ? "" : unique("north")) {
    this.#scene = new Scene(deployment, tenant, caller.role, caller.settings, caller.hasPassword);
  }

  async run(row: Row): Promise<Result> {
    if (!this.#applies(row))
      return {};
    if (!isolated.test(row.name))
      return this.#check(row);
    const probe = new Probe(this.#scene.deployment, this.caller, this.transport, this.#scene.tenant);
    return probe.#check(row).finally(() => probe.#scene.close());
  }

  #applies(row: Row): boolean {
    const { column, scopes } = this.caller;
    const isOtherPair = scopes?.length === 2 && !scopeSets(row).map(String).includes(String(scopes));
    if (!this.#expected(row).length || isOtherPair)
      return false;
    if (this.transport === "http")
      return !!row.route && (column !== "tick" || queryFields(row.route).includes("ticket"));
    return !!row.request && (row.request !== "ticket_login" || this.transport === "capnp");
  }

  #expected(row: Row): string[] {
    const codes = expectedCodes(row, this.caller.column, this.caller.scopes);
    const client = this.#clients.get(this.caller);
    if (client instanceof SocketClient && client.isOnline && row.cells[this.caller.column] === "Q")
      return ["forbidden"];
    if (this.transport !== "http")
      return codes;
    if (this.caller.column === "tick")
      return codes.map(x => x === "forbidden" ? "wrong_credentials" : x);
    return codes.map(x => x === "not_member" ? "unknown_conversation" : x);
  }

  async #check(row: Row): Promise<Result> {
    const make = samples[row.name];
    const sample = make ? await make(this.#scene, this.caller) : {};
    if (!sample)
      return {};
    const { twin: changes, refine = x => x, http, ...common } = sample;
    const fields = { ...common, ...this.transport === "http" && http };
    const [outcome, expected] = [await refine(await this.#send(this.caller, row, fields)), this.#expected(row)];
    if (!expected.includes(outcome.code))
      return { outcome, mismatch: `expected ${expected.join(" or ")}, got ${show(outcome)}` };
    if (outcome.code === "ok" || hashing.test(row.name))
      return { outcome };

    // The copy of a caller gets a connection of its own.
    const twin = changes ? { ...fullKey } : twinsOf(this.caller)
      .find(x => row.cells[x.column] !== "Q" && expectedCodes(row, x.column, x.scopes).includes("ok"))!;
    const repeat = await refine(await this.#send(twin, row, { ...fields, ...changes }));
    return repeat.code === "ok" ? { outcome } : { outcome, mismatch: `the twin (${twin.name}) got ${show(repeat)}` };
  }

  async #client(caller: Caller): Promise<Client> {
    if (!this.#clients.has(caller))
      this.#clients.set(caller, await caller.connect(this.#scene, this.transport));
    return this.#clients.get(caller)!;
  }

  async #send(caller: Caller, row: Row, fields: Fields): Promise<Outcome> {
    const client = await this.#client(caller);
    if (!(client instanceof SocketClient))
      return client.ask(...toCall(row.route!, fields));
    // `hello` must be the first frame, so opening the socket has sent it.
    const outcome = row.request === "hello" ? { code: "ok" } : await client.ask(row.request!, fields);
    // The node closes an idle connection that has no login.
    if (caller.column === "anon" || client.end) {
      client.close();
      this.#clients.delete(caller);
    }
    return outcome;
  }
}
