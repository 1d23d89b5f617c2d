"""An order with shares, from its hold to its refunds. Each leg pays an account of its own, so balances show what each leg moved."""
from collections import Counter
from fractions import Fraction

from market import GOODWILL

ADDS_UP = "the legs add up to what the payer paid"
CHARGED_ONCE = "a fixed fee is charged once"
FOLLOWS_RATE = "a share follows its rate and its bounds"
REFUND = "a refund moves what it says"
FUNDS = 10**7


class Ride:
    def __init__(self, market, name):
        self.market, self.random, self.chance, self.expect = market, market.random, market.chance, market.expect
        self.id = name
        self.shares = self._choose_shares()
        self.payers = [self.account("promo"), self.account("cash")] if not market.is_spread and self.chance(0.5) else [self.account("cash")]
        self.promo_max = self.random.choice([100, 500, 4000])
        self.fixed = sum(int(share.get("fixed", share.get("min", 0))) for share in self.shares.values())
        self.held = self.captured = self.refunded = 0  # What the accepted requests asked for.
        self.sent = []

    def account(self, role):
        return f"{self.id}:{role}"

    def _choose_shares(self):
        choose = self.random.choice
        shares = {"booking": {"fixed": choose(["30", "250"])}, "tax": {"rate": choose(["8875/108875", "19/119", "1/3"])},
                  "levy": {"rate": choose(["1/1000", "5/100"]), **choose([{}, {"max": "40"}, {"min": "10"}, {"round": "up"}, {"round": "down"}])}}
        names = self.random.sample(list(shares), len(shares))
        shares = {name: shares[name] for name in names if name == "booking" or self.chance(0.7)}
        less = [name for name in shares if self.chance(0.6)]
        return shares | {"fee": {"rate": choose(["25/100", "29/1000"]), **({"less": less} if less else {})}, "driver": {"rest": True}}

    def play(self):
        market, via = self.market, self.account("via")
        accounts = [*self.payers, via, *map(self.account, self.shares)]
        market.open(accounts, limited=accounts if self.chance(0.7) else ())
        for payer in self.payers:
            market.pay("world", payer, FUNDS)
        self.balances = market.balances()
        if self.create():
            for _ in range(self.random.randint(1, 7)):
                if self.held:
                    self.random.choice([self.capture, self.capture, self.adjust])()
            if self.held:
                self.finish()
            if self.captured:
                self.refunds()
        self.retry_all()

    def send(self, path, body):
        """Returns the response, and by how much each posted balance changed."""
        response, before = self.market.post(path, body), self.balances
        self.balances = self.market.balances()
        self.sent.append((path, body, response))
        self.expect(response.ok or before == self.balances, "a rejected request changes nothing", f"{body}: {response}")
        return response, Counter({name: balance.posted - before[name].posted for name, balance in self.balances.items()})

    def retry_all(self):
        for path, body, first in self.sent:
            if first.ok:
                again = self.market.post(path, body)
                amounts = [[leg["amount"] for leg in response.body.get("transfers", ())] for response in (first, again)]
                self.expect(amounts[0] == amounts[1], "a retry gets its first outcome", f"{body}: {amounts}")
        self.expect(self.balances == self.market.balances(), "a retry gets its first outcome", "the retries changed a balance")

    # --- holds and captures ---

    def fare(self):
        return self.random.randint(1, 2 * self.fixed) if self.chance(0.15) else self.random.randint(900, 9000)

    def create(self):
        fare, via, pending = self.fare(), self.account("via"), self.chance(0.85)
        payer = {"debit_account": self.payers[0]}
        if len(self.payers) > 1:
            payer = {"sources": [{"account": self.payers[0], "max": str(self.promo_max)}, {"account": self.payers[1]}]}
        legs = [{"name": "charge", **payer, "credit_account": via, "amount": str(fare)}]
        legs += [{"name": name, "debit_account": via, "credit_account": self.account(name), "share": {"of": "charge", **share}}
                 for name, share in self.shares.items()]
        response, _ = self.send("/transactions", {"id": self.id, "pending": pending, "transfers": legs})
        return self.changed(response, *((0, fare) if pending else (fare, 0)))

    def change(self, verb, captured, held, **fields):
        response, _ = self.send(f"/transactions/{self.id}/{verb}", {"id": self.market.new_id(verb), **fields})
        return self.changed(response, captured, held)

    def adjust(self):
        amount = self.fare()
        if self.change("adjust", self.captured, amount, amount=str(amount)):
            self.market.reach("adjustment after a capture" if self.captured else "adjustment")

    def capture(self):
        amount = min(self.held, self.random.choice([1, 2, 7]) if self.captured and self.chance(0.5) else self.fare() // 2 + 1)
        is_later = bool(self.captured)
        if self.change("capture", self.captured + amount, self.held - amount, amount=str(amount), final=False):
            self.market.reach("second capture", is_later)

    def finish(self):
        amount, way = self.fare(), self.random.random()
        if way < 0.15:
            self.change("void", self.captured, 0)
        elif way < 0.4:
            self.change("capture", self.captured + self.held, 0)
        else:
            self.market.reach("over-capture", amount > self.held)
            self.change("capture", self.captured + amount, 0, amount=str(amount), over_capture=True)

    def changed(self, response, captured, held):
        """`captured` and `held` are what the order has if the request was accepted."""
        if not response.ok:
            # The rates take less than 70%, so an order of four times its fixed fees can pay all its shares.
            is_small = (captured if captured != self.captured else captured + held) < 4 * self.fixed
            self.expect(response.code == "shares_exceed_amount" and is_small, "only a fare below its fees is declined", str(response.body))
            self.market.reach("fare below the fixed fees")
            return False
        self.captured, self.held = captured, held
        posted = {name: self.balances[self.account(name)].posted for name in self.shares}
        with_held = {name: posted[name] + self.balances[self.account(name)].pending for name in self.shares}
        paid = sum(FUNDS - self.balances[payer].posted for payer in self.payers)
        used = {payer: FUNDS - self.balances[payer].available for payer in self.payers}
        self.expect(paid == sum(posted.values()) == captured, ADDS_UP, f"{captured} is captured, {paid} is paid, and the legs got {posted}")
        self.expect(sum(used.values()) == sum(with_held.values()) == captured + held, ADDS_UP, f"{captured} + {held}, but {used} for {with_held}")
        self.expect(not any(self.balances[self.account("via")]), ADDS_UP, f"the clearing account has {self.balances[self.account('via')]}")
        if len(self.payers) > 1:
            self.expect(used[self.payers[0]] == min(self.promo_max, captured + held), "sources pay in their order", str(used))
            self.market.reach("shares with sources")
        self.check_shares(posted, captured)
        self.check_shares(with_held, captured + held)
        return True

    def check_shares(self, amounts, total):
        for name, share in self.shares.items() if total else ():
            if "fixed" in share:
                self.expect(amounts[name] == int(share["fixed"]), CHARGED_ONCE, f"{name} has {amounts[name]} of {total}, for {share}")
            elif "rate" in share:
                exact = (total - sum(amounts[other] for other in share.get("less", ()))) * Fraction(share["rate"])
                bounded = min(max(exact, int(share.get("min", 0))), int(share.get("max", total)))
                # Rounding costs less than one unit, and a share may lag by one more after a very small capture.
                self.expect(abs(amounts[name] - bounded) <= 2, FOLLOWS_RATE, f"{name} has {amounts[name]} of {total}, for {share}")

    # --- refunds ---

    def refunds(self):
        left = Counter({name: self.balances[self.account(name)].posted for name in self.shares})
        for _ in range(self.random.randint(1, 4)):
            self.refund(left)
        if self.refunded < self.captured and self.chance(0.6):
            response, moved = self.send(f"/transactions/{self.id}/refund", {"id": self.market.new_id("refund"), "rest": True})
            self.expect(response.ok and all(moved[self.account(name)] == -left[name] for name in left), REFUND, f"{left} was left: {moved}")
            self.expect(all(self.balances[payer].posted == FUNDS for payer in self.payers), REFUND, "the payers did not get everything back")

    def refund(self, left):
        """`left` is what each leg can still refund."""
        keep = [name for name in self.shares if name != "driver" and self.chance(0.7 if name == "booking" else 0.15)]
        covered = [name for name in self.shares if name not in keep and self.chance(0.5 if name == "driver" else 0.1)]
        most = sum(amount for name, amount in left.items() if name not in keep)
        amount = max(1, self.random.choice([most, most + 1, most // 2, most // 7, 1]))
        body = {"id": self.market.new_id("refund"), "amount": str(amount), **({"keep": keep} if keep else {}),
                **({"paid_by": dict.fromkeys(covered, GOODWILL)} if covered else {})}
        response, moved = self.send(f"/transactions/{self.id}/refund", body)
        self.expect(response.ok == (amount <= most), "a refund is limited to the legs that are not kept", f"{most} is left: {response.body}")
        if not response.ok:
            return
        parts = Counter()
        for leg in response.body["transfers"]:
            parts[leg["name"]] += int(leg["amount"])
        expected = Counter({self.account(name): -parts[name] for name in self.shares if name not in covered})
        expected[GOODWILL] = -sum(parts[name] for name in covered)
        others = Counter({name: change for name, change in moved.items() if name not in self.payers})
        self.expect(sum(moved[payer] for payer in self.payers) == amount and others == expected, REFUND, f"{body} moved {moved}")
        for name in self.shares:
            exact = 0 if name in keep else Fraction(left[name] * amount, most)
            self.expect(abs(parts[name] - exact) < 1, "a refund scales what is left", f"{body} takes {parts} of {left}")
        self.market.reach("kept fee", bool(keep))
        self.market.reach("refund that the platform pays", expected[GOODWILL] < 0)
        if self.chance(0.3):
            response, back = self.send(f"/transactions/{body['id']}/refund", {"id": self.market.new_id("undo")})
            self.expect(response.ok and all(back[name] == -moved[name] for name in back), "an undo repays who paid", f"{moved}, then {back}")
            self.market.reach("undo of a refund that the platform paid", expected[GOODWILL] < 0)
        else:
            left.subtract({name: parts[name] for name in self.shares})
            self.refunded += amount
        self.check_totals(left)

    def check_totals(self, left):
        order = self.market.client.wait(lambda: "totals" in (found := self.market.get(f"/transactions/{self.id}")) and found, "the order has totals")
        totals = {name: int(order["totals"][0][name]) for name in ("captured", "refunded", "refundable")}
        expected = {"captured": self.captured, "refunded": self.refunded, "refundable": self.captured - self.refunded}
        self.expect(totals == expected, "totals count every refund", f"{totals} instead of {expected}")
        shown = Counter({leg["name"]: int(leg["captured"]) - int(leg["refunded"]) for leg in order["transfers"] if leg["name"] in self.shares})
        self.expect(shown == left, "totals count every refund", f"the legs show {shown} instead of {left}")
