// Makes a call of operators.txt with a key, and classifies its result.

import { spawn } from "node:child_process";
import { once } from "node:events";

import { program } from "../../../../web/test/node.js";
import { timeout } from "../../../../web/test/wait.js";
import type { Site } from "./site.js";
import type { Verdict } from "./table.js";

export interface Result {
  /** "invalid" is a call that did not reach the check of its key, such as one with a wrong option. */
  verdict: Verdict | "invalid";
  text: string;
}

/** Splits "METHOD PATH BODY", and completes the path. */
function parseRoute(call: string): { method: string; target: string; body?: string } {
  const [, method, path, body] = /^(\w+) (\S+)(?: (.+))?$/.exec(call)!;
  return { method: method!, target: path!.startsWith("/") ? path! : `/v1/${path}`, body };
}

/** Status 403 and exit status 1 also stand for other failures, so only its message identifies a lack of rights. */
const blamesKey = /\b(this|API) key\b|\b(admin|moderator)\.key\b/;

function verdictOfRoute(status: number | undefined, code: string, message: string): Result["verdict"] {
  if (status === 500 || status === 404 && code === "unsupported")
    return "invalid";
  if (status === 401)
    return "unknown key";
  return status === 403 && blamesKey.test(message) ? "forbidden" : "failed";
}

export async function callRoute(site: Site, key: string, call: string, query = ""): Promise<Result> {
  const { method, target, body } = parseRoute(call);
  const route = `${method} ${target}${query && (target.includes("?") ? "&" : "?")}${query}`;
  const { code, status, text = "" } = await site.client(key).ask(route, body && JSON.parse(body) as object);
  return code === "ok" ? { verdict: "ok", text }
    : { verdict: verdictOfRoute(status, code, text), text: `${status} ${text}` };
}

function verdictOfCommand(status: number | null, message: string): Result["verdict"] {
  if (status !== 1)
    return status === 0 ? "ok" : "invalid";
  if (/wrong admin key|holds no key/.test(message))
    return "unknown key";
  return blamesKey.test(message) ? "forbidden" : "failed";
}

export async function callCommand(site: Site, key: string, call: string): Promise<Result> {
  const keyFile = site.fileWith(key);
  const words = call.split(" ").map(x => x === "$ownKeyFile" ? keyFile : x);
  const options = ["--node", site.node.admin, "--key-file", keyFile, "--timeout", String(timeout / 1000)];
  const child = spawn(program("parleyctl"), [...options, ...words], { stdio: ["ignore", "pipe", "pipe"] });
  let text = "";
  const take = (chunk: string) => {
    text += chunk;
    if (text.includes("listening as webhook") && !child.killed) // `webhook listen` runs until it is interrupted.
      child.kill("SIGINT");
  };
  for (const stream of [child.stdout, child.stderr]) // With `--at all`, the nodes' refusals are in the output.
    stream.setEncoding("utf8").on("data", take);
  const [status] = await once(child, "close") as [number | null];
  return { verdict: verdictOfCommand(status, text), text: status === 0 ? "" : text.trim() };
}
