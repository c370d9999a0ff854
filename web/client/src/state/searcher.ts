import type { Chat, Conversation, ParleyError, Profile, RoomInfo } from "../index.js";
import type { Right } from "./permissions.js";

/** The node searches a directory only for a word of this length. */
const directoryWord = /[\p{L}\p{N}]{2}/u;
const directoryAttempts = 3;

/** Searches messages and the directory. No feature of a node names prefixes or a directory, so it asks once. */
export class Searcher {
  #hasPrefixes = true;
  /** The searches that the node has refused although the user has their right. */
  readonly #refused = new Set<Right>();

  /** The last word may be the beginning of one, if the node offers that or the device searches. */
  messages(conversation: Conversation, text: string, before = 0): ReturnType<Conversation["search"]> {
    return this.#withPrefix(this.#hasPrefixes || conversation.sealed, how => conversation.search(text, before, how));
  }

  /** The same in all conversations that are not sealed. */
  everywhere(chat: Chat, text: string, page?: string): ReturnType<Chat["search"]> {
    return this.#withPrefix(this.#hasPrefixes, how => chat.search(text, { ...how, page, with: ["people"] }));
  }

  people(chat: Chat, text: string): Promise<Profile[]> {
    return this.#inDirectory(chat, "search_people", text, () => chat.findPeople(text));
  }

  rooms(chat: Chat, text: string): Promise<RoomInfo[]> {
    return this.#inDirectory(chat, "join_rooms", text, () => chat.findRooms(text));
  }

  async hasDirectory(chat: Chat): Promise<boolean> {
    return this.people(chat, "zz").then(() => this.#offers(chat, "search_people"), () => false);
  }

  async #withPrefix<Page>(prefix: boolean, search: (how: { prefix?: true }) => Promise<Page>): Promise<Page> {
    try {
      return await search(prefix ? { prefix } : {});
    } catch (error) {
      if (!prefix || (error as ParleyError).code !== "unsupported")
        throw error;
      this.#hasPrefixes = false;
      return search({});
    }
  }

  #offers(chat: Chat, right: Right): boolean {
    return !this.#refused.has(right) && chat.can?.includes(right) !== false;
  }

  async #inDirectory<Row>(chat: Chat, right: Right, text: string, find: () => Promise<Row[]>): Promise<Row[]> {
    const hasWord = directoryWord.test(text);
    for (let attempt = 1; hasWord && this.#offers(chat, right); ++attempt)
      try {
        return await find();
      } catch (error) {
        const { code, retryAfterMs } = error as ParleyError;
        if (code === "forbidden")
          this.#refused.add(right);
        else if (code === "too_fast" && attempt < directoryAttempts)
          await new Promise(resolve => setTimeout(resolve, retryAfterMs));
        else
          throw error;
      }
    return [];
  }
}
