// Builds the package in dist/.
//
// Node loads the CommonJS build for both `require` and `import`, so that a program has one copy of each class and `instanceof` works.
// Bundlers load the ES modules for both, because a bundle that is an ES module cannot `require` Node's own modules.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { execPath } from "node:process";

const require = createRequire(import.meta.url);

function tsc(...options) {
  execFileSync(execPath, ["node_modules/@typescript/native/bin/tsc", ...options], { stdio: "inherit" });
}

tsc("--outDir", "dist/esm", "--declarationDir", "dist/cjs");
tsc("--outDir", "dist/cjs", "--module", "commonjs", "--verbatimModuleSyntax", "false", "--declaration", "false", "--noCheck");
writeFileSync("dist/cjs/package.json", '{ "type": "commonjs" }\n');

// `export *` would also export the marker `__esModule`.
const names = Object.keys(require("./dist/cjs/index.js"));
writeFileSync("dist/index.d.ts", 'export * from "./cjs/index.js";\n');
writeFileSync("dist/index.js", `export { ${names.join(", ")} } from "./cjs/index.js";\n`);
