// A chargeback that follows a refund, and so can return more than was paid (`over_refund`).
import type { Schemas } from "../api/types";
import { amountText } from "../words/amounts";

/** What a chargeback of `amount` does to an order with these totals. */
export function chargebackText({ asset, captured, refunded }: Schemas["TransactionTotals"], amount: bigint): string {
  const after = BigInt(refunded) + amount;
  const excess = after - BigInt(captured);
  const start = `Refunds and chargebacks will total ${amountText(after, asset)}`;
  if (excess <= 0n) return `${start} of the ${amountText(captured, asset)} that was paid.`;
  return `${start}, which is ${amountText(excess, asset)} more than was paid. The excess is split like the payment, and accounts can go into debt.`;
}
