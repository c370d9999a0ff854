/** Whether the keyboard is on the screen. There Enter begins a line, and the focus brings the keyboard up. */
export function isTouchScreen(): boolean {
  return matchMedia("(pointer: coarse)").matches;
}

/** Whether the key belongs to an input method. Safari ends the composition first, and sends the code 229. */
export function isComposing(event: KeyboardEvent): boolean {
  return event.isComposing || event.keyCode === 229;
}

export const fields = "input, textarea, select, [contenteditable]";

export function isTyping(event: Event): boolean {
  return (event.composedPath()[0] as Element).matches(fields);
}

/** Handles Escape, unless something further inside has. One press then closes one thing. */
export function onEscape(event: KeyboardEvent, action: () => void): void {
  if (event.key === "Escape" && !event.defaultPrevented && !isComposing(event)) {
    event.preventDefault();
    action();
  }
}

/** A field in a replaced part keeps its keys. */
function isAppsField(event: Event): boolean {
  return isTyping(event) && !(event.currentTarget as Element).contains(event.target as Element);
}

/** Lets arrows, Home and End move the focus among the matching elements. Returns the one that got the focus. */
export function moveFocus(event: KeyboardEvent, among: string | HTMLElement[], sideways = false) {
  const list = event.currentTarget as Element;
  if (event.altKey || isComposing(event) || isAppsField(event))
    return;
  const items = typeof among === "string" ? [...list.querySelectorAll<HTMLElement>(among)] : among;
  const path = event.composedPath();
  const at = items.findIndex(item => path.includes(item));
  const right = getComputedStyle(event.target as Element).direction === "rtl" ? -1 : 1;
  const places: Record<string, number | undefined> = {
    ArrowDown: at + 1, ArrowUp: at - 1,
    ...!isTyping(event) && { Home: 0, End: items.length - 1 },
    ...!isTyping(event) && sideways && { ArrowRight: at + right, ArrowLeft: at - right },
  };
  const next = items[places[event.key] ?? -1];
  if (next)
    event.preventDefault();
  next?.focus();
  return next;
}

/** For a search box with results: arrows go through them, and Enter in the box takes the first. */
export function navigateResults(event: KeyboardEvent, selector = ".row", sideways = false): void {
  moveFocus(event, `input, ${selector}`, sideways);
  if (event.key === "Enter" && isTyping(event) && !isComposing(event) && !isAppsField(event)) {
    event.preventDefault();
    (event.currentTarget as Element).querySelector<HTMLElement>(selector)?.click();
  }
}
