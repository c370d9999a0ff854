// The entry point `parley-chat/store`: stores that outlive a program which has no IndexedDB.

export { asyncStorageStore, type AsyncStorage } from "./journal/async_storage.js";
export type { JournalStore } from "./journal/journal.js";
export { sqliteStore, type SqliteDatabase, type SqliteOptions } from "./journal/sqlite.js";
