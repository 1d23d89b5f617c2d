import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { build } from "vite";

test("packed, the whole console is under 300 KB, and what the first search needs under 60", async () => {
  const { output } = await build({ root: fileURLToPath(new URL("..", import.meta.url)), logLevel: "error", build: { write: false } });
  const packed = (files) => files.reduce((sum, file) => sum + gzipSync(file.code ?? file.source).length, 0);
  const entry = output.find((file) => file.isEntry);
  const first = output.filter((file) => file === entry || file.type === "asset" || entry.imports.includes(file.fileName));
  console.log(`packed: ${packed(output)} bytes in all, ${packed(first)} at first`);
  assert.ok(packed(output) < 300_000);
  assert.ok(packed(first) < 60_000);
});
