import { h } from "preact";
import { useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { ErrorLine } from "../ui/form.js";
import { useWindowEvent } from "../ui/hooks.js";
import { Icon, IconButton } from "../ui/icon.js";

const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files");

/** Takes files that are dropped anywhere on the page. */
export function DropZone({ take }: { take: (files: File[]) => void }) {
  const [depth, setDepth] = useState(0); // Each element under the pointer has its own enter and leave.
  useWindowEvent("dragenter", event => hasFiles(event) && setDepth(before => before + 1));
  useWindowEvent("dragleave", () => setDepth(before => Math.max(0, before - 1)));
  useWindowEvent("dragover", event => hasFiles(event) && event.preventDefault());
  useWindowEvent("drop", event => {
    setDepth(0);
    if (!hasFiles(event))
      return;
    event.preventDefault();
    take([...event.dataTransfer!.files]);
  });
  return depth > 0 ? <div class="drop-zone"><Icon name="attach" />{t("dropFiles")}</div> : null;
}

export function UploadList({ conversation }: { conversation: Conversation }) {
  const { uploads } = useSession();
  return (
    <div class="uploads">
      {[...uploads.all].filter(upload => upload.conversation === conversation).map(upload =>
        <div key={upload.id} class="task">
          <Icon name="file" />
          <div class="lines">
            <strong>{upload.file.name}</strong>
            {upload.error ? <ErrorLine error={upload.error} />
              : <progress value={upload.progress} aria-label={upload.file.name} />}
          </div>
          <IconButton icon="close" label={t("cancel")} onClick={() => uploads.cancel(upload)} />
        </div>)}
    </div>
  );
}
