import { h } from "preact";
import { useState } from "preact/hooks";

import { emojiByName, findEmoji } from "../composer/emoji.js";
import { errorCode, t } from "../texts/index.js";
import { Button, SearchBox } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { navigateResults } from "../ui/keyboard.js";
import { attempt, useClose } from "../ui/overlays.js";
import type { MessageProps } from "./bubble.js";

export function toggleReaction({ conversation, message: { seq, reacted } }: MessageProps, reaction: string): void {
  const remove = () => conversation.unreact(seq, reaction);
  attempt(reacted?.includes(reaction) ? remove() : conversation.react(seq, reaction).catch((error: unknown) => {
    if (errorCode(error) !== "unchanged") // The user's earlier reaction need not be in the view.
      throw error;
    return remove();
  }));
}

export function Reactions(props: MessageProps) {
  const { reactions = {}, reacted = [] } = props.message;
  return (
    <div class="reactions">
      {Object.entries(reactions).map(([reaction, count]) =>
        <button key={reaction} tabIndex={props.tabIndex} aria-pressed={reacted.includes(reaction)}
          onClick={() => toggleReaction(props, reaction)}>{emojiByName.get(reaction) ?? reaction} {count}</button>)}
    </div>
  );
}

/** For admins. A click removes the latest reaction of its kind. */
export function ReactionRemover({ conversation, message: { seq, reactions = {} } }: MessageProps) {
  const close = useClose();
  return (
    <Dialog title={t("removeReaction")}>
      <div class="buttons">
        {Object.keys(reactions).map(reaction => <Button key={reaction} label={emojiByName.get(reaction) ?? reaction}
          action={() => attempt(conversation.recallReaction(seq, reaction).then(close))} />)}
      </div>
    </Dialog>
  );
}

/** Offers the emoji that have a name, and any that the system's picker puts into the box. */
export function EmojiPicker({ pick }: { pick: (emoji: string) => void }) {
  const close = useClose();
  const [filter, setFilter] = useState("");
  const found = /\p{Extended_Pictographic}|\p{RI}/u.test(filter) ? [["", filter.trim()] as const] : findEmoji(filter);
  return (
    <Dialog title={t("emoji")}>
      <div class="stack picker" onKeyDown={event => navigateResults(event, "button", true)}>
        <SearchBox label={t("findEmoji")} value={filter} change={setFilter} autofocus />
        <div class="emoji-grid">
          {found.map(([name, emoji], at) => <button key={name} title={name && `:${name}:`} tabIndex={at ? -1 : 0}
            onClick={() => { close(); pick(emoji); }}>{emoji}</button>)}
        </div>
      </div>
    </Dialog>
  );
}
