import { useLayoutEffect, useMemo, useState } from "preact/hooks";

import type { Observable } from "../client.js";

/** Makes a store for the life of a component, which renders again when the store changes. */
export function useObserved<Store extends Observable>(make: () => Store): Store {
  const store = useMemo(make, []);
  const [, setRevision] = useState(store.revision);
  useLayoutEffect(() => store.subscribe(() => setRevision(store.revision)), []);
  return store;
}
