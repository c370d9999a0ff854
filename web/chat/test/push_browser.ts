// Chromium with a profile, which installing and notifications need. It has no push service here, so its pages get
// subscriptions of one on loopback, and the test carries each push from there to the service worker.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { BrowserContext, CDPSession, Worker } from "playwright-core";

import { openProfile } from "../../test/browser.js";
import type { PushService, Subscription } from "../../test/push/service.js";
import { defer } from "../../test/suite.js";
import { eventually } from "../../test/wait.js";
import { notificationsLock } from "../worker/contract.js";
import { Visitor } from "./visitor.js";

type Made = Subscription & { key: string };

/** Runs in each page before the chat. */
function standIn(): void {
  const { askTest } = window as unknown as { askTest: (what: string, value?: unknown) => Promise<Made | null> };
  const wrap = (made: Made | null) => made && {
    options: {
      applicationServerKey:
        Uint8Array.from(atob(made.key.replaceAll("-", "+").replaceAll("_", "/")), x => x.charCodeAt(0)).buffer,
    },
    toJSON: () => ({ ...made, key: undefined }),
    unsubscribe: () => askTest("unsubscribe"),
  };
  Object.assign(PushManager.prototype, {
    subscribe: (options: PushSubscriptionOptionsInit) => askTest("subscribe", options.applicationServerKey).then(wrap),
    getSubscription: () => askTest("get").then(wrap),
  });
  const ask = Notification.requestPermission.bind(Notification);
  Notification.requestPermission = () => askTest("permission").then(() => ask());
  navigator.setAppBadge = async count => void await askTest("badge", count);
}

export class PushBrowser {
  subscription: Made | null = null;
  subscribeFails = false;
  /** How often pages have asked for permission. */
  asked = 0;
  /** The last one that a page has set. */
  badge: unknown;
  #registrationId = "";

  private constructor(readonly context: BrowserContext, private readonly tools: CDPSession,
    private readonly service: PushService, private readonly origin: string) {}

  static async open(service: PushService, origin: string): Promise<PushBrowser> {
    const folder = mkdtempSync(join(tmpdir(), "parley-profile-"));
    const context = await openProfile(folder);
    defer(() => context.close().then(() => rmSync(folder, { recursive: true, maxRetries: 5 })));
    const tools = await context.newCDPSession(context.pages()[0]!);
    const browser = new PushBrowser(context, tools, service, origin);
    tools.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) =>
      registrations.forEach(x => x.isDeleted || (browser.#registrationId = x.registrationId)));
    await tools.send("ServiceWorker.enable");
    await context.grantPermissions(["notifications"]);
    await context.exposeFunction("askTest", (what: string, value: unknown) => browser.#answer(what, value));
    await context.addInitScript(standIn);
    return browser;
  }

  /** A new tab. The test fails if its page throws or breaks the CSP. */
  async visit(hash = ""): Promise<Visitor> {
    const visitor = await Visitor.open(this.context, `${this.origin}/${hash}`);
    defer(() => {
      if (visitor.faults.length > 0) {
        console.error(visitor.faults);
        process.exitCode = 1;
      }
    });
    return visitor;
  }

  /** Waits for the node's next push, and hands it to the worker. */
  async receive(): Promise<void> {
    await this.deliver(JSON.stringify(await this.service.next(this.subscription!)));
  }

  async deliver(data: string): Promise<void> {
    await this.tools.send("ServiceWorker.deliverPushMessage",
      { origin: this.origin, registrationId: this.#registrationId, data });
  }

  worker(): Promise<Worker> {
    return eventually(() => this.context.serviceWorkers().at(-1) ?? Promise.reject(new Error("no worker runs")));
  }

  /** Some fields of each notification on the screen. */
  async shown(...fields: string[]): Promise<unknown[][]> {
    return (await this.worker()).evaluate(async ({ lock, names }) => {
      const { registration } = self as unknown as { registration: ServiceWorkerRegistration };
      const all = await navigator.locks.request(lock, () => registration.getNotifications());
      return all.map(x => names.map((name): unknown => Reflect.get(x, name))).sort();
    }, { lock: notificationsLock, names: fields });
  }

  /** Clicks the only notification. Returns the address of the window that the worker opens, or else "focus". */
  async click(): Promise<unknown> {
    return (await this.worker()).evaluate(`new Promise(async resolve => {
      clients.openWindow = async address => resolve(address); // Only a real click allows these two.
      WindowClient.prototype.focus = async () => resolve("focus");
      const [notification] = await registration.getNotifications();
      dispatchEvent(Object.assign(new NotificationEvent("notificationclick", { notification }), { waitUntil() {} }));
    })`);
  }

  #answer(what: string, value: unknown): Made | null {
    if (what === "subscribe" && (this.subscribeFails || (this.subscription && this.subscription.key !== value)))
      throw new Error("registration failed");
    if (what === "subscribe")
      this.subscription ??= { ...this.service.subscribe(), key: value as string };
    else if (what === "unsubscribe")
      this.subscription = null;
    else if (what === "permission")
      ++this.asked;
    else if (what === "badge")
      this.badge = value;
    return this.subscription;
  }
}
