import type { Schemas } from "../api/types";
import { AccountLink, Money } from "../support/links";
import { counted } from "../words/amounts";
import { keyOf, type Movement, movementsOf, rolesOf } from "./movements";

const BOXES_MAX = 8;

function Stage({ title, accounts }: { title: string; accounts: Movement[] }) {
  if (accounts.length === 0) return null;
  return (
    <div class="stage">
      <p class="lesser">{title}</p>
      <ul aria-label={title}>
        {accounts.slice(0, BOXES_MAX).map((one) => (
          <li key={keyOf(one)}>
            <AccountLink ledger={one.ledger} id={one.id} />{" "}
            <Money of={one.debits === one.credits ? one.debits : one.debits > one.credits ? one.debits - one.credits : one.credits - one.debits} asset={one.asset} />
          </li>
        ))}
        {accounts.length > BOXES_MAX && <li>and {counted(accounts.length - BOXES_MAX, "more account")}</li>}
      </ul>
    </div>
  );
}

/** For each asset, who pays, which accounts the money passes through, and who receives it. */
export function Flow({ ledger, legs }: { ledger: string; legs: Schemas["Transfer"][] }) {
  const movements = [...movementsOf(ledger, legs).values()];
  return (
    <>
      {[...new Set(movements.map(({ asset }) => asset))].map((asset) => {
        const { payers, through, payees } = rolesOf(movements.filter((one) => one.asset === asset));
        return (
          <div class="flow" key={asset}>
            <Stage title="From (debited)" accounts={payers} />
            <Stage title="Through" accounts={through} />
            <Stage title="To (credited)" accounts={payees} />
          </div>
        );
      })}
    </>
  );
}
