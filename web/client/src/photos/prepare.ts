import type { PrepareFile } from "../state/uploads.js";
import { inPage } from "../util/page.js";
import { describeMedia } from "./describe.js";
import { withoutMetadata } from "./strip.js";

/** Removes a photo's metadata. In a page it also adds the size and the thumbnail of a picture or a film. */
export const prepareMedia: PrepareFile = async (item, { original }) => {
  const file = original ? item.file : await withoutMetadata(item.file);
  return { ...inPage() && file instanceof Blob && await describeMedia(file), ...item, file };
};
