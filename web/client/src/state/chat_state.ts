import { Growing, type GrowingText } from "../growing.js";
import type { Chat, Conversation, Invitation } from "../index.js";
import { getOrAdd } from "../util/basics.js";
import { inPage } from "../util/page.js";
import { ChatList } from "./chat_list.js";
import { Draft } from "./draft.js";
import { Drafts } from "./drafts.js";
import { Loaded } from "./loaded.js";
import { hasNoLogin, isLoggedOut, onRevocation } from "./login.js";
import { limitsAt, type NodeLimits } from "./node_limits.js";
import { People } from "./people.js";
import type { Right } from "./permissions.js";
import { Room } from "./room.js";
import { Searcher } from "./searcher.js";
import { Uploads } from "./uploads.js";

/** The state that all screens of one chat share. */
export class ChatState {
  readonly list: ChatList;
  readonly people: People;
  readonly drafts: Drafts;
  readonly uploads: Uploads;
  readonly growing: Growing;
  readonly limits: NodeLimits;
  readonly invitations: Loaded<Invitation[]>;
  /** The chat keeps the rights current once they are loaded. */
  readonly rights: Loaded<unknown>;
  readonly searcher = new Searcher();
  readonly #unfinished = new Map<string, Draft>();
  readonly #rooms = new Map<Conversation, WeakRef<Room>>();

  constructor(readonly chat: Chat, persistent: boolean) {
    this.list = new ChatList(chat);
    this.people = new People(chat);
    this.drafts = new Drafts(chat.user, persistent);
    this.uploads = new Uploads(chat);
    this.growing = new Growing(chat);
    this.limits = limitsAt(chat.url);
    this.invitations = new Loaded(chat, () => chat.invitations(), reload => [chat.on("invitation", reload)]);
    this.rights = new Loaded(chat, async () => chat.can ?? chat.profile(), reload => [chat.on("can", reload)]);
    const endTasks = () => this.#unfinished.forEach(draft => draft.endTasks());
    chat.on("reset", endTasks);
    chat.on("removed", ({ id }) => this.drafts.remove(id));
    onRevocation(chat, () => {
      if (isLoggedOut(chat))
        return;
      this.drafts.delete();
      this.drafts.changed();
      this.#unfinished.forEach((_, key) => this.uploads.unstage(key));
      endTasks();
    });
    chat.on("state", () => {
      if (!isLoggedOut(chat))
        return;
      this.drafts.delete();
      states.delete(chat);
    });
  }

  /** Whether a reload would lose something. The texts of drafts and the outbox are stored. */
  get hasUnsavedWork(): boolean {
    return this.uploads.hasUnsavedFiles || [...this.#unfinished.values()].some(draft => draft.edits.size > 0);
  }

  /** Whether the user has a right outside of rooms. It is true until a node has reported otherwise. */
  may(right: Right): boolean {
    return !hasNoLogin(this.chat) && (this.chat.can?.includes(right) ?? true);
  }

  draft(key: string): Draft {
    return getOrAdd(this.#unfinished, key, () => new Draft(this.chat, key));
  }

  /** Screens that have no view of their own share a room. */
  room(conversation: Conversation): Room {
    const room = this.#rooms.get(conversation)?.deref() ?? new Room(this.chat, conversation);
    this.#rooms.set(conversation, new WeakRef(room));
    return room;
  }

  growingIn({ id }: Conversation): GrowingText[] {
    return this.growing.get().filter(item => item.conversation === id && !this.people.isBlocked(item.sender));
  }
}

const states = new WeakMap<Chat, ChatState>();

/** Unless it is `persistent`, drafts stay in memory. After a logout it returns a new state, which stays empty. */
export function stateOf(chat: Chat, persistent = inPage() && !chat.temporary): ChatState {
  if (!states.has(chat))
    states.set(chat, new ChatState(chat, persistent && !isLoggedOut(chat)));
  return states.get(chat)!;
}
