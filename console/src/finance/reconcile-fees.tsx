// The fees that a matching rule suggests.
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { request } from "../api/calls";
import { useMutation } from "../api/mutations";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { MutationStatus } from "../parts/mutation-status";
import { Text } from "../parts/text";
import { declineText } from "../transactions/decline";
import { amountText, counted } from "../words/amounts";
import type { Group } from "./difference";

type Result = Schemas["ReconciliationResult"];
type Transfer = Schemas["SuggestedTransfer"];

export interface FeeBooking {
  busy: boolean;
  book: (transfers: Transfer[]) => void;
  status: ComponentChildren;
}

export function Fee({ group: { transfer }, result: { ledger, account, asset } }: { group: Group; result: Result }) {
  if (!transfer) return null;
  const other = transfer.debit_account === account ? transfer.credit_account : transfer.debit_account;
  return <><Amount of={transfer.amount} asset={asset} /> {other === transfer.debit_account ? "debited" : "credited"} to <a href={href(ledger, "account", other)}><Text>{other}</Text></a></>;
}

/** Books one fee after the other, and stops at the first that fails. The server derives each id from the line, so no fee is booked twice. */
export function useFeeBooking({ ledger, account, asset }: Result, onBooked: () => void): FeeBooking {
  const mutation = useMutation<Schemas["Transfer"]>("book fee", ledger, account);
  const run = useRef<{ transfers: Transfer[]; booked: number }>({ transfers: [], booked: 0 });
  const next = () => {
    const transfer = run.current.transfers[run.current.booked];
    if (!transfer) return onBooked();
    mutation.run({ what: `Book a fee of ${amountText(transfer.amount, asset)}`, whether: "the fee was booked", request: request("post", "/v1/ledgers/{ledger}/transfers", { ledger }, transfer) });
  };
  useEffect(() => {
    if (mutation.outcome?.kind !== "done" || mutation.outcome.response.id !== run.current.transfers[run.current.booked]?.id) return;
    run.current.booked++;
    next();
  }, [mutation.outcome]);
  const book = (transfers: Transfer[]) => {
    if (mutation.busy) return;
    run.current = { transfers, booked: 0 };
    next();
  };
  const { transfers, booked } = run.current;
  const progress = transfers.length > 1 && ` Booking stopped after ${booked} of ${counted(transfers.length, "fee")}.`;
  const status = <MutationStatus mutation={mutation} done={() => "The fee was booked. The next comparison matches it."} failed={(problem) => <>{declineText(problem)}{progress}</>} />;
  return { busy: mutation.busy, book, status };
}
