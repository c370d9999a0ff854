import { h } from "preact";
import { useLayoutEffect } from "preact/hooks";

import { focusComposer } from "../composer/focus.js";
import { redraw } from "../state/redraw.js";
import { enVisitor } from "../texts/en_visitor.js";
import { errorText, withTexts } from "../texts/index.js";
import { IconButton } from "../ui/icon.js";
import { isComposing, isTouchScreen } from "../ui/keyboard.js";
import { useSurface } from "../ui/surface.js";
import type { FirstMessage } from "./first_message.js";

const t = withTexts(enVisitor);

interface Props {
  first: FirstMessage;
  isSending: boolean;
  failure: unknown;
  send: () => void;
}

/** The greeting, and the box that holds a visitor's first message until the node has it. */
export function Welcome({ first, isSending, failure, send }: Props) {
  const { host, mayTakeFocus } = useSurface();
  const { text } = first;
  useLayoutEffect(() => void (mayTakeFocus && focusComposer()), []);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || isComposing(event) || event.altKey || event.shiftKey)
      return;
    if (event.ctrlKey || event.metaKey || !isTouchScreen()) {
      event.preventDefault();
      send();
    }
  };
  return (
    <div class="shell layout-chat">
      <div class="pane">
        <div class="conversation">
          <div class="bar">
            <div class="who"><h2 dir="auto">{host!.getAttribute("label") || t("visitorTitle")}</h2></div>
            <slot name="actions" />
          </div>
          <div class="timeline">
            <div class="scroller">
              <ol>
                <li class="message">
                  <div class="bubble-line">
                    <p class="bubble" dir="auto">{t("visitorGreeting")}</p>
                  </div>
                </li>
                <li class="message own">
                  <small role="status">{isSending && t("visitorSending")}</small>
                  {!!failure && <p class="error" role="alert">{t("notSent", errorText(failure))}</p>}
                </li>
              </ol>
            </div>
          </div>
          <div class="composer">
            <div class="compose-line">
              <div class="grow" data-text={text}>
                <textarea rows={1} value={text} dir={text ? "auto" : undefined} autocomplete="off" readOnly={isSending}
                  placeholder={t("message")} aria-label={t("message")} onKeyDown={onKeyDown}
                  onInput={({ currentTarget }) => { first.edit(currentTarget.value); redraw(); }} />
              </div>
              <IconButton icon="send" label={t("send")} disabled={isSending || !text.trim()}
                onClick={() => { send(); focusComposer(); }} />
            </div>
          </div>
        </div>
      </div>
    </div>
  );
}
