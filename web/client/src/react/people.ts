import { useEffect } from "react";

import type { Contact, Conversation, Presence, Profile } from "../index.js";
import { isLoggedOut, type Right } from "../internal.js";
import { normalize } from "../wire/ids.js";
import { useChatState, useSnapshot } from "./stores.js";

export interface Names {
  /** The user's remark, else the display name, else the name. */
  nameOf: (user: string) => string;
  /** The room's title, or the name of the peer. */
  titleOf: (conversation: Conversation) => string;
  profileOf: (user: string) => Profile | undefined;
}

/** The functions return what is known and load the rest. The component then renders again. */
export function useNames(): Names {
  const { chat, people } = useChatState();
  return useSnapshot<Names>(people, () => ({
    nameOf: user => people.nameOf(user), profileOf: user => people.profile(user),
    titleOf: row => isLoggedOut(chat) ? "" : people.titleOf(row),
  }), [chat.profiles.size]);
}

/** Returns undefined without a connection, and until the node has answered. */
export function usePresence(user: string | undefined): Presence | undefined {
  const { people } = useChatState();
  const name = normalize(user ?? "");
  useEffect(() => name ? people.watch(name) : undefined, [people, name]);
  return useSnapshot(people, () => people.presence.get(name), [name]);
}

export function useContacts(which: Contact["state"] | "blocked" = "contact"): readonly Contact[] {
  const { people } = useChatState();
  return useSnapshot(people, () => people.group(which), [which]);
}

/** Returns a test for the user's rights outside of rooms. All pass until the node has reported them. */
export function useRights(): (right: Right) => boolean {
  const state = useChatState();
  return useSnapshot(state.rights, () => (right: Right) => state.may(right));
}
