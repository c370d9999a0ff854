import { useEffect, useMemo, useState } from "react";

import type { Conversation, Invitation, Member, Message, Watching } from "../index.js";
import { inBackground, type Permission, type Room } from "../internal.js";
import { none, useChatState, useSnapshot, useUnexpired } from "./stores.js";

function useSharedRoom(conversation: Conversation | undefined): Room | undefined {
  const state = useChatState();
  return useMemo(() => conversation && state.room(conversation), [state, conversation]);
}

export interface Members {
  /** It is empty in a direct chat, and without the permission `see_members`. */
  members: readonly Member[];
  total: number;
  me: Member | undefined;
  invited: readonly Member[];
  /** These two need the permission `see_log`. */
  asking: readonly Member[];
  banned: readonly Member[];
  loaded: boolean;
  error: Error | undefined;
}

/** Without `all`, a large room loads its first 256 members. */
export function useMembers(conversation: Conversation | undefined, { all = false } = {}): Members {
  const room = useSharedRoom(conversation);
  const result = useSnapshot(room, () => {
    const { members = none, invited = none, asking = none, banned = none, me, details, error } = room ?? {};
    return { members, total: details?.total ?? 0, me, invited, asking, banned, loaded: !!room?.hasFirstMembers, error };
  });
  useEffect(() => room?.showMembers(), [room]);
  useEffect(() => all && room ? inBackground(room.loadAllMembers()) : undefined, [room, all, result.total]);
  return result;
}

export interface WatchState {
  /** Undefined until the node has accepted the watch. */
  watching: Watching | undefined;
  error: Error | undefined;
}

/** Watches a room while the component is mounted. A non-member needs that for `useMessages`. */
export function useWatch(conversation: Conversation | undefined): WatchState {
  const [, render] = useState({});
  useEffect(() => {
    const stop = conversation?.on("watch", () => render({}));
    void conversation?.watch();
    render({});
    return () => {
      stop?.();
      conversation?.unwatch();
    };
  }, [conversation]);
  return { watching: conversation?.watching, error: conversation?.watchError };
}

/** Returns a test for the user's permissions. Until the node has reported them, those of a member pass. */
export function usePermissions(conversation: Conversation | undefined): (permission: Permission) => boolean {
  const room = useSharedRoom(conversation);
  return useSnapshot(room, () => (permission: Permission) => room?.may(permission) ?? false);
}

export interface RoomNotices {
  announcement: string;
  /** Oldest first. */
  pins: readonly Message[];
  /** The seconds after which the user's new messages disappear; 0 if they stay. */
  disappearing: number;
}

export function useRoom(conversation: Conversation | undefined): RoomNotices {
  const room = useSharedRoom(conversation);
  const pins = useUnexpired(room?.pins ?? none);
  return useSnapshot(room,
    () => ({ announcement: room?.announcement ?? "", pins, disappearing: room?.disappearing ?? 0 }), [pins]);
}

export function useInvitations(): readonly Invitation[] {
  const { invitations } = useChatState();
  return useSnapshot(invitations, () => invitations.value ?? none);
}
