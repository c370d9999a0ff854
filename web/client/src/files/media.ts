// Finds the file that `chat.media` loads.

import type { Annotation, ConversationInfo, FileRef, Profile, RoomInfo, Thumbnail } from "../wire/types.js";

/** A file of a message, a link preview, a profile, a room, or a conversation with its row. */
export type MediaSource = FileRef | Thumbnail | Annotation | Profile | RoomInfo | ConversationInfo
  | { readonly info: ConversationInfo | undefined };

export interface MediaOptions {
  /** Loads the file's thumbnail. An image without one is loaded itself. */
  thumbnail?: boolean;
  signal?: AbortSignal;
}

type AnySource = Partial<FileRef & Pick<Profile, "avatar_url"> & { picture_url: string; info: ConversationInfo }>;

/** Returns undefined unless the file is on the node. */
export function fileOf(source: MediaSource | undefined, wantsThumbnail?: boolean): Thumbnail | undefined {
  const { url, type, thumbnail, avatar_url, picture_url, info } = (source ?? {}) as AnySource;
  const file = (!url ? { url: avatar_url ?? picture_url ?? info?.picture_url }
    : !wantsThumbnail ? source : thumbnail ?? (type?.startsWith("image/") ? source : {})) as Thumbnail;
  return file.url?.startsWith("/v1/") ? file : undefined;
}
