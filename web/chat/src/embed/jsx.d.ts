// The types of the tags in React's JSX. They import nothing of React, because an app may not have it.

import type { ParleyBubbleElement } from "./bubble.js";
import type { MessageStyle } from "./contract.js";
import type { ParleyChatElement } from "./element.js";

export interface ChatAttributes {
  "token-url"?: string;
  "viewer-token-url"?: string;
  "visitor-url"?: string;
  user?: string;
  url?: string;
  conversation?: string;
  layout?: "chat" | "list" | "both";
  "message-style"?: MessageStyle;
  tags?: string;
  "avatar-origins"?: string;
  theme?: "light" | "dark";
  lang?: string;
}

export interface BubbleAttributes extends ChatAttributes {
  open?: boolean;
  label?: string;
  side?: "start" | "end";
}

/** The props that React allows on any element, and the element's properties, which React sets from version 19 on. */
type Props<Tags, Element extends ParleyChatElement> =
  (Tags extends { div: infer Common } ? Omit<Common, "ref"> : unknown)
  & Partial<Pick<Element, "chat" | "kinds" | "parts" | "texts" | "sealingSecret" | "linkTo">>
  & { class?: string; ref?: { current: HTMLElement | null } | ((element: Element | null) => void) | null };

/** The tags are inherited, so that an app which declares one itself still compiles with `skipLibCheck`. */
interface ParleyTags<Tags> {
  "parley-chat": ChatAttributes & Props<Tags, ParleyChatElement>;
  "parley-bubble": BubbleAttributes & Props<Tags, ParleyBubbleElement>;
}

declare module "react" {
  namespace JSX {
    // eslint-disable-next-line @typescript-eslint/no-empty-object-type -- It merges with React's.
    interface IntrinsicElements extends ParleyTags<IntrinsicElements> {}
  }
}
