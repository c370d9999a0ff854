import type { Chat, Conversation, ParleyError, Profile, RoomInfo } from "../client.js";
import { errorCode } from "../texts/index.js";

/** The node searches a directory only for a word of this length. */
const minDirectoryLetters = 2;
const directoryAttempts = 3;

/** Searches messages and the directory. No feature of a node names prefixes or a directory, so it asks once. */
export class Searcher {
  #hasPrefixes = true;
  #hasDirectory = true;

  /** The last word may be the beginning of one, if the node offers that or the device searches. */
  messages(conversation: Conversation, text: string, before = 0): ReturnType<Conversation["search"]> {
    return this.#withPrefix(this.#hasPrefixes || conversation.sealed, how => conversation.search(text, before, how));
  }

  /** The same in all conversations that are not sealed. */
  everywhere(chat: Chat, text: string, page?: string): ReturnType<Chat["search"]> {
    return this.#withPrefix(this.#hasPrefixes, how => chat.search(text, { ...how, page, with: ["people"] }));
  }

  people(chat: Chat, text: string): Promise<Profile[]> {
    return this.#inDirectory(text, () => chat.findPeople(text));
  }

  rooms(chat: Chat, text: string): Promise<RoomInfo[]> {
    return this.#inDirectory(text, () => chat.findRooms(text));
  }

  async hasDirectory(chat: Chat): Promise<boolean> {
    return this.people(chat, "zz").then(() => this.#hasDirectory, () => false);
  }

  async #withPrefix<Page>(prefix: boolean, search: (how: { prefix?: true }) => Promise<Page>): Promise<Page> {
    try {
      return await search(prefix ? { prefix } : {});
    } catch (error) {
      if (!prefix || errorCode(error) !== "unsupported")
        throw error;
      this.#hasPrefixes = false;
      return search({});
    }
  }

  async #inDirectory<Row>(text: string, find: () => Promise<Row[]>): Promise<Row[]> {
    const hasWord = new RegExp(`[\\p{L}\\p{N}]{${minDirectoryLetters}}`, "u").test(text);
    for (let attempt = 1; hasWord && this.#hasDirectory; ++attempt)
      try {
        return await find();
      } catch (error) {
        const { code, retryAfterMs } = error as ParleyError;
        if (code === "forbidden")
          this.#hasDirectory = false;
        else if (code === "too_fast" && attempt < directoryAttempts)
          await new Promise(resolve => setTimeout(resolve, retryAfterMs));
        else
          throw error;
      }
    return [];
  }
}
