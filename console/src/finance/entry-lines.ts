// The lines of a journal entry, and the legs that book them.

export interface EntryLine {
  account: string;
  asset: string;
  side: "debit" | "credit";
  amount: bigint;
}

export interface EntryLeg {
  debit_account: string;
  credit_account: string;
  amount: string;
}

export interface EntrySum {
  asset: string;
  debits: bigint;
  credits: bigint;
}

export function sumsOf(lines: EntryLine[]): EntrySum[] {
  const sums = new Map<string, EntrySum>();
  for (const { asset, side, amount } of lines) {
    const sum = sums.get(asset) ?? { asset, debits: 0n, credits: 0n };
    sum[side === "debit" ? "debits" : "credits"] += amount;
    sums.set(asset, sum);
  }
  return [...sums.values()];
}

/**
 * A transfer has one debit and one credit, so this pairs the lines of each asset. It returns undefined unless every asset balances. No account
 * may be on two lines. The order of the lines does not change the result, so two people who enter the same entry get the same id.
 */
export function legsOf(lines: EntryLine[]): EntryLeg[] | undefined {
  if (lines.length === 0 || sumsOf(lines).some(({ debits, credits }) => debits !== credits)) return undefined;
  const open = lines.map((line) => ({ ...line })).sort((one, other) => (one.account < other.account ? -1 : 1));
  const legs: EntryLeg[] = [];
  for (const debit of open.filter(({ side }) => side === "debit")) {
    for (const credit of open.filter(({ side, asset }) => side === "credit" && asset === debit.asset)) {
      const amount = debit.amount < credit.amount ? debit.amount : credit.amount;
      if (amount > 0n) legs.push({ debit_account: debit.account, credit_account: credit.account, amount: String(amount) });
      debit.amount -= amount;
      credit.amount -= amount;
    }
  }
  return legs;
}
