import { h } from "preact";
import { useContext } from "preact/hooks";

import type { Entry, Said, Shown } from "../client.js";
import { isLoneEmoji } from "../emoji/few.js";
import { dialogOnDemand, onDemand } from "../parts/on_demand.js";
import { lacksKey, OpenEncryption } from "../sealed/hooks.js";
import { useSession, type Task } from "../state/session.js";
import { clock, dateAndTime } from "../texts/format.js";
import { errorText, t } from "../texts/index.js";
import { contentText, warningOf } from "../texts/summary.js";
import { Icon } from "../ui/icon.js";
import { openOverlay } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";
import { Annotations } from "./annotations.js";
import { Attachments } from "./attachment.js";
import { CustomMessage, MessageBody } from "./custom.js";
import { changeText, stateIcons, stateOf } from "./delivery.js";
import { filesOf } from "./files.js";
import { mentionedNames } from "./inline.js";
import { PlaceCard } from "./place.js";
import type { ActiveProps } from "./props.js";
import { Quote } from "./quote.js";
import { RichText } from "./rich_text.js";

const Poll = onDemand(async parts => (await parts.additions()).Poll);
const Versions = dialogOnDemand(all => all.Versions);

export function Bubble(props: ActiveProps & { quoted: Shown | undefined; inThread?: boolean }) {
  const { people: { nameOf }, keys } = useSession();
  const { kinds } = useSurface();
  const { message, tabIndex } = props;
  const { location, forwarded, kind, expires } = message;
  const hasFiles = filesOf(message).length > 0;
  const text = hasFiles ? message.text
    : kind ? message.summary ?? t("unknownMessage") : message.text ?? contentText(message, nameOf);
  const draw = kind && Object.hasOwn(kinds, kind) && kinds[kind];
  const mentions = mentionedNames(message);
  const state = stateOf(message);
  const warning = warningOf(message);
  const openEncryption = useContext(OpenEncryption);
  return (
    <div class={message.unreadable ? "bubble unreadable" : isLoneEmoji(message) ? "bubble lone-emoji" : "bubble"}>
      {warning && <small class={`protection ${warning}`}>
        <Icon name={warning === "plain" ? "unlocked" : "alert"} />{t(warning)}
      </small>}
      {forwarded && <small class="forwarded">
        <Icon name="forward" />{forwarded === message.sender ? t("forwarded") : t("forwardedFrom", nameOf(forwarded))}
      </small>}
      {message.reply_to && !(props.inThread && message.reply_to === message.thread) && <Quote {...props} />}
      <MessageBody {...props}>
        {hasFiles && <Attachments message={message} tabIndex={tabIndex} />}
        {draw ? <CustomMessage message={message} draw={draw} />
          : location ? <PlaceCard place={location} tabIndex={tabIndex} />
            : text && <RichText text={text} spans={message.mention_spans} mentions={mentions} tabIndex={tabIndex} />}
        {message.poll && <Poll {...props} />}
        {message.annotations && <Annotations {...props} />}
      </MessageBody>
      {lacksKey(message) && keys.appSecrets === 0
        && <button class="link" tabIndex={tabIndex} onClick={openEncryption}>{t("enterKey")}</button>}
      <small class="meta">
        {message.edited && <button tabIndex={tabIndex} onClick={() => openOverlay(() => <Versions {...props} />)}>
          {t("edited")}
        </button>}
        {expires && <Icon name="timer" label={t("disappearsAt", dateAndTime(expires))} />}
        {message.interrupted && <em>{t("interrupted")}</em>}
        <time aria-hidden="true">{clock(message.time)}</time>
        {state && <span class={`state-${state}`} title={t(`state_${state}`)} aria-hidden="true">
          <Icon name={stateIcons[state]} />
        </span>}
      </small>
    </div>
  );
}

/** An edit, a recall, a reaction or a vote that the node has refused. */
export function RefusedChange({ entry, of }: { entry: Entry; of: Shown }) {
  const { chat } = useSession();
  return (
    <p class="error">
      <span role="alert"><q dir="auto">{changeText(entry, of)}</q> {t("notSent", errorText(entry.refused))}</span>
      <button class="link" onClick={() => chat.drop(entry.key)}>{t("cancel")}</button>
    </p>
  );
}

/** Why a message in the outbox does not go out. */
export function Refusal({ message, begin }: { message: Shown & Said; begin?: (task: Task) => void }) {
  const { chat } = useSession();
  const { key, refused, delayed, progress } = message.waiting!;
  if (begin && progress !== undefined) // The composer shows the state of an upload.
    return null;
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
