import { h, render, type ComponentChild } from "preact";

import type { Chat } from "../../../client/src/index.js";
import { conversationError, type Outcomes } from "../../../client/src/internal.js";
import { redraw } from "../state/redraw.js";
import { conversationAt, routeOf } from "../state/route.js";
import type { AppTexts } from "../texts/contract.js";
import { setAppTexts } from "../texts/index.js";
import { Surface } from "../ui/surface.js";
import type { DrawMessage, DrawParts, LinkTo, SealingSecret } from "./contract.js";
import { followLanguage } from "./language.js";
import type { Bubble } from "./launcher.js";
import { logIn, logInViewer } from "./login.js";
import { usableParts } from "./part_names.js";
import { withRoomId } from "./room_keys.js";
import { Root } from "./root.js";
import { styles } from "./sheet.js";

/** A server that renders a page imports this module too, and has no DOM. */
const Base: typeof HTMLElement = globalThis.HTMLElement ?? Object;

const rowAttributes = ["avatar-origins", "message-style", "thread"];

/** The web chat inside another page. It touches neither the page's title, nor its address, nor its keys. */
export class ParleyChatElement extends Base {
  static readonly observedAttributes = [
    "url", "user", "token-url", "viewer-token-url", "visitor-url", "conversation", "layout", "tags", ...rowAttributes,
  ];

  /** @internal */
  protected readonly bubble?: Bubble;
  /** @internal It takes the place of the list and the conversation. */
  protected readonly content?: () => ComponentChild;
  readonly #surface: Surface;
  readonly #shadow = this.attachShadow({ mode: "open" });
  #path = "";
  #given: Chat | undefined;
  /** The chat that the element has connected itself, and must close. */
  #own: Chat | undefined;
  #closeOwn: (() => void) | undefined;
  /** The fault of the attribute `conversation`, until it is reported. */
  #malformed: Error | undefined;
  #secret: SealingSecret | undefined;
  #texts: AppTexts | undefined;
  #failure = "";
  #login = 0;
  #attached: AbortController | undefined;

  constructor() {
    super();
    this.#shadow.adoptedStyleSheets = [styles()];
    this.#surface = new Surface(this.#shadow,
      { path: () => withRoomId(this.chat, this.#path), go: path => this.#go(path) });
    // A page may have set properties before the element was defined. They hide the setters.
    for (const name of ["chat", "kinds", "parts", "texts", "sealingSecret", "linkTo", "open", "message", "previous"])
      if (Object.hasOwn(this, name)) {
        const value: unknown = Reflect.get(this, name);
        Reflect.deleteProperty(this, name);
        try {
          Reflect.set(this, name, value);
        } catch (error) { // A constructor that throws leaves the element empty for good.
          reportError(error);
        }
      }
  }

  /** The connection. A page that has one sets it, and needs no `token-url` then. */
  get chat(): Chat | undefined {
    return this.#given ?? this.#own;
  }

  set chat(chat: Chat | undefined) {
    if (chat === this.#given)
      return;
    this.#given = chat;
    this.#connect();
  }

  /** By `kind`, the functions that draw the app's own messages. */
  get kinds(): Record<string, DrawMessage> {
    return this.#surface.kinds;
  }

  set kinds(kinds: Record<string, DrawMessage> | undefined) {
    this.#surface.kinds = kinds ?? {};
    ++this.#surface.version;
    redraw();
  }

  /** By part, the functions that draw it in place of the chat. */
  get parts(): DrawParts {
    return this.#surface.parts;
  }

  set parts(parts: DrawParts | undefined) {
    this.#surface.parts = usableParts(parts ?? {});
    ++this.#surface.version;
    redraw();
  }

  /** By language, the app's own texts. They hold for all elements of the page. */
  get texts(): AppTexts | undefined {
    return this.#texts;
  }

  set texts(texts: AppTexts | undefined) {
    if (this.#attached)
      setAppTexts(this, texts);
    this.#texts = texts;
  }

  /** With it, the element sets up keys for sealed conversations without a dialog. */
  get sealingSecret(): SealingSecret | undefined {
    return this.#secret;
  }

  set sealingSecret(secret: SealingSecret | undefined) {
    if (secret && typeof secret !== "function")
      throw new TypeError("sealingSecret must be a function that returns the secret");
    this.#secret = secret;
    queueMicrotask(() => this.#render());
  }

  /** With it, "Copy link" copies the app's own URLs. */
  get linkTo(): LinkTo | undefined {
    return this.#surface.linkTo;
  }

  set linkTo(linkTo: LinkTo | undefined) {
    if (linkTo && typeof linkTo !== "function")
      throw new TypeError("linkTo must be a function that returns a URL");
    this.#surface.linkTo = linkTo;
  }

  connectedCallback(): void {
    const { signal } = this.#attached = new AbortController();
    this.#surface.attach(signal);
    const observer = new IntersectionObserver(entries => {
      this.#surface.inView = entries.at(-1)!.isIntersecting;
      redraw();
    }, { threshold: 0.2 });
    observer.observe(this);
    signal.onabort = () => observer.disconnect();
    followLanguage(this, signal);
    this.#connect();
    setAppTexts(this, this.#texts);
  }

  disconnectedCallback(): void {
    this.#attached?.abort();
    this.#attached = undefined;
    setAppTexts(this, undefined);
    this.#connect();
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (before === value)
      return;
    if (name === "message-style")
      this.#surface.messageStyle = value === "flat" || value === "compact" ? value : "bubbles";
    if (rowAttributes.includes(name))
      ++this.#surface.version;
    if (name === "tags" || rowAttributes.includes(name))
      return redraw();
    if (name !== "conversation" && name !== "layout")
      return this.#connect();
    const [conversation, layout] = [this.getAttribute("conversation"), this.getAttribute("layout")];
    this.#surface.layout = layout === "both" || layout === "list" || layout === "chat" ? layout
      : conversation ? "chat" : "both";
    this.#path = conversation ? `#chat/${conversation}` : "";
    const { screen, target } = routeOf(this.#path);
    this.#malformed = conversation && screen !== "key" ? conversationError(target || conversation) : undefined;
    queueMicrotask(() => this.#reportMalformed());
    redraw();
  }

  /** An element with one conversation stays in it, and leaves others to the page. */
  #go(path: string): void {
    const [from, to] = [this.#surface.address.path(), path].map(each => conversationAt(this.chat!, routeOf(each)));
    if (this.#surface.layout !== "chat" || to === from)
      this.#path = path;
    if (to && (to !== from || this.#surface.layout === "list"))
      this.#emit("parley-open", to);
  }

  /** Ends what the element had, and begins anew if it is in a page. Attributes that change together count once. */
  #connect(): void {
    const login = ++this.#login;
    this.#closeOwn?.();
    this.#own = this.#closeOwn = undefined;
    this.#failure = "";
    this.#surface.layers = [];
    queueMicrotask(() => {
      if (login !== this.#login)
        return;
      this.#render();
      if (this.#attached && !this.#given && (this.hasAttribute("token-url") || this.hasAttribute("viewer-token-url")))
        this.#logIn();
    });
  }

  #logIn(): void {
    const url = (this.getAttribute("url") ?? new URL(import.meta.url).origin).replace(/\/$/, "");
    const open = (to: Outcomes) => logIn(url, this.getAttribute("token-url")!, this.getAttribute("user"), to);
    const outcomes: Outcomes = {
      opened: chat => {
        this.#own = chat;
        this.#emit("parley-ready", chat);
        this.#render();
      },
      failed: error => {
        this.#failure = error.message;
        this.#emit("parley-error", error);
        this.#render();
      },
    };
    if (!this.hasAttribute("token-url"))
      return void (this.#closeOwn = logInViewer(url, this.getAttribute("viewer-token-url")!, outcomes));
    if (!this.#surface.isForVisitor)
      return void (this.#closeOwn = open(outcomes));
    const end = new AbortController();
    this.#closeOwn = () => end.abort();
    import("./visit.js").then(({ visit }) => visit(this.#surface, open, outcomes, end.signal), outcomes.failed);
  }

  /** Waits for a chat, because the page has added its listeners by then. */
  #reportMalformed(): void {
    const error = this.#malformed;
    if (!error || !this.chat)
      return;
    this.#malformed = undefined;
    console.error(`parley-chat: ${error.message}`);
    this.#emit("parley-error", error);
  }

  #render(): void {
    const props = {
      surface: this.#surface, bubble: this.bubble, content: this.content, chat: this.chat, failure: this.#failure,
      retry: () => this.#connect(), secret: this.#secret,
      report: (error: unknown) => this.#emit("parley-error", error),
    };
    render(this.#attached && h(Root, props), this.#shadow);
    this.#reportMalformed();
  }

  #emit(name: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true }));
  }
}
