// Says what a search has not looked at, so that a missing result is never mistaken for a missing payment.
import { Notice } from "../parts/notice";
import { timeText, zoneText } from "../words/days";
import { type Found, NAMED_ACCOUNTS_MAX } from "./find";
import { comparedBackTo } from "./total-scan";

export function hasOlderTotals({ scans }: Found): boolean {
  return [...scans.values()].some(({ rest }) => rest);
}

interface Props {
  found: Found;
  ledger: string;
  zone: string;
  /** A scan with more hits than this goes no further. */
  limit: number;
  busy: boolean;
  onContinue: () => void;
}

export function SearchGaps({ found, ledger, zone, limit, busy, onContinue }: Props) {
  const scans = [...found.scans.values()];
  const time = comparedBackTo(scans);
  const further = (words: string) => <button type="button" class="link" aria-disabled={busy} onClick={() => !busy && onContinue()}>{busy ? "Searching …" : words}</button>;
  // `SearchRules` speaks for the page's own ledger.
  const others = found.withoutAmounts.filter((id) => id !== ledger);
  return (
    <>
      {hasOlderTotals(found) ? (
        <Notice>
          Only {time ? `orders booked after ${timeText(time, zone, "seconds")} (${zoneText(zone)})` : "the latest orders"} were compared by their total. An older order may still match.
          A date or an account narrows the search. {scans.some(({ rest, hits }) => rest && hits.length <= limit) && further("Search older orders")}
        </Notice>
      ) : (
        found.skippedTotals && <Notice>The totals of orders were not searched, because the text matched something else. {further("Search order totals")}</Notice>
      )}
      {found.moreAccounts && <Notice>Only the payments of the first {NAMED_ACCOUNTS_MAX} matching accounts were searched. Enter more of the account's name.</Notice>}
      {others.length > 0 && <Notice>Search by amount is not enabled in {others.join(", ")}.</Notice>}
    </>
  );
}
