import { Database, resultOf } from "./database.js";
import { userTables, type Store } from "./store.js";

const tables = [...userTables, "terms"];

/** A store in the browser's database. Transactions commit without a callback, so a frozen tab blocks no other. */
export function indexedDb(name: string, erasable = false): Store {
  const database = new Database(name, tables, erasable);
  return {
    read: (table, prefix = "") => database.run([table], "readonly", transaction => {
      const request = transaction.objectStore(table).getAll(IDBKeyRange.bound(prefix, prefix + "~"));
      transaction.commit();
      return resultOf(request) as Promise<never[]>;
    }),
    save(changes, fence) {
      return database.run(tables, "readwrite", async transaction => {
        const terms = transaction.objectStore("terms");
        if (fence) {
          terms.add(0, fence); // Aborts the transaction if the key exists.
          terms.delete(fence);
        }
        for (const [table, key, value] of changes) {
          const rows = transaction.objectStore(table);
          if (!key)
            rows.clear();
          else if (value === undefined)
            rows.delete(key);
          else
            rows.put(value, key);
        }
        transaction.commit();
        const { type } = await new Promise<Event>(resolve => transaction.oncomplete = transaction.onabort = resolve);
        if (type === "abort" && !(await this.read("terms")).includes(+fence!))
          throw transaction.error!;
        return type !== "abort";
      });
    },
    delete: erasable ? () => database.delete() : undefined,
  };
}
