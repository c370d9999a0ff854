import { useEffect } from "preact/hooks";

import type { Conversation } from "../client.js";
import { useSurface } from "../ui/surface.js";
import { inBackground } from "./background.js";
import { redraw } from "./redraw.js";
import { useSession } from "./session.js";

/** The data that a backend gave a room. It costs a request, so it is loaded only if the app replaces the part. */
export function useRoomData(conversation: Conversation, part: "row" | "header") {
  const { online } = useSession();
  const wanted = !!useSurface().parts[part] && !conversation.peer && online;
  useEffect(() => {
    if (wanted && !conversation.data)
      inBackground(conversation.loadData());
    return wanted ? conversation.on("change", redraw) : undefined;
  }, [wanted]);
  return conversation.data;
}
