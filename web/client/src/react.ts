// The entry point `parley-chat/react`: hooks for React and React Native (docs/build/react.md).

export type { Permission, PrepareFile, Right, Staged, Suggestion, Task } from "./internal.js";
export { useComposer, type ComposerOptions, type ComposerState, type UploadState } from "./react/composer.js";
export {
  useConnection, useConversations, useGrowing, useMessages, useSignals, useTyping, type GrowingMessage, type Messages,
} from "./react/conversations.js";
export { useContacts, useNames, usePresence, useRights, type Names } from "./react/people.js";
export { ChatProvider, useChat, type ChatProviderProps } from "./react/provider.js";
export {
  useInvitations, useMembers, usePermissions, useRoom, useWatch, type Members, type RoomNotices, type WatchState,
} from "./react/rooms.js";
export { useDirectory, useSearch, type DirectoryState, type SearchState } from "./react/search.js";
export { useMessageText, type MessageTextOptions } from "./react/text.js";
export { useThread, useThreads, type ThreadState } from "./react/threads.js";
