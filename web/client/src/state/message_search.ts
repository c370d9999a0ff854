import type { Conversation, FoundPage, Message } from "../index.js";
import { delay, getOrAdd, ignore } from "../util/basics.js";
import { onChange, onOnline, type Change } from "./changes.js";
import type { ChatState } from "./chat_state.js";
import { Observable, type Stop } from "./observable.js";

const chatsAtOnce = 6;
const hitsPerRound = 30;
export const typingPauseMs = 200;

/** Searches a page that is not searched yet. */
type Page = () => Promise<{ messages: Message[]; next?: Page }>;

function pageOf<Next>(search: (from?: Next) => Promise<FoundPage<Next>>, from?: Next): Page {
  return () => search(from).then(({ messages, next }) => ({ messages, next: next ? pageOf(search, next) : undefined }));
}

/** A device with keys searches a sealed conversation itself. */
export const isSearchable = ({ info, sealed }: Conversation, features: string[], hasKeys: boolean): boolean =>
  info !== undefined && info.kind !== "live" && (sealed ? hasKeys : features.includes("search"));

/** Searches one conversation or all. It asks for pages until it has enough. */
export class MessageSearch extends Observable {
  /** Newest first. Those of the text before stay until the first answer. */
  hits: Message[] = [];
  searching = false;
  error: Error | undefined;
  #left: Page[] = [];
  #searches = 0;
  #text = "";
  /** By id, for the conversations that have had hits. */
  readonly #watches = new Map<string, Stop>();

  constructor(private readonly state: ChatState, private readonly conversation?: Conversation) {
    super();
  }

  get hasMore(): boolean {
    return !this.searching && this.#left.length > 0;
  }

  /** Begins after a pause, unless another text comes first. */
  async find(text: string, pauseMs = typingPauseMs, wanted = hitsPerRound): Promise<void> {
    this.#text = text;
    const search = ++this.#searches;
    const hasWord = this.searching = /[\p{L}\p{N}]/u.test(text);
    this.error = undefined;
    this.changed();
    if (hasWord)
      await delay(pauseMs);
    const pages = hasWord && search === this.#searches ? await this.#firstPages(text) : [];
    await this.#searchOn(search, pages, wanted);
  }

  readonly more = (): void => {
    if (!this.hasMore)
      return;
    this.searching = true;
    this.changed();
    void this.#searchOn(this.#searches, this.#left, this.hits.length + hitsPerRound);
  };

  protected override start(): Stop[] {
    return [
      onOnline(this.state.chat, () => void this.find(this.#text, 0, Math.max(this.hits.length, hitsPerRound))),
      () => ++this.#searches,
      () => this.#watches.forEach(stop => stop()),
      () => this.#watches.clear(),
    ];
  }

  #watch(id: string): void {
    const { chat } = this.state;
    getOrAdd(this.#watches, id, () => onChange(chat, chat.conversation(id), change => this.#revise(id, change)));
  }

  #revise(id: string, { seq, isGone, apply }: Change): void {
    this.hits = this.hits.flatMap(hit => hit.conversation !== id || hit.seq !== seq ? hit : isGone ? [] : apply(hit));
    this.changed();
  }

  /** Sealed conversations, and all on an older node, are searched one by one. */
  async #firstPages(text: string): Promise<Page[]> {
    const { chat, list, limits, searcher } = this.state;
    const pageIn = (row: Conversation) => pageOf<number>(before => searcher.messages(row, text, before));
    if (this.conversation)
      return [pageIn(this.conversation)];
    const [keys] = await Promise.all([chat.store.read("keys", "own").catch(ignore), limits.load()]);
    const { features, loaded } = limits;
    const [hasKeys, hasSearch] = [!!keys?.length, features.includes("search")];
    const atOnce = !loaded || (hasSearch && features.includes("additions"));
    const stop = (hasKeys || (hasSearch && !atOnce)) && list.subscribe(ignore);
    const pages = atOnce ? [pageOf<string>(page => searcher.everywhere(chat, text, page))] : [];
    if (stop) {
      await list.loadAll().catch((error: Error) => pages.push(() => Promise.reject(error)));
      pages.push(...[...list.rows(), ...list.rows(true)]
        .filter(row => isSearchable(row, features, hasKeys) && (row.sealed || !atOnce)).map(pageIn));
      stop();
    }
    return pages;
  }

  async #searchOn(search: number, left: Page[], wanted: number): Promise<void> {
    for (let goesOn = true; goesOn && search === this.#searches;) {
      const pages = await Promise.allSettled(left.splice(0, chatsAtOnce).map(page => page()));
      if (search !== this.#searches)
        return;
      let hits = left === this.#left ? this.hits : []; // The first answer replaces the hits of the search before.
      for (const page of pages)
        if (page.status === "rejected") {
          this.error = page.reason as Error;
        } else {
          hits = [...new Map([...hits, ...page.value.messages].map(x => [`${x.conversation} ${x.seq}`, x])).values()];
          left.push(...page.value.next ? [page.value.next] : []);
        }
      this.hits = hits.sort((a, b) => b.time - a.time);
      hits.forEach(hit => this.#watch(hit.conversation));
      this.#left = left;
      goesOn = this.searching = left.length > 0 && hits.length < wanted;
      this.changed();
    }
  }
}
