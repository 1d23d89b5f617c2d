import assert from "node:assert/strict";
import { test } from "node:test";
import { source } from "./source.js";

const { legsOf } = await source("finance/entry-lines.ts");
const { comparedWith } = await source("reports/comparison.ts");
const { assetOf, translationOf } = await source("reports/translation.ts");
const { figuresOf, rateText } = await source("payouts/figures.ts");
const { KEEP, refundFieldsOf, refundLegsOf } = await source("transactions/refund-legs.ts");
const { faultOf, patchOf, rowsOf } = await source("transactions/annotation-patch.ts");
const { chargebackText } = await source("transactions/chargeback.ts");
const { fieldOf } = await source("support/question.ts");
const { comparedBackTo, hitOf, scanTotals } = await source("support/total-scan.ts");

test("the legs of a journal entry book each line exactly, in whatever order it was entered", () => {
  const line = (account, side, amount, asset = "EUR/2") => ({ account, side, amount, asset });
  const lines = [line("rent", "debit", 700n), line("tax", "credit", 150n), line("power", "debit", 300n), line("bank", "credit", 850n), line("x", "debit", 5n, "JPY/0"), line("y", "credit", 5n, "JPY/0")];
  const legs = legsOf(lines);
  for (const { account, side, amount } of lines) assert.equal(legs.filter((leg) => leg[`${side}_account`] === account).reduce((sum, leg) => sum + BigInt(leg.amount), 0n), amount);
  assert.equal(legs.length, 4);
  assert.deepEqual(legsOf([...lines].reverse()), legs);
  assert.equal(legsOf([line("a", "debit", 5n), line("b", "credit", 5n, "JPY/0")]), undefined);
  assert.equal(legsOf([]), undefined);
});

test("a period is compared with whole months where it has them", () => {
  const other = (compare, from, until) => Object.values(comparedWith({ from, until }, { compare })).filter(Boolean).join(" ");
  assert.equal(other("previous", "2024-03-01", "2024-03-31"), "2024-02-01 2024-02-29");
  assert.equal(other("previous", "2024-04-01", "2024-06-30"), "2024-01-01 2024-03-31");
  assert.equal(other("previous", "2024-01-01", "2024-01-10"), "2023-12-01 2023-12-10");
  assert.equal(other("previous", "2023-03-01", "2023-03-30"), "2023-02-01 2023-02-28");
  assert.equal(other("previous", "2024-03-04", "2024-03-10"), "2024-02-26 2024-03-03");
  assert.equal(other("previous", undefined, "2024-03-31"), "2024-02-29");
  assert.equal(other("year", "2025-02-01", "2025-02-28"), "2024-02-01 2024-02-29");
  assert.equal(other("year", undefined, "2024-02-29"), "2023-02-28");
  assert.equal(comparedWith({ until: "2024-02-29" }, { compare: "nonsense" }), undefined);
});

test("a report is translated only when every currency has a closing rate", () => {
  const assets = ["EUR/2", "JPY/0", "USD/4"];
  const kinds = ["rate", "average_rate"];
  assert.deepEqual(["usd", "GBP", "krw", "USD/2", "a b"].map((typed) => assetOf(typed, assets)), ["USD/4", "GBP/2", "KRW/0", "USD/2", undefined]);
  const query = { in: "USD/4", "rate.EUR/2": "1.1", "average_rate.EUR/2": "1.2", "rate.JPY/0": "0.007", "compare_rate.EUR/2": "1.05" };
  assert.deepEqual(translationOf(query, assets, kinds, 0), { in: "USD/4", rate: ["EUR/2:1.1", "JPY/0:0.007"], average_rate: ["EUR/2:1.2"] });
  assert.deepEqual(translationOf(query, assets, kinds, 1), { in: "USD/4", rate: ["EUR/2:1.05", "JPY/0:0.007"], average_rate: [] });
  assert.equal(translationOf({ ...query, "rate.JPY/0": "0,007" }, assets, kinds, 0), undefined);
});

test("a currency with two scales is not guessed", () => {
  assert.deepEqual(["eur", "EUR/8", "eur/2", "USD"].map((typed) => assetOf(typed, ["EUR/2", "EUR/8", "USD/2"])), [undefined, "EUR/8", "EUR/2", "USD/2"]);
});

test("the rows of a payout's calculation add up to its amount, also for an account in debt", () => {
  const sum = (rows) => rows.reduce((total, { amount }) => total + amount, 0n);
  assert.equal(sum(figuresOf({ brought_forward: "300", credits: "1000", debits: "200", reserved: "100", carried_forward: "50" }, { rate: "10/100", days: 30 })), 950n);
  const debt = figuresOf({ brought_forward: "0", credits: "100", debits: "400", reserved: "0", carried_forward: "-300" });
  assert.deepEqual([sum(debt), debt.at(-1).name], [0n, "Debt carried forward"]);
  assert.deepEqual(["10/100", "29/1000", "1/3"].map(rateText), ["10%", "2.9%", "1/3"]);
});

test("a refund offers each named leg once, and no leg into a clearing account", () => {
  const leg = (number, name, debit_account, credit_account, captured, refunded = "0") => ({ id: `o~${number}`, name, debit_account, credit_account, captured, refunded, asset: "EUR/2" });
  const legs = [leg(0, "fare", "cash", "via", "900"), leg(1, "fee", "via", "fees", "100", "100"), leg(2, undefined, "via", "driver", "800", "50"), leg(3, "tip", "promo", "driver", "20"), leg(4, "tip", "cash", "driver", "30")];
  assert.deepEqual(refundLegsOf("main", legs).map(({ key, label, left }) => [key, label, left]), [["o~2", "Leg 3", 750n], ["tip", "tip", 50n]]);
  assert.deepEqual(refundFieldsOf(new Map([["tip", KEEP], ["o~2", "goodwill"], ["fee", ""]]), "none"), { keep: ["tip"], paid_by: { "o~2": "goodwill" } });
  assert.deepEqual(refundFieldsOf(new Map([["tip", ""]]), "none"), {});
  assert.deepEqual(refundLegsOf("main", legs, "over_refund").map(({ key, left }) => [key, left]), [["fee", 100n], ["o~2", 800n], ["tip", 50n]]);
});

test("a late chargeback is forced, and its preview says by how much refunds exceed the payment", () => {
  assert.deepEqual(["force", "over_refund"].map((override) => refundFieldsOf(new Map(), override)), [{ force: true }, { force: true, over_refund: true }]);
  const said = (amount) => chargebackText({ asset: "JPY/0", captured: "900", refunded: "200" }, amount).replace(/\s/g, " ");
  assert.match(said(700n), /total 900 JPY of the 900 JPY that was paid\.$/);
  assert.match(said(701n), /total 901 JPY, which is 1 JPY more than was paid/);
});

test("an order matches its original and its captured total, also if it was declined", () => {
  const leg = (amount, type = "hold") => ({ type, debit_account: "rider", credit_account: `to-${amount}`, amount, asset: "EUR/2" });
  const order = { type: "hold", transfers: [leg("1000"), leg("200")], totals: [{ asset: "EUR/2", total: "1200", held: "0", captured: "1053" }] };
  const matches = (row) => ["12", "10.53", "10", "0"].filter((digits) => hitOf("main", row, { digits }));
  assert.deepEqual(matches(order), ["12", "10.53"]);
  assert.deepEqual(matches({ ...order, status: "refused", totals: undefined }), ["12"]);
  assert.deepEqual(matches({ ...order, type: "void", transfers: [leg("1200", "void")] }), []);
});

test("a scan of totals says how far it looked, and continues from there to the end", async () => {
  const asked = [];
  const read = async (cursor = "0") => {
    const page = Number(cursor);
    asked.push(page);
    return { data: [{ page }], has_more: page < 14, next_cursor: String(page + 1), searched_to: `2026-01-${30 - page}` };
  };
  const scan = (earlier, enough = 25) => scanTotals(read, (row) => ([3, 13].includes(row.page) ? row : undefined), enough, earlier);
  const first = await scan();
  const second = await scan(first);
  const last = await scan(second);
  assert.deepEqual([first, second, last].map((one) => [one.hits.length, comparedBackTo([one])]), [[0, "2026-01-30"], [1, "2026-01-20"], [2, undefined]]);
  assert.equal(await scan(last), last);
  assert.deepEqual(asked, [...Array(15).keys()]);
  assert.equal(comparedBackTo([second, first, last]), "2026-01-30");
  assert.equal((await scan(first, 0)).rest.cursor, "4");
});

test("only edited annotations are sent", () => {
  const stored = { count: 3, tags: { a: 1 }, invoice: "77", old: "x" };
  const [count, tags, invoice] = rowsOf(stored);
  const added = (name, text) => ({ name, text, isStored: false });
  const rows = [count, tags, { ...invoice, text: "78" }, added(" __proto__ ", "y"), added("", "")];
  assert.equal(JSON.stringify(patchOf(stored, rows)), '{"old":null,"invoice":"78","__proto__":"y"}');
  const twice = [count, added("count ", "4"), added("", "z")];
  assert.deepEqual(twice.map((row) => faultOf(row, twice)), [false, "Another annotation has this name.", "Enter a name."]);
  assert.deepEqual(["invoice = a=b", "=7", "two words=7"].map(fieldOf), [{ name: "invoice", value: "a=b" }, undefined, undefined]);
});
