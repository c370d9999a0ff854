// The clients of the workloads `sdk-*` of tools/bench/apps.py: one ChatApp for each line "NAME TOKEN" of a file.
//
//   node sdk_load.cjs URL TOKENS [CA-FILE]
//
// Each line of standard input is a command. When it is done, the program prints the bytes that all apps have sent
// and received so far. They offer compression, as browsers do.

import { readFileSync } from "node:fs";
import type { Socket as TcpSocket } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";

import { WebSocket } from "ws";

import type { OpenSocket, Socket } from "../../../web/client/src/index.js";
import { ChatApp } from "./chat_app.js";

/** Longer than the node collects row updates, as among people. */
const pauseMs = 300;
const startsAtOnce = 10;
const roomWriters = 4;

const [url, tokens, caFile] = process.argv.slice(2) as [string, string, string?];
const ca = caFile && readFileSync(caFile);
const sockets: TcpSocket[] = [];
const socket: OpenSocket = (address, protocol) => new WebSocket(address, protocol, { ca })
  .on("upgrade", response => sockets.push(response.socket)) as unknown as Socket;
const apps = readFileSync(tokens, "utf8").trim().split("\n")
  .map(line => new ChatApp(url, ...line.split(" ") as [string, string], socket));

let seed = 1;
const random = (below: number) => (seed = seed * 48_271 % 0x7fff_ffff) % below;
const words = Array.from({ length: 2000 }, () =>
  String.fromCharCode(...Array.from({ length: 2 + random(8) }, () => 97 + random(26))));
const text = () => Array.from({ length: 50 }, () => words[random(1 + random(words.length))]).join(" ").slice(0, 128);
const nextMark = (app: ChatApp) => new Promise<void>(resolve => app.onRead = resolve);

async function forEachApp(action: (app: ChatApp, index: number) => Promise<unknown>): Promise<void> {
  const remaining = apps.entries();
  await Promise.all(Array.from({ length: startsAtOnce }, async () => {
    for (const [index, app] of remaining)
      await action(app, index);
  }));
}

async function takeTurns(pair: number, messages: number): Promise<void> {
  await delay(random(pauseMs));
  for (let turn = 0; turn < messages; ++turn) {
    const [writer, reader] = [apps[2 * pair + turn % 2]!, apps[2 * pair + 1 - turn % 2]!];
    await Promise.all([nextMark(reader), writer.chat.with(reader.name).send(text())]);
    await delay(pauseMs);
  }
}

const commands: Record<string, (...values: string[]) => Promise<unknown>> = {
  /** Starts and closes each app. Its list must have so many conversations. */
  start: count => forEachApp(async app => {
    const total = await app.start();
    if (total !== Number(count))
      throw new Error(`${app.name} has ${total} conversations`);
    await app.stop();
  }),
  /** Fills the caches, and leaves the node time to push what the devices lack. */
  async "catch-up"() {
    await forEachApp(app => app.start());
    await delay(10 * pauseMs);
    await forEachApp(app => app.stop());
  },
  "open-chats": () => forEachApp(async (app, index) => {
    await app.start();
    await app.open(app.chat.with(apps[index ^ 1]!.name));
  }),
  "open-room": room => forEachApp(async app => {
    await app.start();
    await app.open(app.chat.conversation(room));
  }),
  turns: count => Promise.all(Array.from({ length: apps.length / 2 }, (_, pair) => takeTurns(pair, Number(count)))),
  async "write-in-room"(room, count) {
    for (let turn = 0; turn < Number(count); ++turn) {
      const writer = apps[turn % roomWriters]!;
      await Promise.all([...apps.filter(x => x !== writer).map(nextMark), writer.chat.conversation(room).send(text())]);
      await delay(pauseMs);
    }
  },
  wait: () => Promise.resolve(),
};

async function serve(): Promise<void> {
  for await (const line of createInterface(process.stdin)) {
    const [name, ...values] = line.split(" ");
    await commands[name!]!(...values);
    console.log(sockets.reduce((sum, x) => sum + x.bytesRead + x.bytesWritten, 0));
  }
  process.exit();
}

void serve();
