// Gives the body of a message the library's shape. The node's twin is schema/json/message.cpp. It also adds
// English phrases to events, which the library's types do not have.

import type { Struct } from "../codec/layout.js";
import { fromParts, textParts } from "../wire/mentions.js";
import { hex64 } from "./hex.js";
import type { Links } from "./links.js";
import {
  Annotation, Content_File, Content_Location, Content_Poll, Content_PushText, Content_Sealed, Event, Tally, Tombstone,
  type Content, type Message, type Revision,
} from "./schema.js";

/** What forms and shapes take from the code that calls them. */
export interface Output {
  links?: Links;
  /** Writes a struct as its annotations say. */
  struct<T>(type: Struct<T>, x: T): object;
}

const unknown = { type: "unknown" };

/** Undefined, which JSON leaves out, for zero, false and what is empty. */
export const optional = <T>(x: T): T | undefined => x && (x as { length?: number }).length !== 0 ? x : undefined;

/** Nodes check what they store. Like them, this gives an empty object for a text that is no JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}

function linkedFile(x: Content_File, url: string | undefined, out: Output): object {
  const { thumbnail, ...rest } = out.struct(Content_File, x) as { thumbnail?: object };
  return { ...rest, url, thumbnail: thumbnail && { ...thumbnail, url: url && `${url}&thumbnail=true` } };
}

/** Like a node's JSON, this also has spans for derived names that their writer gave none. */
function content(x: Content, message: Message, out: Output): object {
  const { text } = x.composed?.content ?? x;
  const mention_spans = optional(x.composed?.mention_spans);
  return {
    ...fields(x, message, out),
    mention_spans: text?.includes("@u-") ? fromParts(textParts({ text, mention_spans })).mention_spans : mention_spans,
  };
}

/** `message` decides the addresses of the files. */
function fields(x: Content, message: Message, out: Output): object {
  const { text, custom, file, location, composed, sealed, interrupted } = x;
  if (composed) {
    const { reply_to, mentions, forwarded, data, attachments, fallback, thread, mention_all, expires, alert } =
      composed;
    const { summary, push, poll, also_in_room } = composed;
    return {
      ...fields(composed.content, message, out),
      reply_to: optional(reply_to), mentions: optional(mentions), forwarded: optional(forwarded),
      data: data ? parseJson(data) : undefined,
      attachments: optional(attachments)?.map((y, i) => linkedFile(y, out.links?.file(message, i), out)),
      fallback: optional(fallback), thread: optional(thread), mention_all: optional(mention_all),
      expires: optional(expires), alert: alert === "normal" ? undefined : alert,
      summary: optional(summary), also_in_room: optional(also_in_room),
      push: push.title || push.text || push.sound ? out.struct(Content_PushText, push) : undefined,
      poll: optional(poll.options) && out.struct(Content_Poll, poll),
    };
  }
  if (file)
    return { file: linkedFile(file, out.links?.file(message), out) };
  if (sealed) {
    const { files, ...rest } = out.struct(Content_Sealed, sealed) as { files?: object[] };
    return { sealed: { ...rest, files: files?.map((y, i) => ({ ...y, url: out.links?.file(message, i) })) } };
  }
  return text !== undefined ? { text, interrupted: optional(interrupted) }
    : location ? { location: out.struct(Content_Location, location) } : custom ?? unknown;
}

function revision(what: Revision, x: Message, out: Output): object {
  const { target, count, message, thread, keeps_file } = what;
  const change = ["edit", "recall", "react", "unreact"].find(name => name in what);
  const reaction = what.react ?? what.unreact;
  return !change ? unknown : {
    type: "revision", target, change, message: optional(message), thread: optional(thread),
    keeps_file: optional(keeps_file), ...what.edit && content(what.edit, x, out), ...reaction && { reaction, count },
  };
}

function body(x: Message, out: Output): object {
  if (x.content)
    return content(x.content, x, out);
  if (x.event)
    return { type: "event", ...out.struct(Event, x.event) };
  if (x.revision)
    return revision(x.revision, x, out);
  if (x.tombstone)
    return { type: "tombstone", ...out.struct(Tombstone, x.tombstone) };
  if (!x.revised)
    return unknown;
  const { edited, reactions, replies, last_reply, annotations, tally } = x.revised;
  const records = reactions.filter(y => y.record).map(y => [y.what, Number(y.record)] as const);
  return {
    ...content(x.revised.content, x, out), edited: optional(edited), ...replies && { replies, last_reply },
    reactions: optional(reactions) && Object.fromEntries(reactions.map(({ what, count }) => [what, count])),
    reaction_records: optional(records) && Object.fromEntries(records),
    own_reactions: optional(reactions.filter(y => y.own).map(y => y.what)),
    annotations: optional(annotations)?.map(y =>
      ({ ...out.struct(Annotation, y), ...y.picture && { picture_url: out.links?.picture(x.conversation, x.seq) } })),
    tally: optional(tally.counts) && out.struct(Tally, tally),
  };
}

export const messageBody = (x: Message, out: Output): object => ({
  type: "message", client_id: x.device ? { device: hex64(x.device), counter: `${x.counter}` } : undefined,
  ...body(x, out),
});
