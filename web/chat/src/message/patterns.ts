/**
 * A template tag that joins regular expressions, with the flags of the first. Hermes before React Native 0.75 has no
 * Unicode property escapes, and Babel replaces them only in literals.
 */
export const joined = (text: TemplateStringsArray, ...parts: RegExp[]): RegExp =>
  new RegExp(String.raw(text, ...parts.map(part => `(?:${part.source})`)), parts[0]!.flags);
