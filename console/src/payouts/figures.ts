import type { Schemas } from "../api/types";
import { counted } from "../words/amounts";

/** `10%` of `10/100`. A rate that two decimal places cannot show exactly stays a fraction. */
export function rateText(rate: string): string {
  const [numerator = 0n, denominator = 1n] = rate.split("/").map(BigInt);
  return (numerator * 10_000n) % denominator === 0n ? `${Number((numerator * 10_000n) / denominator) / 100}%` : rate;
}

/** The rows of a payout's calculation, with signs that make them add up to its amount. */
export function figuresOf({ brought_forward, credits, debits, reserved, fee = "0", carried_forward }: Schemas["Settlement"], reserve?: Schemas["Reserve"]): { name: string; amount: bigint }[] {
  return [
    { name: "Brought forward from earlier payouts", amount: BigInt(brought_forward) },
    { name: "Credits", amount: BigInt(credits) },
    { name: "Debits", amount: -BigInt(debits) },
    ...(reserve ? [{ name: `Reserve (${rateText(reserve.rate)} of the ${reserve.of === "net" ? "net earnings" : "credits"} of ${counted(reserve.days, "day")})`, amount: -BigInt(reserved) }] : []),
    ...(fee === "0" ? [] : [{ name: "Payout fee", amount: -BigInt(fee) }]),
    { name: BigInt(carried_forward) < 0n ? "Debt carried forward" : "Carried forward to the next payout", amount: -BigInt(carried_forward) },
  ];
}
