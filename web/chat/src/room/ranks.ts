import { rankOf, type Room } from "../client.js";
import { memberOf } from "../people/authors.js";
import { deletedName } from "../people/names.js";

/**
 * Whether the user may be above a member, as acting on that member requires. Nodes do not report the rank of an app's
 * role, so in doubt the chat offers the action.
 */
export function mayOutrank(room: Room, name: string): boolean {
  const [{ me }, other] = [room, memberOf(room, name)];
  if (!me || !other)
    return true;
  return (me.app_role ?? other.app_role) ? other.role !== "owner" && me.app_role !== other.app_role
    : rankOf(me) > rankOf(other);
}

/** Whether the user may moderate this author, given the permission for the act. */
export function mayActOn(room: Room, author: string): boolean {
  return author !== room.chat.user && !room.conversation.peer && author !== deletedName && mayOutrank(room, author);
}
