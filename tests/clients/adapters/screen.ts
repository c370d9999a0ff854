// The screen of a conversation, from the stores behind useMessages, useRoom, useNames and useTyping.

import type { Chat, Conversation, Happened, Said, View, ViewOptions } from "../../../web/client/src/index.js";
import { Activity, Room, stateOf, unexpired } from "../../../web/client/src/internal.js";
import type { Window } from "../protocol.js";

export class Screen {
  readonly view: View;
  readonly #room: Room;
  readonly #activity: Activity;
  readonly #stops: (() => void)[];

  constructor(chat: Chat, conversation: Conversation, options: ViewOptions, show: (state: Window) => void) {
    this.view = conversation.view({ ...options, with: ["people"] });
    this.#room = new Room(chat, conversation, this.view);
    this.#activity = new Activity(chat, conversation, false);
    this.#stops = [this.view, this.#room, this.#activity, stateOf(chat).people]
      .map(store => store.subscribe(() => show(this.state())));
  }

  state(): Window {
    const { chat, conversation: { can, sealed, watching }, pins } = this.#room;
    const messages = this.view.get().map(row => {
      const { key, seq, type, text, receipt, sender, waiting, reacted } = row;
      const { reactions, replies, file, attachments, edited, tally } = row as Said;
      const files = file ? [file] : attachments ?? [];
      return {
        links: files.flatMap(x => [x.url ?? [], x.thumbnail?.url ?? []].flat()),
        avatar: chat.profiles.get(sender)?.avatar_url,
        key, seq, type, text, receipt, reactions, replies, sender, edited, reacted, tally,
        event_kind: (row as Happened).event_kind, name: stateOf(chat).people.nameOf(sender),
        file: files[0]?.name, refused: waiting?.refused?.code,
      };
    });
    return {
      messages, can, sealed, watching, at_end: this.view.atEnd, typing: this.#activity.typing,
      pins: unexpired(chat, pins).map(pin => pin.text ?? ""),
    };
  }

  close(): void {
    this.#stops.forEach(stop => stop());
  }
}
