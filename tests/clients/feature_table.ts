// The table of optional features in tools/sdk/README.md. Each row comes from the first line of an adapter.

import { readFileSync, writeFileSync } from "node:fs";

import type { Adapter } from "./adapter.js";
import { features, type Feature } from "./protocol.js";

const readme = "../tools/sdk/README.md";

const lineOf = (cells: string[]) => `| ${cells.join(" | ")} |\n`;

const columns = ["library", ...Object.values(features)];
const heading = `${lineOf(columns)}${"|---".repeat(columns.length)}|\n`;

export const rowOf = (adapter: Adapter): string =>
  lineOf([adapter.name, ...Object.keys(features).map(x => adapter.features.includes(x as Feature) ? "yes" : "no")]);

export const readTable = (): string => /^\| library \|.*\n(\|.*\n)*/m.exec(readFileSync(readme, "utf8"))![0];

export function writeTable(adapters: Adapter[]): void {
  writeFileSync(readme, readFileSync(readme, "utf8").replace(readTable(), heading + adapters.map(rowOf).join("")));
}
