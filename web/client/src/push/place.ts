// Finds the conversation and the message of a push (docs/build/push.md, "Payloads").

import type { Chat, Conversation } from "../index.js";

export interface PushPlace {
  conversation: Conversation;
  /** It is 0 if the push names no message. */
  seq: number;
}

/** The fields in which Expo and Firebase wrap a payload. */
const wrappers =
  ["notification", "request", "content", "trigger", "payload", "remoteMessage", "data", "dataString", "body"];
const maxLevels = 6;

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Only `dataString` is parsed. A `body` that is a string is the text of the message, which its sender chooses. */
function payloadIn(value: unknown, levels: number): Record<string, unknown> | undefined {
  if (!value || typeof value !== "object" || !levels)
    return;
  const fields = value as Record<string, unknown>;
  if (fields.conversation)
    return fields;
  for (const name of wrappers) {
    const found = payloadIn(name === "dataString" ? parsed(fields[name] as string) : fields[name], levels - 1);
    if (found)
      return found;
  }
}

/**
 * Takes a payload, or a notification, response or task's data of expo-notifications, or a message of Firebase. Returns
 * undefined if it is for another user, or names no conversation. It needs no connection.
 */
export function placeOf(chat: Chat, notification: unknown): PushPlace | undefined {
  const { user, conversation, seq } = payloadIn(notification, maxLevels) ?? {};
  if (user === chat.user && typeof conversation === "string" && /^(?!0+$)[\da-f]{32}$/.test(conversation))
    return { conversation: chat.conversation(conversation), seq: /^\d{1,15}$/.test(String(seq)) ? Number(seq) : 0 };
}
