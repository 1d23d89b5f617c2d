// One of everything that the console can show, in the ledger `demo`.
import { sha256, until } from "./cluster.js";
import { fillDemo } from "./demo.js";

const DEMO = "/v1/ledgers/demo";

export const dayOf = (daysAgo) => new Date(Date.now() - daysAgo * 86_400_000).toISOString().slice(0, 10);

/** The nodes need it for the webhook of `fillSamples`. */
export const SAMPLES_CONFIG = { webhooks: { loopback_for_tests: true } };

async function runJob(cluster, start, read, body, headers) {
  const { id } = await cluster.must("POST", start, body, { headers });
  await until(async () => (await cluster.must("GET", `${read}/${id}`)).status === "done", `the job ${id} ends`);
  return id;
}

/** Closes the days up to ten days ago. Returns the period's page, as `fillSamples` does. */
export async function closePeriod(cluster, seconds = 60) {
  const through = dayOf(10);
  await cluster.must("POST", `${DEMO}/periods`, { through });
  await until(async () => (await cluster.call("GET", `${DEMO}/periods/${through}`)).body.status === "closed", "the period is closed", seconds);
  return { [`period/${through}`]: ["is closed", "bank:operating"] };
}

/** Returns, by the address of each page, some texts that it shows when it has its data. */
export async function fillSamples(cluster, days) {
  await fillDemo(cluster, days);
  const { data: [capture] } = await cluster.must("GET", `${DEMO}/transfers?code=fare&status=posted&limit=1`);
  const { data: [payout] } = await cluster.must("GET", `${DEMO}/transfers?code=payout&status=posted&limit=1`);
  await cluster.must("POST", `${DEMO}/transfers`, { id: "top-up-by-card", debit_account: "bank:operating", credit_account: "rider:ann:cash", amount: "2500", pending: true });
  await cluster.must("POST", "/v1/access/keys", { name: "checkout", scopes: ["payer"], ledgers: ["demo"], sha256: sha256("checkout") });
  await cluster.must("POST", `${DEMO}/webhooks`, { id: "shop", url: `${cluster.urls.dc1}/hook`, types: ["balance_low"] });
  await cluster.must("PUT", `${DEMO}/approval-rules`, { amounts: { "EUR/2": "100000" } });
  const { body: { approval } } = await cluster.call("POST", `${DEMO}/transactions/share-capital/refund`, { id: "pay-out", amount: "200000", reference: "paid in twice" }, { as: "sam" });
  await runJob(cluster, "/v1/audit/reports", "/v1/audit/reports", {});
  const { data: [report] } = await cluster.must("GET", "/v1/audit/reports");
  const statement = Buffer.from(`date,reference,text,amount\n${dayOf(2)},fee-1,Account fee,-4.50\n`);
  const upload = "/v1/audit/statements?ledger=demo&account=bank:operating&perspective=opposite";
  const reconciliation = await runJob(cluster, upload, "/v1/audit/reconciliations", statement, { "Content-Type": "application/octet-stream", "Idempotency-Key": "bank.csv" });
  return {
    overview: ["within 24 hours", "overdue", "Net revenue per day", "Declines per day", "View all transactions", "Rider wallets"],
    transactions: ["Latest bookings first", "Minimum"],
    [`transaction/${capture.transaction_id}`]: ["Flow of funds", "Captured"],
    [`transaction/${payout.id}`]: ["Calculation", "Timeline"],
    search: ["Find a payment"],
    "search?q=ann": ["rider:ann:cash"],
    [`payment/${capture.id}`]: ["Timeline"],
    accounts: ["Rider wallets", "Sorted by name"],
    "account/bank:operating": ["Balance at the end of each day", "Newest first"],
    waiting: ["Needs your review"],
    [`waiting/${approval.id}`]: ["paid in twice"],
    "balance-sheet": ["Total assets"],
    "income-statement": ["Net income"],
    "report-accounts/rider:*:cash": ["rider:ann:cash"],
    [`income-accounts/revenue:*?from=${dayOf(20)}`]: ["Amount in this period"],
    month: ["Debits and credits are equal", "bank:operating"],
    "journal-entry": ["New journal entry"],
    import: ["Import payments"],
    reconcile: ["Reconciliation history"],
    [`reconcile/${reconciliation}`]: ["fee-1"],
    "reconcile-settings/bank:operating": ["No rules yet."],
    now: ["dc3"],
    ledgers: ["All ledgers", "Busiest ledgers"],
    safety: ["Run an audit"],
    [`report/${report.id}`]: ["Download HTML report"],
    changes: ["default values"],
    access: ["share-capital"],
    runbook: ["Alerts and how to resolve them"],
    keys: ["checkout"],
    webhooks: ["shop"],
    "webhook/shop": ["has not given up"],
    events: ["Oldest first"],
  };
}
