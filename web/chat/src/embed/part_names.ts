import type { PartData } from "./contract.js";

const parts: Record<keyof PartData, 0> = {
  row: 0, header: 0, message: 0, messageBody: 0, growingMessage: 0, avatar: 0, menu: 0, composerButtons: 0, empty: 0,
  error: 0,
};

/** Returns the usable entries, and reports the others. A page may be newer than its node, so nothing is thrown. */
export function usableParts(given: object): object {
  return Object.fromEntries(Object.entries(given).filter(([name, draw]: [string, unknown]) => {
    const fault = !Object.hasOwn(parts, name) ? `is no part; the parts are ${Object.keys(parts).join(", ")}`
      : !!draw && typeof draw !== "function" && "must be a function";
    if (fault)
      reportError(new TypeError(`parts.${name} ${fault}`));
    return draw && !fault;
  }));
}
