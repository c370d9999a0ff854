// Files in a composer: dropping them, their previews before they are sent, and their progress.

import { h } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

import type { Composer, Staged } from "../client.js";
import { inPlainOrder } from "../people/names.js";
import { useSession } from "../state/session.js";
import { fileSize } from "../texts/format.js";
import { errorText, t } from "../texts/index.js";
import { Checkbox } from "../ui/controls.js";
import { Icon, IconButton } from "../ui/icon.js";
import { isPicture } from "../ui/pictures.js";

/** Takes files that are dropped on the conversation or the thread around it, also if it is not `offered`. */
export function DropZone({ take, offered }: { take: (files: File[]) => void; offered: boolean }) {
  const zone = useRef<HTMLDivElement>(null);
  const [depth, setDepth] = useState(0); // Each element under the pointer has its own enter and leave.
  const latest = useRef(take);
  latest.current = take;
  useLayoutEffect(() => {
    const area = zone.current!.closest<HTMLElement>(".conversation, .side-panel, .standalone")!;
    const listening = new AbortController();
    const on = (name: "dragenter" | "dragleave" | "dragover" | "drop", listener?: (files: FileList) => void) =>
      area.addEventListener(name, event => {
        if (!event.dataTransfer?.types.includes("Files"))
          return;
        event.preventDefault();
        listener?.(event.dataTransfer.files);
      }, { signal: listening.signal });
    on("dragenter", () => setDepth(before => before + 1));
    on("dragleave", () => setDepth(before => Math.max(0, before - 1)));
    on("dragover");
    on("drop", files => {
      setDepth(0);
      latest.current([...files]);
    });
    return () => listening.abort();
  }, []);
  const hidden = depth === 0 || !offered;
  return <div ref={zone} class="drop-zone" hidden={hidden}><Icon name="attach" />{t("dropFiles")}</div>;
}

export function StagedFiles({ composer: { key, draft, files } }: { composer: Composer }) {
  const { uploads } = useSession();
  return (
    <div class="staged">
      <ul aria-label={t("attached")}>
        {files.map(item => <Preview key={item} item={item} remove={() => uploads.unstage(key, item)} />)}
      </ul>
      {files.filter(item => item.maxBytes).map(({ file: { name = "" }, maxBytes }) =>
        <p class="error" role="alert">{t("authorAndText", inPlainOrder(name), tooLarge(maxBytes!))}</p>)}
      {files.some(({ file }) => file.type.startsWith("image/"))
        && <Checkbox label={t("sendOriginals")} checked={draft.original}
          change={original => draft.set({ original })} />}
    </div>
  );
}

const tooLarge = (maxBytes: number) => t("fileTooLarge", fileSize(maxBytes));

function Preview({ item: { file }, remove }: { item: Staged; remove: () => void }) {
  const name = inPlainOrder(file.name ?? "");
  const url = useMemo(() => isPicture(file) ? URL.createObjectURL(file) : "", []);
  const [broken, setBroken] = useState(false);
  useEffect(() => () => URL.revokeObjectURL(url), []);
  return (
    <li title={name}>
      {url && !broken ? <img src={url} alt={name} onError={() => setBroken(true)} />
        : <div class="lines"><Icon name="file" /><strong>{name}</strong><small>{fileSize(file.size)}</small></div>}
      <IconButton icon="close" label={t("remove", name)} onClick={remove} />
    </li>
  );
}

export function UploadList({ composer }: { composer: Composer }) {
  const { chat } = useSession();
  return (
    <div class="uploads">
      {composer.uploads.map(upload => {
        const { id, files, phase, progress, error, maxBytes } = upload;
        const name = files.length > 1 ? t("fileCount", files.length) : inPlainOrder(files[0]!.file.name);
        return (
          <div key={id} class="task">
            <Icon name="file" />
            <div class="lines">
              <div><strong>{name}</strong>{!error && <span class="phase">{t(phase)}</span>}</div>
              {error ? <p class="error" role="alert">{maxBytes ? tooLarge(maxBytes) : errorText(error)}</p>
                : <progress value={progress} aria-label={name} />}
            </div>
            {Boolean(error) && !maxBytes
              && <button class="link" onClick={() => chat.retry(upload.key)}>{t("retry")}</button>}
            <IconButton icon="close" label={t("cancel")} onClick={() => composer.cancelUpload(upload)} />
          </div>
        );
      })}
    </div>
  );
}
