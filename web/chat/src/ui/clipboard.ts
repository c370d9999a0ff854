import { t } from "../texts/index.js";
import { attempt, toast } from "./overlays.js";

export function copy(text: string): void {
  if (isSecureContext)
    return attempt(navigator.clipboard.writeText(text), t("copied"));
  // Pages on plain HTTP have no navigator.clipboard.
  const fill = (event: ClipboardEvent) => {
    event.preventDefault();
    event.clipboardData!.setData("text/plain", text);
  };
  document.addEventListener("copy", fill);
  toast(t(document.execCommand("copy") ? "copied" : "errorOther"));
  document.removeEventListener("copy", fill);
}
