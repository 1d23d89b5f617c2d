#!/usr/bin/env python3
"""Proves that the model test can fail: it detects wrong responses in every view, and it finds and shrinks a wrong rule."""
import dataclasses
import datetime
import json
import re
import unittest
from unittest import mock

from harness import runner
from harness.client import Client
from harness.deployment import Options, deploy
from harness.history import QUARTER_HOUR
from harness.receiver import Receiver
from harness.shrinker import shrink
from harness.warehouse import Warehouse
from patterns import differences
from protocol import CHECK, COMBINED, Request, format_time, parse_time
from reference import rules
from reference.business_days import Calendar
from reference.events import Selection, events
from views.audit import audit_differences
from views.catalog import VIEWS

HISTORY = [Request.parse(line) for line in """\
POST / {"id": "one{run}", "search": {"metadata": ["order"], "amount": true}}
POST /one{run}/webhooks {"id": "hook", "url": "{receiver}"}
POST /one{run}/accounts {"id": "a", "asset": "USD/2", "subject": "7", "personal": {"name": "N"}}
POST /one{run}/accounts {"id": "b", "asset": "USD/2", "metadata": {"order": "x"}}
POST /one{run}/transfers {"id": "early", "debit_account": "a", "credit_account": "b", "amount": "4711", "effective_date": "2024-05-06"}
POST /one{run}/transfers {"id": "hold", "debit_account": "a", "credit_account": "b", "amount": "4711", "pending": true}
POST /one{run}/transfers {"debit_account": "b", "credit_account": "a", "amount": "9"} => id1
PATCH /one{run}/transactions/early/annotations {"annotations": {"case": "open"}}
PUT /one{run}/chart {"classes": [{"match": "a", "type": "asset", "clears_within_hours": 0}, {"match": "b", "type": "revenue"}]}
POST /one{run}/periods {"through": "2024-05-31"}""".splitlines()]

# For each view: the request whose response is changed, and how.
WRONG_RESPONSES = {
    "accounts": ("GET .*/accounts/a($|[?])", '"available":"-9413"', '"available":"-4702"'),
    "holds": ("GET .*/holds", '"remaining_amount":"4711"', '"remaining_amount":"4710"'),
    "personal": ("GET .*/personal", '"forgotten":false', '"forgotten":true'),
    "transfers": ("GET .*/transfers/hold", '"status":"pending"', '"status":"posted"'),
    "statements": ("GET .*/postings.*from_date", '"date":"2024-05-06"', '"date":"2024-05-07"'),
    "balances": ("GET .*/balance", '_posted":"', '_posted":"1'),
    "trial-balance": ("GET .*/trial-balance$", '"accounts":2', '"accounts":3'),
    "periods": ("GET .*/report", '"opening":"0"', '"opening":"1"'),
    "chart": ("GET .*/chart$", '"type":"revenue"', '"type":"equity"'),
    "sums": ("GET .*/balances[?]group_by=class", '"credits_pending":"4711"', '"credits_pending":"0"'),
    "reports": ("GET .*/balance-sheet$", '"retained_earnings":"4702"', '"retained_earnings":"4711"'),
    "totals": ("GET .*/totals", '"net":"', '"net":"1'),
    "uncleared": ("GET .*/uncleared-accounts", '"balance":"4702"', '"balance":"-4702"'),
    "lists": ("GET .*/transfers[?]amount=4711", '"id":"early"', '"id":"other"'),
    "account-search": ("GET .*/accounts[?]metadata", '"id":"b"', '"id":"a"'),
    "annotations": ("GET .*[?]annotations", '"case":"open"', '"case":"closed"'),
    "reconciliation": ("GET .*/reconciliations/", '"missing_here":0', '"missing_here":1'),
    "exports": ("GET .*/export", "-47.11", "-47.12"),
    "events": ("GET .*/events", '"type":"hold"', '"type":"payment"'),
    "status": ("GET [?]limit", '"status":"active"', '"status":"deleted"'),
    "replays": ("POST .*/transfers$", '"amount":"4711"', '"amount":"4712"'),
    "cursors": ("GET .*[?]cursor", '"code":"cursor_expired"', '"code":"not_found"'),
}

ORDER = [Request("POST", path, body) for path, body in (
    ("", {"id": "one{run}"}),
    ("/one{run}/accounts/batch", {"accounts": [{"id": name, "asset": "USD/2"} for name in ("bank", "promo", "cash", "shop")]}),
    *(("/one{run}/transfers", {"id": name, "debit_account": "bank", "credit_account": name, "amount": "900"}) for name in ("promo", "cash")),
    ("/one{run}/transactions", {"id": "order", "pending": True, "transfers": [
        {"sources": [{"account": "promo", "max": "120"}, {"account": "cash"}], "credit_account": "shop", "amount": "100"},
        {"debit_account": "shop", "credit_account": "bank", "amount": "10"}]}),
    ("/one{run}/transactions/order/adjust", {"id": "more", "amount": "300"}),
    ("/one{run}/transactions/order/post", {"id": "paid", "amount": "200"}))] + [Request(CHECK, "transfers")]

# For each member of an order: the request whose response is changed, and how.
WRONG_ORDERS = [
    ("transfers.amount", "POST .*/adjust", '"amount":"30"', '"amount":"31"'),
    ("transfers.amount", "POST .*/post", '"amount":"20"', '"amount":"23"'),
    ("transfers.debit_account", "POST .*/adjust", '"debit_account":"cash"', '"debit_account":"promo"'),
    ("type", "POST .*/post", '"type":"capture"', '"type":"void"'),
    ("author.caller", "POST .*/post", '"caller":"test"', '"caller":"other"'),
    ("transfers.captured", "GET .*/transactions/order", '"captured":"80"', '"captured":"0"'),
]


RIDE = ORDER[:4] + [Request("PUT", "/one{run}/chart", {"classes": [{"match": "promo", "type": "expense", "pays_refunds": True}]})]
RIDE += [Request("POST", f"/one{{run}}/{path}", body) for path, body in (
    ("transactions", {"id": "ride", "pending": True, "transfers": [
        {"name": "charge", "debit_account": "cash", "credit_account": "shop", "amount": "400"},
        {"name": "fee", "debit_account": "shop", "credit_account": "bank", "share": {"of": "charge", "rate": "1/10", "fixed": "25"}}]}),
    ("transactions/ride/post", {"id": "paid", "amount": "200"}),
    ("transfers", {"id": "payout", "debit_account": "shop", "credit_account": "bank", "amount": "999", "amount_mode": "settle",
                   "until": "{at paid}", "reserve": {"rate": "1/10", "days": 30}}),
    ("transactions/ride/reverse", {"id": "back", "amount": "50", "keep": ["fee"], "paid_by": {"charge": "promo"}}))] + [Request(CHECK, "statements")]

WRONG_RIDES = [
    ("transfers.amount", "POST .*/post", '"amount":"45"', '"amount":"32"'),  # The fixed fee was scaled.
    ("transfers.name", "POST .*/post", '"name":"fee"', '"name":"tax"'),
    ("amount", "POST .*/transfers$", '"amount":"135"', '"amount":"155"'),
    ("settlement.reserved", "POST .*/transfers$", '"reserved":"20"', '"reserved":"0"'),
    ("transfers.debit_account", "POST .*/reverse", '"debit_account":"promo"', '"debit_account":"shop"'),
    ("data.settlement", "GET .*/postings", '"settlement":"payout"', '"settlement":"other"'),
]


def with_wrong_response(request_pattern, right, wrong, replayed=True):
    send = Client.send

    def altered(client, method, path, body=""):
        response = send(client, method, path, body)
        if not re.match(request_pattern, f"{method} {path}") or (method == "POST" and response.replayed != replayed):
            return response
        text = response.text.replace(right, wrong)
        return dataclasses.replace(response, text=text, body=json.loads(text) if response.body else {})

    return mock.patch.object(Client, "send", altered)


class Detection(unittest.TestCase):
    def test_each_view_detects_a_wrong_response(self):
        self.assertEqual({*WRONG_RESPONSES, "webhooks", "warehouse"}, set(VIEWS), "a new view needs a wrong response here")
        deliveries = Receiver.deliveries
        faults = {view: with_wrong_response(*fault) for view, fault in WRONG_RESPONSES.items()}
        faults["webhooks"] = mock.patch.object(Receiver, "deliveries", lambda *arguments: [
            dataclasses.replace(delivery, body=delivery.body.replace(b'"4711"', b'"4712"')) for delivery in deliveries(*arguments)])
        export = Warehouse.export
        faults["warehouse"] = mock.patch.object(Warehouse, "export", lambda *arguments: json.loads(
            json.dumps(export(*arguments)).replace('"balance": "4702"', '"balance": "4711"')))
        with deploy(Options()) as deployment:
            for view, fault in faults.items():
                with self.subTest(view):
                    steps = HISTORY + [Request(CHECK, view)]
                    self.assertEqual(runner.replay(deployment, 0, steps).differences, [])
                    with fault:
                        self.assertEqual({difference.view for difference in runner.replay(deployment, 0, steps).differences}, {view})

    def test_a_wrong_order_is_detected(self):
        with deploy(Options()) as deployment:
            for steps, faults in (ORDER, WRONG_ORDERS), (RIDE, WRONG_RIDES):
                self.assertEqual(runner.replay(deployment, 0, steps).differences, [])
                for member, *fault in faults:
                    with self.subTest(fault), with_wrong_response(*fault, replayed=False):
                        self.assertIn(member, [found.kind.rpartition(": ")[2] for found in runner.replay(deployment, 0, steps).differences])

    def test_a_wrong_deletion_is_detected(self):
        steps = HISTORY[:6] + [Request("PUT", "/one{run}/status", {"status": "suspended"}), Request("DELETE", "/one{run}"),
                               Request("DELETE", "/one{run}?force=true"), Request(CHECK, "status"), Request(CHECK, "accounts")]
        faults = {"got 409 other": ("DELETE ", '"code":"ledger_status_conflict"', '"code":"other"'),
                  "erase_at": ("DELETE ", '"erase_at":"20', '"erase_at":"21'),
                  "got 410 other": ("GET .*/accounts/a$", '"code":"ledger_deleted"', '"code":"other"')}
        with deploy(Options()) as deployment:
            self.assertEqual(runner.replay(deployment, 0, steps).differences, [])
            for kind, fault in faults.items():
                with self.subTest(kind), with_wrong_response(*fault):
                    (difference,) = runner.replay(deployment, 0, steps).differences
                    self.assertIn(kind, difference.kind)

    def test_a_suspension_may_take_longer_than_the_patience(self):
        steps = [HISTORY[0], Request("PUT", "/one{run}/status", {"status": "suspended"})]
        send, late = Client.send, [{"status": "suspending", "waiting_for": ["dc2"]}] * 4

        def confirm_late(client, method, path, body=""):
            response = send(client, method, path, body)
            return dataclasses.replace(response, body=response.body | late.pop()) if late and path.endswith("/status") else response

        with deploy(Options(patience_seconds=0)) as deployment, mock.patch.object(Client, "send", confirm_late):
            self.assertEqual(runner.replay(deployment, 0, steps).differences, [])
        self.assertEqual(late, [])

    def test_a_wrong_part_of_a_combined_response_is_detected(self):
        parts = [HISTORY[4].body, {"id": "new", "debit_account": "a", "credit_account": "b", "amount": "5"}]
        steps = HISTORY[:5] + [Request(COMBINED, "/one{run}/transfers", {"parts": parts})]
        send = Client.send_combined
        faults = {
            "expected 200, got 201": lambda old, new: [new, old],
            "200: Idempotent-Replayed": lambda old, new: [dataclasses.replace(old, replayed=False), new],
            "201: amount": lambda old, new: [old, dataclasses.replace(new, body=new.body | {"amount": "6"})],
        }
        with deploy(Options()) as deployment:
            self.assertEqual(runner.replay(deployment, 0, steps).differences, [])
            for kind, fault in faults.items():
                with self.subTest(kind), mock.patch.object(Client, "send_combined", lambda *arguments, fault=fault: fault(*send(*arguments))):
                    (difference,) = runner.replay(deployment, 0, steps).differences
                    self.assertIn(kind, difference.kind)

    def test_a_wrong_sum_of_an_audit_is_detected(self):
        with deploy(Options()) as deployment:
            result = runner.replay(deployment, 0, HISTORY)
            report = deployment.audit()
        self.assertEqual(list(audit_differences(report, result.world, result.run)), [])
        report["assets"][0]["credits_posted"] = "4721"
        self.assertEqual(list(audit_differences(report, result.world, result.run)),
                         ["USD/2 of one{run}: credits_posted: expected '4720', got '4721'"])

    def test_a_new_webhook_may_only_get_a_low_balance_that_was_recorded_late(self):
        steps = HISTORY[:4] + [Request("PATCH", "/one{run}/accounts/a", {"low_balance": "0"}), HISTORY[4]]
        with deploy(Options()) as deployment:
            world = runner.replay(deployment, 0, steps).world
        (event,) = events(world, Selection("one{run}", ("balance_low",), after_step=world.step))
        self.assertFalse(event.certain)
        for delay, is_wrong in (-1, True), (0, True), (1, False):
            delivered = event.pattern | {"at": format_time(world.journal[-1].committed_at + delay)}
            self.assertEqual(any(differences(event.pattern, delivered, False)), is_wrong, delay)

    def test_only_a_scheduled_transfer_outdates_a_history(self):
        scheduled = {"id": "rent", "debit_account": "a", "credit_account": "b", "amount": "1",
                     "execute_on": str(datetime.date.today() + datetime.timedelta(days=3))}
        with deploy(Options()) as deployment:
            plain = runner.replay(deployment, 0, HISTORY[:5])
            waiting = runner.replay(deployment, 0, HISTORY[:5] + [Request("POST", "/one{run}/transfers", scheduled)])
        self.assertFalse(plain.is_outdated(plain.world.now + QUARTER_HOUR))
        self.assertFalse(waiting.is_outdated(waiting.world.now))
        self.assertTrue(waiting.is_outdated(waiting.world.now + QUARTER_HOUR))

    def test_a_wrong_rule_is_found_and_shrunk(self):
        room = rules.room

        def room_without_overdraft(settings, totals, side):
            return room(dataclasses.replace(settings, overdraft=0), totals, side)

        with mock.patch.object(rules, "room", room_without_overdraft):
            summary = runner.run_seeds(Options(), range(1, 25), jobs=12, keep_going=True)
            # The view of holds shows this fault too, but its shortest history also needs a hold.
            failures = [failure for kind, failure in summary.failures.items()
                        if kind.endswith("balances.overdraft_left") and not kind.startswith("holds:")]
            self.assertTrue(failures, list(summary.failures))
            with deploy(Options()) as deployment:
                shrunk = runner.shrink_failure(deployment, max(failures, key=lambda failure: len(failure.steps)), jobs=12)
                printed = runner.describe(shrunk, "run.py")
                steps = [Request.parse(line) for line in printed.splitlines() if not line.startswith("#")]
                self.assertIsNotNone(runner.replay(deployment, 0, steps).find(shrunk.difference.kind), printed)
        self.assertLessEqual(len(steps), 4, printed)
        self.assertIn('"overdraft"', printed.splitlines()[-1] + printed.splitlines()[-2])


class Parts(unittest.TestCase):
    def test_the_shrinker_keeps_only_the_steps_and_members_that_matter(self):
        steps = [Request("PATCH", f"/l/accounts/a{n}", {"frozen": "both", "low_balance": "1"}) for n in range(40)]

        def fails(candidate):
            return {"a3", "a29"} <= {step.parts[2] for step in candidate if "frozen" in step.body}

        self.assertEqual([str(step) for step in shrink(steps, fails, jobs=3)],
                         ['PATCH /l/accounts/a3 {"frozen": "both"}', 'PATCH /l/accounts/a29 {"frozen": "both"}'])

    def test_the_shrinker_keeps_the_legs_that_a_share_names(self):
        legs = [{"name": "fare", "debit_account": "a", "amount": "9"}, {"name": "tip", "debit_account": "a", "amount": "0"},
                {"name": "tax", "share": {"of": "fare", "fixed": "1"}},
                {"name": "vat", "share": {"of": "tax", "rate": "1/2"}}, {"name": "fee", "share": {"of": "fare", "less": ["tax"], "rate": "1/2"}}]

        def names_left(needed):
            def fails(steps):
                return any(leg["name"] == needed for step in steps for leg in step.body["transfers"])
            return [leg["name"] for leg in shrink([Request("POST", "/l/transactions", {"transfers": legs})], fails, jobs=1)[0].body["transfers"]]

        self.assertEqual(names_left("fee"), ["fare", "tax", "fee"])
        self.assertEqual(names_left("tip"), ["fare", "tip"])

    def test_closed_days_keep_their_bounds_under_a_new_calendar(self):
        day = datetime.date(2025, 3, 31)
        old = Calendar("America/New_York", "17:00")
        new = Calendar("Pacific/Pago_Pago", "04:00", closed=(day, old))
        self.assertEqual(format_time(new.end_of(day)), "2025-03-31T21:00:00.000000Z")
        self.assertEqual(new.day_of(parse_time("2025-03-31T20:59:59Z")), day)
        self.assertEqual(str(new.day_of(parse_time("2025-03-31T21:00:00Z"))), "2025-04-01")
        self.assertEqual(format_time(new.end_of(datetime.date(2025, 4, 1))), "2025-04-02T15:00:00.000000Z")


if __name__ == "__main__":
    unittest.main()
