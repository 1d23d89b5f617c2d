import type { ComponentChildren } from "preact";
import type { Schemas } from "../api/types";
import { Text } from "../parts/text";
import { returnsMoney, typeOf, uncapturedOf } from "../transactions/events";
import type { Minor } from "../words/amounts";
import { dayText, timeText } from "../words/days";
import { codeText } from "../words/problems";
import { AccountLink, Money, PaymentLink } from "./links";
import { isCancelled, refundedOf } from "./standing";
import { type Party, payerOf, type Story } from "./story";

function named({ ledger, id }: Party) {
  return <AccountLink ledger={ledger} id={id} />;
}

/** "10.50 EUR moved from alice to shop", as the sides of the two accounts have it. */
export function Moved({ story, amount, tense = "past" }: { story: Story; amount: Minor | undefined; tense?: "past" | "future" }) {
  const { debit, credit } = story;
  const money = <Money of={amount} asset={story.asset} />;
  const verb = (past: string, future: string) => (tense === "past" ? past : `will ${future}`);
  const [debitSide, creditSide] = [debit.account?.normal_side, credit.account?.normal_side];
  if (!debitSide || !creditSide) return <>{money} {verb("was", "be")} debited to {named(debit)} and credited to {named(credit)}</>;
  if (debitSide === creditSide) return <>{money} {verb("moved", "move")} from {named(payerOf(story).payer)} to {named(payerOf(story).payee)}</>;
  if (debitSide === "debit") return <>{money} {verb("was", "be")} received in {named(debit)} for {named(credit)}</>;
  return <>{money} {verb("was", "be")} paid out of {named(credit)} for {named(debit)}</>;
}

function conditionText({ account, available, balance }: Schemas["Condition"], story: Story): ComponentChildren {
  const asset = [story.debit, story.credit].find(({ id, ledger }) => id === account && ledger === story.ledger)?.account?.asset;
  const bounds = available ?? balance;
  return (
    <>
      {" "}
      <AccountLink ledger={story.ledger} id={account} /> has at {bounds?.gte === undefined ? "most" : "least"} <Money of={bounds?.gte ?? bounds?.lte} asset={asset} />
      {available && " available"}.
    </>
  );
}

const LIMITS = { payment: "per payment", day: "per day", month: "per month", overdraft: "in overdraft" };

/** The rule that declined the payment, with the account and the details if they were stored. */
export function DeclineReason({ story, code, zone }: { story: Story; code: string; zone: string }) {
  const { ledger, payment, debit, credit, asset } = story;
  const details = payment.refusal_figures ?? {};
  const money = (of: Minor | undefined) => <Money of={of} asset={asset} />;
  const atFault = details.account ? named({ id: details.account, ledger: details.account_ledger ?? ledger }) : undefined;
  const left = details.left !== undefined && <> The maximum possible amount was {money(details.left)}.</>;
  const those = (fits: (account: Schemas["Account"], side: string) => boolean) =>
    [debit, credit].filter((party) => party.account && fits(party.account, party === debit ? "debits" : "credits")).map((party) => <> {named(party)}</>);
  const state = (word: string, now: ComponentChildren[]) =>
    atFault ? <>An account was {word}: {atFault}.</> : <>An account was {word}.{now[0] && <> Account{now[0]} is currently {word}.</>}</>;
  switch (code) {
    case "insufficient_funds":
      if (debit.account?.normal_side === "debit") return <>{named(debit)} would have exceeded its balance limit.{left}</>;
      return <>{named(debit)} had insufficient funds {payment.kind === "reverse" ? "to refund" : "for"} {money(payment.amount)}.{left}</>;
    case "credit_limit_exceeded":
      return <>{named(credit)} {credit.account?.normal_side === "debit" ? <>had insufficient funds for {money(payment.amount)}</> : "would have exceeded its balance limit"}.{left}</>;
    case "spending_limit_exceeded":
      return (
        <>
          {atFault ?? "The account"} would have exceeded its spending limit{details.limit && details.rule ? <> of {money(details.limit)} {LIMITS[details.rule]}</> : null}.{left}
          {details.resets_at && ` The limit resets on ${timeText(details.resets_at, zone)}.`}
        </>
      );
    case "account_frozen":
      return state("frozen", those((account, side) => account.frozen === "both" || account.frozen === side));
    case "account_closed":
      return state("closed", those((account) => account.status === "closed"));
    case "debit_account_not_found":
    case "credit_account_not_found": {
      const missing = code === "debit_account_not_found" ? debit : credit;
      return <>Account “<Text>{missing.id}</Text>” did not exist in {missing.ledger}.</>;
    }
    case "condition_failed":
      return <>{payment.conditions?.length === 1 ? "This balance condition" : "One of these balance conditions"} was not met:{payment.conditions?.map((one) => conditionText(one, story))}</>;
    case "refund_exceeds_payment":
      return <>{codeText(code)}{details.refundable !== undefined && <> Only {money(details.refundable)} was left to refund.</>}</>;
    case "period_closed":
      return <>{codeText(code)}{details.first_open && ` The open period starts on ${dayText(details.first_open)}.`}</>;
    default:
      return <>{codeText(code)}</>;
  }
}

interface SentenceProps {
  story: Story;
  zone: string;
  /** All that followed the payment. Without it, the amount that a hold released is not known, because the hold may have been adjusted. */
  sequels?: Schemas["Transfer"][];
  /** The API counts it as refunded already. */
  pendingRefund?: bigint;
}

function HoldSentence({ story, zone, sequels }: SentenceProps) {
  const { payment, asset } = story;
  const posted = BigInt(payment.posted_amount ?? 0);
  const released = sequels ? uncapturedOf(BigInt(payment.amount ?? 0), sequels.filter(({ follows }) => follows === payment.id)) : 0n;
  const rest = payment.status === "pending" ? BigInt(payment.remaining_amount ?? payment.amount ?? 0) : released;
  const { payer } = payerOf(story);
  const inflow = story.debit.account?.normal_side === "debit" && story.credit.account?.normal_side === "credit";
  const until = payment.expires_at ? ` until ${timeText(payment.expires_at, zone)}` : ", with no expiry";
  const money = <>{posted > 0n && "The remaining "}<Money of={rest} asset={asset} /></>;
  const open = inflow ? <>{money} is expected for {named(story.credit)}{until}.</> : <>{money} is on hold in {named(payer)}{until}.</>;
  const ended = inflow ? <>{money} is no longer expected.</> : <>{money} was released to {named(payer)}.</>;
  return (
    <>
      {posted > 0n ? <Moved story={story} amount={posted} /> : "No money moved"}. {rest > 0n && (payment.status === "pending" ? open : ended)}
    </>
  );
}

function ScheduledSentence({ story, zone }: { story: Story; zone: string }) {
  const { payment } = story;
  const day = payment.execute_on ? dayText(payment.execute_on) : "an unspecified date";
  const tried = payment.last_refusal && <> The last attempt was declined: <DeclineReason story={story} code={payment.last_refusal} zone={zone} /></>;
  if (payment.status === "executed") return <><Moved story={story} amount={payment.amount} />, as scheduled for {day}.</>;
  if (payment.status === "planned") return <>No money moved, and no funds are reserved. <Moved story={story} amount={payment.amount} tense="future" /> on {day}.{tried}</>;
  return <>No money moved. <Money of={payment.amount} asset={story.asset} /> was scheduled for {day}.{tried}</>;
}

/** Whether money moved, and the one thing more that explains it. */
export function Sentence({ story, zone, sequels, pendingRefund = 0n }: SentenceProps) {
  const { ledger, payment, asset } = story;
  const original = payment.follows && <PaymentLink ledger={ledger} id={payment.follows} />;
  if (payment.status === "in_doubt") return <>Checking whether money moved. The payment cannot be booked twice. This page updates automatically.</>;
  if (isCancelled(payment)) return <>No money moved. This ID was cancelled before anything was booked under it, and it cannot be used again.</>;
  if (payment.status === "aborted") return <>No money moved. The payment was not declined, and you can send it again.</>;
  if (story.culprit) return <>No money moved, because another leg was declined: <DeclineReason story={story.culprit} code={payment.refusal ?? ""} zone={zone} /></>;
  if (payment.status === "refused")
    return <>No money moved. {payment.debit_account ? <DeclineReason story={story} code={payment.refusal ?? ""} zone={zone} /> : codeText(payment.refusal ?? "")}</>;
  if (payment.kind === "hold") return <HoldSentence story={story} zone={zone} sequels={sequels} />;
  if (payment.kind === "plan") return <ScheduledSentence story={story} zone={zone} />;
  if (payment.kind === "void" || payment.kind === "expire") return <>No money moved. This ended {original}.</>;
  if (payment.kind === "adjust")
    return <>No money moved. This changed {payment.amount === "0" ? <>the expiry of hold {original}</> : <>hold {original} to <Money of={payment.amount} asset={asset} /></>}.</>;
  const undone = refundedOf(payment) - pendingRefund;
  const part = String(undone) === payment.amount ? "The full amount" : <Money of={undone} asset={asset} />;
  const back = undone > 0n && <> {part} was {returnsMoney(payment) ? "later reversed" : "refunded"}.</>;
  const reverses = typeOf(payment) === "refund_reversal" ? "to reverse refund" : "as a refund of";
  const captures = returnsMoney(payment) ? "to complete refund" : "as a capture of hold";
  return (
    <>
      <Moved story={story} amount={payment.amount} />
      {original && <>, {payment.kind === "reverse" ? reverses : captures} {original}</>}.{back}
    </>
  );
}
