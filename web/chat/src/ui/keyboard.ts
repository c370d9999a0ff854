/** Whether the keyboard is on the screen. There Enter begins a line, and the focus brings the keyboard up. */
export function isTouchScreen(): boolean {
  return matchMedia("(pointer: coarse)").matches;
}

/** Whether the key belongs to an input method. Safari ends the composition first, and sends the code 229. */
export function isComposing(event: KeyboardEvent): boolean {
  return event.isComposing || event.keyCode === 229;
}

export function isTyping(event: Event): boolean {
  return (event.target as Element).matches("input, textarea, select");
}

/** Lets arrows, Home and End move the focus among the matching elements. Returns the one that got the focus. */
export function moveFocus(event: KeyboardEvent, selector: string, sideways = false): HTMLElement | undefined {
  if (event.altKey || isComposing(event))
    return;
  const items = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>(selector)];
  const at = items.findIndex(item => item.contains(event.target as Element));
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
  if (event.key === "Enter" && isTyping(event) && !isComposing(event)) {
    event.preventDefault();
    (event.currentTarget as Element).querySelector<HTMLElement>(selector)?.click();
  }
}
