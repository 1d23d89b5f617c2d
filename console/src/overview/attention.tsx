import type { ComponentChildren } from "preact";
import { get } from "../api/calls";
import { readWaiting } from "../api/lists";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import { may, reaches } from "../api/session";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import type { Tone } from "../parts/notice";
import { Shown } from "../parts/shown";
import { AccountLink, TransactionLink } from "../support/links";
import { counted } from "../words/amounts";
import { spanText, timeText } from "../words/days";

const PAGE = 1000;
const EXAMPLES = 3;
const SOON_MS = 86_400_000;

interface Finding {
  /** Undefined if there is nothing to do. */
  tone?: Tone;
  text: ComponentChildren;
  examples?: ComponentChildren[];
}

type Check = (ledger: string, zone: string, signal: AbortSignal) => Promise<Finding>;

const approvals: Check = async (ledger, _zone, signal) => {
  const { length } = await readWaiting(ledger, signal);
  return length === 0 ? { text: "No request is waiting." } : { tone: "wait", text: <a href={href(ledger, "waiting")}>{counted(length, "request is", "requests are")} waiting.</a> };
};

const holds: Check = async (ledger, _zone, signal) => {
  const page = await get("/v1/ledgers/{ledger}/transfers", { ledger, status: "pending", limit: PAGE }, { signal });
  const left = ({ expires_at }: Schemas["Transfer"]) => (expires_at ? Date.parse(expires_at) - Date.now() : Infinity);
  const soon = [...new Map(page.data.filter((hold) => left(hold) < SOON_MS).map((hold) => [`${hold.ledger} ${hold.transaction_id}`, hold])).values()];
  const scope = page.has_more ? `, among the first ${counted(page.data.length, "held transfer")}` : "";
  return {
    tone: soon.length > 0 ? "wait" : undefined,
    text: `${soon.length === 0 ? "None expires" : counted(soon.length, "hold expires", "holds expire")} within 24 hours${scope}.`,
    examples: soon.sort((one, other) => left(one) - left(other)).map((hold) => <><TransactionLink ledger={hold.ledger ?? ledger} id={hold.transaction_id} /> in {spanText(left(hold))}</>),
  };
};

const clearing: Check = async (ledger, _zone, signal) => {
  const page = await get("/v1/ledgers/{ledger}/uncleared-accounts", { ledger, overdue: true, limit: PAGE }, { signal }).catch(absent);
  if (!page) return { text: "To watch clearing accounts, set a chart of accounts." };
  const { length } = page.data;
  if (length === 0) return { text: page.has_more ? "None of the first clearing accounts is overdue. The others were not checked." : "None is overdue." };
  return {
    tone: "wait",
    text: `${page.has_more ? "At least " : ""}${counted(length, "account has", "accounts have")} not returned to zero in time.`,
    examples: page.data.map(({ account, balance, asset }) => <><AccountLink ledger={ledger} id={account} /> <Amount of={balance} asset={asset} /></>),
  };
};

const VERDICTS = { pass: "Passed", fail: "Failed", incomplete: "Incomplete" };

const audit: Check = async (ledger, zone, signal) => {
  const ofCluster = reaches("*");
  const [last] = (await (ofCluster ? get("/v1/audit/reports", {}, { signal }) : get("/v1/ledgers/{ledger}/audit/reports", { ledger }, { signal }))).data;
  const text = last ? `${VERDICTS[last.verdict]} on ${timeText(last.made_at, zone)}.` : "No audit report yet.";
  const tone = last?.verdict === "fail" ? "bad" : last?.verdict === "pass" ? undefined : "wait";
  return { tone, text: ofCluster ? <a href={last ? href(ledger, "report", last.id) : href(ledger, "safety")}>{text}</a> : text };
};

function Card({ title, check, ledger, zone }: { title: string; check: Check; ledger: string; zone: string }) {
  const read = useRead((signal) => check(ledger, zone, signal), [ledger, zone], 60_000);
  return (
    <li class={`card ${read.data?.tone ?? ""}`}>
      <h3>{title}</h3>
      <Shown read={read} doing="Checking">
        {({ text, examples = [] }) => <><p>{text}</p>{examples.slice(0, EXAMPLES).map((example) => <p class="example">{example}</p>)}</>}
      </Shown>
    </li>
  );
}

export function Attention({ rules, ...props }: { ledger: string; zone: string; rules?: Schemas["Ledger"] }) {
  return (
    <>
      <h2>Needs attention</h2>
      <ul class="cards">
        {may("approvals:write") && <Card {...props} title="Approvals" check={approvals} />}
        <Card {...props} title="Expiring holds" check={holds} />
        <Card {...props} title="Clearing accounts" check={clearing} />
        {may("audit:read") && !rules?.sandbox && <Card {...props} title="Last audit" check={audit} />}
      </ul>
    </>
  );
}
