// The forms and shapes of requests, which the schema leaves to be written by hand. The node's twins are
// schema/json/forms.cpp, request.cpp and content.cpp.

import type { Init, Struct } from "../codec/layout.js";
import type { FieldReader } from "./fields.js";
import { idFromHex } from "./hex.js";
import { optional } from "./messages.js";
import * as schema from "./schema.js";

/** Reads a struct as its annotations say. */
type Read = (x: FieldReader, type: Struct) => object;

const linkCodeBytes = 16;

export const forms: Record<string, (x: FieldReader, name: string) => unknown> = {
  name: (x, name) => x.user(name),
  decimal: (x, name) => x.uint64(name),
  own_counter: (x, name) => x.uint64(name, x.context.counter),
  short_id: (x, name) => x.shortId(name),
  base64: (x, name) => x.base64(name),
  end_time: (x, name) => x.endTime(name),
  exact_time: (x, name) => x.time(name),
  end_of_mute: (x, name) => x.time(name),
  json: (x, name) => x.json(name),
  feed: (x, name) => x.uint32(name),
  positive: (x, name) => x.uint32(name),
  page: (x, name) => x.id(name),
};

/** The fields of requests whose default is not zero. The schema does not have these defaults. */
export const defaults: Record<string, (x: FieldReader) => object> = {
  hello: x => ({ version: x.uint32("version", 1n) }),
};

const membersOf = (type: Struct) =>
  ({ names: type.fields().flatMap(([name, , , tag]) => tag === undefined ? [] : name) });

const addressee = (x: FieldReader) =>
  x.text("to").startsWith("@") ? { user: x.user("to") } : { conversation: x.id("to") };

function content(x: FieldReader, read: Read): Init<schema.Content> {
  const attachments = x.objects("attachments", y => read(y, schema.Content_File));
  const choices: Record<string, (name: string) => Init<schema.Content>> = {
    text: name => ({ text: x.text(name) }),
    kind: name => ({ custom: { kind: x.text(name), body: x.bytes("body") } }),
    file: name => ({ file: x.object(name, y => read(y, schema.Content_File)) }),
    location: name => ({ location: x.object(name, y => read(y, schema.Content_Location)) }),
    sealed: name => ({ sealed: x.object(name, y => read(y, schema.Content_Sealed)) }),
  };
  const content = attachments[0] && !Object.keys(choices).some(name => x.has(name)) ? { text: "" }
    : x.oneOf<Init<schema.Content>>(choices);
  const composed = {
    content, reply_to: x.uint64("reply_to"), mentions: x.users("mentions"), forwarded: x.user("forwarded"),
    data: x.json("data"), attachments, fallback: x.uint32("fallback"), thread: x.uint64("thread"),
    mention_all: x.flag("mention_all"), expires: x.time("expires"),
    mention_spans: x.objects("mention_spans", y => read(y, schema.Content_MentionSpan)),
    summary: optional(x.text("summary")), also_in_room: x.flag("also_in_room"),
    push: x.has("push") ? x.object("push", y => read(y, schema.Content_PushText)) : undefined,
    poll: x.has("poll") ? x.object("poll", y => read(y, schema.Content_Poll)) : undefined,
  };
  const alert = x.word("alert", schema.Alert, "normal");
  return alert !== "normal" || Object.values<unknown>(composed).some(value => value !== content && optional(value))
    ? { composed: { ...composed, alert } } : content;
}

/** Each returns further fields of its struct. */
export const shapes: Record<string, (x: FieldReader, read: Read, type: Struct) => object> = {
  Credentials: x => x.oneOf<Init<schema.ClientFrame_Login>>({
    password: name => ({ password: x.need("name").text(name) }),
    token: name => ({ token: x.need("name").bytes(name) }),
    jwt: name => ({ jwt: x.text(name) }),
  }),
  Resume: (x, read): Init<schema.ClientFrame_Login> => ({ resume: x.objects("resume", y => read(y, schema.Cursor)) }),
  WhichDevices: x => x.oneOf<Init<schema.ClientFrame_Revoke>>({
    devices: name => ({ devices: x.list(name, item => item.shortId(name)) }),
    others: name => ({ others: x.flag(name) }),
  }),

  Content: content,
  PictureSize(x): Init<schema.Content_File> {
    x.text("url"); // A forwarded file has one.
    return { width: x.uint32("width"), height: x.uint32("height") };
  },
  FileAddress(x) {
    x.text("url");
    return {};
  },
  PictureAddress(x) {
    x.text("picture_url");
    return {};
  },
  Addressee: (x, _, type): Init<schema.ClientFrame_Send> | Init<schema.ClientFrame_Schedule> =>
    type === schema.ClientFrame_Schedule ? addressee(x) : { to: addressee(x) },
  GrowingText: (x, read): Init<schema.ClientFrame_Grow> =>
    ({ to: addressee(x), content: x.text("step") === "interrupt" ? undefined : content(x, read) }),
  Change(x, read): Init<schema.ClientFrame_Revise> {
    const change = x.word("change", membersOf(schema.Revision));
    const edit = change === "edit" ? content(x, read) : undefined;
    const value = edit ?? (change === "recall" ? null : x.need("reaction").text("reaction"));
    const drops_attachments = edit && x.has("attachments") && !edit.composed?.attachments?.length;
    return { what: { target: x.need("target").uint64("target"), [change]: value, drops_attachments } };
  },

  Entrance: (x): Init<schema.ClientFrame_CreateRoom> => ({ access: x.word("access", schema.Access, "closed") }),
  // A Void member ignores its value.
  ContactChange: x => ({ [x.word("change", membersOf(schema.ClientFrame_ChangeContact))]: x.text("text") }),
  LinkChange(x): Init<schema.ClientFrame_LinksRequest> {
    const change = x.word("change", { names: ["list", "make", "revoke"] }, "list");
    if (change !== "make")
      return change === "list" ? { list: null } : { revoke: x.shortId("link") };
    const make = x.has("code") ? x.bytes("code") : x.context.randomBytes(linkCodeBytes);
    return { make, seconds: x.uint32("seconds"), uses: x.uint32("uses") };
  },

  ListPlace(x): Init<schema.ClientFrame_ConversationsRequest> {
    const page = x.matching("page", /^([\da-f]{32}\.\d+\.[0-3])?$/, "the 'next' of an answer");
    const [id, time, flags] = page.split(".");
    return {
      which: x.word("which", schema.ClientFrame_ConversationsRequest_Which, "shown"),
      ...id && { after: idFromHex(id), active: BigInt(time!), pinned: !!(+flags! & 1), by_sort_time: +flags! > 1 },
    };
  },
  PageBefore: x => x.has("page") ? { before: x.uint64("page") } : {},
  RestOfNotice(x) {
    x.skipRest();
    return {};
  },
};
