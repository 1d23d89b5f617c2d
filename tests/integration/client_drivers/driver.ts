// See README.md.
import { createInterface } from "node:readline";

import { Client, type NewTransaction, OutcomeUnknownError, ProblemError, verifyWebhook, WebhookError } from "paxledger";

const [command, first = "", second, third, ...rest] = process.argv.slice(2);
const client = Client.fromEnv();
const ledger = client.ledger();

if (command === "batch") {
  const transfers = Array.from({ length: Number(second) }, (_, n) => ({ id: `${first}-${n}`, debit_account: "bank", credit_account: first, amount: 1n }));
  for (const { status } of await ledger.postTransfers(transfers, { timeoutMs: 1000 * Number(third) || undefined })) console.log(status);
} else if (command === "combine") {
  const combining = Client.fromEnv({ combine: true, timeoutMs: 8000 });
  const pay = (n: number) =>
    combining
      .ledger()
      .postTransfer({ id: `${first}-${n}`, debit_account: n % 10 === 0 ? "missing" : "bank", credit_account: first, amount: BigInt(n) })
      .then(({ amount }) => amount, (error: unknown) => (error instanceof OutcomeUnknownError ? "unknown" : (error as ProblemError).code));
  await Promise.all(Array.from({ length: Number(second) }, async (_, n) => console.log(n + 1, await pay(n + 1))));
  combining.close();
} else if (command === "ids") {
  for (const leg of process.argv.slice(3).map((account) => ({ debit_account: account, credit_account: "shop", amount: 1n }))) {
    // Programs from before shares read the amounts of a NewTransaction, so those must stay required.
    const whole: NewTransaction = { transfers: [leg] };
    const [item] = await ledger.postTransfers(whole.transfers.map(({ amount }) => ({ ...leg, amount: BigInt(amount) })));
    console.log((await ledger.postTransfer(leg)).id, (await ledger.postTransaction(whole)).id, item?.id);
  }
} else if (command === "accounts") {
  for await (const account of ledger.iterAccounts({ prefix: first, limit: 2 })) console.log(account.id);
} else if (command === "events") {
  let left = Number(first);
  for await (const { events, cursor } of ledger.events({ cursor: second, start: "oldest" })) {
    for (const event of events) console.log(event.transaction?.id);
    if ((left -= events.length) > 0) continue;
    console.log(cursor);
    break;
  }
} else if (command === "webhook") {
  try {
    const headers = { "Webhook-Id": second, "Webhook-Timestamp": third, "Webhook-Signature": rest[0] };
    console.log(verifyWebhook(first, headers, rest[1] ?? "").data[0]?.transaction?.transfers[0]?.amount);
  } catch (error) {
    if (!(error instanceof WebhookError)) throw error;
    console.log("invalid");
  }
} else if (command === "values") {
  const payment = { id: `${first}-1`, debit_account: `${first}-source`, credit_account: first, amount: BigInt(second ?? ""), metadata: { n: 7 } };
  console.log(await ledger.postTransfer({ ...payment, id: undefined }, { unsure: true }).catch((error) => String(error).includes("needs the id")));
  console.log((await ledger.postTransfer(payment, { dryRun: true })).dry_run);
  let after: string | undefined;
  for (let i = 0; i < 2; ++i) {
    const { amount, replayed, metadata, committed_at, consistencyToken } = await ledger.postTransfer(payment);
    console.log(String(BigInt(amount ?? "") + 1n), replayed, metadata?.n, new Date(committed_at ?? "").getFullYear() > 2000);
    after = consistencyToken;
  }
  console.log(String(BigInt((await ledger.readAccount(first, { consistency: "local" }, { after })).balances.balance) - 1n));
  console.log((await ledger.changeAccount(first, { low_balance: 5n })).low_balance);
  console.log((await ledger.changeAccount(first, { frozen: "debits" })).low_balance);
  console.log((await ledger.changeAccount(first, { low_balance: null })).low_balance === undefined);
} else if (command === "reconcile") {
  const file = new TextEncoder().encode("date,text,amount,balance\n2021-03-02,Charge,-3.00,-3.00\n");
  await client.waitForReconciliation((await ledger.reconcileLedgerFile(file, { account: first })).id);
  await ledger.setReconciliationSettings(first, { rules: [{ name: "charges", line: { text: "charge", max: 500n }, fee: { account: "fees" } }] });
  const { version, rules } = await ledger.readReconciliationSettings(first);
  console.log(`${version} ${rules?.[0]?.name} ${rules?.[0]?.line?.max}`);
  const job = await ledger.reconcileAgain(first);
  const fee = (await client.waitForReconciliation(job.id)).result?.suggested?.[0]?.transfer;
  console.log(`${fee?.amount} ${fee?.credit_account}`);
  const state = await ledger.readAccountReconciliation(first, { strict: true, through: "2021-03-03" });
  console.log(`${state.reconciliation_id === job.id} ${state.covered_through} ${state.findings?.length}`);
} else if (command === "order") {
  await ledger.postTransaction({ id: first, pending: true, transfers: [
    { name: "sale", sources: [{ account: first, overdraft: true }, { account: "bank", unlimited: true }], credit_account: "shop", amount: 900n },
    { name: "fee", debit_account: "shop", credit_account: "fees", share: { of: "sale", rate: "1/3", round: "down", max: 400n } }] });
  await ledger.adjustTransaction(first, { transfers: { sale: 1500n } });
  await ledger.captureTransaction(first);
  await ledger.refundTransaction(first, { rest: true });
  await ledger.refundTransaction(first, { amount: 300n, force: true, over_refund: true });
  const headers = { "If-Match": '"0"' };
  await ledger.changeAnnotations(first, { annotations: { case: first, old: "x" } }, { headers });
  await ledger.changeAnnotations(first, { annotations: { old: "y" } }, { headers }).catch((error: ProblemError) => console.log(error.code));
  await ledger.changeAnnotations(first, { annotations: { old: null } });
  const read = await ledger.readTransaction(first, { withAnnotations: true });
  for (const leg of read.transfers) console.log(leg.name, leg.captured, leg.refunded);
  console.log(read.annotations_version, ...Object.keys(read.annotations ?? {}));
  for await (const { id } of ledger.transactions({ "annotations.case": first })) console.log(id);
  const sheet = await ledger.balanceSheet({ in: "EUR/2", rate: ["USD/2:0.5"] });
  console.log(sheet.in, sheet.rates?.[0]?.rate);
  const cart = `${first}:cart`, sale = { debit_account: "bank", credit_account: "shop" };
  await ledger.postTransaction({ id: cart, customer: { pays: ["lamp", "rug"], receives: ["coupon"] }, transfers: [
    { name: "lamp", ...sale, amount: 600n }, { name: "rug", ...sale, amount: 400n },
    { name: "coupon", debit_account: "fees", credit_account: "bank", share: { of: ["lamp", "rug"], amount: 100n } }] });
  for (const leg of (await ledger.refundTransaction(cart, { only: ["rug"] })).transfers) console.log(leg.customer, leg.amount);
} else if (command === "advice") {
  const [late] = await ledger.resolveHolds([{ id: `${first}-late`, capture: `${first}-hold`, amount: 1500n, advice: true }]);
  const read = await ledger.readTransfer(`${first}-late`);
  console.log(late?.status, read.advice, read.author?.caller);
  const changed = await ledger.changeAccount(first, { overdraft: 100n, force: true });
  if ("balances" in changed) console.log(changed.balances.overdraft_used, changed.balances.overdraft_left);
  const fee = { debit_account: first, credit_account: "shop" };
  const [small, large] = await ledger.postTransfers([{ ...fee, amount: 5n, force: true }, { ...fee, amount: 9000n, advice: true }]);
  console.log(small?.status, large?.status, large?.code);
} else if (command === "void") {
  for (const { status, code } of await ledger.resolveHolds([{ id: "stop", void: first }])) console.log(status, code);
} else if (command === "metadata") {
  for (const id of process.argv.slice(3)) await ledger.readTransfer(id).then((one) => console.log(one.id, JSON.stringify(one.metadata)));
} else if (command === "audit") {
  const job = await ledger.waitForAudit((await ledger.runLedgerAudit()).id);
  const report = await ledger.readLedgerAuditReport(job.result?.report ?? "");
  console.log("verdict" in report && report.verdict);
} else if (command === "mistakes") {
  const strictClient = Client.fromEnv({ strict: true });
  const strict = strictClient.ledger();
  const payment = { debit_account: "a", credit_account: "b", amount: 1n };
  const calls = [
    () => ledger.cancelTransfer(undefined as never),
    () => ledger.cancelTransfer(payment as never),
    () => ledger.refundTransfer("t", 5n as never),
    () => ledger.reverseTransfer("t", null as never),
    () => ledger.postTransfer(payment, { dryRun: "true" as never }),
    () => ledger.postTransfer(payment, true as never),
    () => ledger.listAccounts({ prefix: null as never }),
    () => ledger.refundTransaction("t", { transfers: new Map([["t~0", 1n]]) as never }),
    () => ledger.refundTransfer("t", { amount: (() => 5n) as never }),
    () => ledger.refundTransfer("t", Object.create({ amount: 5n })),
    () => ledger.postTransfer({ ...payment, execute_on: new Date("soon") as never }),
    () => strict.postTransfers([payment], { idempotencyKey: "k" }),
    () => strict.postTransfer(payment, { idempotencyKey: undefined }),
    () => strict.refundTransfer("t", { amount: undefined }),
    () => strict.captureTransaction("t", { only: undefined }),
    () => strict.resolveHolds([{ id: "c", capture: "t", amount: undefined }]),
    () => strict.captureTransaction("t", { transfers: {} }),
    () => strict.refundTransaction("t", { transfers: { "t~0": undefined as never } }),
    () => strict.postTransfer({ ...payment, id: undefined }),
    () => strict.postTransfer(payment, { dryrun: true } as never),
    () => strictClient.ledger(undefined).postTransfer(payment),
  ];
  for (const call of calls) console.log(await (async () => await call())().then(() => "sent", (error) => (error instanceof TypeError ? "stopped" : error)));
} else if (command === "print") {
  for (const one of [client, ledger]) console.dir([one, JSON.stringify(one)], { depth: 9, showHidden: true });
  console.log(await client.createToken());
} else if (command === "preview") {
  await ledger.previewImport(new Uint8Array(Number(first)));
} else if (command === "export") {
  await ledger.export((piece) => process.stdout.write(piece), { format: "csv" });
} else if (command === "read") {
  for await (const line of createInterface({ input: process.stdin })) {
    const [scope, method = "", ...path] = line.split(" ");
    const owner = (scope === "client" ? client : ledger) as unknown as Record<string, (...path: string[]) => Promise<unknown>>;
    console.log(await owner[method]?.(...path).then(() => "ok", (error: unknown) => (error instanceof ProblemError ? error.code : error)));
  }
}
client.close();
