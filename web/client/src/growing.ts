// The entry point parley-chat/growing: messages that others read while they are written (docs/build/assistants.md).

export { Growing, type GrowingText } from "./growing/reader.js";
export { grow, type GrowOptions } from "./growing/writer.js";
