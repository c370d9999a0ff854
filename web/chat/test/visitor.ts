// A person at the web chat. Controls are found by role and by the key of their text, so in any language.

import assert from "node:assert/strict";

import type { BrowserContext, Locator, Page } from "playwright-core";

import { inFirefox } from "../../test/browser.js";
import { eventually, timeout } from "../../test/wait.js";
import { en, type Texts } from "../src/texts/en.js";
import { enAdditions } from "../src/texts/en_additions.js";
import { enEncryption } from "../src/texts/en_encryption.js";
import { enNative } from "../src/texts/en_native.js";
import { enPage } from "../src/texts/en_page.js";
import { enRoom } from "../src/texts/en_room.js";
import { enVisitor } from "../src/texts/en_visitor.js";

export type TextKey = keyof Texts;

export const english: Texts =
  { ...en, ...enEncryption, ...enAdditions, ...enPage, ...enRoom, ...enVisitor, ...enNative };

export const password = "correct horse";

/** The delay of each request on the WebSocket, to imitate a slow connection. */
const delayMs = Number(process.env.PARLEY_DELAY_MS ?? 0);

function delayRequests(ms: number): void {
  window.WebSocket = class extends WebSocket {
    override send(data: string): void {
      setTimeout(() => this.readyState === this.OPEN && super.send(data), ms);
    }
  };
}

export interface TestFile {
  name: string;
  mimeType: string;
  buffer: Buffer;
}

export class Visitor {
  name = "";
  texts = english;
  readonly faults: string[] = [];

  private constructor(readonly page: Page) {}

  static async open(context: BrowserContext, url: string): Promise<Visitor> {
    context.setDefaultTimeout(timeout);
    const visitor = new Visitor(await context.newPage());
    const { page, faults } = visitor;
    // Firefox reports a WebSocket that fails as an error of the page, and gives the focus to one window only.
    page.on("pageerror", ({ message, stack }) =>
      /establish a connection|connection to ws.* was interrupted/.test(message) || faults.push(stack ?? message));
    if (inFirefox)
      await context.addInitScript(() => void (document.hasFocus = () => true));
    if (delayMs > 0)
      await context.addInitScript(delayRequests, delayMs);
    page.on("console", line => /Content.Security.Policy/i.test(line.text()) && faults.push(line.text()));
    page.on("request", request => new URL(request.url()).origin === new URL(url).origin || faults.push(request.url()));
    await page.goto(url);
    return visitor;
  }

  text(key: TextKey, value = ""): string {
    return (this.texts[key] as string).replace("{0}", value);
  }

  /** The top dialog, or else the page. */
  get top(): Locator {
    return this.page.locator("body, dialog[open]").last();
  }

  get box(): Locator {
    return this.page.locator(".conversation .composer textarea");
  }

  /** A count may follow the name. */
  button(key: TextKey, value?: string): Locator {
    const name = this.text(key, value).replace(/[.?()]/g, "\\$&");
    return this.top.getByRole("button", { name: new RegExp(`^${name}(, \\p{Nd}+)?$`, "u") });
  }

  field(key: TextKey, value?: string): Locator {
    return this.top.getByLabel(this.text(key, value), { exact: true })
      .and(this.page.locator("input, textarea, select"));
  }

  checkbox(key: TextKey): Locator {
    return this.top.getByRole("checkbox", { name: new RegExp(`^${this.text(key)}`) });
  }

  message(text: string | RegExp): Locator {
    const has = this.page.locator(".text, .file, .gone", { hasText: text });
    return this.page.locator(".conversation .message", { has });
  }

  row(title: string): Locator {
    return this.top.locator(".row", { has: this.page.locator("strong").getByText(title, { exact: true }) });
  }

  /** Waits until it is visible. */
  sees(selector: string, hasText?: string | RegExp): Promise<void> {
    return this.page.locator(selector, { hasText }).filter({ visible: true }).first().waitFor();
  }

  seesNo(selector: string, hasText?: string | RegExp): Promise<void> {
    return this.page.locator(selector, { hasText }).first().waitFor({ state: "hidden" });
  }

  /** Records from now on the texts of elements that may be gone before a slow test looks. */
  async record(selector: string): Promise<() => Promise<string[]>> {
    const handle = await this.page.evaluateHandle(wanted => {
      const texts = new Set<string>();
      new MutationObserver(() => document.querySelectorAll(wanted).forEach(element => texts.add(element.textContent)))
        .observe(document, { childList: true, characterData: true, subtree: true });
      return texts;
    }, selector);
    return () => handle.evaluate(texts => [...texts].filter(Boolean));
  }

  click(key: TextKey, value?: string): Promise<void> {
    return this.button(key, value).click();
  }

  tab(key: TextKey): Promise<void> {
    return this.top.getByRole("tab", { name: this.text(key) }).click();
  }

  /** Opens a folded section. */
  unfold(key: TextKey): Promise<void> {
    return this.top.locator("summary").getByText(this.text(key), { exact: true }).click();
  }

  /** From the open menu, or from its second page. */
  async choose(key: TextKey): Promise<void> {
    const item = (name: TextKey) => this.page.locator(".menu button").getByText(this.text(name), { exact: true });
    await item(key).or(item("more")).first().waitFor();
    if (await item(key).count() === 0)
      await item("more").click();
    await item(key).click();
  }

  /** Chooses from the menu of a message. */
  async act(text: string | RegExp, key: TextKey): Promise<void> {
    await this.message(text).and(this.page.locator(":not(.waiting)")).locator("time").click({ button: "right" });
    await this.choose(key);
  }

  async press(...keys: string[]): Promise<void> {
    for (const key of keys)
      await this.page.keyboard.press(key);
  }

  async signIn(name: string, button: "signIn" | "signUp" = "signIn", secret = password): Promise<void> {
    await this.field("userName").fill(this.name = name);
    await this.field("password").fill(secret);
    await this.click(button);
  }

  /** Where the page offers it. Returns the key. */
  async createRecoveryKey(button: "createKey" | "replaceKey" = "createKey"): Promise<string> {
    await this.click(button);
    const key = (await this.page.locator(".recovery-key").textContent())!;
    await this.checkbox("keySaved").check();
    await this.click("continue");
    await this.seesNo(".recovery-key");
    return key;
  }

  /** In the settings. Returns the recovery key. */
  async setUpEncryption(): Promise<string> {
    await this.click("settings");
    await this.tab("encryption");
    const key = await this.createRecoveryKey();
    await this.sees(".own-fingerprint");
    await this.click("close");
    return key;
  }

  async enterRecoveryKey(key: string): Promise<void> {
    await this.field("recoveryKey").fill(key);
    await this.click("unlock");
  }

  async openChat(title: string): Promise<void> {
    await this.row(title).click();
    await this.sees(".pane h2", title);
    await this.sees("ol[aria-busy=false]");
  }

  async go(hash: string): Promise<void> {
    await this.page.evaluate(to => location.hash = to, hash);
  }

  async write(text: string): Promise<void> {
    await this.box.fill(text);
    await this.box.press("Control+Enter"); // On a phone Enter begins a line.
  }

  async pickFiles(button: TextKey, files: TestFile[]): Promise<void> {
    if (inFirefox)
      return this.pickFilesWithoutChooser(button, files);
    const [chooser] = await Promise.all([this.page.waitForEvent("filechooser"), this.click(button)]);
    await chooser.setFiles(files);
  }

  /** Playwright gets no event for Firefox's chooser. */
  private async pickFilesWithoutChooser(button: TextKey, files: TestFile[]): Promise<void> {
    await this.page.evaluate(() => {
      HTMLInputElement.prototype.click = function () {
        document.head.append(this);
      };
    });
    await this.click(button);
    await this.page.locator("head > input").last().setInputFiles(files);
  }

  async sendFiles(files: TestFile[], caption = ""): Promise<void> {
    await this.pickFiles("attach", files);
    await this.sees(".staged");
    await this.write(caption);
  }

  /** Waits until the clipboard matches, and returns its text. */
  clipboard(pattern: RegExp): Promise<string> {
    return eventually(async () => {
      const text = await this.page.evaluate(() => navigator.clipboard.readText());
      assert.match(text, pattern);
      return text;
    });
  }

  /** In a browser without a screen every page has the focus. */
  async setFocused(focused: boolean): Promise<void> {
    await this.page.evaluate(value => {
      document.hasFocus = () => value;
      dispatchEvent(new Event(value ? "focus" : "blur"));
    }, focused);
  }

  /** A browser without a screen never hides a tab. */
  async setHidden(hidden: boolean): Promise<void> {
    await this.page.evaluate(value => {
      Object.defineProperties(document, {
        hidden: { value, configurable: true },
        visibilityState: { value: value ? "hidden" : "visible", configurable: true },
      });
      document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
    }, hidden);
  }
}
