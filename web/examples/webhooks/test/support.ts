// For the tests of receivers: requests as a node makes them, and webhooks of a real node.

import { execFile, spawn } from "node:child_process";
import { createHmac, randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { promisify } from "node:util";

import type { DevNode } from "../../../client/src/testing.js";
import { program } from "../../../test/node.js";
import { defer } from "../../../test/suite.js";
import { until } from "../../../test/wait.js";

export interface Event {
  id: string;
  type: string;
  time: number;
  data: Record<string, unknown>;
}

export interface Signed {
  headers: Record<string, string>;
  body: string;
}

export const newSecret = (): string => `whsec_${randomBytes(32).toString("base64")}`;

/** `time` is in seconds. */
export function sign(secrets: string[], time: number, body: string): Signed {
  const id = randomBytes(8).toString("hex");
  const signatures = secrets.map(secret => "v1," +
    createHmac("sha256", Buffer.from(secret.slice(6), "base64")).update(`${id}.${time}.${body}`).digest("base64"));
  const headers = { "webhook-id": id, "webhook-timestamp": `${time}`, "webhook-signature": signatures.join(" ") };
  return { headers, body };
}

export const batch = (...data: Event[]): string =>
  JSON.stringify({ type: "batch", timestamp: new Date().toISOString(), data });

export async function post(url: string, { headers, body }: Signed): Promise<Response> {
  const response =
    await fetch(url, { method: "POST", headers: { "Content-Type": "application/json", ...headers }, body });
  await response.arrayBuffer();
  return response;
}

/** Runs a receiver until the test ends. Returns, once it listens, the growing list of the lines that it prints. */
export async function startReceiver([command, ...options]: string[], port: number, secret: string): Promise<string[]> {
  const child = spawn(command!, options, { env: { ...process.env, WEBHOOK_SECRET: secret } });
  const lines: string[] = [];
  let errors = "";
  defer(() => child.kill());
  createInterface(child.stdout).on("line", line => lines.push(line));
  child.stderr.on("data", text => errors += String(text));
  await until(async () => {
    const socket = connect(port, "127.0.0.1");
    const listens = await once(socket, "connect").then(() => true, () => false);
    socket.destroy();
    return listens || child.exitCode !== null;
  });
  if (child.exitCode !== null)
    throw new Error(`the receiver did not start: ${errors}`);
  return lines;
}

export async function parleyctl<T>({ adminAddress, dataDir }: DevNode, ...command: string[]): Promise<T> {
  const { stdout } = await promisify(execFile)(program("parleyctl"),
    ["--node", adminAddress, "--key-file", `${dataDir}/admin.key`, "--timeout", "120", "--json", ...command]);
  return JSON.parse(stdout || "{}") as T;
}

export const addWebhook = (node: DevNode, port: number, ...options: string[]) =>
  parleyctl<{ id: number; secret: string }>(node, "webhook", "add", `http://127.0.0.1:${port}/`, ...options);
