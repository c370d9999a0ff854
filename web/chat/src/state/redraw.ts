import { useState } from "preact/hooks";

let invalidate: ((token: object) => void) | undefined;

/** Renders the page again. Preact merges the calls of one task. */
export function redraw(): void {
  invalidate?.({});
}

/** Only the root component calls this. */
export function useRedraw(): void {
  invalidate = useState({})[1];
}
