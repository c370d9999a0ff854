import { Fragment, h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import { Composer as ComposerState, prepareMedia, type Staged } from "../client.js";
import { replaceEmojiNames } from "../emoji/catalog.js";
import { openEmojiPicker } from "../emoji/picker.js";
import { markup } from "../message/mentions.js";
import { useObserved } from "../state/observed.js";
import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Checkbox } from "../ui/controls.js";
import { chooseFiles } from "../ui/file_chooser.js";
import { IconButton } from "../ui/icon.js";
import { isComposing, isTouchScreen } from "../ui/keyboard.js";
import { attempt, toast } from "../ui/overlays.js";
import { Replaceable } from "../ui/replaceable.js";
import { useSurface } from "../ui/surface.js";
import { useCompletion } from "./completion.js";
import { DropZone, StagedFiles, UploadList } from "./files.js";
import { focusComposer } from "./focus.js";
import { insertText } from "./insert.js";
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

const warnFromBytesLeft = 2000;
/** By the key that is pressed with Ctrl. */
const marks: Record<string, string | undefined> = { b: "**", i: "*", e: "`" };

/** A user who may not write gets a box only for an edit. */
export function Composer(props: Props) {
  const { state, keys } = useSession();
  const composer = useObserved(() => new ComposerState(state, props.room, {
    thread: props.thread, prepareFile: prepareMedia, expand: replaceEmojiNames, markup,
    cannotSeal: () => keys.present === false && keys.appSecrets === 0,
  }));
  return composer.mayWrite || composer.editing ? <Box {...props} composer={composer} /> : null;
}

function Box({ composer, room, thread, editLast, sent }: Props & { composer: ComposerState }) {
  const session = useSession();
  const surface = useSurface();
  const { conversation } = room;
  const { draft, draft: { task }, text, editing, files, bytesLeft, hasContent, canSend, mayAttach } = composer;
  const input = useRef<HTMLTextAreaElement>(null);
  const [recording, setRecording] = useState(false);
  const focus = (writes = true) => focusComposer(writes, () => input.current);
  useLayoutEffect(() => {
    if (surface.mayTakeFocus)
      focus(task !== undefined);
  }, [task && draft.tasksSet]);

  const insert = (piece: string, replaced = 0) => insertText(input.current!, piece, replaced);
  const surround = (mark: string) => {
    const { selectionStart: start, selectionEnd: end } = input.current!;
    insert(mark + text.slice(start, end) + mark);
    input.current!.setSelectionRange(start + mark.length, end + mark.length);
  };
  const completion = useCompletion(composer, input.current, insert);

  const send = () => {
    if (!composer.canSend) // An app may have inserted text since this render.
      return;
    attempt(composer.send());
    if (!editing || editing.waiting)
      sent();
    focus();
  };
  const stage = (chosen: File[]) => {
    if (!mayAttach)
      return toast(t(conversation.info?.kind === "live" ? "noLiveFiles" : "error_forbidden"));
    composer.attach(chosen.map(file => ({ file })));
    focus(false);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isComposing(event) || event.altKey || event.shiftKey)
      return;
    const control = event.ctrlKey || event.metaKey;
    const mark = control && marks[event.key];
    const keys: Record<string, (() => void) | undefined> = {
      Enter: control || !isTouchScreen() ? send : undefined, Escape: task && composer.cancel,
      ArrowUp: text || !room.may("edit") ? undefined : editLast,
      ...completion.keys, ...mark && { [event.key]: () => surround(mark) },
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
    const pick = (emoji: string) => queueMicrotask(() => insert(emoji)); // The picker has closed by then.
    openEmojiPicker({ at: { x: right - 260, y: top - 12 }, above: true, pick });
  };
  const endRecording = (note?: Staged) => {
    if (note) {
      composer.sendFiles([note]);
      sent();
    }
    setRecording(false);
    focus(false);
  };
  const keepRecording = (note?: Staged) => {
    if (note)
      session.uploads.stage(composer.key, [note]);
    setRecording(false);
  };

  const forApp = () => ({
    conversation, thread, text, canSend, send, insert: (piece: string) => insert(piece),
    attach: mayAttach ? stage : undefined,
  });
  const hint = files.length > 0 ? "caption" : thread ? "replyInThread"
    : conversation.sealed ? "encryptedMessage" : "message";
  return (
    <div class="composer">
      <DropZone take={stage} offered={mayAttach} />
      {completion.list}
      <UploadList composer={composer} />
      {task && <TaskLine task={task} cancel={composer.cancel} />}
      {files.length > 0 && <StagedFiles composer={composer} />}
      <div class="compose-line">
        {recording && !editing && mayAttach ? <Recorder done={endRecording} interrupted={keepRecording} /> : <>
          <div class="grow" data-text={text}>
            {/* With autocomplete, the browser saves the text with its session. */}
            <textarea ref={input} rows={1} value={text} dir={text ? "auto" : undefined} autocomplete="off"
              placeholder={t(hint)} aria-label={t(thread ? "replyInThread" : "message")} {...completion.inputProps}
              onInput={({ currentTarget: box }) => composer.setText(box.value, box.selectionEnd)}
              onKeyDown={onKeyDown} onPaste={onPaste} />
          </div>
          <Replaceable part="composerButtons" data={forApp}>
            {!editing && files.length === 0 && !surface.isForVisitor && session.takesAdditions(conversation)
              && <MoreButton conversation={conversation} text={composer.message} contentOf={composer.contentOf}
                done={() => { composer.clear(); sent(); }} />}
            <IconButton icon="smile" label={t("emoji")} onClick={pickEmoji} />
            {mayAttach && <IconButton icon="attach" label={t("attach")}
              onClick={() => chooseFiles({ multiple: true }, stage)} />}
            {!hasContent && !editing && mayAttach && canRecord()
              ? <IconButton key="record" icon="mic" label={t("record")} onClick={() => setRecording(true)} />
              : <IconButton key="send" icon="send" label={t(editing ? "save" : "send")} disabled={!canSend}
                onClick={send} />}
          </Replaceable>
        </>}
      </div>
      {composer.mayAlsoInRoom && <Checkbox label={t("alsoInRoom")} checked={draft.alsoInRoom}
        change={alsoInRoom => draft.set({ alsoInRoom })} />}
      {bytesLeft < 0 ? <p class="limit error" role="alert">{t("tooLong", -bytesLeft)}</p>
        : bytesLeft < warnFromBytesLeft && <small class="limit">{t("bytesLeft", bytesLeft)}</small>}
    </div>
  );
}
