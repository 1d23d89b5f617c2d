import type { VNode } from "preact";
import { AccountActions } from "../accounts/actions";
import { BalanceChart } from "../accounts/balance-chart";
import { get } from "../api/calls";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Headline } from "../parts/headline";
import { Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Facts, Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import type { Minor } from "../words/amounts";
import { businessDay, dayText, timeText, zoneText } from "../words/days";
import { AccountLink, PaymentLink } from "./links";
import { hindranceOf } from "./lists";
import { isId } from "./question";
import { daysOf, Statement, useEnds, versionOf } from "./statement";

type Account = Schemas["Account"];
type Props = PageProps & { account: Account };

function Holds({ ledger, account, zone, query: { holds: cursor } }: Props) {
  const { id, asset, normal_side } = account;
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/accounts/{id}/holds", { ledger, id, limit: 20, cursor }, { signal }), [ledger, id, cursor, versionOf(account)]);
  return (
    <Shown read={read} doing="Loading holds">
      {(page) => (
        <>
          <Table
            caption={<>Uncaptured holds <span class="lesser">(times in {zoneText(zone)})</span></>}
            rows={page.data}
            columns={[
              { head: "Hold", cell: (hold) => <PaymentLink ledger={hold.ledger ?? ledger} id={hold.id} /> },
              { head: "Counterparty", cell: (hold) => <AccountLink ledger={hold.counterpart_ledger ?? ledger} id={hold.counterpart} /> },
              { head: "Expires", cell: (hold) => (hold.expires_at ? timeText(hold.expires_at, zone) : "Never") },
              { head: "Change if captured", numeric: true, cell: (hold) => <Amount of={BigInt(hold.remaining_amount) * (hold.side === normal_side ? 1n : -1n)} asset={asset} signed /> },
            ]}
          />
          <Pager page={page} name="holds" />
        </>
      )}
    </Shown>
  );
}

function limitText({ limit, normal_side, overdraft, asset }: Account) {
  if (limit === "none") return "None";
  const floor = (limit === "debits_must_not_exceed_credits") === (normal_side === "credit");
  return <>The balance cannot go {floor ? "below" : "above"} <Amount of={BigInt(overdraft) * (floor ? -1n : 1n)} asset={asset} /></>;
}

function Limits({ account, zone }: Props) {
  const { asset, spending, spent } = account;
  const limit = (most: Minor | null | undefined, used?: Minor | null) =>
    most && <><Amount of={most} asset={asset} />{used && <> (<Amount of={used} asset={asset} /> used)</>}</>;
  const metadata = Object.entries(account.metadata ?? {});
  return (
    <details open={Boolean(spending)}>
      <summary>Limits and details</summary>
      <Facts
        rows={[
          ["Balance limit", limitText(account)],
          ["Limit per payment", limit(spending?.payment)],
          ["Daily spending limit", limit(spending?.day, spent?.day)],
          ["Monthly spending limit", limit(spending?.month, spent?.month)],
          ["Normal side", account.normal_side],
          ["Created", account.created_at && timeText(account.created_at, zone)],
          ...metadata.map(([name, value]): [VNode, VNode] => [<Text>{name}</Text>, <Text>{typeof value === "string" ? value : JSON.stringify(value)}</Text>]),
        ]}
      />
    </details>
  );
}

/** Rows never move by themselves: the page offers to show new ones. */
function Movement({ ledger, account, since, onShow }: { ledger: string; account: Account; since: number; onShow: () => void }) {
  const now = useRead((signal) => get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id: account.id }, { signal }), [ledger, account.id, since], 10_000);
  if (!now.data || versionOf(now.data) === versionOf(account)) return null;
  return (
    <Notice>
      This account has new activity. <button type="button" class="link" onClick={onShow}>Refresh</button>
    </Notice>
  );
}

function Told({ at, again, ...props }: Props & { at: number; again: () => void }) {
  const { ledger, account, zone } = props;
  const { id, asset, balances } = account;
  const balance = BigInt(balances.balance);
  const aside = balance - BigInt(balances.available);
  const hindrance = hindranceOf(account);
  const days = daysOf(props.query);
  const ends = useEnds(ledger, account, days);
  const then = ends.data?.[1].balances.balance;
  const stands = (minor: bigint, has: string, is: string) => <>{minor < 0n ? `${is} overdrawn by` : has} <Amount of={minor < 0n ? -minor : minor} asset={asset} /></>;
  const now = stands(balance, "has a balance of", "is");
  const summary = !days ? now : <>{then !== undefined && stands(BigInt(then), "had a balance of", "was")} at the end of {dayText(days.until)}</>;
  return (
    <>
      <Headline
        about={<>Account in {ledger}, as of {timeText(at, zone, "seconds")} in {zoneText(zone)}</>}
        title={<><Text>{id}</Text> {summary}.</>}
      >
        {days && <>It currently {now}. </>}
        {aside > 0n ? <><Amount of={aside} asset={asset} /> is reserved, and <Amount of={balances.available} asset={asset} /> is available.</> : "No funds are reserved."}
        {hindrance && <strong class="wait"> {hindrance}.</strong>}
      </Headline>
      <Movement ledger={ledger} account={account} since={at} onShow={again} />
      <AccountActions ledger={ledger} account={account} today={businessDay(props.rules)} />
      <Limits {...props} />
      <BalanceChart ledger={ledger} account={account} until={days?.until ?? businessDay(props.rules)} version={versionOf(account)} />
      {!days && may("transfers:read") && <Holds {...props} />}
      <Statement {...props} ends={ends} />
    </>
  );
}

export default function AccountPage(props: PageProps) {
  const { ledger, id } = props;
  const read = useRead(async (signal) => (isId(id) ? get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }, { signal }).catch(absent) : undefined), [ledger, id]);
  return (
    <Shown read={read} doing="Loading the account" whole>
      {(account) =>
        account ? (
          <Told {...props} account={account} at={read.at ?? 0} again={read.again} />
        ) : (
          <Headline title={<>Account “<Text>{id}</Text>” was not found in {ledger}.</>}>
            <a href={href(ledger, "accounts", "", { prefix: id.slice(0, 2) })}>View similar accounts</a>
          </Headline>
        )
      }
    </Shown>
  );
}
