import type { ComponentChildren } from "preact";
import { may, reaches } from "../api/session";
import { href, place, type Query } from "../frame/router";
import { Amount } from "../parts/amount";
import { Text } from "../parts/text";
import { countText, type Minor } from "../words/amounts";

export function AccountName({ ledger, id }: { ledger: string; id: string }) {
  return <Text>{ledger === place.value.ledger ? id : `${id} in ${ledger}`}</Text>;
}

/** A link where the role may follow it, else the name alone. */
export function AccountLink({ ledger, id, query }: { ledger: string; id: string; query?: Query }) {
  const name = <AccountName ledger={ledger} id={id} />;
  return may("accounts:read") && reaches(ledger) ? <a href={href(ledger, "account", id, query)}>{name}</a> : name;
}

interface LinkProps {
  ledger: string;
  id: string;
  children?: ComponentChildren;
}

export function TransactionLink(props: LinkProps) {
  return <PaymentLink {...props} page="transaction" />;
}

export function PaymentLink({ ledger, id, children, page = "payment" }: LinkProps & { page?: string }) {
  const name = children ?? <Text>{ledger === place.value.ledger ? id : `${id} in ${ledger}`}</Text>;
  // Ids that begin so are the cluster's own, and cannot be read.
  if (!may("transfers:read") || !reaches(ledger) || id.startsWith("!")) return <>{name}</>;
  return <a class="clipped" href={href(ledger, page, id)} title={id}>{name}</a>;
}

/** If a payment was declined before its currency was known, the amount has no decimal mark. */
export function Money({ of, asset }: { of: Minor | undefined; asset: string | null | undefined }) {
  if (of === undefined) return <>an unknown amount</>;
  return asset ? <Amount of={of} asset={asset} /> : <>{countText(BigInt(of))} (minor units)</>;
}
