// The names of docs/build/permissions.md, and the roles that have them where a node reports none.

const inDirectChats = ["write", "reply", "react", "attach", "edit", "recall_own", "see_members", "set_timer"] as const;
const ofOwners = [
  "open_mention_all", "set_access", "set_retention", "share_history", "appoint", "transfer", "dissolve",
] as const;

export type Permission = typeof inDirectChats[number] | typeof ofOwners[number] | "invite" | "leave" | "see_log"
  | "approve" | "remove" | "ban" | "mute" | "write_in_quiet" | "quiet" | "recall_others" | "rename" | "announce"
  | "close" | "pace" | "seal" | "pin" | "mention_all" | "skip_pace";

export type Right = "begin_chats" | "create_rooms" | "join_rooms" | "invite" | "search_people" | "change_profile"
  | "block" | "close_account";

export const isDirectPermission = (permission: Permission): boolean => inDirectChats.some(x => x === permission);

/** Returns 0 for a permission that members usually have, 1 for one of admins, and 2 for one of the owner. */
export function usualRank(permission: Permission): number {
  return ofOwners.some(x => x === permission) ? 2
    : permission === "leave" || (isDirectPermission(permission) && permission !== "set_timer") ? 0 : 1;
}
