import { Database, resultOf } from "../client.js";
import { inBackground } from "./background.js";
import { redraw } from "./redraw.js";
import { storage } from "./storage.js";

const table = "drafts";

type Row = [conversation: string, text: string];

/**
 * A user's unsent texts, by conversation. They have a database of their own, which can be deleted from the disk:
 * localStorage keeps removed values in its log. They stay in memory on a shared computer, and if the database fails.
 */
export class Drafts {
  readonly #database: Database | undefined;
  readonly #unsaved = new Map<string, string>();
  #saved = new Map<string, string>();

  constructor(user: string, persistent: boolean) {
    if (!persistent)
      return;
    this.#database = new Database(`parley-drafts ${user}`, [table], true);
    for (const [id, text] of storage.takeAll(`draft ${user} `)) // Release 0.2 kept them there.
      this.set(id, text);
    void this.load();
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
      redraw();
    }
  }

  delete(): void {
    if (this.#database)
      inBackground(this.#database.delete());
  }
}
