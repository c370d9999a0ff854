import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createConnection } from "node:net";
import { test } from "node:test";

import { databasesOf, tablesWith } from "../../test/browser.js";
import { addBackend } from "../../test/backend.js";
import { defer, suite } from "../../test/suite.js";
import { jwtOf, startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { Gate } from "./gate.js";
import { paintPicture } from "./media.js";
import { password, Visitor } from "./visitor.js";

const fixture = await Fixture.start(["--second-login", "web=replace-oldest"]);

const storedKeys = ({ page }: Visitor) => page.evaluate(() => Object.keys({ ...localStorage, ...sessionStorage }));

suite("the account", fixture.stop, () => {
  test("errors stand beside their field, and a shared computer stores nothing", async () => {
    const [ada] = await Promise.all([fixture.visit(), fixture.client("bob")]);
    await ada.checkbox("shared").check();
    await ada.signIn("bob", "signIn", "not the password");
    await ada.sees(".field:has([autocomplete=current-password][aria-invalid=true])", "Wrong name or password");
    await ada.click("showPassword");
    await ada.sees("[name=password][type=text]");
    await ada.click("toSignUp");
    await ada.signIn("bob", "signUp");
    await ada.sees(".field:has([autocomplete=username][aria-invalid=true])", "taken");
    await ada.signIn("ada", "signUp");
    await ada.go("#chat/@bob");
    await ada.write("a secret");
    await ada.sees(".state-sent");
    await ada.box.fill("a draft");
    assert.deepEqual([await storedKeys(ada), await databasesOf(ada.page)], [[], []]);
    await ada.page.reload();
    await ada.button("signIn").waitFor();
  });

  test("settings change the profile, the look, devices and the password, and delete the account", async () => {
    const [kim, other] = [await fixture.signedIn("kim"), await fixture.client("kim")];
    await kim.click("settings");
    await kim.field("displayName").fill("Kim Lee");
    await kim.click("save");
    await kim.sees(".sidebar", "Kim Lee");
    await kim.pickFiles("choosePicture", [await paintPicture(kim.page)]);
    await becomes(() => kim.page.locator(".sidebar img").evaluate((img: HTMLImageElement) => img.naturalWidth), 256);
    await kim.tab("privacy");
    await kim.field("visibility").selectOption("nobody");
    await becomes(async () => (await other.request("ask_presence", { names: [] })).visibility, "nobody");
    await kim.tab("devices");
    await kim.top.locator(".person", { hasText: "Unnamed" }).getByRole("button").click();
    await becomes(() => other.state.code, "revoked");
    await kim.tab("general");
    await kim.field("theme").selectOption("dark");
    await kim.field("textSize").selectOption("large");
    await kim.field("language").selectOption("zh");
    await kim.page.reload();
    assert.deepEqual(await kim.page.locator("html[lang=zh]").evaluate(root =>
      [getComputedStyle(root).colorScheme, getComputedStyle(root).fontSize]), ["dark", "18px"]);
    await kim.page.getByRole("button", { name: "设置" }).click();
    await kim.page.getByRole("tab", { name: "通用" }).click();
    await kim.page.getByLabel("语言").selectOption("en");
    await kim.tab("account");
    await kim.field("oldPassword").fill("not the password");
    await kim.field("newPassword").fill("battery staple");
    await kim.click("changePassword");
    await kim.sees("[name=old][aria-invalid=true]");
    const notices = await kim.record(".toast");
    await kim.field("oldPassword").fill(password);
    await kim.click("changePassword");
    await becomes(notices, [kim.text("passwordChanged")]);
    await kim.click("deleteAccount");
    await kim.field("typeToConfirm", "kim").fill("kim");
    await kim.click("deleteAccount");
    await kim.sees(".notice", "Your account was deleted");
    await kim.signIn("kim", "signIn", "battery staple");
    await kim.sees(".error");
  });

  test("two tabs show the same chat, and logging out ends both and removes the drafts", async () => {
    const { ada } = await fixture.pair();
    const tab = await Visitor.open(ada.page.context(), ada.page.url());
    await tab.write("from the second tab");
    await ada.sees(".own:not(.waiting)", "from the second tab");
    await tab.box.fill("a draft");
    await tab.click("settings");
    await tab.click("logOut");
    await ada.sees(".notice", "logged out");
    await becomes(() => storedKeys(ada), []);
    assert.deepEqual(tab.faults, []);
  });

  test("being kicked, displaced, locked and logged out each has its sentence", async () => {
    const { ada } = await fixture.pair();
    const notices = await ada.record(".toast");
    await fixture.parleyctl("kick", "user", ada.name);
    await becomes(notices, [ada.text("error_kicked")]);
    await ada.seesNo(".connection");
    const second = await fixture.signedIn(ada.name);
    await ada.sees(".connection", ada.text("error_displaced"));
    await ada.click("useHere");
    await second.sees(".connection", ada.text("error_displaced"));
    await ada.seesNo(".connection");
    await fixture.parleyctl("lock", ada.name);
    await ada.sees(".notice", ada.text("error_locked"));
    await fixture.parleyctl("unlock", ada.name);
    await ada.signIn(ada.name);
    await ada.message("hello").waitFor();
    await (await fixture.client(ada.name)).request("revoke", { others: true });
    await ada.sees(".notice", ada.text("error_revoked"));
  });

  test("a logout from another device removes the stored messages, and keeps the outbox", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await becomes(() => tablesWith(ada.page, "hello"), ["list", "messages"]);
    let offline = true;
    await ada.page.routeWebSocket(/stream/, socket => offline ? socket.close() : socket.connectToServer());
    await ada.page.reload();
    await ada.write("unsent");
    await becomes(() => tablesWith(ada.page, "unsent"), ["outbox"]);
    await (await fixture.client(ada.name)).request("revoke", { others: true });
    offline = false;
    await ada.sees(".notice", ada.text("error_revoked"));
    await becomes(() => tablesWith(ada.page, "hello"), []);
    await ada.signIn(ada.name);
    await ada.openChat(bob.user);
    await ada.message("hello").waitFor();
    await ada.sees(".own:not(.waiting)", "unsent");
    const view = toAda.view();
    await becomes(() => view.get().map(x => x.text), ["hello", "unsent"]);
  });

  test("a replaced connection has its sentence, and can be taken back", async () => {
    const ada = await fixture.signedIn("lea");
    let replaced = true;
    await ada.page.routeWebSocket(/stream/, socket => !replaced ? socket.connectToServer() : socket.onMessage(() => {
      socket.send(JSON.stringify({ closing: { code: "replaced", text: "", retryable: false, elsewhere: [] } }));
      void socket.close();
    }));
    await ada.page.reload();
    await ada.sees(".connection", ada.text("error_replaced"));
    replaced = false;
    await ada.click("useHere");
    await (await fixture.client("leo")).with("lea").send("welcome back");
    await ada.sees("body", "welcome back");
  });

  test("a node with all its connections taken has its sentence", async () => {
    const ada = await fixture.signedIn("mia");
    await ada.page.goto("about:blank");
    await fixture.restartWith("--connections", "1");
    const other = createConnection(fixture.node.port, "127.0.0.1").on("error", () => undefined);
    await once(other, "connect");
    await ada.page.goto(fixture.node.url);
    await ada.sees(".connection", ada.text("error_too_many_connections"));
    other.destroy();
  });

  test("a full node has its sentence also if it closes the connection before a slow hello arrives", async () => {
    const ada = await fixture.signedIn("noa");
    await ada.page.goto("about:blank");
    await fixture.restartWith("--connections", "1");
    const other = createConnection(fixture.node.port, "127.0.0.1").on("error", () => undefined);
    await once(other, "connect");
    (await Gate.before(ada.page)).hold();
    await ada.page.goto(fixture.node.url);
    await ada.sees(".connection", ada.text("error_too_many_connections"));
    other.destroy();
  });

  test("a message waits with a sentence while the node's disk is full", async () => {
    const { ada } = await fixture.pair();
    await fixture.restartWith("--disk-reserve", "1000000000"); // MiB.
    await ada.write("no room");
    await ada.sees(".waiting", ada.text("error_storage_full"));
  });

  test("with an operator's sign-in, a link replaces the form and the token leaves the address", async () => {
    const node = await startJwtNode();
    defer(() => node.remove());
    await node.kill();
    node.options.push("--sign-in-url", "https://app.example.org/chat");
    await node.start();
    const ada = await fixture.visit({}, `${node.url}/#jwt/nonsense`);
    await ada.sees(".notice", "invalid");
    await ada.sees("a[href='https://app.example.org/chat']");
    await ada.seesNo("form");
    await ada.go(`#jwt/${(await User.create(node, "ada")).jwt}`);
    await ada.sees(".sidebar", "@ada");
    assert.equal(ada.page.url(), `${node.url}/`);
  });

  test("a refused registration and a JWT for a self-registered account each have their sentence", async () => {
    await fixture.restartWith("--web-origin", "https://app.example.org");
    const stranger = await fixture.visit();
    await stranger.click("toSignUp");
    await stranger.signIn("vic", "signUp");
    await stranger.sees(".error", stranger.text("error_no_registration"));
    const node = await startJwtNode();
    defer(() => node.remove());
    await (await addBackend(node, "app", "users"))("PUT", "users/@uma", {});
    await node.parleyctl("reset-password", "uma");
    const uma = await fixture.visit({}, `${node.url}/#jwt/${jwtOf("uma")}`);
    await uma.sees(".notice", uma.text("error_other_owner"));
  });

  test("with --jwt-ids, a sign-in link leads to the account of the app's id", async () => {
    const node = await startJwtNode("--jwt-ids");
    defer(() => node.remove());
    const backend = await addBackend(node, "app", "users");
    const { name } = await backend<{ name: string }>("PUT", "users/id:auth0%7C64f1", { display_name: "Lin" });
    const visitor = await fixture.visit({}, `${node.url}/#jwt/${jwtOf("auth0|64f1")}`);
    await visitor.sees(".sidebar .bar", /^Lin$/);
    assert.equal(await visitor.page.evaluate(() => localStorage.getItem("parley-user")), name);
    await visitor.page.goto(`${node.url}/#jwt/${jwtOf("auth0|other")}`);
    await visitor.sees(".toast", visitor.text("otherAccount"));
    await visitor.page.reload();
    await visitor.sees(".sidebar", "Lin");
  });

  test("a sign-in link replaces no user who is signed in, only one whose token is refused", async () => {
    const node = await startJwtNode();
    defer(() => node.remove());
    const [ada, eve] = [await User.create(node, "ada"), await User.create(node, "eve")];
    const visitor = await fixture.visit({}, `${node.url}/#jwt/${ada.jwt}`);
    const followLink = () => visitor.page.goto(`${node.url}/#jwt/${eve.jwt}`);
    await visitor.sees(".sidebar", "@ada");
    for (let i = 0; i < 2; ++i) { // In the open page, then in a new one.
      await followLink();
      await visitor.sees(".toast", visitor.text("otherAccount"));
      await visitor.sees(".sidebar", "@ada");
      await visitor.page.goto("about:blank");
    }
    assert.equal(await eve.devices(), 0);
    await ada.revokeDevices();
    await followLink();
    await visitor.sees(".sidebar", "@eve");
  });

  test("the link that parleyd --dev prints opens the lobby as Ada", async () => {
    const node = spawn("parleyd", ["--dev", "--listen", "127.0.0.1:0"], { stdio: ["ignore", "pipe", "inherit"] });
    defer(() => node.kill());
    let printed = "";
    node.stdout.on("data", (text: Buffer) => printed += String(text));
    const link = () => /Chat as Ada:\s+(\S+)\n/.exec(printed)?.[1];
    await until(() => link() !== undefined);
    const ada = await fixture.visit({}, link());
    await ada.sees(".message", "Welcome to the lobby!");
    await ada.sees(".sidebar", "Ada");
    assert.match(new URL(ada.page.url()).hash, /^#chat\//);
  });
});
