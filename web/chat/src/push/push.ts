// Turns push on and off for the user who is signed in, and keeps the node's copy of the subscription current.

import { t } from "../account/texts.js";
import type { Chat, PushApp, PushState } from "../client.js";
import { inBackground } from "../state/background.js";
import { redraw } from "../state/redraw.js";
import { storage } from "../state/storage.js";
import { errorCode, errorText, pageError, reworded } from "../texts/index.js";
import { toast } from "../ui/overlays.js";
import { installWorker, obstacle, removeWorker, subscribe, unsubscribe } from "./browser.js";

export function webApp({ apps }: PushState): PushApp | undefined {
  const usable = apps.filter(app => app.provider === "web");
  return usable.find(app => app.registered) ?? usable[0];
}

export class Push {
  /** Why the last attempt to register has failed. */
  failure: unknown;
  /** The registration that this page last gave to the node. */
  #registered = "";
  #ended = false;

  constructor(private readonly chat: Chat) {
    if (chat.temporary)
      return;
    if (!this.chosen) // The page of an earlier user may have been closed in the middle of a logout.
      void unsubscribe();
    chat.on("state", () => this.refresh());
    this.refresh();
  }

  /** Whether the user has turned push on, in any tab. */
  get chosen(): boolean {
    return this.#ownsBrowser && storage.get("push") === this.chat.user;
  }

  get works(): boolean {
    return this.chosen && !this.failure;
  }

  /** Call it from a click: browsers ask the user only then. */
  async turnOn(): Promise<void> {
    this.failure = undefined;
    try {
      await Notification.requestPermission();
      await inTurn(async () => {
        await this.#register();
        storage.set("push", this.chat.user);
      });
    } catch (error) {
      this.failure = error;
      if (!this.#ended)
        await unsubscribe();
    }
    redraw();
  }

  /** If the node misses this, it drops the subscription when the push service refuses it. */
  async turnOff(): Promise<void> {
    storage.set("push", "");
    this.failure = undefined;
    redraw();
    await inTurn(async () => {
      await unsubscribe();
      inBackground(this.chat.setPush());
    });
  }

  /** For each new connection, and a new language. */
  refresh(): void {
    if (this.chat.state.name !== "online" || !this.#ownsBrowser)
      return;
    inBackground(installWorker());
    if (this.chosen)
      inTurn(async () => this.chosen && this.#register()).catch((error: unknown) => this.#failed(error));
  }

  /** The next user of this browser must get nothing of this one. */
  async end(): Promise<void> {
    this.#ended = true;
    if (!this.chat.temporary && ["", this.chat.user].includes(storage.get("user")))
      await removeWorker();
  }

  /** Another user may have signed in, in a tab that still showed the form. */
  get #ownsBrowser(): boolean {
    return !this.#ended && !this.chat.temporary && storage.get("user") === this.chat.user;
  }

  async #register(): Promise<void> {
    if (obstacle() ?? Notification.permission !== "granted")
      throw pageError(obstacle() ?? "no_permission");
    const app = webApp(await this.chat.pushState().catch(reworded({ unsupported: "push_gone" })));
    if (!app)
      throw pageError("push_gone");
    // A subscription that the node lacks has expired, or was made for another user.
    const subscription = await subscribe(app.public_key!, !app.registered);
    if (!this.#ownsBrowser) {
      await subscription.unsubscribe();
      throw pageError("login_first");
    }
    const words = { message: t("pushMessage"), deleted: t("recalled"), call: t("pushCall") };
    const target = { app: app.name, subscription, words };
    if (!app.registered || JSON.stringify(target) !== this.#registered)
      await this.chat.setPush(target).catch(reworded({ malformed: "push_service", too_many: "push_too_often" }));
    this.#registered = JSON.stringify(target);
    this.failure = undefined;
    redraw();
  }

  #failed(error: unknown): void {
    if (this.#ended || (error as { retryable?: boolean }).retryable) // The next connection tries again.
      return;
    if (errorCode(error) === "no_permission")
      inBackground(this.turnOff());
    if (errorCode(error) !== errorCode(this.failure))
      toast(errorText(error));
    this.failure = error;
    redraw();
  }
}

/** All tabs share one subscription. */
async function inTurn(job: () => Promise<unknown>): Promise<void> {
  await navigator.locks.request("parley-push", job);
}
