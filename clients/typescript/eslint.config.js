import js from "@eslint/js";
import typescript from "typescript-eslint";

// Tests and the example import the built package, so only the source is read with its types.
export default typescript.config(
  { ignores: ["dist/", "src/contract.ts"] },
  js.configs.recommended,
  typescript.configs.recommended,
  {
    files: ["src/**/*.ts"],
    extends: [typescript.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: new URL(".", import.meta.url).pathname } },
  },
  { files: ["eslint.config.js"], languageOptions: { globals: { URL: "readonly" } } },
);
