let input: HTMLInputElement; // Safari drops the choice if the input is garbage-collected.

export function chooseFiles(options: { accept?: string; multiple?: boolean }, take: (files: File[]) => void): void {
  input = Object.assign(document.createElement("input"), { type: "file", ...options });
  input.onchange = () => take([...input.files!]);
  input.click();
}
