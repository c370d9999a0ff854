// Decides which files of a message are shown as pictures, and at which size.

import { isPicture, type FileRef, type Message, type Said, type Shown } from "../client.js";

const minSide = 48;
/** A larger sealed picture waits for a click. */
export const maxUnaskedBytes = 20e6;

export const filesOf = ({ file, attachments = [] }: Said): FileRef[] => file ? [file] : attachments;

export const showsAsPicture = (file: FileRef): boolean =>
  isPicture(file) && (!file.key || (file.thumbnail ?? file).size <= maxUnaskedBytes);

export const isMedium = ({ type }: FileRef): boolean => /^(image|video)\//.test(type);

export function firstMedium(message: Message | undefined): FileRef | undefined {
  return message?.type === "message" ? filesOf(message).find(isMedium) : undefined;
}

/** The frame has its final size before the file loads. A file of unknown size is fitted into a fixed frame. */
export function frameSize({ width, height }: Pick<FileRef, "width" | "height">, maxSide: number) {
  const [across, down] = [width || maxSide, height || maxSide * 0.75];
  const fitted = (side: number) => Math.max(minSide, Math.round(side * Math.min(1, maxSide / Math.max(across, down))));
  return { width: fitted(across), height: fitted(down) };
}

/** The pictures that a viewer pages through. Those of blocked users are left out, except in the opened message. */
export function galleryOf(messages: readonly Shown[], openedKey: string, isBlocked: (user: string) => boolean) {
  return messages.filter(item => item.type === "message")
    .filter(item => item.key === openedKey || !isBlocked(item.sender))
    .flatMap(item => filesOf(item).map((file, at) => ({ item, file, key: `${item.key} ${at}` })))
    .filter(({ file }) => showsAsPicture(file) && file.url);
}
