"""The payouts of one seller. The checks compare settlements with the account's statement, and with each other."""
import concurrent.futures
import contextlib
import datetime
from collections import Counter
from fractions import Fraction

SELLER, BANK = "seller", "bank"
ONE_SETTLEMENT = "every line is in exactly one settlement, or is still due"
NOTHING_LOST = "what a settlement does not pay is brought forward"
NOT_TWICE = "two runs never pay a cent twice"
PAYS_WHAT_IS_DUE = "a settlement pays what is due and available"
FIGURES = ("brought_forward", "credits", "debits", "reserved", "carried_forward")
NO_CAP = 10**9


def _now():
    return datetime.datetime.now(datetime.timezone.utc).isoformat(timespec="microseconds").replace("+00:00", "Z")


class Payout:
    def __init__(self, request, response):
        self.request, self.document = request, response.body
        self.id, self.until, self.amount = request["id"], request["until"], int(response.body["amount"])
        self.figures = {name: int(response.body["settlement"][name]) for name in FIGURES}
        self.is_pending = response.body["status"] == "pending"
        self.payment = None if self.is_pending else self.id  # The transfer that a return refunds.
        self.failed = 0  # What was rejected or returned.


class Payouts:
    def __init__(self, market):
        self.market, self.random, self.chance, self.expect = market, market.random, market.chance, market.expect
        self.rate = self.random.choice([None, "10/100", "1/3"])
        self.payouts = []  # In the order of their cuts.
        self.own = set()  # The ids of settlements and their follow-ups.
        self.sales = []
        self.moments = [_now()]  # Candidates for a cut. Times in this format sort as text.
        self.failed_since_cut = 0
        self.starts_in_debt = self.chance(0.3)
        self.has_raced = False

    def reach(self, situation, condition=True):
        """After a race, the amounts and the next requests depend on its winners. A situation counts only if the seed reaches it in every run."""
        self.market.reach(situation, condition and not self.has_raced)

    def play(self):
        self.market.open([SELLER, BANK], limited=[SELLER] if self.chance(0.5) else ())
        if self.starts_in_debt:
            self.booked(self.market.pay(SELLER, "world", 700, force=True))
            self.settle(self.request(self.moments[-1]))
        weights = {self.sell: 8, self.refund: 3, self.charge: 1, self.settle: 5, self.resolve: 4, self.return_payout: 2}
        with_races = weights | {self.race: 4}
        for action in self.random.choices(list(weights), weights.values(), k=15) + self.random.choices(list(with_races), with_races.values(), k=15):
            action()
        self.moments.append(_now())
        self.check_statement()
        self.settle({"id": "last", "until": self.moments[-1], "amount": str(NO_CAP)})
        available = self.market.balances()[SELLER].available
        self.expect(available <= 0, PAYS_WHAT_IS_DUE, f"{available} is left after a settlement of everything")
        self.check_statement()
        for payout in self.payouts:
            again = self.market.post("/transfers", payout.request).body
            self.expect((again.get("amount"), again.get("settlement")) == (payout.document["amount"], payout.document["settlement"]),
                        "a retry gets its first outcome", f"{payout.document} became {again}")

    # --- what the seller earns ---

    def booked(self, response):
        if response.ok:
            self.moments.append(response.body["committed_at"] if self.chance(0.5) else _now())
        return response.ok

    def sell(self):
        backdated = {"effective_date": str(datetime.date.today() - datetime.timedelta(days=40))} if self.chance(0.3) else {}
        response = self.market.pay("world", SELLER, self.random.randint(1, 900), **backdated)
        if self.booked(response):
            self.sales.append(response.body)
            self.reach("backdated line after a cut", bool(backdated and self.payouts))

    def refund(self):
        if self.sales:
            sale = self.sales.pop(self.random.randrange(len(self.sales)))
            body = {"id": self.market.new_id("refund"), "amount": str(self.random.randint(1, int(sale["amount"]))), "force": self.chance(0.5)}
            self.booked(self.market.post(f"/transfers/{sale['id']}/refund", body))

    def charge(self):
        self.booked(self.market.pay(SELLER, "world", self.random.randint(1, 200), pending=self.chance(0.3)))

    # --- payouts ---

    @property
    def cut(self):
        return self.payouts[-1].until if self.payouts else ""

    def request(self, until):
        cap = self.random.randint(1, 300) if self.chance(0.15) else NO_CAP
        reserve = {"reserve": {"rate": self.rate, "days": 30}} if self.rate and self.chance(0.9) else {}
        return {"id": self.market.new_id("payout"), "until": until, "amount": str(cap), "pending": self.chance(0.7), **reserve}

    def send(self, request, client=None):
        request |= {"debit_account": SELLER, "credit_account": BANK, "amount_mode": "settle"}
        return self.market.post("/transfers", request, client)

    def settle(self, request=None):
        request = request or self.request(self.random.choice(self.moments[-3:]))
        available = self.market.balances()[SELLER].available
        response = self.send(request)
        self.expect(response.code == (None if request["until"] > self.cut else "already_settled"), NOT_TWICE,
                    f"the last cut is {self.cut}, and {request} gets {response}")
        if response.ok:
            self.record(Payout(request, response), available)

    def race(self):
        """Each node gets a run with an id of its own. The runs have the same cut, or different ones."""
        self.sell()
        available, same_cut = self.market.balances()[SELLER].available, self.chance(0.5)
        with contextlib.ExitStack() as stack:
            clients = [stack.enter_context(contextlib.closing(client)) for client in self.market.client.at_each_node()]
            requests = [self.request(self.moments[-1] if same_cut else self.random.choice(self.moments[-4:])) for _ in clients]
            with concurrent.futures.ThreadPoolExecutor(len(clients)) as pool:
                responses = list(pool.map(self.send, requests, clients))
        is_first, self.has_raced = not self.has_raced, True
        won = sorted((Payout(*pair) for pair in zip(requests, responses) if pair[1].ok), key=lambda payout: payout.until)
        self.expect({response.code for response in responses} <= {None, "already_settled"}, NOT_TWICE, f"the runs got {list(map(str, responses))}")
        for payout in won:
            self.expect(payout.until > self.cut, NOT_TWICE, f"{payout.id} settles until {payout.until}, after the cut {self.cut}")
            self.record(payout, available)
            available -= payout.amount
        self.expect(self.cut >= max(request["until"] for request in requests), PAYS_WHAT_IS_DUE, "the run with the latest cut was declined")
        self.market.reach("race for one cut", is_first and same_cut and len(won) == 1)
        self.market.reach("race with several winners", len(won) > 1)

    def follow_up(self, target, verb, **fields):
        body = {"id": self.market.new_id(verb), **fields}
        response = self.market.post(f"/transfers/{target}/{verb}", body)
        self.expect(response.ok, "one request says that a payout was paid, rejected or returned", f"{verb} of {target}: {response.body}")
        self.own.add(body["id"])
        return body["id"]

    def fail(self, payout, amount, situation):
        payout.failed += amount
        self.failed_since_cut += amount
        self.reach(situation)
        self.reach("payout fails after a later one", payout is not self.payouts[-1])

    def resolve(self):
        if pending := [payout for payout in self.payouts if payout.is_pending and payout.amount]:
            payout = self.random.choice(pending)
            payout.is_pending = False
            if self.chance(0.6):
                payout.payment = self.follow_up(payout.id, "capture")
                self.reach("capture after a later cut", payout is not self.payouts[-1])
            else:
                self.follow_up(payout.id, "void")
                self.fail(payout, payout.amount, "rejected payout")

    def return_payout(self):
        if paid := [payout for payout in self.payouts if payout.payment and payout.failed < payout.amount]:
            payout = self.random.choice(paid)
            amount = self.random.randint(1, payout.amount - payout.failed) if self.chance(0.3) else payout.amount - payout.failed
            self.follow_up(payout.payment, "refund", amount=str(amount))
            self.fail(payout, amount, "returned payout")

    # --- checks ---

    def lines(self, query=""):
        """The lines that no settlement caused."""
        return [line for line in self.market.client.items(f"{self.market.path}/accounts/{SELLER}/postings", query)
                if line["transfer_id"] not in self.own]

    @staticmethod
    def sums(lines):
        return tuple(sum(int(line["amount"]) for line in lines if line["side"] == side) for side in ("credit", "debit"))

    def record(self, payout, available):
        self.own.add(payout.id)
        figures, before = payout.figures, self.payouts[-1] if self.payouts else None
        credits, debits = self.sums([line for line in self.lines() if line["committed_at"] <= payout.until])
        reserve = credits * Fraction(payout.request["reserve"]["rate"]) if "reserve" in payout.request else 0
        due = credits - debits - sum(earlier.amount - earlier.failed for earlier in self.payouts)
        detail = f"{payout.document['settlement']} pays {payout.amount}; {due} is due, {float(reserve)} is the reserve, {available} is available"
        self.expect(payout.amount <= max(0, due), NOT_TWICE, detail)
        self.expect(abs(payout.amount - max(0, min(due - reserve, available, int(payout.request["amount"])))) < 1, PAYS_WHAT_IS_DUE, detail)
        unpaid = before.figures["reserved"] + before.figures["carried_forward"] if before else 0
        self.expect(figures["brought_forward"] == unpaid + self.failed_since_cut, NOTHING_LOST, f"{unpaid} + {self.failed_since_cut}: {detail}")
        self.expect(figures["brought_forward"] + figures["credits"] - figures["debits"] == due, NOTHING_LOST, detail)
        self.expect(payout.amount + figures["reserved"] + figures["carried_forward"] == due, NOTHING_LOST, detail)
        named = payout.document["settlement"].get("previous"), payout.document["settlement"].get("after")
        self.expect(named == ((before.id, before.until) if before else (None, None)), ONE_SETTLEMENT, f"the last cut is {self.cut}: {detail}")
        self.reach("reserve", figures["reserved"] > 0)
        self.reach("settlement of 0", payout.amount == 0)
        self.reach("seller in debt", due < 0)
        self.reach("money spent after the cut", 0 <= available < due - reserve)
        self.payouts.append(payout)
        self.failed_since_cut = 0

    def check_statement(self):
        covering = {line["transfer_id"]: [] for line in self.lines()}
        for payout in self.payouts:
            lines = self.market.client.items(f"{self.market.path}/accounts/{SELLER}/postings", f"settlement={payout.id}")
            self.expect(self.sums(lines) == (payout.figures["credits"], payout.figures["debits"]), ONE_SETTLEMENT,
                        f"the lines of {payout.id} add up to {self.sums(lines)}, and it shows {payout.figures}")
            for line in lines:
                covering.setdefault(line["transfer_id"], []).append(payout.id)
        for line in self.lines():
            found = covering[line["transfer_id"]]
            self.expect(len(found) == (line["committed_at"] <= self.cut) and line.get("settlement") == next(iter(found), None), ONE_SETTLEMENT,
                        f"{line['transfer_id']} is listed by {found}, and names {line.get('settlement')}; the last cut is {self.cut}")
        paid = Counter()
        for payout in self.payouts:
            paid["pending" if payout.is_pending else "posted"] += payout.amount - payout.failed
        bank = self.market.balances()[BANK]
        self.expect((bank.posted, bank.pending) == (paid["posted"], paid["pending"]), NOT_TWICE, f"the bank has {bank}, and the payouts are {paid}")
