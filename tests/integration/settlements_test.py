#!/usr/bin/env python3
"""Settlements on real servers. The shop is the seller, and the world is the bank that pays it."""
import concurrent.futures
import datetime
import hashlib
import itertools
import json
import pathlib
import tempfile
import unittest

from backups import Backup
from business import PAYING_KEY, Business
from cluster import Cluster, until
import export_files
from archive_setup import archive_config, keep_local
from releases import needs_release, unpack

RESERVE = {"rate": "10/100", "days": 30}
FIGURES = ("brought_forward", "credits", "debits", "reserved", "carried_forward")
ALREADY = (422, "already_settled")


def now(**ahead):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(**ahead)).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def payout(transfer, cut, account="shop", **fields):
    return {"id": transfer, "debit_account": account, "credit_account": "world", "amount": "1000000", "amount_mode": "settle", "until": cut,
            "pending": True, **fields}


class Seller(Business):
    def earn(self, transfer, amount, account="shop", **fields):
        """Returns the commit time, which can be a cut-off."""
        return self.pay(transfer, amount, "world", account, **fields)["committed_at"]

    def settle(self, transfer, cut, wanted=201, **fields):
        return self.ask(wanted, "POST", "/transfers", payout(transfer, cut, **fields))

    def act(self, transfer, action, request, wanted=201, **body):
        return self.ask(wanted, "POST", f"/transactions/{transfer}/{action}", {"id": request, **body})

    def pays(self, transfer, amount, **figures):
        """Figures that are not given must be 0."""
        shown = {name: int(transfer["settlement"][name]) for name in FIGURES}
        self.assertEqual((int(transfer["amount"]), shown), (amount, dict.fromkeys(FIGURES, 0) | figures), transfer)
        return transfer["settlement"]

    def covered(self, transfer, limit=100):
        return [line["transfer_id"] for line in self.walk(f"/accounts/shop/postings?settlement={transfer}", limit)]

    def wrong(self, pointer, path, body):
        self.assertEqual([error["pointer"] for error in self.ask(400, "POST", path, body)["errors"]], [pointer], body)

    def ctl(self, line, cluster=None):
        return (cluster or self.cluster).ledgerctl(*line.split(), "--ledger", self.ledger).stdout


class Settlements(Seller):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def test_every_line_is_in_one_settlement_whatever_becomes_of_the_payouts(self):
        for placement in ("spread", "together"):
            with self.subTest(placement):
                self.begin(placement=placement)
                self.check_four_weeks()

    def check_four_weeks(self):
        self.earn("a", 1000)
        first = self.pay("fee", 100, "shop", "world")["committed_at"]
        self.earn("backdated", 500, effective_date="2001-01-01")
        self.has(self.pays(self.settle("w1", first), 900, credits=1000, debits=100), previous=None, after=None, until=first, failed=[])
        self.settle("other-run", first, ALREADY)
        second = self.earn("b", 200)
        self.has(self.pays(self.settle("w2", second), 700, credits=700), previous="w1", after=first)
        self.settle("late-run", first, ALREADY)
        self.has(self.act("w2", "capture", "w2-paid")["transfers"][0], of_settlement="w2")
        self.has(self.act("w1", "void", "w1-rejected")["transfers"][0], of_settlement="w1")
        self.has(self.pays(self.settle("w3", self.earn("c", 30)), 930, brought_forward=900, credits=30), failed=[{"id": "w1", "amount": "900"}])
        self.act("w3", "capture", "w3-paid")
        self.act("w2", "refund", "w2-returned")
        last = self.settle("w4", self.earn("d", 4), pending=False)
        self.has(self.pays(last, 704, brought_forward=700, credits=4), failed=[{"id": "w2", "amount": "700"}])
        self.assertEqual((last["status"], self.balance("shop")), ("posted", 0))
        self.earn("e", 5)
        for limit in (1, 100):
            self.assertEqual([self.covered(week, limit) for week in ("w1", "w2", "w3", "w4")], [["a", "fee"], ["backdated", "b"], ["c"], ["d"]])
        self.assertEqual(self.covered("w2&order=newest_first", 1), ["b", "backdated"])
        for path in ("/accounts/shop/postings", "/accounts/shop/postings?from_date=2000-01-01"):
            lines = self.walk(path)
            self.assertEqual({line["transfer_id"]: line["settlement"] for line in lines if "settlement" in line},
                             {"a": "w1", "fee": "w1", "backdated": "w2", "b": "w2", "c": "w3", "d": "w4"})
            self.assertEqual([line["of_settlement"] for line in lines if "of_settlement" in line], ["w2", "w3", "w2", "w4"])
        self.assertEqual([line for line in self.walk("/accounts/world/postings") if "settlement" in line or "of_settlement" in line], [])

    def test_it_pays_what_is_available_and_carries_the_rest(self):
        self.begin()
        self.ask(200, "PATCH", "/accounts/shop", {"overdraft": "5000"})
        cut = self.earn("a", 1000)
        self.refund("a", id="a-back", amount="300")
        self.pay("deposit", 100, "shop", "alice", pending=True)
        self.pays(self.settle("w1", cut), 600, credits=1000, carried_forward=400)
        self.act("deposit", "void", "deposit-back")
        self.pays(self.settle("w2", self.earn("b", 50), amount="20"), 20, brought_forward=400, credits=50, debits=300, carried_forward=130)
        self.pays(self.settle("w3", now()), 130, brought_forward=130)

    def test_a_settlement_of_0_moves_the_cut_off(self):
        self.begin()
        nothing = self.settle("w1", now())
        self.pays(nothing, 0)
        self.has(nothing, status="posted", pending=False, type="payment")
        self.act("w1", "capture", "w1-paid", (422, "not_pending"))
        self.act("w1", "refund", "w1-returned", (422, "not_posted"))
        cut = self.pay("chargeback", 400, "shop", "alice", force=True)["committed_at"]
        self.has(self.pays(self.settle("w2", cut), 0, debits=400, carried_forward=-400), previous="w1")
        self.settle("again", cut, ALREADY)
        self.pays(self.settle("w3", self.earn("a", 1000)), 600, brought_forward=-400, credits=1000)
        self.assertEqual([self.covered(week) for week in ("w1", "w2", "w3")], [[], ["chargeback"], ["a"]])
        self.assertEqual(len(self.walk("/accounts/shop/postings")), 2)
        self.has(self.get("/transfers/w2"), amount="0", status="posted")
        until(lambda: {"w1", "w2", "w3"} <= set(self.ids("/transfers?account=shop")), 10, "the list has every week")

    def test_the_reserve_moves_nothing_and_leaves_out_returned_payouts(self):
        self.begin()
        self.pays(self.settle("w1", self.earn("a", 1009), reserve=RESERVE), 909, credits=1009, reserved=100)
        self.act("w1", "capture", "w1-paid")
        self.assertEqual(self.balance("shop"), 100)
        self.act("w1", "refund", "w1-returned")
        self.pays(self.settle("w2", now(), reserve=RESERVE), 909, brought_forward=1009, reserved=100)
        self.refund("a", id="a-back", amount="60")
        self.pays(self.settle("w3", now(), reserve=RESERVE), 0, brought_forward=100, debits=60, reserved=40)
        self.pays(self.settle("last", now()), 40, brought_forward=40)

    def test_a_retry_has_the_same_figures_and_a_dry_run_changes_nothing(self):
        self.begin()
        cut = self.earn("a", 1000)
        tried = self.ask(200, "POST", "/transfers?dry_run=true", payout("w1", cut, reserve=RESERVE))
        booked = self.settle("w1", cut, reserve=RESERVE)
        later = self.earn("b", 500)
        again = [self.settle("w1", cut, 200, reserve={**RESERVE, "rate": rate}) for rate in ("10/100", "1/10")]
        for shown in (tried, *again, self.get("/transfers/w1"), self.get("/transactions/w1")["transfers"][0]):
            self.has(shown, amount="900", amount_mode="settle", until=cut, settlement=booked["settlement"])
        self.settle("w1", later, (409, "idempotency_conflict"), reserve=RESERVE)
        self.settle("w1", cut, (409, "idempotency_conflict"))
        self.ask(ALREADY, "POST", "/transfers?dry_run=true", payout("w2", cut))
        self.settle("nowhere", later, (422, "credit_account_not_found"), credit_account="nobody")
        self.settle("nobody", later, (422, "debit_account_not_found"), account="nobody")
        self.pays(self.settle("w2", later), 600, brought_forward=100, credits=500)

    def test_invalid_requests_name_the_field(self):
        self.begin()
        cut = self.earn("a", 1000)
        for pointer, fields in [
                ("/until", {"until": None}), ("/until", {"until": "Monday"}), ("/until", {"until": now(hours=1)}),
                ("/until", {"amount_mode": "up_to"}),
                ("/timeout_seconds", {"timeout_seconds": 60}), ("/force", {"force": True}), ("/recorded_amount", {"recorded_amount": "1000001"}),
                ("/reserve/rate", {"reserve": {"rate": "11/10", "days": 1}}), ("/reserve/days", {"reserve": {"rate": "1/10"}})]:
            self.wrong(pointer, "/transfers", {name: value for name, value in payout("w1", cut, **fields).items() if value is not None})
        self.settle("w1", cut)
        for path in ("/transfers/w1", "/transactions/w1"):
            self.wrong("/amount", path + "/capture", {"id": "part", "amount": "999"})
            self.wrong("/final", path + "/capture", {"id": "part", "amount": "1000", "final": False})
            self.wrong("/amount", path + "/adjust", {"id": "less", "amount": "999"})
        self.has(self.ask(200, "POST", "/holds/batch", {"holds": [{"id": "part", "capture": "w1", "amount": "999"}]})["data"][0], status="invalid")
        self.ask(201, "POST", "/transfers/w1/capture", {"id": "whole", "amount": "1000"})
        for path in ("shop/postings?settlement=a", "shop/postings?settlement=none", "alice/postings?settlement=w1"):
            self.ask((404, "transfer_not_found"), "GET", "/accounts/" + path)
        self.ask(400, "GET", f"/accounts/shop/postings?settlement=w1&until={cut}")

    def test_a_batch_settles_each_account_once(self):
        for placement in ("spread", "together"):
            self.begin(placement=placement)
            sellers = [f"seller-{i}" for i in range(200)]
            self.ask(200, "POST", "/accounts/batch", {"accounts": [{"id": one, "asset": "USD/2"} for one in sellers]})
            self.ask(200, "POST", "/transfers/batch", {"transfers": [
                {"debit_account": "world", "credit_account": one, "amount": str(i)} for i, one in enumerate(sellers) if i > 0]})
            cut = self.earn("a", 1)
            run = [payout(f"po-{one}", cut, one) for one in sellers]
            expected = [("posted", "0"), *(("pending", str(i)) for i in range(1, 200))]
            plain = {"id": "plain", "debit_account": "alice", "credit_account": "shop", "amount": "1"}
            for path in ("/trials/batch", "/transfers/batch", "/transfers/batch"):
                items = self.ask(200, "POST", path, {"transfers": [payout("early", now(hours=1)), plain, *run]})["data"]
                self.assertEqual([item["status"] for item in items[:2]], ["invalid", "posted"])
                self.assertEqual([(item["status"], item["amount"]) for item in items[2:]], expected, path)
            items = self.ask(200, "POST", "/transfers/batch", {"transfers": [payout(f"twice-{i}", cut) for i in range(3)]})["data"]
            self.assertEqual(sorted(item.get("code", item["status"]) for item in items), ["already_settled", "already_settled", "pending"])
            items = self.ask(200, "POST", "/holds/batch", {"holds": [{"id": f"paid-{one}", "capture": f"po-{one}"} for one in sellers[1:]]})["data"]
            self.assertEqual(({item["status"] for item in items}, self.balance("seller-7")), ({"posted"}, 0))

    def test_events_proofs_and_the_warehouse_show_the_amount_that_was_paid(self):
        self.begin()
        booked = {"w1": self.settle("w1", self.earn("a", 1000), reserve=RESERVE), "w2": self.settle("w2", now(), reserve=RESERVE)}
        self.act("w1", "capture", "w1-paid")
        booked["w3"] = self.settle("w3", now(), pending=False)

        def events():
            found = {event["transaction"]["id"]: event["transaction"]["transfers"][0] for event in self.get("/events?account=shop")["data"]}
            return "w3" in found and found
        shown = until(events, 10, "the feed has the last settlement")
        for week, transfer in booked.items():
            self.has(shown[week], amount=transfer["amount"], settlement=transfer["settlement"])
        proofs = f"/v1/audit/proofs/transfers/{self.ledger}/"
        for transfer in ("w3", shown["w1-paid"]["id"]):
            until(lambda path=proofs + transfer: self.cluster.call("dc2", "GET", path)[0] == 200, 20, "it has a proof")
        self.assertEqual(self.cluster.call("dc2", "GET", proofs + "w2")[0], 404)
        until(lambda: self.get("/trial-balance")["at"] > booked["w3"]["committed_at"], 10, "it is in exports")
        folder = pathlib.Path(self.cluster.folder, "export")
        self.ctl(f"export run --to {folder} --once")
        rows = {row["transaction_id"]: row for row in export_files.rows(folder, "transfers")}
        for week, transfer in booked.items():
            self.assertEqual(int(rows[week]["amount"]), int(transfer["amount"]))
            self.has(rows[week]["options"], amount_mode="settle", amount="1000000", settlement=transfer["settlement"])
        self.has(rows["w1-paid"]["options"], of_settlement="w1")
        keys = pathlib.Path(self.cluster.folder, "keys.pem")
        keys.write_text("".join(path.read_text() for path in pathlib.Path(self.cluster.certificates).glob("*.signing.pem")))
        self.assertIn("verdict: pass", self.cluster.run("ledgerctl", "export", "verify", "--from", str(folder), "--key", str(keys)).stdout)

    def test_only_readers_of_its_own_ledger_see_what_the_account_earned(self):
        self.begin()
        bank = self.ledger
        self.begin()
        cut = self.earn("a", 1000)
        status, blind = self.cluster.call("dc1", "POST", f"/v1/ledgers/{self.ledger}/transfers", payout("w1", cut, amount="1"),
                                          headers={"Authorization": "Bearer " + PAYING_KEY})
        self.assertEqual((status, blind["amount"], "settlement" in blind), (201, "1", False))
        self.pays(self.settle("w2", now(), pending=False, credit_ledger=bank), 999, brought_forward=999)
        self.ledger = bank
        self.pays(self.settle("w1", now()), 0)

        def arrived():
            return [event["transaction"]["transfers"][0] for event in self.get("/events?account=world")["data"] if event["transaction"]["id"] == "w2"]
        self.has(until(arrived, 10, "the other ledger has the event")[0], amount="999", settlement="(missing)")

    def test_a_sandbox_stages_a_decline_and_forgets_the_cut_off_when_it_is_emptied(self):
        self.ledger = "sandbox-payouts"
        self.assertEqual(self.cluster.call("dc1", "POST", "/v1/ledgers", {"id": self.ledger, "sandbox": True})[0], 201)
        for _ in range(2):
            self.open("world", limit="none")
            self.open("shop")
            cut = self.earn("a", 1000)
            status, staged = self.cluster.call("dc2", "POST", f"/v1/ledgers/{self.ledger}/transfers", payout("w0", cut),
                                               headers={"Sandbox-Outcome": "refused=already_settled"})
            self.assertEqual((status, staged["code"]), ALREADY)
            self.settle("w0", cut, ALREADY)
            self.has(self.pays(self.settle("w1", cut), 1000, credits=1000), previous=None)
            self.ask(200, "POST", "/empty", {})


class OwnCluster(Seller):
    """Each test has a cluster with two nodes in each data centre, so that shards are on other nodes too."""
    @classmethod
    def setUpClass(cls):
        cls.numbers = itertools.count()

    def start(self, ledgerd="ledgerd", **config):
        self.cluster = self.enterContext(Cluster(shards=4, nodes_per_dc=2, ledgerd=ledgerd, extra_config=config))
        self.cluster.start()
        self.cluster.wait_ready()
        self.turns = itertools.cycle(self.cluster.names)
        self.begin()

    def restart(self):
        for name in self.cluster.names:
            self.cluster.stop(name)
            self.cluster.releases[name] = "ledgerd"
        self.cluster.start()
        self.cluster.wait_ready()

    @needs_release("2db4a0e")
    def test_lines_of_the_previous_release_are_settled_after_the_upgrade(self):
        self.start(f"{unpack(self, '2db4a0e')}/ledgerd", stop_notice_ms=0)
        cut = self.earn("a", 1000)
        self.ask(200, "POST", "/transfers/batch", {"transfers": [{"debit_account": "world", "credit_account": "shop", "amount": "1"}] * 300})
        self.restart()
        self.settle("w1", cut, (409, "upgrade_unfinished"))
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        self.pays(self.settle("w1", cut, reserve=RESERVE), 900, credits=1000, reserved=100)
        self.pays(self.settle("w2", now()), 400, brought_forward=100, credits=300)
        self.audit()

    def test_runs_that_race_pay_once_while_a_data_centre_is_killed(self):
        self.start()
        sellers = [f"seller-{i}" for i in range(100)]
        self.ask(200, "POST", "/accounts/batch", {"accounts": [{"id": one, "asset": "USD/2"} for one in sellers]})
        self.ask(200, "POST", "/transfers/batch", {"transfers": [
            {"debit_account": "world", "credit_account": one, "amount": "700"} for one in sellers]})
        cut = self.earn("a", 1)
        runs = {name: {"transfers": [payout(f"{name}-{one}", cut, one) for one in sellers]} for name in ("dc1-a", "dc2-b", "dc3-a")}
        path = f"/v1/ledgers/{self.ledger}/transfers/batch"
        with concurrent.futures.ThreadPoolExecutor() as pool:
            for name, body in runs.items():
                pool.submit(self.cluster.call, name, "POST", path, body)
            first = f"/v1/ledgers/{self.ledger}/transfers/dc3-a-seller-0"
            until(lambda: self.cluster.call("dc1-b", "GET", first)[0] != 404, 30, "the third run has begun")
            for name in ("dc3-a", "dc3-b"):
                self.cluster.kill(name)

        def outcomes(body):
            status, answer = self.cluster.call("dc1-a", "POST", path, body)
            found = [item.get("code", item["status"]) for item in answer["data"]] if status == 200 else []
            return set(found) <= {"pending", "already_settled"} and found
        ended = [until(lambda body=body: outcomes(body), 60, "the run has ended") for body in runs.values()]
        self.assertEqual({three.count("pending") for three in zip(*ended)}, {1})
        self.cluster.start("dc3-a", "dc3-b")
        self.cluster.wait_ready()
        self.assertEqual({one["balances"]["debits_pending"] for one in self.walk("/accounts") if one["id"] in sellers}, {"700"})
        self.audit()

    def test_lines_and_settlements_in_the_archive(self):
        self.start(stop_notice_ms=0, **archive_config(self.enterContext(tempfile.TemporaryDirectory())))
        self.settle("w1", self.earn("a", 1000), reserve=RESERVE)
        self.act("w1", "capture", "w1-paid")
        cut = self.earn("b", 500)
        sales = self.ask(200, "POST", "/transfers/batch", {"transfers": [{"debit_account": "world", "credit_account": "shop", "amount": "1"}] * 300})
        self.assertEqual({(sale["status"], sale.get("code")) for sale in sales["data"]}, {("posted", None)})
        keep_local(self.cluster, 0)
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        self.restart()
        self.act("w1", "refund", "w1-returned")
        self.has(self.pays(self.settle("w2", cut, reserve=RESERVE), 1350, brought_forward=1000, credits=500, reserved=150),
                 failed=[{"id": "w1", "amount": "900"}])
        self.pays(self.settle("w3", now()), 450, brought_forward=150, credits=300)
        self.assertEqual([self.covered("w1"), self.covered("w2"), len(self.covered("w3"))], [["a"], ["b"], 300])
        self.pays(self.get("/transfers/w1"), 900, credits=1000, reserved=100)
        self.audit()

    def test_a_large_return_waits_for_approval_and_a_payout_does_not(self):
        self.start(api_keys=[{"name": "checker", "sha256": hashlib.sha256(b"checker").hexdigest(), "scopes": ["corrector"]}])
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "500"}})
        self.settle("w1", self.earn("a", 1000))
        self.act("w1", "capture", "w1-paid")
        waiting = self.act("w1", "refund", "w1-returned", (409, "approval_needed"))["approval"]
        self.assertEqual([one["amount"] for one in self.cluster.call("dc1-a", "GET", waiting["url"])[1]["amounts"]], ["1000"])
        self.pays(self.settle("w2", now()), 0)
        status, decided = self.cluster.call("dc2-a", "POST", waiting["url"] + "/approve", {"digest": waiting["digest"]},
                                            headers={"Authorization": "Bearer checker"})
        self.assertEqual(status, 200, decided)
        self.has(self.pays(self.settle("w3", now()), 1000, brought_forward=1000), failed=[{"id": "w1", "amount": "1000"}])


class Restores(Seller):
    def test_a_resend_books_what_the_bank_paid(self):
        self.begin()
        self.earn("a", 1000)
        earned = self.pay("b", 300, "world", "alice")["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] > earned, 10, "time has passed")
        before = self.get("/trial-balance")["at"]
        cut = self.earn("lost", 500)
        self.pays(self.settle("w1", cut, reserve=RESERVE), 1350, credits=1500, reserved=150)
        self.act("w1", "capture", "w1-paid")
        self.pay("spent", 100000, "alice", "world")
        latest = self.pay("sweep", 5000, "alice", "world", amount_mode="up_to")["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] > latest, 10, "all shards have passed that time")
        backup = Backup(self, self.cluster)
        backup.copy()
        ids = pathlib.Path(self.cluster.folder, "ids")
        ids.write_text("lost\nw1\nw1-paid\nsweep\n")
        self.cluster = backup.restored("--at", before)
        self.has(json.loads(self.ctl(f"backup resend --json --ids {ids} {' '.join(backup.source)}")), posted=4, refused=[])
        self.has(self.get("/transfers/sweep"), amount="300")
        # The payment that was sent again has a later commit time, so the next settlement covers it and does not pay it twice.
        self.pays(self.settle("w1", cut, 200, reserve=RESERVE), 1350, credits=1000, reserved=100, carried_forward=-450)
        self.pays(self.settle("w2", now()), 150, brought_forward=-350, credits=500)
        self.audit()


if __name__ == "__main__":
    unittest.main()
