import { isTouchScreen } from "../ui/keyboard.js";
import { activeSurface } from "../ui/surface.js";

/**
 * Waits for the current render, in which a dialog may still hold the focus. On a touch screen the focus brings up the
 * keyboard, so there it moves only if the user is about to write.
 */
export function focusComposer(writes = false,
  find = () => activeSurface()?.root.querySelector<HTMLElement>(".composer textarea")): void {
  if (writes || !isTouchScreen())
    queueMicrotask(() => find()?.focus({ preventScroll: true }));
}
