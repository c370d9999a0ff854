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
import { hasEnded, startRenewal } from "./renewal.js";
import { navigate } from "./route.js";
import { serverAt, userOfJwt } from "./server.js";
import { Session } from "./session.js";
import { storage } from "./storage.js";

/** After these refusals the stored token is of no use. */
const needsSignIn = ["revoked", "logged_out", "locked", "login_first", "wrong_credentials"];

const linkErrors: Record<string, string> = { "": "bad_link", wrong_credentials: "bad_link", name_taken: "other_owner" };

const localTokenLink = /^(?:localhost|127\.0\.0\.1)#token\/([^~]+)~(\w+)\/?(.*)/;

class Account {
  readonly server = serverAt(location.origin);
  session: Session | undefined;
  /** It comes and goes with the session. */
  push: Push | undefined;
  /** The error code that ended the last session. */
  endedBy = "";
  checksToken = false;
  /** The credentials of the present attempt. A device that was logged out must not return with remembered ones. */
  #credentials: Credentials | undefined;
  /** The node was restored since the session's last login. */
  #wasReset = false;

  start(): void {
    addEventListener("hashchange", () => void this.#takeToken());
    this.server.subscribe(() => this.#checkLogin());
    this.#resume();
    if (!this.session) // The page may have been closed in the middle of a logout.
      void removeWorker();
    void this.#takeToken();
  }

  async signIn(user: string, credentials: Credentials, shared = false): Promise<void> {
    const chat = this.#open({ user, anew: true, ...shared && { temporary: true, store: memory() } });
    if (!await this.#logIn(chat, credentials)) {
      const { code = "offline", text } = chat.state;
      await chat.close();
      throw new ParleyError(code, text);
    }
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
      this.#begin(this.#open({ user }));
  }

  #open(options: Options): Chat {
    const { origin } = location;
    return new Chat(origin, {
      ...options, label: deviceLabel(), sealing: () => loadSealedModule(origin),
      login: () => this.#credentials ?? Promise.reject(new ParleyError("login_first", "log in first")),
    });
  }

  async #logIn(chat: Chat, credentials: Credentials): Promise<boolean> {
    this.#credentials = credentials;
    if (chat.state.name === "refused")
      chat.reconnect();
    return chat.settled().finally(() => this.#credentials = undefined);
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
      await this.#useLink(name ? { name, token } : { jwt: jwt! });
    } catch (error) {
      this.endedBy = linkErrors[errorCode(error)] ?? errorCode(error);
    }
    this.checksToken = false;
    this.#checkLogin();
    redraw();
  }

  async #useLink(credentials: { name: string; token: string } | { jwt: string }): Promise<void> {
    const ended = this.session && hasEnded(this.session.chat.state) && this.session.chat;
    if (ended && await this.#logIn(ended, credentials)) // The node refuses the token of another user.
      return;
    const user = "jwt" in credentials ? await userOfJwt(credentials.jwt) : credentials.name;
    if (ended && user !== ended.user)
      await this.#end("")?.close();
    if (!this.session)
      await this.signIn(user, credentials);
    else if (user !== this.session.chat.user)
      toast(t("otherAccount"));
  }

  #begin(chat: Chat): void {
    this.session = new Session(chat, storage.persistent);
    this.push = new Push(chat);
    this.#wasReset = false;
    chat.on("reset", () => this.#wasReset = true);
    chat.on("state", () => this.#checkLogin());
    this.#checkLogin();
    redraw();
  }

  /** A login that has only ended keeps its session while the operator's page can renew it. */
  #checkLogin(): void {
    const { session, server } = this;
    if (!session)
      return;
    const { chat, chat: { state, state: { name, code = "" } } } = session;
    if (name === "online") {
      this.#wasReset = false;
      this.endedBy = "";
      session.renewal = undefined;
      storage.set("renewal", "");
    }
    if (hasEnded(state)) {
      if (this.checksToken || !server.loaded)
        return;
      const reason = this.endedBy || (this.#wasReset ? "restored" : "login_first");
      if (server.sign_in_url)
        startRenewal(session, server.sign_in_url, reason);
      else
        void this.#end(reason)?.close();
    } else if (name === "refused" && needsSignIn.includes(code)) {
      const revoked = state.revoked ?? code === "revoked";
      if (revoked)
        this.#forgetUser();
      this.#end(revoked ? "revoked" : code);
      // The outbox, the cursors and the device's ids stay: the next login sends each waiting message once.
      const cleared = ["list", ...cacheTables, ...revoked ? ["keys"] as const : []] as const;
      void chat.close().then(() => chat.store.save(cleared.map(table => [table])));
    }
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

export const account = new Account();
