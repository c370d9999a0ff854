// The pictures and files of a conversation. Each leads to its message.

import { Fragment, h } from "preact";
import { useRef, useState } from "preact/hooks";

import type { Chat, Conversation, FoundPage, HistoryPage, Message } from "../client.js";
import { useChanges } from "../message/changes.js";
import { useUnexpired } from "../message/expiry.js";
import { filesOf, isMedium } from "../message/files.js";
import { Thumbnail } from "../message/thumbnail.js";
import type { PanelProps } from "../parts/contract.js";
import { inPlainOrder } from "../people/names.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { shortTime, sizeOfFile } from "../texts/format.js";
import { warningOf } from "../texts/summary.js";
import { Empty, More, Tabs } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { coversMessages, SidePanel } from "../ui/side_panel.js";
import { t } from "./texts.js";

type Kind = "pictures" | "others";

const sealedPageRecords = 100;

export function FilesPanel({ conversation, close }: PanelProps) {
  const box = useRef<HTMLDivElement>(null);
  return (
    <SidePanel kind="files" title={t("picturesAndFiles")} close={close}>
      <div class="scroller" ref={box}>
        <SharedMedia conversation={conversation} close={() => coversMessages(box.current!) && close()} />
      </div>
    </SidePanel>
  );
}

/** `close` is called before the chat goes to a message. */
export function SharedMedia(props: PanelProps) {
  return (
    <Tabs panels={{ pictures: <Files {...props} kind="pictures" />, files: <Files {...props} kind="others" /> }} />
  );
}

/** The node cannot list the files of a sealed conversation, so the device looks through a page of its history. */
async function loadPage(chat: Chat, conversation: Conversation, kind: Kind,
  before: number): Promise<FoundPage<number>> {
  if (!conversation.sealed)
    return conversation.files({ files: kind, before, with: ["people"] });
  const { messages, more } = await chat.request<HistoryPage>("history",
    { conversation: conversation.id, to: before && before - 1, back: true, limit: sealedPageRecords, shared: true });
  return { messages: [...messages].reverse(), next: more ? messages[0]?.seq : undefined };
}

function Files({ conversation, close, kind }: PanelProps & { kind: Kind }) {
  const { chat, people } = useSession();
  const [{ before, earlier }, setPage] = useState({ before: 0, earlier: [] as Message[] });
  const [gone, setGone] = useState<number[]>([]);
  useChanges(conversation, (seq, isGone) => isGone && setGone(others => [...others, seq]),
    () => setPage({ before: 0, earlier: [] }));
  const { value, error } = useLoad(async () => {
    const { messages, next } = await loadPage(chat, conversation, kind, before);
    return { messages: [...earlier, ...messages], next };
  }, [before, earlier]);
  const items = useUnexpired(value?.messages ?? earlier).filter(message => message.type === "message")
    .filter(({ seq, sender }) => !gone.includes(seq) && (conversation.peer ?? !people.isBlocked(sender)))
    .flatMap(message => filesOf(message).map((file, at) => ({ message, file, key: `${message.seq} ${at}` })))
    .filter(({ file }) => isMedium(file) === (kind === "pictures"));
  const show = (seq: number) => {
    close();
    openChat(conversation, seq);
  };
  const more = () => setPage({ before: value!.next!, earlier: value!.messages });
  return <>
    <ul class={kind === "pictures" ? "tiles" : "rows"}>
      {items.map(({ message, file, key }) => {
        const { seq, sender, time } = message;
        const warning = warningOf(message);
        const facts = [warning && t(warning), sizeOfFile(file), people.nameOf(sender), shortTime(time)];
        return <li key={key}>
          {kind === "pictures" ? <button aria-label={inPlainOrder(file.name)} onClick={() => show(seq)}>
            <Thumbnail file={file} sharp />
          </button> : <button class="row" onClick={() => show(seq)}>
            <span class="lines">
              <strong dir="auto">{inPlainOrder(file.name)}</strong>
              <small>{facts.filter(Boolean).map((fact, at) => <>{at > 0 && " · "}<bdi>{fact}</bdi></>)}</small>
            </span>
          </button>}
        </li>;
      })}
    </ul>
    <ErrorLine error={error} />
    {!value?.next ? value && items.length === 0 && <Empty text={t("nothingFound")} />
      : conversation.sealed ? <button class="link" onClick={more}>{t("searchEarlierMessages")}</button>
        : <More count={value.next} load={more} />}
  </>;
}
