import { userTables, type Store } from "./store.js";

const tables = [...userTables, "terms"];

/** A store in the browser's database. Transactions commit without a callback, so a frozen tab blocks no other. */
export function indexedDb(name: string): Store {
  const opening = indexedDB.open(name);
  opening.onupgradeneeded = () => tables.forEach(table => opening.result.createObjectStore(table));
  const opened = resultOf(opening).then(db => {
    db.onversionchange = () => db.close();
    return db;
  });
  return {
    async read(table, prefix = "") {
      const transaction = (await opened).transaction(table);
      const request = transaction.objectStore(table).getAll(IDBKeyRange.bound(prefix, prefix + "~"));
      transaction.commit();
      return resultOf(request) as Promise<never[]>;
    },
    async save(changes, fence) {
      const transaction = (await opened).transaction(tables, "readwrite");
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
    },
  };
}

const resultOf = <T>(request: IDBRequest<T>) => new Promise<T>((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error!);
});
