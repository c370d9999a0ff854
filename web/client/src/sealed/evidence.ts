// The records that a node copies for a report (actors/core/room/moderation/evidence.cpp). Moderators can read those
// whose secrets the reporter gives.

import type { Port } from "../device/sealing_contract.js";
import { evidenceContext } from "../limits.js";
import { isSealed } from "../wire/protection.js";
import type { Message, Revision, Said } from "../wire/types.js";

/** The reported messages with their edits, then the records before each. Without seqs, the last records. */
export async function evidenceOf(port: Port, conversation: string, seqs: number[]): Promise<(Said | Revision)[]> {
  const history = async (fields: object) =>
    (await port.request("history", { conversation, back: true, ...fields })).messages as Message[];
  const versions = async (x: Message) => x.type === "message" && x.edited
    ? (await port.request("versions", { conversation, seq: x.seq })).messages as Message[] : [x];
  const pages = await Promise.all(seqs[0]
    ? seqs.map(seq => history({ from: Math.max(1, seq - evidenceContext), to: seq }))
    : [history({ limit: evidenceContext })]);
  const reported = [];
  const before = [];
  for (const x of new Map(pages.flat().map(x => [x.seq, x])).values())
    if (seqs.includes(x.seq))
      reported.push(...await versions(x));
    else
      before.push((await versions(x))[0]);
  return [...new Map([...reported, ...before].filter(isSealed).map(x => [x.seq, x])).values()];
}
