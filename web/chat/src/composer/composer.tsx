import { Fragment, h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import type { Content, Conversation } from "../client.js";
import { replaceEmojiNames } from "../emoji/catalog.js";
import { openEmojiPicker } from "../emoji/picker.js";
import { inBackground } from "../state/background.js";
import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import type { Staged } from "../state/uploads.js";
import { errorText, t } from "../texts/index.js";
import { Checkbox } from "../ui/controls.js";
import { chooseFiles } from "../ui/file_chooser.js";
import { IconButton } from "../ui/icon.js";
import { isComposing, isTouchScreen } from "../ui/keyboard.js";
import { toast } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";
import { useCompletion } from "./completion.js";
import { DropZone, StagedFiles, UploadList } from "./files.js";
import { focusComposer } from "./focus.js";
import { afterChange, chosenIn, editableParts, mentionsIn, withMention } from "./mentions.js";
import { MoreButton } from "./more.js";
import { canRecord, Recorder } from "./recorder.js";
import { TaskLine, type Tasks } from "./task.js";

interface Props extends Tasks {
  room: Room;
  /** The root, if the messages are replies in a thread. */
  thread?: number;
  /** Called for each new message or file. */
  sent: () => void;
}

const typingEveryMs = 3000;
const warnFromBytesLeft = 2000;
/** By the key that is pressed with Ctrl. */
const marks: Record<string, string | undefined> = { b: "**", i: "*", e: "`" };

/** The first of several lines keeps its indentation. */
const trimmed = (text: string) => text.trim().includes("\n") ? text.replace(/^\s*\n/, "").trimEnd() : text.trim();

export const draftKey = ({ id }: Conversation, thread?: number): string => thread ? `${id}/${thread}` : id;

export function Composer({ room, thread, task, setTask, editLast, sent }: Props) {
  const session = useSession();
  const surface = useSurface();
  const { drafts, edits, uploads, people } = session;
  const { conversation } = room;
  const draft = draftKey(conversation, thread);
  const input = useRef<HTMLTextAreaElement>(null);
  const typedAt = useRef(0);
  const editing = task?.kind === "edit" ? task.message : undefined;
  const editKey = `${conversation.id} ${editing?.waiting?.key ?? editing?.seq}`;
  const edited = chosenIn(editing ? editableParts(editing, people) : []);
  const editedText = editing && edited.text;
  const chosenKey = editing ? editKey : draft;
  const chosen = () => session.chosenMentions.get(chosenKey) ?? edited;
  const replyTo = editing ? editing.reply_to : task?.message.seq;
  const [text, setText] = useState("");
  const [original, setOriginal] = useState(false);
  const [recording, setRecording] = useState(false);
  const [alsoInRoom, setAlsoInRoom] = useState(false);
  const files = editing ? [] : uploads.staged(draft);
  const message = trimmed(replaceEmojiNames(text));
  const bytesLeft = session.server.max_text_bytes - new TextEncoder().encode(message).length;
  const hasContent = message !== "" || files.length > 0 || Boolean(editing?.attachments);
  const canSend = hasContent && bytesLeft >= 0 && !files.some(item => item.maxBytes);
  const takesFiles = conversation.info?.kind !== "live";
  const focus = (writes = true) => focusComposer(writes, () => input.current);

  useLayoutEffect(() => {
    const known = drafts.get(draft);
    let wantsDraft = !editing;
    setText(edits.get(editKey) ?? editedText ?? known);
    void drafts.load().then(() => {
      if (wantsDraft && drafts.get(draft) !== known)
        setText(drafts.get(draft));
    });
    return () => wantsDraft = false;
  }, [editing]);
  useLayoutEffect(() => {
    if (surface.mayTakeFocus)
      focus(task !== undefined);
  }, [task]);

  const change = (value: string) => {
    setText(value);
    if (!value)
      session.chosenMentions.delete(chosenKey);
    else
      session.chosenMentions.set(chosenKey, afterChange(chosen(), value, input.current?.selectionEnd ?? 0));
    if (editing)
      return void (value === editedText ? edits.delete(editKey) : edits.set(editKey, value));
    drafts.set(draft, value);
    if (value && session.online && Date.now() - typedAt.current > typingEveryMs) {
      typedAt.current = Date.now();
      void conversation.typing();
      if (!text)
        inBackground(room.checkMute());
    }
  };
  const endTask = () => {
    edits.delete(editKey);
    setTask(undefined);
  };
  const insert = (piece: string, replaced = 0) => {
    const box = input.current!;
    box.setRangeText(piece, box.selectionStart - replaced, box.selectionEnd, "end");
    change(box.value);
    focus();
  };
  const surround = (mark: string) => {
    const { selectionStart: start, selectionEnd: end } = input.current!;
    insert(mark + text.slice(start, end) + mark);
    input.current!.setSelectionRange(start + mark.length, end + mark.length);
  };
  const completion = useCompletion(room, text.slice(0, input.current?.selectionStart), insert, mention => {
    const at = input.current!.value.lastIndexOf(mention.text, input.current!.selectionEnd - mention.text.length);
    session.chosenMentions.set(chosenKey, withMention(chosen(), mention, at));
  });

  const place: Content = {
    ...replyTo && { reply_to: replyTo }, thread: editing ? editing.thread : thread,
    ...(editing ? editing.also_in_room : alsoInRoom) && { also_in_room: true },
  };
  const clear = () => {
    change("");
    typedAt.current = 0;
    setAlsoInRoom(false);
    endTask();
  };
  const sendFiles = (all: Staged[], content: Content) => {
    uploads.send({ draft, conversation, files: all, content: { ...content, ...place }, original });
    sent();
    setTask(undefined);
  };
  const send = () => {
    if (!canSend)
      return;
    const { mention_all, ...mentioned } = mentionsIn(message, chosen().mentions, room, session);
    const content = { text: message, ...mentioned, forwarded: editing?.forwarded, data: editing?.data };
    if (editing?.waiting) // It was refused, and goes out as a new message.
      session.chat.drop(editing.waiting.key);
    if (files.length > 0) {
      sendFiles(files, { ...content, mention_all });
      uploads.unstage(draft);
      setOriginal(false);
    } else if (!editing || editing.waiting) {
      const { attachments, poll } = editing ?? {};
      inBackground(conversation.send({ ...content, ...place, mention_all, attachments, poll }));
      sent();
    } else if (message !== editedText) {
      conversation.edit(editing.seq, { ...content, reply_to: replyTo }).catch((error: unknown) => {
        toast(errorText(error));
        edits.set(editKey, message);
        setText(current => current || message);
      });
    }
    clear();
    focus();
  };
  const stage = (chosen: File[]) => {
    if (!takesFiles)
      return toast(t("noLiveFiles"));
    if (editing)
      setTask(undefined);
    uploads.stage(draft, chosen.map(file => ({ file })));
    focus(false);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isComposing(event) || event.altKey || event.shiftKey)
      return;
    const control = event.ctrlKey || event.metaKey;
    const mark = control && marks[event.key];
    const keys: Record<string, (() => void) | undefined> = {
      Enter: control || !isTouchScreen() ? send : undefined, Escape: task && endTask,
      ArrowUp: text ? undefined : editLast, ...completion.keys, ...mark && { [event.key]: () => surround(mark) },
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
      stage([...files]);
    }
  };
  const pickEmoji = (event: Event) => {
    const { right, top } = (event.currentTarget as Element).getBoundingClientRect();
    openEmojiPicker({ at: { x: right - 260, y: top - 12 }, above: true, pick: insert });
  };
  const endRecording = (note?: Staged) => {
    if (note)
      sendFiles([note], {});
    setRecording(false);
    focus(false);
  };
  const keepRecording = (note?: Staged) => {
    if (note)
      uploads.stage(draft, [note]);
    setRecording(false);
  };

  const hint = files.length > 0 ? "caption" : thread ? "replyInThread"
    : conversation.sealed ? "encryptedMessage" : "message";
  return (
    <div class="composer">
      <DropZone take={stage} />
      {completion.list}
      <UploadList draft={draft} restore={caption => text || change(caption)} />
      {task && <TaskLine task={task} cancel={endTask} />}
      {files.length > 0 && <StagedFiles draft={draft} original={original} setOriginal={setOriginal} />}
      <div class="compose-line">
        {recording && !editing ? <Recorder done={endRecording} interrupted={keepRecording} /> : <>
          <div class="grow" data-text={text}>
            {/* With autocomplete, the browser saves the text with its session. */}
            <textarea ref={input} rows={1} value={text} dir={text ? "auto" : undefined} autocomplete="off"
              placeholder={t(hint)} aria-label={t(thread ? "replyInThread" : "message")} {...completion.inputProps}
              onInput={event => change(event.currentTarget.value)} onKeyDown={onKeyDown} onPaste={onPaste} />
          </div>
          {!editing && files.length === 0 && session.takesAdditions(conversation)
            && <MoreButton conversation={conversation} text={message} done={() => { clear(); sent(); }}
              contentOf={text => ({ text, ...mentionsIn(text, chosen().mentions, room, session), ...place })} />}
          <IconButton icon="smile" label={t("emoji")} onClick={pickEmoji} />
          {takesFiles && <IconButton icon="attach" label={t("attach")}
            onClick={() => chooseFiles({ multiple: true }, stage)} />}
          {!hasContent && !editing && takesFiles && canRecord()
            ? <IconButton key="record" icon="mic" label={t("record")} onClick={() => setRecording(true)} />
            : <IconButton key="send" icon="send" label={t(editing ? "save" : "send")} disabled={!canSend}
              onClick={send} />}
        </>}
      </div>
      {thread && conversation.threadsApart && !editing
        && <Checkbox label={t("alsoInRoom")} checked={alsoInRoom} change={setAlsoInRoom} />}
      {bytesLeft < 0 ? <p class="limit error" role="alert">{t("tooLong", -bytesLeft)}</p>
        : bytesLeft < warnFromBytesLeft && <small class="limit">{t("bytesLeft", bytesLeft)}</small>}
    </div>
  );
}
