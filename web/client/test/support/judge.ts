// Gives the observations of bots to the checker that also judges the C++ library.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";

import { program } from "../../../test/node.js";
import { userId } from "../../src/index.js";
import type { Observation } from "./bot.js";

export interface Witness {
  name: string;
  /** The first seq that it must get, by conversation. */
  memberships: [string, number][];
  observations: Observation[];
}

/** A bot stays one device to the judge, so a revocation excuses no lost message. */
const deviceOf = (name: string) => Buffer.from(name.padEnd(8)).toString("hex");

/**
 * Tabs have no common clock, so causes are put before their effects. Deliveries stay as they were observed;
 * of other events, exact repeats are dropped. Returns the verdict.
 */
export function judge(witnesses: Witness[]): string {
  const all = witnesses.flatMap(({ name, observations }) =>
    observations.map(x => ({ ...x, device: deviceOf(name), sender: x.sender && deviceOf(x.sender) })));
  const only = (...kinds: Observation["what"][]) => all.filter(x => kinds.includes(x.what));
  const marks = only("reads").filter(x => x.head).sort((a, b) => a.seq! - b.seq!);
  // A tab that takes over may have an older head, and shows a later read mark as reaching that head.
  const coveringMark = (x: (typeof all)[number]) => x.what === "counted" && x.seq === x.head
    ? marks.find(mark => mark.device === x.device && mark.conversation === x.conversation && mark.seq! >= x.seq!)
    : undefined;
  const causes = [
    ...witnesses.flatMap(({ name, memberships }) => [
      { what: "belongs", device: deviceOf(name), user_id: userId(name) },
      ...memberships.map(([conversation, seq]) => ({ what: "joined", device: deviceOf(name), conversation, seq })),
    ]),
    ...only("invoked").sort((a, b) => Number(a.counter) - Number(b.counter)),
    ...[...only("reads", "acknowledged"), ...only("counted")]
      .map(x => ({ x, position: (coveringMark(x) ?? x).seq ?? 0 }))
      .sort((a, b) => a.position - b.position).map(({ x }) => x),
  ];
  const lines = (events: object[]) => events.map(x => JSON.stringify(x));
  const input = [...new Set(lines(causes)), ...lines(only("delivered"))].join("\n");
  const { status, stdout, stderr } = spawnSync(program("judge"), { input, encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
  return stdout.trim();
}
