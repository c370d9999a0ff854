// Finds the routes and the commands that have no row in operators.txt.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";

import { memoized } from "../values.js";
import { callRoute } from "./calls.js";
import type { Site } from "./site.js";
import type { Row } from "./table.js";
import type { Values } from "./values.js";

const distinct = (all: string[]) => [...new Set(all)].sort();

/** The completion script has a line for each command, with its subcommands and options. */
export async function commandsWithoutRow(site: Site, rows: Row[]): Promise<string[]> {
  const script = await site.parleyctl("completion");
  const commands = [...script.matchAll(/^ +\[\/(.+)\/\]=' --/gm)].map(([, path]) => path!.replaceAll("/", " "));
  assert.ok(commands.includes("key add"), "the completion script has a new format");
  return commands.filter(command => !rows.some(x => `${x.call} `.startsWith(`${command} `)));
}

const sources = [...readdirSync("../node/http").map(x => `http/${x}`), "dev/dev_routes.cpp"]
  .filter(x => /(routes|calls|endpoint)\.cpp$/.test(x)).map(x => readFileSync(`../node/${x}`, "utf8")).join("\n");

const inSources = (pattern: RegExp) => distinct([...sources.matchAll(pattern)].map(([, found]) => found!));

/** Routes that the sources have as one string, such as "GET status". */
const listedRoutes = inSources(/"((?:GET|PUT|POST|PATCH|DELETE) [a-z*/-]+)"/g);

/** The other routes are parsed by comparing parts of the path with these words. */
const comparedWords = distinct(inSources(/\b(?:path|order|word|route)(?:\[\d\]|\.front\(\))? [!=]= "([^" ]+)"/g)
  .flatMap(x => x.split("/")).filter(x => /^[a-z]/.test(x)));

const routeOf = ({ call }: Row) => call.split(/[ ?]/, 2).join(" ");
const pathOf = (route: string) => route.split(" ")[1]!;

/** A `*` or a placeholder in the pattern stands for one part of the path. */
const toRegExp = memoized((pattern: string) => new RegExp(`^${pattern.replace(/\*|@?\$\w+/g, "[^/]+")}$`));
const matches = (pattern: string, route: string) => toRegExp(pattern).test(route);

export function listedRoutesWithoutRow(rows: Row[]): string[] {
  assert.ok(listedRoutes.includes("GET status") && comparedWords.includes("purge"), "the routes have a new format");
  const routes = rows.filter(x => x.isRoute).map(routeOf);
  return [
    ...listedRoutes.filter(pattern => !routes.some(x => matches(pattern, x))),
    ...comparedWords.filter(word => !routes.some(x => pathOf(x).split("/").includes(word))),
  ];
}

/**
 * Finds new combinations of methods and words by asking the node. An unknown field makes a route that exists fail
 * with 400 before it runs, and any other gets 404.
 */
export async function parsedRoutesWithoutRow(site: Site, rows: Row[], values: Values): Promise<string[]> {
  const routes = rows.filter(x => x.isRoute).map(routeOf);
  const roots = routes.map(pathOf).filter(x => comparedWords.includes(x.split("/")[0]!) && !x.startsWith("dev"))
    .flatMap(x => [x.split("/")[0]!, x.split("/", 2).join("/")]);
  const paths = distinct([...comparedWords, ...roots, ...roots.flatMap(x => comparedWords.map(y => `${x}/${y}`))]);
  const found = [];
  for (const route of paths.flatMap(path => ["GET", "PUT", "POST", "PATCH", "DELETE"].map(x => `${x} ${path}`))) {
    if ([...routes, ...listedRoutes].some(x => matches(x, route)))
      continue;
    const { text } = await callRoute(site, site.secret("admin.key"), await values.fill(route), "no_such_field=1");
    if (!text.startsWith("404"))
      found.push(route);
  }
  return found;
}
