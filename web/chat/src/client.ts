export * from "../../client/src/index.js";
export type { GrowingText } from "../../client/src/growing.js";
export { isMuted, LiveList } from "../../client/src/list.js";
export {
  Activity, ChatList, Composer, draftKey, followedThreads, fromTime, isPicture, isSearchable, limitsAt, maxSuggestions,
  MessageSearch, nextExpiry, onChange, onOnline, OpenThread, paint, prepareMedia, rankOf, shownText, stateOf, toHex,
  unexpired,
  type ChatState, type NodeLimits, type Observable, type Permission, type Right, type Room, type Staged, type Task,
  type Upload,
} from "../../client/src/internal.js";
export { ignore, within } from "../../client/src/util/basics.js";
export type { GroupStatus, KeysStatus, Passkey, Sealing } from "../../client/src/sealed.js";
export type SealedModule = typeof import("../../client/src/sealed.js");
