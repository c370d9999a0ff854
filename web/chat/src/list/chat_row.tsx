import { Fragment, h } from "preact";

import { isMuted, type Conversation } from "../client.js";
import { Thumbnail } from "../message/thumbnail.js";
import { ChatAvatar } from "../people/avatar.js";
import { chatPath } from "../state/route.js";
import { useSession } from "../state/session.js";
import { numeral, shortTime } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Icon } from "../ui/icon.js";
import { contextMenu, openMenu } from "../ui/menu.js";
import { chatItems } from "./chat_menu.js";
import { lastLine, previewLength } from "./last_line.js";
import { RowContent } from "./row_content.js";
import { Ticks } from "./ticks.js";

export function ChatRow({ conversation, isOpen, isTabStop }:
  { conversation: Conversation; isOpen: boolean; isTabStop: boolean }) {
  const session = useSession();
  const { pinned, unread, unread_from, thread_mentions = 0 } = conversation.info!;
  const mentions = conversation.info!.mentions + thread_mentions;
  const { latest: last, sortTime } = conversation;
  const isOwn = last?.type === "message" && last.sender === session.chat.user && last.seq > 0;
  const { by = "", text, medium } = lastLine(session, conversation);
  const muted = isMuted(conversation.info);
  const draft = isOpen ? "" : session.drafts.get(conversation.id).trim().slice(0, previewLength);
  return (
    <li>
      <a class="row" href={chatPath(conversation)} aria-current={isOpen} tabIndex={isTabStop ? 0 : -1}
        {...contextMenu(at => openMenu(at, () => chatItems(at, session, conversation), { conversation }))}>
        <RowContent conversation={conversation} selected={isOpen} preview={by + text}>
          <ChatAvatar conversation={conversation} />
          <div class="lines">
            <div>
              <strong dir="auto">{session.titleOf(conversation)}</strong>
              {conversation.sealed && <Icon name="lock" label={t("encrypted")} />}
              {muted && <Icon name="mute" label={t("muted")} />}
              {pinned && <Icon name="pin" label={t("pinned")} />}
              {isOwn && !draft && <Ticks conversation={conversation} seq={last.seq} />}
              {sortTime > 0 && <time>{shortTime(sortTime)}</time>}
            </div>
            <div>
              <small class="last-line">
                {draft ? <><em>{t("draft")} </em><bdi>{draft}</bdi></> : <>
                  {by && <span class="by">{by}</span>}
                  {medium && <Thumbnail file={medium} />}
                  <span dir="auto">{text}</span>
                </>}
              </small>
              {mentions > 0 && <b class="badge mentions" role="img" aria-label={t("mentionCount", mentions)}>@</b>}
              {unread > 0 && <b class={muted ? "badge muted" : "badge"} role="img"
                aria-label={t("unreadCount", unread)}>
                {unread > 999 ? `${numeral(999)}+` : numeral(unread)}
              </b>}
              {unread === 0 && Boolean(unread_from)
                && <b class="badge dot" role="img" aria-label={t("markedUnread")} />}
            </div>
          </div>
        </RowContent>
      </a>
    </li>
  );
}
