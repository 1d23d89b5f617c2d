import { OpenAccount } from "../accounts/open-form";
import { ChartTree } from "../accounts/tree";
import { get } from "../api/calls";
import { searchOf } from "../api/lists";
import { useRead } from "../api/read";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { SearchRules } from "../support/search-rules";
import { ANY_DAY, readTransactions } from "../transactions/read-list";
import { TransactionTable } from "../transactions/table";
import { Activity } from "./activity";
import { Attention } from "./attention";

const RECENT = 8;

function Recent({ ledger, rules, zone }: PageProps) {
  const read = useRead((signal) => readTransactions(ledger, ANY_DAY, RECENT, signal), [ledger]);
  return (
    <Shown read={read} doing="Loading recent transactions">
      {(page) => (
        <>
          <TransactionTable caption="Recent transactions" rows={page.data.slice(0, RECENT)} rules={rules} zone={zone} empty={page.has_more ? undefined : "No transactions yet."} />
          <p><a href={href(ledger, "transactions")}>View all transactions</a></p>
        </>
      )}
    </Shown>
  );
}

export default function Overview(props: PageProps) {
  const { ledger, rules, zone } = props;
  const accounts = useRead((signal) => get("/v1/ledgers/{ledger}/accounts", { ledger, limit: 1 }, { signal }), [ledger]);
  return (
    <Shown read={accounts} doing="Loading the overview" whole>
      {({ data }) =>
        data.length === 0 ? (
          <>
            <Headline title={`No payments yet in ${ledger}.`}>
              This ledger has no accounts. Create accounts and payments with <a href="docs">the API</a>.
            </Headline>
            <OpenAccount ledger={ledger} />
          </>
        ) : (
          <>
            <Headline title={`Overview of ${ledger}`} />
            <SearchRules rules={rules} />
            <Attention ledger={ledger} zone={zone} rules={rules} />
            <Activity {...props} />
            {searchOf(rules) && <Recent {...props} />}
            <ChartTree ledger={ledger} none={<p class="empty">Balances by class need a chart of accounts. Set one with <code>ledgerctl chart set</code>.</p>} />
          </>
        )
      }
    </Shown>
  );
}
