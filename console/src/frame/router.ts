import { Cell } from "../api/cell";

export type Query = Record<string, string | undefined>;

/** `#/ledger/page/id?query`: the text after `#` reaches no server log. */
export interface Place {
  ledger: string;
  page: string;
  id: string;
  query: Query;
}

function decoded(part = ""): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function placeOf(hash: string): Place {
  const [path = "", ...query] = hash.replace(/^#\/?/, "").split("?");
  const [ledger, page, id] = path.split("/");
  return { ledger: decoded(ledger), page: decoded(page), id: decoded(id), query: Object.fromEntries(new URLSearchParams(query.join("?"))) };
}

export const place = new Cell(placeOf(location.hash));

/** The address of a page. The zone that the person chose goes along. */
export function href(ledger: string, page: string, id = "", query: Query = {}): string {
  const set = Object.entries({ zone: place.value.query.zone, ...query }).filter((pair): pair is [string, string] => Boolean(pair[1]));
  const path = [ledger, page, ...(id ? [id] : [])].map(encodeURIComponent).join("/");
  return `#/${path}${set.length > 0 ? `?${new URLSearchParams(set).toString()}` : ""}`;
}

/** The address of this page with other filters; undefined removes one. */
export function hrefWith(changes: Query): string {
  const { ledger, page, id, query } = place.value;
  return href(ledger, page, id, { ...query, ...changes });
}

/** Where the focus is to go once it is drawn: to the headline of a new page, and on the way back to the link that led away. */
export const arrival: { headline: boolean; link?: string } = { headline: false };

let hash = location.hash;
const leftFor = new Map<string, string>();

function arrive(): void {
  if (location.hash === hash) return;
  const [old, next] = [place.value, placeOf(location.hash)];
  if (old.ledger !== next.ledger || old.page !== next.page || old.id !== next.id || old.query.q !== next.query.q) {
    arrival.headline = old.page !== "";
    arrival.link = leftFor.get(location.hash) === hash ? hash : undefined;
    scrollTo(0, 0);
  }
  leftFor.set(hash, location.hash);
  hash = location.hash;
  place.set(next);
}

addEventListener("hashchange", arrive);

export function go(address: string, history: "push" | "replace" = "push"): void {
  if (history === "replace") location.replace(address);
  else location.hash = address;
  arrive();
}

/** Changes filters of this page; a list begins at its first page again. */
export function setQuery(changes: Query): void {
  go(hrefWith({ cursor: undefined, ...changes }), "replace");
}
