import { createContext } from "preact";
import { useContext } from "preact/hooks";

import { Growing, type Chat, type Conversation, type Device, type Right, type Said, type Shown } from "../client.js";
import type { Chosen } from "../message/mentions.js";
import { deletedName, inPlainOrder } from "../people/names.js";
import { errorText, t } from "../texts/index.js";
import { closeOverlays, toast } from "../ui/overlays.js";
import { keepLoaded } from "./background.js";
import { ChatList } from "./chat_list.js";
import { Drafts } from "./drafts.js";
import { Invitations } from "./invitations.js";
import { KeptPictures } from "./kept_pictures.js";
import { Keys } from "./keys.js";
import { People } from "./people.js";
import { redraw } from "./redraw.js";
import { Searcher } from "./searcher.js";
import { serverAt } from "./server.js";
import { Uploads } from "./uploads.js";

/** The message that the user is answering or editing. */
export interface Task {
  kind: "reply" | "edit";
  message: Shown & Said;
}

/** The first message on the screen, and the distance of its lower edge from the top. */
export interface ScrollPlace {
  seq: number;
  offset: number;
}

/** Everything that belongs to the user who is signed in. Elements with the same chat share it. */
export class Session {
  readonly list: ChatList;
  readonly people: People;
  readonly drafts: Drafts;
  /** The members whom the user has picked for a draft or an edit, by its key. */
  readonly chosenMentions = new Map<string, Chosen>();
  readonly uploads: Uploads;
  readonly invitations: Invitations;
  readonly growing: Growing;
  readonly keys: Keys;
  readonly searcher = new Searcher();
  readonly pictures = new KeptPictures();
  /** Logins that the user has not looked at yet, by device id. */
  readonly newDevices = new Map<string, Device>();
  /** By conversation, for those that the user has left before their end. */
  readonly places = new Map<string, ScrollPlace>();
  /** The messages that composers answer or edit, by the key of the draft. */
  readonly tasks = new Map<string, Task>();
  /** The texts of edits that are neither saved nor cancelled, by conversation and message. */
  readonly edits = new Map<string, string>();
  /** The number of voice notes that are being recorded. */
  recordings = 0;
  /** Rises when the node was restored. An open chat then begins anew, because its seqs are void. */
  resets = 0;

  /** Unless it is `persistent`, drafts stay in memory. */
  constructor(readonly chat: Chat, persistent: boolean) {
    this.list = new ChatList(chat);
    this.people = new People(chat);
    this.drafts = new Drafts(chat.user, persistent);
    this.uploads = new Uploads(chat);
    this.invitations = new Invitations(chat);
    this.growing = new Growing(chat);
    this.keys = new Keys(chat);
    keepLoaded(chat, async () => void (chat.can ?? await chat.profile()));
    chat.on("can", redraw);
    chat.on("device_added", device => {
      this.newDevices.set(device.device, device);
      redraw();
    });
    chat.on("state", state => {
      if (state.code === "kicked") // The offline bar is gone before one can read it.
        toast(errorText(state));
      redraw();
    });
    chat.on("refused", entry => {
      if (entry.member !== "send") // A refused message stays in its chat; a refused change has no place there.
        chat.drop(entry.key);
    });
    chat.on("reset", () => {
      ++this.resets;
      [this.places, this.tasks, this.edits].forEach(x => x.clear());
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

  /** Whether the user has a right outside of rooms. It is true until a node has said otherwise. */
  may(right: Right): boolean {
    return this.chat.can?.includes(right) ?? true;
  }

  /** Whether a reload would lose something. Drafts and the outbox are stored. */
  get hasUnsavedWork(): boolean {
    return this.edits.size > 0 || this.recordings > 0 || this.uploads.hasFiles;
  }

  get hasAdditions(): boolean {
    return this.server.features.includes("additions");
  }

  /** Polls, scheduled messages and the list of files need a node that stores the messages and can read them. */
  takesAdditions({ info, sealed }: Conversation): boolean {
    return this.hasAdditions && !sealed && info?.kind !== "live";
  }

  /** A device with keys searches a sealed conversation itself. */
  canSearch({ info, sealed }: Conversation): boolean {
    return info !== undefined && info.kind !== "live"
      && (sealed ? !!this.keys.present : this.server.features.includes("search"));
  }

  titleOf({ peer, title }: Conversation): string {
    return peer ? this.people.nameOf(peer) : title === deletedName ? t("deletedRoom") : inPlainOrder(title);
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
