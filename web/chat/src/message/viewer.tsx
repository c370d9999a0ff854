// Shows a picture on the whole screen, and pages through the others of its timeline.

import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import type { FileRef } from "../client.js";
import type { ViewerProps } from "../parts/contract.js";
import { inPlainOrder } from "../people/names.js";
import { useFailedLoads } from "../state/failed_loads.js";
import { useSession } from "../state/session.js";
import { dateAndTime, sizeOfFile } from "../texts/format.js";
import { direction, t } from "../texts/index.js";
import { useModal } from "../ui/dialog.js";
import { ErrorLine } from "../ui/form.js";
import { useStore } from "../ui/hooks.js";
import { Icon, IconButton } from "../ui/icon.js";
import { Toast } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";
import { galleryOf } from "./files.js";
import { previewOf } from "./mentions.js";
import { useSource } from "./source.js";

const maxZoom = 8;
const swipePixels = 50;

export function Viewer({ view, message, index }: ViewerProps) {
  const { people } = useSession();
  const modal = useModal();
  useBackButton();
  const inView = useStore(view);
  const wasInView = useRef(inView.some(item => item.key === message.key)).current; // A thread's root is not.
  const pictures = galleryOf(wasInView ? inView : [message, ...inView], message.key, user => people.isBlocked(user));
  const [key, setKey] = useState(`${message.key} ${index}`);
  const [zoom, setZoom] = useState(1);
  const at = pictures.findIndex(picture => picture.key === key);
  useLayoutEffect(() => at < 0 ? modal.onClose() : undefined, [at < 0]); // It was deleted, or has disappeared.

  const step = (by: number) => {
    setKey(pictures[at + by]?.key ?? key);
    setZoom(1);
  };
  const scale = (by: number) => setZoom(Math.min(Math.max(zoom * by, 1), maxZoom));
  const right = direction() === "rtl" ? -1 : 1;
  const onKeyDown = (event: KeyboardEvent) => {
    const keys: Record<string, (() => void) | undefined> = {
      "+": () => scale(2), "=": () => scale(2), "-": () => scale(0.5),
      ...zoom === 1 && { ArrowRight: () => step(right), ArrowLeft: () => step(-right) },
    };
    keys[event.key]?.();
    modal.onKeyDown(event);
  };
  const { item, file } = pictures[at] ?? {};
  return (
    <dialog {...modal} class="viewer" aria-label={inPlainOrder(file?.name ?? "")} onKeyDown={onKeyDown}>
      {item && <div class="bar">
        <div class="lines">
          <strong dir="auto">{people.nameOf(item.sender)}</strong><small>{dateAndTime(item.time)}</small>
        </div>
        <IconButton icon="minus" label={t("zoomOut")} aria-disabled={zoom === 1} onClick={() => scale(0.5)} />
        <IconButton icon="plus" label={t("zoomIn")} aria-disabled={zoom === maxZoom} onClick={() => scale(2)} />
        <IconButton icon="close" label={t("close")} autofocus onClick={modal.onClose} />
      </div>}
      {file && <Stage key={key} file={file} zoom={zoom} setZoom={setZoom} swipe={by => step(by * right)} />}
      <div class="bar">
        <IconButton icon="previous" label={t("previous")} aria-disabled={at <= 0} onClick={() => step(-1)} />
        <p role="status">
          <small>{t("placeOf", at + 1, pictures.length)}</small>
          <span dir="auto">{item && previewOf(item, people.nameOf, 200)}</span>
        </p>
        <IconButton icon="next" label={t("next")} aria-disabled={at === pictures.length - 1} onClick={() => step(1)} />
      </div>
      <Toast />
    </dialog>
  );
}

/** Gives the viewer an entry in the history, so that Back closes it and stays in the chat. */
function useBackButton(): void {
  const { host } = useSurface();
  useLayoutEffect(() => {
    if (host)
      return;
    history.pushState("viewer", "");
    return () => history.state === "viewer" && history.back();
  }, []);
}

/** A click zooms in or out. A zoomed picture scrolls, and follows the mouse when it is dragged. */
function Stage({ file, zoom, setZoom, swipe }:
  { file: FileRef; zoom: number; setZoom: (zoom: number) => void; swipe: (by: number) => void }) {
  const { url, error } = useSource(file, 1);
  const thumbnail = useSource(file.thumbnail, 0).url;
  const [loaded, setLoaded] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const press = useRef({ x: 0, y: 0 });
  const shownZoom = useRef(1);
  const centre = useRef<{ x: number; y: number }>(undefined);
  const scroll = { x: box.current?.scrollLeft ?? 0, y: box.current?.scrollTop ?? 0 };
  useLayoutEffect(() => {
    const { clientWidth, clientHeight } = box.current!;
    const { x, y } = centre.current ?? { x: clientWidth / 2, y: clientHeight / 2 };
    const factor = zoom / shownZoom.current;
    box.current!.scrollTo((scroll.x + x) * factor - x, (scroll.y + y) * factor - y);
    shownZoom.current = zoom;
    centre.current = undefined;
  }, [zoom]);
  const onPointerMove = ({ buttons, pointerType, movementX, movementY }: PointerEvent) => {
    if (buttons && pointerType === "mouse")
      box.current!.scrollBy(-movementX, -movementY);
  };
  const onPointerUp = ({ clientX, clientY, button }: PointerEvent) => {
    const [across, down] = [clientX - press.current.x, clientY - press.current.y];
    if (zoom === 1 && Math.abs(across) > swipePixels) {
      swipe(across < 0 ? 1 : -1);
    } else if (button === 0 && Math.hypot(across, down) < 5) {
      centre.current = { x: clientX, y: clientY - box.current!.getBoundingClientRect().top };
      setZoom(zoom === 1 ? 2 : 1);
    }
  };
  const [failed, addFailed] = useFailedLoads();
  const name = inPlainOrder(file.name);
  return (
    <div class="stage">
      <div ref={box} class={zoom > 1 ? "zoomed" : ""} style={{ "--zoom": zoom }} dir="ltr" tabIndex={0} role="group"
        aria-label={name} onPointerMove={onPointerMove} onPointerUp={onPointerUp}
        onPointerDown={({ clientX, clientY }) => press.current = { x: clientX, y: clientY }}>
        {!loaded && thumbnail && <img src={thumbnail} alt="" draggable={false} />}
        {url && !failed.includes(url) && <img src={url} alt={name} draggable={false} onLoad={() => setLoaded(true)}
          onError={() => addFailed(url)} />}
      </div>
      <ErrorLine error={error} />
      <a class="button" href={url} download={name} target="_blank">
        <Icon name="download" />{t("download", sizeOfFile(file))}
      </a>
    </div>
  );
}
