"""Personal data and its erasure (docs/guides/personal.md)."""
from typing import Any

from patterns import exactly, one_of
from protocol import Json, Request
from reference.outcome import Expected, Observed, problem
from reference.state import Ledger, World


def is_erased(ledger: Ledger, subject: str | None) -> bool:
    return ledger.subjects.get(subject or "") == "forgotten"


def names_erased_subject(ledger: Ledger, fields: Json) -> bool:
    return bool(fields.get("personal")) and is_erased(ledger, fields.get("subject"))


def note_key(ledger: Ledger, fields: Json, state: str) -> None:
    """Records that a request with these fields created the subject's key (`active`), or may have (`unknown`)."""
    if fields.get("personal") and fields.get("subject") and ledger.subjects.get(fields["subject"], "unknown") == "unknown":
        ledger.subjects[fields["subject"]] = state


def without_erased_text(ledger: Ledger, content: Any) -> Any:
    """After an erasure, the text of a request that is sent again is no longer compared."""
    if isinstance(content, list):
        return [without_erased_text(ledger, item) for item in content]
    return content | {"personal": True} if isinstance(content, dict) and names_erased_subject(ledger, content) else content


def personal_document(ledger: Ledger, subject: str | None, personal: Json | None) -> Json:
    erased = is_erased(ledger, subject)
    return {"subject": subject, "personal": exactly(None if erased else personal), "forgotten": erased}


def erase(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    subject = request.parts[2]
    state = ledger.subjects.get(subject)
    if state is None or (state == "unknown" and seen.status == 404):
        return problem(404, "subject_not_found")
    ledger.subjects[subject] = "forgotten"
    return Expected(202 if seen.status == 202 else 200, {"subject": subject, "status": one_of("forgetting", "forgotten")}, replayed=None)
