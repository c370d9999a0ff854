import { randomId } from "../util/basics.js";
import { onPage } from "../util/page.js";
import type { Store } from "./store.js";

const thisPage = randomId();

/** A store for one tab, in sessionStorage. That is small, so messages are not cached. */
export function tabStorage(name: string): Store {
  const keys = (prefix: string) => Object.keys(sessionStorage).filter(key => key.startsWith(`${name} ${prefix}`));
  const remove = (key: string) => delete sessionStorage[key];
  const markInUse = () => sessionStorage[name] = thisPage;
  // A duplicated tab starts with a copy of storage that is in use. It must become a device of its own.
  if ((sessionStorage[name] ?? thisPage) !== thisPage && !(document as { wasDiscarded?: boolean }).wasDiscarded)
    keys("").forEach(remove);
  markInUse();
  onPage("pageshow", markInUse);
  onPage("pagehide", () => remove(name));
  return {
    optionalTables: ["uploads"],
    read: (table, prefix = "") =>
      Promise.resolve(keys(table + prefix).map(key => JSON.parse(sessionStorage[key] as string) as never)),
    save(changes) {
      for (const [table, key, value] of changes)
        if (!key)
          keys(table).forEach(remove);
        else if (value === undefined)
          remove(`${name} ${table + key}`);
        else if (table !== "messages")
          sessionStorage[`${name} ${table + key}`] = JSON.stringify(value);
      return Promise.resolve(true);
    },
  };
}
