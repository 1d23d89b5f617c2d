"""Actions that annotate earlier transactions."""
from collections.abc import Iterator

from generator.chooser import METADATA_NAMES, Chooser
from protocol import CHECK, Json, Request


def annotate(choose: Chooser) -> Iterator[Request]:
    """Mostly a transaction that has annotations already, so that values are replaced and removed. It may be declined or cancelled."""
    ledger = choose.ledger()
    annotated = [name for name, transaction in ledger.transactions.items() if transaction.annotations]
    names = annotated if annotated and choose.chance(0.5) else list(ledger.transactions)
    name = choose.id_in_path(choose.pick(names)) if names and not choose.uses("mistakes", 0.05) else "unused"
    if name is None:
        return
    for _ in range(choose.pick((1, 1, 2))):
        removed: Json = {choose.pick(METADATA_NAMES): choose.pick((None, {"inner": None}))} if choose.chance(0.3) else {}
        patch = None if choose.chance(0.08) else choose.metadata() | removed
        yield Request("PATCH", f"/{ledger.id}/transactions/{name}/annotations", {"annotations": patch})
    if choose.chance(0.15):
        yield Request(CHECK, "annotations")
