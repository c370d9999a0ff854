import { h } from "preact";

import type { Message, Shown } from "../client.js";
import { chatPath } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { preview } from "../texts/summary.js";
import { useLoad } from "../ui/hooks.js";
import { appTakes, useSurface } from "../ui/surface.js";
import { useChanges } from "./changes.js";
import { useUnexpired } from "./expiry.js";
import { firstMedium } from "./files.js";
import type { MessageProps } from "./props.js";
import { Thumbnail } from "./thumbnail.js";

/** The message that `message` answers. It is loaded unless the view has it as `quoted`. */
export function Quote({ conversation, message, quoted, tabIndex }: MessageProps & { quoted: Shown | undefined }) {
  const { chat, people } = useSession();
  const surface = useSurface();
  const { nameOf } = people;
  const seq = message.reply_to!;
  const { value: page, reload } = useLoad(async () => quoted ? undefined
    : chat.request<{ messages: Message[] }>("history",
      { conversation: conversation.id, from: seq, to: seq, shared: true }),
  [!quoted]);
  useChanges(conversation, changed => changed === seq && reload());
  const [loaded] = useUnexpired(page?.messages);
  const original = quoted ?? loaded;
  const folded = original && !conversation.peer && people.isBlocked(original.sender);
  const medium = !folded && firstMedium(original);
  const follow = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey)
      return;
    event.preventDefault();
    if (appTakes({ type: "quote", conversation, seq }))
      return;
    surface.address.go(chatPath(conversation, message.seq), true); // Back then returns to this message.
    surface.navigate(chatPath(conversation, seq));
  };
  return (
    <a class="quote" href={chatPath(conversation, seq)} tabIndex={tabIndex} onClick={follow}>
      <span class="lines">
        <strong dir="auto">{original ? nameOf(original.sender) : "…"}</strong>
        <small dir="auto">
          {folded ? t("folded") : original && preview(original, nameOf, 80) || t("earlierMessage")}
        </small>
      </span>
      {medium && <Thumbnail key={medium.sha256} file={medium} sharp />}
    </a>
  );
}
