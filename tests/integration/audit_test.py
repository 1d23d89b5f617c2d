#!/usr/bin/env python3
"""`ledgerctl audit run` over real processes: payments, holds and reversals while a data centre is killed and comes back."""
import itertools
import json
import os
import stat
import tempfile
import threading
import unittest

from cluster import Cluster, until
from archive_setup import archive_config, keep_local
from business import Business
from takeover import Takeover

LEDGER = "/v1/ledgers/main"
PAYERS = 12


class Audit(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster()
        cls.cluster.start()
        cls.cluster.wait_ready()
        for name in ["world", "shop"] + [f"payer-{n}" for n in range(PAYERS)]:
            limit = "debits_must_not_exceed_credits" if name.startswith("payer") else "none"
            cls.cluster.open_account(name, limit=limit)
        for n in range(PAYERS):
            cls.post("dc1", "", {"id": f"fund-{n}", "debit_account": "world", "credit_account": f"payer-{n}", "amount": "100000"})

    @classmethod
    def tearDownClass(cls):
        cls.cluster.__exit__()

    @classmethod
    def post(cls, name, path, body):
        """Until it is decided: the same again is the same transfer."""
        def decided():
            try:
                status, answer = cls.cluster.call(name, "POST", f"{LEDGER}/transfers{path}", body)
            except OSError:
                return None
            return (status, answer) if status not in (202, 429, 503) else None
        return until(decided, 60, f"{body} is decided")

    def live(self, name, worker, rounds, killed):
        """A customer who pays, holds, posts in parts, gives up and takes back."""
        for i in range(rounds):
            if i == rounds // 2:
                killed.wait()  # only a write after the kill moves the shard
            stem, payer, other = f"{name}-{worker}-{i}", f"payer-{(worker + i) % PAYERS}", f"payer-{(worker + 5 * i + 1) % PAYERS}"
            self.post(name, "", {"id": stem, "debit_account": payer, "credit_account": other, "amount": str(7 + i)})
            self.post(name, "", {"id": f"{stem}-hold", "debit_account": payer, "credit_account": "shop", "amount": "40",
                                 "pending": True, "timeout_seconds": 600})
            self.post(name, f"/{stem}-hold/post", {"id": f"{stem}-part", "amount": "10", "final": False})
            self.post(name, f"/{stem}-hold/{'void' if i % 2 else 'post'}", {"id": f"{stem}-end"})
            if i % 3 == 0:
                self.post(name, f"/{stem}/reverse", {"id": f"{stem}-back"})

    def audit(self, *flags, code=0):
        done = self.cluster.ledgerctl("audit", "run", "--json", *flags, check=False)
        self.assertEqual(done.returncode, code, done.stdout[-3000:] + done.stderr[-1000:])
        return json.loads(done.stdout)

    def test_books_pass_in_every_data_centre_after_one_was_lost(self):
        takeover = Takeover(self.cluster)
        killed = threading.Event()
        self.addCleanup(killed.set)
        workers = [threading.Thread(target=self.live, args=(name, worker, 12, killed))
                   for worker, name in enumerate(takeover.survivors * 3)]
        for worker in workers:
            worker.start()
        takeover.kill()
        killed.set()
        # While it is away the others are audited, and money moves.
        self.assertEqual(self.audit("--data-centre", takeover.survivors[0])["verdict"], "pass")
        takeover.assert_moved()
        self.cluster.start(takeover.owner)
        for worker in workers:
            worker.join()
        self.cluster.wait_ready()
        reports = {name: self.audit("--data-centre", name) for name in self.cluster.names}
        for name, report in reports.items():
            self.assertEqual((report["verdict"], report["data_centre"]), ("pass", name), report)
            self.assertGreater(sum(shard["transfers"] for shard in report["shards"]), 6 * 12 * 4)
        table = self.cluster.ledgerctl("audit", "run").stdout
        self.assertIn("verdict: pass", table)
        self.assertIn("USD/2", table)

    def test_the_next_audit_reads_what_is_new_and_believes_no_altered_checkpoint(self):
        state = os.path.join(self.cluster.folder, "audits")
        first = self.audit("--data-centre", "dc1", "--state", state)
        self.assertEqual(stat.S_IMODE(os.stat(os.path.join(state, "signing.key")).st_mode), 0o600)
        self.post("dc1", "", {"id": "later", "debit_account": "world", "credit_account": "shop", "amount": "1"})
        second = self.audit("--data-centre", "dc1", "--state", state)
        for before, now in zip(first["shards"], second["shards"]):
            if now["until"] > before["until"]:
                self.assertEqual(now["from"], before["until"] + 1)
        checkpoint = os.path.join(state, "checkpoint")
        with open(checkpoint, "r+b") as file:
            content = file.read()
            file.seek(len(content) // 2)
            file.write(bytes([content[len(content) // 2] ^ 1]))
        done = self.cluster.ledgerctl("audit", "run", "--data-centre", "dc1", "--state", state, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertIn("altered", done.stderr)

    def test_an_unknown_data_centre_is_said(self):
        done = self.cluster.ledgerctl("audit", "run", "--data-centre", "dc9", check=False)
        self.assertEqual(done.returncode, 4)
        self.assertIn("dc9", done.stderr)


class Marketplace(Business):
    """Shares, settlements and the chart's rules, in audits that continue from saved progress while history moves to the archive."""
    CHART = {"classes": [{"match": "goodwill", "type": "expense", "pays_refunds": True},
                         {"match": "driver:*", "type": "liability", "require": {"asset": "USD/2", "normal_side": "credit"}}]}
    RIDE = [{"name": "charge", "debit_account": "alice", "credit_account": "via", "amount": "1000"},
            {"name": "fee", "debit_account": "via", "credit_account": "shop", "share": {"of": "charge", "rate": "1/10", "fixed": "250"}},
            {"name": "driver", "debit_account": "via", "credit_account": "driver:1", "share": {"of": "charge", "rest": True}}]

    @classmethod
    def setUpClass(cls):
        archive = archive_config(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.cluster = cls.enterClassContext(Cluster(names=("dc1",), shards=4, extra_config=archive))
        cls.cluster.start()
        cls.cluster.wait_ready()
        cls.turns = itertools.cycle(cls.cluster.names)
        cls.numbers = itertools.count()

    def passes(self, *flags):
        report = json.loads(self.cluster.ledgerctl("audit", "run", "--json", *flags).stdout)
        self.assertEqual([note for note in report["not_checked"] if not note.endswith("no audit reads them")], [])

    def settle(self, transfer, cut):
        return self.pay(transfer, 10 ** 6, "driver:1", "world", amount_mode="settle", until=cut, reserve={"rate": "1/10", "days": 1})["amount"]

    def test_everything_is_checked_across_a_checkpoint_and_an_archive(self):
        state = ("--state", os.path.join(self.cluster.folder, "audits"))
        cuts = {}
        for placement in ("spread", "together"):
            self.begin(placement=placement)
            self.open("driver:older", asset="EUR/2")
            self.ask(200, "PUT", "/chart", self.CHART)
            for account in ("via", "driver:1", "goodwill"):
                self.open(account, limit="none")
            self.ask(201, "POST", "/transactions", {"id": "ride", "pending": True, "transfers": self.RIDE})
            self.ask(201, "POST", "/transactions/ride/capture", {"id": "first", "amount": "400", "final": False})
            cuts[self.ledger] = self.pay("bonus", 90, "world", "driver:1")["committed_at"]
        self.passes(*state)
        keep_local(self.cluster, 0)
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        for ledger, cut in cuts.items():
            self.ledger = ledger
            self.ask(201, "POST", "/transactions/ride/adjust", {"id": "longer", "amount": "1600"})
            last = self.ask(201, "POST", "/transactions/ride/capture", {"id": "last", "amount": "1000"})
            self.assertEqual(self.settle("week-1", cut), "180")
            self.ask(201, "POST", "/transactions/ride/refund", {"id": "sorry", "paid_by": {"driver": "goodwill"}})
            self.ask(200, "PUT", "/chart", {"classes": self.CHART["classes"][1:]})
            self.assertEqual(self.settle("week-2", last["committed_at"]), "810")
        self.passes(*state)
        self.passes()


if __name__ == "__main__":
    unittest.main()
