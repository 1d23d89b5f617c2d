#!/usr/bin/env python3
"""Advices, a limit below the debt, manual entries and overdrafts in the balance sheet (docs/guides/current-accounts.md)."""
import datetime
import hashlib
import itertools
import unittest

from cluster import KEY, Cluster, until

LIMITED = "debits_must_not_exceed_credits"
SCOPES = {"cards": ["payer", "reader", "transfers:correct", "transfers:advice"], "forcer": ["payer", "reader", "transfers:force"],
          "clerk": ["transfers:propose", "reader"], "senior": ["transfers:propose", "transfers:advice", "reader"], "boss": ["corrector", "reader"]}
PEOPLE = {"clerk": "alice", "senior": "carol", "boss": "bob"}
KEYS = [{"name": name, "sha256": hashlib.sha256(name.encode()).hexdigest(), "scopes": scopes, "person": PEOPLE.get(name, name)}
        for name, scopes in SCOPES.items()]


def pay(amount, debit="c:1", credit="shop", **fields):
    return {"debit_account": debit, "credit_account": credit, "amount": str(amount), **fields}


def day(offset):
    return str(datetime.datetime.now(datetime.timezone.utc).date() + datetime.timedelta(offset))


class Bank(unittest.TestCase):
    """Each test has its own ledger, which is spread over the shards."""
    numbers = itertools.count()

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(shards=3, extra_config={"api_keys": KEYS}))
        cls.cluster.start()
        cls.cluster.wait_ready()
        cls.nodes = itertools.cycle(cls.cluster.names)

    @classmethod
    def tearDownClass(cls):
        cls.cluster.ledgerctl("audit", "run")

    def setUp(self):
        self.name = f"bank-{next(self.numbers)}"
        self.ledger = "/v1/ledgers"
        self.ask(201, "POST", "", {"id": self.name, "placement": "spread"})
        self.ledger += "/" + self.name
        for account in ("shop", "fees", "nostro"):
            self.open(account)
        self.open("c:1", limit=LIMITED)

    def ask(self, outcome, method, path, body=None, key=KEY):
        """`outcome` is a status, or the code of a problem."""
        status, response = self.cluster.call(next(self.nodes), method, self.ledger + path, body, headers={"Authorization": f"Bearer {key}"})
        self.assertEqual(response.get("code") if isinstance(outcome, str) else status, outcome, response)
        return response

    def open(self, account, **fields):
        self.ask(201, "POST", "/accounts", {"id": account, "asset": "EUR/2", **fields})

    def post(self, outcome, body, key=KEY):
        return self.ask(outcome, "POST", "/transfers", body, key)

    def change(self, outcome=200, **fields):
        return self.ask(outcome, "PATCH", "/accounts/c:1", fields)

    def balance(self, account="c:1"):
        balances = self.ask(200, "GET", "/accounts/" + account)["balances"]
        return int(balances["credits_posted"]) - int(balances["debits_posted"]), int(balances["debits_pending"])

    def spent(self):
        return int(self.ask(200, "GET", "/accounts/c:1")["spent"]["month"])

    def batch(self, route, items, key="cards"):
        results = self.ask(200, "POST", f"/{route}/batch", {route: items}, key)["data"]
        return [one["errors"][0]["code"] if one["status"] == "invalid" else one.get("code") or one["status"] for one in results]

    def approve(self, problem):
        approval = problem["approval"]
        return self.ask(200, "POST", f"/approvals/{approval['id']}/approve", {"digest": approval["digest"]}, "boss")

    def has(self, record, **fields):
        self.assertEqual({name: record.get(name) for name in fields}, fields)


class Advices(Bank):
    def test_an_advice_passes_limits_and_freezes_but_not_what_is_closed(self):
        self.change(frozen="both", spending={"payment": "0"})
        self.post("account_frozen", pay(500, force=True), "forcer")
        self.post("forbidden", pay(500, advice=True), "forcer")
        self.post("forbidden", pay(500, force=True), "cards")
        self.post(201, pay(500, id="fee", advice=True), "cards")
        self.has(self.ask(200, "GET", "/transfers/fee"), advice=True, force=True, author={"caller": "cards", "person": "cards"})
        self.post(200, pay(500, id="fee", advice=True, force=True), "cards")
        self.ask(201, "POST", "/transfers/fee/refund", {"id": "back", "amount": "200", "advice": True}, "cards")
        self.assertEqual(self.balance(), (-300, 0))
        self.post("condition_failed", pay(1, advice=True, conditions=[{"account": "c:1", "balance": {"gte": "0"}}]), "cards")
        self.post("invalid_field", pay(1, advice=True, amount_mode="up_to"), "cards")
        self.ask(200, "PATCH", "/accounts/fees", {"status": "closed"})
        self.post("account_closed", pay(1, credit="fees", advice=True), "cards")

    def test_no_count_of_spending_has_advices(self):
        self.post(201, pay(10_000, "nostro", "c:1"))
        # More lines than one cell of the statement's index covers, and ordinary payments among them.
        for first in (0, 100):
            items = [pay(7, id=f"old-{first + n}", effective_date="2020-01-15", advice=True) for n in range(100)]
            self.assertEqual(set(self.batch("transfers", [*items, pay(5, effective_date="2020-01-15")])), {"posted"})
        self.post(201, pay(3000, id="block", pending=True, advice=True), "cards")
        self.post(201, pay(40, id="auth", pending=True))
        self.ask(201, "POST", "/transfers/auth/capture", {"id": "tip", "amount": "45", "over_capture": True, "advice": True}, "cards")
        self.change(spending={"month": "100"})
        self.assertEqual(self.spent(), 50)
        self.post(201, pay(1000, advice=True), "cards")
        self.ask(201, "POST", "/transfers/block/capture", {"id": "part", "amount": "1000", "final": False}, "cards")
        # No approval covers an increase, so it must fit the limit.
        self.ask("spending_limit_exceeded", "POST", "/transfers/block/adjust", {"id": "much", "amount": "2051"}, "cards")
        self.ask("spending_limit_exceeded", "POST", "/transfers/block/capture", {"id": "over", "amount": "2051", "over_capture": True}, "cards")
        self.ask(201, "POST", "/transfers/block/adjust", {"id": "more", "amount": "2050"}, "cards")
        self.assertEqual(self.spent(), 50)
        # The month now began at another time, but still before these payments.
        self.ask(200, "PATCH", "", {"time_zone": "Etc/GMT-1" if datetime.datetime.now(datetime.timezone.utc).hour < 22 else "Etc/GMT+1"})
        self.assertEqual(self.spent(), 50)
        self.ask(201, "POST", "/transfers/block/void", {}, "cards")
        self.post("spending_limit_exceeded", pay(51))
        self.post(201, pay(50))

    def test_late_captures_stay_within_the_hold_and_release_nothing(self):
        self.post(201, pay(2000, "nostro", "c:1"))
        self.post(201, pay(1500, id="auth", pending=True, timeout_seconds=1))
        until(lambda: self.ask(200, "GET", "/transfers/auth")["status"] == "expired", 20, "the hold expires")
        self.post(201, pay(100, pending=True))
        self.change(frozen="debits")
        late = {"capture": "auth", "advice": True}
        self.assertEqual(self.batch("holds", [late | {"id": "a", "amount": "1000"}, late | {"id": "b"}]), ["posted", "invalid_field"])
        self.assertEqual(self.batch("holds", [late | {"id": "a", "amount": "1000"}, late | {"id": "c", "amount": "501"}]),
                         ["posted", "amount_exceeds_pending"])
        self.ask("invalid_field", "POST", "/transfers/auth/capture", {"amount": "500", "advice": True}, "cards")
        self.ask(201, "POST", "/transfers/auth/capture", {"id": "d", "amount": "500", "advice": True}, "cards")
        self.ask(201, "POST", "/transfers/auth/capture", {"id": "e", "amount": "900", "advice": True, "over_capture": True}, "cards")
        self.has(self.ask(200, "GET", "/transfers/auth"), status="expired", posted_amount="2400", remaining_amount="0")
        self.has(self.ask(200, "GET", "/transfers/a"), type="capture", follows="auth", amount="1000", force=True, advice=True)
        self.assertEqual(self.balance(), (-400, 100))
        self.has(self.ask(200, "GET", "/transactions/auth")["totals"][0], captured="2400", refundable="2400")
        self.ask(201, "POST", "/transactions/auth/refund", {"id": "all"})
        self.assertEqual(self.balance(), (2000, 100))

    def test_an_order_that_has_ended_is_captured_by_its_shares(self):
        self.post(201, pay(50_000, "nostro", "c:1"))
        legs = [pay(10_000, name="sale"),
                {"name": "fee", "debit_account": "shop", "credit_account": "fees", "share": {"of": "sale", "rate": "1/10", "fixed": "30"}}]
        results = []
        for order, ends in (("open", False), ("voided", True)):
            self.ask(201, "POST", "/transactions", {"id": order, "pending": True, "transfers": legs})
            if ends:
                self.ask(201, "POST", f"/transactions/{order}/void", {})
            for part, amount in (("a", "6000"), ("b", "4000")):
                body = {"id": f"{order}-{part}", "amount": amount, "advice": True}
                results.append([leg["amount"] for leg in self.ask(201, "POST", f"/transactions/{order}/capture", body, "cards")["transfers"]])
            self.ask("amount_exceeds_pending", "POST", f"/transactions/{order}/capture", {"id": order + "-c", "amount": "1", "advice": True}, "cards")
        self.assertEqual(results, [["6000", "630"], ["4000", "400"]] * 2)
        self.assertEqual([self.balance(one) for one in ("c:1", "fees")], [(30_000, 0), (2060, 0)])

    def test_an_expiry_does_not_revive_a_leg_that_was_voided(self):
        legs = [pay(100, "nostro", credit, pending=True, timeout_seconds=timeout) for credit, timeout in (("shop", 1), ("fees", 0))]
        self.ask(201, "POST", "/transactions", {"id": "order", "transfers": legs})
        self.ask(201, "POST", "/transfers/order~1/void", {})
        until(lambda: self.balance("nostro") == (0, 0), 20, "the first leg expires")
        self.ask(201, "POST", "/transactions/order/capture", {"id": "late", "amount": "80", "advice": True}, "cards")
        self.assertEqual([self.balance("shop"), self.balance("fees")], [(80, 0), (0, 0)])

    def test_a_voided_pending_refund_cannot_be_captured_late(self):
        self.post(201, pay(100, "nostro", id="sale"))
        self.ask(201, "POST", "/transfers/sale/refund", {"id": "pending", "amount": "100", "pending": True})
        self.ask(201, "POST", "/transfers/pending/void", {})
        self.ask(201, "POST", "/transfers/sale/refund", {"id": "second", "amount": "100"})
        for route in ("transfers", "transactions"):
            self.ask("already_resolved", "POST", f"/{route}/pending/capture", {"id": route, "amount": "100", "advice": True}, "cards")

    def test_only_a_key_with_the_scope_changes_an_advice_hold(self):
        self.post(201, pay(3000, id="court", pending=True, advice=True), "cards")
        self.ask(201, "POST", "/transactions", {"id": "both", "pending": True, "transfers": [pay(1, advice=True)] * 2}, "cards")
        for path in ("/transfers/court", "/transactions/court", "/transactions/both"):
            for action, body in (("void", {}), ("capture", {}), ("adjust", {"id": "less", "amount": "1"})):
                self.ask("forbidden", "POST", f"{path}/{action}", body, "forcer")
        items = [{"id": "less", "void": "court"}, {"id": "other", "capture": "both"}]
        self.assertEqual(self.batch("holds", items, "forcer"), ["forbidden"] * 2)
        self.assertEqual(self.balance(), (0, 3002))
        self.assertEqual(self.batch("holds", items), ["posted"] * 2)
        self.post(201, pay(5, id="short", pending=True, advice=True, timeout_seconds=1), "cards")
        until(lambda: self.balance() == (-2, 0), 20, "an advice hold expires like any other")

    def test_a_batch_avoids_neither_the_scope_nor_the_journal_nor_an_approval(self):
        def journal():
            notes = self.cluster.call("dc1", "GET", "/v1/access/journal?caller=cards&limit=100")[1]["data"]
            return [one for one in notes if one.get("ledger") == self.name]
        self.ask("forbidden", "POST", "/transfers/batch", {"transfers": [pay(1, "nostro", id="free"), pay(1, advice=True)]}, "forcer")
        self.ask(404, "GET", "/transfers/free")
        self.post(201, pay(9000, "nostro", id="auth", pending=True))
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"EUR/2": "1000"}})
        self.assertEqual(self.batch("transfers", [pay(1, "nostro")]), ["posted"])
        self.assertEqual(journal(), [])
        self.assertEqual(self.batch("transfers", [pay(999, advice=True), pay(1000, id="large", advice=True), pay(5000, "nostro")]),
                         ["posted", "approval_needed", "posted"])
        self.assertEqual(len(journal()), 1)
        self.assertEqual(self.batch("transfers", [pay(5, id="forced", force=True)], "forcer"), ["posted"])
        self.has(self.ask(200, "GET", "/transfers/forced"), advice=None, author={"caller": "forcer", "person": "forcer"})
        self.approve(self.post("approval_needed", pay(1000, id="large", advice=True), "cards"))
        self.has(self.ask(200, "GET", "/transfers/large"), status="posted", approved_by={"caller": "boss", "person": "bob"})
        # Only what the hold did not authorise counts.
        over = {"capture": "auth", "advice": True, "over_capture": True}
        self.assertEqual(self.batch("holds", [over | {"id": "a", "amount": "10000"}]), ["approval_needed"])
        self.assertEqual(self.batch("holds", [{"id": "a", "capture": "auth", "amount": "5000", "advice": True}]), ["posted"])
        self.assertEqual(self.batch("holds", [over | {"id": "b", "amount": "4999"}]), ["posted"])
        body = {"id": "c", "amount": "1000", "advice": True, "over_capture": True}
        self.approve(self.ask("approval_needed", "POST", "/transfers/auth/capture", body, "cards"))
        self.has(self.ask(200, "GET", "/transfers/c"), status="posted", approved_by={"caller": "boss", "person": "bob"})

    def test_an_order_authorises_only_the_net_of_each_account(self):
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"EUR/2": "1000"}})
        self.ask(201, "POST", "/transactions", {"id": "through", "pending": True, "transfers": [pay(9000, "nostro", "c:1"), pay(9000)]})
        for amounts, outcome in ((("0", "9000"), "approval_needed"), (("5000", "5000"), 201)):
            body = {"id": amounts[0], "advice": True, "transfers": dict(zip(("through~0", "through~1"), amounts, strict=True))}
            self.ask(outcome, "POST", "/transactions/through/capture", body, "cards")
        self.assertEqual(self.balance(), (0, 0))

    def test_an_item_of_an_order_authorises_only_the_net_of_each_account(self):
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"EUR/2": "1000"}})
        onward = {"debit_account": "c:1", "credit_account": "fees", "name": "onward", "share": {"of": "small", "amount": "9000"}}
        self.ask(201, "POST", "/transactions", {"id": "through", "pending": True, "customer": {"pays": ["large", "small"]}, "transfers": [
            pay(9000, "nostro", "c:1", name="large"), pay(100, "nostro", name="small"), onward]})
        body = {"id": "part", "advice": True, "only": ["small"], "amount": "100"}
        self.ask("approval_needed", "POST", "/transactions/through/capture", body, "cards")
        self.ask(201, "POST", "/transactions/through/capture", {"id": "whole", "advice": True, "amount": "9100"}, "cards")
        self.assertEqual(self.balance(), (0, 0))

    def test_the_audit_report_counts_advices_apart_from_forced_transfers(self):
        self.post(201, pay(5, id="chargeback", force=True))
        self.batch("transfers", [pay(1, advice=True)] * 3)
        job = self.ask(202, "POST", "/audit/reports", {})["id"]
        report = until(lambda: self.ask(200, "GET", "/audit/reports/" + job).get("result"), 60, "the audit ends")["report"]
        self.has(self.ask(200, "GET", "/audit/reports/" + report), verdict="pass", advice_total=3, forced_total=1)


class Overdrafts(Bank):
    def test_a_limit_can_be_forced_below_the_debt(self):
        self.change(overdraft="50000")
        self.post(201, pay(30_000))
        self.change("insufficient_funds", overdraft="10000")
        self.ask(200, "PATCH", "/accounts/c:1?dry_run=true", {"overdraft": "10000", "force": True})
        self.change("account_not_empty", status="closed", force=True)
        account = self.change(overdraft="10000", force=True)
        self.has(account | account["balances"], overdraft="10000", overdraft_used="30000", overdraft_left="0", force=None)
        self.post(201, pay(20_000, "nostro", "c:1"))
        self.post("insufficient_funds", pay(1))

    def test_the_balance_sheet_shows_overdrawn_accounts_on_the_other_side(self):
        self.ask("invalid_field", "PUT", "/chart", {"classes": [{"match": "fees", "type": "revenue", "overdrawn_as": "Losses"}]})
        classes = [{"match": "c:*", "type": "liability", "name": "Current accounts", "overdrawn_as": "Overdrafts"},
                   {"match": "nostro", "type": "asset", "overdrawn_as": "Due to banks"}]
        self.assertEqual(self.ask(200, "PUT", "/chart", {"classes": classes})["classes"], classes)
        self.open("c:2")
        self.open("c:3")
        self.post(201, pay(50_000, "nostro", "c:1", effective_date=day(-3)))
        self.post(201, pay(30_000, "c:2", "nostro", effective_date=day(-2)))
        self.post(201, pay(40_001, "c:3", "nostro", effective_date=day(-1)))

        def sheet(query):
            path = f"{self.ledger}/reports/balance-sheet?{query}"
            until(lambda: self.cluster.call("dc1", "GET", path)[0] == 200, 20, "the day index is built")
            (figures,) = self.cluster.call("dc1", "GET", path)[1]["data"]
            lines = [(one["type"], one.get("name"), one.get("overdrawn"), one["amount"]) for one in figures["classes"]]
            return figures["assets"], figures["liabilities"], lines
        self.assertEqual(sheet("on=" + day(-3)), ("50000", "50000", [
            ("asset", None, None, "50000"), ("liability", "Current accounts", None, "50000")]))
        self.assertEqual(sheet("on=" + day(-2)), ("50000", "50000", [
            ("asset", "Overdrafts", True, "30000"), ("asset", None, None, "20000"), ("liability", "Current accounts", None, "50000")]))
        self.assertEqual(sheet("in=USD/2&rate=EUR/2:2"), ("140002", "140002", [
            ("asset", "Overdrafts", True, "140002"), ("asset", None, None, "0"),
            ("liability", "Current accounts", None, "100000"), ("liability", "Due to banks", True, "40002")]))


class ManualEntries(Bank):
    def test_every_proposal_waits_for_a_second_person(self):
        both = {"author": {"caller": "clerk", "person": "alice"}, "approved_by": {"caller": "boss", "person": "bob"}}
        share = {"name": "fee", "debit_account": "shop", "credit_account": "fees", "share": {"of": "sale", "rate": "1/2"}}
        cut_off = self.post(201, pay(3, "fees"))["committed_at"]
        for route, body in (("/transfers", pay(1, "nostro", id="one")),
                            ("/transfers", pay(100, "shop", "fees", id="payout", amount_mode="settle", until=cut_off)),
                            ("/transactions", {"id": "two", "transfers": [pay(2, "nostro")] * 2}),
                            ("/transactions", {"id": "shares", "transfers": [pay(8, "nostro", name="sale"), share]})):
            self.assertIn("approval_needed", self.ask(200, "POST", route + "?dry_run=true", body, "clerk"))
            problem = self.ask("approval_needed", "POST", route, body, "clerk")
            self.ask(404, "GET", "/transactions/" + body["id"])
            self.approve(problem)
            self.has(self.ask(200, "POST", route, body, "clerk"), status="posted")
            booked = self.ask(200, "GET", "/transactions/" + body["id"])
            for record in (booked, *booked["transfers"]):
                self.has(record, **both)
        self.assertEqual(self.balance("nostro"), (-13, 0))
        self.ask("idempotency_conflict", "POST", "/transfers", pay(9, "nostro", id="one"), "clerk")

    def test_a_proposer_has_no_other_way_to_move_money(self):
        self.post(201, pay(5, "nostro", id="held", pending=True))
        for path, body in (("/transfers/batch", {"transfers": [pay(1, "nostro")]}), ("/holds/batch", {"holds": [{"id": "v", "void": "held"}]}),
                           ("/transfers/held/capture", {}), ("/transactions/held/void", {}), ("/transfers/free/cancel", {}),
                           ("/transfers", pay(1, force=True)), ("/transfers", pay(1, advice=True))):
            self.ask("forbidden", "POST", path, body, "clerk")
        for body in (pay(1, "nostro"), pay(1, "nostro", pending=True), pay(1, "nostro", execute_on=day(1)), pay(1, "nobody", "nothing"),
                     pay(1, "nostro", amount_mode="up_to")):
            self.post("approval_needed", body, "clerk")
        self.approve(self.post("approval_needed", pay(7, id="fee", advice=True), "senior"))
        self.assertEqual((self.balance("nostro"), self.balance()), ((0, 5), (-7, 0)))


if __name__ == "__main__":
    unittest.main()
