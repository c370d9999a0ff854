// What large_group.ts runs in the page.

import { type Bytes, randomBytes } from "../../src/sealed/mls/bytes.js";
import * as group from "../../src/sealed/mls/group.js";
import { link, makeCopy, newRecoveryKey } from "../../src/sealed/mls/identity.js";
import { pause } from "../../src/sealed/mls/pace.js";
import { checkPackage, makePackage } from "../../src/sealed/mls/packages.js";

const people = 50;
const devicesEach = 5;

const results: Record<string, { "total ms": number; "longest block ms": number }> = {};

/** The longest block is the longest time between two turns of a timer. */
async function timed<T>(name: string, work: () => Promise<T>): Promise<T> {
  const start = performance.now();
  let [last, longest] = [start, 0];
  const look = () => longest = Math.max(longest, -last + (last = performance.now()));
  const timer = setInterval(look);
  const result = await work();
  look();
  clearInterval(timer);
  results[name] = { "total ms": Math.round(last - start), "longest block ms": Math.round(longest) };
  return result;
}

export async function begin() {
  const conversation = randomBytes(16);
  const all = [];
  for (let i = 0; i < people; ++i)
    for (let k = 0, user = randomBytes(16), key = newRecoveryKey(); k < devicesEach; ++k) {
      const { device, owner } = link(user, key);
      all.push({ device, owner, own: await makePackage(device, Date.now()) });
    }
  const [founder, joiner, leaver] = [all[0]!, all[1]!, all.at(-1)!];
  const add: Bytes[] = all.slice(1).map(x => x.own.encoded);
  const owners = all.filter((_, i) => i % devicesEach === 0).map(x => x.owner);
  const begun = await timed("begin", async () => {
    for (const x of add)
      await checkPackage(x, Date.now());
    const made = await group.commit(await group.found(founder.device, conversation), { remove: [], add });
    const epochKey = group.epochKey(made.group);
    for (const { history } of owners)
      await pause().then(() => makeCopy(history, conversation, epochKey));
    return made;
  });
  const { commit } = await timed("remove", () => group.commit(begun.group, { remove: [leaver.device.key], add: [] }));
  return { conversation, joiner, welcome: begun.welcome, commit, results };
}

/** For a second copy of this module, which has verified no signature yet. */
export async function follow(begun: Awaited<ReturnType<typeof begin>>): Promise<typeof results> {
  const { conversation, joiner, welcome, commit } = begun;
  const joined = await timed("join", () => group.join(joiner.device, [joiner.own], conversation, welcome));
  await timed("apply", () => group.apply(joined, commit));
  return { ...begun.results, ...results };
}
