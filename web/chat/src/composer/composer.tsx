import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import type { Said, Shown } from "../client.js";
import { useUnexpired } from "../message/expiry.js";
import { EmojiPicker } from "../message/reactions.js";
import { inBackground } from "../state/background.js";
import type { Room } from "../state/room.js";
import { server } from "../state/server.js";
import { useSession } from "../state/session.js";
import { errorText, t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { chooseFiles } from "../ui/file_chooser.js";
import { Icon, IconButton } from "../ui/icon.js";
import { isComposing } from "../ui/keyboard.js";
import { openOverlay, toast } from "../ui/overlays.js";
import { mentionsIn, useCompletion } from "./completion.js";
import { replaceEmojiNames } from "./emoji.js";
import { DropZone, UploadList } from "./files.js";

/** The message that the user is answering or editing. */
export interface Task {
  kind: "reply" | "edit";
  message: Shown & Said;
}

interface Props {
  room: Room;
  task: Task | undefined;
  setTask: (task: Task | undefined) => void;
  editLast: () => void;
  /** Called for each new message or file. */
  sent: () => void;
}

const typingEveryMs = 3000;
const warnFromBytesLeft = 2000;

/**
 * Waits for the current render, in which a dialog may still hold the focus. On a touch screen the focus brings up the
 * keyboard, so there it moves only if the user is about to write.
 */
export function focusComposer(writes = false): void {
  if (writes || !matchMedia("(pointer: coarse)").matches)
    queueMicrotask(() => document.querySelector<HTMLElement>(".composer textarea")?.focus());
}

export function Composer({ room, task, setTask, editLast, sent }: Props) {
  const session = useSession();
  const { drafts } = session;
  const { conversation } = room;
  const input = useRef<HTMLTextAreaElement>(null);
  const typedAt = useRef(0);
  const editing = task?.kind === "edit" ? task.message : undefined;
  const replyTo = editing ? editing.reply_to : task?.message.seq;
  const [text, setText] = useState("");
  const message = replaceEmojiNames(text).trim();
  const bytesLeft = server.max_text_bytes - new TextEncoder().encode(message).length;
  const canSend = message !== "" && bytesLeft >= 0;
  const takesFiles = conversation.info?.kind !== "live";

  useLayoutEffect(() => {
    const known = drafts.get(conversation.id);
    let wantsDraft = !editing;
    setText(editing?.text ?? known);
    void drafts.load().then(() => {
      if (wantsDraft && drafts.get(conversation.id) !== known)
        setText(drafts.get(conversation.id));
    });
    return () => wantsDraft = false;
  }, [editing]);
  useLayoutEffect(() => focusComposer(task !== undefined), [task]);

  const change = (value: string) => {
    setText(value);
    if (editing)
      return;
    drafts.set(conversation.id, value);
    if (value && session.online && Date.now() - typedAt.current > typingEveryMs) {
      typedAt.current = Date.now();
      void conversation.typing();
    }
  };
  const insert = (piece: string, replaced = 0) => {
    const box = input.current!;
    box.setRangeText(piece, box.selectionStart - replaced, box.selectionEnd, "end");
    change(box.value);
    focusComposer(true);
  };
  const completion = useCompletion(room, text.slice(0, input.current?.selectionStart), insert);

  const send = () => {
    if (!canSend)
      return;
    const content = {
      text: message, mentions: mentionsIn(message, room), forwarded: editing?.forwarded,
      ...replyTo && { reply_to: replyTo },
    };
    if (editing?.waiting) // It was refused, and goes out as a new message.
      session.chat.drop(editing.waiting.key);
    if (!editing || editing.waiting) {
      inBackground(conversation.send({ ...content, attachments: editing?.attachments }));
      sent();
    } else if (message !== editing.text) {
      conversation.edit(editing.seq, content).catch((error: unknown) => {
        toast(errorText(error));
        setText(current => current || message);
      });
    }
    change("");
    typedAt.current = 0;
    setTask(undefined);
    focusComposer(true);
  };
  const sendFiles = (files: File[]) => {
    if (!takesFiles)
      return toast(t("noLiveFiles"));
    const isReply = task?.kind === "reply";
    session.uploads.add(conversation, files, isReply ? { reply_to: replyTo } : {});
    sent();
    if (isReply)
      setTask(undefined);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isComposing(event) || event.altKey || event.shiftKey)
      return;
    const keys: Record<string, (() => void) | undefined> = {
      Enter: send, Escape: () => setTask(undefined), ArrowUp: text ? undefined : editLast, ...completion.keys,
    };
    if (keys[event.key])
      event.preventDefault();
    keys[event.key]?.();
  };
  const onPaste = (event: ClipboardEvent) => {
    const { files, types } = event.clipboardData!;
    // Office programs copy a picture of the text beside the text.
    if (files.length > 0 && !(types.includes("text/plain") && types.includes("text/html"))) {
      event.preventDefault();
      sendFiles([...files]);
    }
  };

  return (
    <div class="composer">
      <DropZone take={sendFiles} />
      {completion.list}
      <UploadList conversation={conversation} />
      {task && <TaskLine task={task} cancel={() => setTask(undefined)} />}
      <div class="compose-line">
        <div class="grow" data-text={text}>
          {/* With autocomplete, the browser saves the text with its session. */}
          <textarea ref={input} rows={1} value={text} dir={text ? "auto" : undefined} enterkeyhint="send"
            autocomplete="off" placeholder={t(conversation.sealed ? "encryptedMessage" : "message")}
            aria-label={t("message")} {...completion.inputProps}
            onInput={event => change(event.currentTarget.value)} onKeyDown={onKeyDown} onPaste={onPaste} />
        </div>
        <IconButton icon="smile" label={t("emoji")} onClick={() => openOverlay(() => <EmojiPicker pick={insert} />)} />
        {takesFiles && <IconButton icon="attach" label={t("attach")}
          onClick={() => chooseFiles({ multiple: true }, sendFiles)} />}
        <IconButton icon="send" label={t(editing ? "save" : "send")} disabled={!canSend} onClick={send} />
      </div>
      {bytesLeft < 0 ? <p class="limit error" role="alert">{t("tooLong", -bytesLeft)}</p>
        : bytesLeft < warnFromBytesLeft && <small class="limit">{t("bytesLeft", bytesLeft)}</small>}
    </div>
  );
}

function TaskLine({ task: { kind, message }, cancel }: { task: Task; cancel: () => void }) {
  const { people: { nameOf } } = useSession();
  const [shown] = useUnexpired([message]);
  return (
    <div class="task">
      <Icon name={kind} />
      <div class="lines" role="status">
        <strong>{kind === "edit" ? t("editing") : t("replyingTo", nameOf(message.sender))}</strong>
        <small>{shown ? summary(shown, nameOf) : t("earlierMessage")}</small>
      </div>
      <IconButton icon="close" label={t("cancel")} onClick={cancel} />
    </div>
  );
}
