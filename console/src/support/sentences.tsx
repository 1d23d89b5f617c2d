import type { ComponentChildren } from "preact";
import type { Schemas } from "../door/types";
import { Text } from "../parts/text";
import type { Minor } from "../words/amounts";
import { dayText, timeText } from "../words/days";
import { codeText } from "../words/problems";
import { AccountLink, Money, PaymentLink } from "./links";
import { isCancelled, refundableOf, refundedOf } from "./standing";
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
  if (debitSide === "debit") return <>{money} {verb("came", "come")} in at {named(debit)} for {named(credit)}</>;
  return <>{money} {verb("went", "go")} out at {named(credit)} for {named(debit)}</>;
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

const LIMITS = { payment: "for one payment", day: "a day", month: "a month", overdraft: "of overdraft" };

/** The rule that refused it, with account and figures as far as they were kept. */
export function Refusal({ story, code, zone }: { story: Story; code: string; zone: string }) {
  const { ledger, payment, debit, credit, asset } = story;
  const figures = payment.refusal_figures ?? {};
  const money = (of: Minor | undefined) => <Money of={of} asset={asset} />;
  const atFault = figures.account ? named({ id: figures.account, ledger: figures.account_ledger ?? ledger }) : undefined;
  const left = figures.left !== undefined && <> At most {money(figures.left)} would have fitted.</>;
  const those = (fits: (account: Schemas["Account"], side: string) => boolean) =>
    [debit, credit].filter((party) => party.account && fits(party.account, party === debit ? "debits" : "credits")).map((party) => <> {named(party)}</>);
  const state = (word: string, now: ComponentChildren[]) =>
    atFault ? <>An account was {word}: {atFault}.</> : <>An account was {word}.{now[0] && <> At present{now[0]} is.</>}</>;
  switch (code) {
    case "insufficient_funds":
      if (debit.account?.normal_side === "debit") return <>{named(debit)} may not take in so much.{left}</>;
      return <>{named(debit)} had too little available {payment.kind === "reverse" ? "to give back" : "for"} {money(payment.amount)}.{left}</>;
    case "credit_limit_exceeded":
      return <>{named(credit)} {credit.account?.normal_side === "debit" ? <>had too little left for {money(payment.amount)}</> : "may not take in so much"}.{left}</>;
    case "spending_limit_exceeded":
      return (
        <>
          {atFault ?? "The account"} may spend {figures.limit && figures.rule ? <>{money(figures.limit)} {LIMITS[figures.rule]}</> : "only up to its limit"}.{left}
          {figures.resets_at && ` The limit begins anew on ${timeText(figures.resets_at, zone)}.`}
        </>
      );
    case "account_frozen":
      return state("frozen", those((account, side) => account.frozen === "both" || account.frozen === side));
    case "account_closed":
      return state("closed", those((account) => account.status === "closed"));
    case "debit_account_not_found":
    case "credit_account_not_found": {
      const missing = code === "debit_account_not_found" ? debit : credit;
      return <>{missing.ledger} had no account “<Text>{missing.id}</Text>”.</>;
    }
    case "condition_failed":
      return <>The sender made a condition that did not hold{payment.conditions?.length === 1 ? ":" : ", one of these:"}{payment.conditions?.map((one) => conditionText(one, story))}</>;
    case "refund_exceeds_payment":
      return <>{codeText(code)}{figures.refundable !== undefined && <> Only {money(figures.refundable)} could still go back.</>}</>;
    case "period_closed":
      return <>{codeText(code)}{figures.first_open && ` That begins on ${dayText(figures.first_open)}.`}</>;
    default:
      return <>{codeText(code)}</>;
  }
}

function HoldSentence({ story, zone }: { story: Story; zone: string }) {
  const { payment, asset } = story;
  const posted = BigInt(payment.posted_amount ?? 0);
  const rest = BigInt(payment.amount ?? 0) - posted;
  const { payer } = payerOf(story);
  const inflow = story.debit.account?.normal_side === "debit" && story.credit.account?.normal_side === "credit";
  const until = payment.expires_at ? ` until ${timeText(payment.expires_at, zone)}` : ", with no end";
  const money = <>{posted > 0n && "The other "}<Money of={rest} asset={asset} /></>;
  const open = inflow ? <>{money} are expected for {named(story.credit)}{until}.</> : <>{money} are set aside at {named(payer)}{until}.</>;
  const ended = inflow ? <>{money} are no longer expected.</> : <>{money} are free for {named(payer)} again.</>;
  return (
    <>
      {posted > 0n ? <Moved story={story} amount={posted} /> : "No money moved"}. {rest > 0n && (payment.status === "pending" ? open : ended)}
    </>
  );
}

function PlanSentence({ story, zone }: { story: Story; zone: string }) {
  const { payment } = story;
  const day = payment.execute_on ? dayText(payment.execute_on) : "its day";
  const tried = payment.last_refusal && <> The last try was refused: <Refusal story={story} code={payment.last_refusal} zone={zone} /></>;
  if (payment.status === "executed") return <><Moved story={story} amount={payment.amount} />, as planned for {day}.</>;
  if (payment.status === "planned") return <>No money moved, and none is set aside. <Moved story={story} amount={payment.amount} tense="future" /> on {day}.{tried}</>;
  return <>No money moved. <Money of={payment.amount} asset={story.asset} /> were planned for {day}.{tried}</>;
}

/** Whether money moved, and the one thing more that explains it. */
export function Sentence({ story, zone }: { story: Story; zone: string }) {
  const { ledger, payment, asset } = story;
  const original = payment.follows && <PaymentLink ledger={ledger} id={payment.follows} />;
  if (payment.status === "in_doubt") return <>Not known yet whether money moved. It happened once or not at all; this page finds out.</>;
  if (isCancelled(payment)) return <>No money moved. This id was cancelled before anything was booked under it, and it cannot be used again.</>;
  if (payment.status === "aborted") return <>No money moved. Nothing was wrong with the payment; it may be sent again.</>;
  if (payment.status === "refused")
    return <>No money moved. {payment.debit_account ? <Refusal story={story} code={payment.refusal ?? ""} zone={zone} /> : codeText(payment.refusal ?? "")}</>;
  if (payment.kind === "hold") return <HoldSentence story={story} zone={zone} />;
  if (payment.kind === "plan") return <PlanSentence story={story} zone={zone} />;
  if (payment.kind === "void" || payment.kind === "expire") return <>No money moved. This ended {original}.</>;
  const back = refundedOf(payment) > 0n && (refundableOf(payment) > 0n ? <> <Money of={refundedOf(payment)} asset={asset} /> of it went back.</> : " All of it went back.");
  return (
    <>
      <Moved story={story} amount={payment.amount} />
      {original && <>, {payment.kind === "reverse" ? "as a refund of" : "out of the hold"} {original}</>}.{back}
    </>
  );
}
