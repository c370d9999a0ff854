// Bytes of sealed conversations as JSON has them.

export const fromBase64 = (text: string): Uint8Array => Uint8Array.from(atob(text), x => x.charCodeAt(0));

export const toBase64 = (bytes: Uint8Array): string => btoa(Array.from(bytes, x => String.fromCharCode(x)).join(""));
