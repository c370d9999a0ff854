import { createContext } from "preact";
import { useContext } from "preact/hooks";

import { Growing, type Chat, type Conversation, type Device, type Said, type Shown } from "../client.js";
import { deletedName, inPlainOrder } from "../people/names.js";
import { errorText, t } from "../texts/index.js";
import { toast } from "../ui/overlays.js";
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
  /** The messages that drafts answer, by the key of the draft. */
  readonly replies = new Map<string, Task>();

  /** Unless it is `persistent`, drafts stay in memory. */
  constructor(readonly chat: Chat, persistent: boolean) {
    this.list = new ChatList(chat);
    this.people = new People(chat);
    this.drafts = new Drafts(chat.user, persistent);
    this.uploads = new Uploads(chat);
    this.invitations = new Invitations(chat);
    this.growing = new Growing(chat);
    this.keys = new Keys(chat);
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
