// The entry `parley-chat/internal`: the state that the hooks and the element share. It is not for apps.

export { isPicture, paint, toHex } from "./photos/describe.js";
export { prepareMedia } from "./photos/prepare.js";
export { Activity } from "./state/activity.js";
export { conversationError } from "./state/addresses.js";
export { inBackground, throttle } from "./state/background.js";
export { onChange, onOnline } from "./state/changes.js";
export { ChatList } from "./state/chat_list.js";
export { stateOf, type ChatState } from "./state/chat_state.js";
export { Composer } from "./state/composer.js";
export { draftKey, type Task } from "./state/draft.js";
export { fromTime, nextExpiry, unexpired } from "./state/expiry.js";
export { Loaded } from "./state/loaded.js";
export { hasNoLogin, isLoggedOut, loginAt, mayPass, openChat, type Outcomes } from "./state/login.js";
export { maxSuggestions, type Suggestion } from "./state/mentions.js";
export { isSearchable, MessageSearch, typingPauseMs } from "./state/message_search.js";
export { handleOf, inPlainOrder, isDerived } from "./state/names.js";
export { limitsAt, type NodeLimits } from "./state/node_limits.js";
export type { Observable } from "./state/observable.js";
export type { Permission, Right } from "./state/permissions.js";
export { rankOf, Room } from "./state/room.js";
export { followedThreads, OpenThread } from "./state/threads.js";
export type { PrepareFile, Staged, Upload } from "./state/uploads.js";
export { enLines } from "./texts/en_lines.js";
export { durationIn, filled, formOf, inUnits, listIn, type Plural } from "./texts/format.js";
export { contentOf, isVoiceNote, lineOf, shownText, warningOf, type LineKey, type Wording } from "./texts/line.js";
export { deletedName } from "./wire/messages.js";
