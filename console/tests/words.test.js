import assert from "node:assert/strict";
import { test } from "node:test";
import { source } from "./source.js";

const { amountText, decimalMark, labelOf, parseAmount, plainAmount } = await source("words/amounts.ts");
const { businessDay, isDay, timeText } = await source("words/days.ts");
const { csvFile } = await source("words/csv.ts");
const { parseQuestion, readingsOf } = await source("support/question.ts");
const { EVENT_TYPES, eventTypesText } = await source("developers/words.ts");
const { askedText, reasonText } = await source("support/asked.ts");

const plain = (text) => text.replace(/\s/g, " ");

test("an asset is named with its scale only if another one has its code", () => {
  const assets = ["EUR/2", "EUR/8", "USD/2"];
  assert.deepEqual(assets.map((asset) => labelOf(asset, assets)), ["EUR/2", "EUR/8", "USD"]);
});

test("an amount has all digits of its asset, one mark, and thin spaces", () => {
  assert.equal(amountText("150000", "EUR/2", { mark: "." }), "1\u202f500.00\u00a0EUR");
  for (const [minor, asset, style, text] of [
    ["150000", "EUR/2", { mark: "," }, "1 500,00 EUR"],
    ["1500", "JPY/0", {}, "1 500 JPY"],
    ["-5", "KWD/3", {}, "−0.005 KWD"],
    ["5", "EUR/2", { signed: true, bare: true }, "+0.05"],
    ["0", "EUR/2", { signed: true }, "0.00 EUR"],
    [2n ** 128n - 1n, "WEI/18", { bare: true }, "340 282 366 920 938 463 463.374607431768211455"],
  ])
    assert.equal(plain(amountText(minor, asset, { mark: ".", ...style })), text);
  assert.equal(plainAmount("-150000", "EUR/2"), "-1500.00");
  assert.deepEqual(["en-US", "de-DE", "de-CH", "fr-FR", "ar-EG"].map(decimalMark), [".", ",", ".", ",", "."]);
});

test("a typed amount is read with either mark, and never guessed", () => {
  const read = (text, asset = "EUR/2") => parseAmount(text, asset, ".");
  for (const text of ["1500", "1500.00", "1500,0", "1 500", "1 500,00", "1,500.00", "1.500,00", "1'500.00", " 1500 eur ", "1500.000"])
    assert.deepEqual(read(text), { minor: 150000n }, text);
  for (const [text, minor] of [[".5", 50n], ["0,500", 50n], ["1.500.000", 150000000n], ["0", 0n]]) assert.deepEqual(read(text), { minor }, text);
  for (const text of ["", "EUR", "-1", "1e3", "0x10", "1.", "1..2", "12 50", "1,50.00", "1.500.00", "0.001", "1.2345", "5 USD", "٣", "9".repeat(39)])
    assert.ok(read(text).wrong, text);
  assert.deepEqual(read("1.500"), { readings: [150000n, 150n] });
  assert.deepEqual(read("1,505"), { readings: [150500n] });
  assert.deepEqual(read("1.500", "JPY/0"), { readings: [1500n] });
  assert.deepEqual(read("1.500", "KWD/3"), { minor: 1500n });
  assert.deepEqual(read("1,500", "KWD/3"), { readings: [1500000n, 1500n] });
});

test("what the page shows is read back as the same amount", () => {
  for (const mark of [".", ","])
    for (const asset of ["JPY/0", "X/1", "EUR/2", "KWD/3", "CLF/4", "WEI/18", "A1/30"])
      for (let minor = 1n; minor < 2n ** 127n; minor = minor * 3n + 1n)
        for (const bare of [true, false]) assert.deepEqual(parseAmount(amountText(minor, asset, { mark, bare }), asset, mark), { minor }, `${minor} ${asset}`);
});

test("times and business days are the ledger's", () => {
  assert.equal(plain(timeText("2026-03-29T01:30:00.123456Z", "Europe/Berlin")), "29 Mar 2026, 03:30");
  assert.equal(plain(timeText("2026-12-31T23:00:07Z", "Europe/Berlin", "seconds")), "1 Jan 2027, 00:00:07");
  const day = (day_ends, at) => businessDay({ time_zone: "America/New_York", day_ends }, at);
  assert.equal(day("00:00", "2026-07-02T03:59:59Z"), "2026-07-01");
  assert.equal(day("17:00", "2026-07-01T20:59:59Z"), "2026-07-01");
  assert.equal(day("17:00", "2026-07-01T21:00:00Z"), "2026-07-02");
  assert.equal(day("04:00", "2026-07-02T07:59:59Z"), "2026-07-01");
  assert.equal(day("04:00", "2026-07-02T08:00:00Z"), "2026-07-02");
  assert.deepEqual(["2024-02-29", "2026-02-29", "2026-2-1", undefined].map(isDay), [true, false, false, false]);
});

test("a spreadsheet runs no text of a user", async () => {
  const text = await csvFile([["=A1", " @x", "\tx", 'a"b\nc', { numeric: "-1.50" }, null]]).text();
  assert.equal(text.replace("\ufeff", ""), `"'=A1","' @x","'\tx","a""b\nc",-1.50,\r\n`);
  const inner = await csvFile([["a;=A1;b", "a\n +1", 'a\t"@x', "\u200b=A1", "＝A1", "a-b; c, d\r\ne"]]).text();
  assert.equal(inner.replace("\ufeff", ""), `"a;'=A1;b","a\n' +1","a\t'""@x","'\u200b=A1","'＝A1","a-b; c, d\r\ne"\r\n`);
});

test("a search is taken for amount, day and words where it reads so", () => {
  for (const [text, amount, day, words] of [
    ["pay-1", undefined, undefined, "pay-1"],
    ["12.50 yesterday", "12.50", "2026-02-28", ""],
    ["Today alice", undefined, "2026-03-01", "alice"],
    ["alice 12,50 3 Dec", "12,50", "2025-12-03", "alice"],
    ["12 alice 1 March", "12", "2026-03-01", "alice"],
    ["Feb 3, 2024 $1,500.00", "1,500.00", "2024-02-03", ""],
    ["4.12.2025 1 500,00 EUR", "1 500,00", "2025-12-04", ""],
    ["invoice 12.50 7", "12.50", undefined, "invoice 7"],
    ["inv-2026-01-05", undefined, undefined, "inv-2026-01-05"],
    ["2026-02-30", undefined, undefined, "2026-02-30"],
    ["03/04/2026", undefined, undefined, "03/04/2026"],
  ]) {
    const question = parseQuestion(text, "2026-03-01");
    assert.deepEqual([question.amount?.digits, question.day?.day, question.words], [amount, day, words], text);
  }
  const readings = (text, asset) => readingsOf(parseQuestion(text, "2026-03-01").amount, asset);
  assert.deepEqual(readings("1.500", "EUR/2"), [150000n, 150n]);
  assert.deepEqual(readings("12.50", "JPY/0"), []);
  assert.deepEqual(readings("12.50 USD", "EUR/2"), []);
});

test("a webhook's events include undone refunds with refunds, and approvals only by name", () => {
  const all = Object.keys(EVENT_TYPES);
  assert.equal(eventTypesText(all), "All");
  assert.equal(eventTypesText(all.filter((type) => !/^approval|reversed|annotated/.test(type))), "All except approvals and annotations");
  assert.equal(eventTypesText(["refund", "approval_requested"]), "Refund, Refund reversed, Approval requested");
});

test("a request for a second person names amounts as people write them", () => {
  const refund = { method: "POST", path: "/v1/ledgers/main/transfers/7/reverse", reason: "it refunds 150000 of JPY/0", ledger: "main", amounts: [{ ledger: "main", asset: "JPY/0", amount: "150000" }] };
  assert.equal(plain(askedText(refund)), "Refund 150 000 JPY of payment 7");
  assert.equal(plain(reasonText(refund)), "It refunds 150 000 JPY.");
  const amounts = [...refund.amounts, { ledger: "main", asset: "KRW/0", amount: "5", max_amount: "9" }, { ledger: "other", asset: "JPY/0", amount: "1" }];
  assert.equal(plain(askedText({ ...refund, amounts, path: "/v1/ledgers/main/transactions" })), "Post a transaction that skips limits (150 000 JPY and up to 9 KRW)");
  assert.equal(plain(askedText({ ...refund, has_more_amounts: true, path: "/v1/ledgers/main/transfers/7/post" })), "Capture 7 and skip limits (150 000 JPY and other assets)");
  assert.equal(plain(askedText({ ...refund, reason: "it is a manual entry", path: "/v1/ledgers/main/transfers" })), "Post a manual entry (150 000 JPY)");
  assert.equal(askedText({ method: "PATCH", path: "/v1/ledgers/main/accounts/periods", reason: "" }), "Change the limits of periods");
  assert.equal(plain(askedText({ method: "POST", path: "/v1/ledgers/accounts/periods", reason: "", request: { body: { through: "2026-11-30" } } })), "Close the period ending 30 Nov 2026");
});
