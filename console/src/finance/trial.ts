// Predicts the outcome of each row of a file, given the current state of the ledger.
import { call, get } from "../api/calls";
import { isItemSettled } from "../api/outcomes";
import { absent, Problem } from "../api/problem";
import type { Schemas } from "../api/types";
import { codeText } from "../words/problems";
import { type Mapping, mappingText } from "./mapping";

export type ImportPlan = Schemas["ImportPlan"];
export type Item = Schemas["PostedItem"];
export type Transfer = Schemas["NewTransfer"];
export type Fate = "new" | "here" | "refused" | "doubt" | "skipped";

export interface TriedRow {
  row: Schemas["ImportRow"];
  fate: Fate;
  /** The transfers of a new row that are not in the ledger yet. */
  fresh: Schemas["ImportedTransfer"][];
  /** Why the ledger rejected the row, and which of its transfers it rejected. */
  rejection?: { item: Item; part: "payment" | "fee" };
  /** The fee is rejected, but the payment is in the ledger. */
  paid?: boolean;
}

export interface Upload {
  file: File;
  mapping: Mapping;
  ready?: "adyen" | "alipay" | "braintree" | "checkout" | "paypal" | "revolut" | "sparkasse" | "square" | "stripe" | "wechat" | "wise";
  takesDoubtful: boolean;
}

export interface Trial {
  preview: Schemas["ImportPreview"];
  rows: TriedRow[];
  /** The first accounts that rows name and the ledger has not. */
  missing: string[];
}

export const BATCH = 500;
export const FILE_BYTES_MAX = 8 << 20;
const ACCOUNTS_ASKED_MAX = 200;
const FATES = { refused: "refused", in_doubt: "doubt", skipped: "skipped" } as const;

export function inBatches<T>(all: T[], size = BATCH): T[][] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, index) => all.slice(index * size, (index + 1) * size));
}

function evaluateRow(row: Schemas["ImportRow"], items: Map<Transfer, Item>): TriedRow {
  if (row.standing !== "payment") return { row, fate: FATES[row.standing], fresh: [] };
  const fresh: TriedRow["fresh"] = [];
  for (const part of ["payment", "fee"] as const) {
    const one = row[part];
    const item = one && items.get(one.transfer);
    if (!item) continue;
    // Each is tried alone, so a fee does not find the money that its payment will bring.
    const funded = fresh.length > 0 && item.code === "insufficient_funds" && !item.replayed;
    if (item.status !== "posted" && !funded) return { row, fate: "refused", fresh: [], rejection: { item, part }, paid: one === row.fee && Boolean(row.payment) && fresh.length === 0 };
    if (!item.replayed) fresh.push(one);
  }
  return { row, fate: fresh.length > 0 ? "new" : "here", fresh };
}

async function missingAccounts(ledger: string, rows: TriedRow[], signal: AbortSignal): Promise<string[]> {
  const lacking = rows.filter(({ rejection }) => rejection?.item.code?.endsWith("account_not_found"));
  const parts = lacking.flatMap(({ row }) => [row.payment, row.fee]);
  const named = new Set(parts.flatMap((part) => (part ? [part.transfer.debit_account, part.transfer.credit_account] : [])));
  const missing: string[] = [];
  for (const some of inBatches([...named].slice(0, ACCOUNTS_ASKED_MAX), 10)) {
    const found = await Promise.all(some.map((id) => get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }, { signal }).catch(absent)));
    missing.push(...some.filter((_, index) => !found[index]));
  }
  return missing;
}

/** Changes nothing. Throws a `Problem`. */
export async function tryFile(ledger: string, { file, mapping, ready, takesDoubtful }: Upload, signal: AbortSignal): Promise<Trial> {
  if (file.size > FILE_BYTES_MAX) return { preview: { status: "unreadable", why: "the file is larger than 8 MiB. Split it, or use ledgerctl import." }, rows: [], missing: [] };
  const options = { signal, timeoutMs: 25_000 };
  const args = { ledger, name: [...file.name].slice(-60).join(""), mapping: mappingText(mapping), ready, take_doubtful: takesDoubtful };
  const preview = await call("post", "/v1/ledgers/{ledger}/imports/preview", args, file, options);
  const payments = preview.plan?.rows.filter((row) => row.standing === "payment") ?? [];
  const items = new Map<Transfer, Item>();
  for (const transfers of inBatches(payments.flatMap((row) => [row.payment?.transfer ?? [], row.fee?.transfer ?? []].flat()))) {
    const { data } = await call("post", "/v1/ledgers/{ledger}/trials/batch", { ledger }, { transfers }, options);
    transfers.forEach((transfer, index) => {
      const item = data[index];
      if (!item || !isItemSettled(item, false)) throw new Problem({ code: "unavailable", retryable: true });
      items.set(transfer, item);
    });
  }
  const rows = preview.plan?.rows.map((row) => evaluateRow(row, items)) ?? [];
  return { preview, rows, missing: await missingAccounts(ledger, rows, signal) };
}

const isConflict = ({ rejection }: TriedRow) => rejection?.item.code === "idempotency_conflict";

/** With ids that count rows, one that is taken shows that all have shifted: old payments would be paid again. */
export function idsHaveShifted(plan: ImportPlan, rows: TriedRow[]): boolean {
  return plan.ids_count_rows && rows.some(isConflict);
}

/** Whether the ledger stores the decline under the transfer's id, so that a retry needs a new id. */
export function isSpent(tried: TriedRow): boolean {
  return Boolean(tried.rejection?.item.replayed) && !isConflict(tried);
}

export function rejectionText(tried: TriedRow): string {
  const { item, part } = tried.rejection ?? {};
  const cause = isConflict(tried) ? "The ID belongs to a different payment, or was cancelled." : codeText(item?.code ?? "invalid_field");
  return part === "fee" ? `${tried.paid ? "The payment was posted without its fee" : "Fee"}: ${cause}` : cause;
}

/** The rows in the format of `ledgerctl import --rejects`, for the user to fix and upload again. The server has made the cells safe for spreadsheets. */
export function rejectsFile(plan: ImportPlan, rows: TriedRow[]): Blob {
  const line = (tried: TriedRow) => {
    const { row, rejection } = tried;
    const fields = [...(row.reject ?? [])];
    if (!rejection) return fields;
    // A file's own column may have one of these names; ours come last.
    const set = (column: string, field: string) => (fields[plan.reject_columns.lastIndexOf(column)] = field);
    set("code", rejection.item.code ?? "refused");
    set("_why", `"line ${row.line}: ${rejectionText(tried)}"`);
    if (isSpent(tried)) set(rejection.part === "fee" ? "_fee_id" : "_id", (row[rejection.part]?.again_id ?? "").replace(/^[-@]/, "'$&"));
    else if (isConflict(tried) && rejection.part === "payment" && !plan.given_back) ["_id", "_fee_id"].forEach((column) => set(column, ""));
    return fields;
  };
  return new Blob(["\ufeff", ...[plan.reject_columns, ...rows.map(line)].map((fields) => `${fields.join(",")}\r\n`)], { type: "text/csv" });
}
