import { loginAt, openChat, type Outcomes } from "../../../client/src/internal.js";
import { loadSealedModule } from "../state/keys.js";

/** Connects an element whose page has given it no chat. The result closes that connection. */
export const logIn = (url: string, tokenUrl: string, user: string | null, outcomes: Outcomes): () => void =>
  openChat(url, { login: loginAt(tokenUrl), sealing: () => loadSealedModule(url) }, user, outcomes);

/** The same for an anonymous viewer. */
export const logInViewer = (url: string, tokenUrl: string, outcomes: Outcomes): () => void =>
  openChat(url, { login: loginAt(tokenUrl), viewer: true }, undefined, outcomes);
