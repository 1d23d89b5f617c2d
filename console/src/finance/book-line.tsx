import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { type BankLine, TransferForm } from "../accounts/transfer-form";
import { useMutation } from "../api/mutations";
import type { Schemas } from "../api/types";
import { MutationStatus } from "../parts/mutation-status";
import { useOpenForm } from "../parts/form";
import { Badge } from "../parts/notice";
import { PaymentLink } from "../support/links";
import { declineText } from "../transactions/decline";
import { amountText } from "../words/amounts";
import { dayText } from "../words/days";
import { groupsOf, type Side } from "./difference";

type Line = Schemas["TheirLine"];
type Result = Schemas["ReconciliationResult"];

const contentOf = ({ date, side, amount, reference, text }: Line) => JSON.stringify([date, side, amount, reference, text]);

/** Equal lines are interchangeable, so each booking is numbered by how many of them have a transfer already. */
function bankLineOf(result: Result, line: Line, booked: Line[]): BankLine {
  const paired = Object.values(groupsOf(result)).flat().flatMap(({ there, here }) => (here.length > 0 ? there : []));
  const earlier = [...paired, ...booked].filter((other) => contentOf(other) === contentOf(line)).length;
  return { key: `${contentOf(line)} ${earlier}`, side: line.side, amount: BigInt(line.amount), day: line.date, reference: line.reference ?? "" };
}

/** The button for the row of a bank line that has no transfer, and the form that books it. */
export function useBooking(result: Result, side: Side): { button: (line: Line) => ComponentChildren; form: ComponentChildren } {
  const { ledger, account: id, asset } = result;
  const mutation = useMutation<Schemas["Transfer"]>("book line", ledger, id);
  const [line, show] = useOpenForm<Line>(mutation);
  const [booked, setBooked] = useState<string[]>([]);
  const nameOf = (one: Line) => one.name ?? String(one.line);
  useLayoutEffect(() => {
    if (line && mutation.outcome?.kind === "done") setBooked([...booked, nameOf(line)]);
  }, [mutation.outcome]);
  const button = (one: Line) =>
    booked.includes(nameOf(one)) ? (
      <Badge tone="good">Booked</Badge>
    ) : (
      <button type="button" aria-disabled={mutation.busy} onClick={() => show(one)}>
        Book<span class="spoken"> {amountText(one.amount, asset)} of {dayText(one.date)}</span>
      </button>
    );
  const form = (
    <>
      {line && <TransferForm key={nameOf(line)} ledger={ledger} account={{ id, asset, normal_side: side }} today={line.date} line={bankLineOf(result, line, result.missing_here.filter((one) => booked.includes(nameOf(one))))} mutation={mutation} onClose={() => show()} />}
      <MutationStatus
        mutation={mutation}
        done={(transfer) => <>The line was booked as <PaymentLink ledger={ledger} id={transfer.id}>a transfer</PaymentLink>. Compare the statement again to match it.</>}
        failed={(problem) => (problem.code === "idempotency_conflict" ? "This line was already booked. Compare the statement again to match it." : declineText(problem))}
      />
    </>
  );
  return { button, form };
}
