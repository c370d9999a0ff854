/** Whether the user is at the page. A window that is visible behind another one has no reader. */
export function isAttended(): boolean {
  return !document.hidden && document.hasFocus();
}
