import { useCell } from "../api/cell";
import { mutations, dismiss, isOpen, placesShown } from "../api/mutations";
import { endpointInUse, endpoints, HOME } from "../api/endpoints";
import { MutationStatus } from "../parts/mutation-status";
import { Notice } from "../parts/notice";

/** Notices for every page: mutations that began on another page, and an unreachable data centre. */
export function GlobalNotices() {
  const shown = useCell(placesShown);
  const inUse = useCell(endpointInUse);
  const listed = useCell(endpoints)?.data;
  const nameOf = (origin: string) => listed?.find(({ url }) => url && new URL(url).origin === origin)?.node;
  const elsewhere = Object.entries(useCell(mutations)).filter(([place]) => !shown.includes(place));
  return (
    <div class="global-notices">
      {inUse !== HOME && (
        <Notice>
          {nameOf(HOME) ?? "The data centre that served this page"} did not respond. Connected to <a href={`${inUse}/${location.hash}`}>{nameOf(inUse) ?? inUse}</a> instead.
        </Notice>
      )}
      {elsewhere.map(([place, { input, outcome, href }]) => (
        <section key={place} aria-label={input?.what}>
          <a href={href}>{isOpen(outcome) ? "Return to the request in progress" : input?.what}</a>{" "}
          {!isOpen(outcome) && (
            <button type="button" class="link" onClick={() => dismiss(place)}>
              Dismiss
            </button>
          )}
          <MutationStatus mutation={{ input, outcome, dismiss: () => dismiss(place) }} />
        </section>
      ))}
    </div>
  );
}
