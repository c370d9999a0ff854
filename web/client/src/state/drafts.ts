import { Database, resultOf } from "../store/database.js";
import { inBackground } from "./background.js";
import { Observable } from "./observable.js";

const table = "drafts";

type Row = [conversation: string, text: string];

/**
 * A user's unsent texts, by conversation. They have a database of their own, which can be deleted from the disk:
 * localStorage keeps removed values in its log. They stay in memory on a shared computer, and if the database fails.
 * `set` reports no change, so that a list is not drawn again for each key.
 */
export class Drafts extends Observable {
  readonly #database: Database | undefined;
  readonly #unsaved = new Map<string, string>();
  #saved = new Map<string, string>();

  constructor(user: string, persistent: boolean) {
    super();
    if (persistent)
      this.#database = new Database(`parley-drafts ${user}`, [table]);
  }

  get(id: string): string {
    return this.#unsaved.get(id) ?? this.#saved.get(id) ?? "";
  }

  set(id: string, text: string): void {
    this.#unsaved.set(id, text);
    this.#database?.run([table], "readwrite", transaction => {
      const rows = transaction.objectStore(table);
      if (text)
        rows.put([id, text] satisfies Row, id);
      else
        rows.delete(id);
      transaction.commit();
      return new Promise((resolve, reject) => Object.assign(transaction, { oncomplete: resolve, onabort: reject }));
    }).then(() => {
      this.#saved.set(id, text);
      if (this.#unsaved.get(id) === text)
        this.#unsaved.delete(id);
    }, () => undefined);
  }

  /** Reads them again, because another tab may have changed them. */
  async load(): Promise<void> {
    const read = (transaction: IDBTransaction) =>
      resultOf(transaction.objectStore(table).getAll() as IDBRequest<Row[]>);
    const rows = await this.#database?.run([table], "readonly", read).catch(() => undefined);
    if (rows && (rows.length > 0 || this.#saved.size > 0)) {
      this.#saved = new Map(rows);
      this.changed();
    }
  }

  /** Removes the drafts of a conversation and of its threads. */
  remove(conversation: string): void {
    for (const key of [...this.#saved.keys(), ...this.#unsaved.keys()])
      if (key.startsWith(conversation))
        this.set(key, "");
    this.changed();
  }

  delete(): void {
    [this.#saved, this.#unsaved].forEach(texts => texts.clear());
    if (this.#database)
      inBackground(this.#database.delete());
  }
}
