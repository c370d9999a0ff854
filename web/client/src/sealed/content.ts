// The content inside a sealed body: one frame of Cap'n Proto, then zeros. The node cannot check it, so the writer and
// every reader apply the node's checks (actors/core/session/request_check.cpp).

import * as schema from "../capnp/schema.js";
import { decode } from "../codec/decode.js";
import { encode } from "../codec/encode.js";
import { segmentBounds } from "../codec/framing.js";
import { fail, type Init } from "../codec/layout.js";
import { contentLimits as most, maxTextBytes } from "../limits.js";
import { ParleyError } from "../wire/errors.js";
import { normalize } from "../wire/ids.js";
import { fittingSpans, mentionedIn } from "../wire/mentions.js";
import { cutFallback, filesOf } from "../wire/messages.js";
import type { Content, Data, FileRef, Thumbnail } from "../wire/types.js";
import { hex, unhex, type Bytes } from "./mls/bytes.js";

const sizeOf = (text = "") => new TextEncoder().encode(text).length;
const isName = (text: string) => /^@?[\w.-]{1,64}$/.test(text);
const isHex = (text = "") => /^(?:[\da-f]{2})*$/i.test(text);
const isObject = (x: unknown) => typeof x === "object" && !!x && !Array.isArray(x);

/** Throws a ParleyError with the code that a node would answer. */
export function toFrame(x: Content): Bytes {
  const problem = problemOf(x);
  if (problem)
    throw problem;
  const { text, file, location, kind, body = "", reply_to = 0, forwarded = "", data } = x;
  const { attachments = [], thread = 0, mention_all, alert, mention_spans, summary } = x;
  const mentions = mentionedIn(x) ?? [];
  const content: Init<schema.Content> = file ? { file: packFile(file) }
    : location ? { location } : kind ? { custom: { kind, body: unhex(body) } } : { text };
  const composed = {
    content, reply_to: BigInt(reply_to), mentions: mentions.map(normalize), forwarded: normalize(forwarded),
    data: data && JSON.stringify(data), attachments: attachments[0] && attachments.map(packFile),
    thread: BigInt(thread), mention_all, alert, mention_spans: mention_spans?.[0] && mention_spans,
    summary: summary || undefined,
  };
  const isComposed =
    reply_to || mentions[0] || forwarded || data || attachments[0] || thread || mention_all || alert || summary;
  return encode(schema.Content, isComposed ? { composed } : content);
}

const packBytes = ({ type, size, sha256, key }: Thumbnail) =>
  ({ type, size: BigInt(size), hash: unhex(sha256), key: unhex(key!) });

const unpackBytes = ({ type, size, hash, key }: schema.Content_Thumbnail): Thumbnail =>
  ({ type, size: Number(size), sha256: hex(hash), key: hex(key) });

function packFile(file: FileRef): Init<schema.Content_File> {
  const { name, width, height, preview = "", thumbnail, duration_ms, waveform } = file;
  return {
    name, ...packBytes(file), width, height, preview: unhex(preview), duration_ms,
    ...thumbnail && { thumbnail: packBytes(thumbnail) }, ...waveform && { waveform: unhex(waveform) },
  };
}

function unpackFile(file: schema.Content_File): FileRef {
  const { name, width, height, preview, thumbnail, duration_ms, waveform } = file;
  return {
    name, ...unpackBytes(file), ...width && height && { width, height }, ...preview.length && { preview: hex(preview) },
    ...thumbnail.hash.length && { thumbnail: unpackBytes(thumbnail) }, ...duration_ms && { duration_ms },
    ...waveform.length && { waveform: hex(waveform) },
  };
}

/** Throws a CodecError if a node would refuse the content. */
export function fromFrame(padded: Bytes): Content {
  const end = segmentBounds(padded)?.at(-1) ?? fail("truncated frame");
  if (padded.subarray(end).some(byte => byte))
    fail("the padding is not zero");
  const root = decode(schema.Content, padded.subarray(0, end));
  const { content = root, reply_to, mentions, forwarded, data, attachments, fallback, thread, mention_all, alert } =
    root.composed ?? {};
  const { mention_spans, summary } = root.composed ?? {};
  const result = {
    ...bodyOf(content), ...reply_to && { reply_to: Number(reply_to) }, ...mentions?.length && { mentions },
    ...forwarded && { forwarded }, ...data && { data: parse(data) },
    ...attachments?.length && { attachments: attachments.map(unpackFile), fallback },
    ...thread && { thread: Number(thread) }, ...mention_all && { mention_all },
    ...(alert === "none" || alert === "ring") && { alert }, ...mention_spans?.length && { mention_spans },
    ...summary && { summary },
  } as Content;
  cutFallback(result);
  const problem = problemOf(result);
  return problem ? fail(problem.message) : result;
}

function bodyOf({ text, custom, file, location, interrupted }: schema.Content): Content {
  if (interrupted)
    fail("only the node marks a text as interrupted");
  return file ? { file: unpackFile(file) }
    : custom ? { kind: custom.kind, body: hex(custom.body) } : location ? { location } : { text };
}

function parse(text: string): Data {
  try {
    return (JSON.parse(text) as Data | null) ?? fail("'data' is null");
  } catch {
    fail("'data' is no JSON");
  }
}

type Size = [size: number, most: number, what: string];

const sizesOf = ({ name, type, preview = "", waveform = "", thumbnail }: FileRef): Size[] => [
  [sizeOf(name), most.fileName, "bytes in the name of a file"],
  [Math.max(sizeOf(type), sizeOf(thumbnail?.type)), most.fileType, "bytes in the type of a file"],
  [preview.length / 2, most.preview, "bytes in the preview of a picture"],
  [waveform.length / 2, most.waveform, "bytes in a waveform"],
  [thumbnail?.size ?? 0, most.thumbnail, "bytes in a thumbnail"],
];

function problemOf(content: Content): ParleyError | undefined {
  const { text, file, location, kind, body, reply_to = 0, forwarded, data, summary } = content;
  const { attachments = [], thread = 0, alert = "normal", mention_spans: spans = [] } = content;
  const mentions = mentionedIn(content) ?? [];
  const shown = file ? [file] : attachments;
  const files = filesOf(content);
  const numbers = [reply_to, thread, ...files.map(x => x.size), ...shown.map(x => x.duration_ms ?? 0)];
  const sizes: Size[] = [
    [sizeOf(text) + (body?.length ?? 0) / 2, maxTextBytes, "bytes in a message"],
    [sizeOf(kind), most.kind, "bytes in the kind of a message"],
    [attachments.length, most.attachments, "attachments in a message"],
    ...shown.flatMap(sizesOf),
    [sizeOf(location?.label), most.label, "bytes in the label of a place"],
    [sizeOf(JSON.stringify(data)), most.data, "bytes in 'data'"],
    [sizeOf(summary), most.summary, "bytes in 'summary'"],
    [mentions.length, most.mentions, "mentions in a message"],
    [spans.length, most.spans, "spans of mentions in a message"],
  ];
  const [, limit, what] = sizes.find(([size, limit]) => size > limit) ?? [];
  if (what)
    return new ParleyError("too_large", `at most ${limit} ${what}`);
  if ((text === "" && !attachments[0]) || kind === "" || shown.some(x => x.name === ""))
    return new ParleyError("bad_text", "a text must not be empty");
  if (!mentions.every(isName) || (forwarded && !isName(forwarded)))
    return new ParleyError("bad_name", "a message names something that is no user name");
  const demands: [holds: boolean, what: string][] = [
    [[text, file, location, kind].filter(x => x !== undefined).length === 1, "one of text, file, location and kind"],
    [!attachments[0] || text !== undefined, "a text beside its attachments, if only an empty one"],
    [[text ?? kind, summary, ...shown.map(x => x.name)].every(x => typeof (x ?? "") === "string"),
      "a text that is a string"],
    [isHex(body) && shown.every(x => isHex(x.preview) && isHex(x.waveform)), "bytes in hexadecimal digits"],
    [files.flatMap(x => [x.sha256, x.key]).every(x => x?.length === 64 && isHex(x)), "hashes and keys of its files"],
    [numbers.every(x => Number.isSafeInteger(x) && x >= 0), "whole numbers of at least 0"],
    [!location || (Math.abs(location.latitude) <= 90 && Math.abs(location.longitude) <= 180), "a place on the earth"],
    [fittingSpans(content).length === spans.length, "spans that begin at an @ of its text, in bytes of UTF-8"],
    [spans.every(x => x.user === normalize(x.user)), "names in lower case in its spans"],
    [data === undefined || isObject(data), "an object as 'data'"],
    [schema.Alert.names.includes(alert), "normal, none or ring as 'alert'"],
  ];
  const [, lacking] = demands.find(([holds]) => !holds) ?? [];
  return lacking ? new ParleyError("malformed", `a message needs ${lacking}`) : undefined;
}
