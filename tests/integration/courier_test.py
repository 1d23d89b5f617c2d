#!/usr/bin/env python3
"""Payments between two clusters: the fault in the procedure of ADR 0026, and the example courier that follows ADR 0067.

usage: courier_test.py [Class.test...], as unittest
"""
import contextlib
import os
import signal
import unittest

from backups import Backup
from cluster import Cluster, until
from courier_route import NAME, Pause, PausingProxy, Route, result_of

MAIN, TRANSIT = "/v1/ledgers/main", "/v1/ledgers/transit"
AGREE = (0, "differences: 0")


class TwoClusters(unittest.TestCase):
    """Alice has 1000 in the source, and Bob has nothing in the destination."""

    def setUp(self):
        self.source, self.destination = (self.enterContext(Cluster(names=("dc1",), shards=2)) for _ in range(2))
        for cluster in (self.source, self.destination):
            cluster.start()
        for cluster in (self.source, self.destination):
            cluster.wait_ready()
        self.source.open_account("bank")
        self.source.open_account("alice", limit="debits_must_not_exceed_credits")
        self.destination.open_account("bob")
        self.transfer(self.source, "deposit", "bank", "alice", 1000)
        self.assertEqual(Route(self.source, self.destination).run("setup"), (0, ""))
        # The permissions that the guide names.
        self.keys = {"source": self.key(self.source, "courier", "reader,payer,transfers:correct", "main,transit"),
                     "destination": self.key(self.destination, "courier", "reader,payer", "main")}

    def key(self, cluster, name, scopes, ledgers):
        path = os.path.join(cluster.folder, f"{name}.key")
        cluster.ledgerctl("keys", "create", name, "--scopes", scopes, "--ledgers", ledgers, "--key-file", path)
        until(lambda: cluster.call("dc1", "GET", "/v1/access/self", headers=self.headers(path))[0] == 200, 30, "the key is accepted")
        return path

    def headers(self, key_file):
        with open(key_file, encoding="utf-8") as file:
            return {"Authorization": f"Bearer {file.read().strip()}"}

    def call(self, cluster, method, path, body=None, expected=(200, 201), key_file=None):
        status, response = cluster.call("dc1", method, path, body, headers=self.headers(key_file or cluster.key_file))
        self.assertIn(status, expected, response)
        return response

    def transfer(self, cluster, transfer_id, debit, credit, amount, **fields):
        self.call(cluster, "POST", f"{MAIN}/transfers",
                  {"id": transfer_id, "debit_account": debit, "credit_account": credit, "amount": str(amount), **fields})

    def change(self, cluster, account, **fields):
        self.call(cluster, "PATCH", f"{MAIN}/accounts/{account}", fields)

    def balances(self):
        return self.source.balance("dc1", "alice"), self.destination.balance("dc1", "bob")

    def route(self, **changes):
        return Route(self.source, self.destination, **{side: {"api_key_file": key, **changes.get(side, {})} for side, key in self.keys.items()})

    def courier(self, *words):
        return self.route().run(*words)

    def assert_unfinished(self, result, reason):
        self.assertEqual(result[0], 1, result)
        self.assertRegex(result[1], f"unfinished: .*{reason}")

    def assert_ends(self, outcome, balances):
        self.assertEqual(self.courier("run"), (0, f"{NAME}:p {outcome}"))
        self.assertEqual(self.balances(), balances)
        self.assertEqual(self.courier("reconcile"), AGREE)

    @contextlib.contextmanager
    def paused(self, step, booked=False, amount=700):
        """Stops the payment `p` at a step. Yields a function that resumes it and returns its result. Without that, its request is lost."""
        pause = Pause("p", step, booked)
        with PausingProxy(self.source, [pause]) as source, PausingProxy(self.destination, [pause]) as destination:
            with self.route(source=source.side, destination=destination.side).start("pay", "p", "alice", "bob", amount) as process:
                until(pause.reached.is_set, 60, f"the courier has reached the step {step}")
                process.send_signal(signal.SIGSTOP)

                def resume():
                    pause.released.set()
                    process.send_signal(signal.SIGCONT)
                    return result_of(process)
                yield resume

    def kill_at(self, step, **how):
        with self.paused(step, **how):
            pass


class FrozenPayer(TwoClusters):
    def test_the_old_procedure_leaves_the_money_on_both_sides(self):
        self.transfer(self.source, "p", "alice", f"{NAME}:due-to", 700, pending=True)
        self.transfer(self.destination, "p", f"{NAME}:due-from", "bob", 700)
        self.change(self.source, "alice", frozen="both")
        self.assertEqual(self.call(self.source, "POST", f"{MAIN}/transfers/p/capture", {"id": "capture"}, [422])["code"], "account_frozen")
        self.call(self.source, "POST", f"{MAIN}/transfers/p/void", {"id": "void"})
        self.assertEqual(self.balances(), (1000, 700))

    def test_the_new_procedure_finishes_and_other_keys_cannot_undo_it(self):
        application = self.key(self.source, "application", "reader,payer,corrector", "main")
        with self.paused("capture") as resume:
            self.change(self.source, "alice", frozen="both")
            for ledger in (MAIN, TRANSIT):
                for request in ("p~1/void", "p~0/refund"):
                    self.call(self.source, "POST", f"{ledger}/transfers/{NAME}:{request}", {"id": "undo"}, [404], application)
            self.assertEqual(resume(), (0, f"{NAME}:p delivered"))
        self.assertEqual(self.balances(), (300, 700))
        self.assertEqual(self.courier("pay", "q", "alice", "bob", 1), (3, f"{NAME}:q declined: account_frozen"))


class Delivery(TwoClusters):
    def test_a_late_courier_cannot_deliver_what_another_has_returned(self):
        with self.paused("deliver") as resume:
            self.change(self.destination, "bob", status="closed")
            self.assert_ends("returned", (1000, 0))
            self.change(self.destination, "bob", status="open")
            self.assertEqual(resume(), (3, f"{NAME}:p returned"))
        self.assertEqual(self.balances(), (1000, 0))

    def test_only_a_stored_decline_or_cancellation_returns_the_money(self):
        self.kill_at("deliver")
        self.destination.ledgerctl("ledger", "create", "other")
        reader = self.key(self.destination, "reader", "reader", "main")
        self.assert_unfinished(self.route(destination={"api_key_file": reader}).run("run"), "forbidden")
        self.assert_unfinished(self.route(destination={"ledger": "other", "api_key_file": self.destination.key_file}).run("run"), "account_not_found")
        self.assertEqual(self.balances(), (300, 0))
        self.call(self.destination, "POST", f"{MAIN}/transfers/{NAME}:p/cancel", {})
        self.assert_ends("returned", (1000, 0))

    def test_a_declined_capture_is_tried_again(self):
        with self.paused("capture") as resume:
            self.change(self.source, f"{NAME}:due-to", frozen="both")
            self.assert_unfinished(resume(), "account_frozen")
        self.change(self.source, f"{NAME}:due-to", frozen="none")
        self.assert_ends("delivered", (300, 700))

    def test_an_expired_hold_does_not_give_the_payer_the_money(self):
        self.kill_at("capture")
        hold = f"{TRANSIT}/transfers/{NAME}:p~1"
        self.call(self.source, "POST", f"{hold}/adjust", {"id": "adjust", "timeout_seconds": 1})
        until(lambda: self.call(self.source, "GET", hold)["status"] == "expired", 30, "the hold has expired")
        self.assert_unfinished(self.courier("pay", "p", "alice", "bob", 700), "its hold is expired")
        self.assertEqual(self.balances(), (300, 700))
        self.assertEqual(self.courier("reconcile", "--repair"), (1, f"{NAME}:p charged 700, held 0, captured 0, delivered 700\ndifferences: 1"))
        self.transfer(self.source, "correction", NAME, f"{NAME}:due-to", 700, debit_ledger="transit", reference=f"{NAME}:p")
        self.assertEqual(self.courier("reconcile"), AGREE)

    def test_bad_input_charges_nothing(self):
        for words in (("p" * 65, "alice", "bob", 1), ("p", "alice", "bob smith", 1), ("p", "alice", "bob", 0)):
            self.assertEqual(self.courier("pay", *words)[0], 2, words)
        self.assertEqual(self.balances(), (1000, 0))


class Refund(TwoClusters):
    def setUp(self):
        super().setUp()
        self.change(self.destination, "bob", frozen="both")

    def test_it_waits_for_a_closed_payer_without_using_more_ids(self):
        with self.paused("refund", amount=1000) as resume:
            self.change(self.source, "alice", status="closed")
            self.assert_unfinished(resume(), "account_closed")
        self.assert_unfinished(self.courier("run"), "account_closed")
        self.change(self.source, "alice", status="open")
        self.assert_ends("returned", (1000, 0))
        self.assertEqual(self.call(self.source, "GET", f"{TRANSIT}/transfers/{NAME}:p~0")["reversed_by"], f"refund.2.{NAME}:p")

    def test_two_couriers_refund_once(self):
        with self.paused("refund") as resume:
            self.assert_ends("returned", (1000, 0))
            self.assertEqual(resume(), (3, f"{NAME}:p returned"))
        self.assertEqual(self.balances(), (1000, 0))

    def test_it_asks_for_one_approval_and_waits(self):
        checker = self.key(self.source, "checker", "approvals:write", "main")
        self.source.ledgerctl("approval", "rules", "USD/2=5.00", "--ledger", "main")
        self.assert_unfinished(self.courier("pay", "p", "alice", "bob", 700), "approval_needed")
        self.assert_unfinished(self.courier("run"), "approval_needed")
        self.assertEqual(self.balances(), (300, 0))
        [approval] = self.call(self.source, "GET", f"{MAIN}/approvals", key_file=checker)["data"]
        self.call(self.source, "POST", f"{MAIN}/approvals/{approval['id']}/approve", {"digest": approval["digest"]}, key_file=checker)
        until(lambda: self.balances() == (1000, 0), 30, "the approved refund is booked")
        self.assert_ends("returned", (1000, 0))


class Restore(TwoClusters):
    def backup(self, cluster):
        backup = Backup(self, cluster)
        backup.copy()
        return backup

    def test_a_lost_charge_is_repeated_unless_the_payer_has_spent_the_money(self):
        backup = self.backup(self.source)
        for payment, amount in (("p", 100), ("q", 700)):
            self.assertEqual(self.courier("pay", payment, "alice", "bob", amount)[0], 0)
        self.source = backup.restored(names=("dc1",))
        self.transfer(self.source, "spent", "alice", "bank", 500)
        lost = f"{NAME}:q charged 0, held 0, captured 0, delivered 700"
        self.assertEqual(self.courier("reconcile"), (1, f"{NAME}:p charged 0, held 0, captured 0, delivered 100\n{lost}\ndifferences: 2"))
        code, output = self.courier("reconcile", "--repair")
        self.assertEqual(code, 1)
        self.assertRegex(output, f"^{NAME}:q not repaired: 422 insufficient_funds.*\n{lost}\ndifferences: 1$")
        self.assertEqual(self.courier("run"), (0, f"{NAME}:p delivered"))
        self.assertEqual(self.balances(), (400, 800))

    def test_a_lost_delivery_is_repeated_but_a_refunded_payment_is_not_delivered(self):
        backup = self.backup(self.destination)
        self.assertEqual(self.courier("pay", "q", "alice", "bob", 100)[0], 0)
        self.change(self.destination, "bob", frozen="both")
        self.kill_at("void")
        self.destination = backup.restored(names=("dc1",))
        self.assertEqual(self.courier("reconcile"), (1, f"{NAME}:q charged 100, held 0, captured 100, delivered 0\ndifferences: 1"))
        self.assertEqual(self.courier("reconcile", "--repair"), AGREE)
        self.assert_ends("returned", (900, 100))


if __name__ == "__main__":
    unittest.main()
