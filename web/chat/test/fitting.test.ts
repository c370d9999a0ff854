// Parts, actions, texts, the brand colour and the support bubble (docs/build/fitting.md). The cases share one page.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { userId } from "../../client/src/index.js";
import { addBackend } from "../../test/backend.js";
import { openBrowser } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, timeout } from "../../test/wait.js";
import { openSite, styleOf, violations } from "./embedding.js";

const [node, browser] = await Promise.all([startJwtNode("--search"), openBrowser()]);
const [ada, sam, app] = await Promise.all(
  [User.create(node, "ada"), User.create(node, "sam"), addBackend(node, "app", "rooms", "send", "configure")]);
const { room } = await app<{ room: string }>("PUT", "rooms/key:bike",
  { title: "Bike", members: ["ada", "sam"], data: { price: 80 } });
const say = (text: string) => sam.http("POST", `conversations/${room}/messages`, { text });
await say("see https://example.org/bike");
await ada.http("POST", `conversations/${room}/messages`, { text: "mine" });

const { page, errors } = await openSite(browser, "ada", `<style>main { --accent: pink }</style>
  <input aria-label="Coupon"><script type="module" src="${node.url}/parley-chat-1.js"></script>
  <parley-chat id="element" token-url="/token" layout="both" conversation="${room}"></parley-chat>`);
const run = (code: string) => page.evaluate(code);
const sees = (selector: string, hasText?: string) => page.locator(selector, { hasText }).first().waitFor();
const button = (name: string) => page.getByRole("button", { name, exact: true });
const parts = [...readFileSync("../docs/reference/element.md", "utf8").split("## Actions")[0]!.matchAll(/### `(\w+)`/g)]
  .map(([, name]) => name!);

/** Runs in the page. Returns the pairs of colours whose contrast is too low, and the number of different accents. */
function contrasts(probe: HTMLElement, brands: string[]) {
  const element = probe.closest<HTMLElement>("parley-chat")!;
  const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })!;
  const luminance = (name: string) => {
    probe.style.color = `var(--parley-${name})`;
    canvas.fillStyle = getComputedStyle(probe).color;
    canvas.clearRect(0, 0, 1, 1);
    canvas.fillRect(0, 0, 1, 1);
    const [r, g, b] = [...canvas.getImageData(0, 0, 1, 1).data]
      .map(x => x <= 10 ? x / 255 / 12.92 : ((x / 255 + 0.055) / 1.055) ** 2.4);
    return 0.2126 * r! + 0.7152 * g! + 0.0722 * b!;
  };
  const pairs = [["on-accent", "accent"], ["dim-text", "line"], ...["text", "dim-text", "accent", "-danger"]
    .flatMap(text => ["background", "panel", "raised", "bubble", "own-bubble", "-note"].map(ground => [text, ground]))];
  const accents = new Set<number>();
  const low = brands.flatMap(brand => ["light", "dark"].flatMap(scheme => {
    element.style.cssText = `--parley-brand: ${brand}; color-scheme: ${scheme}; display: none`;
    const values = new Map([...new Set(pairs.flat())].map(name => [name, luminance(name) + 0.05]));
    accents.add(values.get("accent")!);
    return pairs.filter(([a, b]) => Math.abs(Math.log(values.get(a!)! / values.get(b!)!)) < Math.log(4.5))
      .map(pair => `${brand} ${scheme} ${pair.join(" on ")}`);
  }));
  element.style.cssText = "";
  return { low, accents: accents.size };
}

suite("an app", () => Promise.all([browser.close(), node.remove()]), () => {
  test("loads at most 165 kB gzipped for the first view", async () => {
    await sees(".message", "mine");
    const urls = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    const answers = await Promise.all(urls.filter(url => url.endsWith(".js")).map(url => fetch(url)));
    await Promise.all(answers.map(answer => answer.text()));
    const size = answers.reduce((sum, { headers }) => sum + Number(headers.get("content-length")), 0);
    console.log(`the element's first view has ${size} bytes`);
    assert.ok(answers.length > 1 && size <= 165_000, `${size} bytes`);
  });

  test("that shows the original of every part changes neither layout nor keys", async () => {
    await Promise.all([sees("header", "2 members"), sees(".button-search"), sees(".composer .button-plus")]);
    const layout = () => page.locator(":is(.bubble, .avatar, .lines, .icon-button, .meta):not([data-outer])")
      .evaluateAll(all => all.map(x => `${x.className} ${JSON.stringify(x.getBoundingClientRect())}`).sort());
    const before = await layout();
    await run(`element.parts = Object.fromEntries(${JSON.stringify(parts)}.map(name => [name, (_, box, original) => {
      box.append(original);
      return { update() {} };
    }]))`);
    for (const part of ["row", "header", "message", "messageBody", "avatar", "composerButtons"])
      await page.locator(`[data-original=${part}]`).first().waitFor({ state: "attached" });
    await becomes(layout, before);
    await page.locator("li.own").press("ArrowUp");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Tab");
    await sees("a:focus", "example.org");
    await say("a new row moves no focus");
    await sees(".text", "a new row");
    await page.locator("a:focus").press("ArrowDown");
    await page.locator("li.own:focus").press("Enter");
    await sees("[data-original=menu] :focus", "👍");
    const menu = (await page.locator("dialog.menu").boundingBox())!;
    assert.ok(menu.y + menu.height < page.viewportSize()!.height);
    assert.deepEqual(await violations(page), []);
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    await sees(".own .reactions", "❤️");
  });

  test("takes over actions, and leaves the others to the chat", async () => {
    await run(`element.chat.conversation("${room}").sendFile(new File(["x"], "a.txt")).then(() => {})`);
    await run(`window.taken = [], window.take = event => {
      const { type, user, url, file, message, conversation } = event.detail;
      taken.push(type + " " + (user ?? url ?? file?.name ?? message?.text ?? conversation.title));
      event.preventDefault();
    }, element.addEventListener("parley-action", take)`);
    for (const selector of ["button.author", ".text a", "a.file", ".button-info"])
      await page.locator(selector).first().click();
    for (const name of ["Forward", "Reply in thread"]) {
      await page.locator("li.own").first().press("Enter");
      await page.getByRole("menuitem", { name }).click();
    }
    assert.deepEqual(await run("taken"),
      ["person sam", "link https://example.org/bike", "file a.txt", "details Bike", "forward mine", "thread Bike"]);
    assert.deepEqual([await page.locator("dialog, .side-panel").count(), page.context().pages().length], [0, 1]);
    await run('element.removeEventListener("parley-action", take)');
    await page.locator("button.author").first().click();
    await page.locator("dialog.profile-card").press("Escape");
  });

  test("replaces parts as the manual does", async () => {
    await run(/```js\n([^]*?)```/.exec(readFileSync("../docs/build/fitting.md", "utf8"))![1]!);
    await button("Thanks").click();
    await sees("button:disabled", "Thanks");
    await button("Send").click();
    await sees(".own", "Thank you!");
    await sam.send(ada, "psst");
    await page.getByText("sam (1)").click();
    await sees(".message", "psst");
    await page.getByText("Bike", { exact: true }).click();
    await sees("header", "2 members");
    assert.equal(await run("location.hash"), "");
  });

  test("gets data only when it has changed, and keeps its focus and its own variables", async () => {
    await run(`window.seen = [], element.parts = { header(first, box) {
      box.innerHTML = "<input id=note>";
      const update = ({ data, openMenu }) => data && seen.push([data.price, openMenu === first.openMenu]);
      update(first);
      return { update };
    } }`);
    await page.locator("#note").fill("kept");
    await say("no change");
    await sees(".message", "no change");
    await app("PATCH", `rooms/${room}`, { data: { price: 70 } });
    await becomes(() => run("seen"), [[80, true], [70, true]]);
    assert.equal(await page.locator("#note:focus").inputValue(), "kept");
    assert.equal(await styleOf(page.locator("#note"), "--accent"), "pink");
  });

  test("gets enough contrast from any brand colour", async () => {
    const brands = ["white", "black", "gray", "yellow", "transparent", "color(display-p3 0 1 0)",
      "light-dark(navy, gold)",
      ...Array.from({ length: 72 }, (_, at) => `hsl(${at * 5} 100% ${[50, 25, 80][at % 3]}%)`)];
    const { low, accents } = await page.locator("#note").evaluate(contrasts, brands);
    assert.deepEqual(low, []);
    assert.ok(accents > brands.length);
  });

  test("gets the chat's own part where its function declines or fails", async () => {
    await run(`element.parts = {
      messageBody({ text }, box) { box.append("mine: " + text); if (text === "mine") throw new Error("body"); },
      header: async () => { throw new Error("header"); },
      composerButtons: () => ({ update() { throw new Error("update"); }, destroy() { throw new Error("destroy"); } }),
      row: () => false, avatar: "round", footer() {},
    }`);
    await page.getByText("mine: no change").waitFor();
    await page.locator("textarea").fill("x");
    await Promise.all([sees(".text", "mine"), sees("h2", "Bike"), sees(".row strong", "sam"), sees(".button-send")]);
    assert.deepEqual([...new Set(errors.splice(0).map(text => text.split(";")[0]))].sort(),
      ["body", "destroy", "header", "parts.avatar must be a function", "parts.footer is no part", "update"]);
    await run("element.parts = undefined");
    await becomes(() => run("element.childElementCount"), 0);
  });

  test("sets the language and single texts, which reach the rows on the screen", async () => {
    await run('element.texts = { en: { you: "Yours truly" } }');
    await sees("li[aria-label^='Yours truly']");
    await run('document.documentElement.lang = "zh"');
    await sees(".surface[lang=zh]");
    await run('element.lang = "en"');
    await sees("li[aria-label^='Yours truly']");
    await run('document.documentElement.lang = "en"');
  });

  test("shows edits and recalls in the open lists of threads and of hits", async () => {
    const path = `conversations/${room}/messages`;
    const { seq } = await sam.http<{ seq: number }>("POST", path, { text: "bell" });
    await ada.http("POST", path, { text: "yes", thread: seq });
    await run("element.parts = {}");
    await page.locator("header .button-more").click();
    await page.getByRole("menuitem", { name: "Threads" }).click();
    await sees(".hit", "bell");
    await sam.http("PATCH", `${path}/${seq}`, { text: "loud bell" });
    await sees(".hit", "loud bell");
    await page.locator("header .button-search").click();
    await page.locator(".search input").fill("bell");
    await sees(".search .hit", "loud bell");
    await sam.http("DELETE", `${path}/${seq}`);
    await becomes(() => page.locator(".hit").count(), 0);
    await page.keyboard.press("Escape");
  });

  test("gets no suggestions in a box without the focus", async () => {
    await page.locator("textarea").fill("@s");
    await sees(".suggestions");
    await page.getByLabel("Coupon").focus();
    await page.locator("textarea")
      .evaluate(box => Object.assign(box, { value: "@sa" }).dispatchEvent(new Event("input")));
    await sees('[data-text="@sa"]');
    assert.equal(await page.locator(".suggestions").count(), 0);
  });

  test("filters the list and its search by tags, and greets in a room that has only events", async () => {
    const rows = () => page.locator(".sidebar a.row strong").allTextContents();
    const { room: ticket } = await app<{ room: string }>("PUT", "rooms/key:ticket",
      { title: "Ticket", members: ["ada", "sam"], tags: ["open", "billing"] });
    await app("PUT", "rooms/key:other", { title: "Other", members: ["ada"], tags: ["open"] });
    await run('element.setAttribute("tags", "open")');
    await becomes(rows, ["Other", "Ticket"]);
    await run('element.setAttribute("tags", "open, billing")');
    await becomes(rows, ["Ticket"]);
    await page.locator("a.row").click();
    await Promise.all([sees(".event", "created"), sees(".timeline .empty", "Nothing here yet")]);
    await sam.http("POST", `conversations/${ticket}/messages`, { text: "the bike is mine" });
    await page.locator(".timeline .empty").waitFor({ state: "detached" });
    await page.locator(".list-tools input").fill("bike");
    await becomes(() => page.locator(".sidebar .hit").count(), 1);
    await sees(".sidebar .hit", "is mine");
    await page.locator(".list-tools input").fill("");
    await app("PATCH", `rooms/${ticket}`, { tags: ["billing"] });
    await sees(".sidebar .empty");
    await run(`element.removeAttribute("tags"), element.setAttribute("conversation", ""),
      element.setAttribute("conversation", "${room}")`);
    await Promise.all([sees(".row strong", "Bike"), sees("h2", "Bike")]);
  });

  test("announces a new sender after one request for the profile, but no message recalled meanwhile", async () => {
    const tess = await User.create(node, "tess");
    await run(`window.asked = 0, window.answer = new Promise(resolve => window.release = resolve);
      { const { chat } = element, load = chat.profile.bind(chat), { get } = chat.profiles;
        chat.profiles.get = name => name === "tess" ? undefined : get.call(chat.profiles, name);
        chat.profile = name => name === "tess" ? (++asked, answer.then(() => load(name))) : load(name); }`);
    const { seq } = await tess.send(ada, "regretted");
    await sees(".row", "regretted");
    await tess.http("DELETE", `conversations/@ada/messages/${seq}`);
    await tess.send(ada, "meant");
    await sees(".row", "meant");
    await run("release()");
    await sees("[role=log]", "tess: meant");
    assert.doesNotMatch((await page.locator("[role=log]").textContent())!, /regretted|deleted/);
    assert.equal(await run("asked"), 1);
  });

  test("shows no composer to a user who may not write, and keeps a refused edit", async () => {
    await app("PUT", "room-types/news", { roles: [{ name: "member", can: ["react"] }] });
    await app("PATCH", `rooms/${room}`, { type: "news" });
    await sees(".read-only");
    await becomes(() => page.locator("textarea").count(), 0);
    const seq = await page.locator("li.own", { hasText: "mine" }).first().getAttribute("data-seq");
    await run(`void element.chat.conversation("${room}").edit(${seq}, "mended")`);
    await page.locator(".message .error", { hasText: "mended" }).getByRole("button", { name: "Cancel" }).click();
    await page.locator(".message .error").waitFor({ state: "detached" });
  });

  test("is told the form of a malformed conversation", async () => {
    await run('element.addEventListener("parley-error", event => document.title = event.detail.message)');
    for (const value of ["key:", "@id:17", "sam"]) {
      await run(`element.setAttribute("conversation", "${value}")`);
      assert.match(await page.title(), new RegExp(`must be @name or an id .* not "${value}"`));
    }
    await run('element.removeAttribute("conversation")');
    await sees(".placeholder", "Choose a chat.");
  });

  test("draws the empty states and the failures", async () => {
    await run(`window.draw = ({ reason, retry }, box) => box.append(reason + (retry ? " again?" : "!"));
      element.parts = { empty: draw, error: draw }`);
    for (const [name, value, text] of [["conversation", "", "chooseChat!"], ["conversation", "@ada", "noMessages!"],
      ["conversation", "a".repeat(32), "conversation!"], ["token-url", "/none", "login again?"]] as const) {
      await run(`element.setAttribute("${name}", "${value}")`);
      await page.getByText(text).waitFor();
    }
  });

  test("has a bubble that counts, reads only while it is open, and works by keyboard", async () => {
    await ada.http("PUT", "conversations/@sam/read", { seq: (await sam.send(ada, "old")).seq });
    await run(`element.outerHTML = '<parley-bubble id="element" token-url="/token" conversation="@sam">';
      window.toggles = [], element.addEventListener("parley-toggle", event => toggles.push(event.detail))`);
    await sam.send(ada, "one");
    await button("Open chat, 1 unread").press("Enter");
    await page.locator("textarea:focus").fill("a draft");
    await becomes(() => run("element.chat.with('sam').unread"), 0);
    await button("Search in this chat").click();
    await page.locator(".side-panel input").press("Escape");
    await page.locator("textarea:focus").press("Escape");
    await sees(".launcher:focus");
    for (const count of [1, 2]) {
      await sam.send(ada, "more");
      await sees(".launcher .badge", `${count}`);
    }
    assert.equal(await page.locator(".message").count(), 0);
    await page.getByLabel("Coupon").focus();
    await run("element.open = true");
    await becomes(() => page.locator("textarea").inputValue(), "a draft");
    await sees("[aria-label=Coupon]:focus");
    assert.deepEqual(await run("toggles"), [true, false, true]);
  });

  test("has a bubble that fills a phone, and changes sides with the page", async () => {
    await page.setViewportSize({ width: 360, height: 640 });
    assert.deepEqual(await page.locator(".window:modal").boundingBox(), { x: 0, y: 0, width: 360, height: 640 });
    await page.locator(".window").getByRole("button", { name: "Close chat" }).click();
    await sees("[aria-label=Coupon]:focus");
    await run('document.dir = "rtl"');
    assert.equal((await page.locator(".launcher").boundingBox())!.x, 20);
    assert.deepEqual(errors.filter(text => text !== "destroy"), []);
  });

  test("chooses flat or compact messages, which label roles and bots", async () => {
    const { room } = await app<{ room: string }>("PUT", "rooms/key:team", { title: "Team", members: ["ada", "sam"] });
    await app("PATCH", `rooms/${room}/members/@ada`, { role: "admin" });
    await app("POST", `conversations/${room}/messages`, { text: "Deployed" });
    for (const [user, text] of [[ada, "first"], [ada, "second"], [sam, "mine"]] as const)
      await user.http("POST", `conversations/${room}/messages`, { text });
    const { page, errors } = await openSite(browser, "sam", `<script type="module" src="${node.url}/parley-chat-1.js">
      </script><parley-chat token-url="/token" conversation="${room}" message-style="flat"></parley-chat>`);
    const labels = () => page.locator(".author").evaluateAll(all =>
      all.map(x => [...x.querySelectorAll("bdi, .role")].map(y => y.textContent).join(" ")));
    const placeOf = async (text: string) => (await page.getByText(text, { exact: true }).boundingBox())!;
    const restyle = (style: string) =>
      page.locator("parley-chat").evaluate((element, value) => element.setAttribute("message-style", value), style);

    await becomes(labels, ["app Bot", "ada admin", "sam"]);
    assert.equal((await placeOf("mine")).x, (await placeOf("first")).x);
    assert.deepEqual(await violations(page), []);
    await restyle("compact");
    await becomes(labels, ["app Bot", "ada admin", "ada admin", "sam"]);
    assert.ok(Math.abs((await placeOf("mine")).y - (await placeOf("sam")).y) < 5);
    assert.deepEqual(await violations(page), []);
    await restyle("bubbles");
    await becomes(labels, ["app", "ada"]);
    assert.deepEqual(errors, []);
    await page.close();
  });

  test("labels the roles in a large room, and follows their changes", async () => {
    const crowd = await Promise.all(Array.from({ length: 40 }, (_, at) => User.create(node, `fan${at}`)));
    const { room } = await app<{ room: string }>("PUT", "rooms/key:crowd",
      { title: "Crowd", members: ["sam", ...crowd.map(({ name }) => name)] });
    const last = crowd.sort((a, b) => userId(a.name) < userId(b.name) ? -1 : 1).at(-1)!; // No first page has it.
    const setRole = (role: string) => app("PATCH", `rooms/${room}/members/@${last.name}`, { role });
    await setRole("admin");
    await last.http("POST", `conversations/${room}/messages`, { text: "Welcome" });
    const { page } = await openSite(browser, "sam", `<script type="module" src="${node.url}/parley-chat-1.js">
      </script><parley-chat token-url="/token" conversation="${room}" message-style="compact"></parley-chat>`);
    await page.locator(".role", { hasText: "admin" }).waitFor();
    await setRole("member");
    await page.locator(".role").waitFor({ state: "detached" });
    await page.close();
  });

  test("gives its own URL to a message, and opens the chat there", async () => {
    const { seq } = await sam.send(ada, "linked");
    const { page } = await openSite(browser, "ada", `<script type="module" src="${node.url}/parley-chat-1.js"></script>
      <parley-chat id="element" token-url="/token" conversation="@sam"></parley-chat>`);
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const openMore = async () => {
      await page.getByText("linked").click({ button: "right" });
      await page.getByRole("menuitem", { name: "More" }).click();
      await page.getByRole("menuitem", { name: "Report message" }).waitFor();
    };
    const copyLink = page.getByRole("menuitem", { name: "Copy link" });
    await openMore();
    assert.equal(await copyLink.count(), 0);
    await page.reload();
    await page.evaluate("element.linkTo = x => `https://app.example.org/${x.type}/${x.conversation.id}/${x.seq}`; 0");
    await openMore();
    await copyLink.click();
    await page.getByText("Copied").waitFor();
    const [, path] = /^https:\/\/app\.example\.org\/message\/(\w{32}\/\d+)$/
      .exec(await page.evaluate(() => navigator.clipboard.readText()))!;
    await page.evaluate(`element.setAttribute("conversation", "${path}")`);
    await page.locator(`.marked[data-seq="${seq}"]`, { hasText: "linked" }).waitFor();
    await page.close();
  });

  test("that links to the node's own page gets only its language cached, and starts in it offline", async () => {
    const page = await browser.newPage({ locale: "de" });
    page.setDefaultTimeout(timeout);
    await page.goto(node.url);
    await becomes(() => page.evaluate(async () => {
      await navigator.serviceWorker.register("/parley-worker.js");
      await navigator.serviceWorker.ready;
      const kept = await (await caches.open("parley-page")).keys();
      return kept.flatMap(({ url }) => /\/assets\/(..)-/.exec(url)?.[1] ?? []);
    }), ["de"]);
    await node.kill();
    await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
    await page.reload();
    await page.locator("html[lang=de] main").waitFor();
  });
});
