"""The random choices that all actions share: features, ledgers, accounts, ids, amounts, dates and texts."""
import datetime
import random
from collections.abc import Sequence
from typing import TypeVar

from protocol import SECOND, Json, Request, to_datetime
from reference import rules
from reference.business_days import DAY, Date
from reference.state import Account, Ledger, World

T = TypeVar("T")

# Each history uses a random subset, so that rare combinations get many requests and one fault does not hide the others.
# The value is the share of histories that have the feature.
FEATURES = {"holds": 0.6, "expiry": 0.2, "refunds": 0.6, "transactions": 0.5, "batches": 0.4, "up_to": 0.4, "conditions": 0.3, "scheduled": 0.4,
            "limits": 0.7, "spending": 0.4, "low_balance": 0.3, "freezing": 0.3, "closing": 0.3, "calendars": 0.5, "calendar_changes": 0.35,
            "dates": 0.6, "periods": 0.35, "cross_ledger": 0.45, "personal": 0.35, "search": 0.6, "texts": 0.6, "huge": 0.12, "cancel": 0.3,
            "repeats": 0.6, "dry_runs": 0.4, "mistakes": 0.5, "webhooks": 0.25, "sandbox": 0.12, "no_ids": 0.4, "orders": 0.5, "force": 0.3,
            "sources": 0.25, "long_names": 0.15, "chart": 0.45, "settlements": 0.35, "shares": 0.35, "refund_options": 0.35,
            "annotations": 0.3}
# An old release lacks these.
_NEW_FEATURES = {"annotations", "cancel", "orders", "force", "sources", "long_names", "chart", "settlements", "shares", "refund_options"}

AMOUNT_MAX = 2**127 - 1
# Every end of a day falls on a quarter of an hour, and none falls into a change of daylight saving time.
TIME_ZONES = ("UTC", "America/New_York", "Europe/Berlin", "Asia/Kathmandu", "Pacific/Kiritimati", "Pacific/Pago_Pago", "Australia/Lord_Howe")
DAY_ENDS = ("00:00", "04:00", "06:30", "11:45", "12:00", "17:00", "23:45")
METADATA_NAMES = ("order", "tags")

_LONG = "Donaudampfschifffahrtselektrizitaeten"
_WORDS = ("invoice", "Invoices", "INV", "rent", "4417", "44", "Miete", "Grüße", "GRÜSSE", "Țară", "ȘTAMPILĂ", "NGƯỜI", "ΛΟΓΑΡΙΑΣΜΌΣ", "Счёт",
          "ԳՈՒՄԱՐ", "請求書", "ＡＢ１２", "ﬁnal", "cafe\u0301", "CAFÉ", "№9031", "«quoted»", "a\u00a0b", "x–y", "50%", 'say "hi"', "a,b;c[d]",
          "back\\slash", _LONG + "werk", _LONG + "amt")
_VALUES: tuple[object, ...] = ("A-1", "A-2", "a-1", 7, "7", True, "", "Ünï", "v" * 90 + "1", "v" * 90 + "2", ["A-1", "B-1"],
                               [f"n{n}" for n in range(19)], [["deep", ["deeper"]], "A-2"], {"inner": "A-1"}, [])


class Chooser:
    def __init__(self, seed: int, world: World, generated_ids: dict[str, str], old_release: bool) -> None:
        self.random = random.Random(seed)
        self.world = world
        self.old_release = old_release
        self.features = {name for name, share in FEATURES.items() if self.chance(share)} - (_NEW_FEATURES if old_release else set())
        if "huge" in self.features:  # The model does not know when the sums of an order overflow.
            self.features -= {"orders", "sources", "settlements", "shares", "refund_options"}
        self.steps: list[Request] = []
        self._generated_ids = generated_ids
        self._labels = 0
        # Huge amounts get an asset of their own: the clearing accounts between shards are shared by all ledgers of the cluster.
        self.assets = ["H{run}/0" if "huge" in self.features else self.pick(("USD/2", "JPY/0", "BTC/8")), "EUR/2"]
        if self.uses("long_names") and "huge" not in self.features:
            self.assets[0] = "3crv.e_X/6"
        sandbox = "sandbox-" * ("sandbox" in self.features)
        self.ledger_names = [sandbox + "east{run}", "west{run}", "north{run}"][:self.pick((2, 2, 3)) if "cross_ledger" in self.features else 1]

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def uses(self, feature: str, probability: float = 1) -> bool:
        return feature in self.features and self.chance(probability)

    def pick(self, choices: Sequence[T]) -> T:
        return self.random.choice(choices)

    def ledger(self) -> Ledger:
        return self.pick(list(self.world.ledgers.values()))

    def accounts(self, ledger: Ledger) -> list[Account]:
        return list(ledger.accounts.values())

    def new_id(self, ledger: Ledger, also_taken: Sequence[str] = ()) -> str:
        """Ids do not sort in the order of their use, and ledgers often share them."""
        foreign = [name for other in self.world.ledgers.values() for name in other.transactions if "@" not in name]
        while True:
            name = self.pick(foreign) if foreign and self.chance(0.3) else f"{self.pick('kmtx')}{self.random.randrange(100)}"
            name = name.ljust(self.pick((65, 128)), "f") if self.uses("long_names", 0.3) else name
            if name not in also_taken and (name not in ledger.transactions or self.uses("mistakes", 0.03)):
                return name

    def new_label(self) -> str:
        self._labels += 1
        return f"id{self._labels}"

    def id_in_path(self, name: str) -> str | None:
        """An id as a step names it, so that the step can be replayed. None if it cannot be named."""
        head, tilde, leg = name.partition("~")
        label = next((label for label, generated in self._generated_ids.items() if generated == head), None)
        return f"{{{label}}}{tilde}{leg}" if label else None if "@" in name else name

    def amount(self, *accounts: Account | None) -> int:
        """Often just at or just beyond what the accounts allow."""
        if self.uses("huge", 0.6):
            return self.pick((AMOUNT_MAX, AMOUNT_MAX, AMOUNT_MAX - 1, 2**126, 2**64, 2**63, 2**53 + 1))
        edges = []
        for account in filter(None, accounts):
            edges += [rules.room(account.settings, account.totals, side) for side in ("debit", "credit")]
            edges += [limit - account.totals.spent * (rule != "payment") for rule, limit in account.settings.spending.items()]
            edges.append(abs(account.totals.debits - account.totals.credits))
        usable = [edge for edge in edges if edge and 0 < edge < AMOUNT_MAX]
        return self.pick(usable) + self.pick((0, 0, 1)) if usable and self.chance(0.3) else self.pick((1, 5, 10, 15, 16, 20, 40, 100, 256))

    def day(self, ledger: Ledger) -> Date:
        if ledger.periods and self.chance(0.3):
            return ledger.periods[-1].through + self.pick((0, 1, 1)) * DAY
        return self.world.today(ledger.id) + self.pick((-400, -150, -35, -6, -3, -2, -1, -1, 0, 0, 1, 1, 2, 9)) * DAY

    def dates(self, ledger: Ledger, near: Date | None = None) -> Json:
        """An effective date or time, or neither. Times are at the edge of a business day, or just before."""
        fields: Json = {"concerns": str(self.day(ledger))} if self.uses("dates", 0.08) else {}
        if not self.uses("dates", 0.5):
            return fields
        day = near + self.pick((-1, 0, 0, 1)) * DAY if near else self.day(ledger)
        if self.chance(0.5):
            return fields | {"effective_date": str(day)}
        moment = self.world.calendar(self.pick(self.ledger_names)).start_of(day) + self.pick((-1, 0, 5 * 3600 * SECOND))
        zone = datetime.timezone(datetime.timedelta(hours=self.pick((0, 0, -7, 5.5))))
        return fields | {"effective_at": to_datetime(moment).astimezone(zone).isoformat()}

    def metadata(self) -> Json:
        return {name: self.pick(_VALUES) for name in self.random.sample((*METADATA_NAMES, "note"), self.pick((1, 1, 2)))}

    def texts(self) -> Json:
        fields: Json = {}
        if self.uses("texts", 0.35):
            fields["code"] = self.pick(("fee", "Fee", "sale", "(é; ü)"))
        if self.uses("texts", 0.5):
            fields["reference"] = self.pick((" ", " ", "/", "-")).join(self.random.sample(_WORDS, self.pick((1, 2, 3))))
        if self.uses("texts", 0.4):
            fields["metadata"] = self.metadata()
        return fields

    def force(self) -> Json:
        if self.uses("advice", 0.35):
            return self.pick(({"advice": True}, {"advice": True}, {"advice": True, "force": True}))
        return {"force": True} if self.uses("force", 0.3) else {}

    def advice(self) -> Json:
        """For a capture that has an id and an amount."""
        return {"advice": True} if self.uses("advice", 0.4) else {}

    def subject(self) -> str:
        return self.pick(("11", "12", "13"))

    def personal_text(self) -> Json:
        return self.pick(({"name": "N. One"}, {"name": "Ñ. Two", "address": {"lines": ["1", "2"]}}))

    def personal(self) -> Json:
        if not self.uses("personal", 0.35):
            return {}
        return {"subject": self.subject()} | ({"personal": self.personal_text()} if self.chance(0.75) else {})
