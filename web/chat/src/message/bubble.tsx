import { h } from "preact";
import { useContext } from "preact/hooks";

import type { Conversation, Message, Said, Shown } from "../client.js";
import type { Task } from "../composer/composer.js";
import { SealedAttachment } from "../sealed/attachment.js";
import { lacksKey, OpenEncryption } from "../sealed/hooks.js";
import { chatPath } from "../state/route.js";
import { useSession } from "../state/session.js";
import { clock } from "../texts/format.js";
import { errorText, t } from "../texts/index.js";
import { contentText, summary, warningOf } from "../texts/summary.js";
import { useLoad } from "../ui/hooks.js";
import { Icon } from "../ui/icon.js";
import { Attachment } from "./attachment.js";
import { openVersions } from "./dialogs.js";
import { useUnexpired } from "./expiry.js";
import { RichText } from "./rich_text.js";

export interface MessageProps {
  conversation: Conversation;
  message: Shown & Said;
  tabIndex?: number;
}

const stateIcons = { refused: "alert", waiting: "clock", sent: "check", delivered: "checks", read: "checks" } as const;

/** Undefined for the messages of others. */
function stateOf({ waiting, receipt }: Shown): keyof typeof stateIcons | undefined {
  return waiting ? waiting.refused ? "refused" : "waiting" : receipt;
}

/** The small print of a message, for screen readers. */
export function stateText(message: Shown): string {
  const state = stateOf(message);
  const marks = (["edited", "interrupted"] as const).map(mark => mark in message && t(mark));
  return [clock(message.time), ...marks, state && t(`state_${state}`)].filter(Boolean).join(", ");
}

export function Bubble(props: MessageProps & { quoted: Shown | undefined }) {
  const { chat, people: { nameOf } } = useSession();
  const { message, tabIndex } = props;
  const { file, location, forwarded } = message;
  const text = contentText(message, nameOf);
  const state = stateOf(message);
  const warning = warningOf(message);
  const openEncryption = useContext(OpenEncryption);
  return (
    <div class={message.unreadable ? "bubble unreadable" : "bubble"}>
      {warning && <small class={`protection ${warning}`}>
        <Icon name={warning === "plain" ? "unlocked" : "alert"} />{t(warning)}
      </small>}
      {forwarded && <small class="forwarded">
        <Icon name="forward" />{forwarded === message.sender ? t("forwarded") : t("forwardedFrom", nameOf(forwarded))}
      </small>}
      {message.reply_to && <Quote {...props} />}
      {file?.key ? <SealedAttachment key={file.sha256} file={file} tabIndex={tabIndex} />
        : file ? <Attachment file={file} url={file.url && chat.link(file.url)} tabIndex={tabIndex} />
          : location ? <a href={`geo:${location.latitude},${location.longitude}`} tabIndex={tabIndex}>{text}</a>
            : <RichText text={text} mentions={message.mentions} tabIndex={tabIndex} />}
      {lacksKey(message)
        && <button class="link" tabIndex={tabIndex} onClick={openEncryption}>{t("enterKey")}</button>}
      <small class="meta">
        {message.edited && <button tabIndex={tabIndex} onClick={() => openVersions(props)}>{t("edited")}</button>}
        {message.interrupted && <em>{t("interrupted")}</em>}
        <time aria-hidden="true">{clock(message.time)}</time>
        {state && <span class={`state-${state}`} title={t(`state_${state}`)} aria-hidden="true">
          <Icon name={stateIcons[state]} />
        </span>}
      </small>
    </div>
  );
}

function Quote({ conversation, message, quoted, tabIndex }: MessageProps & { quoted: Shown | undefined }) {
  const { chat, people } = useSession();
  const { nameOf } = people;
  const seq = message.reply_to!;
  const { value: page } = useLoad(async () => quoted ? undefined
    : chat.request<{ messages: Message[] }>("history",
      { conversation: conversation.id, from: seq, to: seq, shared: true }),
  [!quoted]);
  const [loaded] = useUnexpired(page?.messages);
  const original = quoted ?? loaded;
  const folded = original && !conversation.peer && people.isBlocked(original.sender);
  return (
    <a class="quote lines" href={`${chatPath(conversation)}/${seq}`} tabIndex={tabIndex}>
      <strong>{original ? nameOf(original.sender) : "…"}</strong>
      <small dir="auto">
        {folded ? t("folded") : original && summary(original, nameOf).slice(0, 80) || t("earlierMessage")}
      </small>
    </a>
  );
}

/** Why a message in the outbox does not go out. */
export function Refusal({ message, begin }: { message: Shown & Said; begin?: (task: Task) => void }) {
  const { chat } = useSession();
  const { key, refused, delayed } = message.waiting!;
  if (!refused && (delayed === "too_fast" || delayed === "identity_changed"))
    return <small role="status">{t(delayed === "too_fast" ? "waitsForTurn" : "waitsForReview")}</small>;
  if (!refused)
    return delayed === "storage_full" ? <p class="error" role="alert">{t("error_storage_full")}</p> : null;
  return (
    <p class="error">
      <span role="alert">{t("notSent", errorText(refused))}</span>
      {begin && message.text
        && <button class="link" onClick={() => begin({ kind: "edit", message })}>{t("edit")}</button>}
      <button class="link" onClick={() => chat.drop(key)}>{t("delete")}</button>
    </p>
  );
}
