// What lies above the page: a stack of dialogs and menus, and one short notice.

import { createContext, Fragment, h, type ComponentChild } from "preact";
import { useContext } from "preact/hooks";

import { redraw } from "../state/redraw.js";
import { errorText } from "../texts/index.js";
import { activeSurface, useSurface } from "./surface.js";

const LayerId = createContext(0);
let lastId = 0;

export function openOverlay(render: () => ComponentChild): void {
  activeSurface()?.layers.push({ id: ++lastId, render });
  redraw();
}

export function closeOverlays(): void {
  activeSurface()?.layers.splice(0);
  redraw();
}

/** Returns the function that closes the overlay around the component. */
export function useClose(): () => void {
  const id = useContext(LayerId);
  const surface = useSurface();
  return () => {
    surface.layers = surface.layers.filter(layer => layer.id !== id);
    redraw();
  };
}

export function toast(text: string, surface = activeSurface()): void {
  if (!surface)
    return;
  surface.notice = text;
  clearTimeout(surface.noticeTimer);
  if (text)
    surface.noticeTimer = window.setTimeout(() => toast("", surface), 3000 + 70 * text.length);
  redraw();
}

/** Shows the outcome of something that the user asked for. */
export function attempt(action: Promise<unknown>, success?: string): void {
  const surface = activeSurface();
  action.then(() => success && toast(success, surface), error => toast(errorText(error), surface));
}

/** A modal dialog makes the rest of the page inert, so the top layer shows the notice. */
export function Toast() {
  const { layers, notice } = useSurface();
  const isTop = useContext(LayerId) === (layers.at(-1)?.id ?? 0);
  return <div class="toast" role="status">{isTop && notice && <p>{notice}</p>}</div>;
}

export function Overlays() {
  return <>
    {useSurface().layers.map(({ id, render }) => <LayerId.Provider key={id} value={id}>{render()}</LayerId.Provider>)}
    <Toast />
  </>;
}
