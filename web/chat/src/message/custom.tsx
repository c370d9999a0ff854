import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { Said } from "../client.js";
import type { DrawMessage } from "../embed/contract.js";
import { t } from "../texts/index.js";
import { useSurface } from "../ui/surface.js";

let lastSlot = 0;

/** Lets the app draw a message of its own kind. The box is a child of the element, so the app's styles apply. */
export function CustomMessage({ message, draw }: { message: Said; draw: DrawMessage }) {
  const { host } = useSurface();
  const [slot] = useState(() => `message-${++lastSlot}`);
  useLayoutEffect(() => {
    const box = host!.appendChild(Object.assign(document.createElement("div"), { slot }));
    let end: ReturnType<DrawMessage>;
    try {
      end = draw(message, box);
    } catch (error) { // The sender chooses the body, and it must not break the other messages.
      box.remove();
      reportError(error);
    }
    return () => {
      end?.();
      box.remove();
    };
  }, [draw, message.seq, message.edited, message.body]);
  return <slot name={slot}>{message.summary ?? t("unknownMessage")}</slot>;
}
