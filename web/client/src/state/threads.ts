import type { Chat, Conversation, Shown, Thread, View } from "../index.js";
import { ignore } from "../util/basics.js";
import { inBackground, onNewHead, throttle } from "./background.js";
import { onOnline } from "./changes.js";
import { Loaded } from "./loaded.js";
import { isLoggedOut } from "./login.js";
import { Observable, type Stop } from "./observable.js";

const reloadEveryMs = 500;

/** The threads that the user follows. They load again after new messages, and when another device has changed one. */
export const followedThreads = (chat: Chat, conversation: Conversation): Loaded<Thread[]> =>
  new Loaded(chat, () => conversation.threads(), reload => [
    onNewHead(conversation, throttle(reloadEveryMs, reload)),
    chat.on("thread", thread => thread.conversation === conversation.id && reload()),
  ]);

/** One thread: its root, its replies, and how far the user has read them. */
export class OpenThread extends Observable {
  /** The view of the replies. */
  view: View | undefined;
  root: Shown | undefined;
  readonly #followed: Loaded<Thread[]>;

  constructor(private readonly chat: Chat, private readonly conversation: Conversation,
    private readonly seq: number) {
    super();
    this.#followed = followedThreads(chat, conversation);
  }

  get replies(): readonly Shown[] {
    return this.view?.get() ?? [];
  }

  get hasOlder(): boolean {
    return (this.view?.range?.[0] ?? 0) > 1;
  }

  /** Undefined until the node has answered. */
  get following(): boolean | undefined {
    return this.#followed.value && !!this.#row;
  }

  /** The seq of the last reply if the user follows the thread and has not read that reply, else 0. */
  get lastUnread(): number {
    const last = Math.max(0, ...this.replies.map(item => item.seq));
    return last > (this.#row?.read ?? last) ? last : 0;
  }

  readonly older = async (): Promise<boolean> => await this.view?.older() ?? false;

  readonly follow = (following = true): Promise<void> => this.#change({ following });

  readonly markRead = (): void => {
    if (this.lastUnread)
      inBackground(this.#change({ read: this.lastUnread }));
  };

  protected override start(): Stop[] {
    const { chat, conversation, seq } = this;
    if (isLoggedOut(chat)) // A view would read the cache before that is deleted.
      return [];
    const replies = this.view = conversation.view({ thread: seq, with: ["people"] });
    return [
      ...this.#followRoot(),
      ...[replies, this.#followed].map(each => each.subscribe(this.changed)),
      () => conversation.leave(replies),
    ];
  }

  /** A view of the root alone keeps it current. A load may move that view, and the root stays until it is back. */
  #followRoot(): Stop[] {
    const { chat, conversation, seq } = this;
    const view = conversation.view({ last: 1 });
    const inView = () => view.get().find(item => item.seq === seq);
    let isFollowed = true;
    const show = () => isFollowed && Object.assign(this, { root: inView() }).changed();
    const find = () => void view.jump(seq).then(() => view.narrow(seq, seq), ignore).then(show);
    find();
    return [
      onOnline(chat, find),
      view.subscribe(() => inView() ? show() : this.root && find()),
      () => isFollowed = false,
      () => conversation.leave(view),
    ];
  }

  get #row(): Thread | undefined {
    return this.#followed.value?.find(thread => thread.root === this.seq);
  }

  #change(what: { following: boolean } | { read: number }): Promise<void> {
    return this.conversation.changeThread(this.seq, what).then(this.#followed.reload);
  }
}
