import { Fragment, h } from "preact";

import type { Conversation, GrowingText } from "../client.js";
import { focusComposer } from "../composer/focus.js";
import { RichText } from "../message/rich_text.js";
import { Author } from "../message/row.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Button } from "../ui/controls.js";
import { useStore } from "../ui/hooks.js";
import { attempt } from "../ui/overlays.js";
import { Replaceable } from "../ui/replaceable.js";
import { useSurface } from "../ui/surface.js";

/** Messages that grow, at the end of the timeline. No live region has them: the stored message is announced, once. */
export function GrowingRows({ conversation, writable }: { conversation: Conversation; writable: boolean }) {
  const { chat, people, state } = useSession();
  const inBubbles = useSurface().messageStyle === "bubbles";
  useStore(state.growing);
  const shown = state.growingIn(conversation);
  const stop = (item: GrowingText) => {
    attempt(state.growing.stop(item));
    focusComposer(); // The button goes.
  };
  return <>{shown.map(({ key, sender, text, stoppable }, at) => (
    <li key={key} class={`message growing${inBubbles && sender === chat.user ? " own" : ""}`}
      aria-label={t("typing", 1, people.nameOf(sender))}>
      <Replaceable part="growingMessage" data={() => ({
        conversation, user: sender, author: people.nameOf(sender), text,
        stop: stoppable && writable ? () => stop(shown[at]!) : undefined,
      })}>
        {(!inBubbles || (sender !== chat.user && !conversation.peer)) && <Author user={sender} />}
        <div class="bubble-line"><div class="bubble"><RichText text={text} tabIndex={-1} whole /></div></div>
        {stoppable && writable && <Button label={t("stopGrowing")} action={() => stop(shown[at]!)} />}
      </Replaceable>
    </li>
  ))}</>;
}
