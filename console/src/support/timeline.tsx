import type { ComponentChildren } from "preact";
import type { Schemas } from "../api/types";
import { Amount } from "../parts/amount";
import { type Column, Table } from "../parts/table";
import { Text } from "../parts/text";
import { recordedAuthor } from "../transactions/authors";
import { adviceMark, changesHeldRefund, eventName, movesMoney, releases, returnsMoney } from "../transactions/events";
import { timeText, zoneText } from "../words/days";
import { timeOf } from "./find";
import { Money, PaymentLink } from "./links";
import { standingOf } from "./standing";
import { changeOf, goesBack, type Party, type Story } from "./story";

type Transfer = Schemas["Transfer"];

interface Step {
  at: string;
  what: ComponentChildren;
  /** What moved in the payment's direction; below zero where it went back. */
  moved?: bigint;
  note?: string | null;
  by?: ComponentChildren;
}

function firstStep({ payment, asset, culprit }: Story): Step {
  const at = timeOf(culprit?.payment ?? payment);
  const money = <Money of={payment.amount} asset={asset} />;
  const { words } = standingOf(payment);
  if (!payment.committed_at || payment.kind === "void" || payment.kind === "expire" || payment.kind === "adjust") return { at, what: words };
  if (payment.kind === "hold") return { at, what: payment.amount === "0" ? "Listed as a source, with nothing on hold" : <>{money} placed on hold</> };
  if (payment.kind === "plan") return { at, what: <>{money} scheduled</> };
  return { at, what: payment.kind === "reverse" || returnsMoney(payment) ? words : "Paid", moved: BigInt(payment.amount ?? 0) };
}

function laterStep(story: Story, sequel: Transfer): Step {
  const words = releases(sequel) && !changesHeldRefund(sequel) ? "Voided" : eventName(sequel);
  const moved = movesMoney(sequel) ? BigInt(sequel.amount ?? 0) * (goesBack(story, sequel) ? -1n : 1n) : undefined;
  const what = <PaymentLink ledger={story.ledger} id={sequel.id}>{words}{adviceMark(sequel)}{sequel.status === "expired" && ", and expired"}</PaymentLink>;
  return { at: timeOf(sequel), what, moved, note: sequel.reference, by: recordedAuthor(sequel) };
}

export function Timeline({ story, sequels, zone }: { story: Story; sequels: Transfer[]; zone: string }) {
  const { payment, asset, debit, credit } = story;
  const first = firstStep(story);
  const steps: Step[] = [{ ...first, what: <>{first.what}{adviceMark(payment)}</>, by: recordedAuthor(payment) }, ...sequels.filter(({ kind }) => kind !== "expire").map((sequel) => laterStep(story, sequel))];
  if (payment.kind === "hold" && (payment.status === "expired" || payment.resolved_by?.startsWith("!"))) steps.push({ at: payment.expires_at ?? "", what: "Hold expired" });
  steps.sort((one, other) => one.at.localeCompare(other.at));
  const moves = steps.some(({ moved }) => moved !== undefined);
  const column = (party: Party, side: "debit" | "credit"): Column<Step> => ({
    head: party.id,
    numeric: true,
    cell: ({ moved }) => moved !== undefined && asset && <Amount of={changeOf(party, side, moved) ?? moved} asset={asset} signed />,
  });
  const sidesKnown = Boolean(debit.account && credit.account);
  return (
    <Table
      caption={<>Timeline <span class="lesser">(times in {zoneText(zone)})</span></>}
      rows={steps}
      columns={[
        { head: "Time", cell: ({ at }) => (at ? <span class="nowrap">{timeText(at, zone)}</span> : "Not recorded") },
        { head: "Event", cell: ({ what, note }) => <>{what}{note && <>: <Text>{note}</Text></>}</> },
        steps.some(({ by }) => by) && { head: "By", cell: ({ by }) => by },
        moves && sidesKnown && column(debit, "debit"),
        moves && sidesKnown && column(credit, "credit"),
        moves && !sidesKnown && { head: "Amount", numeric: true, cell: ({ moved }) => moved !== undefined && <Money of={moved} asset={asset} /> },
      ]}
    />
  );
}
