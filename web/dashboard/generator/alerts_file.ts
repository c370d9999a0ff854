// Writes the dashboard's rules in the format of Prometheus.

import { rules } from "../src/figures/rules.js";

/** The path is relative to web/. */
export const alertsPath = "../docs/monitoring/alerts.yml";

export const alertsFile = (): string => [
  "# For Prometheus: rule_files: [alerts.yml]. docs/operate/monitoring.md says what to do about each.",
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
  ]),
  "",
].join("\n");
