import { fileURLToPath } from "node:url";
import { runnerImport } from "vite";

/** A module of src/, for unit tests: Debian's Node reads no TypeScript. */
export async function source(file) {
  return (await runnerImport(fileURLToPath(new URL(`../src/${file}`, import.meta.url)), { configFile: false, logLevel: "error" })).module;
}
