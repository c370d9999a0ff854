// A node gives the holder of a viewer token no links with tickets. Its files are fetched with the token.

import type { Message, Said } from "./types.js";

/** Sets the addresses in place. The file of an edited message stands in the record of its last edit. */
export function addViewerLinks(record: Message): void {
  const { conversation, seq, edited, file, attachments = [] } = record as Said;
  (file ? [file] : attachments).forEach((x, index) => {
    x.url = `/v1/conversations/${conversation}/messages/${(file && edited) || seq}/file?index=${index}`;
    if (x.thumbnail)
      x.thumbnail.url = `${x.url}&thumbnail=true`;
  });
}
