// AVIF and HEIC (ISO/IEC 23008-12). Their parts refer to each other by offset, so metadata is overwritten in place.
// The orientation is a property of the picture there, and not part of its EXIF data.

import { numberAt, textAt, type Bytes } from "./bytes.js";
import { emptyExif } from "./exif.js";

interface Box {
  type: string;
  body: Bytes;
}

export function stripHeif(bytes: Bytes): Bytes[] {
  const top = boxesIn(bytes);
  const meta = boxesIn(bodyOf(top, "meta").subarray(4));
  const types = itemTypes(bodyOf(meta, "iinf"));
  for (const { id, inMeta, extents } of itemPlaces(bodyOf(meta, "iloc"))) {
    const type = types.get(id);
    if (type !== "Exif" && type !== "mime") // The second is XMP.
      continue;
    const source = inMeta ? bodyOf(meta, "idat") : bytes;
    const parts = extents.map(([at, length]) => source.subarray(at, length ? at + length : undefined));
    parts.forEach(part => part.fill(type === "Exif" ? 0 : 0x20));
    if (type === "Exif" && parts[0] && parts[0].length >= 4 + emptyExif.length) // Some readers refuse mere zeros.
      parts[0].set(emptyExif, 4);
  }
  // Phones append the film of a motion photo in a box of their own.
  top.filter(({ type }) => !/ftyp|meta|mdat|moov/.test(type)).forEach(({ body }) => body.fill(0));
  return [bytes];
}

function boxesIn(bytes: Bytes): Box[] {
  const boxes: Box[] = [];
  for (let at = 0, size; at + 8 <= bytes.length; at += size) {
    const short = numberAt(bytes, at, 4);
    const header = short === 1 ? 16 : 8;
    size = short === 1 ? numberAt(bytes, at + 8, 8) : short || bytes.length - at;
    if (size < header)
      throw new RangeError("a box is smaller than its header");
    boxes.push({ type: textAt(bytes, at + 4, 4), body: bytes.subarray(at + header, at + size) });
  }
  return boxes;
}

function bodyOf(boxes: Box[], type: string): Bytes {
  const box = boxes.find(x => x.type === type);
  if (!box)
    throw new RangeError(`there is no ${type} box`);
  return box.body;
}

/** By the id of an item. The first byte of each box is its version. */
function itemTypes(iinf: Bytes): Map<number, string> {
  return new Map(boxesIn(iinf.subarray(iinf[0] ? 8 : 6)).map(({ body }) => {
    const idSize = body[0]! > 2 ? 4 : 2;
    return [numberAt(body, 4, idSize), textAt(body, 6 + idSize, 4)];
  }));
}

function* itemPlaces(iloc: Bytes): Generator<{ id: number; inMeta: boolean; extents: [number, number][] }> {
  let at = 4;
  const read = (size: number) => numberAt(iloc, (at += size) - size, size);
  const version = iloc[0]!;
  const sizes = read(2);
  const [offsetSize, lengthSize, baseSize] = [sizes >> 12, sizes >> 8 & 15, sizes >> 4 & 15];
  const indexSize = version ? sizes & 15 : 0;
  const idSize = version < 2 ? 2 : 4;
  for (let left = read(idSize); left > 0; --left) {
    const id = read(idSize);
    const inMeta = version > 0 && read(2) === 1;
    at += 2; // The reference to another file.
    const base = read(baseSize);
    const extents = Array.from({ length: read(2) }, (): [number, number] => {
      at += indexSize;
      return [base + read(offsetSize), read(lengthSize)];
    });
    yield { id, inMeta, extents };
  }
}
