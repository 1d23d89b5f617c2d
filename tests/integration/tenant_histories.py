"""Seeded histories of three ledgers that pay each other, and what can be read of them afterwards."""
import hashlib
import random

ACCOUNTS = ("bank", "a", "b", "c")
LIMITED = "debits_must_not_exceed_credits"
LARGE = 400  # from here on, a refund needs approval in a ledger with rules
SETTINGS = ("frozen", "status", "limit", "overdraft", "metadata", "spending")


def digest_of(secret):
    return hashlib.sha256(secret.encode()).hexdigest()


class Api:
    def __init__(self, cluster):
        self.cluster, self.connection = cluster, cluster.connect("dc1")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.connection.close()

    def call(self, method, path, body=None, secret=None):
        headers = {"Authorization": f"Bearer {secret}"} if secret else {}
        status, response = self.cluster.call("dc1", method, "/v1" + path, body, self.connection, headers)
        assert status < 500 and status != 400, (method, path, body, response)
        return status, response

    def must(self, method, path, body=None):
        status, response = self.call(method, path, body)
        assert status < 300, (method, path, body, response)
        return response


class History:
    """Every ledger numbers its own ids, so the ledgers use the same ones. The third ledger may be created after the restore point."""

    def __init__(self, api, seed, checker):
        self.api, self.random, self.checker = api, random.Random(seed), checker
        self.names = [f"s{seed}-{letter}" for letter in "xyz"]
        self.ledgers, self.ids = [], {name: [] for name in self.names}
        self.paid, self.held, self.waiting, self.days = [], [], [], dict.fromkeys(self.names, 0)
        self.cards = []  # single holds, which stay here when they have ended
        self.steps = 90
        self.before_point = self.random.randrange(self.steps)
        self.create()
        self.create()

    def create(self, _=None):
        if len(self.ledgers) == len(self.names):
            return
        name = self.names[len(self.ledgers)]
        self.ledgers.append(name)
        self.api.must("POST", "/ledgers", {"id": name, "placement": self.random.choice(("together", "spread"))})
        accounts = [{"id": account, "asset": "EUR/2", "limit": LIMITED if account in "ab" else "none"} for account in ACCOUNTS]
        accounts[1]["spending"] = {"day": "4000"}
        self.api.must("POST", f"/ledgers/{name}/accounts/batch", {"accounts": accounts})
        self.api.must("POST", f"/ledgers/{name}/webhooks", {"id": "hook", "url": "http://127.0.0.1:9/", "types": ["plan_lapsed"]})
        self.api.must("POST", "/access/keys", {"name": name, "scopes": ["reader"], "ledgers": [name], "sha256": digest_of(name)})
        self.write(name, "/transfers", {"debit_account": "bank", "credit_account": "a", "amount": "1500"})

    def write(self, ledger, path, body):
        self.ids[ledger].append(f"t{len(self.ids[ledger])}")
        status, response = self.api.call("POST", f"/ledgers/{ledger}{path}", {"id": self.ids[ledger][-1], **body})
        if response.get("code") == "approval_needed":
            self.waiting.append((ledger, response["approval"]))
        return status == 201 and (ledger, self.ids[ledger][-1])

    def date(self, ledger):
        return {"effective_date": f"2020-01-{self.days[ledger] + self.random.randint(1, 3):02}"} if self.random.random() < 0.5 else {}

    def leg(self, ledger):
        debit, credit = self.random.sample(ACCOUNTS, 2)
        leg = {"debit_account": debit, "credit_account": credit, "amount": str(self.random.randint(1, 900))}
        other = self.random.choice(self.ledgers)
        return leg | ({self.random.choice(("credit_ledger", "credit_ledger", "debit_ledger")): other} if other != ledger else {})

    def pay(self, ledger):
        self.paid += filter(None, [self.write(ledger, "/transfers", self.leg(ledger) | self.date(ledger))])

    def advise(self, ledger):
        self.paid += filter(None, [self.write(ledger, "/transfers", self.leg(ledger) | self.date(ledger) | {"advice": True})])

    def hold(self, ledger):
        body = self.leg(ledger) | {"pending": True, "timeout_seconds": 9000, "advice": self.random.random() < 0.5}
        self.cards += filter(None, [self.write(ledger, "/transfers", body)])

    def follow_hold(self, _):
        if self.cards:
            ledger, hold = self.random.choice(self.cards[-3:])
            amount = {"amount": str(self.random.randint(1, 200))}
            action, body = self.random.choice((("void", {}), ("adjust", amount), ("capture", amount), ("capture", amount | {"advice": True}),
                                               ("capture", amount | {"advice": True, "final": False})))
            self.write(ledger, f"/transfers/{hold}/{action}", body)

    def force_limit(self, ledger):
        self.api.call("PATCH", f"/ledgers/{ledger}/accounts/{self.random.choice('abc')}",
                      {"limit": LIMITED, "overdraft": str(self.random.randrange(50)), "force": True})

    def order(self, ledger):
        legs = [{"name": "fare", "sources": [{"account": "b"}, {"account": "bank", "unlimited": True}], "credit_account": "c", "amount": "600"},
                {"name": "fee", "debit_account": "c", "credit_account": "a", "credit_ledger": self.random.choice(self.ledgers),
                 "share": {"of": "fare", "rate": "1/10"}}]
        is_held = self.random.random() < 0.5
        booked = self.write(ledger, "/transactions", {"transfers": legs, **({"pending": True, "timeout_seconds": 9000} if is_held else {})})
        (self.held if is_held else self.paid).extend(filter(None, [booked]))

    def capture(self, _):
        if self.held:
            ledger, order = self.held.pop()
            if self.write(ledger, f"/transactions/{order}/capture", {"amount": str(self.random.randint(100, 600))}):
                self.paid.append((ledger, order))
            if self.random.random() < 0.5:
                self.write(ledger, f"/transactions/{order}/capture", {"amount": "30", "advice": True})

    def refund(self, _):
        if self.paid:
            ledger, paid = self.random.choice(self.paid)
            self.write(ledger, f"/transactions/{paid}/refund", self.random.choice(({"rest": True}, {"amount": "50"})))

    def change(self, ledger):
        patch = self.random.choice([{"frozen": "both"}, {"frozen": "credits"}, {"frozen": "none"}, {"frozen": "none"},
                                    {"metadata": {"n": self.random.randrange(9)}}, {"overdraft": str(self.random.randrange(LARGE))}])
        self.api.call("PATCH", f"/ledgers/{ledger}/accounts/{self.random.choice('ab')}", patch)

    def close(self, ledger):
        self.days[ledger] = min(self.days[ledger] + 2, 26)
        self.api.call("POST", f"/ledgers/{ledger}/periods", {"through": f"2020-01-{self.days[ledger]:02}"})

    def cancel(self, ledger):
        self.ids[ledger].append(f"t{len(self.ids[ledger])}")
        self.api.must("POST", f"/ledgers/{ledger}/transfers/{self.ids[ledger][-1]}/cancel", {})

    def set_rules(self, ledger):
        self.api.must("PUT", f"/ledgers/{ledger}/approval-rules", {"amounts": {"EUR/2": str(LARGE)}})

    def decide(self, _):
        if self.waiting and self.random.random() < 0.5:
            ledger, approval = self.waiting.pop(0)
            verb = self.random.choice(("approve", "decline"))
            self.api.call("POST", f"/ledgers/{ledger}/approvals/{approval['id']}/{verb}", {"digest": approval["digest"]}, self.checker)

    def end_access(self, ledger):
        self.api.must("DELETE", self.random.choice((f"/ledgers/{ledger}/webhooks/hook", f"/access/keys/{ledger}")))

    def play(self, steps):
        weights = {self.pay: 24, self.order: 6, self.capture: 4, self.refund: 10, self.change: 8, self.close: 2, self.cancel: 2,
                   self.set_rules: 1, self.decide: 6, self.end_access: 2, self.create: 2, self.advise: 6, self.hold: 5, self.follow_hold: 12,
                   self.force_limit: 4}
        for action in self.random.choices(list(weights), list(weights.values()), k=steps):
            action(self.random.choice(self.ledgers))

    def finish(self):
        self.play(self.steps - self.before_point)
        if self.random.random() < 0.3:
            self.api.must("PUT", f"/ledgers/{self.random.choice(self.ledgers)}/status", {"status": "suspended", "reason": "unpaid"})

    def state(self, api):
        """By ledger, kind and name. An id under which nothing can be booked is `used up`, whether it was declined or cancelled."""
        found = {}
        for ledger in self.ledgers:
            path = f"/ledgers/{ledger}"
            for account in api.must("GET", path + "/accounts")["data"]:
                found[ledger, "balances", account["id"]] = account["balances"], account.get("spent")
                found[ledger, "account", account["id"]] = [account.get(name) for name in SETTINGS]
            document = api.must("GET", path)
            found[ledger, "period", ""], found[ledger, "status", ""] = document.get("closed_through"), document["status"].replace("ing", "ed")
            found[ledger, "rules", ""] = api.must("GET", path + "/approval-rules")["amounts"]
            found[ledger, "webhook", "hook"] = api.call("GET", path + "/webhooks/hook")[1]["status"] == "active"
            found[ledger, "key", ledger] = api.call("GET", f"/access/keys/{ledger}")[1]["status"] == "active"
            for approval in api.must("GET", path + "/approvals?status=pending")["data"]:
                found[ledger, "approval", approval["id"]] = "pending"
            for name in self.ids[ledger]:
                status, transaction = api.call("GET", f"{path}/transactions/{name}")
                if status == 200:
                    found[ledger, "id", name] = "used up" if transaction["status"] in ("refused", "cancelled") else "booked"
        return found
