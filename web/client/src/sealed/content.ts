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
import type { Content, Data } from "../wire/types.js";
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
  const { text, file, location, kind, body = "", reply_to = 0, mentions = [], forwarded = "", data } = x;
  const content: Init<schema.Content> = file ? {
    file: {
      name: file.name, type: file.type, size: BigInt(file.size), hash: unhex(file.sha256), key: unhex(file.key!),
      width: file.width, height: file.height, preview: unhex(file.preview ?? ""),
    },
  } : location ? { location } : kind ? { custom: { kind, body: unhex(body) } } : { text };
  const composed = {
    content, reply_to: BigInt(reply_to), mentions: mentions.map(normalize), forwarded: normalize(forwarded),
    data: data && JSON.stringify(data),
  };
  return encode(schema.Content, reply_to || mentions[0] || forwarded || data ? { composed } : content);
}

/** Throws a CodecError if a node would refuse the content. */
export function fromFrame(padded: Bytes): Content {
  const end = segmentBounds(padded)?.at(-1) ?? fail("truncated frame");
  if (padded.subarray(end).some(byte => byte))
    fail("the padding is not zero");
  const root = decode(schema.Content, padded.subarray(0, end));
  const { content = root, reply_to, mentions, forwarded, data } = root.composed ?? {};
  const result = {
    ...bodyOf(content), ...reply_to && { reply_to: Number(reply_to) }, ...mentions?.length && { mentions },
    ...forwarded && { forwarded }, ...data && { data: parse(data) },
  } as Content;
  const problem = problemOf(result);
  return problem ? fail(problem.message) : result;
}

function bodyOf({ text, custom, file, location, interrupted }: schema.Content): Content {
  if (interrupted)
    fail("only the node marks a text as interrupted");
  if (!file)
    return custom ? { kind: custom.kind, body: hex(custom.body) } : location ? { location } : { text };
  const { name, type, size, hash, key, width, height, preview } = file;
  return {
    file: {
      name, type, size: Number(size), sha256: hex(hash), key: hex(key),
      ...width && height && { width, height }, ...preview.length && { preview: hex(preview) },
    },
  };
}

function parse(text: string): Data {
  try {
    return (JSON.parse(text) as Data | null) ?? fail("'data' is null");
  } catch {
    fail("'data' is no JSON");
  }
}

function problemOf({ text, file, location, kind, body, reply_to = 0, mentions = [], forwarded, data }: Content):
  ParleyError | undefined {
  const sizes: [size: number, most: number, what: string][] = [
    [sizeOf(text) + (body?.length ?? 0) / 2, maxTextBytes, "bytes in a message"],
    [sizeOf(kind), most.kind, "bytes in the kind of a message"],
    [sizeOf(file?.name), most.fileName, "bytes in the name of a file"],
    [sizeOf(file?.type), most.fileType, "bytes in the type of a file"],
    [(file?.preview?.length ?? 0) / 2, most.preview, "bytes in the preview of a picture"],
    [sizeOf(location?.label), most.label, "bytes in the label of a place"],
    [sizeOf(JSON.stringify(data)), most.data, "bytes in 'data'"],
    [mentions.length, most.mentions, "mentions in a message"],
  ];
  const [, limit, what] = sizes.find(([size, limit]) => size > limit) ?? [];
  if (what)
    return new ParleyError("too_large", `at most ${limit} ${what}`);
  if (text === "" || kind === "" || file?.name === "")
    return new ParleyError("bad_text", "a text must not be empty");
  if (!mentions.every(isName) || (forwarded && !isName(forwarded)))
    return new ParleyError("bad_name", "a message names something that is no user name");
  const demands: [holds: boolean, what: string][] = [
    [[text, file, location, kind].filter(x => x !== undefined).length === 1, "one of text, file, location and kind"],
    [typeof (text ?? kind ?? file?.name ?? "") === "string", "a text that is a string"],
    [isHex(body) && isHex(file?.preview), "bytes in hexadecimal digits"],
    [!file || [file.sha256, file.key].every(x => x?.length === 64 && isHex(x)), "the hash and the key of its file"],
    [[reply_to, file?.size ?? 0].every(x => Number.isSafeInteger(x) && x >= 0), "whole numbers of at least 0"],
    [!location || (Math.abs(location.latitude) <= 90 && Math.abs(location.longitude) <= 180), "a place on the earth"],
    [data === undefined || isObject(data), "an object as 'data'"],
  ];
  const [, lacking] = demands.find(([holds]) => !holds) ?? [];
  return lacking ? new ParleyError("malformed", `a message needs ${lacking}`) : undefined;
}
