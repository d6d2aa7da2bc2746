import js from "@eslint/js";
import hooks from "eslint-plugin-react-hooks";
import { defineConfig, globalIgnores } from "eslint/config";
import ts from "typescript-eslint";

// Names of jobs and their output are written by others: nothing may turn a string into markup or code.
const markup = "/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/";
const message = "Strings stay text: use JSX or textContent.";

export default defineConfig(
  globalIgnores(["dist", "src/api/schema.d.ts"]),
  js.configs.recommended,
  {
    files: ["src/**/*.{ts,tsx}"],
    extends: [ts.configs.strictTypeChecked],
    plugins: { "react-hooks": hooks },
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: {
      "@typescript-eslint/restrict-template-expressions": [
        "error",
        { allowNumber: true, allowAny: false, allowBoolean: false, allowNullish: false, allowRegExp: false },
      ],
      "@typescript-eslint/no-confusing-void-expression": ["error", { ignoreArrowShorthand: true }],
      // The other rules of the plugin are for the React Compiler, which Preact does not use.
      "react-hooks/rules-of-hooks": "error",
      "react-hooks/exhaustive-deps": "error",
      "no-eval": "error",
      "no-new-func": "error",
      "no-restricted-syntax": [
        "error",
        { selector: `:matches(Identifier, JSXIdentifier)[name=${markup}]`, message },
        { selector: `Literal[value=${markup}]`, message },
        { selector: "MemberExpression[property.name='eval']", message },
        {
          selector:
            "MemberExpression[property.name=/^write(ln)?$/]:matches([object.name='document'], [object.property.name='document'])",
          message,
        },
      ],
    },
  },
  // The types of node are not installed, so tests are no part of the TypeScript project.
  { files: ["src/**/*.test.ts"], extends: [ts.configs.disableTypeChecked] },
);
