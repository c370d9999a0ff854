// Adds the media cache to a store (docs/build/clients.md, "Media"). Each file belongs to a stored row that has its
// link, and is deleted before that row loses the link. So a kill leaves no bytes of a deleted message.

import { blobOf, bytesAt } from "../files/source.js";
import { partBytes } from "../limits.js";
import type { CachedFile, Change, MediaCache, Rows, Store } from "../store/store.js";
import { getOrAdd, ignore } from "../util/basics.js";
import { mapLinks } from "../wire/links.js";
import type { JournalStore } from "./journal.js";

const defaultMediaBytes = 100_000_000;

export const mediaKey = (link: string): string => link.replace(/([?&])ticket=[^&]*&?/, "$1").replace(/[?&]$/, "");

/** DO NOT CHANGE: the keys of a file's rows in `parts`. */
const partsOf = ({ id, size }: CachedFile) =>
  Array.from({ length: Math.ceil(size / partBytes) }, (_, part) => `media-${id}-${part}-`);

function hasLink(table: string, row: unknown, key: string): boolean {
  let found = false;
  if (row)
    mapLinks(table === "people" ? (row as Rows["people"])[0] : row, link => {
      found ||= mediaKey(link) === key;
      return link;
    });
  return found;
}

class MediaStore implements JournalStore, MediaCache {
  readonly optionalTables: Store["optionalTables"];
  readonly preload: Store["preload"];
  readonly media = this;
  readonly #store: JournalStore;
  /** By key, the least recently used first. */
  readonly #files: Map<string, CachedFile>;
  /** The files whose rows in `media` are written with the next changes. */
  readonly #unsaved = new Set<CachedFile>();
  /** By key: the calls of `load` that are running. */
  readonly #loading = new Map<string, Promise<Blob>>();
  /** Counts the uses. A new file takes the next number as its id. */
  #uses: number;

  constructor(store: JournalStore, files: CachedFile[]) {
    this.#store = store;
    this.optionalTables = store.optionalTables;
    this.preload = store.preload?.bind(store);
    this.#files = new Map(files.sort((a, b) => a.used - b.used).map(file => [file.key, file]));
    this.#uses = files.at(-1)?.used ?? 0;
  }

  read: Store["read"] = (table, prefix) => this.#store.read(table, prefix);

  save(changes: Change[], fence?: string): Promise<boolean> {
    if (changes[0]?.[0] === "parts") // They are saved without rows of other tables.
      return this.#store.save(changes, fence);
    this.#remove(this.#orphanedBy(changes));
    const index = [...this.#unsaved].map((file): Change => ["media", `${file.id}`, { ...file }]);
    this.#unsaved.clear();
    return this.#store.save([...index, ...changes], fence);
  }

  close(): Promise<void> {
    if (this.#unsaved.size)
      this.save([]).catch(ignore);
    return this.#store.close();
  }

  /** Concurrent calls for one link share its download. If that fails or is aborted, the next call has its turn. */
  load(link: string, download: () => Promise<Blob>, limit = defaultMediaBytes): Promise<Blob> {
    const key = mediaKey(link);
    return this.#loading.get(key)?.catch(() => this.load(link, download, limit))
      ?? getOrAdd(this.#loading, key, () => this.#load(key, download, limit).finally(() => this.#loading.delete(key)));
  }

  async #load(key: string, download: () => Promise<Blob>, limit: number): Promise<Blob> {
    this.#shrinkTo(limit); // An earlier chat may have had a higher limit.
    const cached = await this.#open(key).catch(ignore);
    if (cached)
      return cached;
    const blob = await download();
    if (blob.size <= limit / 4)
      await this.#add(key, blob, limit).catch(() => this.#remove([this.#files.get(key) ?? []].flat()));
    return blob;
  }

  async #open(key: string): Promise<Blob | undefined> {
    const file = this.#files.get(key);
    if (!file)
      return;
    const parts = (await Promise.all(partsOf(file).map(part => this.#store.read("parts", part)))).flat();
    if (this.#files.get(key) !== file)
      return;
    if (parts.reduce((size, part) => size + part.length, 0) !== file.size) // A kill has interrupted the write.
      return void this.#remove([file]);
    this.#files.delete(key);
    this.#files.set(key, file);
    file.used = ++this.#uses;
    this.#unsaved.add(file);
    const bytes = new Uint8Array(file.size);
    parts.forEach((part, at) => bytes.set(part, at * partBytes));
    return blobOf(bytes, file.type);
  }

  async #add(key: string, blob: Blob, limit: number): Promise<void> {
    const bytes = await bytesAt(blob, 0, blob.size);
    const holder = await this.#findHolder(key);
    if (!holder || this.#files.has(key))
      return;
    const id = ++this.#uses;
    const file: CachedFile = { id, key, size: bytes.length, type: blob.type, used: id, ...holder };
    this.#files.set(key, file); // From now on `save` watches its row, which may have changed meanwhile.
    this.#shrinkTo(limit);
    if (!(await this.#store.read(file.table, file.row)).some(row => hasLink(file.table, row, key)))
      this.#remove([file]);
    if (this.#files.get(key) === file)
      await Promise.all([
        this.#store.save([["media", `${id}`, { ...file }]]),
        this.#store.save(
          partsOf(file).map((part, at) => ["parts", part, bytes.slice(at * partBytes, (at + 1) * partBytes)])),
      ]);
  }

  async #findHolder(key: string): Promise<Pick<CachedFile, "table" | "row"> | undefined> {
    const [, , kind, owner = ""] = key.replace("@", "").split("/");
    for (const table of kind === "users" ? ["people"] as const : ["messages", "pins", "list"] as const) {
      const found = (await this.#store.read(table, owner)).find(row => hasLink(table, row, key));
      if (found)
        return { table, row: table === "messages" || table === "pins" ? owner + (found as Rows["pins"]).seq : owner };
    }
  }

  /** A file whose link moves to another row, as when an edit is folded into its message, stays. */
  #orphanedBy(changes: Change[]): CachedFile[] {
    const rows = new Map(changes.map(([table, key = "", value]) => [`${table} ${key}`, value]));
    return [...this.#files.values()].filter(file => {
      const name = `${file.table} ${file.row}`;
      if (rows.has(name) ? hasLink(file.table, rows.get(name), file.key) : !rows.has(`${file.table} `))
        return false;
      const row = changes.find(([table, , value]) => table === file.table && hasLink(table, value, file.key))?.[1];
      if (row)
        this.#unsaved.add(Object.assign(file, { row }));
      return !row;
    });
  }

  #shrinkTo(limit: number): void {
    const files = [...this.#files.values()];
    let size = files.reduce((sum, file) => sum + file.size, 0);
    this.#remove(files.filter(file => (size -= file.size) + file.size > limit));
  }

  /** The bytes go first, so that a kill leaves none that the index lacks. */
  #remove(files: CachedFile[]): void {
    if (!files[0])
      return;
    for (const file of files) {
      this.#files.delete(file.key);
      this.#unsaved.delete(file);
    }
    this.#store.save(files.flatMap(partsOf).map(part => ["parts", part])).catch(ignore);
    this.#store.save(files.map(({ id }) => ["media", `${id}`])).catch(ignore);
  }
}

/** `store` must keep the tables of the cache, `parts` and `media`. */
export const withMedia = async (store: JournalStore): Promise<JournalStore> =>
  new MediaStore(store, await store.read("media"));
