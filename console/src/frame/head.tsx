import { useLayoutEffect, useRef } from "preact/hooks";
import { isMine, listLedgers, readWaiting } from "../api/lists";
import { useRead } from "../api/read";
import { may, signOut, userName } from "../api/session";
import { Text } from "../parts/text";
import { helpShown } from "./keyboard";
import { arrival, go, href, type Place } from "./router";

function LedgerChoice({ at, stays }: { at: Place; stays: string }) {
  const statuses = new Map(useRead(listLedgers, []).data?.map(({ id, status }) => [id, status]));
  if (!statuses.has(at.ledger)) statuses.set(at.ledger, undefined);
  const change = (ledger: string) => {
    go(href(ledger, stays, "", { q: at.query.q }));
    // The arrow keys choose too, and may be on their way to another ledger.
    arrival.headline = false;
  };
  return (
    <select aria-label="Ledger" value={at.ledger} onChange={(event) => change(event.currentTarget.value)}>
      {[...statuses].map(([name, status = "active"]) => (
        <option key={name} value={name}>{status === "active" ? name : `${name} (${status})`}</option>
      ))}
    </select>
  );
}

function SearchBox({ at }: { at: Place }) {
  const box = useRef<HTMLInputElement>(null);
  const asked = at.page === "search" ? (at.query.q ?? "") : undefined;
  useLayoutEffect(() => {
    if (!box.current) return;
    // On another page, the old text would look like a filter.
    box.current.value = asked ?? "";
    if (asked === "") box.current.focus();
  }, [asked]);
  const submit = (event: Event) => {
    event.preventDefault();
    go(href(at.ledger, "search", "", { q: box.current?.value.trim(), open: "1" }));
  };
  return (
    <form role="search" onSubmit={submit}>
      <input id="search" ref={box} type="search" aria-label="Search" placeholder="Payment, account, reference, amount, date" maxLength={255} autocomplete="off" spellcheck={false} />
      <kbd aria-hidden="true">/</kbd>
    </form>
  );
}

function WaitingLink({ ledger }: { ledger: string }) {
  const waiting = useRead((signal) => readWaiting(ledger, signal), [ledger], 30_000);
  const count = waiting.problem ? 0 : (waiting.data?.filter((one) => !isMine(one)).length ?? 0);
  return (
    <a href={href(ledger, "waiting")}>
      Approvals {count > 0 && <span class="badge wait">{count}</span>}
    </a>
  );
}

/** `stays`: the page that is opened in another ledger. */
export function Head({ at, stays }: { at: Place; stays: string }) {
  return (
    <header class="head">
      <a class="brand" href={href(at.ledger, "")}>
        PaxLedger
      </a>
      <LedgerChoice at={at} stays={stays} />
      {may("transfers:read", "accounts:read") && <SearchBox at={at} />}
      <div class="who">
        {may("approvals:write") && <WaitingLink ledger={at.ledger} />}
        <span class="lesser">
          <Text>{userName()}</Text>
        </span>
        <button type="button" class="link" aria-label="Shortcuts and theme" title="Shortcuts and theme" onClick={() => helpShown.set(true)}>
          ?
        </button>
        <button type="button" class="link" onClick={signOut}>
          Sign out
        </button>
      </div>
    </header>
  );
}
