import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { keyOf } from "./cluster.js";

/** Fills the ledger `demo` as `ops/up --demo` does. */
export async function fillDemo(cluster, days) {
  const keyFile = path.join(cluster.folder, "root.key");
  writeFileSync(keyFile, keyOf("root"));
  const script = fileURLToPath(new URL("../../ops/demo/marketplace", import.meta.url));
  await promisify(execFile)(script, ["--url", cluster.urls.dc1, "--ca", cluster.ca, "--api-key-file", keyFile, "--days", String(days)]);
}
