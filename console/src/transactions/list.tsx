import { assetsOf, readSums } from "../accounts/sums";
import { get } from "../api/calls";
import { searchOf } from "../api/lists";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { go, href, setQuery } from "../frame/router";
import { AmountField, Choice, DayField, Field, typedAmount } from "../parts/fields";
import { useSettled } from "../parts/form";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Pager } from "../parts/table";
import { Text } from "../parts/text";
import { isId } from "../support/question";
import { SearchRules } from "../support/search-rules";
import { labelOf } from "../words/amounts";
import { isDay } from "../words/days";
import { ANY_DAY, type Filters, readTransactions, readUncaptured } from "./read-list";
import { has, statusOf } from "./status";
import { TransactionTable } from "./table";

const ROWS = 25;
const STATUSES = { "": "All booked", paid: "Paid", uncaptured: "Uncaptured", refunded: "Refunded", released: "Voided or expired", scheduled: "Scheduled", declined: "Declined" };
// The API has no filter for the others, which depend on captures and refunds.
const API_STATUS: Record<string, Filters["status"]> = { uncaptured: "pending", scheduled: "planned", declined: "refused" };

function filtersOf({ query, rules }: PageProps, asset: string | undefined): Filters {
  const minor = (text?: string) => (text && asset && rules?.search?.amount ? typedAmount(text, asset)?.toString() : undefined);
  const day = (text?: string) => (searchOf(rules) && isDay(text) ? text : undefined);
  const status = API_STATUS[query.status ?? ""];
  const from_date = day(query.from) ?? (searchOf(rules) && status !== "planned" ? ANY_DAY.from_date : undefined);
  return { status, account: query.account?.trim() || undefined, from_date, until_date: day(query.until), amount_min: minor(query.min), amount_max: minor(query.max) };
}

function Results({ ledger, rules, zone, query: { status, cursor }, filters, asset }: PageProps & { filters: Filters; asset?: string }) {
  // Each key press in a filter would otherwise start a search.
  const asked = JSON.stringify({ ...filters, cursor });
  const settled = useSettled(asked) ?? asked;
  const read = useRead(async (signal) => {
    const wanted = JSON.parse(settled) as Filters;
    if (wanted.account && !isId(wanted.account)) return undefined;
    const hasAmount = wanted.amount_min !== undefined || wanted.amount_max !== undefined;
    const keep = (row: Schemas["Transaction"]) => (!status || statusOf(row).kind === status || (status === "refunded" && has(row, "refunded"))) && (!hasAmount || row.transfers.some((leg) => (leg.asset ?? asset) === asset));
    if (wanted.account && !(await get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id: wanted.account }, { signal }).catch(absent))) return undefined;
    return rules && wanted.status === "pending" ? readUncaptured(rules, wanted, ROWS, signal, keep) : readTransactions(ledger, wanted, ROWS, signal, keep);
  }, [ledger, settled, status, asset]);
  return (
    <Shown read={read} doing="Loading transactions">
      {(page) =>
        page ? (
          <>
            <TransactionTable
              caption={filters.status === "pending" ? "Open holds" : filters.from_date ? "Latest bookings first" : filters.status ? "Matching transactions" : "Oldest first"}
              rows={page.data}
              rules={rules}
              zone={zone}
              empty={page.has_more ? "Nothing matches among the transactions searched so far. Choose Next to search further." : "No transactions match."}
            />
            <Pager page={page} />
          </>
        ) : (
          <p class="empty" role="status">There is no account “<Text>{filters.account}</Text>”. Enter its full name.</p>
        )
      }
    </Shown>
  );
}

export default function Transactions(props: PageProps) {
  const { ledger, query, rules } = props;
  const search = searchOf(rules);
  const sums = useRead(async (signal) => (search?.amount ? readSums({ ledger }, signal) : []), [ledger, search?.amount]);
  const assets = assetsOf(sums.data ?? []);
  const asset = assets.find((one) => one === query.asset) ?? assets[0];
  const filters = filtersOf(props, asset);
  const lacksIndex = query.status === "declined" ? !search?.refused : !search && !filters.account && !filters.status;
  const waitsForAsset = Boolean(query.min ?? query.max) && !sums.at;
  const isFiltered = ["status", "from", "until", "account", "min", "max"].some((name) => query[name]);
  return (
    <>
      <Headline title={`Transactions in ${ledger}`}>Each order is one row. Its captures and refunds show in its status.</Headline>
      <div class="filters compact">
        <Choice label="Status" value={(query.status ?? "") as keyof typeof STATUSES} options={STATUSES} onChange={(status) => setQuery({ status })} />
        {search && <DayField label="Start date" value={query.from ?? ""} onChange={(from) => setQuery({ from })} />}
        {search && <DayField label="End date" value={query.until ?? ""} onChange={(until) => setQuery({ until })} />}
        <Field label="Account" type="search" value={query.account ?? ""} maxLength={128} onInput={(account) => setQuery({ account })} />
        {asset && assets.length > 1 && <Choice label="Currency of amounts" value={asset} options={Object.fromEntries(assets.map((one) => [one, labelOf(one, assets)]))} onChange={(one) => setQuery({ asset: one })} />}
        {asset && <AmountField label="Minimum" asset={asset} value={query.min ?? ""} onInput={(min) => setQuery({ min })} />}
        {asset && <AmountField label="Maximum" asset={asset} value={query.max ?? ""} onInput={(max) => setQuery({ max })} />}
        {isFiltered && <button type="button" onClick={() => go(href(ledger, "transactions"), "replace")}>Clear filters</button>}
      </div>
      {(filters.amount_min ?? filters.amount_max) && <p class="lesser">A transaction matches if one of its legs was created with such an amount.</p>}
      <SearchRules rules={rules} />
      {lacksIndex ? (
        <p class="empty">{query.status === "declined" ? "Declined transactions are listed only with full search." : "Enter an account to list its transactions. A list of all transactions needs full search."}</p>
      ) : waitsForAsset ? (
        <Shown read={sums} doing="Loading currencies">{() => null}</Shown>
      ) : (
        <Results {...props} filters={filters} asset={asset} />
      )}
    </>
  );
}
