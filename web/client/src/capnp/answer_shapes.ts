// The forms and shapes of answers, which the schema leaves to be written by hand. The node's twins are
// schema/json/forms.cpp and answer.cpp.

import { decode } from "../codec/decode.js";
import { toBase64 } from "./base64.js";
import { forever } from "./fields.js";
import { hex64, idToHex } from "./hex.js";
import { messageBody, optional, parseJson, type Output } from "./messages.js";
import * as schema from "./schema.js";

/** Each record is the frame in which its message was stored. */
const storedMessages = (records: Uint8Array[], out: Output) => records.filter(optional)
  .flatMap(x => decode(schema.ServerFrame, x).message ?? []).map(x => out.struct(schema.Message, x));

export const forms: Record<string, (x: never, out: Output) => unknown> = {
  decimal: (x: bigint) => `${x}`,
  short_id: hex64,
  base64: (x: Uint8Array | Uint8Array[]) => Array.isArray(x) ? x.map(toBase64) : toBase64(x),
  end_of_mute: (time: bigint) => time === forever ? "forever" : time,
  day: (time: bigint) => new Date(Number(time) / 1000).toJSON()?.slice(0, 10),
  error_code: (code: string) => code,
  json: parseJson,
  events: parseJson,
  name: (name: string) => name,
  names: (people: { name: string }[]) => people.map(x => x.name),
  message: (x: Uint8Array | Uint8Array[], out) =>
    Array.isArray(x) ? storedMessages(x, out) : storedMessages([x], out)[0],
};

type Row = schema.ServerFrame_Conversation | schema.ServerFrame_Invitation | { user: schema.Id };

/** Each returns further fields of its struct. */
export const shapes: Record<string, (x: never, out: Output) => object | undefined> = {
  MessageBody: messageBody,
  PictureSize: ({ width, height }: schema.Content_File) => width || height ? { width, height } : {},
  EventValues: ({ kind, role, access, keep }: schema.Event, out) => ({
    ...["appointed", "inviters_changed", "mention_all_changed"].includes(kind) && { role },
    ...kind === "access_changed" && { access_kind: access },
    ...kind === "keep_changed" && { keep: out.struct(schema.Retention, keep) },
  }),

  // A page has one list, and its last row names the next page.
  NextPage(x: { more: boolean; by_sort_time?: boolean }) {
    const last = x.more ? (Object.values<unknown>(x).find(Array.isArray) as Row[]).at(-1) : undefined;
    return last && {
      next: "id" in last
        ? `${idToHex(last.id)}.${x.by_sort_time ? last.sort_time : last.active}.${+last.pinned + 2 * +!!x.by_sort_time}`
        : "room" in last ? last.room : last.user,
    };
  },
  RetryAdvice: ({ retryable, retry_after_ms }: schema.Error) => retryable ? { retry_after_ms } : {},
  Elsewhere: ({ elsewhere }: schema.Error) => ({ elsewhere }),
  SessionLength: (x: schema.ServerFrame_OnlineTimes_Session) => ({ seconds: (x.end - x.start) / 1_000_000n }),
  AvatarAddress: (x: schema.ServerFrame_UserProfile | schema.ServerFrame_User, out) =>
    ({ avatar_url: "user" in x ? out.links?.avatar(x) : undefined }),

  // The message around an annotation adds its address.
  PictureAddress: (x: schema.Annotation | schema.ServerFrame_Conversation | schema.ServerFrame_RoomsPage_Room, out) =>
    "seq" in x || !x.picture ? {} : { picture_url: out.links?.picture("id" in x ? x.id : x.room, x.picture) },

  // The message around the file adds its address.
  FileAddress: () => ({}),

  // These two only restore a field when JSON is read.
  IdOfName: () => ({}),
  OwnerOfRole: () => ({}),
};
