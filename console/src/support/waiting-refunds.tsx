import { readWaiting } from "../api/lists";
import { useRead } from "../api/read";
import { may } from "../api/session";
import { href } from "../frame/router";
import { Notice } from "../parts/notice";
import { Text } from "../parts/text";
import { askedText, refundedBy } from "./asked";

/** The refunds of these payments or transactions, or of their legs, that wait for approval. They are read again when `version` changes. */
export function WaitingRefunds({ ledger, ids, version }: { ledger: string; ids: string[]; version?: string }) {
  const read = useRead(async (signal) => (may("approvals:write") ? readWaiting(ledger, signal) : []), [ledger, version], 15_000);
  const waiting = read.data?.filter((approval) => {
    const refunded = refundedBy(approval);
    return refunded?.ledger === ledger && (ids.includes(refunded.id) || ids.includes(refunded.id.replace(/~\d+$/, "")));
  });
  return (
    <>
      {waiting?.map((approval) => (
        <Notice key={approval.id} tone="wait">
          <Text>{approval.asked.person}</Text> requested a refund that is waiting for approval: <a href={href(ledger, "waiting", approval.id)}>{askedText(approval)}</a>
        </Notice>
      ))}
    </>
  );
}
