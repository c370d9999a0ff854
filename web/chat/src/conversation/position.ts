// Where the user is in a timeline. The timeline is a window on the conversation: it opens at any message, loads more
// at both edges, and forgets what is far from the screen.

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

import type { Conversation, Shown, View } from "../client.js";
import { inBackground } from "../state/background.js";
import { chatPath, useRoute } from "../state/route.js";
import { useSession, type ScrollPlace } from "../state/session.js";
import { t } from "../texts/index.js";
import { toast } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";
import { useReading } from "./reading.js";
import { ScrollKeeper } from "./scroll_keeper.js";

/** With more messages than this, the window keeps only those on the screen and `keptRows` on each side. */
const maxRows = 300;
const keptRows = 80;
/** At the end of a live or a watched room, so many new rows make it shrink. Each row adds to the cost of a message. */
const streamSlack = 30;

/** A seq, an earlier place, the first unread message, or the last message. "here" leaves the timeline where it is. */
type Place = number | ScrollPlace | "unread" | "end" | "here";

export interface Contents {
  view: View;
  /** What the view had when the page was rendered, and of that what has a row. */
  all: readonly Shown[];
  messages: Shown[];
  /** Rises when the user sends something, which brings the end into view. */
  sends: number;
}

export function usePosition(conversation: Conversation, { view, all, messages, sends }: Contents) {
  const session = useSession();
  const surface = useSurface();
  const wanted = useRoute().seq;
  const reading = useReading(conversation);
  const box = useRef<HTMLDivElement>(null);
  const keeper = useMemo(() => new ScrollKeeper(), []);
  const [atEnd, setAtEnd] = useState(true);
  useLayoutEffect(() => keeper.attach(box.current!, () => latestLook.current()), []);
  useLayoutEffect(() => {
    keeper.hasEnd = view.atEnd;
    keeper.restore();
  });

  // The unread line is set by the first message that arrived out of sight, and stays while the user reads on.
  const readBefore = useRef<number>(undefined);
  const wasCaughtUp = useRef(true);
  const drawLine = (cursor = reading.cursor()) => {
    readBefore.current = cursor;
    wasCaughtUp.current = false;
  };
  if (conversation.unread === 0)
    wasCaughtUp.current = true;
  else if (wasCaughtUp.current && (!surface.attended || !atEnd || reading.hasSkipped))
    drawLine();

  // While the window moves, rows pass through the page that nobody sees.
  const move = useRef<{ place: Place }>(undefined);
  const [arrival, setArrival] = useState<{ place: Place }>();
  const isStill = () => arrival !== undefined && arrival === move.current;
  const go = async (place: Place, cursor = reading.cursor()) => {
    const goal: { place: Place } = move.current = { place };
    if (place === "unread")
      drawLine(cursor);
    if (place !== "here" && !(place === "end" && view.atEnd)) {
      const seq = place === "unread" ? cursor + 1 : place === "end" ? undefined
        : typeof place === "object" ? place.seq : place;
      const isShown = await view.jump(seq).catch(() => false);
      const other = !isShown && typeof place === "number" && session.online
        && await conversation.load(place).catch(() => undefined);
      if (other && other.type === "message" && other.apart && goal === move.current) { // Only its thread shows it.
        surface.navigate(`${chatPath(conversation)}/thread/${other.thread}`, true);
        goal.place = { seq: other.seq, offset: 0 };
      }
    }
    if (goal === move.current)
      setArrival(goal);
  };
  useLayoutEffect(() => {
    const { place = "here" } = arrival ?? {};
    if (place === "end")
      keeper.show();
    else if (place === "unread")
      keeper.show(box.current!.querySelector<HTMLElement>(".unread-line") ?? rowFrom(readBefore.current! + 1));
    else if (typeof place === "object")
      keeper.show(rowFrom(place.seq), place.offset);
    else if (place !== "here")
      showMessage(place);
  }, [arrival]);
  const rowFrom = (seq: number) => keeper.rows().find(row => Number(row.dataset.seq) >= seq);
  const showMessage = (seq: number) => {
    const row = rowFrom(seq);
    if (row?.dataset.seq !== `${seq}`)
      toast(t(session.online ? "error_unknown_message" : "error_offline"), surface);
    else if (surface.mayTakeFocus)
      row.focus({ preventScroll: true });
    keeper.show(row);
    if (wanted === seq) // The same link then works again.
      surface.navigate(chatPath(conversation), true);
  };

  const open = () => {
    const { read = 0, unread_from } = conversation.info ?? {};
    if (!unread_from)
      return go(session.places.get(conversation.id) ?? (conversation.unread > 0 ? "unread" : "here"));
    inBackground(conversation.read(read)); // This removes the mark, and reads nothing.
    return go("unread", Math.min(read, unread_from - 1));
  };
  useLayoutEffect(() => () => {
    if (keeper.place)
      session.places.set(conversation.id, keeper.place);
    else
      session.places.delete(conversation.id);
    conversation.leave(view);
  }, []);
  useEffect(() => {
    if (wanted)
      void go(wanted);
    else
      void view.loaded.then(() => move.current ? undefined : open());
  }, [wanted]);
  useLayoutEffect(() => {
    if (sends > 0)
      void go("end");
  }, [sends]);

  const look = () => {
    if (!box.current)
      return;
    keeper.scrolled();
    setAtEnd(keeper.follows);
    const range = view.range ?? (session.online ? undefined : view.cachedRange);
    const [top, bottom] = keeper.onScreen;
    const isCovered = getComputedStyle(box.current).visibility === "hidden";
    if (!isStill() || !range || view.get() !== all || top >= bottom || isCovered)
      return;
    const [above, below] = [messages.slice(0, top), messages.slice(bottom)];
    reading.look({ above, below, range });
    const stored = messages.filter(item => item.seq > 0).length;
    const isLive = conversation.info?.kind === "live";
    const hasStreamed = keeper.follows && top > keptRows + streamSlack;
    if (isLive && hasStreamed)
      view.narrowLive(messages.length - top + keptRows);
    else if (!isLive
      && (stored > Math.max(maxRows, bottom - top + 2 * keptRows) || (conversation.isOnlyWatched && hasStreamed)))
      view.narrow(above.at(-keptRows)?.seq ?? 0, below[keptRows - 1]?.seq || undefined);
  };
  const latestLook = useRef(look);
  latestLook.current = look;
  useEffect(look);

  const loading = useRef(false);
  const mustCheckEdges = useRef(false); // A scroll during a load may reach an edge that the load has passed over.
  const loadAtEdges = async () => {
    if (!isStill())
      return;
    mustCheckEdges.current = true;
    if (loading.current)
      return;
    loading.current = true;
    const loadPage = async () =>
      (keeper.isNearTop && await view.older()) || (keeper.isNearBottom && await view.newer());
    while (box.current && mustCheckEdges.current) {
      mustCheckEdges.current = false;
      if (await loadPage().catch(() => false)) {
        mustCheckEdges.current = true; // A page may have nothing to show, as when it holds only reactions.
        await new Promise(requestAnimationFrame);
      }
    }
    loading.current = false;
  };
  useEffect(() => void loadAtEdges(), [arrival, session.online]);

  // The line belongs before the first unread message, which a window further on does not have.
  const hasLine = (view.range?.[0] ?? 0) <= (readBefore.current ?? -Infinity) + 1;
  return {
    box, atEnd,
    moving: !isStill(),
    marked: typeof arrival?.place === "number" ? arrival.place : 0,
    readBefore: hasLine ? readBefore.current! : Infinity,
    hasSkipped: reading.hasSkipped,
    go: (place: Place) => void go(place),
    onScroll: () => {
      look();
      void loadAtEdges();
    },
  };
}
