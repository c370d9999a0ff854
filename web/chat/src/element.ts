// The entry of <parley-chat> and <parley-bubble> (docs/build/element.md). In a browser, importing it defines them.

import { ParleyBubbleElement } from "./embed/bubble.js";
import type { Action } from "./embed/contract.js";
import { ParleyChatElement } from "./embed/element.js";

export type {
  Action, Draw, Drawing, DrawMessage, DrawParts, MenuEntry, PartData, SealingSecret,
} from "./embed/contract.js";
export type { BubbleAttributes, ChatAttributes } from "./embed/jsx.js";
export type { AppTexts, Texts } from "./texts/contract.js";
export { ParleyBubbleElement, ParleyChatElement };

declare global {
  interface HTMLElementTagNameMap {
    "parley-chat": ParleyChatElement;
    "parley-bubble": ParleyBubbleElement;
  }
  interface GlobalEventHandlersEventMap {
    "parley-action": CustomEvent<Action>;
    "parley-toggle": CustomEvent<boolean>;
  }
}

for (const [tag, element] of [["parley-chat", ParleyChatElement], ["parley-bubble", ParleyBubbleElement]] as const)
  if (typeof customElements !== "undefined" && !customElements.get(tag))
    customElements.define(tag, element);
