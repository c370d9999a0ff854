import { Fragment, h } from "preact";
import { useState } from "preact/hooks";

import type { FileRef } from "../client.js";
import { useSession } from "../state/session.js";
import { fileSize } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Dialog } from "../ui/dialog.js";
import { Icon, type IconName } from "../ui/icon.js";
import { openOverlay } from "../ui/overlays.js";
import { isPicture, previewUrl } from "../ui/pictures.js";

const maxSide = 320;
const minSide = 48;

/** `url` is missing while the message waits. */
export function Attachment({ file, url, tabIndex }: { file: FileRef; url: string | undefined; tabIndex?: number }) {
  const { name, type } = file;
  const [brokenUrl, setBrokenUrl] = useState("");
  const onError = () => setBrokenUrl(url ?? "");
  const usable = url !== brokenUrl;
  if (usable && isPicture(file))
    return <Picture file={{ ...file, url }} tabIndex={tabIndex} onError={onError} />;
  const player = { src: url, controls: true, tabIndex, onError, "aria-label": name };
  return (
    <div class="attachment">
      {usable && type.startsWith("video/") && <video {...player} preload="metadata" />}
      {usable && type.startsWith("audio/") && <audio {...player} preload="none" />}
      <a class="file" href={url} download={name} target="_blank" tabIndex={tabIndex}>
        <FileLabel file={file} icon="file" />
      </a>
    </div>
  );
}

export function FileLabel({ file: { name, size }, icon }: { file: FileRef; icon: IconName }) {
  return <>
    <Icon name={icon} />
    <span class="lines"><strong>{name}</strong><small>{fileSize(size)}</small></span>
  </>;
}

/** The frame has its final size before the picture loads. A picture of unknown size is fitted into a fixed frame. */
export function Picture({ file, tabIndex, onError }: { file: FileRef; tabIndex?: number; onError?: () => void }) {
  const { pictures } = useSession();
  const [loaded, setLoaded] = useState(false);
  const onLoad = () => {
    if (!file.key) // The address of a decrypted picture is not used again.
      pictures.keep(file.url!, file.size);
    setLoaded(true);
  };
  const sides = [file.width || maxSide, file.height || maxSide * 0.75];
  const scale = Math.min(1, maxSide / Math.max(...sides));
  const [width, height] = sides.map(side => Math.max(minSide, Math.round(side * scale)));
  const backgroundImage = file.preview && !loaded ? `url(${previewUrl(file.preview)})` : "";
  return (
    <button class="picture" style={{ width: `${width}px`, aspectRatio: `${width}/${height}`, backgroundImage }}
      aria-label={file.name} tabIndex={tabIndex} onClick={() => file.url && openOverlay(() => <Viewer file={file} />)}>
      {file.url && <img loading="lazy" src={file.url} alt="" onLoad={onLoad} onError={onError} />}
    </button>
  );
}

function Viewer({ file: { name, url, size } }: { file: FileRef }) {
  return (
    <Dialog title={name} kind="viewer">
      <img src={url} alt={name} />
      <a class="button" href={url} download={name} target="_blank">{t("download", fileSize(size))}</a>
    </Dialog>
  );
}
