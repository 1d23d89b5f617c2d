#!/usr/bin/env python3
"""Release 7d732cd (format level 6): its data, configuration and ledgerctl work with today's code, and an upgrade can be rolled back."""
import hashlib
import json
import os
import unittest

from books import MAIN, PATHS, Books, missing
from business import NOW, day, when_indexed
from cluster import Cluster, until
from releases import needs_release, roll_there_and_back, unpack

BANK = "/v1/ledgers/bank"
# What an account has spent today is reset at midnight, so the zone is one where that is hours away.
ZONE = "Europe/Berlin" if 6 <= NOW.hour < 18 else "Asia/Tokyo"
COMMANDS = [("account", "get", "alice"), ("account", "list"), ("account", "statement", "shop"), ("transfer", "get", "hold-1"),
            ("transfer", "list", "--reference", "order 1"), ("transaction", "get", "both"), ("ledger", "balance"), ("ledger", "list"),
            ("webhook", "list"), ("period", "list", "--ledger", "bank")]
OF_LEVEL_6 = [BANK, BANK + "/accounts/vault", BANK + "/accounts/vault/personal", BANK + "/transfers/rent", BANK + "/transfers/fee",
              BANK + "/accounts/vault/postings?until_date=2099-01-01", BANK + "/periods/2024-12-31/report", BANK + "/transfers?metadata.order=7"]
CHART = {"classes": [{"match": "vault", "type": "liability"}, {"match": "fees", "type": "revenue"}, {"match": "cash", "type": "asset"}]}


@needs_release("7d732cd")
class PreviousRelease(Books, unittest.TestCase):
    def setUp(self):
        self.old = unpack(self, "7d732cd")
        cluster = self.cluster = self.enterContext(Cluster(ledgerd=os.path.join(self.old, "ledgerd"), spread=True, shards=4))
        for name in cluster.names:
            cluster.write_config(name, stop_notice_ms=0, master_key_file=f"master-{name}.key",
                                 door_key_file=os.path.join(cluster.certificates, "door.key"))
        cluster.start()
        cluster.wait_ready()

    def ask(self, wanted, method, path, body=None, name="dc2"):
        status, answer = when_indexed(self.cluster, name, path) if method == "GET" else self.cluster.call(name, method, path, body)
        self.assertEqual(status, wanted, (method, path, answer))
        return answer

    def ids(self, path, name="dc2"):
        return [item.get("transaction", item)["id"] for item in self.ask(200, "GET", path, name=name)["data"]]

    def old_ledgerctl(self, *words):
        done = self.cluster.ledgerctl(*words, "--json", program=os.path.join(self.old, "ledgerctl"))
        return [json.loads(line) for line in done.stdout.splitlines()]

    def into_bank(self, transfer, **more):
        self.post("dc1", "/transfers", id=transfer, debit_account="world", credit_account="vault", credit_ledger="bank", amount="500", **more)

    def book_bank(self):
        """A second ledger that uses what levels 5 and 6 brought."""
        self.ask(201, "POST", "/v1/ledgers", {"id": "bank", "time_zone": ZONE, "search": {"metadata": ["order"], "reference": True}})
        self.ask(201, "POST", BANK + "/accounts", {"id": "vault", "asset": "USD/2", "subject": "17", "personal": {"name": "A. Person"},
                                                   "spending": {"day": "10000"}})
        self.ask(201, "POST", BANK + "/accounts", {"id": "fees", "asset": "USD/2"})
        self.into_bank("old-deposit", reference="Ștefan №5582", effective_date="2024-06-01")
        self.into_bank("old-hold", pending=True)
        own = {"debit_account": "vault", "credit_account": "fees", "amount": "30"}
        self.ask(201, "POST", BANK + "/transfers", {"id": "fee", **own, "metadata": {"order": "7"}})
        self.ask(201, "POST", BANK + "/transfers/fee/reverse", {"id": "fee-part", "amount": "10"})
        self.ask(201, "POST", BANK + "/transfers", {"id": "rent", **own, "execute_on": day(30)})
        self.ask(201, "POST", BANK + "/accounts", {"id": "cash", "asset": "USD/2"})
        for date, amount in (("2024-07-01", "70"), ("2024-03-01", "4"), ("2025-01-01", "900")):
            self.ask(201, "POST", BANK + "/transfers",
                     {"id": date, "debit_account": "cash", "credit_account": "fees", "amount": amount, "effective_date": date})
        self.ask(201, "POST", BANK + "/periods", {"through": "2024-12-31"})

    def everything(self, name):
        return {**self.answers(name), **{path: self.ask(200, "GET", path, name=name) for path in OF_LEVEL_6}}

    def assert_as_before(self, before, said, paths):
        for name in self.cluster.names:
            after = self.everything(name)
            for path in paths:
                self.assertEqual(missing(before[path], after[path]), [], (name, path))
        for words in COMMANDS:
            self.assertEqual(missing(said[words], self.old_ledgerctl(*words)), [], words)

    def test_no_request_fails_on_the_way_there_and_back(self):
        roll_there_and_back(self, self.cluster, os.path.join(self.old, "ledgerd"))
        self.settle()
        self.cluster.ledgerctl("audit", "run")

    def test_its_data_opens_whole_and_its_ledgerctl_works(self):
        self.book()
        self.book_bank()
        self.settle()
        before, said = self.everything("dc1"), {words: self.old_ledgerctl(*words) for words in COMMANDS}
        period = self.ask(200, "GET", BANK + "/periods/2024-12-31")["report_sha256"]
        old_feed = self.ask(200, "GET", BANK + "/events")["next_cursor"]
        old_page = self.ask(200, "GET", MAIN + "/accounts/alice/postings?limit=5")["next_cursor"]
        for name in self.cluster.names:
            self.cluster.kill(name)
            self.cluster.releases[name] = "ledgerd"
        self.cluster.start()
        self.cluster.wait_ready()
        self.settle()
        self.assert_as_before(before, said, PATHS + OF_LEVEL_6)
        self.assertEqual(self.ask(409, "POST", MAIN + "/transfers/never/cancel", {})["code"], "upgrade_unfinished")
        self.assertEqual(self.ask(409, "PUT", BANK + "/chart", CHART)["code"], "upgrade_unfinished")
        self.assertEqual(self.ask(409, "PUT", BANK + "/approval-rules", {"chart": True})["code"], "upgrade_unfinished")

        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        for name in self.cluster.names:
            until(lambda name=name: self.cluster.call(name, "GET", "/v1/cluster")[1]["level"] == 14, 10, f"{name} has the new level")
        holds_by_account = MAIN + "/transfers?account=shop&limit=100"  # it lacked holds and voids
        self.assert_as_before(before, said, [path for path in PATHS + OF_LEVEL_6 if path != holds_by_account])
        self.assertLessEqual({"hold-1", "hold-2", "voided-2", "pay-1"}, set(self.ids(holds_by_account)))
        self.assertEqual(self.ask(200, "GET", f"{MAIN}/accounts/alice/postings?limit=100&cursor={old_page}")["data"],
                         self.ask(200, "GET", MAIN + "/accounts/alice/postings?limit=100")["data"][5:])
        self.older_transfers_appear_in_both_ledgers()
        self.only_new_feeds_have_other_ledgers(old_feed)
        self.older_plans_follow_the_new_rules()
        self.old_ledgerctl_writes_and_audits()
        self.a_chart_reports_on_past_days(period)

    def a_chart_reports_on_past_days(self, period_hash):
        self.ask(200, "PUT", BANK + "/chart", CHART)
        self.ask(200, "PUT", MAIN + "/chart", {"classes": [{"match": "**", "type": "liability"}]})
        for name in self.cluster.names:
            for on, final, figures in (("2024-05-31", True, ["4", "0", "4", "0"]), ("2024-12-31", True, ["74", "500", "74", "-500"]),
                                       ("2025-01-01", False, ["974", "500", "974", "-500"])):
                sheet = self.ask(200, "GET", f"{BANK}/reports/balance-sheet?on={on}", name=name)
                self.assertEqual((sheet["final"], [sheet["data"][0][line] for line in ("assets", "liabilities", "equity", "other_ledgers")]),
                                 (final, figures), (name, on))
            income = self.ask(200, "GET", BANK + "/reports/income-statement?from_date=2024-03-02&until_date=2024-12-31", name=name)
            self.assertEqual(income["data"][0]["net_income"], "70")
            self.assertEqual(self.ask(200, "GET", BANK + "/periods/2024-12-31", name=name)["report_sha256"], period_hash)
            sums, trial = (self.ask(200, "GET", MAIN + path, name=name)["data"] for path in ("/balances?match=**", "/trial-balance"))
            self.assertEqual(missing(trial, sums), [])
        report = self.cluster.ledgerctl("period", "report", "2024-12-31", "--ledger", "bank", "--json").stdout
        self.assertEqual(hashlib.sha256(report.encode()).hexdigest(), period_hash)
        self.assertIn("verdict: pass", self.cluster.ledgerctl("audit", "run").stdout)

    def older_transfers_appear_in_both_ledgers(self):
        for name in self.cluster.names:
            self.assertEqual(self.ids(BANK + "/transfers?account=vault", name), ["old-deposit", "old-hold", "fee", "fee-part"])
            self.assertEqual(self.ids(BANK + "/transfers?status=pending", name), ["old-hold"])
            self.assertEqual(self.ids(BANK + "/transfers?reference_prefix=%C8%99tefan+5582", name), ["old-deposit"])

    def only_new_feeds_have_other_ledgers(self, old_feed):
        new_feed = self.ask(200, "GET", BANK + "/events?start=newest")["next_cursor"]
        self.into_bank("new-deposit")
        self.assertEqual(self.ids(f"{BANK}/events?wait=10&cursor={new_feed}"), ["new-deposit"])
        self.assertEqual(self.ids(f"{BANK}/events?cursor={old_feed}"), [])
        self.assertEqual(self.ids(f"{BANK}/events?cursor={old_feed}&cross_ledger=true"), ["new-deposit"])

    def older_plans_follow_the_new_rules(self):
        self.ask(200, "PATCH", BANK, {"time_zone": "UTC"})
        self.assertEqual(self.ask(200, "GET", BANK + "/transfers/rent")["due_at"], day(30) + "T00:00:00.000000Z")
        self.ask(201, "POST", BANK + "/transfers/fee/reverse", {"id": "fee-rest", "rest": True})
        self.ask(201, "POST", BANK + "/transfers", {"id": "swept", "debit_account": "fees", "credit_account": "cash", "amount": "974"})
        self.assertIn("rent", self.ask(422, "PATCH", BANK + "/accounts/fees", {"status": "closed"})["detail"])

    def old_ledgerctl_writes_and_audits(self):
        self.assertEqual(self.ask(200, "POST", MAIN + "/transfers/never/cancel", {})["status"], "cancelled")
        self.assertTrue(self.ask(422, "POST", MAIN + "/transfers/hold-3/reverse", {"id": "declined"})["recorded"])
        paid = self.old_ledgerctl("transfer", "post", "--debit", "alice", "--credit", "shop", "--amount", "1.00", "--id", "by-old")
        self.assertEqual(paid[0]["status"], "posted")
        self.settle()
        self.cluster.ledgerctl("audit", "run")
        self.cluster.ledgerctl("audit", "run", program=os.path.join(self.old, "ledgerctl"))


if __name__ == "__main__":
    unittest.main()
