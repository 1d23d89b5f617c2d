import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Copy } from "../parts/buttons";
import { Headline } from "../parts/headline";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import "./operations.css";
import { type Block, ENTRIES, entryOf, VARIABLES } from "./runbook-text";

function Words({ text }: { text: string }) {
  return <>{text.split(/(`[^`]+`|\*\*[^*]+\*\*)/).map((part, index) => (index % 2 === 0 ? part : part.startsWith("`") ? <code>{part.slice(1, -1)}</code> : <strong>{part.slice(2, -2)}</strong>))}</>;
}

function Commands({ text }: { text: string }) {
  return (
    <div class="commands">
      <pre>{text}</pre>
      <Copy text={text}>Copy</Copy>
    </div>
  );
}

function Part({ kind, text }: Block) {
  return kind === "commands" ? <Commands text={text} /> : <p><Words text={text} /></p>;
}

export default function Runbook({ ledger, id }: PageProps) {
  const entry = entryOf(id);
  if (!entry) {
    return (
      <>
        <Headline about="Runbook" title="Alerts and how to resolve them">
          {id && <>This runbook has no entry for “<Text>{id}</Text>”. The runbook on a newer node may have one. </>}
          This page lists every possible alert, active or not. <a href={href(ledger, "now")}>View the active alerts</a>
        </Headline>
        <Table
          caption="Possible alerts"
          rows={ENTRIES}
          columns={[
            { head: "Alert", cell: ({ alerts }) => <a href={href(ledger, "runbook", alerts[0])}>{alerts.join(", ")}</a> },
            { head: "Impact if active", cell: ({ blocks }) => <Words text={blocks[0]?.text.replaceAll("**", "").split(/(?<=\.) /)[0] ?? ""} /> },
          ]}
        />
      </>
    );
  }
  return (
    <div class="prose">
      <Headline about={<a href={href(ledger, "runbook")}>Runbook</a>} title={`How to resolve ${id}`} />
      {entry.blocks.map((block) => <Part {...block} />)}
      <h2>Before you run these commands</h2>
      <p>
        Run them on the affected node's machine, with <code>PAXLEDGER_ENDPOINTS</code>, <code>PAXLEDGER_CA</code> and <code>PAXLEDGER_API_KEY_FILE</code> set.
        Also set these variables, using that node's name:
      </p>
      <Commands text={VARIABLES} />
    </div>
  );
}
