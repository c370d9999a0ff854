import { getOrAdd } from "../util/basics.js";
import type { Store, Table } from "./store.js";

/** A store that lasts as long as the program. */
export function memory(): Store {
  const tables = new Map<Table, Map<string, unknown>>();
  const rows = (table: Table) => getOrAdd(tables, table, () => new Map<string, unknown>());
  return {
    read: (table, prefix = "") =>
      Promise.resolve([...rows(table)].filter(([key]) => key.startsWith(prefix)).map(([, value]) => value as never)),
    save(changes, fence) {
      const allowed = !rows("terms").has(fence!);
      for (const [table, key, value] of allowed ? changes : [])
        if (!key)
          rows(table).clear();
        else if (value === undefined)
          rows(table).delete(key);
        else
          rows(table).set(key, value);
      return Promise.resolve(allowed);
    },
  };
}
