// Runs the first example of the README in a project that has installed the package.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { defer } from "../../../test/suite.js";
import { User } from "../../../test/users.js";
import { becomes } from "../../../test/wait.js";

export async function runFirstExample(node: { url: string }, cwd: string): Promise<void> {
  const password = "correct horse";
  writeFileSync(join(cwd, "first.mjs"), /```js\n([^]*?)```/.exec(readFileSync("client/README.md", "utf8"))![1]!);
  const [bot, peer] = [await User.create(node, undefined, password), await User.create(node, undefined, password)];
  const start = (env: object) => {
    const child = spawn(process.execPath, ["first.mjs", node.url, bot.name, peer.name],
      { cwd, env: { ...process.env, ...env }, stdio: ["ignore", "ignore", "inherit"] });
    defer(() => child.kill());
    return child;
  };
  const first = start({ PASSWORD: password });
  await becomes(() => peer.textsWith(bot), ["Hello!"]);
  first.kill("SIGKILL");
  await once(first, "exit");
  await peer.send(bot, "anyone?");
  start({}); // It has its token now.
  await becomes(async () => (await peer.textsWith(bot)).sort(), ["Hello!", "Hello!", "You wrote: anyone?", "anyone?"]);
}
