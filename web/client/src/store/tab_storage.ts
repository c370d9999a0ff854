import { randomId } from "../util/basics.js";
import { onPage } from "../util/page.js";
import type { Store } from "./store.js";

const thisPage = randomId();

/** A store for one tab, in sessionStorage. That is small, so messages are not cached. */
export function tabStorage(name: string): Store {
  const storage = sessionStorage;
  const keys = (prefix: string) => Object.keys(storage).filter(key => key.startsWith(`${name} ${prefix}`));
  const remove = (key: string) => storage.removeItem(key);
  const markInUse = () => storage.setItem(name, thisPage);
  // A duplicated tab starts with a copy of storage that is in use. It must become a device of its own.
  if ((storage.getItem(name) ?? thisPage) !== thisPage && !(document as { wasDiscarded?: boolean }).wasDiscarded)
    keys("").forEach(remove);
  markInUse();
  onPage("pageshow", markInUse);
  onPage("pagehide", () => remove(name));
  return {
    read: (table, prefix = "") =>
      Promise.resolve(keys(table + prefix).map(key => JSON.parse(storage.getItem(key)!) as never)),
    save(changes) {
      for (const [table, key, value] of changes)
        if (!key)
          keys(table).forEach(remove);
        else if (value === undefined)
          remove(`${name} ${table + key}`);
        else if (table !== "messages")
          storage.setItem(`${name} ${table + key}`, JSON.stringify(value));
      return Promise.resolve(true);
    },
  };
}
