import { Database, resultOf } from "./database.js";
import { optionalTables, sealingTables, userTables, type Store, type Table } from "./store.js";

const tables = [...userTables, "terms"];

/**
 * The object store of a table, and what its keys begin with there. The tables for sealing share an object store, in
 * keys above all that a read of it covers. A new object store would need an upgrade, which a suspended tab holds up,
 * and the logout of a tab with an earlier release would not empty it. The optional tables lie where release 0.3.0
 * empties `keys`, whose range ends with "~" there.
 */
const placeOf = (table: Table): [string, string] => optionalTables.includes(table) ? ["size", `~keys }${table} `]
  : sealingTables.includes(table) ? ["size", `~${table} `] : [table, ""];

const startingWith = (prefix: string) => IDBKeyRange.bound(prefix, prefix + "|");

/** A store in the browser's database. Transactions commit without a callback, so a frozen tab blocks no other. */
export function indexedDb(name: string): Store {
  const database = new Database(name, tables);
  return {
    optionalTables,
    read(table, prefix = "") {
      const [place, start] = placeOf(table);
      return database.run([place], "readonly", transaction => {
        const request = transaction.objectStore(place).getAll(startingWith(start + prefix));
        transaction.commit();
        return resultOf(request) as Promise<never[]>;
      });
    },
    save(changes, fence) {
      return database.run(tables, "readwrite", async transaction => {
        const terms = transaction.objectStore("terms");
        if (fence) {
          terms.add(0, fence); // Aborts the transaction if the key exists.
          terms.delete(fence);
        }
        for (const [table, key, value] of changes) {
          const [place, start] = placeOf(table);
          const rows = transaction.objectStore(place);
          if (!key)
            rows.delete(startingWith(start));
          else if (value === undefined)
            rows.delete(start + key);
          else
            rows.put(value, start + key);
        }
        transaction.commit();
        const { type } = await new Promise<Event>(resolve => transaction.oncomplete = transaction.onabort = resolve);
        if (type === "abort" && !(await this.read("terms")).includes(+fence!))
          throw transaction.error!;
        return type !== "abort";
      });
    },
    delete: () => database.delete(),
  };
}
