"""Generates the requests of an order's life. Some stories steer towards situations that random requests rarely reach."""
import money
import shapes
from driver import Driver
from order import Order, Step

CALLERS = {"maker": 32, "write-only": 5, "shop-only": 2, "other-tenant": 1}
VERBS = {"confirm": "capture", "abandon": "void", "undo": "refund"}


class Story:
    def __init__(self, tenant, name):
        self.tenant, self.random, self.chance = tenant, tenant.random, tenant.chance
        self.order = Order(name)
        self.driver = Driver(tenant, self.order)

    def play(self):
        plots = {self.wander: 6, self.small_captures: 2, self.lower_and_raise: 3, self.split_refunds: 2, self.change_while_waiting: 3,
                 self.wait_for_the_bank: 2, self.strain_the_sources: 5, self.raise_after_one_leg: 2, self.trade_in: 2,
                 self.debt: 2, self.refund_twice: 2}
        self.random.choices(list(plots), plots.values())[0]()
        for _ in range(5):
            self.any_request()
        self.driver.retry_all()

    # --- building blocks ---

    def create(self, mode=None, **odds):
        shapes.choose_legs(self.tenant, self.order, mode, **odds)
        funds = shapes.choose_funds(self.tenant, self.order)
        self.driver.open_accounts()
        self.pay(*((self.order.account("world"), account, amount) for account, amount in funds.items()))
        self.driver.run(shapes.creation(self.tenant, self.order, force=not self.order.sources and self.chance(0.12)))

    def pay(self, *legs, **fields):
        transfers = [{"debit_account": debit, "credit_account": credit, "amount": str(amount)} for debit, credit, amount in legs]
        path, body = ("/transfers", transfers[0]) if len(legs) == 1 else ("/transactions", {"transfers": transfers})
        return self.driver.run(Step("payment", path, {"id": self.order.new_id("payment"), **body, **fields}))

    def send(self, kind, target=None, transfer=None, meanwhile=None, **fields):
        subject = f"/transfers/{transfer['id']}" if transfer else f"/transactions/{target.transaction['id'] if target else self.order.id}"
        if "amount" in fields:
            fields["amount"] = str(max(1, fields["amount"]))
        elif "transfers" not in fields:
            fields = {name: value for name, value in fields.items() if name not in ("final", "over_capture")}  # These need an amount.
        key = self.random.choices(list(CALLERS), CALLERS.values())[0]
        step = Step(kind, f"{subject}/{VERBS.get(kind, kind)}", {"id": self.order.new_id(kind), **fields}, target, key)
        return self.driver.run(step, meanwhile)

    @property
    def held(self):
        return max(0, self.order.held_total(self.order.view.held))

    def part(self, whole):
        """An amount up to `whole`, often at an edge."""
        threshold = self.tenant.thresholds.get(self.tenant.shop, whole)
        edges = [self.random.randint(1, 30), whole - self.random.randint(1, 30), whole, threshold, threshold - 1]
        return max(1, min(whole, self.random.choice(edges) if self.chance(0.5) else int(whole * self.random.random())))

    def flags(self, **probabilities):
        return {name: name != "final" for name, probability in probabilities.items() if self.chance(probability)}

    def by_leg(self, legs, limits, excess=0):
        named = self.random.sample(legs, self.random.randint(1, min(2, len(legs))))
        amounts = {leg["id"]: "0" if self.chance(0.4) else str(self.part(limits[money.pair(leg)]) + excess) for leg in named}
        return {"transfers": amounts, **({"others": "none"} if self.chance(0.4) else {})}

    def scope(self, legs, limits, excess=0):
        """Chooses between an amount, amounts by leg, and everything."""
        draw = self.random.random()
        if draw < 0.5:
            return {"amount": money.outflow(limits) + excess if excess else self.part(money.outflow(limits))}
        return self.by_leg(legs, limits, excess) if draw < 0.85 else {}

    # --- random requests ---

    def any_request(self):
        order = self.order
        if not order.booked("create"):
            return
        is_open = 1 if order.view.held else 0.03
        weights = {self.capture: 6 * is_open, self.adjust: 3 * is_open, self.void: 0.4 * is_open, self.change_a_balance: 1,
                   self.one_hold: is_open * (0.2 if order.mode == "held as one" and len(order.view.legs) > 1 else 4),
                   self.refund: 4 if order.refundable else 0.2, self.refund_a_capture: 2 * bool(order.booked("capture", "void")),
                   self.settle: 6 * bool(order.refunding), self.undo: 1.5 * bool(order.booked("refund"))}
        self.random.choices(list(weights), weights.values())[0]()

    def perhaps_another_request(self):
        if self.chance(0.3):
            self.any_request()

    def capture(self):
        fields = self.flags(final=0.75, over_capture=0.25, force=0.2)
        excess = self.part(self.order.total) if "over_capture" in fields else 0
        self.send("capture", meanwhile=self.perhaps_another_request, **fields, **self.scope(self.order.view.legs, self.order.view.held, excess))

    def adjust(self):
        self.send("adjust", amount=self.part(self.held) if self.chance(0.4) else self.held + self.part(self.order.total))

    def void(self):
        self.send("void")

    def one_hold(self):
        leg = self.random.choice(self.order.view.legs)
        held = int(leg.get("remaining_amount", 0))
        more = held + self.part(self.order.total)
        kind, fields = self.random.choice([("capture", {"amount": self.part(held), "final": False}), ("adjust", {"amount": more}), ("void", {}),
                                           ("capture", {"amount": more, "over_capture": True, **self.flags(force=0.3)})])
        self.send(kind, transfer=leg, **fields)

    def refund(self):
        scope = self.scope(self.order.view.legs, self.order.refundable)
        fields = self.flags(pending=0.3, force=0.15, rest=0 if "amount" in scope else 0.6)
        self.send("refund", meanwhile=self.perhaps_another_request, **scope, **fields)

    def refund_a_capture(self):
        capture = self.random.choice(self.order.booked("capture", "void"))
        if self.chance(0.3):
            transfer = self.random.choice(capture.transfers)
            self.send("refund", capture, transfer, amount=self.part(int(transfer["amount"])), **self.flags(pending=0.2))
        else:
            self.send("refund", capture, **self.scope(capture.transfers, capture.posted), **self.flags(pending=0.2))

    def settle(self):
        refund, held = self.random.choice([item for item in self.order.pending_refunds.items() if item[1]])
        if self.chance(0.2):
            self.send("abandon", refund)
        else:
            self.send("confirm", refund, **self.scope(refund.transfers, held), **self.flags(final=0.3))

    def undo(self):
        refund = self.random.choice(self.order.booked("refund"))
        self.send("undo", refund, **({"amount": self.part(money.outflow(refund.flow))} if self.chance(0.3) else {}))

    def change_a_balance(self):
        order, world = self.order, self.order.account("world")
        account = self.random.choice([order.account("seller"), order.account("buyer"), *order.sources])
        available = max(0, order.view.balances[account].available)
        if self.chance(0.2):
            self.pay((account, world, available + self.part(order.total)), force=True)
        elif available and self.chance(0.6):
            self.pay((account, world, available))
        else:
            self.pay((world, account, self.part(order.total)))

    # --- plots ---

    def wander(self):
        self.create()
        for _ in range(7):
            self.any_request()
        if self.tenant.shop not in self.tenant.thresholds:
            response = self.pay(("nobody", self.order.account("world"), 100), force=True).response
            self.tenant.expect(response.body.get("recorded"), "tenants are isolated", f"a forced transfer from an unknown account is a {response}")

    def small_captures(self):
        self.create("held as one")
        amount = self.random.randint(1, 17)
        for _ in range(self.random.randint(12, 24)):
            self.send("capture", amount=amount, final=False)
        self.tenant.reach("many small captures", len(self.order.booked("capture")) >= 12)

    def lower_and_raise(self):
        self.create("held as one")
        for _ in range(2):
            rest = self.random.randint(1, 40)
            if self.chance(0.5):
                self.send("adjust", amount=rest)
            else:
                self.send("capture", amount=self.held - rest, final=False)
            self.send("adjust", amount=self.random.randint(self.order.total // 2, 2 * self.order.total))
        self.send("capture", amount=self.held + self.part(self.order.total), over_capture=True)

    def strain_the_sources(self):
        """Asks for more by every route."""
        order = self.order
        self.create(self.random.choice(["held as one", "held as one", "held by leg"]), sources=1)
        if not order.sources or not order.booked("create"):
            return
        self.send("adjust", amount=self.held + self.part(order.total))
        self.change_a_balance()
        self.send("adjust", amount=self.held + order.total * self.random.choice([1, 4, 15]))
        self.send("adjust", amount=self.part(self.held))
        for _ in range(2):
            leg = self.random.choice([leg for leg in order.view.legs if leg["debit_account"] in order.sources])
            more = int(leg.get("remaining_amount", 0)) + self.part(order.total)
            fields = {"over_capture": True, "final": False, **self.flags(force=0.3)}
            if order.mode == "held as one":
                self.send("capture", transfers={leg["id"]: str(more)}, others="none", **fields)
            elif self.chance(0.5):
                self.send("capture", transfer=leg, amount=more, **fields)
            else:
                self.send("adjust", transfer=leg, amount=more)

    def raise_after_one_leg(self):
        self.create("held as one")
        if self.order.booked("create"):
            leg = max(self.order.view.legs, key=lambda one: int(one["amount"]))
            self.send("capture", transfers={leg["id"]: str(self.held * self.random.choice([30, 95]) // 100)}, others="none", final=False)
            self.send("capture", amount=self.held // 2, final=False)
            self.send("adjust", amount=self.held + self.part(self.order.total))

    def trade_in(self):
        """Leaving out the leg in the other direction moves more than the order's total."""
        self.create("held as one", sources=0, both_directions=1)
        waived = {leg["id"]: "0" for leg in self.order.view.legs if leg["credit_account"] == self.order.account("buyer")}
        if self.chance(0.4):
            self.send("capture", transfers=waived, force=True)
        else:
            self.send("capture")
            self.send("refund", transfers=waived, **self.flags(force=0.7))

    def split_refunds(self):
        self.create(self.random.choice(["held as one", "held by leg"]))
        capture = self.send("capture", transfers={f"{self.order.id}~0": "0"})
        if capture.posted:
            largest = max(capture.transfers, key=lambda transfer: int(transfer["amount"]))
            amount = self.tenant.thresholds.get(self.tenant.shop, 500) * 6 // 10
            for route in self.random.sample([(), (capture,), (capture, largest)], 3):
                self.send("refund", *route, amount=amount)

    def change_while_waiting(self):
        self.create("held as one")
        if self.chance(0.6):
            self.send("capture", amount=self.held * 2 // 3, final=False)
            self.send("refund", rest=True, meanwhile=lambda: self.send("capture", amount=self.part(self.held)), **self.flags(pending=0.3))
        else:
            self.send("capture", force=True, meanwhile=self.adjust)

    def wait_for_the_bank(self):
        self.create("held as one")
        self.send("capture")
        refund = self.send("refund", pending=True, amount=self.part(self.order.total))
        if refund.transaction:
            largest = max(refund.transfers, key=lambda transfer: int(transfer["amount"]))
            self.send("confirm", refund, transfers={largest["id"]: largest["amount"]}, others="none", **self.flags(final=0.5))

    def debt(self):
        """A seller is paid out, gets two chargebacks, sells again and wins one dispute."""
        order, price = self.order, self.random.randint(2000, 9000)
        world, seller, fees = map(order.account, ("world", "seller", "fees"))
        shapes.add_leg(order, "buyer", "seller", price)
        shapes.add_leg(order, "seller", "fees", price // 10)
        self.tenant.limited.add(seller)
        self.driver.open_accounts()
        self.driver.run(shapes.creation(self.tenant, order))
        self.pay((seller, world, price - price // 10))
        chargebacks = [self.send("refund", amount=price // 3, force=True) for _ in range(2)]
        if all(chargeback.transaction for chargeback in chargebacks):
            sale = self.pay(*self.random.sample([(world, seller, price // 5), (seller, fees, price // 50)], 2))
            self.tenant.expect(sale.transaction, "lowering a debt is not declined", f"the sale is a {sale.response}")
            self.tenant.reach("sale by a seller in debt")
            self.send("undo", chargebacks[0])

    def refund_twice(self):
        """A refund without an id is a new request once the earlier one was undone."""
        shapes.add_leg(self.order, "buyer", "seller", self.random.randint(500, 12000))
        self.driver.open_accounts()
        self.driver.run(shapes.creation(self.tenant, self.order))
        path = f"/transfers/{self.order.id}/refund"
        first = self.driver.run(Step("refund", path, {}))
        if first.transaction and self.send("undo", first).transaction:
            self.driver.run(Step("refund", path, {}))
            self.tenant.reach("refund without an id after an undone approved refund", first.approval)
