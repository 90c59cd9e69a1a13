// ESLint's settings for tools/lint.sh. Patterns are relative to the root of the repository.
import js from "@eslint/js";
import globals from "globals";

/** What runs in a browser and never in Node. */
const PAGE = ["www/**", "docs/.vitepress/theme/**", "src/bin/splitbrain/open/**"];

export default [
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" } },
  { ignores: PAGE, languageOptions: { globals: globals.nodeBuiltin } },
  { files: ["**/*.cjs"], languageOptions: { globals: globals.node } },
  // Browser tests run in Node and send functions to the page.
  { files: [...PAGE, "tests/browser/**"], languageOptions: { globals: globals.browser } },
];
