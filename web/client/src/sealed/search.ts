// Searches a sealed conversation on the device: reads its history backwards, opens the messages, and compares them.
// It keeps no index, so edited, recalled, hidden and expired messages need no care.

import type { Port } from "../device/sealing_contract.js";
import { maxFound, maxSearchBytes, searchedRecords } from "../limits.js";
import { ParleyError } from "../wire/errors.js";
import { normalize } from "../wire/ids.js";
import type { Answers } from "../wire/json.js";
import { marked } from "../wire/protection.js";
import type { Message, Profile, Requests, Said } from "../wire/types.js";
import type { SealedConversation } from "./sealed_conversation.js";
import { matcherOf } from "./search_words.js";

/** The text that a node would index (actors/core/room/timeline/search_index.cpp). */
const searchedText = ({ text, file, attachments = [] }: Said): string =>
  [text, ...(file ? [file] : attachments).map(x => x.name)].join("\n");

/** Throws what a node would answer. */
function checkedMatcher({ text, prefix, before = 0, limit = 0 }: Requests["search"]): (text: string) => boolean {
  if (typeof text !== "string" || ![before, limit].every(x => Number.isSafeInteger(x) && x >= 0))
    throw new ParleyError("malformed",
      "a search needs a text, and whole numbers of at least 0 as 'before' and 'limit'");
  if (new TextEncoder().encode(text).length > maxSearchBytes)
    throw new ParleyError("too_large", `at most ${maxSearchBytes} bytes to search for`);
  const matches = matcherOf(text, !!prefix);
  if (!matches)
    throw new ParleyError("bad_text", "'text' has no word to search for");
  return matches;
}

/** Videos count as pictures, as on a node. */
function passesFilters(x: Said, { sender, files = "none" }: Requests["search"]): boolean {
  const kinds = (x.file ? [x.file] : x.attachments ?? []).map(y => /^(image|video)\//.test(y.type));
  return (!sender || normalize(sender) === x.sender)
    && (files === "none" || kinds.some(isPicture => files === "any" || isPicture === (files === "pictures")));
}

/** The record as it is shown, if it has the words. */
async function hitOf(record: Said, matches: (text: string) => boolean, reader: SealedConversation):
  Promise<Said | undefined> {
  if (!record.sealed)
    return matches(searchedText(record)) ? marked(record, true) : undefined;
  const message = matches(searchedText(await reader.read(record, false))) ? await reader.read(record) : undefined;
  return message?.unreadable ? undefined : message;
}

/** It finds the messages that this device can read, and those from before the sealing. */
export async function searchHistory(port: Port, conversation: string, request: Requests["search"],
  reader: SealedConversation): Promise<Answers["search"]> {
  const matches = checkedMatcher(request);
  const limit = Math.min(request.limit || maxFound, maxFound);
  const messages: Said[] = [];
  const people = new Map<string, Profile>();
  let next = request.before ?? 0;
  let left = searchedRecords;
  do {
    const page = await port.request("history",
      { conversation, back: true, to: next && next - 1, limit: left, with: request.with });
    const records = (page.messages as Message[]).filter(x => !next || x.seq < next).sort((a, b) => b.seq - a.seq);
    const foundBefore = messages.length;
    for (const record of records) {
      const hit = record.type === "message" && await hitOf({ ...record, conversation }, matches, reader);
      if (hit && passesFilters(hit, request))
        messages.push(hit);
      next = record.seq;
      if (messages.length === limit)
        break;
    }
    if (messages.length > foundBefore)
      page.people?.forEach(x => people.set(x.name, x));
    if (!records[0] || (!page.more && next === records.at(-1)!.seq))
      next = 0;
    left -= records.length;
  } while (next && left > 0 && messages.length < limit);
  return { conversation, messages, ...next && { next }, ...people.size && { people: [...people.values()] } };
}
