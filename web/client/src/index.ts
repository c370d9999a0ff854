export { Chat, type ListOptions, type ListTotals, type OpenRooms } from "./api/chat.js";
export { connect, connectViewer, signIn } from "./api/connect.js";
export { Conversation } from "./api/conversation.js";
export type { FilesOptions } from "./api/conversation_writer.js";
export type { Shown } from "./api/timeline.js";
export { View, type ViewOptions } from "./api/view.js";
export type { Credentials, Login, Options, SignInOptions, ViewerOptions } from "./device/contract.js";
export type { State } from "./device/state.js";
export type { MediaOptions, MediaSource } from "./files/media.js";
export type { Attachment, UploadOptions } from "./files/upload.js";
export { indexedDb } from "./store/indexed_db.js";
export { memory } from "./store/memory.js";
export type { Change, Entry, Rows, Store, Table } from "./store/store.js";
export type { OpenSocket, Socket } from "./wire/connection.js";
export { ParleyError, type ErrorCode } from "./wire/errors.js";
export { directId, userId } from "./wire/ids.js";
export type { ListFilter } from "./wire/list_filter.js";
export { fromParts, textParts, withCurrentNames, type TextPart } from "./wire/mentions.js";
export { isSilent } from "./wire/messages.js";
export type {
  Access, Alert, Audience, Ban, Contact, Content, ConversationInfo, Data, Device, EventKind, Extras, Fields, FileRef,
  Frame, Gone, Happened, HistoryAccess, HistoryPage, Invitation, ListPage, Member, MembersPage, MentionSpan, Message,
  Notify, Picture, Place, Presence, Privacy, Profile, Protected, PushApp, PushState, PushTarget, QuietHours, Reactor,
  Readers, Reason, Receipt, Recording, Report, Retention, Revision, Role, RoomInfo, RoomLink, Said, Stored, Thread,
  Thumbnail, Unknown, Unreadable, Visibility,
  Annotation, FileFilter, FoundPage, MessageFilter, Poll, PushText, Scheduled, Signal, Tally,
  MemberChanges, WatchGap, Watching,
} from "./wire/types.js";
