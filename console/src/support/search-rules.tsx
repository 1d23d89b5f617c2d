import { request } from "../api/calls";
import { useMutation } from "../api/mutations";
import { searchOf } from "../api/lists";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { MutationStatus } from "../parts/mutation-status";
import { Notice } from "../parts/notice";

/** Says which kinds of search the ledger lacks, and lets an operator turn them on. */
export function SearchRules({ rules }: { rules?: Schemas["Ledger"] }) {
  const ledger = rules?.id ?? "";
  const mutation = useMutation("search rules", ledger);
  const search = searchOf(rules);
  const lacks = [!search && "date", !search?.amount && "amount", !search?.reference && "partial reference", search && !search.refused && "declined status"].filter(Boolean);
  const turnOn = () =>
    mutation.run({
      what: `Turn on full search in ${ledger}`,
      whether: "full search was turned on",
      request: request("patch", "/v1/ledgers/{ledger}", { ledger }, { search: { ...search, reference: true, amount: true, refused: true } }),
    });
  return (
    <>
      {lacks.length > 0 && (
        <Notice>
          Search by {lacks.join(" or ")} is not enabled in {ledger}. You can search by ID, account or full reference.{" "}
          {may("ledgers:write") ? (
            <button type="button" class="link" onClick={turnOn}>Turn on full search</button>
          ) : (
            "Ask an operator to turn on full search."
          )}
        </Notice>
      )}
      <MutationStatus mutation={mutation} done={() => "Full search is on. Indexing a large ledger can take a while."} />
    </>
  );
}
