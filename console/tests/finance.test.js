import assert from "node:assert/strict";
import { test } from "node:test";
import { source } from "./source.js";

const { dayToClose, namesPeriod, periodName } = await source("finance/periods.ts");
const { columnTemplate, inWords, mappingText, optionsAsked, parseMapping } = await source("finance/mapping.ts");
const { differenceOf, statedBalance } = await source("finance/difference.ts");

test("only days that are over and open are offered for closing", () => {
  assert.equal(dayToClose("2024-03-10", "2024-03-10", null), "2024-02-29");
  assert.equal(dayToClose("2030-01-01", "2024-01-01", null), "2023-12-31");
  assert.equal(dayToClose("2024-03-09", "2024-03-10", "2024-02-29"), "2024-03-09");
  assert.equal(dayToClose("2024-03-10", "2024-03-10", "2024-02-29"), undefined);
  assert.equal(periodName("2024-02-29"), "February 2024");
  assert.deepEqual([" 28 feb  2024", "February 2024"].map((typed) => namesPeriod(typed, "2024-02-28")), [true, false]);
});

test("a value cannot add an option to a mapping", () => {
  assert.deepEqual(parseMapping(`# ours\n${mappingText({ text: "a\ndebit = b", balance: "" })}`), { text: "a debit = b", balance: "" });
  const columns = ["Betrag", "Name", "name", "a|b", "7", "row", ""];
  assert.deepEqual(columns.map((_, index) => columnTemplate(columns, index)), ["{Betrag}", "{2}", "{3}", "{4}", "{5}", "{6}", "{7}"]);
});

test("the reader's flags become the form's fields", () => {
  const why = 'line 2: "--x" is 1500 or 1.5: add --decimal dot or --decimal comma, or add --take-doubtful';
  assert.deepEqual(optionsAsked({ asked_options: ["decimal", "take-doubtful"] }), ["decimal"]);
  assert.equal(inWords(why), 'line 2: "--x" is 1500 or 1.5: choose “Decimal point” or “Decimal comma”, or choose “Import anyway”');
});

test("a difference has the sign of the account's side", () => {
  const groups = [{ there: [{ side: "debit", amount: "9500" }], here: [{ side: "debit", amount: "10000" }] }, { there: [{ side: "credit", amount: "1" }], here: [] }];
  assert.deepEqual([differenceOf(groups, "debit"), differenceOf(groups, "credit")], [-501n, 501n]);
  const stated = ["-0.5", "100", "12.500", "1.234", undefined].map((text) => statedBalance(text, "EUR/2"));
  assert.deepEqual(stated, [-50n, 10000n, 1250n, undefined, undefined]);
});
