import type { Options, SignInOptions, ViewerOptions } from "../device/contract.js";
import { closeDelay } from "../limits.js";
import { memory } from "../store/memory.js";
import { delay } from "../util/basics.js";
import { inPage } from "../util/page.js";
import { Chat } from "./chat.js";
import { storeName } from "./chat_core.js";
import { userOf } from "./user_of.js";

const shared = new Map<string, SharedChat>();

/** Closes a second after the last of its users did. */
class SharedChat extends Chat {
  users = 0;

  override async close(): Promise<void> {
    this.users = Math.max(this.users - 1, 0);
    if (this.state.name !== "refused")
      await delay(closeDelay);
    if (!this.users)
      await super.close();
  }
}

/** In a page, the same address and user give the same chat, until each `connect` has had its `close`. */
export function connect(url: string, options: Options): Chat {
  if (!inPage())
    return new Chat(url, options);
  const name = storeName(url, options.user);
  let chat = shared.get(name);
  if (!chat || chat.state.name === "refused" || options.anew) {
    void chat?.end();
    shared.set(name, chat = new SharedChat(url, options));
  }
  ++chat.users;
  return chat;
}

/** Connects without an account. The chat can only watch and read the token's rooms. No account has its `user`. */
export const connectViewer = (url: string, options: ViewerOptions): Chat =>
  new Chat(url, { ...options, user: "(viewer)", viewer: true, temporary: true, store: memory() });

/** Connects as the user whose JSON Web Token or short token `login` gives. */
export const signIn = async (url: string, options: SignInOptions): Promise<Chat> =>
  connect(url, { ...options, user: await userOf(url, options) });
