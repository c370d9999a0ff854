// The files of a message. Sealed pictures are decrypted when they come near the screen, other files on a click.

import { createContext, Fragment, h } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";

import type { FileRef, Said, Shown } from "../client.js";
import { useParts, type ViewerProps } from "../parts/contract.js";
import { openPart } from "../parts/on_demand.js";
import { inPlainOrder } from "../people/names.js";
import { useFailedLoads } from "../state/failed_loads.js";
import { useSession } from "../state/session.js";
import { sizeOfFile } from "../texts/format.js";
import { isVoiceNote } from "../texts/summary.js";
import { ErrorLine } from "../ui/form.js";
import { Icon } from "../ui/icon.js";
import { previewUrl } from "../ui/pictures.js";
import { appTakes } from "../ui/surface.js";
import { filesOf, frameSize, showsAsPicture } from "./files.js";
import { useIsFetched, useSource, useWantedOnScreen } from "./source.js";
import { VoiceNote } from "./voice_note.js";

const maxSide = 320;
/** The time would cover a narrower picture. */
const minWidthUnderTime = 140;

/** The view whose pictures the viewer pages through. */
export const Gallery = createContext<ViewerProps["view"] | undefined>(undefined);

export function Attachments({ message, tabIndex }: { message: Shown & Said; tabIndex?: number }) {
  const view = useContext(Gallery);
  const parts = useParts();
  const [failed, addFailed] = useFailedLoads();
  const files = filesOf(message);
  if (message.waiting?.progress !== undefined) // The node does not have them yet.
    return <>{files.map(file => <div class="attachment"><div class="file"><Label file={file} /></div></div>)}</>;
  const pictures = files.filter(file => showsAsPicture(file) && !failed.includes(file.url ?? ""));
  const open = (file: FileRef) => appTakes({ type: "file", file, message }) || openPart(parts.viewer(),
    ({ Viewer }) => <Viewer view={view!} message={message} index={files.indexOf(file)} />);
  return <>
    {pictures.length > 0 && <div class={pictures.length > 1 ? "pictures album" : "pictures"}>
      {pictures.map(file => <Picture key={`${files.indexOf(file)} ${file.sha256}`} file={file} tabIndex={tabIndex}
        open={() => open(file)} onError={() => addFailed(file.url!)} />)}
    </div>}
    {files.map((file, at) => !pictures.includes(file)
      && <OtherFile key={`${at} ${file.sha256}`} file={file} message={message} tabIndex={tabIndex} />)}
  </>;
}

function frameOf(file: Pick<FileRef, "width" | "height">) {
  const { width, height } = frameSize(file, maxSide);
  return { "--width": `${width}px`, "--shape": `${width}/${height}` };
}

function Picture({ file, tabIndex, open, onError }:
  { file: FileRef; tabIndex?: number; open: () => void; onError: () => void }) {
  const { pictures } = useSession();
  const button = useRef<HTMLButtonElement>(null);
  const [attempts, setAttempts] = useState(0);
  const [loaded, setLoaded] = useState(false);
  const small = file.thumbnail ?? file;
  const { url, error } = useSource(small, attempts + useWantedOnScreen(small, button));
  const isFetched = useIsFetched(small);
  const onLoad = () => {
    if (!isFetched) // The address of a blob is not used again.
      pictures.keep(url!, small.size);
    setLoaded(true);
  };
  if (error)
    return (
      <div class="attachment">
        <button class="file" tabIndex={tabIndex} onClick={() => setAttempts(attempts + 1)}>
          <Label file={file} />
        </button>
        <ErrorLine error={error} />
      </div>
    );
  const backgroundImage = file.preview && !loaded ? `url(${previewUrl(file.preview)})` : "";
  const frame = frameOf(file);
  return (
    <button ref={button} class={parseInt(frame["--width"]) < minWidthUnderTime ? "picture narrow" : "picture"}
      style={{ ...frame, backgroundImage }} tabIndex={tabIndex}
      aria-label={inPlainOrder(file.name)} onClick={() => url && open()}>
      {url && <img loading="lazy" src={url} alt="" onLoad={onLoad} onError={onError} />}
    </button>
  );
}

function OtherFile({ file, message, tabIndex }: { file: FileRef; message: Shown & Said; tabIndex?: number }) {
  const link = useRef<HTMLAnchorElement>(null);
  const [attempts, setAttempts] = useState(0);
  const [failed, addFailed] = useFailedLoads();
  const [measured, setMeasured] = useState<Pick<FileRef, "width" | "height">>();
  const { url, error } = useSource(file, attempts);
  const isFetched = useIsFetched(file);
  const name = inPlainOrder(file.name);
  const medium = !failed.includes(url!) && /^(video|audio)\//.exec(file.type)?.[1];
  const poster = useSource(medium === "video" ? file.thumbnail : undefined, attempts).url;
  const isTaken = () => appTakes({ type: "file", file, message });
  /** The chat clicks the link of a fetched file itself, and has asked the app before. */
  const onClick = (event: Event) => (event.isTrusted || !isFetched) && isTaken() && event.preventDefault();
  useEffect(() => {
    if (url && isFetched && !medium)
      link.current!.click();
  }, [url]);
  const busy = attempts > 0 && !url && !error;
  const load = () => busy || setAttempts(attempts + 1);
  const onError = () => addFailed(url ?? "");
  if (medium && isVoiceNote(file) && !error)
    return <VoiceNote file={file} url={url} load={load} tabIndex={tabIndex} onError={onError} />;

  const player = { src: url, controls: true, tabIndex, onError, "aria-label": name };
  const label = <Label file={file} busy={busy} />;
  return (
    <div class="attachment">
      {url && medium === "video" && <video {...player} poster={poster} preload={poster ? "none" : "metadata"}
        style={frameOf(measured ?? file)}
        onLoadedMetadata={({ currentTarget: { videoWidth: width, videoHeight: height } }) =>
          file.width || setMeasured({ width, height })} />}
      {url && medium === "audio" && <audio {...player} preload="none" />}
      {isFetched && !url ? <button class="file" tabIndex={tabIndex} aria-busy={busy}
        onClick={() => isTaken() || load()}>{label}</button>
        : <a ref={link} class="file" href={url} download={name} target="_blank" tabIndex={tabIndex}
          onClick={onClick}>{label}</a>}
      <ErrorLine error={error} />
    </div>
  );
}

function Label({ file, busy }: { file: FileRef; busy?: boolean }) {
  return <>
    <Icon name={busy ? "clock" : "file"} />
    <span class="lines"><strong><bdi>{inPlainOrder(file.name)}</bdi></strong><small>{sizeOfFile(file)}</small></span>
  </>;
}
