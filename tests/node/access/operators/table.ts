// Parses operators.txt.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** "failed" is an error that is no refusal. */
export type Verdict = "ok" | "failed" | "unknown key" | "forbidden";

export interface Row {
  /** A route or a command, with its placeholders. */
  call: string;
  isRoute: boolean;
  cells: Record<string, string>;
}

const verdicts: Record<string, Verdict[]> = {
  "+": ["ok"],
  "~": ["failed"],
  "K": ["unknown key"],
  "F": ["forbidden"],
  "x": ["unknown key", "forbidden", "failed"],
  ".": [],
};

export const tableFile = "../tests/node/access/operators.txt";

export function readTable(): Row[] {
  let columns: string[] = [];
  return readFileSync(tableFile, "utf8").split("\n").flatMap(line => {
    if (!line || line.startsWith("#"))
      return [];
    const [head = "", call = ""] = line.split("|").map(x => x.trim());
    const cells = head.split(/ +/);
    if (call === "call") {
      columns = cells;
      return [];
    }
    assert.ok(call && cells.length === columns.length && cells.every(x => x in verdicts), line);
    return { call, isRoute: /^[A-Z]/.test(call), cells: Object.fromEntries(columns.map((x, i) => [x, cells[i]!])) };
  });
}

export const expectedVerdicts = (row: Row, column: string): Verdict[] => verdicts[row.cells[column]!]!;
export const isRefused = (row: Row, column: string): boolean => "KFx".includes(row.cells[column]!);
export const isUnknownKey = (row: Row, column: string): boolean => row.cells[column] === "K";
export const isAllowed = (row: Row, column: string): boolean => "+~".includes(row.cells[column]!);
