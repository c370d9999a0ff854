import type { Conversation, FoundPage, Message } from "../index.js";
import { delay, ignore } from "../util/basics.js";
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

  constructor(private readonly state: ChatState, private readonly conversation?: Conversation) {
    super();
  }

  get hasMore(): boolean {
    return !this.searching && this.#left.length > 0;
  }

  /** Begins after a pause, unless another text comes first. */
  async find(text: string, pauseMs = typingPauseMs): Promise<void> {
    const search = ++this.#searches;
    const hasWord = this.searching = /[\p{L}\p{N}]/u.test(text);
    this.error = undefined;
    this.changed();
    if (hasWord)
      await delay(pauseMs);
    await this.#searchOn(search, [], hasWord && search === this.#searches ? await this.#firstPages(text) : []);
  }

  readonly more = (): void => {
    if (!this.hasMore)
      return;
    this.searching = true;
    this.changed();
    void this.#searchOn(this.#searches, this.hits, this.#left);
  };

  protected override start(): Stop[] {
    return [() => ++this.#searches];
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

  async #searchOn(search: number, before: Message[], left: Page[]): Promise<void> {
    for (let hits = before, goesOn = true; goesOn && search === this.#searches;) {
      const pages = await Promise.allSettled(left.splice(0, chatsAtOnce).map(page => page()));
      if (search !== this.#searches)
        return;
      for (const page of pages)
        if (page.status === "rejected") {
          this.error = page.reason as Error;
        } else {
          hits = [...new Map([...hits, ...page.value.messages].map(x => [`${x.conversation} ${x.seq}`, x])).values()];
          left.push(...page.value.next ? [page.value.next] : []);
        }
      this.hits = hits.sort((a, b) => b.time - a.time);
      this.#left = left;
      goesOn = this.searching = left.length > 0 && hits.length < before.length + hitsPerRound;
      this.changed();
    }
  }
}
