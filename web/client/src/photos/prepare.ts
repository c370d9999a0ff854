import type { PrepareFile } from "../state/uploads.js";
import { inPage } from "../util/page.js";
import { describeMedia } from "./describe.js";
import { withoutMetadata } from "./strip.js";

/** Removes a photo's metadata, and adds the size and the thumbnail of a picture or a film. It needs a page. */
export const prepareInPage: PrepareFile = async (item, { original }) => {
  if (!inPage() || !(item.file instanceof Blob))
    return item;
  const file = original ? item.file : await withoutMetadata(item.file);
  return { ...await describeMedia(file), ...item, file };
};
