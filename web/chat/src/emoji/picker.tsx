import { h } from "preact";
import { useEffect, useState } from "preact/hooks";

import { storage } from "../state/storage.js";
import { t } from "../texts/index.js";
import { SearchBox } from "../ui/controls.js";
import { isTouchScreen, moveFocus, navigateResults } from "../ui/keyboard.js";
import { Popover, type Point } from "../ui/menu.js";
import { openOverlay, useClose } from "../ui/overlays.js";
import { emojiIn, findEmoji, loadEmoji } from "./catalog.js";

const groups = [
  [undefined, "⭐", "common"], [0, "😀", "faces"], [1, "👋", "people"], [3, "🐻", "nature"], [4, "🍔", "food"],
  [5, "🚗", "places"], [6, "⚽", "activities"], [7, "💡", "objects"], [8, "🔣", "symbols"], [9, "🏁", "flags"],
] as const;
const hands = ["✋", "✋🏻", "✋🏼", "✋🏽", "✋🏾", "✋🏿"];
const maxFound = 120;

interface Props {
  at: Point;
  above?: boolean;
  pick: (emoji: string) => void;
}

export function openEmojiPicker(props: Props): void {
  openOverlay(() => <EmojiPicker {...props} />);
}

/** It also offers any emoji that the system's picker puts into the box. */
function EmojiPicker({ at, above, pick }: Props) {
  const close = useClose();
  const [filter, setFilter] = useState("");
  const [group, setGroup] = useState<number>();
  const [tone, setTone] = useState(Number(storage.get("skinTone")));
  useEffect(() => void loadEmoji(), []);
  const found = /\p{Extended_Pictographic}|\p{RI}/u.test(filter) ? [{ emoji: filter.trim(), names: [], tones: [] }]
    : filter.trim() ? findEmoji(filter).slice(0, maxFound) : emojiIn(group);
  const chooseTone = (value: number) => {
    setTone(value);
    storage.set("skinTone", `${value || ""}`);
  };
  const onKeyDown = (event: KeyboardEvent) =>
    (event.target as Element).closest(".emoji-groups, select") ? undefined
      : navigateResults(event, ".emoji-grid button", true);
  return (
    <Popover at={at} above={above} kind="emoji-picker" label={t("emoji")}>
      <div onKeyDown={onKeyDown}>
        <div class="emoji-search">
          <SearchBox label={t("findEmoji")} value={filter} change={setFilter} autofocus={!isTouchScreen()} />
          <select aria-label={t("skinTone")} value={tone} autofocus={isTouchScreen()}
            onChange={event => chooseTone(event.currentTarget.selectedIndex)}>
            {hands.map((hand, index) => <option value={index}>{hand}</option>)}
          </select>
        </div>
        <div class="emoji-groups" onKeyDown={event => moveFocus(event, "button", true)?.click()}>
          {groups.map(([number, sign, name]) =>
            <button key={name} title={t(`emoji_${name}`)} aria-label={t(`emoji_${name}`)}
              aria-pressed={!filter && number === group} tabIndex={number === group ? 0 : -1}
              onClick={() => { setGroup(number); setFilter(""); }}>{sign}</button>)}
        </div>
        <div class="emoji-grid" key={group}>
          {found.map(({ emoji, names, tones }, index) => {
            const shown = tones[tone - 1] ?? emoji;
            return <button key={emoji} title={names[0] && `:${names[0]}:`} tabIndex={index ? -1 : 0}
              onClick={() => { close(); pick(shown); }}>{shown}</button>;
          })}
          {found.length === 0 && <small>{t("nothingFound")}</small>}
        </div>
      </div>
    </Popover>
  );
}
