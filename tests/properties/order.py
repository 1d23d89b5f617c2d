"""What the test has sent and seen for one order. Nothing here predicts a response."""
import dataclasses
from collections import Counter

import money


@dataclasses.dataclass
class Leg:
    """A leg as it was requested."""
    debits: list  # One account, or the sources.
    credit: str
    amount: int

    def part_of(self, flow):
        return sum(flow[debit, self.credit] for debit in self.debits)


@dataclasses.dataclass
class View:
    """The balances of an order's accounts, and the order as the API shows it."""
    balances: dict
    legs: list
    totals: dict

    @property
    def held(self):
        return money.flow_of(self.legs, "remaining_amount")


@dataclasses.dataclass(eq=False)
class Step:
    """A request and its effect."""
    kind: str  # create, capture, adjust, void, refund; confirm, abandon or undo of a refund; payment, which is outside the order
    path: str
    body: dict
    target: "Step" = None  # The capture or refund that it acts on, if it does not act on the order.
    key: str = "maker"
    response: object = None
    approval: dict = None
    before: View = None
    after: View = None
    transaction: dict = None  # What it booked.

    @property
    def amount(self):
        return int(self.body.get("amount", 0))

    @property
    def on_transfer(self):
        return self.path.startswith("/transfers/")

    @property
    def by_leg(self):
        return self.on_transfer or isinstance(self.body.get("transfers"), dict)

    @property
    def forced(self):
        return "force" in self.body or self.kind == "create" and "force" in self.body["transfers"][0]

    @property
    def guarded(self):
        """Whether approval rules apply."""
        return self.forced or self.kind in ("refund", "undo")

    @property
    def transfers(self):
        return self.transaction["transfers"] if self.transaction else []

    @property
    def posted(self):
        return money.of_kind(self.transfers, *money.POSTED)

    @property
    def flow(self):
        """What it posted, and the holds of a new order or a pending refund."""
        return self.posted + money.of_kind(self.transfers, "hold") if self.kind in ("create", "refund") else self.posted


class Order:
    """Each order has accounts of its own. No two of its legs have the same debit and credit account, so these identify a leg."""

    def __init__(self, name):
        self.id = name
        self.mode = "posted"  # Or "held as one", "held by leg", "partly held".
        self.legs = []
        self.sources = {}  # The `max` of each source, in their order. At most one leg has sources.
        self.steps = []  # Finished requests.
        self.pending_refunds = {}  # By step, the flow that it still holds.
        self.view = None
        self._ids = 0

    def account(self, role):
        return f"{self.id}:{role}"

    def new_id(self, kind):
        self._ids += 1
        return f"{self.id}-{kind}-{self._ids}"

    def booked(self, *kinds):
        return [step for step in self.steps if step.transaction and step.kind in kinds]

    def following(self, target, kind):
        return [step for step in self.booked(kind) if step.target is target]

    def posted(self, *kinds):
        return sum((step.posted for step in self.booked(*kinds)), Counter())

    def paid_back(self, refund):
        """What a refund posted, at once or when it was confirmed."""
        return sum((step.posted for step in self.following(refund, "confirm")), refund.posted)

    @property
    def accounts(self):
        return {account for leg in self.legs for account in (*leg.debits, leg.credit)}

    @property
    def requested(self):
        """The last source represents all of them."""
        return Counter({(leg.debits[-1], leg.credit): leg.amount for leg in self.legs})

    @property
    def payers(self):
        return money.net_payers(self.requested) | set(self.sources)

    def paid(self, flow):
        return money.paid_by(self.payers, flow)

    def held_total(self, flow):
        """What is held or captured counts the payers of the held legs alone, if other legs were posted at once."""
        if self.mode != "partly held":
            return self.paid(flow)
        holds = self.legs[::2]
        payers = money.net_payers(sum((Counter({(leg.debits[-1], leg.credit): leg.amount}) for leg in holds), Counter()))
        return money.paid_by(payers | {debit for leg in holds if leg.debits[-1] in payers for debit in leg.debits}, flow)

    @property
    def total(self):
        return self.paid(self.requested)

    @property
    def captured(self):
        return self.posted("create", "capture")

    @property
    def refunding(self):
        return sum(self.pending_refunds.values(), Counter())

    @property
    def refunded(self):
        """In the direction of the order's legs. It includes pending refunds."""
        return money.backwards(self.posted("refund", "confirm") + self.refunding) - self.posted("undo")

    @property
    def refundable(self):
        return self.captured - self.refunded

    @property
    def in_proportion(self):
        """Whether no request has chosen amounts by leg."""
        return self.mode != "partly held" and not any(step.by_leg for step in self.booked("capture", "adjust", "void"))
