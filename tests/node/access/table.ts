// Parses matrix.txt.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

export interface Row {
  /** The key of the row's sample. */
  name: string;
  request?: string;
  /** A method and a path of the OpenAPI document. */
  route?: string;
  cells: Record<string, string>;
}

const codes: Record<string, string[]> = {
  "+": ["ok"],
  "L": ["login_first"],
  "F": ["forbidden"],
  "C": ["unknown_conversation"],
  "M": ["not_member"],
  "U": ["unknown_user"],
  "N": ["no_request"],
  "T": ["name_taken"],
  "0": ["no_effect"],
  "Q": ["ok"],
  "x": ["forbidden", "unknown_conversation", "not_member", "unknown_user"],
  ".": [],
};

const prefixes: Record<string, string> = {
  CONV: "/v1/conversations/{conversation}",
  MSG: "/v1/conversations/{conversation}/messages/{seq}",
  ROOM: "/v1/rooms/{room}",
};

export function readTable(): Row[] {
  let columns: string[] = [];
  return readFileSync("../tests/node/access/matrix.txt", "utf8").split("\n").flatMap(line => {
    if (!line || line.startsWith("#"))
      return [];
    const [name = "", ...groups] = line.split("|").map(x => x.trim());
    const route = groups.pop()!.replace(/CONV|MSG|ROOM/, x => prefixes[x]!) || undefined;
    const cells = groups.join(" ").split(/ +/);
    if (name === "request") {
      columns = cells;
      return [];
    }
    assert.equal(cells.length, columns.length, line);
    const request = /^\w+/.exec(name)?.[0];
    return { name, request, route, cells: Object.fromEntries(columns.map((x, i) => [x, cells[i]!])) };
  });
}

/** A key needs all scopes of one of these sets. */
export const scopeSets = ({ cells: { key } }: Row): string[][] =>
  key! in codes ? [] : key!.split("/")[0]!.split(",").map(x => x.split("+"));

/** The outcomes that a cell accepts, or none if it is not tested. The column "key" depends on the key's scopes. */
export function expectedCodes(row: Row, column: string, scopes: string[] = []): string[] {
  const cell = row.cells[column]!;
  if (column !== "key" || cell in codes)
    return codes[cell] ?? assert.fail(`${row.name}: unknown cell '${cell}' in the column '${column}'`);
  const isEnough = scopeSets(row).some(needed => needed.every(x => scopes.includes(x)));
  return codes[isEnough ? "+" : cell.split("/")[1] ?? "F"]!;
}
