// Signing in and out.

import { cacheTables } from "../../../client/src/store/store.js";
import { Chat, memory, ParleyError, type Credentials, type Options } from "../client.js";
import { removeWorker } from "../push/browser.js";
import { Push } from "../push/push.js";
import { closeNotifications } from "../shell/notifications.js";
import { errorCode, t } from "../texts/index.js";
import { closeOverlays, toast } from "../ui/overlays.js";
import { deviceLabel } from "./device_label.js";
import { loadSealedModule } from "./keys.js";
import { redraw } from "./redraw.js";
import { navigate } from "./route.js";
import { serverAt, userOfJwt } from "./server.js";
import { Session } from "./session.js";
import { storage } from "./storage.js";

/** After these refusals the stored token is of no use. */
const needsSignIn = ["revoked", "logged_out", "locked", "login_first", "token_expired", "wrong_credentials"];

const localTokenLink = /^(?:localhost|127\.0\.0\.1)#token\/([^~]+)~(\w+)\/?(.*)/;

class Account {
  readonly server = serverAt(location.origin);
  session: Session | undefined;
  /** It comes and goes with the session. */
  push: Push | undefined;
  /** The error code that ended the last session. */
  endedBy = "";
  checksToken = false;

  start(): void {
    addEventListener("hashchange", () => void this.#takeToken());
    this.#resume();
    if (!this.session) // The page may have been closed in the middle of a logout.
      void removeWorker();
    void this.#takeToken();
  }

  async signIn(user: string, credentials: Credentials, shared = false): Promise<void> {
    let used = false; // A device that was logged out must not return with a remembered password.
    const chat = open({
      user, anew: true, ...shared && { temporary: true, store: memory() },
      login: () => used ? Promise.reject(new ParleyError("revoked", "logged out")) : Promise.resolve(credentials),
    });
    if (!await chat.settled()) {
      const { code = "offline", text } = chat.state;
      await chat.close();
      throw new ParleyError(code, text);
    }
    used = true;
    storage.persistent = !shared;
    storage.set("user", chat.user);
    this.#begin(chat);
  }

  async signOut(): Promise<void> {
    this.#forgetUser();
    navigate("", true);
    await this.#end("")?.logout();
  }

  async delete(): Promise<void> {
    const { chat } = this.session!;
    await chat.request("close_account", { name: "" }).catch((error: unknown) => {
      if (chat.state.code !== "revoked") // The node may close the connection before it answers.
        throw error;
    });
    this.#forgetUser();
    navigate("", true);
    this.#end("account_deleted");
    await chat.logout();
  }

  #resume(): void {
    const user = storage.get("user");
    if (user && storage.persistent && !this.session)
      this.#begin(open({ user }));
  }

  /**
   * The operator's app sends people back to #jwt/TOKEN, and `parleyd --dev` prints #token/NAME~TOKEN/PATH, which works
   * only on this machine. Anybody can send such a link, so it ends no session.
   */
  async #takeToken(): Promise<void> {
    const jwt = /^#jwt\/(.*)/.exec(location.hash)?.[1];
    const [, name, token = "", path] = localTokenLink.exec(location.hostname + location.hash) ?? [];
    if (jwt === undefined && !name)
      return;
    navigate(name ? `#${path}` : storage.get("returnTo"), true);
    storage.set("returnTo", "");
    this.checksToken = true;
    this.#resume(); // Another tab may have signed in.
    await this.session?.chat.settled(); // A refused token ends the session.
    try {
      const user = name ?? await userOfJwt(jwt!);
      if (!this.session)
        await this.signIn(user, name ? { name, token } : { jwt: jwt! });
      else if (user !== this.session.chat.user)
        toast(t("otherAccount"));
    } catch (error) {
      this.endedBy = ["", "wrong_credentials"].includes(errorCode(error)) ? "bad_link" : errorCode(error);
    }
    this.checksToken = false;
    redraw();
  }

  #begin(chat: Chat): void {
    this.session = new Session(chat, storage.persistent);
    this.push = new Push(chat);
    let wasReset = false;
    chat.on("reset", () => wasReset = true);
    chat.on("state", ({ name, code = "" }) => {
      wasReset &&= name !== "online";
      if (name !== "refused" || !needsSignIn.includes(code) || chat !== this.session?.chat)
        return;
      const isUnknown = code === "revoked" || code === "wrong_credentials";
      // A restored node lacks the devices from after its backup. Nobody has revoked them, so they keep their keys.
      const revoked = isUnknown && !wasReset;
      if (revoked)
        this.#forgetUser();
      this.#end(revoked ? "revoked" : isUnknown ? "restored" : code);
      // The outbox, the cursors and the device's ids stay: the next login sends each waiting message once.
      const cleared = ["list", ...cacheTables, ...revoked ? ["keys"] as const : []] as const;
      void chat.close().then(() => chat.store.save(cleared.map(table => [table])));
    });
    redraw();
  }

  #end(code: string): Chat | undefined {
    const chat = this.session?.chat;
    void this.push?.end();
    closeNotifications();
    this.session = this.push = undefined;
    this.endedBy = code;
    closeOverlays();
    return chat;
  }

  #forgetUser(): void {
    storage.set("user", "");
    storage.set("push", "");
    this.session?.drafts.delete();
  }
}

function open(options: Options): Chat {
  const { origin } = location;
  const sealing = () => loadSealedModule(origin);
  return new Chat(origin, { ...options, erasable: true, label: deviceLabel(), sealing });
}

export const account = new Account();
