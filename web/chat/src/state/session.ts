import { createContext } from "preact";
import { useContext } from "preact/hooks";

import {
  isSearchable, stateOf, type Chat, type ChatState, type Conversation, type Device, type Right,
} from "../client.js";
import { errorText, t } from "../texts/index.js";
import { closeOverlays, toast } from "../ui/overlays.js";
import { KeptPictures } from "./kept_pictures.js";
import { Keys } from "./keys.js";
import { redraw } from "./redraw.js";
import { serverAt } from "./server.js";
import { storage } from "./storage.js";

export type { Task } from "../client.js";

/** The first message on the screen, and the distance of its lower edge from the top. */
export interface ScrollPlace {
  seq: number;
  offset: number;
}

/** Everything that belongs to the user who is signed in. Elements with the same chat share it. */
export class Session {
  /** The part that an app's hooks share. */
  readonly state: ChatState;
  readonly list;
  readonly people;
  readonly drafts;
  readonly uploads;
  readonly searcher;
  readonly keys: Keys;
  readonly pictures = new KeptPictures();
  /** Logins that the user has not looked at yet, by device id. */
  readonly newDevices = new Map<string, Device>();
  /** By conversation, for those that the user has left before their end. */
  readonly places = new Map<string, ScrollPlace>();
  /** The number of voice notes that are being recorded. */
  recordings = 0;
  /** Rises when the node was restored. An open chat then begins anew, because its seqs are void. */
  resets = 0;
  /** Set while the login has ended and the page can renew it. `reason` is an error code. */
  renewal: { reason: string; label: () => string; start: () => void } | undefined;

  /** Unless it is `persistent`, drafts stay in memory. */
  constructor(readonly chat: Chat, persistent: boolean) {
    const state = this.state = stateOf(chat, persistent);
    this.list = state.list;
    this.people = state.people;
    this.drafts = state.drafts;
    this.uploads = state.uploads;
    this.searcher = state.searcher;
    this.keys = new Keys(chat);
    this.people.deletedLabel = which => t(which);
    for (const store of [state.list, state.people, state.drafts, state.uploads, state.invitations, state.rights])
      store.subscribe(redraw);
    for (const [id, text] of persistent ? storage.takeAll(`draft ${chat.user} `) : []) // Release 0.2 kept them there.
      this.drafts.set(id, text);
    void this.drafts.load();
    chat.on("device_added", device => {
      this.newDevices.set(device.device, device);
      redraw();
    });
    chat.on("state", state => {
      if (state.code === "kicked") // The offline bar is gone before one can read it.
        toast(errorText(state));
      redraw();
    });
    chat.on("reset", () => {
      ++this.resets;
      this.places.clear();
      closeOverlays();
      toast(t("restored"));
    });
    chat.on("scheduled", ({ state }) => state === "refused" && toast(t("scheduledRefused")));
    chat.on("store_failed", () => toast(t("storeFailed")));
    chat.on("push", ({ member, value }) => {
      if (member === "dropped")
        toast(t("dropped", value.count));
    });
  }

  get server() {
    return serverAt(this.chat.url);
  }

  get online(): boolean {
    return this.chat.state.name === "online";
  }

  /** Whether the user has a right outside of rooms. It is true until a node has reported otherwise. */
  may(right: Right): boolean {
    return this.state.may(right);
  }

  /** Whether a reload would lose something. Drafts and the outbox are stored. */
  get hasUnsavedWork(): boolean {
    return this.recordings > 0 || this.state.hasUnsavedWork;
  }

  get hasAdditions(): boolean {
    return this.server.features.includes("additions");
  }

  /** Polls, scheduled messages and the list of files need a node that stores the messages and can read them. */
  takesAdditions({ info, sealed, isOnlyWatched }: Conversation): boolean {
    return this.hasAdditions && !sealed && !isOnlyWatched && info?.kind !== "live";
  }

  canSearch(conversation: Conversation): boolean {
    return isSearchable(conversation, this.server.features, !!this.keys.present);
  }

  titleOf(conversation: Conversation): string {
    return this.people.titleOf(conversation);
  }

  dismissNewDevices(): void {
    this.newDevices.clear();
    redraw();
  }
}

export const SessionContext = createContext<Session | undefined>(undefined);

export function useSession(): Session {
  return useContext(SessionContext)!;
}
