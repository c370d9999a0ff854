// The entry of <parley-chat> and the other elements (docs/build/element.md). In a browser, importing it defines them.

import { ParleyBubbleElement } from "./embed/bubble.js";
import type { Action } from "./embed/contract.js";
import { ParleyChatElement } from "./embed/element.js";
import { ParleyComposerElement, ParleyMessageElement } from "./embed/standalone_elements.js";

export type {
  Action, Draw, Drawing, DrawMessage, DrawParts, LinkTarget, LinkTo, MenuEntry, MessageStyle, PartData, SealingSecret,
} from "./embed/contract.js";
export type { BubbleAttributes, ChatAttributes } from "./embed/jsx.js";
export type { AppTexts, Texts } from "./texts/contract.js";
export { ParleyBubbleElement, ParleyChatElement, ParleyComposerElement, ParleyMessageElement };

declare global {
  interface HTMLElementTagNameMap {
    "parley-chat": ParleyChatElement;
    "parley-bubble": ParleyBubbleElement;
    "parley-message": ParleyMessageElement;
    "parley-composer": ParleyComposerElement;
  }
  interface GlobalEventHandlersEventMap {
    "parley-action": CustomEvent<Action>;
    "parley-toggle": CustomEvent<boolean>;
  }
}

const elements = {
  "parley-chat": ParleyChatElement, "parley-bubble": ParleyBubbleElement, "parley-message": ParleyMessageElement,
  "parley-composer": ParleyComposerElement,
};

for (const [tag, element] of Object.entries(elements))
  if (typeof customElements !== "undefined" && !customElements.get(tag))
    customElements.define(tag, element);
