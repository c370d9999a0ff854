import { h } from "preact";

import { t } from "../account/texts.js";
import type { Conversation } from "../client.js";
import { ChatPicker } from "../list/chat_picker.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import type { enPage } from "../texts/en_page.js";
import { Dialog } from "../ui/dialog.js";
import { useWindowEvent } from "../ui/hooks.js";
import { isComposing, isTyping } from "../ui/keyboard.js";
import { openOverlay } from "../ui/overlays.js";

/** The keys that work everywhere outside dialogs. */
export function useShortcuts(open: Conversation | undefined): void {
  const { list } = useSession();
  const step = (by: number) => {
    const rows = list.rows();
    const next = rows[open ? rows.indexOf(open) + by : 0];
    if (next)
      openChat(next);
  };
  useWindowEvent("keydown", event => {
    const { key, altKey } = event;
    const control = event.ctrlKey || event.metaKey;
    if (isComposing(event))
      return;
    if (control && key === "k")
      openOverlay(() => <ChatPicker title={t("jumpToChat")} pick={openChat} />);
    else if (altKey && (key === "ArrowDown" || key === "ArrowUp"))
      step(key === "ArrowDown" ? 1 : -1);
    else if ((key === "?" && !isTyping(event)) || (control && key === "/"))
      openOverlay(() => <ShortcutHelp />);
    else
      return;
    event.preventDefault();
  });
}

const shortcuts: [keyof typeof enPage | "send", ...keys: string[]][] = [
  ["jumpToChat", "Ctrl+K"],
  ["keyChats", "Alt+↑", "Alt+↓"],
  ["send", "Enter"],
  ["keyNewLine", "Shift+Enter"],
  ["keyFormat", "Ctrl+B", "Ctrl+I", "Ctrl+E"],
  ["keyEditLast", "↑"],
  ["keyComplete", "@", ":"],
  ["keyToMessages", "Shift+Tab"],
  ["keyMessages", "↑", "↓"],
  ["keyActions", "Enter"],
  ["keyClose", "Esc"],
  ["shortcuts", "?", "Ctrl+/"],
];

export function ShortcutHelp() {
  return (
    <Dialog title={t("shortcuts")}>
      <dl class="shortcuts">
        {shortcuts.map(([text, ...keys]) => <div key={text}>
          <dt>{t(text)}</dt>
          <dd>{keys.map(key => <kbd key={key} dir="ltr">{key}</kbd>)}</dd>
        </div>)}
      </dl>
    </Dialog>
  );
}
