import assert from "node:assert/strict";
import { test } from "node:test";
import { source } from "./source.js";

const { dayToClose, namesPeriod, periodName } = await source("finance/periods.ts");
const { columnTemplate, findingText, inWords, mappingText, optionsAsked, parseMapping } = await source("finance/mapping.ts");
const { differenceOf, statedBalance } = await source("finance/difference.ts");
const { draftOf, settingsOf } = await source("finance/settings-draft.ts");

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

test("a finding names the console's actions instead of commands", () => {
  assert.equal(findingText("if both belong to this account, run: ledgerctl audit decide r-1 explain --lines b2 --why 'second bank account'"), "If both belong to this account, explain line b2");
  assert.equal(findingText("the file has no balance. Give its --closing-balance, or explain line b1"), "The file has no balance. Give its “Closing balance”, or explain line b1");
  assert.equal(findingText("a page is missing. Reconcile the right file with --replaces a--b, or explain line b1"), "A page is missing. Upload a corrected file for a--b, or explain line b1");
});

test("the settings form keeps every field, and leaves out what is empty", () => {
  const rule = {
    name: "card", result: "match", days: [-1, 0], group_by: "date", group_lines_by: "batch_id", same: [{ line: "text", transfer: "metadata.party" }],
    line: { text: " ACQUIRER ", min: "0", max: "1500000", side: "debit" }, transfer: { code: "7", metadata: { "a/b": "1", 0: "x" } }, fee: { account: "fees", rate: "3/100", fixed: "1500" },
  };
  const settings = { bank_accounts: Array.from({ length: 12 }, (_, row) => `DE${row}`), strict: false, transit_days: 0, tolerance: "0.05", rules: [rule, { name: "plain" }] };
  const sent = (draft, asset) => JSON.parse(JSON.stringify(settingsOf(draft, asset)));
  for (const asset of ["EUR/2", "JPY/0", "KWD/3"]) assert.deepEqual(sent(draftOf({ ...settings, version: 3, ledger: "main" }, asset), asset), { settings, errors: {} });
  assert.deepEqual(sent({ options: { "bank_accounts/0": "", "bank_accounts/1": "DE1", mapping: " " }, rules: [] }, "EUR/2").settings, { bank_accounts: ["DE1"] });
  const wrong = { options: { transit_days: "soon" }, rules: [{ fields: { "days/1": "2", "fee/fixed": "1.500", "transfer/metadata/1/0": "party" } }] };
  assert.deepEqual(Object.keys(sent(wrong, "EUR/2").errors), ["/transit_days", "/rules/0/fee/fixed", "/rules/0/days/0", "/rules/0/transfer/metadata/1/1"]);
});

test("a difference has the sign of the account's side", () => {
  const groups = [{ there: [{ side: "debit", amount: "9500" }], here: [{ side: "debit", amount: "10000" }] }, { there: [{ side: "credit", amount: "1" }], here: [] }];
  assert.deepEqual([differenceOf(groups, "debit"), differenceOf(groups, "credit")], [-501n, 501n]);
  const stated = ["-0.5", "100", "12.500", "1.234", undefined].map((text) => statedBalance(text, "EUR/2"));
  assert.deepEqual(stated, [-50n, 10000n, 1250n, undefined, undefined]);
});
