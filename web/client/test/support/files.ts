import type { Chat, FileRef, Said } from "../../src/node.js";

/** A file whose bytes are its name. */
export const named = (name: string, type = "image/png"): Blob & { name: string } =>
  Object.assign(new Blob([name], { type }), { name });

/** The bytes of each attachment or of the `file`, with those of its thumbnail behind a plus. */
export function contentsOf(chat: Chat, { file, attachments = [] }: Said): Promise<string[]> {
  const read = (x: FileRef) =>
    Promise.all([x, x.thumbnail ?? []].flat().map(async y => (await chat.download(y)).text()));
  return Promise.all((file ? [file] : attachments).map(async x => (await read(x)).join("+")));
}
