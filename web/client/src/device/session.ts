// Keeps a device logged in: connects, detects dead connections, and reconnects (docs/build/clients.md, "Reconnecting").

import { clockLeap, maxSilence, pingTimeout, pingTimeoutOnWake } from "../limits.js";
import type { Identity } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { backoff, ignore, steadyTime, type Timer } from "../util/basics.js";
import { Connection, type OnFrame, type Socket } from "../wire/connection.js";
import { interrupted, ParleyError, toProblem, type Problem } from "../wire/errors.js";
import type { Answers } from "../wire/json.js";
import { atTime, recordsIn } from "../wire/messages.js";
import { forNode } from "../wire/older_nodes.js";
import { Reachability } from "../wire/reachability.js";
import type { Frame, Requests } from "../wire/types.js";
import { addViewerLinks } from "../wire/viewer_links.js";
import type { Credentials, Options } from "./contract.js";
import { connecting, type State } from "./state.js";

interface Owner {
  state(state: State): void;
  frame: OnFrame;
  resume(): object[];
  showsPeople(): boolean;
  /** Another deployment, incarnation or account answers at this address, so what is stored of conversations is void. */
  reset(isNewAccount?: boolean): void;
  /** The node has ended the device's token. */
  loggedOut(): void;
  skew(microseconds: number): void;
}

/** The incarnation of a deployment that was never restored. */
const original = "0000000000000000";

/** The node refuses all other requests of a viewer token. */
const viewerRequests = ["watch", "unwatch", "history", "versions", "get_room", "get_file", "ping"];

function hasProof(credentials: Credentials): boolean {
  const { password, jwt, token } = credentials as Record<string, unknown>;
  return typeof password === "string" || !!(jwt || token);
}

export class Session {
  /** The connection, while it is logged in. */
  online: Connection | undefined;
  /** The user has set this device to away, or its app is in the background. */
  away = false;
  /** The app is in the background, so the pauses between attempts to connect grow longer. */
  inBackground = false;
  /** The `ticket_key` of the last login. An older node may give none. */
  ticketKey: string | undefined;
  /** Those of the node that it is connected to. */
  features: string[] = [];
  /** The name that came with the viewer token. */
  issuer: string | undefined;
  #connection: Connection | undefined;
  #url: string;
  #writer: Writer;
  #owner: Owner;
  #nodes: string[] = [];
  #untried: string[] = [];
  #reachability = new Reachability();
  #failures = 0;
  #retry: Timer | undefined;
  /** The node has asked for no attempt before this time. */
  #notBefore = 0;
  #skipBackoff = false;
  #credentials: Credentials | undefined; // Kept until a node has accepted or refused them.
  #problem: Problem | undefined;
  /** A short token that `login` had just given was refused. A logout may have ended it on its way. */
  #hadWrongToken = false;
  /** The login of a lost connection, or of the page before, may arrive late and replace this one. */
  #expectsLateLogin = true;
  /** Since the last login. A restored node lacks devices that nobody has revoked. */
  #wasReset = false;
  #closed = false;
  #nodeClock = 0;
  #wallClock = Date.now() - steadyTime();

  constructor(url: string, readonly options: Options, public identity: Identity, writer: Writer, owner: Owner) {
    this.#url = url;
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

  /** Each page of the list has previews, because the device takes its rows. */
  async request<M extends keyof Answers>(member: M, fields: Requests[M]): Promise<Answers[M]> {
    if (!this.online)
      throw interrupted();
    if (this.options.viewer && !viewerRequests.includes(member))
      throw new ParleyError("forbidden", "a viewer token allows only watching and reading its rooms");
    return this.online.request(member,
      forNode(this.features, member, member === "conversations" ? { ...fields, previews: true } : fields));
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

  /** The outbox has a new entry. In the background that ends the back-off, but not a delay that the node has set. */
  hurry(): void {
    if (!this.inBackground)
      return;
    this.#failures = 0;
    if (this.#retry) {
      clearTimeout(this.#retry);
      this.#retry = setTimeout(() => this.connect(), Math.max(this.#notBefore - steadyTime(), 0));
    }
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
    const { user, login, label, kind = "web", temporary, maxBacklog, viewer,
      socket = (url, protocol) => new WebSocket(url, protocol) as Socket } = this.options;
    const { token, word, incarnation, exact = true, compact = true } = this.identity;
    if ((this.options.anew || !token) && !(this.#credentials ??= await login?.(temporary ? {} : { device: word })))
      throw new ParleyError("login_first", "log in first");
    if (this.#credentials && !hasProof(this.#credentials)) { // Such as the JSON of a backend's 502.
      this.#credentials = undefined;
      throw new Error("login returned no password, jwt or token");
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
        if (viewer)
          recordsIn(frame.value).forEach(addViewerLinks);
        // The refusal of a field that an older node lacks may overtake its `welcome`, which ends the connection.
        if (frame.member === "error" && frame.value.code === "malformed" && !this.online)
          void welcome.then(() => this.#connection === connection && this.#receive(frame, url));
        else
          this.#receive(frame, url);
        this.#owner.frame(frame, isPush);
      },
      cause => {
        this.#reachability.record(url, connection.opened);
        this.#lost(cause);
      });
    const given = this.#credentials ?? { token };
    const hasToken = "token" in given;
    const proof = hasToken ? { token: given.token } : { ...given, ...temporary ? { temporary } : { device: word } };
    const extras = exact && {
      row_updates: true, max_backlog: maxBacklog, ...hasToken && { resume: this.#owner.resume(), incarnation },
      ...compact && { compact, profiles: this.#owner.showsPeople() },
    };
    const name = viewer ? this.issuer = (given as { name?: string }).name ?? this.issuer : user;
    const welcome =
      connection.request("hello", { agent: "parley-chat", user: name } satisfies Requests["hello"]).catch(ignore);
    connection.request(viewer ? "quiet_login" : "login", { name, ...proof, ...!viewer && { label, kind, ...extras } })
      .catch(ignore);
  }

  /** The node may be late. The records are changed in place, because the promise of an answer has them already. */
  #eraseExpired({ value }: Frame): void {
    for (const record of recordsIn(value)) {
      const left = atTime(record, this.expiryTime());
      if (left !== record) {
        for (const key in record)
          delete record[key as keyof typeof record];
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
    const { devices, since, token, accountCreated, deviceCreated } = this.identity;
    if (member === "welcome") {
      this.#learn(value.nodes);
      this.features = value.features ?? [];
      this.#meet(value);
    } else if (member === "session" && !this.online) {
      this.#nodeClock = value.time - steadyTime() * 1000;
      this.#measureSkew();
      const given = (this.#credentials as { token?: string } | undefined)?.token;
      const lent = this.#credentials ? !!given : this.identity.lent;
      const { account_created = accountCreated, device_created } = value;
      if (accountCreated && account_created !== accountCreated) // Its tenant was deleted.
        this.#reset(true);
      // A device that the node has created anew starts at the end of each conversation, even if it gets its old id.
      const isNew = device_created ? device_created !== deviceCreated : value.token || lent;
      this.update({
        token: value.token ?? given ?? token, lent, accountCreated: account_created, deviceCreated: device_created,
        devices: [...new Set([value.device, ...devices])].slice(0, 16),
        since: since || value.time, behind: this.identity.behind || !!(since && isNew), revoked: undefined,
      });
      this.ticketKey = value.ticket_key;
      this.#failures = 0;
      this.#hadWrongToken = this.#wasReset = false;
      this.#credentials = this.options.anew = undefined;
      this.online = this.#connection;
      this.#owner.state({
        name: "online", text: "online", url, resets: this.identity.resets, compact: this.identity.compact,
        ...this.options.sealing && { seals: true }, ...this.features.includes("channels") && { channels: true },
      });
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
    const exact = this.features.includes("exact_list");
    const compact = this.features.includes("compact");
    // Rows and messages that were stored without that feature lack what it states, so the list begins anew.
    this.update({ deployment, incarnation, exact, compact, listed: exact === known.exact ? known.listed : undefined });
    if (known.deployment
      && (known.deployment !== deployment || (known.incarnation ?? original) !== (incarnation ?? original)))
      this.#reset();
    // An older node refuses the fields that it lacks, and a newer one has to get them. The next login is right.
    if (exact !== (known.exact ?? true) || compact !== (known.compact ?? true)) {
      this.#skipBackoff = true;
      this.#connection!.close();
    }
  }

  #reset(isNewAccount?: boolean): void {
    const { resets = 0, since } = this.identity;
    this.update({ resets: resets + 1, behind: !!since });
    this.#wasReset = true;
    this.#owner.reset(isNewAccount);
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
      const { viewer, login } = this.options;
      if (!viewer && code !== "token_expired" && !problem.still_logged_in) {
        this.update({ revoked: !this.#wasReset });
        this.#owner.loggedOut();
      }
      problem.retryable = this.#skipBackoff = (viewer || code !== "revoked") && !!login;
    } else if (this.online)
      problem.retryable ||= !["displaced", "locked"].includes(code);
    else if (this.#credentials && "token" in this.#credentials)
      problem.retryable ||= code === "token_expired"
        || (code === "wrong_credentials" && (this.#hadWrongToken = !this.#hadWrongToken));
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
    const why = { code: problem.code, text: problem.text, ...this.identity.revoked && { revoked: true as const } };
    if (!problem.retryable)
      return this.#owner.state({ name: "refused", ...why });
    if (this.#skipBackoff)
      return this.connect();
    const delay = problem.retry_after_ms ?? 0;
    const ms = delay + backoff(this.#failures++, this.inBackground);
    this.#notBefore = steadyTime() + delay;
    this.#retry = setTimeout(() => this.connect(), ms);
    this.#owner.state({ name: "offline", ...why, retryIn: Math.ceil(ms / 1000) });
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
