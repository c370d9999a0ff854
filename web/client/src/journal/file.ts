// A journal in a file: a heading, then a line with a checksum for each record. Each write is synced.

import { createHash } from "node:crypto";
import { mkdir, open, readFile, rename, rm, type FileHandle } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";

import { lock } from "./file_lock.js";
import { openJournal, storeFailed, type JournalStore, type Medium } from "./journal.js";
import { withMedia } from "./media_store.js";

// DO NOT CHANGE: stores on disk begin with this line.
const heading = "parley-chat store 1\n";

const lineOf = (record: string) => `${createHash("sha256").update(record).digest("hex").slice(0, 8)} ${record}`;

async function syncFolder(path: string): Promise<void> {
  if (process.platform === "win32") // Windows cannot open a folder.
    return;
  const folder = await open(path);
  await folder.sync().finally(() => folder.close());
}

/** Keeps each part in a file of its own. */
const partsIn = (folder: string): Medium["parts"] => ({
  read: key => readFile(join(folder, encodeURIComponent(key))).then(bytes => [bytes], () => []),
  async save(key = "", bytes) {
    const path = join(folder, encodeURIComponent(key));
    if (!bytes)
      return rm(path, { force: true, recursive: true });
    if (await mkdir(folder, { recursive: true, mode: 0o700 }))
      await syncFolder(dirname(folder));
    const file = await open(path, "w", 0o600);
    await file.writeFile(bytes).then(() => file.datasync()).finally(() => file.close());
    await syncFolder(folder);
  },
});

class JournalFile implements Medium {
  readonly parts: Medium["parts"];
  /** Set by `replace`, which comes before any `append`. So nothing is appended to a line that a crash has cut. */
  #file: FileHandle | undefined;

  constructor(readonly name: string, private readonly unlock: () => Promise<void>) {
    this.parts = partsIn(`${name}.parts`);
  }

  async load(): Promise<string[]> {
    const text = await readFile(this.name, "utf8").catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "ENOENT")
        throw error;
      return heading;
    });
    if (!text.startsWith(heading))
      throw new Error("it is damaged, or is no store of this library");
    const lines = text.split("\n").slice(1, -1); // A last line without an end was never reported as saved.
    if (!lines.length && text !== heading)
      throw new Error("line 2 is damaged"); // That line is written with the heading, so no crash cuts it.
    return lines.map((line, index) => {
      const record = line.slice(line.indexOf(" ") + 1);
      if (line !== lineOf(record))
        throw new Error(`line ${index + 2} is damaged`);
      return record;
    });
  }

  async append(record: string): Promise<void> {
    await this.#file!.writeFile(`${lineOf(record)}\n`);
    await this.#file!.datasync();
  }

  async replace(record: string): Promise<void> {
    await this.#file?.close();
    this.#file = await open(`${this.name}.new`, "w", 0o600);
    await this.#file.writeFile(heading);
    await this.append(record);
    await rename(`${this.name}.new`, this.name);
    await syncFolder(dirname(this.name));
  }

  async release(): Promise<void> {
    await this.#file?.close();
    await this.unlock();
  }
}

/**
 * Opens the store in this file, or a new one. It rejects with `store_failed` if the file is damaged, or if another
 * program has it open. A write that fails ends the chat with that code. With `cache`, the file also keeps messages,
 * pins, permissions, profiles and media, for a start without a connection.
 */
export async function fileStore(path: string, options?: { cache?: boolean }): Promise<JournalStore> {
  const name = resolve(path);
  const unlock = await lock(name).catch((cause: unknown) => Promise.reject(storeFailed(name, "opened", cause)));
  const journal = await openJournal(new JournalFile(name, unlock), options?.cache);
  return options?.cache ? withMedia(journal) : journal;
}
