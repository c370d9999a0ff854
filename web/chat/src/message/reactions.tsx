import { h } from "preact";
import { useState } from "preact/hooks";

import type { Reactor } from "../client.js";
import { emojiNamed } from "../emoji/catalog.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { listOf, numeral } from "../texts/format.js";
import { attempt } from "../ui/overlays.js";
import { allowedActions } from "./allowed.js";
import type { ActiveProps, MessageProps } from "./props.js";
import { reactOrUndo } from "./requests.js";

const namesInTitle = 20;

export const signOf = (reaction: string) => emojiNamed(reaction) ?? reaction;

export function toggleReaction({ conversation, message }: MessageProps, reaction: string): void {
  attempt(reactOrUndo(conversation, message, reaction));
}

/** A button names those who reacted, once the pointer is over it. */
export function Reactions(props: ActiveProps) {
  const session = useSession();
  const { people } = session;
  const mayReact = allowedActions(session, props.room, props.message).react;
  const { conversation, message: { seq, reactions = {}, reacted = [] } } = props;
  const counts = JSON.stringify(reactions);
  const [known, setKnown] = useState<{ counts: string; all: Reactor[] }>();
  const load = () => known?.counts === counts
    || inBackground(conversation.reactions(seq).then(all => setKnown({ counts, all })));
  const namesFor = (reaction: string) => known?.counts !== counts ? undefined : listOf(known.all
    .filter(reactor => reactor.with.includes(reaction)).slice(0, namesInTitle).map(({ user }) => people.nameOf(user)));
  return (
    <div class="reactions" onMouseEnter={load}>
      {Object.entries(reactions).map(([reaction, count]) =>
        <button key={reaction} tabIndex={props.tabIndex} aria-pressed={reacted.includes(reaction)}
          title={namesFor(reaction)} aria-disabled={!mayReact}
          onClick={() => mayReact && toggleReaction(props, reaction)}>
          {signOf(reaction)} {numeral(count)}
        </button>)}
    </div>
  );
}
