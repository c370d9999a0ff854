// The only user of localStorage. Values stay in memory on a shared computer, and if storage is blocked or full.

const prefix = "parley-";
const unsaved = new Map<string, string>();

export const storage = {
  persistent: true,

  get(key: string): string {
    try {
      return unsaved.get(key) ?? localStorage.getItem(prefix + key) ?? "";
    } catch {
      return "";
    }
  },

  /** An empty value removes the key. */
  set(key: string, value: string): void {
    unsaved.set(key, value);
    if (!this.persistent)
      return;
    try {
      if (value)
        localStorage.setItem(prefix + key, value);
      else
        localStorage.removeItem(prefix + key);
      unsaved.delete(key);
    } catch { /* The value stays in memory. */ }
  },

  /** Removes the values whose keys begin so, and returns them by the rest of their key. */
  takeAll(keyStart: string): Map<string, string> {
    const keys = [...unsaved.keys()];
    try {
      keys.push(...Object.keys(localStorage).map(key => key.slice(prefix.length)));
    } catch { /* Nothing was stored. */ }
    const found = keys.filter(key => key.startsWith(keyStart) && this.get(key));
    const values = new Map(found.map(key => [key.slice(keyStart.length), this.get(key)]));
    found.forEach(key => this.set(key, ""));
    return values;
  },
};
