#!/usr/bin/env python3
"""The operator's ways back: archive repair, salvage, snapshot expiry, a start of two nodes, and a resend that pays nothing twice."""
import datetime
import json
import os
import time
import unittest

from books import MAIN
from cluster import until
from archive_setup import add_archive, keep_local
from damaged_cluster import DamagedCluster, Folder
from minio_server import needs_minio
from releases import needs_release, unpack


class Archive(DamagedCluster):
    def lose_archive(self):
        for name in self.archive.names():
            self.archive.replace(name, None)

    def test_a_lost_store_is_noticed_rebuilt_and_moved(self):
        self.begin()
        self.archive_all()
        self.back_up()
        audit = ["audit", "run", "--state", self.folder / "audit"]
        self.ctl(*audit)
        self.lose_archive()
        self.restart()
        self.ctl("cluster", "set", "archive.scrub_period_s=1", "--at-once")
        until(lambda: self.cluster.metric("dc2", "paxledger_archive_damaged_segments") > 1, 30, "the scrub finds the loss")
        self.assertIn("archive verify", self.ctl(*audit, code=3))
        self.pay_many()
        self.back_up()
        self.repair()
        until(lambda: self.cluster.metric("dc2", "paxledger_archive_damaged_segments") == 0, 30, "the alert ends")
        self.archive_all()
        keep_local(self.cluster, 86400)
        moved = Folder(self.folder / "moved")
        self.ctl("archive", "copy", *self.of_archive, "--to", moved.url)
        add_archive(self.cluster, {"archive": self.config["archive"] | {"url": moved.url}})
        self.restart()
        self.ctl("archive", "copy", *self.of_archive, "--to", moved.url)
        self.lose_archive()
        self.assert_history(self.cluster)

    def test_a_replica_that_has_the_history_repairs_without_a_backup(self):
        self.begin()
        self.ctl("cluster", "set", "archive.keep_local_s=86400", "--node", "dc3", "--at-once")
        keep_local(self.cluster, 0)
        until(lambda: len(self.segments()) >= 2, 90, "the history is archived")
        self.ctl("archive", "wait")
        self.archive.replace(self.segments()[0], b"")
        self.assertIn(" 0 failed", self.ctl("archive", "repair"))
        self.assert_history(self.cluster)

    @needs_minio
    def test_a_locked_bucket_stays_readable_after_deletes_and_overwrites(self):
        self.begin("locked")
        self.archive_all()
        for number, name in enumerate(self.segments()):
            self.archive.replace(name, b"overwritten" if number % 2 else None)
        self.restart()
        self.assert_history(self.cluster)
        self.pay_many()
        self.archive_all()

    @needs_release("2db4a0e")
    def test_what_the_last_release_wrote_is_restored_and_repaired(self):
        old = unpack(self, "2db4a0e")
        old_ctl = os.path.join(old, "ledgerctl")
        self.begin(ledgerd=os.path.join(old, "ledgerd"))
        self.archive_all()
        self.back_up(old_ctl)
        self.cluster.run(old_ctl, "backup", "verify", *self.source, "--state", self.folder / "state")
        balance = self.cluster.balance("dc1", "shop")
        self.pay_many()
        self.backup.replace(self.back_up(old_ctl)[0], None)
        self.assert_restores("--at", "gap", balance=balance)
        self.archive_all()
        self.back_up()
        self.cluster.run(old_ctl, "backup", "verify", *self.source, *self.scratch)
        self.cluster.releases.clear()
        self.restart()
        self.ctl("cluster", "upgrade", "finish")
        self.restart()
        self.back_up()
        self.archive.replace(self.segments()[0], None)
        self.assertEqual(self.repair()["repaired"], 1)
        self.assert_history(self.cluster)

    def test_salvage_leaves_out_no_payment_in_silence(self):
        self.begin()
        self.back_up()
        self.pay_many()
        self.archive_all()
        self.pay_many()
        balance = self.cluster.balance("dc1", "shop")
        self.cluster.stop("dc1")
        salvage = ["backup", "salvage", self.cluster.data_dir("dc1"), *self.to, "--genesis", self.cluster.genesis]
        for name in self.cluster.names:
            self.cluster.kill(name)
        self.assertIn("--archive", self.offline(*salvage, code=3).stderr)
        self.offline(*salvage, *self.of_archive, "--include-undecided")
        self.assert_restores(balance=balance)


class Operations(DamagedCluster):
    def test_expiry_keeps_the_newest_snapshot_whole(self):
        self.begin()
        for _ in range(3):
            self.pay_many()
            self.back_up()
            self.verify()
        objects = len(self.backup.names())
        expired = json.loads(self.offline("backup", "expire", *self.source, "--keep", "1", "--json").stdout)
        self.assertEqual((expired["snapshots"], len(self.backup.names())), (2, objects - 2 - expired["chunks"]))
        self.assertGreater(expired["chunks"], 0)
        self.assertNotIn("damaged", self.verify())

    def test_tools_report_a_gap_unless_a_snapshot_covers_it(self):
        self.begin()
        self.back_up()
        self.pay("dc1", "in-the-gap")
        lost = next(name for name in self.back_up() if name.rpartition("/")[2].isdigit())
        # Finding the end of a backup takes the entries of its last 20 seconds.
        self.pay_many()
        time.sleep(21)
        self.pay_many()
        self.back_up()
        self.verify()
        point = datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        self.ctl("keys", "create", "later", "--scopes", "reader", "--key-file", self.folder / "later.key")
        self.back_up()
        self.backup.replace(lost, None)
        changes = ["backup", "access-changes", *self.source, *self.scratch, "--after", point]
        self.assertIn("later", self.offline(*changes).stdout)
        self.assertIn("in-the-gap", self.offline("backup", "read", *self.source, *self.scratch, "--format", "csv").stdout)
        for name in self.backup.names():
            if "/snapshots/" in name:
                self.backup.replace(name, None)
        self.assertIn("has a gap", self.offline(*changes, code=3).stderr)

    def test_two_nodes_serve_after_a_planned_stop_of_all(self):
        self.begin()
        self.ctl("cluster", "set", "shutdown.leave_note=off", "--at-once")
        for name in self.cluster.names:
            until(lambda name=name: "shutdown.leave_note" in str(self.ask("GET", "/v1/cluster/changes", name=name)), 10, "it has the setting")
        for name in self.cluster.names:
            self.assertEqual(self.cluster.stop(name)[0], 0)
        self.cluster.start("dc1", "dc2")
        self.cluster.wait_ready("dc1", "dc2")
        self.pay("dc1", "by-two")

    def test_one_lost_shard_leaves_nodes_ready_but_stops_a_rollout(self):
        self.begin(nodes_per_dc=2, shards=24)
        cluster, report = self.cluster, self.ask("GET", "/v1/cluster")
        self.assertIn("0 failed", self.ctl("archive", "verify"))  # which asks for the shards of other nodes too
        lost = {node["name"] for node in report["nodes"] if node["number"] in report["shards"][1]["members"]}
        for name in lost:
            cluster.kill(name)
        for name in set(cluster.names) - lost:
            until(lambda name=name: [cluster.call(name, "GET", "/readyz" + query)[0] for query in ("?all_shards", "")] == [503, 200], 30, name)


class Resend(DamagedCluster):
    def restore_point(self):
        self.settle()
        return self.ask("GET", MAIN + "/trial-balance")["at"]

    def listed_after(self, point, ledger="main", without="mistake,"):
        self.restore_point()
        self.back_up()
        rows = self.offline("backup", "read", *self.source, *self.scratch, "--ledger", ledger, "--format", "csv", "--after", point).stdout
        ids = self.folder / f"{ledger}.csv"
        ids.write_text("".join(row for row in rows.splitlines(keepends=True) if not row.startswith(without)))
        return ["backup", "resend", *self.source, *self.scratch, "--ledger", ledger, "--ids", ids, "--json"]

    def status_of(self, transfer):
        return self.ask("GET", f"{MAIN}/transfers/{transfer}")["status"]

    def test_a_pause_keeps_holds_and_scheduled_transfers_for_the_resend(self):
        self.begin()
        self.ctl("cluster", "set", "timers.paused=on", "--at-once")  # so that the order of events does not depend on speed
        until(lambda: all(self.cluster.metric(name, "paxledger_timers_paused") for name in self.cluster.names), 10, "all nodes pause")
        today = datetime.datetime.now(datetime.UTC).date()
        days = {"execute_on": str(today), "retry_until": str(today + datetime.timedelta(days=1))}
        for name in ("voided", "due"):
            self.pay("dc1", name, 700, **days)
        for name in ("captured", "expires"):
            self.pay("dc1", name, 300, pending=True, timeout_seconds=1)
        timeout = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=2)
        point = self.restore_point()
        self.post("dc1", "/transfers/captured/capture", id="capture")
        self.pay("dc1", "both-later", 900, **days)
        for name in ("voided", "both-later"):
            self.post("dc1", f"/transfers/{name}/void", id="no-" + name)
        self.ctl("cluster", "set", "timers.paused=", "--at-once")
        until(lambda: self.status_of("due") == "executed" and datetime.datetime.now(datetime.UTC) > timeout, 30, "time passes")
        balance, resend = self.cluster.balance("dc1", "shop"), self.listed_after(point, without="!expires")

        self.cluster = self.enterContext(self.restored("--at", point, "--pause"))
        self.assertEqual(json.loads(self.ctl(*resend))["refused"], [])
        self.assertEqual(list(map(self.status_of, ("voided", "due", "captured"))), ["voided", "planned", "posted"])
        self.ctl("cluster", "set", "timers.paused=", "--at-once")
        until(lambda: self.status_of("due") == "executed" and self.status_of("expires") != "pending", 30, "the timers run")
        self.assertEqual(json.loads(self.ctl(*resend))["posted"], 0)
        self.assertEqual(self.cluster.balance("dc1", "shop"), balance)
        self.ctl("audit", "run")

    def test_a_payment_whose_day_is_over_is_booked_once(self):
        self.begin()
        self.ask("PATCH", MAIN, {"time_zone": "Etc/GMT+12"})
        day = str((datetime.datetime.now(datetime.UTC) - datetime.timedelta(hours=12)).date())
        point = self.restore_point()
        self.pay("dc1", "rent", 900, execute_on=day)
        until(lambda: self.status_of("rent") == "executed", 30, "the rent is paid")
        balance, resend = self.cluster.balance("dc1", "shop"), self.listed_after(point)
        self.cluster = self.enterContext(self.restored("--at", point))
        self.ask("PATCH", MAIN, {"time_zone": "Etc/GMT-12"})  # one day later
        self.assertEqual([json.loads(self.ctl(*resend))["posted"] for _ in range(2)], [1, 0])
        self.assertEqual(self.cluster.balance("dc1", "shop"), balance)

    def test_changes_are_repeated_and_requests_move_their_recorded_amounts(self):
        self.begin()
        point, new = self.restore_point(), "/v1/ledgers/new"
        self.ask("POST", "/v1/ledgers", {"id": "new", "metadata": {"a": 1}, "time_zone": "Europe/Berlin", "search": {"amount": True}})
        for account in ("bank", "promo", "buyer"):
            limit = "debits_must_not_exceed_credits" if account == "promo" else "none"
            self.ask("POST", new + "/accounts", {"id": account, "asset": "USD/2", "limit": limit, "metadata": {"old": 1}})
        self.ask("PUT", new + "/chart", {"classes": [{"match": "sellers:*", "type": "liability", "open_on_first_credit": {"asset": "USD/2"}}]})
        for line in ("transfer create --debit bank --credit buyer --amount 99.00 --id fund",
                     "transfer create --debit bank --credit promo --amount 10.00 --id gift",
                     "transfer create --debit promo --credit bank --amount 4.00 --id mistake",
                     "transaction create promo+buyer,sellers:a,20.00 buyer,bank,1.00 --id sourced",
                     "transfer create --debit bank --credit promo --amount 1.00 --id more",
                     "transfer create --debit promo --credit sellers:a --amount 50.00 --up-to --id sweep",
                     "transaction hold buyer,sellers:a,30.00 sellers:a,bank,3.00 --id order", "transaction capture order --id paid",
                     "transaction refund order --amount 10.00 --id mistake-2", "transaction refund order --rest --id rest"):
            self.ctl(*line.split(), "--ledger", "new")
        self.ask("PATCH", new + "/accounts/promo", {"overdraft": "9000"})
        self.ask("POST", new + "/transfers", {"id": "overdrawn", "debit_account": "promo", "credit_account": "bank", "amount": "5000"})
        self.ask("PATCH", new + "/accounts/promo", {"frozen": "both", "metadata": {"old": None, "new": 1.10}})
        self.ctl("period", "close", "2019-12-31", "--ledger", "new")

        def state():
            fields = {"": "metadata time_zone search closed_through", "/chart": "version classes",
                      "/accounts/promo": "version overdraft frozen metadata"}
            return ([self.ask("GET", new + path)[name] for path, names in fields.items() for name in names.split()],
                    [[leg["amount"] for leg in self.ask("GET", f"{new}/transactions/{name}")["transfers"]] for name in ("sourced", "sweep", "rest")])
        expected, resend = state(), self.listed_after(point, "new", without="mistake")
        self.cluster = self.enterContext(self.restored("--at", point, "--pause"))
        for counts in ((9, 6), (0, 0)):
            sent = json.loads(self.ctl(*resend))
            self.assertEqual(((sent["posted"], sent.get("changes", 0)), state()), (counts, expected), sent)


if __name__ == "__main__":
    unittest.main()
