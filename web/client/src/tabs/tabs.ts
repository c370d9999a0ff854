// Gives a tab the device, wherever that runs. All tabs of a browser are one device, because two connections with
// one token would replace each other for ever. A program that shares nothing always leads.

import type { DeviceEvents, Emit, Options, Upload } from "../device/contract.js";
import { Device, localRequests } from "../device/device.js";
import { connecting, type State } from "../device/state.js";
import type { FallbackStore } from "../store/fallback.js";
import type { Change, Entry } from "../store/store.js";
import { Writer } from "../store/writer.js";
import { randomId } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { isHidden, onPage } from "../util/page.js";
import { toProblem, type ParleyError, type Problem } from "../wire/errors.js";
import { Election, type Vote } from "./election.js";
import { Requests, type Answer, type Call } from "./requests.js";

type Post =
  | [kind: "vote", vote: Vote]
  | [kind: "event", event: [leader: string, name: keyof DeviceEvents, value: unknown]]
  | [kind: "call", call: [leader: string, call: Call]]
  | [kind: "answer", answer: Answer]
  | [kind: "saved", changes: Change[]]
  | [kind: "outbox" | "wake" | "failed" | "logout", nothing?: undefined];

const otherLeader: Problem = {
  code: "retry", text: "a tab that cannot seal leads this device: show this tab, or close that one", retryable: true,
};

/** Begins the id of a leader that uploads files and answers `localRequests`. Those up to release 0.3.0 do neither. */
const withOneOutbox = "+";

export class Tabs extends Emitter<DeviceEvents & { logout: undefined; missed: undefined }> {
  state = connecting;
  #name: string;
  #url: string;
  #options: Options;
  #store: FallbackStore;
  #closed: AbortSignal;
  #election: Election | undefined;
  #channel: BroadcastChannel | undefined;
  #requests = new Requests();
  /** Set while this tab leads. */
  #writer: Writer | undefined;
  #device: Device | undefined;
  /** Names the device that reported `state`. */
  #leader = "";
  /** The lead may be about to change, so requests wait. */
  #unsure = true;
  #hadDevice = false;
  #inBackground = false;
  #upload: Upload;
  #resigned: Promise<unknown> | undefined;

  constructor(name: string, url: string, options: Options, store: FallbackStore, shared: boolean, closed: AbortSignal,
    upload: Upload) {
    super();
    this.#upload = upload;
    this.#name = name;
    this.#url = url;
    this.#options = options;
    this.#store = store;
    this.#closed = closed;
    if (shared)
      this.#election = new Election(name, vote => this.post("vote", vote),
        leads => void (leads ? this.#lead() : this.#resign()));
    store.on("saved", changes => changes[0] && this.post("saved", changes));
    store.on("failed", () => this.post("failed"));
    onPage("online", () => this.#device?.session.wake(), closed);
    onPage("visibilitychange", () => this.#onVisibility(), closed);
    onPage("resume", () => this.#onVisibility(), closed);
    onPage("pagehide", () => void this.#suspend(), closed);
    onPage("pageshow", () => this.#channel ?? this.#writer ?? (this.state.name === "refused" || this.#join()), closed);
    this.#join();
  }

  get hasEarlierLeader(): boolean {
    return !!this.#leader && !this.#leader.startsWith(withOneOutbox);
  }

  /** For files that the leader cannot upload. A leader that seals would take the lead back from a tab that cannot. */
  takeLead(): void {
    if (!this.#writer && !this.#unsure && this.state.name !== "refused" && !isHidden()
      && (this.#options.sealing || !this.state.seals)) {
      this.#unsure = true;
      this.#election?.join(true);
    }
  }

  request<T>(member: string, fields: object): Promise<T> {
    const answer = this.#requests.add<T>(member, fields);
    this.#dispatch();
    return answer;
  }

  /** Posts to the other tabs. */
  post(...post: Post): void {
    this.#channel?.postMessage(post);
  }

  /** Posts to all tabs, including this one. */
  broadcast(...post: Post): void {
    this.post(...post);
    this.#receive(post);
  }

  /** Another leading tab may have sent the entry by the time that it gets the post, so it reads the store. */
  saved(entry: Entry): void {
    this.post("outbox");
    this.#device?.session.hurry();
    void this.#device?.sender.load(entry);
  }

  reconnect(): void {
    if (this.state.name === "refused")
      this.#join();
    else
      this.broadcast("wake");
  }

  /** It applies while this tab leads. */
  setBackground(on: boolean): void {
    if (on === this.#inBackground)
      return;
    this.#inBackground = on;
    if (!on)
      this.#device?.session.wake();
    this.#tellDevice();
  }

  close(problem: Problem): Promise<void> {
    this.state = { name: "refused", ...problem };
    this.#dispatch();
    return this.#suspend();
  }

  // -- leading -----------------------------------------------------------------------------------

  #join(): void {
    if (this.#closed.aborted)
      return;
    this.#setState("", connecting);
    if (!this.#election)
      return void this.#lead();
    this.#channel ??= new BroadcastChannel(this.#name);
    this.#channel.onmessage = event => this.#receive(event.data as Post);
    this.#election.join(this.#options.anew);
  }

  async #lead(): Promise<void> {
    const id = withOneOutbox + randomId();
    const leads = () => this.#writer === writer;
    const emit: Emit = (event, value) => {
      if (!leads())
        return;
      if (!this.#options.anew) // A wrong password in a sign-in form does not concern other tabs.
        this.post("event", [id, event, value]);
      this.#onEvent(id, event, value);
    };
    const writer: Writer = this.#writer = new Writer(this.#store, () => leads() && (this.#election
      ? this.#election.join() : emit("state", { name: "refused", code: "replaced", text: "replaced" })));
    this.#unsure = true;
    const saved = await writer.claim() && await Promise.all(
      [this.#store.read("identity"), this.#store.read("cursors"), this.#store.read("list"), this.#store.read("size")]);
    if (!saved || !leads())
      return;
    const [[identity]] = saved;
    if (this.#hadDevice && !identity) // The identity was deleted while this tab was suspended.
      return this.emit("logout", undefined);
    if (this.#leader && identity?.state?.name === "refused") // This tab may have missed that news.
      return this.#onEvent(id, "state", identity.state);
    this.#options.temporary ||= this.#store.failed;
    this.#device = new Device(this.#url, this.#options, this.#store, writer, saved, emit, this.#upload);
    this.#tellDevice();
  }

  #tellDevice(): void {
    if (this.#device)
      this.#device.session.inBackground = this.#inBackground;
    this.#device?.setAway(this.#inBackground || isHidden());
  }

  async #resign(): Promise<void> {
    const writer = this.#writer;
    const closed = this.#device?.close();
    this.#device = this.#writer = undefined;
    this.#unsure = true;
    if (writer)
      this.#resigned = closed?.then(() => writer.stop()) ?? writer.stop();
    await this.#resigned;
  }

  /** A page with a socket, a lock or a channel cannot enter the back/forward cache. */
  #suspend(): Promise<void> {
    const saved = this.#resign();
    this.#election?.leave();
    this.#channel?.close();
    this.#channel = undefined;
    return saved;
  }

  #onVisibility(): void {
    this.#tellDevice();
    this.#device?.session.wake();
    this.#unsure ||= !this.#writer;
    this.#election?.check();
  }

  // -- events and requests -----------------------------------------------------------------------

  #receive([kind, body]: Post): void {
    if (kind === "vote") {
      this.#election!.receive(body);
      if (body === "hello" || (body === "ask" && !isHidden()))
        this.#greet();
    } else if (kind === "event") {
      // A former leader that thaws may report old news. Its states never get past the writer's fence.
      const [leader, event] = body;
      // The lock of a refused leader may get here before its state does.
      const current = leader === this.#leader || (!this.#writer && event === "state");
      if (!this.#options.anew && (current || event === "message" || event === "done"))
        this.#onEvent(...body);
    } else if (kind === "call") {
      if (body[0] === this.#leader)
        this.#serve(body[1], answer => this.post("answer", answer));
    } else if (kind === "answer") {
      this.#requests.answer(body);
    } else if (kind === "saved") {
      this.#store.saveToCopy(body);
    } else if (kind === "outbox") {
      void this.#device?.sender.load();
    } else if (kind === "wake") {
      this.#device?.session.wake();
    } else if (kind === "failed") {
      this.#store.fail();
    } else if (kind === "logout") {
      this.emit(kind, body);
    }
  }

  /** Gives a new follower its first state. */
  #greet(): void {
    if (!this.#device || this.#options.anew)
      return;
    this.#device.session.update({}); // Copies the identity to it.
    this.#device.tickets = undefined;
    if (this.#store.failed)
      this.post("failed");
    this.#writer!.after(() => this.#device && this.post("event", [this.#leader, "state", this.state]));
  }

  #onEvent(leader: string, event: keyof DeviceEvents, value: unknown): void {
    if (event !== "state")
      return this.emit(event, value as never);
    const state = value as State;
    if (state.name === "refused") { // After a refusal no tab logs in by itself.
      void this.#resign();
      this.#election?.leave();
    } else if (this.state.name === "refused") {
      this.#election?.join();
    }
    this.#hadDevice = true;
    this.#setState(leader, state);
  }

  #setState(leader: string, state: State): void {
    const mayHaveMissed = leader !== this.#leader || this.#unsure;
    const changed = state.name !== this.state.name || mayHaveMissed;
    if (mayHaveMissed)
      this.emit("missed", undefined);
    const takesOver = state.name === "online" && !state.seals && !!this.#options.sealing && !isHidden();
    if (takesOver) // A leader that cannot seal would hold up this tab's messages.
      this.#election?.join(true);
    this.#unsure = !leader || takesOver;
    this.#leader = leader;
    this.state = state;
    this.#dispatch();
    if (changed)
      this.emit("state", state);
  }

  #dispatch(): void {
    if (this.state.name === "refused")
      this.#requests.fail(this.state as Problem);
    else if (!this.#unsure)
      this.#requests.dispatch(this.#leader, call => this.#send(call),
        this.state.name === "online" && (!this.#device || this.#device.session.online) ? undefined : localRequests);
  }

  #send(call: Call): void {
    const [id, member] = call;
    if (this.#device)
      this.#serve(call, answer => this.#requests.answer(answer));
    else if (member === "sealing" && !this.state.seals) // An earlier release would pass a recovery key on to the node.
      this.#requests.answer([id, undefined, otherLeader]);
    else if (this.hasEarlierLeader && localRequests.includes(member))
      this.#requests.answer([id, false]);
    else
      this.post("call", [this.#leader, call]);
  }

  #serve([id, member, fields]: Call, reply: (answer: Answer) => void): void {
    this.#device?.request(member, fields).then(
      value => reply([id, value]), (error: ParleyError) => reply([id, undefined, toProblem(error)]));
  }
}
