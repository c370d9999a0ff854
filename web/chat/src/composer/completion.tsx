// Completes @member and :emoji before the caret.

import { Fragment, h, type ComponentChild } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import { Avatar } from "../people/avatar.js";
import { inBackground } from "../state/background.js";
import type { Room } from "../state/room.js";
import { useSession, type Session } from "../state/session.js";
import { t } from "../texts/index.js";
import { matches } from "../ui/controls.js";
import { findEmoji } from "./emoji.js";

const maxSuggestions = 6;
const maxMentions = 32;

function memberNames({ conversation: { peer }, members }: Room): string[] {
  return peer ? [peer] : members.map(member => member.name);
}

/** While the members are not all loaded, every name counts. The node ignores those that are no members. */
export function mentionsIn(text: string, room: Room): string[] {
  const members = memberNames(room);
  const isComplete = members.length >= (room.details?.total ?? 1);
  const names = text.toLowerCase().match(/(?<=(?<![\w/])@)[\w.-]{0,63}\w/g) ?? [];
  return [...new Set(names)].filter(name => !isComplete || members.includes(name)).slice(0, maxMentions);
}

function suggest({ chat, people }: Session, room: Room, word: string): [text: string, row: ComponentChild][] {
  const filter = word.slice(1).toLowerCase();
  if (word.startsWith(":"))
    return findEmoji(filter).slice(0, maxSuggestions).map(([name, emoji]) => [emoji, `${emoji} :${name}:`]);
  return memberNames(room).filter(name => name !== chat.user && matches(filter, name, people.cachedName(name)))
    .sort((a, b) => Number(b.startsWith(filter)) - Number(a.startsWith(filter)) || a.localeCompare(b))
    .slice(0, maxSuggestions)
    .map(name => [`@${name}`, <><Avatar user={name} />{people.nameOf(name)} <small>@{name}</small></>]);
}

export function useCompletion(room: Room, beforeCaret: string, insert: (text: string, replaced: number) => void) {
  const session = useSession();
  const word = /(?<![\w/:])(@[\p{L}\w.-]*|:[a-z+-]\w+)$/u.exec(beforeCaret)?.[0] ?? "";
  const [active, setActive] = useState(0);
  const [dismissed, setDismissed] = useState(false);
  useLayoutEffect(() => {
    setActive(0);
    setDismissed(false);
    if (word.startsWith("@"))
      inBackground(room.loadAllMembers());
  }, [word]);

  const options = word && !dismissed ? suggest(session, room, word) : [];
  const count = options.length;
  if (count === 0)
    return {};
  const accept = (at = active) => insert(`${options[at % count]![0]} `, word.length);
  const dismiss = () => setDismissed(true);
  return {
    keys: {
      ArrowDown: () => setActive((active + 1) % count),
      ArrowUp: () => setActive((active + count - 1) % count),
      Enter: accept, Tab: accept, Escape: dismiss,
    },
    inputProps: {
      "aria-controls": "suggestions", "aria-activedescendant": `suggestion-${active}`,
      // The suggestions are for the place where the caret was.
      onClick: dismiss, onBlur: dismiss,
      onKeyUp: ({ key }: KeyboardEvent) => /Left|Right|Home|End/.test(key) && dismiss(),
    },
    list: (
      <ul id="suggestions" role="listbox" aria-label={t("suggestions")} onMouseDown={event => event.preventDefault()}>
        {options.map(([, row], at) =>
          <li id={`suggestion-${at}`} role="option" aria-selected={at === active} onClick={() => accept(at)}>
            {row}
          </li>)}
      </ul>
    ),
  };
}
