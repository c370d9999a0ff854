// The node of one history, with its users and conversations, and what the HTTP API shows ada.

import type { DevNode } from "../../../web/client/src/testing.js";
import type * as json from "../../../web/client/src/wire/json.js";
import { startJwtFixture, User } from "../../../web/test/users.js";
import { createRoom, write } from "../scenario.js";

/** A record of any type. */
export type ApiRecord = Pick<json.Message, "seq" | "type" | "sender">
  & Partial<Omit<json.ContentMessage, "type"> & Pick<json.TombstoneMessage, "expired">>
  & { event_kind?: string; target?: number };

export interface Conversation {
  /** For reports. */
  label: string;
  id: string;
  /** The other user of a direct chat. */
  peer?: User;
}

export class World {
  readonly conversations: Conversation[] = [];
  readonly displayNames = new Map<string, string>();
  /** The names of the users who can be erased. */
  readonly guests: string[] = [];
  /** Gets each history of ada that `records` has read. */
  onRecords: ((conversation: Conversation, records: ApiRecord[]) => void) | undefined;

  /** zoe has no conversations. */
  private constructor(readonly node: DevNode, readonly ada: User, readonly bob: User, readonly eve: User,
    readonly zoe: User) {}

  static async start(): Promise<World> {
    const node = await startJwtFixture();
    const user = (name: string) => User.create(node, name);
    return new World(node, ...await Promise.all([user("ada"), user("bob"), user("eve"), user("zoe")]));
  }

  /** bob owns the rooms. */
  async createConversations(): Promise<void> {
    const { node, ada, bob, eve } = this;
    await node.backend.putRoomType("team", { threads_apart: true });
    for (const label of ["plain", "brief", "team", "shared"]) {
      const id = await createRoom(bob, [ada, eve], { title: label, ...label === "shared" && { history: "shared" } });
      if (label === "team")
        await node.backend.changeRoom(id, { type: "team" });
      this.conversations.push({ label, id });
    }
    for (const peer of [bob, eve]) {
      await this.rename(peer, peer.name.toUpperCase());
      this.conversations.push({ label: `@${peer.name}`, id: (await write(peer, ada, "hello")).conversation, peer });
    }
  }

  async rename(user: User, display_name: string): Promise<void> {
    await user.http("PATCH", "me", { display_name });
    this.displayNames.set(user.name, display_name);
  }

  /** The node's time, in microseconds. */
  async now(): Promise<number> {
    return (await this.node.advance(0)).getTime() * 1000;
  }

  async list(which: "shown" | "all" = "shown"): Promise<json.Conversation[]> {
    return (await this.listPage(`which=${which}`)).conversations;
  }

  listPage(query: string): Promise<json.ConversationsPage> {
    return this.ada.http("GET", `conversations?${query}&previews=true`);
  }

  /** By name. Their links have tickets of ada. */
  async profiles(names: string[]): Promise<Map<string, json.Profile>> {
    const query = [...new Set(names)].filter(name => name !== "(deleted)").join();
    const { people } = query ? await this.ada.http<json.PeoplePage>("GET", `people?names=${query}`) : { people: [] };
    return new Map(people.map(x => [x.name, x]));
  }

  /** All records of the conversation, with revisions and thread-only replies. */
  async records(conversation: Conversation, reader = this.ada): Promise<ApiRecord[]> {
    const records = await this.#history(reader, conversation, "");
    if (reader === this.ada)
      this.onRecords?.(conversation, records);
    return records;
  }

  async allRecords(): Promise<ApiRecord[]> {
    return (await Promise.all(this.conversations.map(x => this.records(x)))).flat();
  }

  /** What a view of the conversation, or of a thread in it, has to show. */
  async timeline(conversation: Conversation, thread?: number): Promise<ApiRecord[]> {
    const records = await this.#history(this.ada, conversation, `&folded=true${thread ? `&thread=${thread}` : ""}`);
    return records.filter(x => x.event_kind !== "members_changed" && x.seq !== thread);
  }

  /** The texts of the pinned messages, oldest first. */
  async pins({ id, peer }: Conversation): Promise<string[]> {
    const { messages } = peer ? { messages: [] }
      : await this.ada.http<{ messages: ApiRecord[] }>("GET", `rooms/${id}/pins`);
    return messages.filter(x => x.type === "message").sort((a, b) => a.seq - b.seq).map(x => x.text ?? "");
  }

  async #history(reader: User, { id }: Conversation, query: string): Promise<ApiRecord[]> {
    const all: ApiRecord[] = [];
    for (let more = true; more;) {
      const page = await reader.http<{ messages: ApiRecord[]; next?: string }>(
        "GET", `conversations/${id}/messages?limit=256&shared=true&after=${all.at(-1)?.seq ?? 0}${query}`);
      all.push(...page.messages);
      more = !!page.next && page.messages.length > 0;
    }
    return all;
  }
}
