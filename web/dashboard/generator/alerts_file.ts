// Writes the dashboard's rules in the format of Prometheus, and as the table of the manual.

import { manualPath, rules } from "../src/figures/rules.js";

/** The paths are relative to web/. */
export const alertsPath = "../docs/monitoring/alerts.yml";
export const referencePath = "../docs/reference/alerts.md";

export const referencePage = (): string => [
  "# Alerts",
  "",
  "<!-- Generated from web/dashboard/src/figures/rules.ts by `npm run generate` in web/. Do not edit. -->",
  "",
  "The dashboard and Prometheus show this advice. [alerts.yml](../monitoring/alerts.yml) has the conditions, and "
    + "[Monitoring](../operate/monitoring.md#alerts) has the setup.",
  "",
  "| alert | what to do |",
  "|---|---|",
  ...Object.entries(rules).map(([name, { advice, page }]) =>
    `| \`${name}\` | ${advice} [More](${manualPath(page).replace("docs/", "../")}) |`),
  "",
].join("\n");

export const alertsFile = (): string => [
  "# For Prometheus: rule_files: [alerts.yml]. The description of each alert says what to do.",
  "# Generated from web/dashboard/src/figures/rules.ts by `npm run generate` in web/.",
  "groups:",
  "  - name: parley",
  "    rules:",
  ...Object.entries(rules).flatMap(([name, rule]) => [
    `      - alert: ${name}`,
    `        expr: ${rule.when.expr}`,
    ...rule.for ? [`        for: ${rule.for}`] : [],
    `        labels: {severity: ${rule.severity}}`,
    "        annotations:",
    `          summary: ${JSON.stringify(rule.summary)}`,
    `          description: ${JSON.stringify(`${rule.advice} See ${manualPath(rule.page)}.`)}`,
  ]),
  "",
].join("\n");
