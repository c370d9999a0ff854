// Searches the page as it is shown: through the slots and shadow roots of replaced parts.

/** The innermost matching element that an event has passed. */
export function passed<Found extends HTMLElement>(event: Event, selector: string): Found | undefined {
  return event.composedPath().find(node => node instanceof Element && node.matches(selector)) as Found | undefined;
}

export function shownIn(parent: Element, selector: string): HTMLElement[] {
  const children =
    parent instanceof HTMLSlotElement ? parent.assignedElements() : (parent.shadowRoot ?? parent).children;
  return [...children].flatMap(child => child.matches(selector) ? child as HTMLElement : shownIn(child, selector));
}

export function isShownIn(parent: Element, node: Element | null): boolean {
  while (node && node !== parent)
    node = node.assignedSlot ?? node.parentElement ?? (node.getRootNode() as ShadowRoot).host;
  return !!node;
}
