import { createContext } from "preact";
import { useContext } from "preact/hooks";

import { Growing, type Chat, type Conversation, type Device } from "../client.js";
import { deletedName } from "../people/names.js";
import { Push } from "../push/push.js";
import { errorText, t } from "../texts/index.js";
import { toast } from "../ui/overlays.js";
import { ChatList } from "./chat_list.js";
import { Drafts } from "./drafts.js";
import { Invitations } from "./invitations.js";
import { KeptPictures } from "./kept_pictures.js";
import { Keys } from "./keys.js";
import { People } from "./people.js";
import { redraw } from "./redraw.js";
import { Uploads } from "./uploads.js";

/** Everything that belongs to the user who is signed in. */
export class Session {
  readonly list: ChatList;
  readonly people: People;
  readonly drafts: Drafts;
  readonly uploads = new Uploads();
  readonly invitations: Invitations;
  readonly growing: Growing;
  readonly keys: Keys;
  readonly push: Push;
  readonly pictures = new KeptPictures();
  /** Logins that the user has not looked at yet, by device id. */
  readonly newDevices = new Map<string, Device>();

  constructor(readonly chat: Chat) {
    this.list = new ChatList(chat);
    this.people = new People(chat);
    this.drafts = new Drafts(chat.user);
    this.invitations = new Invitations(chat);
    this.growing = new Growing(chat);
    this.keys = new Keys(chat);
    this.push = new Push(chat);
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

  get online(): boolean {
    return this.chat.state.name === "online";
  }

  titleOf({ peer, title }: Conversation): string {
    return peer ? this.people.nameOf(peer) : title === deletedName ? t("deletedRoom") : title;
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
