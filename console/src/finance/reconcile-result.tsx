import type { ComponentChildren } from "preact";
import { getFile } from "../api/calls";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { href, setQuery } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { MutationStatus } from "../parts/mutation-status";
import { Headline } from "../parts/headline";
import { Notice, type Tone } from "../parts/notice";
import { Facts, Table } from "../parts/table";
import { Text } from "../parts/text";
import { amountText, counted } from "../words/amounts";
import { dayText, timeText, zoneText } from "../words/days";
import { differenceOf, type Group, groupsOf, isFailedCheck, type Kind, type Side, statedBalance, sumOf } from "./difference";
import { inWords, parseMapping } from "./mapping";
import { Kinds } from "./parts";
import { useFeeBooking } from "./reconcile-fees";
import { Checks, FileActions, Findings, isWithdrawn, Removed } from "./reconcile-file";
import { useCompare } from "./reconcile-form";
import { Lines } from "./reconcile-lines";
import { BalanceProof, OpenItemsByAge } from "./reconcile-proof";

/** The account's normal side, and the ledger's current values for the balances that the statement gives. */
export interface LedgerBalances {
  side: Side;
  opening?: bigint;
  closing?: bigint;
}

interface Props {
  job: Schemas["Job"];
  result: Schemas["ReconciliationResult"];
  balances: LedgerBalances;
  zone: string;
  show?: string;
}

interface Sum {
  name: string;
  bank: bigint;
  ledger: bigint;
}

const KINDS: [Kind, string][] = [["open", "Open"], ["suggested", "Suggested"], ["proposed", "Proposed"], ["decided", "Decided"], ["matched", "Matched"]];

/** “Compare again” reads no file, and its result has only the items that were still open. */
const hasFile = (result: Schemas["ReconciliationResult"]) => Boolean(result.reading?.length);

function balanceRow(name: string, stated: string | undefined, ledger: bigint | undefined, asset: string): Sum | undefined {
  const bank = statedBalance(stated, asset);
  return bank === undefined || ledger === undefined ? undefined : { name, bank, ledger };
}

function verdict({ result, balances: { side } }: Props, groups: Record<Kind, Group[]>, end?: Sum): { title: string; lead: string; tone?: Tone } {
  const money = (minor: bigint) => amountText(minor < 0n ? -minor : minor, result.asset);
  const [open, decided] = [differenceOf(groups.open, side), differenceOf(groups.decided, side)];
  const gap = end && end.bank - end.ledger;
  // A proof accounts for the whole difference, or lists the rest as an open item.
  const rest = gap === undefined || result.proof || isWithdrawn(result) ? 0n : gap - open - decided - differenceOf(groups.suggested, side);
  const more = (minor: bigint) => `the bank has ${money(minor)} ${minor > 0n ? "more" : "less"} than the ledger`;
  const toBook = `${counted(groups.suggested.length, "fee is", "fees are")} ready to book.`;
  const lead = [
    decided !== 0n && `On the explained lines, ${more(decided)}.`,
    rest !== 0n && `At the end of the period, ${gap ? more(gap) : "the balances are equal"}. These lines do not account for ${money(rest)} of the difference. Check the opening balance, matches that cross the start or end of the period, and transfers booked since the comparison.`,
    gap === undefined && !result.proof && "There is no closing balance, so only the lines were compared.",
    groups.open.length > 0 && groups.suggested.length > 0 && toBook,
    groups.open.length > 0 && groups.proposed.length > 0 && `${counted(groups.proposed.length, "proposed match also needs", "proposed matches also need")} your review.`,
  ].filter(Boolean).join(" ");
  const count = groups.open.length;
  const failed = groups.open.filter(({ there }) => there.some(isFailedCheck)).length;
  if (failed > 0) return { lead, tone: "wait", title: `${counted(failed, "check")} failed${count > failed ? `, and ${counted(count - failed, "other line is", "other lines are")} open` : ""}.` };
  if (count > 0 && result.explained) return { lead, tone: "good", title: `The statement matches the ledger, and ${counted(count, "transfer is", "transfers are")} in transit.` };
  if (count > 0 && open === 0n) return { lead, title: `${counted(count, "line is", "lines are")} open, with a net difference of zero.` };
  if (count > 0 && gap === open && !result.balance_items?.length) return { lead: `${more(open).replace("t", "T")}. ${lead}`, title: `${counted(count, "line explains", "lines explain")} the whole difference of ${money(open)}.` };
  if (count > 0) return { lead, title: `${counted(count, "line is", "lines are")} open. On open lines, ${more(open)}.` };
  if (groups.suggested.length > 0) return { lead, title: toBook };
  if (groups.proposed.length > 0) return { lead, title: `No lines are open, but ${counted(groups.proposed.length, "proposed match needs", "proposed matches need")} your review.` };
  if (!result.explained || rest !== 0n) return { lead, tone: "wait", title: "No lines are open, but the balances do not match." };
  if (!hasFile(result)) return { lead, tone: "good", title: "No items are open." };
  return { lead, tone: "good", title: groups.decided.some(({ rule }) => rule === "explain") ? "Every line is matched or explained." : "The statement matches the ledger." };
}

export function Result(props: Props) {
  const { job, result, balances, zone, show } = props;
  const { ledger, account, asset, first_day, last_day } = result;
  const groups = groupsOf(result);
  const start = balanceRow(`Balance before ${dayText(first_day)}`, result.opening_balance, balances.opening, asset);
  const end = balanceRow(`Balance after ${dayText(last_day)}`, result.closing_balance, balances.closing, asset);
  const { title, lead, tone } = verdict(props, groups, end);
  const sums = KINDS.filter(([kind]) => groups[kind].length > 0).reverse().map(([kind, name]) => ({
    name: `${name} lines`,
    bank: sumOf(groups[kind].flatMap(({ there }) => there), balances.side),
    ledger: sumOf(groups[kind].flatMap(({ here }) => here), balances.side),
  }));
  const kinds = KINDS.filter(([one]) => one !== "suggested" || groups.suggested.length > 0);
  const kind = (kinds.find(([one]) => one === show) ?? kinds.find(([one]) => groups[one].length > 0))?.[0] ?? "open";
  const { mutation, compareAgain } = useCompare(ledger);
  const fees = useFeeBooking(result, () => may("audit:run") && compareAgain(account));
  const saved = (type: string) => () => getFile("/v1/audit/reconciliations/{id}", { id: job.id }, { headers: { Accept: type }, timeoutMs: 25_000 });
  const name = `reconciliation-${account}-${last_day}`;
  const amount = (sum: Sum, of: bigint) => <Amount of={of} asset={asset} signed={sum !== start && sum !== end} />;
  const statement = href(ledger, "account", account, { from: first_day, until: last_day, view: "book" });
  const fileZone = parseMapping(result.mapping)["time-zone"];
  const days = `${dayText(first_day)} to ${dayText(last_day)} (${zoneText(fileZone && !fileZone.includes("{") ? fileZone : "UTC")})`;
  return (
    <>
      <Headline about={<>{hasFile(result) ? "Bank statement for" : "Open items of"} <a href={statement}><Text>{account}</Text></a> in {ledger}{hasFile(result) && `, ${days}`}</>} tone={tone} title={title}>{lead}</Headline>
      {result.superseded_by && <Notice>This account was compared again later. <a href={href(ledger, "reconcile", result.superseded_by)}>View the newest result</a> for all open items.</Notice>}
      <Findings result={result} />
      <Checks result={result} />
      <div class="summary">
        <Table
          caption={<span class="spoken">Reconciliation summary</span>}
          rows={[start ?? [], sums, end ?? []].flat()}
          columns={[
            { head: "Item", cell: (sum) => (sum === end ? <strong>{sum.name}</strong> : sum.name) },
            { head: "Bank", numeric: true, cell: (sum) => amount(sum, sum.bank) },
            { head: "Ledger", numeric: true, cell: (sum) => amount(sum, sum.ledger) },
            { head: "Difference", numeric: true, cell: (sum) => <Amount of={sum.bank - sum.ledger} asset={asset} signed /> },
          ]}
        />
      </div>
      {result.proof && <div class="summary"><BalanceProof proof={result.proof} asset={asset} /></div>}
      {groups.open.length > 0 && <div class="summary"><OpenItemsByAge open={groups.open} result={result} side={balances.side} /></div>}
      <Kinds kinds={kinds.map(([one, words]) => [one, words, groups[one].length])} value={kind} onChange={(one) => setQuery({ show: one })} />
      <Lines id={job.id} kind={kind} groups={groups[kind]} result={result} side={balances.side} zone={zone} fees={fees} />
      {fees.status}
      <Removed result={result} side={balances.side} />
      <div class="actions close">
        <Download name={`${name}.csv`} file={saved("text/csv")}>Download CSV</Download>
        <Download name={`${name}.html`} file={saved("text/html")}>Download HTML report</Download>
        {may("audit:run") && <button type="button" aria-disabled={mutation.busy} onClick={() => compareAgain(account)}>Compare again</button>}
        <a class="no-print" href={href(ledger, "reconcile-settings", account)}>Settings and matching rules</a>
        {!may("audit:run") && <span class="lesser">You do not have permission to match or explain lines.</span>}
      </div>
      <MutationStatus mutation={mutation} done={() => "Comparing …"} />
      {may("audit:run") && hasFile(result) && <FileActions id={job.id} result={result} />}
      <details>
        <summary>File details</summary>
        <Facts
          rows={[
            ["Compared", `${timeText(job.created_at, zone)} (${zoneText(zone)}). Ledger lines are as of that time. Ledger balances are current.`],
            ["ID", job.id],
            ["Continues from", result.follows && <a href={href(ledger, "reconcile", result.follows)}>{result.follows}</a>],
            ...(result.reading ?? []).map((line): [string, ComponentChildren] => ["Detected", <Text>{inWords(line)}</Text>]),
            ...(result.skipped ?? []).map((line): [string, ComponentChildren] => ["Skipped", <Text>{line}</Text>]),
          ]}
        />
      </details>
    </>
  );
}
