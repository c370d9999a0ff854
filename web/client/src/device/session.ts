// Keeps a device logged in: connects, detects dead connections, and reconnects (docs/build/clients.md, "Coming back").

import { clockLeap, maxSilence, pingTimeout, pingTimeoutOnWake } from "../limits.js";
import type { Identity } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { backoff, ignore, steadyTime, type Timer } from "../util/basics.js";
import { Connection, type OnFrame, type Socket } from "../wire/connection.js";
import { interrupted, ParleyError, toProblem, type Problem } from "../wire/errors.js";
import type { Answers } from "../wire/json.js";
import { atTime, recordsIn } from "../wire/messages.js";
import { Reachability } from "../wire/reachability.js";
import type { Frame, Requests } from "../wire/types.js";
import type { Credentials, Options } from "./contract.js";
import { connecting, type State } from "./state.js";

interface Owner {
  state(state: State): void;
  frame: OnFrame;
  resume(): object[];
  /** Another deployment or incarnation answers at this address, so what is stored of conversations is void. */
  reset(): void;
  /** The node has ended the device's token. */
  loggedOut(): void;
  skew(microseconds: number): void;
}

/** The incarnation of a deployment that was never restored. */
const original = "0000000000000000";

function hasProof(credentials: Credentials): boolean {
  const { password, jwt, token } = credentials as Record<string, unknown>;
  return typeof password === "string" || !!(jwt || token);
}

export class Session {
  /** The connection, while it is logged in. */
  declare online: Connection | undefined;
  /** The user has set this device to away, or its app is in the background. */
  away = false;
  /** Those of the node that it is connected to. */
  features: string[] = [];
  #connection: Connection | undefined;
  #url: string;
  #options: Options;
  #writer: Writer;
  #owner: Owner;
  #nodes: string[] = [];
  #untried: string[] = [];
  #reachability = new Reachability();
  #failures = 0;
  #retry: Timer | undefined;
  #skipBackoff = false;
  #credentials: Credentials | undefined; // Kept until a node has accepted or refused them.
  #problem: Problem | undefined;
  /** The `incarnation` in the login of this connection. */
  #namedIncarnation: string | undefined;
  /** The login of a lost connection, or of the page before, may arrive late and replace this one. */
  #expectsLateLogin = true;
  #closed = false;
  #nodeClock = 0;
  #wallClock = Date.now() - steadyTime();

  constructor(url: string, options: Options, public identity: Identity, writer: Writer, owner: Owner) {
    this.#url = url;
    this.#options = options;
    this.#writer = writer;
    this.#owner = owner;
  }

  /** Microseconds by the node's clock. */
  now(): number {
    return Math.round(this.#nodeClock + steadyTime() * 1000);
  }

  /** The same for messages that disappear. It also holds without a connection, and after the machine has slept. */
  expiryTime(): number {
    return Math.max(this.online ? this.now() : 0, Date.now() * 1000 + (this.identity.skew ?? 0));
  }

  update(changes: Partial<Identity>): void {
    void this.#writer.write(["identity", "me", this.identity = { ...this.identity, ...changes }]);
  }

  request<M extends keyof Answers>(member: M, fields: Requests[M]): Promise<Answers[M]> {
    return this.online?.request(member, fields) ?? Promise.reject(interrupted());
  }

  connect(): void {
    clearTimeout(this.#retry);
    this.#retry = this.#problem = undefined;
    this.#skipBackoff = false;
    this.#owner.state(connecting);
    this.#writer.after(() => this.#closed || this.#open().catch((error: unknown) => this.#retryOrRefuse(
      error instanceof ParleyError ? toProblem(error) : { code: "offline", text: String(error), retryable: true })));
  }

  /** The network may have changed: connects at once, or tests the connection. */
  wake(): void {
    this.#failures = 0;
    if (this.#retry)
      this.connect();
    else
      this.#ping(pingTimeoutOnWake);
  }

  /** HTTP has refused this token. The connection may outlast a short token or a restore, so a new login must tell. */
  doubt(token: unknown): void {
    if (this.online && token === this.identity.token) {
      this.#skipBackoff = true;
      this.online.close();
    }
  }

  tick(): void {
    const before = this.#wallClock;
    this.#wallClock = Date.now() - steadyTime();
    if (Math.abs(this.#wallClock - before) > clockLeap) {
      this.wake();
      // A connection does not outlast a long sleep, so an answer shows that the clock was set.
      this.request("ping", {}).then(() => this.#measureSkew(), ignore);
    } else if (this.#connection && steadyTime() - this.#connection.receivedAt > maxSilence) {
      this.#ping(this.online ? pingTimeout : 0);
    }
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#retry);
    this.#connection?.close();
  }

  async #open(): Promise<void> {
    const { user, login, label, kind = "web", temporary,
      socket = (url, protocol) => new WebSocket(url, protocol) as Socket } = this.#options;
    const { token, word } = this.identity;
    if ((this.#options.anew || !token) && !(this.#credentials ??= await login?.(temporary ? {} : { device: word })))
      throw new ParleyError("login_first", "log in first");
    if (this.#credentials && !hasProof(this.#credentials)) { // Such as the JSON of a backend's 502.
      this.#credentials = undefined;
      throw new Error("login returned neither a password, nor a jwt, nor a token");
    }
    const url = this.#untried.shift() ?? this.#url;
    if (url === this.#url)
      this.#learn(this.#nodes);
    const isAway = this.#reachability.isDoubtful(url) && !await this.#reachability.answers(url);
    if (this.#closed)
      return;
    if (isAway)
      return this.#lost();
    const connection: Connection = this.#connection = new Connection(
      socket(`${url.replace(/^http/, "ws")}/v1/stream`, "parley.json.1"),
      (frame, isPush) => {
        this.#eraseExpired(frame);
        this.#receive(frame, url);
        this.#owner.frame(frame, isPush);
      },
      cause => {
        this.#reachability.record(url, connection.opened);
        this.#lost(cause);
      });
    const given = this.#credentials ?? { token };
    this.#namedIncarnation = "token" in given ? this.identity.incarnation : undefined;
    const proof = "token" in given
      ? { token: given.token, resume: this.#owner.resume(), incarnation: this.#namedIncarnation }
      : { ...given, ...temporary ? { temporary } : { device: word } };
    connection.request("hello", { agent: "parley-chat", user } satisfies Requests["hello"]).catch(ignore);
    connection.request("login", { name: user, label, kind, ...proof }).catch(ignore);
  }

  /** The node may be late. The records are changed in place, because the promise of an answer has them already. */
  #eraseExpired({ value }: Frame): void {
    for (const record of recordsIn(value)) {
      const left = atTime(record, this.expiryTime());
      if (left !== record) {
        Object.keys(record).forEach(key => Reflect.deleteProperty(record, key));
        Object.assign(record, left);
      }
    }
  }

  #measureSkew(): void {
    const skew = this.now() - Date.now() * 1000;
    this.update({ skew });
    this.#owner.skew(skew);
  }

  #receive({ member, value }: Frame, url: string): void {
    const { devices, since, token, behind, resets } = this.identity;
    if (member === "welcome") {
      this.#learn(value.nodes);
      this.features = value.features ?? [];
      this.#meet(value);
    } else if (member === "session" && !this.online) {
      this.#nodeClock = value.time - steadyTime() * 1000;
      this.#measureSkew();
      const given = (this.#credentials as { token?: string } | undefined)?.token;
      const lent = this.#credentials ? !!given : this.identity.lent;
      this.update({
        token: value.token ?? given ?? token,
        lent,
        devices: [...new Set([value.device, ...devices])].slice(0, 16),
        since: since || value.time,
        // A device that was logged out starts at the end of each conversation, even if it gets its old id.
        // With a short token any login may be such a one. The changes of the list then name what was missed.
        behind: behind || !!(since && (value.token || (lent && !this.identity.listed))),
      });
      this.#failures = 0;
      this.#credentials = this.#options.anew = undefined;
      this.online = this.#connection;
      this.#owner.state({ name: "online", text: "online", url, resets, ...this.#options.sealing && { seals: true } });
    } else if (member === "closing" || (member === "error" && !this.online)) {
      if (member === "closing" && value.elsewhere[0]) {
        this.#learn(value.elsewhere);
        this.#skipBackoff = !!this.online;
      }
      this.#problem = value;
      this.#connection!.close();
    }
  }

  #meet({ deployment, incarnation }: Pick<Identity, "deployment" | "incarnation">): void {
    const known = this.identity;
    this.update({ deployment, incarnation });
    if (known.deployment
      && (known.deployment !== deployment || (known.incarnation ?? original) !== (incarnation ?? original))) {
      this.update({ resets: (known.resets ?? 0) + 1, behind: !!known.since });
      this.#owner.reset();
    }
    if (this.#namedIncarnation && !incarnation) { // An older node refuses the field, so the next login lacks it.
      this.#skipBackoff = true;
      this.#connection!.close();
    }
  }

  #learn(nodes: string[]): void {
    if (nodes[0])
      this.#nodes = nodes.map(httpUrl).filter(url => url !== this.#url);
    this.#untried = [...this.#nodes];
  }

  #lost(cause?: Error): void {
    const problem = this.#problem ?? toProblem(interrupted(cause));
    const { code } = problem;
    if (code === "replaced")
      problem.retryable = this.#expectsLateLogin;
    else if (["revoked", "wrong_credentials", "token_expired"].includes(code) && !this.#credentials) {
      this.update({ token: "" });
      if (code !== "token_expired" || !this.identity.lent)
        this.#owner.loggedOut();
      problem.retryable = this.#skipBackoff = code !== "revoked" && !!this.#options.login;
    } else if (this.online ? !["displaced", "locked"].includes(code)
      : code === "token_expired" && "token" in this.#credentials!)
      problem.retryable = true;
    // A JSON Web Token or a short token may expire while the node is away.
    if (this.#credentials && !("password" in this.#credentials))
      this.#credentials = undefined;
    this.#expectsLateLogin = code !== "replaced";
    this.online = this.#connection = undefined;
    this.#retryOrRefuse(problem);
  }

  #retryOrRefuse(problem: Problem): void {
    if (this.#closed)
      return;
    if (!problem.retryable)
      return this.#owner.state({ name: "refused", code: problem.code, text: problem.text });
    if (this.#skipBackoff)
      return this.connect();
    const ms = (problem.retry_after_ms ?? 0) + backoff(this.#failures++);
    this.#retry = setTimeout(() => this.connect(), ms);
    this.#owner.state({ name: "offline", code: problem.code, text: problem.text, retryIn: Math.ceil(ms / 1000) });
  }

  #ping(timeout: number): void {
    const connection = this.#connection;
    if (!connection)
      return;
    const asked = connection.receivedAt = steadyTime();
    const timer = setTimeout(() => {
      if (connection.receivedAt === asked) {
        this.#skipBackoff = true;
        connection.close();
      }
    }, timeout);
    void connection.request("ping").catch(ignore).then(() => clearTimeout(timer));
  }
}

export const httpUrl = (url: string): string => url.replace(/^ws/, "http").replace(/\/$/, "");
