// Names and constants that the access tests share.

export const boundScopes = ["send", "rooms", "read", "users", "act", "import", "moderate", "audit"];
export const allScopes = [...boundScopes, "configure", "webhooks"];
export const password = "correct horse";
export const jwtOptions = ["--jwt-ids", "--jwt-tenant-claim", "tenant"];

let last = 0;

export const unique = (prefix = ""): string => `${prefix}${++last}`;

export const bearerOf = ({ name, token }: { name: string; token: string }): string => `${name}~${token}`;

/** A time of the protocol, in microseconds. */
export const inSeconds = (seconds: number): number => Math.round(Date.now() + seconds * 1000) * 1000;

/** Calls `make` once for each argument. */
export function memoized<T, Key = void>(make: (key: Key) => T): (key: Key) => T {
  const made = new Map<Key, T>();
  return key => made.get(key) ?? made.set(key, make(key)).get(key)!;
}
