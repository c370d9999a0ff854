// Finds the server, and makes the command line of a test's node.

import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createServer, type AddressInfo } from "node:net";
import { basename, delimiter, dirname, join, resolve } from "node:path";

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

const image = "parley:0.7.0";

function installedPackage(): { program: string; runsHere: boolean } | undefined {
  for (const from of [resolve("package.json"), resolve(process.argv[1] ?? "")])
    try {
      const file = createRequire(from).resolve("parley-server/package.json");
      const { runsOn } = JSON.parse(readFileSync(file, "utf8")) as { runsOn?: string };
      const runsHere = !runsOn || runsOn === `${process.platform}-${process.arch}`;
      return { program: join(dirname(file), "bin/parleyd"), runsHere };
    } catch {
      continue;
    }
  return undefined;
}

/** Returns the folder from which the nearest package.json that names this library has installed it. */
function sourceOfLibrary(folder = process.cwd()): string | undefined {
  try {
    const { dependencies, devDependencies } =
      JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Record<string, Record<string, string>>;
    const source = { ...dependencies, ...devDependencies }["parley-chat"];
    if (source)
      return source.startsWith("file:") ? resolve(folder, source.slice("file:".length)) : undefined;
  } catch {
    // This folder has no package.json.
  }
  return folder === dirname(folder) ? undefined : sourceOfLibrary(dirname(folder));
}

/** Returns the command for what ./run has built in the clone that this library was installed from. */
function serverOfClone(): string[] | undefined {
  const source = sourceOfLibrary();
  const clone = source && [source, join(source, "../..")].find(x => existsSync(join(x, "tools/container/run.sh")));
  if (clone && existsSync(join(clone, "build/bin/parleyd")))
    return [join(clone, "build/bin/parleyd")];
  if (clone && existsSync(join(clone, "build-container/bin/parleyd")))
    return [join(clone, "tools/container/run.sh"), "--listen", "127.0.0.1:{port}",
      "--http-listen", "127.0.0.1:{operator_port}", "--admin-listen", "127.0.0.1:0"];
  return undefined;
}

function installedServer(env: Record<string, string>): string[] {
  const folders = (env.PATH ?? process.env.PATH ?? "").split(delimiter);
  const isOnPath = (name: string) => folders.some(x => existsSync(join(x, name)) || existsSync(join(x, `${name}.exe`)));
  const installed = installedPackage();
  const program = installed?.program ?? "parleyd";
  const engine = ["docker", "podman"].find(isOnPath);
  if (installed?.runsHere ?? isOnPath("parleyd"))
    return [program];
  const built = serverOfClone();
  if (built || !engine)
    return built ?? [program];
  // Only root can read the caller's folder under every engine.
  return [engine, "run", "--rm", "-i", "--pull", "never", "--user", "0", "--security-opt", "label=disable",
    "-p", "127.0.0.1:{port}:7710", "-p", "127.0.0.1:{operator_port}:7712",
    "-v", "{setup_dir}:/setup:ro", "-w", "/setup",
    ...Object.keys(env).filter(name => name !== "PATH").flatMap(name => ["-e", name]),
    image, "--listen", "0.0.0.0:7710", "--http-listen", "0.0.0.0:7712", "--dev-container"];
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

export async function commandFor({ setup, options = [], env = {}, command }: ServerOptions): Promise<Command> {
  const file = setup && resolve(setup);
  if (file && !existsSync(file))
    throw new Error(`the setup file ${file} does not exist`);
  const given = command?.length ? command : wordsOf(process.env.PARLEYD_COMMAND) ?? installedServer(env);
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
