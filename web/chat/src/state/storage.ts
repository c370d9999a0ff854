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

  removeAll(keyStart: string): void {
    const keys = [...unsaved.keys()];
    try {
      keys.push(...Object.keys(localStorage).map(key => key.slice(prefix.length)));
    } catch { /* Nothing was stored. */ }
    keys.filter(key => key.startsWith(keyStart)).forEach(key => this.set(key, ""));
  },
};
