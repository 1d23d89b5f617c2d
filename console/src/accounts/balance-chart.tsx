import { get } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import { DayChart } from "../parts/day-chart";
import { Shown } from "../parts/shown";
import { codeOf } from "../words/amounts";
import { lastDays } from "../words/days";

const DAYS = 30;

/** It is read again when `version` changes. */
export function BalanceChart({ ledger, account: { id, asset }, until, version }: { ledger: string; account: Schemas["Account"]; until: string; version: string }) {
  const read = useRead((signal) => {
    const on = async (day: string) => ({ day, value: BigInt((await get("/v1/ledgers/{ledger}/accounts/{id}/balance", { ledger, id, on: day }, { signal })).balances.balance) });
    return Promise.all(lastDays(until, DAYS).map(on));
  }, [ledger, id, until, version]);
  return (
    <div class="balance-chart no-print">
      <Shown read={read} doing="Loading the balance chart">
        {(days) => <DayChart title={`Balance at the end of each day, in ${codeOf(asset)}`} days={days} asset={asset} shape="steps" />}
      </Shown>
    </div>
  );
}
