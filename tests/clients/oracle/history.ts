// One random history of a phone. Its seed fixes the steps, but not their timing.

import { writeFileSync } from "node:fs";

import { Dice } from "../../../web/client/test/schedules/driver.js";
import type { Adapters } from "../adapter.js";
import { chatSteps } from "./chat_steps.js";
import { Check } from "./check.js";
import { deviceSteps } from "./device_steps.js";
import { Ledger } from "./ledger.js";
import { peopleSteps } from "./people_steps.js";
import { Phone } from "./phone.js";
import type { Stage, Turn } from "./step.js";
import { World } from "./world.js";

const steps = { ...chatSteps, ...peopleSteps, ...deviceSteps };
const weightedNames = Object.entries(steps).flatMap(([name, { weight }]) => Array<string>(weight).fill(name));
const stepsBetweenChecks = 75;

function turnOf(stage: Stage, number: number, dice: Dice): Turn {
  const { ada, bob, eve, conversations } = stage.world;
  const conversation = dice.pick(conversations);
  const [other, tenth] = [dice.pick([bob, eve]), dice.below(10)];
  const author = tenth < 5 ? ada : conversation.peer ?? other;
  return { ...stage, number, dice, conversation, author, onPhone: tenth < 4, text: `text-${number}-x` };
}

async function live(stage: Stage, seed: number, count: number, note: (line: string) => void): Promise<void> {
  const { world, phone } = stage;
  await phone.open();
  await phone.connect();
  await world.createConversations();
  const [dice, check] = [new Dice(seed), new Check(stage, note)];
  for (let number = 1; number <= count && (!check.problems.size || process.env.PARLEY_KEEP_GOING); ++number) {
    const name = dice.pick(weightedNames);
    const turn = turnOf(stage, number, new Dice(dice.below(2 ** 31)));
    const who = turn.onPhone ? "the phone" : turn.author.name;
    note(`step ${number}: ${name}${name in chatSteps || name === "view" ? ` in ${turn.conversation.label}` : ""}`
      + `${name in chatSteps ? ` by ${who}` : ""}${phone.proxy.down ? " (offline)" : ""}`);
    note(`  ${JSON.stringify(await steps[name]!.run(turn) ?? "done")}`);
    if (number % stepsBetweenChecks === 0 || number === count)
      await check.run(number, number % (2 * stepsBetweenChecks) === 0 || number === count);
  }
  if (check.problems.size)
    throw new Error([...check.problems].map(([line, step]) => `after step ${step}, ${line}`).join("\n"));
}

/** Returns a summary. With PARLEY_LOGS, that folder gets a file with the steps and the phone's frames. */
export async function runHistory(adapters: Adapters, seed: number, count: number): Promise<string> {
  const [world, ledger] = [await World.start(), new Ledger()];
  const settings = { shortTokens: seed % 4 !== 0, maxBacklog: seed % 3 === 0 ? 5 : undefined };
  const phone = await Phone.create(world, adapters, settings);
  const notes: { time: number; line: string }[] = [];
  const note = (line: string) => void notes.push({ time: performance.now(), line });
  world.onRecords = (conversation, records) => ledger.read(conversation, records);
  ledger.watch(phone.proxy);
  let passed = false;
  try {
    await live({ world, phone, ledger }, seed, count, note);
    passed = true;
    return `${phone.proxy.frames("< session").length} logins, ${ledger.stored} own messages, `
      + `${ledger.erased.length} erased texts, ${ledger.erasedUsers.length} erased users`;
  } finally {
    if (process.env.PARLEY_LOGS) {
      const frames = phone.proxy.log.map(({ time, link, kind, id, value }) =>
        ({ time, line: `    ${link} ${kind} ${id ?? ""} ${JSON.stringify(value)}` }));
      const text = [...notes, ...frames].sort((a, b) => a.time - b.time).map(x => `${x.line}\n`).join("");
      writeFileSync(`${process.env.PARLEY_LOGS}/oracle-${adapters.library.replace(/.*\//, "")}-${seed}.log`,
        world.conversations.reduce((all, { id, label }) => all.replaceAll(id, label), text));
    }
    await phone.end(passed);
    await world.node.close();
  }
}
