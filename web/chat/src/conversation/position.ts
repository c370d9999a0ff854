// Where the user is in a timeline: the place it opens at, jumps, older pages and the read cursor.

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

import type { Conversation, Shown, View } from "../client.js";
import { openContext } from "../message/dialogs.js";
import { inBackground, throttle } from "../state/background.js";
import { chatPath, navigate, route } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { useLoad } from "../ui/hooks.js";
import { toast } from "../ui/overlays.js";
import { ScrollKeeper } from "./scroll_keeper.js";

/** A view has no gaps, so reaching a message loads all later ones. This limits the time that it takes. */
const maxLoadedAtOnce = 500;

export function usePosition(conversation: Conversation, view: View, messages: Shown[]) {
  const session = useSession();
  const { info, unread } = conversation;
  const box = useRef<HTMLDivElement>(null);
  const keeper = useMemo(() => new ScrollKeeper(), []);
  const [atEnd, setAtEnd] = useState(true);
  const find = (selector: string) => box.current!.querySelector<HTMLElement>(selector);
  useLayoutEffect(() => keeper.attach(box.current!), []);
  useLayoutEffect(() => keeper.restore());

  // The unread line is set once, by the first message that arrived out of sight.
  const readBefore = useRef<number>();
  if (unread > 0 && (document.hidden || !atEnd))
    readBefore.current ??= info!.read;

  const { value: ready = false } = useLoad(async () => {
    await view.loaded;
    if (conversation.unread > 0) {
      const { read, head } = conversation.info!;
      readBefore.current = read;
      await view.reach(Math.max(read + 1, head - maxLoadedAtOnce)).catch(() => false);
    }
    return true;
  });
  useLayoutEffect(() => {
    if (ready && find(".unread-line"))
      keeper.show(find(".unread-line"));
  }, [ready]);

  // A seq in the address is a jump. It is then removed, so the same link works again.
  const wanted = ready ? route().seq : 0;
  const [marked, setMarked] = useState(0);
  const { value: jump } = useLoad(async () => {
    const isFar = wanted < (messages[0]?.seq ?? 0) - maxLoadedAtOnce;
    if (wanted && !isFar)
      await view.reach(wanted).catch(() => false);
    return { seq: wanted, isFar };
  }, [wanted]);
  useLayoutEffect(() => {
    if (!jump?.seq)
      return;
    const row = find(`[data-seq="${jump.seq}"]`);
    if (row)
      keeper.show(row);
    else if (jump.isFar)
      openContext(conversation, jump.seq);
    else
      toast(t("error_unknown_message"));
    row?.focus({ preventScroll: true });
    setMarked(jump.seq);
    navigate(chatPath(conversation), "replaceState");
  }, [jump]);

  // What the user sends brings the end into view.
  const sending = messages.at(-1)?.waiting?.key;
  useLayoutEffect(() => {
    if (sending)
      keeper.show();
  }, [sending]);

  const markRead = useMemo(() => throttle(150, () => {
    if (box.current && !document.hidden && session.online && conversation.unread > 0)
      inBackground(conversation.read(keeper.follows ? undefined : keeper.lastSeenSeq));
  }), []);
  const loading = useRef(false);
  const loadOlder = async () => {
    loading.current = true;
    // A page may have nothing to show, as when it holds only reactions.
    while (box.current && keeper.isNearTop && await view.older().catch(() => false))
      await new Promise(requestAnimationFrame);
    loading.current = false;
  };
  const update = () => {
    setAtEnd(keeper.follows);
    if (!ready)
      return;
    markRead();
    if (!loading.current)
      void loadOlder();
  };
  useEffect(update, [ready, unread, document.hidden, session.online]);

  return {
    box, ready, atEnd, marked, readBefore: readBefore.current ?? Infinity,
    toEnd: () => keeper.show(),
    onScroll: () => {
      keeper.scrolled();
      update();
    },
  };
}
