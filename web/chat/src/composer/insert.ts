/** Replaces the selection and the `replaced` characters before it as typing would, so that Ctrl+Z undoes it. */
export function insertText(box: HTMLTextAreaElement, text: string, replaced = 0): void {
  box.focus({ preventScroll: true });
  box.setSelectionRange(box.selectionStart - replaced, box.selectionEnd);
  // Only this command keeps the history. It writes wherever the focus is, which a dialog may hold.
  if ((box.getRootNode() as Document).activeElement === box && document.execCommand("insertText", false, text))
    return;
  box.setRangeText(text, box.selectionStart, box.selectionEnd, "end");
  box.dispatchEvent(new Event("input"));
}
