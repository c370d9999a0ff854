// The chat as an installed app, and its push notifications from a real node.

import assert from "node:assert/strict";
import { test } from "node:test";

import axe from "axe-core";

import { PushService } from "../../test/push/service.js";
import { defer, suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { zh } from "../src/texts/zh.js";
import { Fixture } from "./fixture.js";
import { PushBrowser } from "./push_browser.js";
import type { TextKey, Visitor } from "./visitor.js";

const service = await new PushService().start();
const fixture = await Fixture.start(service.nodeOptions);
const { node } = fixture;
await service.addApp(node);
await node.parleyctl("push", "delay", "0");
let scenes = 0;

async function openSettings(visitor: Visitor): Promise<void> {
  await visitor.click("settings");
  await visitor.tab("general");
}

async function turnOn(visitor: Visitor): Promise<void> {
  await openSettings(visitor);
  await visitor.checkbox("push").check();
  await visitor.sees(".checkbox", visitor.text("notificationsByPush"));
  await visitor.press("Escape");
}

/** Ada is signed in, in the browser's only tab and on another device. */
async function signedIn() {
  const number = ++scenes;
  const [browser, other, bob] = await Promise.all([
    PushBrowser.open(service, node.url), fixture.client(`ada${number}`), fixture.client(`bob${number}`),
  ]);
  const ada = await browser.visit();
  await ada.signIn(other.user);
  await ada.button("settings").waitFor();
  return { browser, ada, other, bob, toAda: bob.with(other.user) };
}

async function withPush() {
  const scene = await signedIn();
  await turnOn(scene.ada);
  return scene;
}

const sendTest = (user: string) => node.parleyctl("push", "test", user).catch(String);

const hasNoToken = (user: string) => until(async () => (await sendTest(user)).includes("has registered a push token"));

/** Waits until the node sends to the browser's present subscription. */
async function reaches(browser: PushBrowser, user: string): Promise<void> {
  await until(() => sendTest(user).then(() => browser.subscription && service.has(browser.subscription)));
  await browser.receive();
  await becomes(() => browser.shown("tag"), [["test"]]);
}

const cached = ({ page }: Visitor) => page.evaluate(async () => {
  const all = await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys()));
  return all.flat().map(request => request.url).filter(url => !url.includes("/assets/"));
});

suite("push", fixture.stop, () => {
  test("Chromium finds the chat installable", async () => {
    const browser = await PushBrowser.open(service, node.url);
    const tools = await browser.context.newCDPSession((await browser.visit()).page);
    assert.deepEqual((await tools.send("Page.getAppManifest")).errors, []);
    assert.deepEqual(await tools.send("Page.getInstallabilityErrors"), { installabilityErrors: [] });
  });

  test("the worker keeps only the page with its modules, and uses its copy only while the node is down", async () => {
    const { browser, ada, bob, toAda } = await signedIn();
    await toAda.sendFile(new Blob(["GIF89a"], { type: "image/gif" }));
    await toAda.send("kept");
    await becomes(() => cached(ada), [`${node.url}/`]);
    await ada.page.evaluate(async () => (await caches.open("parley-page")).put("/", new Response("an old release")));
    await ada.page.close();
    const next = await browser.visit(`#chat/@${bob.user}`);
    await next.sees(".message", "kept");
    await until(() => next.page.evaluate(async () => (await caches.match("/", { ignoreVary: true }))?.headers
      .has("content-security-policy")));
    await node.kill();
    defer(() => node.start());
    assert.ok((await next.page.reload())!.fromServiceWorker());
    await next.sees(".message", "kept");
    assert.deepEqual(await cached(next), [`${node.url}/`]);
  });

  test("a closed chat shows one notification for each conversation, and a click opens it", async () => {
    const { browser, ada, other, bob, toAda } = await signedIn();
    await openSettings(ada);
    await ada.checkbox("push").waitFor();
    await ada.press("Escape");
    assert.deepEqual([browser.asked, browser.subscription], [0, null]);
    await turnOn(ada);
    assert.equal(browser.subscription!.key, (await other.pushState()).apps[0]!.public_key);
    await ada.page.close();
    const badges = await (await browser.worker()).evaluateHandle(() => {
      const all: unknown[] = [];
      navigator.setAppBadge = count => Promise.resolve(void all.push(count));
      return all;
    });
    const shown = () => browser.shown("title", "body", "tag", "renotify", "silent");

    await toAda.send("one");
    await browser.receive();
    await becomes(shown, [[bob.user, "one", toAda.id, true, false]]);
    const { seq } = await toAda.send("two");
    await browser.receive();
    await becomes(shown, [[bob.user, "two", toAda.id, true, false]]);
    await becomes(() => badges.jsonValue(), [1, 2]);
    await toAda.recall(seq);
    await browser.receive();
    await becomes(shown, [[bob.user, "one", toAda.id, false, true]]);

    assert.equal(await browser.click(), `/#chat/${toAda.id}`);
    await becomes(shown, []);
    await (await browser.visit(`#chat/${toAda.id}`)).sees(".message", "one");
    assert.equal(browser.asked, 1);
  });

  for (const safari of [false, true])
    test(`a conversation keeps one notification, the newest, ${safari ? "without" : "with"} tags`, async () => {
      const { browser, ada, toAda } = await withPush();
      await ada.page.close();
      const shows = await (await browser.worker()).evaluateHandle(ignoresTags => {
        const { registration } = self as unknown as { registration: ServiceWorkerRegistration };
        const show = registration.showNotification.bind(registration);
        const all: unknown[] = [];
        if (ignoresTags)
          Reflect.deleteProperty(Notification.prototype, "renotify");
        registration.showNotification = (title, options) =>
          show(title, ignoresTags ? { ...options, tag: String(all.length) } : options).then(() => void all.push(title));
        return all;
      }, safari);
      const pushes: string[] = [];
      for (const text of ["one", "two", "three"]) {
        await toAda.send(text);
        pushes.push(JSON.stringify(await service.next(browser.subscription!)));
      }
      for (const [count, index] of [0, 2, 1].entries()) {
        await browser.deliver(pushes[index]!);
        await becomes(() => shows.evaluate(all => all.length), count + 1);
      }
      await becomes(() => browser.shown("body", "silent"), [["three", true]]);
    });

  test("a push that cannot be read is shown too", async () => {
    const { browser } = await withPush();
    await browser.deliver("no JSON");
    await becomes(() => browser.shown("title", "body"), [["Parley", ""]]);
  });

  test("a push without a title has the chat's name", async () => {
    const { browser } = await withPush();
    await browser.deliver(JSON.stringify({ title: "", text: "New message", conversation: "ab".repeat(16), seq: 1 }));
    await becomes(() => browser.shown("title", "body"), [["Parley", "New message"]]);
  });

  test("an open page leaves notifying to push, closes what is read, and keeps the badge", async () => {
    const { browser, ada, other, bob, toAda } = await signedIn();
    await openSettings(ada);
    await ada.checkbox("notifications").first().check();
    await ada.press("Escape");
    await turnOn(ada);
    const own = await ada.page.evaluateHandle(() => {
      const all: unknown[] = [];
      window.Notification =
        new Proxy(Notification, { construct: (_, [title]) => (all.push(title), { close: () => all.pop() }) });
      return all;
    });
    await ada.setFocused(false);
    const room = await bob.createRoom("Hike", [ada.name]);
    for (const conversation of [toAda, room]) {
      await conversation.send("hello");
      await browser.receive();
    }
    await becomes(() => browser.shown("title"), [["Hike"], [bob.user]]);
    await becomes(() => browser.badge, 2);
    assert.deepEqual(await own.jsonValue(), []);

    await other.conversation(room.id).read();
    await becomes(() => browser.shown("title"), [[bob.user]]);
    await becomes(() => browser.badge, 1);
    assert.equal(await browser.click(), "focus");
    await ada.sees(".pane h2", bob.user);
    await ada.setFocused(true);
    await becomes(() => browser.badge, 0);

    await openSettings(ada);
    await ada.checkbox("push").uncheck();
    await becomes(() => browser.subscription, null);
    await hasNoToken(ada.name);
    await ada.setFocused(false);
    await toAda.send("by the page");
    await becomes(() => own.jsonValue(), [bob.user]);
    await ada.tab("profile");
    await ada.click("logOut");
    await becomes(() => own.jsonValue(), []);
  });

  test("the page closes what was read while it was closed, and a message that disappears", async () => {
    const { browser, ada, other, bob, toAda } = await withPush();
    await ada.page.close();
    const room = await bob.createRoom("Hike", [ada.name]);
    await room.send("read elsewhere");
    await browser.receive();
    await other.conversation(room.id).read();
    await toAda.setDisappearing(3600);
    await toAda.send("secret");
    await browser.receive();
    await becomes(() => browser.shown("body"), [["New message"], [`${bob.user}: read elsewhere`]]);
    await browser.context.clock.install();
    await browser.visit();
    await becomes(() => browser.shown("body"), [["New message"]]);
    await node.kill(); // Or the page would learn the true time.
    defer(() => node.start());
    await browser.context.clock.fastForward("01:00:01");
    await becomes(() => browser.shown("body"), []);
  });

  test("a call stays although it is read, until something later is read", async () => {
    const { browser, ada, other, bob, toAda } = await withPush();
    await ada.setFocused(false);
    const room = await bob.createRoom("Hike", [ada.name]);
    await room.send("hello");
    await browser.receive();
    const { seq } = await toAda.send({ text: "call", alert: "ring" });
    await browser.receive();
    await becomes(() => browser.shown("title"), [["Hike"], [bob.user]]);
    await other.with(bob.user).read(seq);
    await other.conversation(room.id).read();
    await becomes(() => browser.shown("body"), [["Incoming call"]]);
    await other.with(bob.user).send("not now");
    await becomes(() => browser.shown("body"), []);
  });

  test("the page registers again for another language, an expired subscription and a new key", async () => {
    const { browser, ada, other, toAda } = await withPush();
    const first = browser.subscription!;
    await openSettings(ada);
    await ada.field("language").selectOption("zh");
    await until(async () => {
      await toAda.send({ kind: "note", body: "" });
      return (await service.next(first)).text === zh.pushMessage;
    });

    service.expired.add(first.endpoint);
    await toAda.send("lost");
    await hasNoToken(ada.name);
    await ada.page.reload();
    await until(() => browser.subscription && browser.subscription !== first);
    await reaches(browser, ada.name);

    await node.parleyctl("push", "remove", "web");
    await service.addApp(node);
    await until(async () => (await other.pushState()).apps.some(app => app.public_key !== first.key));
    await ada.page.reload();
    await until(() => browser.subscription && browser.subscription.key !== first.key);
    await reaches(browser, ada.name);
    assert.equal(browser.asked, 1);
  });

  for (const how of ["a logout", "a logout from another device"])
    test(`after ${how} nothing of the user reaches the next one`, async () => {
      const { browser, ada, other, bob, toAda } = await withPush();
      const hers = browser.subscription;
      await toAda.send("private");
      await browser.receive();
      await becomes(() => browser.shown("body"), [["private"]]);
      await becomes(() => browser.badge, 1);
      const registration = await ada.page.evaluateHandle(() => navigator.serviceWorker.ready);
      if (how === "a logout") {
        await ada.click("settings");
        await ada.click("logOut");
      } else {
        await other.request("revoke", { others: true });
      }
      await becomes(() => ada.page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
      assert.deepEqual([browser.subscription, browser.badge], [null, 0]);
      assert.deepEqual(await registration.evaluate(x => x.getNotifications().catch(() => [])), []);

      await ada.signIn(bob.user);
      await turnOn(ada);
      assert.notEqual(browser.subscription!.endpoint, hers!.endpoint);
      await other.with(bob.user).send("for bob");
      await browser.receive();
      await becomes(() => browser.shown("body"), [["for bob"]]);
    });

  test("each refusal has its line, and leaves push off", async () => {
    const { browser, ada } = await signedIn();
    const isRefused = async (line: TextKey) => {
      await ada.checkbox("push").click();
      await ada.sees("[role=alert]", ada.text(line));
      await becomes(async () => [await ada.checkbox("push").isChecked(), browser.subscription], [false, null]);
    };
    await openSettings(ada);
    browser.subscribeFails = true;
    await isRefused("error_push_failed");
    await ada.page.evaluate(axe.source);
    assert.deepEqual(await ada.page.evaluate("axe.run('dialog').then(result => result.violations)"), []);
    browser.subscribeFails = false;
    await node.parleyctl("push", "change", "web", "--host", "none");
    defer(() => node.parleyctl("push", "remove", "web").then(() => service.addApp(node)));
    await isRefused("error_push_service");
    await browser.context.clearPermissions();
    await browser.context.grantPermissions([]);
    await isRefused("error_no_permission");

    for (const [script, line] of [
      ["delete window.PushManager", "error_push_unsupported"],
      ["Object.defineProperty(window, 'isSecureContext', { value: false })", "error_push_insecure"],
    ] as const) {
      await ada.press("Escape");
      await ada.page.evaluate(script);
      await openSettings(ada);
      await ada.sees(".checkbox:has(:disabled)", ada.text(line));
    }
  });

  test("a permission that was taken back turns push off, with a line", async () => {
    const { browser, ada } = await withPush();
    await browser.context.clearPermissions();
    await ada.page.reload();
    await ada.sees(".toast", ada.text("error_no_permission"));
    await becomes(() => browser.subscription, null);
    assert.equal(browser.asked, 1);
  });

  test("a shared computer gets no worker and no offer", async () => {
    const [browser, { user }] = await Promise.all([PushBrowser.open(service, node.url), fixture.client("guest")]);
    const guest = await browser.visit();
    await guest.checkbox("shared").check();
    await guest.signIn(user);
    await openSettings(guest);
    await guest.tab("devices");
    await guest.sees(".person");
    await guest.tab("general");
    assert.equal(await guest.checkbox("push").count(), 0);
    assert.deepEqual([await cached(guest), browser.context.serviceWorkers()], [[], []]);
  });
});
