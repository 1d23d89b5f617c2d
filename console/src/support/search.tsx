import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { get } from "../api/calls";
import { ledgerOf, listLedgers, searchOf } from "../api/lists";
import { useRead } from "../api/read";
import { may, reaches } from "../api/session";
import type { PageProps } from "../frame/page";
import { go, href, hrefWith, setQuery } from "../frame/router";
import { Headline } from "../parts/headline";
import { Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Facts } from "../parts/table";
import { Text } from "../parts/text";
import { readTransactions } from "../transactions/read-list";
import { TransactionTable } from "../transactions/table";
import { counted } from "../words/amounts";
import { businessDay, dayText, isDay } from "../words/days";
import { problemText } from "../words/problems";
import { find, type Found } from "./find";
import { AccountTable, PaymentTable } from "./lists";
import { parseQuestion, type Question } from "./question";
import { hasOlderTotals, SearchGaps } from "./search-gaps";
import { SearchRules } from "./search-rules";

const HITS = 25;
const HITS_MAX = 500;
const LEDGERS_MAX = 20;

function Beginning({ ledger, rules, zone }: PageProps) {
  const today = businessDay(rules);
  const searched = Boolean(searchOf(rules));
  const accounts = useRead((signal) => get("/v1/ledgers/{ledger}/accounts", { ledger, limit: 1 }, { signal }), [ledger]);
  const latest = useRead(async (signal) => (searched ? readTransactions(ledger, { on: today }, 10, signal) : undefined), [ledger, today, searched]);
  if (accounts.data?.data.length === 0)
    return (
      <Headline title={`No payments yet in ${ledger}.`}>
        This ledger has no accounts. Create accounts and payments with <a href="docs">the API</a>.
      </Headline>
    );
  return (
    <>
      <Headline title="Find a payment">Type any of these details in the search box, and press Enter.</Headline>
      <Facts
        rows={[
          ["Payment or account", "The ID, or a part of an account name, such as ann for user:ann:cash"],
          ["Reference", rules?.search?.reference ? "The full reference, or the start of its words" : "The full reference"],
          ["Amount and date", rules?.search?.amount && <><code>12.50 yesterday</code> or <code>alice 12,50 3 Dec</code></>],
          ["Metadata", rules?.search?.metadata?.length ? <>The full value of <Text>{rules.search.metadata.join(", ")}</Text></> : undefined],
          ["Annotation", <>Its name and value, as in <code>invoice=77</code></>],
        ]}
      />
      <SearchRules rules={rules} />
      {searched && (
        <Shown read={latest} doing="Loading today's payments">
          {(page) => <TransactionTable caption="Today's latest payments" rows={page?.data.slice(0, 10) ?? []} rules={rules} zone={zone} />}
        </Shown>
      )}
    </>
  );
}

function TakenFor({ question: { amount, day, words } }: { question: Question }) {
  const parts = [
    { says: `Amount ${amount?.typed}`, typed: amount?.typed },
    { says: day && `Date ${dayText(day.day)}`, typed: day?.typed },
    { says: `Account or reference ${words}`, typed: words },
  ].filter(({ typed }) => typed);
  if (!amount && !day) return null;
  return (
    <div class="actions">
      <span class="lesser">Also searched as</span>
      {parts.map((part) => (
        <span class="badge">
          <Text>{part.says}</Text>{" "}
          {parts.length > 1 && (
            <a href={hrefWith({ q: parts.flatMap((other) => (other === part ? [] : [other.typed])).join(" ") })} aria-label={`Remove ${part.says}`}>
              remove
            </a>
          )}
        </span>
      ))}
    </div>
  );
}

function titleOf(found: Found, where: string): string {
  const { transactions, payments, accounts, more, withoutAmounts, moreAccounts } = found;
  const isPartial = more || moreAccounts || hasOlderTotals(found);
  const counts = [transactions.length > 0 && counted(transactions.length, "transaction"), payments.length > 0 && counted(payments.length, "payment"), accounts.length > 0 && counted(accounts.length, "account")].filter(Boolean);
  if (counts.length === 0) return isPartial || withoutAmounts.length > 0 ? `No results so far in ${where} for` : `No results in ${where} for`;
  return `${isPartial ? "At least " : ""}${counts.join(" and ")} in ${where} ${transactions.length + payments.length + accounts.length === 1 ? "matches" : "match"}`;
}

function onlyHit(found: Found, question: Question): string | undefined {
  const { transactions, payments, accounts, more, moreAccounts, problems } = found;
  if (more || moreAccounts || hasOlderTotals(found) || problems.length > 0 || transactions.length + payments.length + accounts.length !== 1) return undefined;
  const [[transaction], [payment], [account]] = [transactions, payments, accounts];
  if (transaction) return href(ledgerOf(transaction, ""), "transaction", transaction.id);
  if (payment) return reaches(payment.ledger) ? href(payment.ledger, "payment", payment.payment.id) : undefined;
  // Who gives an amount or a day wants a payment, and must see that none fits.
  return account && (!question.words || !(question.amount || question.day)) ? href(account.ledger, "account", account.account.id) : undefined;
}

function Results({ ledger, rules, zone, query, text }: PageProps & { text: string }) {
  const today = isDay(query.today) ? query.today : businessDay(rules);
  const question = parseQuestion(text, today);
  const limit = query.many ? HITS_MAX : HITS;
  const subject = JSON.stringify([ledger, text, today]);
  // The result from which the user asked to look further.
  const [continued, setContinued] = useState<{ subject: string; from: Found }>();
  const earlier = continued?.subject === subject ? continued.from : undefined;
  const read = useRead(
    async (signal) => {
      const ledgers = query.all ? await listLedgers() : rules ? [rules] : [];
      const where = !query.all ? ledger : ledgers.length > LEDGERS_MAX ? `the first ${LEDGERS_MAX} ledgers` : "your ledgers";
      return { where, ...(await find(ledgers.slice(0, LEDGERS_MAX), text, question, limit, signal, earlier?.scans)) };
    },
    [rules, text, today, limit, query.all],
  );
  const searchFrom = (from?: Found) => {
    setContinued(from && { subject, from });
    read.again();
  };
  // Enter on the same text looks again.
  const pressed = useRef(0);
  useLayoutEffect(() => {
    if (!query.open) return;
    pressed.current = Date.now();
    if (read.at) searchFrom();
    else setContinued(undefined);
  }, [query.open]);
  // One hit alone opens. The address that stays behind can be sent on: its "yesterday" remains the same day.
  useLayoutEffect(() => {
    if (!query.open || !read.data || (read.at ?? 0) < pressed.current) return;
    const only = onlyHit(read.data, question);
    setQuery({ open: undefined, today: question.day && today });
    if (only) go(only);
  }, [read.data]);
  return (
    <Shown read={read} doing={`Searching ${query.all ? "all ledgers" : ledger}`} whole>
      {(found) => (
        <>
          <Headline title={<>{titleOf(found, found.where)} “<Text>{text}</Text>”.</>} />
          <TakenFor question={question} />
          {found.problems[0] && (
            <Notice tone="wait">
              Results may be incomplete, because part of the search failed. {problemText(found.problems[0])}{" "}
              <button type="button" class="link" onClick={() => searchFrom()}>Search again</button>
            </Notice>
          )}
          <SearchGaps found={found} ledger={ledger} zone={zone} limit={limit} busy={earlier === found && !read.problem} onContinue={() => searchFrom(found)} />
          {found.payments.length + found.transactions.length === 0 && <SearchRules rules={rules} />}
          <TransactionTable caption="Transactions" rows={found.transactions} rules={rules} zone={zone} />
          <PaymentTable caption="Payments" rows={found.payments} zone={zone} />
          <AccountTable rows={found.accounts} query={{ from: question.day?.day, until: question.day?.day }} />
          <div class="actions">
            {found.more && (query.many ? <span>There may be more results. Add an account, amount or date to narrow the search.</span> : <a class="button" href={hrefWith({ many: "1" })}>Show more</a>)}
            {found.payments.length + found.transactions.length === 0 && !query.all && may("ledgers:read") && <a class="button" href={hrefWith({ all: "1" })}>Search all ledgers</a>}
          </div>
        </>
      )}
    </Shown>
  );
}

export default function Search(props: PageProps) {
  const text = props.query.q?.trim().slice(0, 255);
  return text ? <Results {...props} text={text} /> : <Beginning {...props} />;
}
