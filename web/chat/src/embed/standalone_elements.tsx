import { h } from "preact";

import type { Shown } from "../../../client/src/index.js";
import { isForPeople } from "../conversation/grouping.js";
import { redraw } from "../state/redraw.js";
import { ParleyChatElement } from "./element.js";
import { Standalone, StandaloneComposer, StandaloneMessage } from "./standalone.js";

const messages = new WeakMap<Element, { message?: Shown; previous?: Shown }>();

function update(element: Element, change: { message?: Shown; previous?: Shown }): void {
  messages.set(element, { ...messages.get(element), ...change });
  redraw();
}

/** One message of a view, with its reactions and its menu. */
export class ParleyMessageElement extends ParleyChatElement {
  /** @internal */
  protected override readonly content = () => {
    const { message, previous } = this;
    return <Standalone>
      {place => message && isForPeople(message)
        && <StandaloneMessage {...place} message={message} previous={previous} />}
    </Standalone>;
  };

  get message(): Shown | undefined {
    return messages.get(this)?.message;
  }

  set message(message: Shown | undefined) {
    update(this, { message });
  }

  /** The message above this one. A group of messages names its author once. */
  get previous(): Shown | undefined {
    return messages.get(this)?.previous;
  }

  set previous(previous: Shown | undefined) {
    update(this, { previous });
  }
}

/** The text box of a conversation or a thread, with its mentions, files and voice notes. */
export class ParleyComposerElement extends ParleyChatElement {
  /** @internal */
  protected override readonly content = () => <Standalone>
    {place => <StandaloneComposer {...place}
      sent={() => this.dispatchEvent(new CustomEvent("parley-send", { bubbles: true }))} />}
  </Standalone>;
}
