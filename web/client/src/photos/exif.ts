import { bytesOf, numberAt, textAt, type Bytes } from "./bytes.js";

/** Stands before the EXIF data in JPEG, and in some WebP files. */
export const exifPrefix = "Exif\0\0";

const orientationTag = 0x112;
const entryBytes = 12;

/** EXIF data without any entry. */
export const emptyExif = bytesOf("MM\0*\0\0\0\x08\0\0\0\0\0\0");

/** Returns EXIF data with nothing but the orientation of `exif`, or undefined if the picture is upright. */
export function orientationOnly(exif: Bytes): Bytes | undefined {
  const orientation = orientationOf(textAt(exif, 0, 6) === exifPrefix ? exif.subarray(6) : exif);
  return orientation < 2 || orientation > 8 ? undefined
    : bytesOf(`MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0\0\0\0\0`);
}

/** Browsers show a picture with damaged EXIF data as it is stored. */
function orientationOf(exif: Bytes): number {
  const read = (at: number, size: number) => numberAt(exif, at, size, textAt(exif, 0, 2) === "II");
  try {
    const directory = read(4, 4);
    for (let left = read(directory, 2), at = directory + 2; left > 0; --left, at += entryBytes)
      if (read(at, 2) === orientationTag)
        return read(at + 8, 2);
  } catch { /* The orientation stays unknown. */ }
  return 1;
}
