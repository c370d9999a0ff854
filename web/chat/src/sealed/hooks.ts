import { createContext } from "preact";

import type { GroupStatus, KeysStatus, Sealing, Shown } from "../client.js";
import { deletedName } from "../people/names.js";
import type { Room } from "../state/room.js";
import { serverAt } from "../state/server.js";
import { useSession } from "../state/session.js";
import { useLoad } from "../ui/hooks.js";

/** Opens the encryption panel of the conversation around a component. */
export const OpenEncryption = createContext<() => void>(() => undefined);

/** Asks the module, and asks again after each change. */
export function useSealing<Value>(ask: (sealing: Sealing) => Promise<Value>, inputs: unknown[] = [], wanted = true) {
  const { keys, online } = useSession();
  return useLoad(async () => wanted ? ask(await keys.sealing()) : undefined, [wanted, keys.version, online, ...inputs]);
}

/** A conversation's encryption as this device knows it. Only a device that is ready has a group. */
export interface Encryption {
  status?: KeysStatus;
  group?: GroupStatus;
  error?: unknown;
}

/** A member whose last device has left the group still reads what is written. */
function withLogouts(group: GroupStatus): GroupStatus {
  const changes = group.changes.map(change =>
    change.what === "removed" && group.readers.some(reader => reader.user_id === change.user_id)
      ? { ...change, what: "device_removed" as const } : change);
  return { ...group, changes };
}

export function useEncryption(room: Room, wanted: boolean): Encryption {
  const { conversation } = room;
  const { value: status, error } = useSealing(sealing => sealing.keys(), [], wanted);
  const hasGroup = conversation.sealed && status?.state === "ready";
  const group = useSealing(sealing => sealing.group(conversation).then(withLogouts), [room.version], hasGroup);
  return { status, group: group.value, error: error ?? group.error };
}

/** The recovery key may open such a message. */
export const lacksKey = (message: Shown): boolean =>
  message.type === "message" && ["no_key", "outside"].includes(message.unreadable?.why ?? "");

/** In a room that a backend manages, every member may once the backend allows it. */
export function maySeal(room: Room): boolean {
  const { chat, conversation: { sealed, peer, info }, details } = room;
  if (sealed || !chat.sealing || info?.kind === "live" || peer === deletedName
    || !serverAt(chat.url).features.includes("sealing"))
    return false;
  return Boolean(peer ?? (details && (details.managed ? details.sealable && !info?.last_seq : room.may("seal"))));
}
