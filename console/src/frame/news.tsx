import { useCell } from "../door/cell";
import { deeds, dismiss, isOpen, placesShown } from "../door/deeds";
import { doorInUse, doors, HOME } from "../door/doors";
import { DeedNews } from "../parts/deed";
import { Notice } from "../parts/notice";

/** What concerns every page: deeds whose page was left, and a data centre that is gone. */
export function News() {
  const shown = useCell(placesShown);
  const inUse = useCell(doorInUse);
  const listed = useCell(doors)?.data;
  const nameOf = (origin: string) => listed?.find(({ url }) => url && new URL(url).origin === origin)?.node;
  const elsewhere = Object.entries(useCell(deeds)).filter(([place]) => !shown.includes(place));
  return (
    <div class="news">
      {inUse !== HOME && (
        <Notice>
          {nameOf(HOME) ?? "The data centre that served this page"} did not respond. Connected to <a href={`${inUse}/${location.hash}`}>{nameOf(inUse) ?? inUse}</a> instead.
        </Notice>
      )}
      {elsewhere.map(([place, { wish, outcome, href }]) => (
        <section key={place} aria-label={wish?.what}>
          <a href={href}>{isOpen(outcome) ? "Return to the request in progress" : wish?.what}</a>{" "}
          {!isOpen(outcome) && (
            <button type="button" class="link" onClick={() => dismiss(place)}>
              Dismiss
            </button>
          )}
          <DeedNews deed={{ wish, outcome, dismiss: () => dismiss(place) }} />
        </section>
      ))}
    </div>
  );
}
