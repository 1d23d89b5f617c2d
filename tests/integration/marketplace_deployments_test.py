#!/usr/bin/env python3
"""One ride, from its hold to its chargeback, gives the same amounts with an archive, at any node, after a restore and through the C++ SDK."""
import hashlib
import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
from unittest import mock

from backups import Backup
from business import NOT_OVERDRAWN
from cluster import KEY, Cluster, program, until
import export_files
from archive_setup import archive_config, keep_local
from settlements_test import ALREADY, RESERVE, Seller, now, payout
from shares_test import EXCEEDS, by_name, leg, ride

WALLETS = {"match": "user:*", "type": "liability", "require": {"asset": "USD/2", "normal_side": "credit", "limit": NOT_OVERDRAWN}}
TYPES = {"world": "asset", "alice": "liability", "shop": "liability", "promo": "liability", "via": "liability", "tax": "liability",
         "booking": "revenue", "fees": "revenue", "retained": "equity"}
CLASSES = [*({"match": account, "type": kind} for account, kind in TYPES.items()), WALLETS,
           {"match": "goodwill", "type": "expense", "pays_refunds": True}]
CHART = {"year_starts": "04-06", "closing_code": "closing", "classes": CLASSES}
PLACEMENTS = ("spread", "together")
NOT_MET = (422, "class_requirement_not_met")
AWAY = (503, "archive_unavailable")
WAITS = (409, "approval_needed")


class Marketplace(Seller):
    """The steps of the ride. Each needs those before it."""
    @classmethod
    def setUpClass(cls):
        cls.numbers = itertools.count()

    def start(self, names=("dc1",), nodes_per_dc=1, **config):
        self.cluster = self.enterContext(Cluster(names=names, shards=4, nodes_per_dc=nodes_per_dc, spread=True, extra_config=config))
        self.cluster.start()
        self.cluster.wait_ready()
        self.turns = itertools.cycle(self.cluster.names)

    def open_ledger(self, placement, **fields):
        self.begin(placement=placement, **fields)
        self.ask(200, "PUT", "/chart", CHART)
        for account in ("via", "tax", "booking", "fees"):
            self.open(account)
        self.open("promo", overdraft="300")
        self.open("goodwill", limit="none")
        self.open("retained", limit="none")
        self.pay("old-fee", 70, "world", "fees", effective_date="2021-04-05")
        self.pay("close", 70, "fees", "retained", code="closing", effective_date="2021-04-05")
        self.hold_ride([{"account": "promo", "overdraft": True}, {"account": "alice", "unlimited": True}] if placement == "together" else "alice")
        return self.ledger

    def hold_ride(self, payer):
        legs = [*ride(payer=payer), leg("tip", "alice", "shop", 0)]
        self.ask(201, "POST", "/transactions", {"id": "ride", "pending": True, "transfers": [{**one, "code": one["name"]} for one in legs]})
        self.act("ride", "capture", "too-short", EXCEEDS, amount="271")
        self.moves(self.act("ride", "capture", "first", amount="1000", final=False), charge=1000, tax=82, booking=250, fee=167, driver=501)
        self.moves(self.act("ride", "adjust", "longer", amount="3900"), charge=3900, tax=317, fee=896, driver=2687)
        self.annotate("open", 1)

    def finish_ride(self):
        self.moves(self.act("ride", "capture", "second", amount="1450"), charge=1450, tax=118, fee=333, driver=999)
        refund = self.act("ride", "refund", "half", amount="1100", keep=["booking"])
        self.moves(refund, charge=1100, tax=100, fee=250, driver=750)
        self.pays(self.settle("w1", refund["committed_at"], reserve=RESERVE, code="payout"), 600, credits=1500, debits=750, reserved=150)
        self.settle("other-run", refund["committed_at"], ALREADY)
        self.act("w1", "void", "w1-rejected")
        self.pays(self.settle("w2", now(), reserve=RESERVE, code="payout"), 600, brought_forward=750, reserved=150)
        self.act("w2", "capture", "w2-paid")

    def dispute_ride(self):
        refund = self.act("ride", "refund", "ticket", rest=True, keep=["booking"], paid_by={"driver": "goodwill"})
        self.moves(refund, charge=1100, tax=100, fee=250, driver=750)
        self.assertEqual([self.balance(account) for account in ("shop", "goodwill", "booking")], [150, -750, 250])
        self.act("w2", "refund", "w2-returned")
        # The booking fee of 250 is still refundable. The rest is the whole fare once more.
        chargeback = self.act("ride", "refund", "chargeback", amount="2700", force=True, over_refund=True, code="chargeback")
        self.moves(chargeback, charge=2700, tax=200, booking=500, fee=500, driver=1500)
        self.has(self.pays(self.settle("w3", now()), 0, brought_forward=750, debits=1500, carried_forward=-750),
                 failed=[{"id": "w2", "amount": "600"}])
        self.annotate("lost", 2)
        self.assertEqual([[line["amount"] for line in self.walk(f"/accounts/shop/postings?settlement={week}")] for week in ("w2", "w3")],
                         [[], ["1500"]])
        self.assertEqual(sum(int(line["amount"]) for line in self.walk("/accounts/shop/postings") if line.get("settlement") == "w1"), 1500 + 750)
        self.check_results()

    def check_results(self):
        order = self.get("/transactions/ride?with_annotations=true")
        self.has(order["totals"][0], held="0", captured="2450", refunded="4900", refundable="0")
        self.assertEqual((order["annotations"], self.ids("/transactions?annotations.case=lost"), self.ids("/transactions?annotations.case=open")),
                         ({"case": "lost"}, ["ride"], []))
        self.assertEqual([self.balance(account) for account in ("via", "tax", "booking", "fees", "shop", "goodwill")],
                         [0, -200, -250, -500, -750, -750])
        self.assertEqual(self.balance("alice") + self.balance("promo"), 100000 + 2450)
        self.assertEqual({row["code"]: row["net"] for row in self.get("/accounts/shop/totals")["data"]},
                         {"chargeback": "-1500", "driver": "750", "payout": "0"})
        self.has(self.get("/reports/income-statement?from_date=2020-04-06&until_date=2021-04-05&in=EUR/2&rate=USD/2:2")["data"][0], net_income="140")

    def moves(self, transaction, **amounts):
        self.assertEqual({name: amount for name, amount in by_name(transaction).items() if amount}, amounts)

    def annotate(self, case, version):
        self.has(self.ask(200, "PATCH", "/transactions/ride/annotations", {"annotations": {"case": case}}), version=version)

    def check_requirements(self):
        """The accounts are on several shards if the ledger is spread."""
        wrong = [{"id": f"user:{n}", "asset": "USD/2"} for n in range(8)]
        for path, body in itertools.product(("/accounts", "/accounts?dry_run=true"), wrong):
            self.assertIn(f"user:* requires limit {NOT_OVERDRAWN} (not none)", self.ask(NOT_MET, "POST", path, body)["detail"])
        items = self.ask(200, "POST", "/accounts/batch", {"accounts": [*wrong, {"id": "user:8", **WALLETS["require"]}]})["data"]
        self.assertEqual([item.get("code", item["status"]) for item in items], [NOT_MET[1]] * 8 + ["opened"])
        self.assertEqual([item for item in items[:8] if "user:* requires limit" not in item["detail"]], [])
        self.assertEqual(self.ids("/accounts?prefix=user:"), ["user:8"])

    def play(self, placement, **fields):
        self.open_ledger(placement, **fields)
        self.finish_ride()
        self.dispute_ride()
        self.check_requirements()


class Nodes(Marketplace):
    def test_a_node_that_does_not_host_the_shard_gives_the_same_results(self):
        self.start(("dc1", "dc2", "dc3"), nodes_per_dc=2)
        hosted = {name: {shard["shard"] for shard in self.cluster.call(name, "GET", "/v1/cluster/status")[1]["shards"] if shard["hosted"]}
                  for name in self.cluster.names}
        strangers = [name for name, shards in hosted.items() if 1 not in shards]
        self.assertEqual(len(strangers), 3, hosted)
        self.turns = itertools.cycle(strangers)
        self.play("together", shard=1)
        self.ask(200, "PUT", "/chart", CHART | {"strict": True})
        self.ask((422, "account_without_class"), "POST", "/accounts", {"id": "stray", "asset": "USD/2"})
        self.turns = itertools.cycle(self.cluster.names)
        self.play("spread")
        self.audit()


class Archive(Marketplace):
    def archive_all(self, away=False):
        """The restart empties the nodes' caches."""
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        for name in self.cluster.names:
            self.cluster.kill(name)
        if away:
            (self.folder / "archive").rename(self.folder / "away")
        self.cluster.start()
        self.cluster.wait_ready()

    def earn_three_times(self):
        """Returns the cut-offs after the first and the second line."""
        for account in ("host", "quiet"):
            self.open(account)
        first = self.earn("a", 1000, "host")
        self.settle("h1", first, account="host", reserve=RESERVE)
        second = self.earn("b", 500, "host")
        self.earn("c", 70, "host")
        self.earn("d", 300, "quiet")
        return first, second

    def check_without_the_store(self, first, second):
        before = self.walk("/accounts")
        for method, path, body in (
                ("POST", "/transfers", payout("h2", second, "host")), ("POST", "/transfers?dry_run=true", payout("h2", second, "host")),
                ("POST", "/transfers/batch", {"transfers": [payout("h2", second, "host")]}),
                ("POST", "/transfers", payout("h1", first, "host", reserve=RESERVE)),  # Its figures are in the archived body.
                ("POST", "/transfers?dry_run=true", payout("h1", first, "host", reserve=RESERVE)),
                ("POST", "/transactions/h1/void", {"id": "h1-rejected"}), ("GET", "/accounts/host/postings?settlement=h1", None),
                ("POST", "/transactions/ride/capture", {"id": "second", "amount": "1450"}),
                ("POST", "/transactions/ride/refund", {"id": "ticket", "keep": ["booking"], "paid_by": {"driver": "goodwill"}})):
            for _ in self.cluster.names:
                with self.subTest(path, body=body):
                    self.assertIn(str(self.folder), self.ask(AWAY, method, path, body)["detail"])
        self.ask(404, "GET", "/transfers/h2")
        self.assertEqual(self.walk("/accounts"), before)
        # A batch shows no figures, and a cut-off after the last line needs only the account's totals.
        run = [payout("h1", first, "host", reserve=RESERVE), payout("q1", now(), "quiet", reserve=RESERVE)]
        items = self.ask(200, "POST", "/transfers/batch", {"transfers": run})["data"]
        self.assertEqual([(item["status"], item.get("amount")) for item in items], [("pending", "900"), ("pending", "270")])

    def test_archived_orders_go_on_and_nothing_wrong_is_paid_while_the_store_is_away(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.start(nodes_per_dc=2, **archive_config(str(self.folder), delay_ms_for_tests=200))
        cuts = {self.open_ledger(placement): self.earn_three_times() for placement in PLACEMENTS}
        keep_local(self.cluster, 0)
        self.archive_all(away=True)
        for self.ledger, (first, second) in cuts.items():
            self.check_without_the_store(first, second)
        (self.folder / "away").rename(self.folder / "archive")
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        for self.ledger, (first, second) in cuts.items():
            self.pays(self.settle("h1", first, 200, account="host", reserve=RESERVE), 900, credits=1000, reserved=100)
            self.has(self.pays(self.settle("h2", second, account="host"), 600, brought_forward=100, credits=500), previous="h1", failed=[])
            self.finish_ride()
        self.archive_all()
        for self.ledger in cuts:
            self.dispute_ride()
        self.audit()


class Restore(Marketplace):
    def test_a_resend_repeats_the_ride_and_each_version_of_the_chart(self):
        self.start()
        self.cluster.open_account("before")

        def time_of_all_shards():
            return self.cluster.call("dc1", "GET", "/v1/ledgers/main/trial-balance")[1]["at"]
        point, charts = time_of_all_shards(), {}
        # The last version of a chart only lacks a field.
        for placement, dropped in zip(PLACEMENTS, ("year_starts", None)):
            self.play(placement)
            self.ask(200, "PUT", "/chart", {name: value for name, value in CHART.items() if name != dropped})
            charts[self.ledger] = self.chart()
        time_of_all_shards()
        backup = Backup(self, self.cluster)
        backup.copy()
        self.cluster.kill("dc1")
        self.cluster = backup.restored("--at", point, names=("dc1",))
        ids = pathlib.Path(self.cluster.folder, "later.csv")
        for self.ledger, chart in charts.items():
            ids.write_text(backup.read("--ledger", self.ledger, "--format", "csv", "--after", point), encoding="utf-8")
            first, again = (json.loads(self.ctl(f"backup resend --json --ids {ids} {' '.join(backup.source)}")) for _ in range(2))
            self.assertEqual((first["refused"], again["refused"], again["posted"], again.get("changes", 0)), ([], [], 0, 0))
            self.assertEqual(self.chart(), chart)
            self.check_results()
            self.assertEqual([self.get(f"/transfers/{week}")["amount"] for week in ("w1", "w2", "w3")], ["600", "600", "0"])
            self.settle("late-run", self.get("/transfers/w3")["until"], ALREADY)
            self.pays(self.settle("w4", now()), 0, credits=1500, debits=2250, carried_forward=-750)
        self.audit()

    def chart(self):
        chart = self.get("/chart")
        return {name: chart.get(name) for name in CHART}


class Sdk(Marketplace):
    def send(self, _node, method, path, body=None):
        """Takes the place of `Cluster.call`."""
        settings = {"PAXLEDGER_ENDPOINTS": f"https://127.0.0.1:{self.cluster.https['dc1']}", "PAXLEDGER_CA": self.cluster.ca,
                    "PAXLEDGER_API_KEY": KEY}
        done = subprocess.run([program("client_driver"), "send", method, path, "" if body is None else json.dumps(body)], env=os.environ | settings,
                              capture_output=True, encoding="utf-8", timeout=60, check=True)
        outcome, status, text = done.stdout.split(" ", 2)
        self.assertEqual(outcome, {"200": "done", "201": "done", "422": "declined"}.get(status, "rejected"), done.stdout)
        return int(status), json.loads(text)

    def test_the_cpp_sdk_sends_every_request_of_the_ride(self):
        self.start()
        with mock.patch.object(self.cluster, "call", self.send):
            self.play("together")


class Oversight(Marketplace):
    def approve(self, problem, amounts):
        url = problem["approval"]["url"]
        self.assertEqual([one["amount"] for one in self.cluster.call("dc1", "GET", url)[1].get("amounts", ())], amounts)
        status, decided = self.cluster.call("dc1", "POST", url + "/approve", {"digest": problem["approval"]["digest"]},
                                            headers={"Authorization": "Bearer checker"})
        self.assertEqual((status, decided["status"]), (200, "done"), decided)

    def test_approvals_events_and_the_warehouse_have_chargebacks_and_payouts(self):
        self.start(api_keys=[{"name": "checker", "sha256": hashlib.sha256(b"checker").hexdigest(), "scopes": ["approvals:write"]}])
        self.play("together")
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "500"}, "chart": True})
        chart = CHART | {"year_starts": "07-01"}
        self.approve(self.ask(WAITS, "PUT", "/chart", chart), [])
        self.has(self.get("/chart"), year_starts="07-01", closing_code="closing")
        self.has({one["match"]: one.get("require") or one.get("pays_refunds") for one in self.get("/chart")["classes"]},
                 **{"user:*": WALLETS["require"], "goodwill": True})
        self.pays(self.settle("w4", self.earn("a", 1750)), 1000, brought_forward=-750, credits=1750)
        self.approve(self.act("w4", "capture", "w4-paid", WAITS, force=True), ["1000"])
        self.approve(self.act("ride", "refund", "again", WAITS, amount="2450", force=True, over_refund=True), ["2450"])
        self.pays(self.settle("w5", now()), 0, debits=1500, carried_forward=-1500)

        def events():
            found = {event["transaction"]["id"]: event["transaction"]["transfers"] for event in self.get("/events?start=oldest&limit=100")["data"]}
            return "w5" in found and found
        in_events = until(events, 10, "the feed has the last settlement")
        folder = pathlib.Path(self.cluster.folder, "export")
        self.ctl(f"export run --to {folder} --once")
        in_rows = {}
        for row in export_files.rows(folder, "transfers"):
            in_rows.setdefault(row["transaction_id"], []).append(row["options"] or {})
        for shown in (in_events, in_rows):
            self.assertEqual({name for name, transfers in shown.items() if all(one.get("over_refund") for one in transfers)}, {"chargeback", "again"})
            self.assertEqual({name: transfers[0]["of_settlement"] for name, transfers in shown.items() if "of_settlement" in transfers[0]},
                             {"w1-rejected": "w1", "w2-paid": "w2", "w2-returned": "w2", "w4-paid": "w4"})
        self.audit()


if __name__ == "__main__":
    unittest.main()
