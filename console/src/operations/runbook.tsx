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
        <Headline about="Runbook" title="What each alert means, and what to type.">
          {id && <>This runbook does not know <Text>{id}</Text>; that of a newer node may.</>}
        </Headline>
        <Table
          caption="Alerts"
          rows={ENTRIES}
          columns={[
            { head: "Alert", cell: ({ alerts }) => <a href={href(ledger, "runbook", alerts[0])}>{alerts.join(", ")}</a> },
            { head: "What it means for money", cell: ({ blocks }) => <Words text={blocks[0]?.text.split(/(?<=\.) /)[0] ?? ""} /> },
          ]}
        />
      </>
    );
  }
  return (
    <div class="prose">
      <Headline about={<a href={href(ledger, "runbook")}>Runbook</a>} title={`What to do about ${id}`} />
      {entry.blocks.map((block) => <Part {...block} />)}
      <h2>Before you type</h2>
      <p>
        Type on the machine of the node in trouble, with <code>PAXLEDGER_ENDPOINTS</code>, <code>PAXLEDGER_CA</code> and <code>PAXLEDGER_API_KEY_FILE</code> set,
        and these, with that node's name:
      </p>
      <Commands text={VARIABLES} />
    </div>
  );
}
