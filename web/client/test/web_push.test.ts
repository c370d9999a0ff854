// parley-chat/push, with a double of the browser's PushManager whose subscriptions lead to a push service on loopback.

import assert from "node:assert/strict";
import { it } from "node:test";

import { PushService, type Subscription } from "../../test/push/service.js";
import { suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { disablePush, enablePush } from "../src/push.js";
import { Client } from "./support/clients.js";

const service = await new PushService().start();
const node = await startJwtNode(...service.nodeOptions);
await Promise.all([service.addApp(node, "first"), service.addApp(node, "second")]);
await node.parleyctl("push", "delay", "0");

class Browser {
  subscription: Subscription | undefined;
  #key = "";

  readonly pushManager = {
    getSubscription: () => Promise.resolve(this.subscription ? this.#handle() : null),
    subscribe: ({ applicationServerKey }: { applicationServerKey: string }) => {
      assert.equal(this.subscription, undefined, "a browser has one subscription");
      [this.subscription, this.#key] = [service.subscribe(), applicationServerKey];
      return Promise.resolve(this.#handle());
    },
  } as unknown as PushManager;

  #handle(): object {
    return {
      options: { applicationServerKey: new Uint8Array(Buffer.from(this.#key, "base64url")).buffer },
      toJSON: () => this.subscription,
      unsubscribe: () => Promise.resolve(this.subscription = undefined),
    };
  }
}

async function subscribed(): Promise<[Client, Browser]> {
  const [ada, browser] = [await Client.online(node), new Browser()];
  await until(async () => (await ada.chat.pushState()).apps[1]);
  await enablePush(ada.chat, browser, { app: "first" });
  return [ada, browser];
}

suite("Web Push", () => node.remove(), () => {
  it("keeps its subscription until the key is another, and then gets pushes at the new one", async () => {
    const [ada, browser] = await subscribed();
    const first = browser.subscription;
    await enablePush(ada.chat, browser, { app: "first" });
    assert.equal(browser.subscription, first);
    await enablePush(ada.chat, browser, { app: "second" });
    assert.notEqual(browser.subscription, first);
    await ada.chat.close();
    await (await User.create(node)).send(ada, "wake up");
    assert.match(JSON.stringify(await service.next(browser.subscription!)), /wake up/);
  });

  it("is turned off in the browser and at the node", async () => {
    const [ada, browser] = await subscribed();
    const { apps } = await disablePush(ada.chat, browser);
    assert.deepEqual([browser.subscription, apps.filter(x => x.registered)], [undefined, []]);
  });

  it("ends with a logout that does not reach the node", async () => {
    const [ada, browser] = await subscribed();
    ada.proxy.goDown();
    await ada.chat.logout();
    await becomes(() => browser.subscription, undefined);
  });

  it("names an app that the node lacks", async () => {
    const { chat } = await Client.online(node);
    await assert.rejects(enablePush(chat, new Browser(), { app: "third" }), { code: "unsupported", message: /third/ });
  });
});
