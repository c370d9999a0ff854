// A visitor has no account until the first message (docs/build/element.md, "Visitors").

import "../shell/shell.js";

import { h } from "preact";

import { conversationError, mayPass, type Outcomes } from "../../../client/src/internal.js";
import type { Chat } from "../client.js";
import { redraw } from "../state/redraw.js";
import { conversationAt, routeOf } from "../state/route.js";
import type { Surface } from "../ui/surface.js";
import { FirstMessage } from "./first_message.js";
import { Welcome } from "./welcome.js";

type LogIn = (outcomes: Outcomes) => () => void;

const routeTimeoutMs = 30_000;

export function visit(surface: Surface, logIn: LogIn, outcomes: Outcomes, ended: AbortSignal): void {
  if (!ended.aborted)
    void new Visit(surface, logIn, outcomes, ended).begin();
}

/** Asks the app for the visitor's conversation. Without one it shows the welcome, until a first message is stored. */
class Visit {
  #first: FirstMessage;
  #isSending = false;
  /** Of the last attempt to send. */
  #failure: unknown;
  readonly #host: Element & { chat?: Chat };
  readonly #route: string;
  #close: (() => void) | undefined;

  constructor(private readonly surface: Surface, private readonly logIn: LogIn, private readonly outcomes: Outcomes,
    private readonly ended: AbortSignal) {
    this.#host = surface.host!;
    this.#route = this.#host.getAttribute("visitor-url")!;
    this.#first = new FirstMessage(this.#route);
    surface.onMissing = id => this.#greetIfDeleted(id);
    ended.addEventListener("abort", () => {
      surface.welcome = surface.onMissing = undefined;
      this.#disconnect();
    });
  }

  async begin(): Promise<void> {
    const { isSubmitted } = this.#first;
    const conversation = !isSubmitted && await this.#ask().catch((error: Error) => this.#report(error));
    if (this.ended.aborted)
      return;
    if (conversation) {
      this.#host.setAttribute("conversation", conversation);
      this.#close = this.logIn(this.outcomes);
      return;
    }
    this.#greet();
    if (isSubmitted)
      await this.#send();
  }

  #greet(): void {
    this.surface.welcome = () => h(Welcome,
      { first: this.#first, isSending: this.#isSending, failure: this.#failure, send: () => void this.#send() });
    redraw();
  }

  /** A new room may not have reached the list yet, so only the node's answer counts. */
  #greetIfDeleted(conversation: string): void {
    this.#host.chat?.request("history", { conversation, limit: 1 }).catch(({ code }: { code?: string }) => {
      if (code !== "unknown_conversation" || this.ended.aborted || this.surface.welcome)
        return;
      this.#first = new FirstMessage(this.#route);
      this.#greet();
    });
  }

  async #send(): Promise<void> {
    if (this.#isSending || !this.#first.text.trim())
      return;
    this.#first.submit();
    this.#isSending = true;
    this.#failure = undefined;
    redraw();
    try {
      await this.#deliver();
    } catch (error) {
      this.#disconnect();
      this.#failure = error;
      this.#report(error as Error);
    }
    this.#isSending = false;
    redraw();
  }

  async #deliver(): Promise<void> {
    const body = JSON.stringify({ text: this.#first.text });
    const target = await this.#ask({ method: "POST", headers: { "Content-Type": "application/json" }, body });
    if (!target)
      throw new Error(`visitor-url ${this.#route} answered a POST without { conversation }`);
    this.ended.throwIfAborted();
    this.#disconnect(); // The next ticket may have another guest.
    const chat = await new Promise<Chat>((opened, failed) => this.#close = this.logIn({ opened, failed }));
    if (!await chat.settled())
      throw Object.assign(new Error(chat.state.text), { code: chat.state.code });
    await this.#first.sendTo(chat, conversationAt(chat, routeOf(`#chat/${target}`))!);
    this.ended.throwIfAborted();
    this.surface.welcome = undefined;
    this.#host.setAttribute("conversation", target);
    this.outcomes.opened(chat);
  }

  async #ask(request?: RequestInit): Promise<string | undefined> {
    const response =
      await fetch(this.#route, { ...request, cache: "no-store", signal: AbortSignal.timeout(routeTimeoutMs) });
    if (!response.ok) {
      if (request && !mayPass(response.status))
        this.#first.withdraw();
      throw new Error(`visitor-url ${this.#route} answered ${response.status}`);
    }
    const { conversation } = await response.json() as { conversation?: string };
    const malformed = conversation && conversationError(conversation);
    if (malformed)
      throw malformed;
    return conversation;
  }

  #disconnect(): void {
    this.#close?.();
    this.#close = undefined;
  }

  #report(error: Error): void {
    if (!this.ended.aborted)
      this.outcomes.failed(error);
  }
}
