// The entry point `parley-chat/store` for Node, which has files.

export { fileStore } from "./journal/file.js";
export * from "./store.js";
