import { allRows, get } from "../api/calls";
import { ledgerOf } from "../api/lists";
import { absent, asProblem } from "../api/problem";
import { may, reaches } from "../api/session";
import type { Schemas } from "../api/types";
import { isLeg } from "../transactions/status";
import { refundedOf } from "./standing";

type Transfer = Schemas["Transfer"];

export interface Party {
  ledger: string;
  id: string;
  /** Undefined where it is not there, or the role may not read it. */
  account?: Schemas["Account"];
}

/** A payment with both of its accounts. */
export interface Story {
  ledger: string;
  payment: Transfer;
  asset?: string;
  debit: Party;
  credit: Party;
  /** It is, or captures, one of several legs that belong together. */
  isLeg: boolean;
  /** If the payment was declined because of another leg of its transaction, that leg. */
  culprit?: Story;
}

export const SEQUELS_MAX = 200;

async function partyOf(ledger: string, id: string | undefined, signal: AbortSignal): Promise<Party> {
  const readable = id && may("accounts:read") && reaches(ledger);
  // A declined payment may name a ledger that does not exist.
  const unknown = (thrown: unknown) => {
    return asProblem(thrown).code === "ledger_not_found" ? undefined : absent(thrown);
  };
  return { ledger, id: id ?? "", account: readable ? await get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }, { signal }).catch(unknown) : undefined };
}

/** An order that one source paid alone looks like a single hold, even after an increase has added the leg of another source. */
async function readHasMoreLegs(ledger: string, payment: Transfer, signal: AbortSignal): Promise<boolean> {
  if (payment.kind !== "hold" || payment.follows || isLeg(payment)) return false;
  const order = await get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id: payment.id }, { signal }).catch(absent);
  return (order?.transfers?.length ?? 0) > 1;
}

export async function readStory(ledger: string, id: string, signal: AbortSignal): Promise<Story | undefined> {
  const payment = await get("/v1/ledgers/{ledger}/transfers/{id}", { ledger, id }, { signal }).catch(absent);
  if (!payment) return undefined;
  const [debit, credit, hasMoreLegs] = await Promise.all([
    partyOf(payment.debit_ledger ?? ledger, payment.debit_account, signal),
    partyOf(payment.credit_ledger ?? ledger, payment.credit_account, signal),
    readHasMoreLegs(ledger, payment, signal),
  ]);
  const isDeclinedLeg = payment.status === "refused" && payment.transaction_id !== id;
  const cause = isDeclinedLeg && (await get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id: payment.transaction_id }, { signal })).refused_transfer;
  const culprit = cause && cause !== id ? await readStory(ledger, cause, signal) : undefined;
  return { ledger, payment, debit, credit, isLeg: isLeg(payment) || hasMoreLegs, culprit, asset: payment.asset ?? debit.account?.asset ?? credit.account?.asset };
}

/** The captures, voids and refunds of a payment, and whatever followed those, oldest first. */
export async function readSequels(ledger: string, id: string, signal: AbortSignal): Promise<Transfer[]> {
  const following = async (follows: string): Promise<Transfer[]> => {
    const rows = await allRows((cursor) => get("/v1/ledgers/{ledger}/transfers", { ledger, follows, cursor }, { signal }), SEQUELS_MAX);
    // A transfer of another ledger follows that ledger's payment with the same id.
    const own = rows.filter((row) => ledgerOf(row, ledger) === ledger);
    const later = await Promise.all(own.filter((row) => pays(row) || row.kind === "hold" || refundedOf(row) > 0n).map((row) => following(row.id)));
    return [...own, ...later.flat()];
  };
  return (await following(id))
    .filter((sequel) => sequel.committed_at)
    .sort((one, other) => (one.committed_at ?? "").localeCompare(other.committed_at ?? ""));
}

/** Whether it is the payment that resulted from a hold or a scheduled transfer. */
export function pays(sequel: Transfer): boolean {
  return sequel.status === "posted" && (sequel.kind === "post" || sequel.kind === undefined);
}

/** Whether a later transfer runs against the direction of the story's payment. */
export function goesBack({ ledger, credit }: Story, sequel: Transfer): boolean {
  return sequel.debit_account === credit.id && (sequel.debit_ledger ?? ledger) === credit.ledger;
}

/** Who has less by it, and who more. Between two accounts whose side is debit, money goes from the credited to the debited one. */
export function payerOf({ debit, credit }: Pick<Story, "debit" | "credit">): { payer: Party; payee: Party } {
  return debit.account?.normal_side === "debit" && credit.account?.normal_side === "debit" ? { payer: credit, payee: debit } : { payer: debit, payee: credit };
}

/** What an amount on this side does to the account's balance; undefined where its own side is not known. */
export function changeOf(party: Party, side: "debit" | "credit", amount: bigint): bigint | undefined {
  return party.account && (party.account.normal_side === side ? amount : -amount);
}
