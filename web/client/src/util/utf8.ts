// Decodes UTF-8, also in a React Native that has no TextDecoder.

/** Matches the escapes of one character, or else of one byte. */
const escapedCharacter = /%[cd].%[89ab].|%e.(%[89ab].){2}|%f.(%[89ab].){3}|%../g;

function characterOf(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    return "\ufffd";
  }
}

let decoder: TextDecoder | undefined;

/** Keeps a byte order mark, and replaces malformed bytes with U+FFFD. */
export const fromUtf8 = (bytes: Uint8Array): string => typeof TextDecoder === "function"
  ? (decoder ??= new TextDecoder("utf-8", { ignoreBOM: true })).decode(bytes)
  : Array.from(bytes, byte => `%${byte.toString(16).padStart(2, "0")}`).join("").replace(escapedCharacter, characterOf);
