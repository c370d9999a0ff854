import { h, type ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

import { t } from "../texts/index.js";
import { Field, Form } from "./form.js";
import { IconButton } from "./icon.js";
import { openOverlay, Toast, useClose } from "./overlays.js";

/** The props of a modal <dialog>. The browser traps the focus in it, and restores the focus afterwards. */
export function useModal() {
  const ref = useRef<HTMLDialogElement>(null);
  const pressedBackdrop = useRef(false); // Selecting text may end outside, too.
  const close = useClose();
  useLayoutEffect(() => {
    const dialog = ref.current!;
    dialog.showModal();
    return () => dialog.close();
  }, []);
  return {
    ref,
    onClose: close,
    onKeyDown: (event: KeyboardEvent) => {
      event.stopPropagation();
      if (event.key === "Escape" && !event.isComposing) { // A search box would only clear itself.
        event.preventDefault();
        close();
      }
    },
    onPointerDown: (event: Event) => void (pressedBackdrop.current = event.target === ref.current),
    onClick: (event: Event) => pressedBackdrop.current && event.target === ref.current && close(),
  };
}

export function Dialog({ title, kind = "", children }: { title: string; kind?: string; children: ComponentChildren }) {
  const modal = useModal();
  return (
    <dialog {...modal} class={`dialog ${kind}`} aria-label={title}>
      <div class="bar">
        <h2>{title}</h2>
        <IconButton icon="close" label={t("close")} onClick={modal.onClose} />
      </div>
      <div class="stack">{children}</div>
      <Toast />
    </dialog>
  );
}

interface Confirmation {
  title: string;
  text: string;
  /** What the user must type first. */
  phrase?: string;
  action: () => Promise<unknown>;
}

/** Asks before something that cannot be undone. */
export function confirmAction(confirmation: Confirmation): void {
  openOverlay(() => <Confirm {...confirmation} />);
}

function Confirm({ title, text, phrase, action }: Confirmation) {
  const close = useClose();
  return (
    <Dialog title={title}>
      <p>{text}</p>
      <Form button={title} danger submit={() => action().then(close)}
        ready={value => !phrase || value("phrase").trim() === phrase.trim()}>
        {phrase && <Field name="phrase" label={t("typeToConfirm", phrase)} autofocus />}
      </Form>
    </Dialog>
  );
}
