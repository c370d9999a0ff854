// Finds the server, and makes the command line of a test's node.

import { once } from "node:events";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { createServer, type AddressInfo } from "node:net";
import { basename, dirname, join, resolve } from "node:path";

export interface ServerOptions {
  /** The path of a setup file. */
  setup?: string;
  /** Further options of parleyd. */
  options?: string[];
  /** Further variables, such as those that the setup file names. */
  env?: Record<string, string>;
  /** Replaces `parleyd`, like the variable PARLEYD_COMMAND. It may have {port}, {operator_port} and {setup_dir}. */
  command?: string[];
}

export interface Command {
  words: string[];
  /** The addresses of the ports that the command publishes. They replace those that the node prints. */
  published: { url?: string; operator_url?: string };
}

function installedServer(): string {
  for (const from of [resolve("package.json"), resolve(process.argv[1] ?? "")])
    try {
      return join(dirname(createRequire(from).resolve("parley-server/package.json")), "bin/parleyd");
    } catch {
      continue;
    }
  return "parleyd";
}

const wordsOf = (line = "") =>
  line.match(/(?:"[^"]*"|'[^']*'|\S)+/g)?.map(word => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));

async function twoFreePorts(): Promise<string[]> {
  const probes = [createServer(), createServer()];
  await Promise.all(probes.map(probe => once(probe.listen(0, "127.0.0.1"), "listening")));
  const ports = probes.map(probe => `${(probe.address() as AddressInfo).port}`);
  await Promise.all(probes.map(probe => once(probe.close(), "close")));
  return ports;
}

export async function commandFor({ setup, options = [], command }: ServerOptions): Promise<Command> {
  const file = setup && resolve(setup);
  if (file && !existsSync(file))
    throw new Error(`the setup file ${file} does not exist`);
  const given = command?.length ? command : wordsOf(process.env.PARLEYD_COMMAND) ?? [installedServer()];
  const has = (name: string) => given.some(word => word.includes(`{${name}}`));
  const [port, operator_port] = await twoFreePorts();
  const values: Record<string, string | undefined> =
    { port, operator_port, setup_dir: file ? dirname(file) : process.cwd() };
  return {
    words: [
      ...given.map(word => word.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole)),
      "--dev", "--fixture", ...file ? ["--setup", has("setup_dir") ? basename(file) : file] : [], ...options,
    ],
    published: {
      ...has("port") && { url: `http://127.0.0.1:${port}` },
      ...has("operator_port") && { operator_url: `http://127.0.0.1:${operator_port}` },
    },
  };
}
