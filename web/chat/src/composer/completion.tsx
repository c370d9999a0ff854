// Completes @member and :emoji before the caret.

import { Fragment, h, type ComponentChild } from "preact";
import { useId, useLayoutEffect, useState } from "preact/hooks";

import { maxSuggestions, type Composer } from "../client.js";
import { findEmoji, loadEmoji } from "../emoji/catalog.js";
import { Avatar } from "../people/avatar.js";
import { handleOf } from "../people/names.js";
import { inBackground } from "../state/background.js";
import { useSession, type Session } from "../state/session.js";
import { t } from "../texts/index.js";
import { Icon } from "../ui/icon.js";

type Suggestion = [text: string, row: ComponentChild, user?: string];

function suggest({ people }: Session, composer: Composer, word: string): Suggestion[] {
  const filter = word.slice(1).toLowerCase();
  if (word.startsWith(":"))
    return findEmoji(filter).slice(0, maxSuggestions)
      .map(({ emoji, names }) => [emoji, `${emoji} :${names.find(name => name.startsWith(filter)) ?? names[0]}:`]);
  return composer.suggestions.map(({ text, user }) => [text, user
    ? <><Avatar user={user} />{people.nameOf(user)} <small>{handleOf(user)}</small></>
    : <><Icon name="announce" /><bdi>{text}</bdi> <small>{t("mentionAllHint")}</small></>, user]);
}

/** An app's own box may write the same draft, so only a `box` with the focus gets suggestions. */
export function useCompletion(composer: Composer, box: Element | null,
  insert: (text: string, replaced: number) => void) {
  const session = useSession();
  const id = useId();
  const beforeCaret = composer.text.slice(0, composer.draft.caret).slice(-80);
  const word = /(?<![\w/:]):([a-z+-][\w-]+|\p{sc=Han}+)$/u.exec(beforeCaret)?.[0] ?? composer.mentionWord;
  const [active, setActive] = useState(0);
  const [dismissed, setDismissed] = useState(false);
  useLayoutEffect(() => {
    setActive(word.startsWith(":") ? -1 : 0); // "status :ok" and Enter sends those words.
    setDismissed(false);
    if (word.startsWith(":"))
      inBackground(loadEmoji());
  }, [word]);

  const hasFocus = (box?.getRootNode() as Document | undefined)?.activeElement === box;
  const options = word && hasFocus && !dismissed ? suggest(session, composer, word) : [];
  const count = options.length;
  if (count === 0)
    return {};
  const accept = (at = Math.max(active, 0)) => {
    const [text, , user] = options[at % count]!;
    insert(`${text} `, word.length);
    composer.noteCompleted({ text, user });
  };
  const dismiss = () => setDismissed(true);
  return {
    keys: {
      ArrowDown: () => setActive((active + 1) % count),
      ArrowUp: () => setActive((Math.max(active, 0) + count - 1) % count),
      Tab: accept, Escape: dismiss, ...active >= 0 && { Enter: accept },
    },
    inputProps: {
      "aria-controls": id, "aria-activedescendant": active >= 0 ? `${id}-${active}` : undefined,
      // The suggestions are for the place where the caret was.
      onClick: dismiss, onBlur: dismiss,
      onKeyUp: ({ key }: KeyboardEvent) => /Left|Right|Home|End/.test(key) && dismiss(),
    },
    list: (
      <ul id={id} class="suggestions" role="listbox" aria-label={t("suggestions")}
        onMouseDown={event => event.preventDefault()}>
        {options.map(([, row], at) =>
          <li id={`${id}-${at}`} role="option" aria-selected={at === active} onClick={() => accept(at)}>
            {row}
          </li>)}
      </ul>
    ),
  };
}
