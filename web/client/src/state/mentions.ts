// Finds the mentions in a text that is being written. The box has plain text, in which a mention is an @ and a name.

import { fromParts, textParts, type Content, type TextPart } from "../index.js";
import { isDerived } from "./names.js";
import type { People } from "./people.js";
import type { Room } from "./room.js";

/** The members whom the user has picked in a box, in order, with their places in `text`. */
export interface Chosen {
  text: string;
  mentions: (TextPart & { at: number })[];
}

/** A mention as it would stand in the box. That of all members has no `user`. */
export type Suggestion = TextPart;

export interface MentionRules {
  /** For texts with marks, whose code and links mention nobody. */
  markup?: { withoutHidden(parts: TextPart[]): TextPart[]; prose(text: string): string };
  /** Whether this device has no keys and gets none by itself. By default: the chat lacks `sealing`. */
  cannotSeal?: () => boolean;
}

export const maxSuggestions = 6;
const maxMentions = 32;

function memberNames({ conversation: { peer }, members, found }: Room): string[] {
  return peer ? [peer] : [...new Set([...members, ...found].map(member => member.name))];
}

/** `filter` is in lower case. A derived name means nothing to people, so its letters find nobody. */
export function suggestMentions(filter: string, room: Room, people: People): Suggestion[] {
  const fits = (user: string) => [user, people.cachedName(user)]
    .some(name => (isDerived(name) ? "" : name).toLowerCase().includes(filter));
  const members = memberNames(room).filter(user => user !== room.chat.user && fits(user))
    .sort((a, b) => Number(b.startsWith(filter)) - Number(a.startsWith(filter)) || a.localeCompare(b))
    .slice(0, maxSuggestions).map(user => ({ text: `@${people.publicName(user)}`, user }));
  return room.may("mention_all") && "all".startsWith(filter) ? [...members, { text: "@all" }] : members;
}

/** Returns a message for the box. A derived name that an older client wrote gives way to the user's. */
export function chosenIn(message: Pick<Content, "text" | "mention_spans">, people: People): Chosen {
  const result: Chosen = { text: "", mentions: [] };
  for (const { text: written, user } of textParts(message)) {
    const text = user && isDerived(written.slice(1)) ? `@${people.publicName(user)}` : written;
    if (user)
      result.mentions.push({ text, user, at: result.text.length });
    result.text += text;
  }
  return result;
}

/** Keeps the mentions that a change has not touched. The change ends at `caret`, which tells equal names apart. */
export function afterChange({ text: before, mentions }: Chosen, text: string, caret: number): Chosen {
  let [start, kept] = [0, 0];
  while (kept < Math.min(text.length - caret, before.length) && before.at(-1 - kept) === text.at(-1 - kept))
    ++kept;
  while (start < Math.min(before.length, text.length) - kept && before[start] === text[start])
    ++start;
  return { text, mentions: mentions.flatMap(x => x.at + x.text.length <= start ? x
    : x.at >= before.length - kept ? { ...x, at: x.at + text.length - before.length } : []) };
}

export const withMention = ({ text, mentions }: Chosen, mention: TextPart, at: number): Chosen =>
  ({ text, mentions: [...mentions, { ...mention, at }].sort((a, b) => a.at - b.at) });

/** `chosen` has the mentions that the user has picked, in order. They tell members with one name apart. */
function partsOf(text: string, chosen: TextPart[], members: string[], people: People): TextPart[] {
  const known = [...chosen, ...members.flatMap(user =>
    [...new Set([user, people.publicName(user)])].map(name => ({ text: `@${name}`, user })))];
  const unused = [...chosen];
  const parts: TextPart[] = [];
  let from = 0;
  for (const { index = 0 } of text.matchAll(/(?<![\w/])@/g)) {
    const fitting = known.filter(({ text: name }) =>
      text.slice(index, index + name.length).toLowerCase() === name.toLowerCase()
      && !/^(?:[.-]*\w|(?=\p{L})[\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}])/u.test(text.slice(index + name.length)));
    const length = Math.max(0, ...fitting.map(x => x.text.length));
    const longest = fitting.filter(x => x.text.length === length);
    const written = text.slice(index, index + length);
    const found = longest.find(x => unused.includes(x)) ?? longest.find(x => chosen.includes(x))
      ?? longest.find(x => `@${x.user}` === written.toLowerCase()) ?? (longest.length === 1 ? longest[0] : undefined);
    if (!found || index < from || parts.length >= 2 * maxMentions || written === "@all")
      continue;
    if (unused.includes(found))
      unused.splice(unused.indexOf(found), 1);
    parts.push({ text: text.slice(from, index) }, { text: written, user: found.user });
    from = index + length;
  }
  return [...parts, { text: text.slice(from) }];
}

/**
 * Returns the words that may name a member who is not loaded. The node ignores those of no member, but it sees them,
 * also in a sealed room. A room may have been sealed while the page was offline, so a device with keys then takes only
 * the names of those who have written there.
 */
function guessed(words: string[], { conversation, details }: Room, cannotSeal: boolean): string[] {
  if (!conversation.sealed && (details ?? cannotSeal))
    return words;
  const shown = conversation.views().flatMap(view => view.get());
  return words.filter(word => shown.some(message => message.sender === word));
}

export function mentionsIn(text: string, chosen: TextPart[], room: Room, people: People, rules: MentionRules):
  Pick<Content, "mentions" | "mention_spans" | "mention_all"> {
  const members = memberNames(room);
  const { markup, cannotSeal = () => !room.chat.sealing } = rules;
  const written = partsOf(text, chosen, members, people);
  const parts = markup?.withoutHidden(written) ?? written;
  const unclaimed = parts.map(part => part.user ? " " : part.text).join("");
  const rest = markup?.prose(unclaimed) ?? unclaimed;
  const others: string[] = rest.toLowerCase().match(/(?<=(?<![\w/])@)[\w.-]{0,63}\w/g) ?? [];
  const isComplete = !!room.conversation.peer || room.members.length >= (room.details?.total ?? 1);
  const users = [...parts.flatMap(({ user }) => user ?? []), ...isComplete ? [] : guessed(others, room, cannotSeal())];
  return {
    mentions: [...new Set(users)].slice(0, maxMentions),
    mention_spans: fromParts(parts).mention_spans,
    ...room.may("mention_all") && others.includes("all") && { mention_all: true },
  };
}
