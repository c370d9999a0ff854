// The table of optional features in tools/sdk/README.md. Each column comes from the first line of an adapter.

import { readFileSync, writeFileSync } from "node:fs";

import type { Adapter } from "./adapter.js";
import { features, type Feature } from "./protocol.js";

const readme = "../tools/sdk/README.md";

const lineOf = (cells: string[]) => `| ${cells.join(" | ")} |\n`;

export const columnOf = (adapter: Adapter): string[] =>
  [adapter.name, ...Object.keys(features).map(x => adapter.features.includes(x as Feature) ? "yes" : "no")];

const readTable = () => /^\| library \|.*\n(\|.*\n)*/m.exec(readFileSync(readme, "utf8"))![0];

export function readColumn(name: string): (string | undefined)[] {
  const rows = readTable().match(/^\| .*/gm)!.map(line => line.split("|").map(cell => cell.trim()));
  return rows.map(cells => cells[rows[0]!.indexOf(name)]);
}

export function writeTable(adapters: Adapter[]): void {
  const lines = ["library", ...Object.values(features)]
    .map((title, i) => lineOf([title, ...adapters.map(adapter => columnOf(adapter)[i]!)]));
  lines.splice(1, 0, `${"|---".repeat(adapters.length + 1)}|\n`);
  writeFileSync(readme, readFileSync(readme, "utf8").replace(readTable(), lines.join("")));
}
