// The quickstart's files in Chromium, with the checkout's libraries and on free ports. quickstart_test runs the page's
// commands. With SCREENSHOTS=FOLDER this test leaves pictures there.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { it } from "node:test";
import { promisify } from "node:util";

import { startNode } from "../../../client/src/testing.js";
import { openBrowser } from "../../../test/browser.js";
import { takePort } from "../../../test/ports.js";
import { bundle } from "../../../test/site.js";
import { defer, suite } from "../../../test/suite.js";
import { eventually, timeout } from "../../../test/wait.js";

const folder = "examples/quickstart";
const files = readdirSync(folder).filter(name => /^\w.*\./.test(name));
const read = (name: string) => readFileSync(join(folder, name), "utf8");
// Without a target of Node, esbuild turns "node:test" into "test".
const bundled = (name: string) => bundle(join(folder, name), "--platform=node", "--target=node26");
const browser = await openBrowser();

const ways = {
  node: { program: process.execPath, server: "server.mjs", test: ["--test", "orders.test.mjs"] },
  python: {
    program: resolve("../build/sdk/venv/bin/python"), server: "server.py",
    test: ["-m", "pytest", "-p", "parley_chat.testing.plugin"],
  },
};

function copyFor(url: string, port: number): string {
  const copy = mkdtempSync(join(tmpdir(), "parley-quickstart-"));
  defer(() => rm(copy, { recursive: true }));
  for (const name of files)
    writeFileSync(join(copy, name), (name.endsWith(".mjs") ? bundled(name) : read(name))
      .replace("http://127.0.0.1:7710", url).replace(/(listen\(|", )(3000|3e3)\b/, (_, before) => `${before}${port}`));
  return copy;
}

suite("the quickstart", () => browser.close(), () => {
  it("prints these files", () => {
    const printed = readFileSync("../docs/build/quickstart.md", "utf8").matchAll(/`(\S+)`:\n\n```\w+\n([^]*?)```/g);
    assert.deepEqual(new Map([...printed].map(x => [x[1], x[2]])), new Map(files.map(x => [x, read(x)])));
  });

  for (const [way, { program, server, test }] of Object.entries(ways))
    it(`ends with a chat on the page and a passing test, in ${way}`, async () => {
      const parley = await startNode({ setup: `${folder}/parley-setup.toml`, users: ["ada"] });
      defer(() => parley.close());
      const port = await takePort(), cwd = copyFor(parley.url, port);
      const env =
        { ...process.env, SHOP_KEY: parley.keys["shop/backend"], PYTHONPATH: resolve("../tools/sdk/python/src") };
      const app = spawn(program, [server], { cwd, env });
      defer(() => app.kill());
      assert.match(await Promise.race([
        new Promise<string>(resolve => app.stdout.setEncoding("utf8").once("data", resolve)), text(app.stderr),
      ]), /^Open /);

      const page = await browser.newPage({ viewport: { width: 800, height: 640 } });
      defer(() => page.close());
      page.setDefaultTimeout(timeout);
      await page.goto(`http://localhost:${port}`);
      await page.locator(".message", { hasText: "Any questions?" }).waitFor();
      await page.getByRole("textbox").fill("When will it come?");
      await page.keyboard.press("Enter");
      await eventually(async () =>
        assert.match(JSON.stringify(await parley.backend.listMessages("key:order-17")), /When will it come/));
      if (process.env.SCREENSHOTS)
        await page.screenshot({ path: `${process.env.SCREENSHOTS}/quickstart-${way}.png` });

      assert.match((await promisify(execFile)(program, test, { cwd, env })).stdout, /pass 1|1 passed/);
    });
});
