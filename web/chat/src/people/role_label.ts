import type { ChatState, Room } from "../client.js";
import { t } from "../texts/index.js";
import { memberOf } from "./authors.js";

/** The label beside an author's name: a bot, or a role other than that of plain members. */
export function roleLabel({ people }: Pick<ChatState, "people">, room: Room | undefined, user: string): string {
  if (people.profile(user)?.service)
    return t("service");
  const member = room && memberOf(room, user);
  return !member ? "" : member.app_role ?? (member.role === "member" ? "" : t(`role_${member.role}`));
}
