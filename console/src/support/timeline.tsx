import type { ComponentChildren } from "preact";
import type { Schemas } from "../door/types";
import { Amount } from "../parts/amount";
import { type Column, Table } from "../parts/table";
import { Text } from "../parts/text";
import { timeText, zoneText } from "../words/days";
import { timeOf } from "./find";
import { Money, PaymentLink } from "./links";
import { standingOf } from "./standing";
import { changeOf, type Party, pays, type Story } from "./story";

type Transfer = Schemas["Transfer"];

interface Step {
  at: string;
  what: ComponentChildren;
  /** What moved in the payment's direction; below zero where it went back. */
  moved?: bigint;
  note?: string | null;
}

function firstStep({ payment, asset }: Story): Step {
  const at = timeOf(payment);
  const money = <Money of={payment.amount} asset={asset} />;
  if (!payment.committed_at || payment.kind === "void" || payment.kind === "expire") return { at, what: standingOf(payment).words };
  if (payment.kind === "hold") return { at, what: <>{money} placed on hold</> };
  if (payment.kind === "plan") return { at, what: <>{money} scheduled</> };
  return { at, what: payment.kind === "reverse" ? "Refund succeeded" : "Paid", moved: BigInt(payment.amount ?? 0) };
}

function laterStep(ledger: string, sequel: Transfer): Step {
  const amount = BigInt(sequel.amount ?? 0);
  if (sequel.kind === "hold") {
    const ending = { pending: "pending", posted: "completed", expired: "expired" }[sequel.status as string] ?? "cancelled";
    const paid = BigInt(sequel.posted_amount ?? 0);
    return { at: timeOf(sequel), what: <PaymentLink ledger={ledger} id={sequel.id}>Refund {ending}</PaymentLink>, moved: paid > 0n ? -paid : undefined, note: sequel.reference };
  }
  const [words, moved] = sequel.kind === "reverse" ? ["Refunded", -amount] : pays(sequel) ? [sequel.kind === "post" ? "Captured" : "Paid", amount] : [standingOf(sequel).words];
  return { at: timeOf(sequel), what: <PaymentLink ledger={ledger} id={sequel.id}>{words}</PaymentLink>, moved, note: sequel.reference };
}

export function Timeline({ story, sequels, zone }: { story: Story; sequels: Transfer[]; zone: string }) {
  const { ledger, payment, asset, debit, credit } = story;
  const steps = [firstStep(story), ...sequels.filter(({ kind }) => kind !== "expire").map((sequel) => laterStep(ledger, sequel))];
  if (payment.status === "expired") steps.push({ at: payment.expires_at ?? "", what: "Hold expired" });
  steps.sort((one, other) => one.at.localeCompare(other.at));
  const moves = steps.some(({ moved }) => moved !== undefined);
  const column = (party: Party, side: "debit" | "credit"): Column<Step> => ({
    head: party.id,
    figures: true,
    cell: ({ moved }) => moved !== undefined && asset && <Amount of={changeOf(party, side, moved) ?? moved} asset={asset} signed />,
  });
  const sidesKnown = Boolean(debit.account && credit.account);
  return (
    <Table
      caption={<>Timeline <span class="lesser">(times in {zoneText(zone)})</span></>}
      rows={steps}
      columns={[
        { head: "Date", cell: ({ at }) => (at ? <span class="nowrap">{timeText(at, zone)}</span> : "Not recorded") },
        { head: "Event", cell: ({ what, note }) => <>{what}{note && <>: <Text>{note}</Text></>}</> },
        moves && sidesKnown && column(debit, "debit"),
        moves && sidesKnown && column(credit, "credit"),
        moves && !sidesKnown && { head: "Amount", figures: true, cell: ({ moved }) => moved !== undefined && <Money of={moved} asset={asset} /> },
      ]}
    />
  );
}
