import { readdirSync } from "node:fs";

import js from "@eslint/js";
import ts from "typescript-eslint";

export default ts.config(
  { ignores: ["examples/next", "vendor", "**/dist", "eslint.config.js"] },
  js.configs.recommended,
  ts.configs.recommendedTypeChecked,
  // A folder names only its own projects, because the parser loads one after the other until it finds a file.
  readdirSync(new URL(".", import.meta.url)).map(folder => ({
    files: [`${folder}/**`],
    languageOptions: { parserOptions: { project: [`${folder}/tsconfig*.json`, `${folder}/*/tsconfig.json`] } },
  })),
  {
    rules: {
      "max-len": ["error", 120],
      "no-undef": "off", // The type checker finds these, in JavaScript too.
      "@typescript-eslint/no-floating-promises": ["error", {
        allowForKnownSafeCalls: [{ from: "package", package: "node:test", name: ["test", "describe", "it"] }],
      }],
    },
  },
  // These tests import the packed library, which only their run installs.
  { files: ["native/test/*.{jsx,ts}", "native/*.cjs"], ...ts.configs.disableTypeChecked },
  // The tour shows that a caller need not wait for these promises.
  { files: ["examples/tour/tour.ts"], rules: { "@typescript-eslint/no-floating-promises": "off" } },
  // The receiver has 15 lines, and none to spare for the type of its JSON.
  { files: ["examples/webhooks/receiver.mjs"], rules: { "@typescript-eslint/no-unsafe-member-access": "off" } },
);
