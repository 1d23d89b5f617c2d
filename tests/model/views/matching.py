"""Pairs the items of a list with the items that the model expects, in any order."""
import dataclasses
from collections.abc import Callable

from harness.session import Session
from patterns import differences
from protocol import Json


@dataclasses.dataclass(eq=False)
class Item:
    pattern: Json
    description: str  # For the kind of a difference.
    certain: bool = True


def transfer_key(document: Json) -> str:
    """For a document or a pattern. Some ids are generated and never returned, so those transfers share a key."""
    if document.get("kind") == "expire":
        return f"expiry of {document['follows']}"
    unknown = not isinstance(document["id"], str) or (document["status"] == "refused" and "@" in document["id"])
    return f"decline {document['refusal']} with a generated id" if unknown else str(document["id"])


def pair_up(session: Session, expected: list[Item], found: list[Json], key: Callable[[Json], str]) -> list[tuple[Item | None, Json | None]]:
    """Items with equal keys are paired, exact matches first. Returns the pairs that differ; a side is None if it has no such item."""
    waiting: dict[str, list[Item]] = {}
    for item in sorted(expected, key=lambda item: not item.certain):
        waiting.setdefault(key(item.pattern), []).append(item)
    taken: dict[Item, Json] = {}

    def place(document: Json, tried: set[Item]) -> bool:
        """A document can fit several patterns, so one that was placed earlier may have to move to another."""
        for item in sorted(waiting.get(key(document), []), key=lambda item: item in taken):
            if item in tried or any(differences(item.pattern, document, session.old_release)):
                continue
            tried.add(item)
            if item not in taken or place(taken[item], tried):
                taken[item] = document
                return True
        return False

    unmatched = [document for document in found if not place(document, set())]
    waiting = {name: [item for item in items if item not in taken] for name, items in waiting.items()}
    pairs: list[tuple[Item | None, Json | None]] = []
    for document in unmatched:
        candidates = waiting.get(key(document), [])
        candidates.sort(key=lambda item: -len(list(differences(item.pattern, document, session.old_release))))
        pairs.append((candidates.pop() if candidates else None, document))
    return pairs + [(item, None) for items in waiting.values() for item in items if item.certain]


def compare_items(session: Session, what: str, context: str, expected: list[Item], found: list[Json], key: Callable[[Json], str],
                  describe: Callable[[Json], str]) -> None:
    for item, document in pair_up(session, expected, found, key):
        if item and document:
            session.compare(item.description, f"{context}: {key(document)}", item.pattern, document)
        elif item:
            session.report(f"{what}: missing {item.description}", f"{context}: {key(item.pattern)} is missing")
        elif document and found.count(document) > 1:
            session.report(f"{what}: repeated item", f"{context}: {key(document)}")
        elif document:
            session.report(f"{what}: unexpected {describe(document)}", f"{context}: {document}")
