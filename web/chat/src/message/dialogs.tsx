// More about one message: its earlier versions, its neighbours, and its readers.

import { h } from "preact";

import type { Chat, Conversation, Message } from "../client.js";
import { PersonRow } from "../people/avatar.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { openOverlay } from "../ui/overlays.js";
import type { MessageProps } from "./bubble.js";
import { RichText } from "./rich_text.js";

const contextBefore = 4;
const contextAfter = 12;

export function openVersions({ conversation, message }: MessageProps): void {
  openOverlay(() =>
    <Excerpt title={t("versions")} current={message.edited} load={() => conversation.versions(message.seq)} />);
}

export function openContext({ id }: Conversation, seq: number): void {
  const range = { conversation: id, from: Math.max(1, seq - contextBefore), to: seq + contextAfter };
  openOverlay(() => <Excerpt title={t("earlierMessage")} current={seq} load={async chat =>
    (await chat.pages<Message>("history", "messages", range)).filter(message => message.type === "message")} />);
}

function Excerpt({ title, current, load }:
  { title: string; current?: number; load: (chat: Chat) => Promise<Message[]> }) {
  const { chat, people: { nameOf } } = useSession();
  const { value: messages, error } = useLoad(() => load(chat));
  return (
    <Dialog title={title}>
      <ErrorLine error={messages?.length === 0 ? { code: "unknown_message" } : error} />
      <ol class="stack">
        {messages?.map(message => <li key={message.seq} class="version" aria-current={message.seq === current}>
          <small>{nameOf(message.sender)} · {dateAndTime(message.time)}</small>
          <RichText text={summary(message, nameOf)} />
        </li>)}
      </ol>
    </Dialog>
  );
}

export function Readers({ conversation, message }: MessageProps) {
  const { value, error } = useLoad(() => conversation.readers(message.seq));
  return (
    <Dialog title={t("readers")}>
      <ErrorLine error={error} />
      <p role="status">{value && t("readCount", value.read, value.members, value.delivered)}</p>
      <LongList items={value?.readers ?? []} row={name => <PersonRow key={name} user={name} />} />
    </Dialog>
  );
}
