import { h } from "preact";
import { useState } from "preact/hooks";

import { MessageSearch, type Conversation } from "../client.js";
import { useUnexpired } from "../message/expiry.js";
import { useObserved } from "../state/observed.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { More, SearchBox, useInitialFocus } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { IconButton } from "../ui/icon.js";
import { isComposing, navigateResults } from "../ui/keyboard.js";
import { coversMessages } from "../ui/side_panel.js";
import { MessageHit, wordsOf } from "./hit.js";

export function Search({ conversation, close }: { conversation: Conversation; close: () => void }) {
  const { state } = useSession();
  const panel = useInitialFocus();
  const [text, setText] = useState("");
  const search = useObserved(() => new MessageSearch(state, conversation));
  const shown = useUnexpired(search.hits);
  const words = wordsOf(text);
  const hint = conversation.sealed ? "searchSealedHint" : "searchHint";
  const change = (value: string) => {
    setText(value);
    void search.find(value);
  };
  const show = (seq: number) => {
    if (coversMessages(panel.current!))
      close();
    openChat(conversation, seq);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || isComposing(event))
      return navigateResults(event);
    event.preventDefault(); // Otherwise the same press closes a bubble.
    close();
  };
  return (
    <section class="side-panel search" role="search" ref={panel} onKeyDown={onKeyDown}>
      <div class="bar">
        <SearchBox label={t("search")} value={text} change={change} />
        <IconButton icon="close" label={t("close")} onClick={close} />
      </div>
      <div class="scroller">
        <ErrorLine error={search.error} />
        <small role="status">
          {words.length === 0 ? t(hint) : search.searching ? t("searching")
            : !search.hasMore && t("foundCount", shown.length)}
        </small>
        <ul class="rows">
          {shown.map(message =>
            <MessageHit key={message.seq} message={message} words={words} open={() => show(message.seq)} />)}
        </ul>
        {search.hasMore && <More count={shown.length} load={search.more} />}
      </div>
    </section>
  );
}
