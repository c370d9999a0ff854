// What lies above the page: a stack of dialogs and menus, and one short notice.

import { createContext, Fragment, h, type ComponentChild } from "preact";
import { useContext } from "preact/hooks";

import { redraw } from "../state/redraw.js";
import { errorText } from "../texts/index.js";

const LayerId = createContext(0);
let layers: { id: number; render: () => ComponentChild }[] = [];
let lastId = 0;
let notice = "";
let noticeTimer = 0;

export function openOverlay(render: () => ComponentChild): void {
  layers.push({ id: ++lastId, render });
  redraw();
}

export function closeOverlays(): void {
  layers = [];
  redraw();
}

/** Returns the function that closes the overlay around the component. */
export function useClose(): () => void {
  const id = useContext(LayerId);
  return () => {
    layers = layers.filter(layer => layer.id !== id);
    redraw();
  };
}

export function toast(text: string): void {
  notice = text;
  clearTimeout(noticeTimer);
  if (text)
    noticeTimer = window.setTimeout(() => toast(""), 3000 + 70 * text.length);
  redraw();
}

/** Shows the outcome of something that the user asked for. */
export function attempt(action: Promise<unknown>, success?: string): void {
  action.then(() => success && toast(success), error => toast(errorText(error)));
}

/** A modal dialog makes the rest of the page inert, so the top layer shows the notice. */
export function Toast() {
  const isTop = useContext(LayerId) === (layers.at(-1)?.id ?? 0);
  return <div class="toast" role="status">{isTop && notice && <p>{notice}</p>}</div>;
}

export function Overlays() {
  return <>
    {layers.map(({ id, render }) => <LayerId.Provider key={id} value={id}>{render()}</LayerId.Provider>)}
    <Toast />
  </>;
}
