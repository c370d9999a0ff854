import { loginAt, openChat } from "../../../client/src/internal.js";
import type { Chat } from "../client.js";
import { loadSealedModule } from "../state/keys.js";

/** Connects an element whose page has given it no chat. */
export const logIn = (url: string, tokenUrl: string, user: string | null): Promise<Chat> =>
  openChat(url, { login: loginAt(tokenUrl), sealing: () => loadSealedModule(url) }, user);
