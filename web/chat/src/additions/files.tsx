// The pictures and files of a conversation. Each leads to its message.

import { Fragment, h } from "preact";
import { useRef, useState } from "preact/hooks";

import type { FileRef, Message } from "../client.js";
import { filesOf } from "../message/attachment.js";
import { useUnexpired } from "../message/expiry.js";
import type { PanelProps } from "../parts/contract.js";
import { inPlainOrder } from "../people/names.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { shortTime, sizeOfFile } from "../texts/format.js";
import { Empty, More, Tabs } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { Icon } from "../ui/icon.js";
import { isPicture } from "../ui/pictures.js";
import { coversMessages, SidePanel } from "../ui/side_panel.js";
import { t } from "./texts.js";

const isMedium = ({ type }: FileRef) => /^(image|video)\//.test(type);

export function FilesPanel(props: PanelProps) {
  return (
    <SidePanel kind="files" title={t("picturesAndFiles")} close={props.close}>
      <div class="scroller">
        <Tabs panels={{ pictures: <Files {...props} kind="pictures" />, files: <Files {...props} kind="others" /> }} />
      </div>
    </SidePanel>
  );
}

function Files({ conversation, close, kind }: PanelProps & { kind: "pictures" | "others" }) {
  const { chat, people } = useSession();
  const list = useRef<HTMLUListElement>(null);
  const [{ before, earlier }, setPage] = useState({ before: 0, earlier: [] as Message[] });
  const { value, error } = useLoad(async () => {
    const { messages, next } = await conversation.files({ files: kind, before, with: ["people"] });
    return { messages: [...earlier, ...messages], next };
  }, [before]);
  const items = useUnexpired(value?.messages ?? earlier).filter(message => message.type === "message")
    .filter(({ sender }) => conversation.peer ?? !people.isBlocked(sender))
    .flatMap(message => filesOf(message).map((file, at) => ({ message, file, key: `${message.seq} ${at}` })))
    .filter(({ file }) => isMedium(file) === (kind === "pictures"));
  const show = (seq: number) => {
    if (coversMessages(list.current!))
      close();
    openChat(conversation, seq);
  };
  return <>
    <ul ref={list} class={kind === "pictures" ? "tiles" : "rows"}>
      {items.map(({ message: { seq, sender, time }, file, key }) => {
        const small = file.thumbnail ?? file;
        return <li key={key}>
          {kind === "pictures" ? <button aria-label={inPlainOrder(file.name)} onClick={() => show(seq)}>
            {isPicture(small) ? <img loading="lazy" src={chat.link(small.url!)} alt="" /> : <Icon name="file" />}
          </button> : <button class="row" onClick={() => show(seq)}>
            <span class="lines">
              <strong><bdi>{inPlainOrder(file.name)}</bdi></strong>
              <small>{[sizeOfFile(file), people.nameOf(sender), shortTime(time)].join(" · ")}</small>
            </span>
          </button>}
        </li>;
      })}
    </ul>
    <ErrorLine error={error} />
    {value?.next ? <More count={value.next} load={() => setPage({ before: value.next!, earlier: value.messages })} />
      : value && items.length === 0 && <Empty text={t("nothingFound")} />}
  </>;
}
