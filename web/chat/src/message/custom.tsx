import { h, type ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";

import type { Said } from "../client.js";
import type { DrawMessage } from "../embed/contract.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { Replaceable, Replacement } from "../ui/replaceable.js";
import type { MessageProps } from "./props.js";

/** Lets the app draw a message of its own kind. Receipts and reactions do not draw it again. */
export function CustomMessage({ message, draw }: { message: Said; draw: DrawMessage }) {
  const data = useMemo(() => message, [draw, message.seq, message.edited, message.body]);
  return <Replacement part="kind" draw={draw} data={data}>{message.summary ?? t("unknownMessage")}</Replacement>;
}

/** Lets the app replace the content of any bubble. */
export function MessageBody({ conversation, message, children }: MessageProps & { children: ComponentChildren }) {
  const { chat, people } = useSession();
  const data = () =>
    ({ conversation, message, text: summary(message, people.nameOf), own: message.sender === chat.user });
  return <Replaceable part="messageBody" data={data}>{children}</Replaceable>;
}
