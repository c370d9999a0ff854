// The entry point `parley-chat/list`.

export { isMuted, LiveList, type ListState, type LiveListOptions } from "./list/live_list.js";
