"""All data centres are lost, and the books go on from the backup."""
import http.client
import json
import os
import pathlib
import re
import shutil
import subprocess
import threading
import time
import unittest

from backups import Backup
from books import MAIN, Books
from cluster import Cluster, until
from proof_verifier import is_signed

PAYERS = 6
PAUSE = 0.03  # seconds between two payments of a payer


def keep_proof(cluster, ledger, transfer, *flags):
    path = pathlib.Path(cluster.folder, transfer + ".proof")
    path.write_text(cluster.ledgerctl("audit", "proof", "get", ledger, transfer, *flags).stdout, encoding="utf-8")
    return str(path)


class Payer(threading.Thread):
    """Pays 1 from `payer` to `payee` again and again, and keeps which ids were confirmed, and when."""

    def __init__(self, cluster, number):
        super().__init__(daemon=True)
        self.cluster, self.number = cluster, number
        self.confirmed = {}  # by id: when it was committed
        self.sent = []
        self.ends = False

    def transfer(self, transfer_id):
        ledger = ("main", "apart")[len(self.sent) % 2]
        return ledger, {"id": transfer_id, "debit_account": "payer", "credit_account": "payee", "amount": "1"}

    def run(self):
        connection = self.cluster.connect(self.cluster.names[self.number % 3], timeout=15)
        while not self.ends:
            ledger, body = self.transfer(f"p{self.number}-{len(self.sent)}")
            self.sent.append((ledger, body))
            try:
                status, answer = self.cluster.call(self.cluster.names[0], "POST", f"/v1/ledgers/{ledger}/transfers", body, connection)
            except (OSError, http.client.HTTPException):  # the node was killed
                return
            if status in (200, 201):
                self.confirmed[body["id"]] = answer["committed_at"]
            time.sleep(PAUSE)


class RestoreTest(unittest.TestCase):
    def balances(self, cluster):
        found = {}
        for ledger in ("main", "apart"):
            status, account = cluster.call("dc1", "GET", f"/v1/ledgers/{ledger}/accounts/payee")
            self.assertEqual(status, 200, account)
            found[ledger] = int(account["balances"]["balance"])
        return found

    def check_audit(self, cluster):
        def passes():
            done = cluster.ledgerctl("audit", "run", "--json", check=False)
            return done.returncode == 0 or (done.returncode == 5 and self.fail(done.stdout[-2000:]))
        until(passes, 60, "the audit of the restored books passes")
        self.assertEqual(cluster.ledgerctl("audit", "quick", check=False).returncode, 0)

    def check_events(self, cluster, seen):
        """Who had seen events that are no more hears of it, and misses none that come."""
        status, problem = cluster.call("dc1", "GET", f"/v1/ledgers/main/events?cursor={seen}")
        self.assertEqual((status, problem["code"]), (410, "books_restored"), problem)
        status, answer = cluster.call("dc3", "POST", "/v1/ledgers/main/transfers",
                                      {"id": "after", "debit_account": "payer", "credit_account": "payee", "amount": "1"})
        self.assertEqual(status, 201, answer)
        status, page = cluster.call("dc1", "GET", f"/v1/ledgers/main/events?cursor={problem['next_cursor']}&wait=5")
        self.assertEqual(status, 200, page)
        self.assertIn("after", json.dumps(page["data"]))

    def statement(self, cluster, ledger):
        """By transfer: when it was committed."""
        lines, cursor = {}, ""
        while True:
            status, page = cluster.call("dc2", "GET", f"/v1/ledgers/{ledger}/accounts/payee/postings?limit=1000{cursor}")
            self.assertEqual(status, 200, page)
            lines.update({line["transfer_id"]: line["committed_at"] for line in page["data"]})
            if not page["has_more"]:
                return lines
            cursor = "&cursor=" + page["next_cursor"]

    def test_all_disks_are_lost_under_load(self):
        with Cluster() as old:
            old.start()
            old.wait_ready()
            status, body = old.call("dc1", "POST", "/v1/ledgers", {"id": "apart", "placement": "spread"})
            self.assertIn(status, (200, 201), body)
            for ledger in ("main", "apart"):
                for account in ("payer", "payee"):
                    status, body = old.call("dc1", "POST", f"/v1/ledgers/{ledger}/accounts", {"id": account, "asset": "USD/2"})
                    self.assertIn(status, (200, 201), body)
            backup = Backup(self, old)
            writer = backup.start_writer()
            payers = [Payer(old, number) for number in range(PAYERS)]
            for payer in payers:
                payer.start()
            until(lambda: "p0-1" in payers[0].confirmed, 60, "payments run")
            early = keep_proof(old, "apart", "p0-1")
            named = until(lambda: payers[0].confirmed.get("p0-41"), 60, "many were confirmed")  # it is finished on no shard then
            later = until(lambda: payers[0].confirmed.get("p0-70"), 60, "and more")
            late = keep_proof(old, "main", "p0-70")
            until(lambda: (backup.status()["restorable_until"] or "") > later, 60, "they are in the backup")
            status, page = old.call("dc1", "GET", "/v1/ledgers/main/events?start=newest")
            self.assertEqual(status, 200, page)
            seen = page["next_cursor"]
            for name in old.names:
                old.kill(name)
            for payer in payers:
                payer.ends = True
                payer.join(timeout=30)
            writer.terminate()
            writer.wait(timeout=60)
            for name in old.names:
                shutil.rmtree(old.data_dir(name))
            confirmed = {transfer: at for payer in payers for transfer, at in payer.confirmed.items()}
            sent = [transfer for payer in payers for transfer in payer.sent]

            with self.subTest("as much as there is"):
                new = backup.restored()
                self.check_audit(new)
                there = sum(self.balances(new).values())
                self.assertGreaterEqual(there, sum(at <= later for at in confirmed.values()))
                self.assertLessEqual(there, len(sent))
                # Whoever asks again, under the same ids, doubles nothing and loses nothing.
                connection = new.connect("dc2")
                self.addCleanup(connection.close)
                for ledger, body in sent:
                    status, answer = new.call("dc2", "POST", f"/v1/ledgers/{ledger}/transfers", body, connection)
                    self.assertIn(status, (200, 201), answer)
                self.assertEqual(sum(self.balances(new).values()), len(sent))
                # A disk is lost in the new cluster too.
                new.kill("dc3")
                shutil.rmtree(new.data_dir("dc3"))
                os.remove(new.log_path("dc3"))
                new.start("dc3")
                self.assertEqual(new.end_of("dc3"), 65)
                self.assertIn("run `ledgerd rejoin --config", new.log("dc3"))
                self.assertNotIn("ledgerd restore", new.log("dc3"))
                new.start("dc3", entry="rejoin")
                new.wait_ready("dc3")
                self.check_audit(new)

            with self.subTest("a moment that was named"):
                new = backup.restored("--at", named)
                self.check_audit(new)
                told = {transfer: at for transfer, at in confirmed.items() if at <= named}
                self.assertEqual({**self.statement(new, "main"), **self.statement(new, "apart")}, told)
                balances = self.balances(new)
                self.assertEqual(sum(balances.values()), len(told))
                payee, payer = json.loads(backup.read("--ledger", "apart", "--at", named, "--json"))["accounts"]
                self.assertEqual([int(payee["credits_posted"]), int(payer["debits_posted"])], [balances["apart"]] * 2)
                self.assertIn("still in the ledger", new.ledgerctl("audit", "proof", "recheck", early).stdout)
                new.run("ledgerctl", "proof", "verify", keep_proof(new, "apart", "p0-41", "--since", early))
                gone = new.ledgerctl("audit", "proof", "recheck", late, check=False)
                self.assertEqual(gone.returncode, 3, gone)
                self.assertIn("came after the restore point of generation 1", gone.stdout)
                since = new.run("ledgerctl", "proof", "verify", keep_proof(new, "main", "p0-0", "--since", late), check=False)
                self.assertIn("the older tree head came after the restore point of generation 1", since.stdout)
                self.check_events(new, seen)


class AfterAMistake(Books, unittest.TestCase):
    def setUp(self):
        self.cluster = self.old = self.enterContext(Cluster(shards=1))
        self.old.start()
        self.old.wait_ready()
        self.backup = Backup(self, self.old)
        for account in ("a", "b"):
            self.old.open_account(account)

    def move(self, transfer, door="dc1"):
        return self.post(door, "/transfers", id=transfer, debit_account="a", credit_account="b", amount="1")

    def totals(self):
        return {account["id"]: account["balances"] for account in self.cluster.call("dc1", "GET", MAIN + "/accounts")[1]["data"]}

    def test_a_wrong_payment_is_taken_out_and_the_rest_is_kept(self):
        backup = self.backup
        before = self.move("right")["committed_at"]
        right = self.totals()
        self.move("wrong")
        self.book()
        self.pay("dc1", "lapses", 90000, pending=True, timeout_seconds=2)
        until(lambda: self.old.call("dc1", "GET", MAIN + "/transfers/lapses")[1]["status"] == "expired", 30, "the hold expires")
        self.pay("dc1", "spends", 90000)
        rich = {"metadata": {"a": [1]}, "code": "=c", "effective_at": "2026-01-31T12:00:00Z", "amount_mode": "up_to",
                "conditions": [{"account": "alice", "available": {"gte": "1"}}]}
        self.pay("dc1", "rich", **rich)
        proof = keep_proof(self.old, "main", "rich")
        expected = {**self.totals(), **right}
        backup.copy()
        for name, check in (("hledger", ["hledger", "check", "-f"]), ("beancount", ["bean-check"]), ("camt.053", ["xmllint", "--noout"])):
            path = pathlib.Path(self.old.folder, "books." + name)
            path.write_text(backup.read("--format", name, *(["--account", "shop"] if name == "camt.053" else [])), encoding="utf-8")
            self.assertIn("reversed-3", path.read_text(encoding="utf-8"))
            subprocess.run([*check, path], check=True)
        rows = backup.read("--format", "csv", "--after", before).splitlines()
        self.assertTrue(rows.pop(1).startswith("wrong,"))
        ids = pathlib.Path(self.old.folder, "ids.csv")

        self.cluster = new = backup.restored("--at", before)
        resend = ["backup", "resend", *backup.source, "--ids", ids, "--json"]
        ids.write_text("pay-1\npay-l\n", encoding="utf-8")
        self.assertIn('line 2: the backup has no committed transaction "pay-l"', new.ledgerctl(*resend, check=False).stderr)
        ids.write_text("pay-1\n", encoding="utf-8")
        self.assertIn("insufficient_funds", new.ledgerctl(*resend, check=False).stdout, "without what funded it")
        ids.write_text("\r\n".join(["To be kept", "", *rows, ";;"]).replace(",", ";"), encoding="utf-8-sig")
        self.assertEqual(json.loads(new.ledgerctl(*resend).stdout), {"posted": 52, "there_before": 0, "refused": [], "changes": 1})
        self.assertEqual(new.call("dc1", "GET", MAIN + "/transfers/refused")[1]["status"], "cancelled", "the declined id stays used")
        self.assertEqual(json.loads(new.ledgerctl(*resend).stdout), {"posted": 0, "there_before": 52, "refused": []})
        self.pay("dc1", "rich", **rich)
        self.assertEqual(self.totals(), expected)
        self.assertIn("booked again", new.ledgerctl("audit", "proof", "recheck", proof).stdout)

        # Restored once more, the books tell of both cuts.
        backup.copy(new)
        again = backup.restored("--cluster", json.loads(pathlib.Path(new.genesis).read_text(encoding="utf-8"))["cluster_id"], names=("dc1",))
        newest = json.loads(pathlib.Path(keep_proof(again, "main", "rich")).read_text(encoding="utf-8"))
        self.assertEqual([record["generation"] for record in newest["head"]["restores"]], [1, 2])
        self.assertTrue(is_signed(newest["head"], os.path.join(again.certificates, "dc1.signing.pem")), "for who knows nothing of restores")
        newest["head"]["restores"][0]["log_index"] -= 1
        ids.write_text(json.dumps(newest), encoding="utf-8")
        self.assertEqual(again.run("ledgerctl", "proof", "verify", ids, check=False).returncode, 5)

    def test_the_printed_end_of_a_restore_includes_its_last_transfer(self):
        last = self.move("last")["committed_at"]
        backup = self.backup
        backup.copy()
        verified = self.old.run("ledgerctl", "backup", "verify", *backup.source).stdout
        created = self.old.run("ledgerd", "init", "--restore", backup.url, "--identity", backup.key, "--data-centres", "dc1",
                               "--peers", "dc1=127.0.0.1:1", "--out", os.path.join(self.old.folder, "restored.json")).stdout
        newest = re.search(r"newest restored entry: (\S+)", verified)[1]
        self.assertGreaterEqual(newest, last)
        self.assertIn(f"newest restored entry: {newest}\n", created)
        self.assertIn("guaranteed complete up to: ", verified)

    def test_an_empty_list_is_nothing_to_resend(self):
        idle_since = self.move("earlier")["committed_at"]
        self.backup.copy()
        header = self.backup.read("--format", "csv", "--after", idle_since)
        self.assertEqual(len(header.splitlines()), 1)
        ids = pathlib.Path(self.old.folder, "ids.csv")
        resend = ["backup", "resend", *self.backup.source, "--ids", ids, "--json"]
        for text in (header, "\ufeff" + header.replace(",", ";").replace("\n", "\r\n;;\r\n"), "", "\n"):
            ids.write_text(text, encoding="utf-8")
            done = self.old.ledgerctl(*resend)
            self.assertEqual(json.loads(done.stdout), {"posted": 0, "there_before": 0, "refused": []})
            self.assertIn("nothing to resend", done.stderr)
        ids.write_text(header + ",a row without its id\n", encoding="utf-8")
        self.assertEqual(self.old.ledgerctl(*resend, check=False).returncode, 2)

    def test_the_title_of_an_export_is_plain_text(self):
        self.backup.copy()
        self.assertEqual(self.backup.read("--format", "hledger").splitlines()[0], "; ledger main (from a backup)")

    def test_a_drill_cluster_is_only_read(self):
        self.move("one")
        self.backup.copy()
        drill = self.backup.restored("--drill", names=("dc1",))
        self.assertEqual(drill.balance("dc1", "b"), 1)
        status, problem = drill.call("dc1", "POST", MAIN + "/transfers", {"debit_account": "a", "credit_account": "b", "amount": "1"})
        self.assertEqual(status, 403, problem)
        self.assertIsNone(drill.call("dc1", "GET", "/v1/audit/tree-heads")[1]["public_key"])
        self.assertIn("restored as a drill", self.backup.copy(drill, check=False).stderr)

    def test_disks_that_are_left_give_what_the_backup_lacks(self):
        old = self.old
        self.backup.copy()
        old.kill("dc3")
        for number in range(20):
            self.move(f"late-{number}")
        old.kill("dc1")
        old.kill("dc2")
        disks = [old.data_dir("dc1"), old.data_dir("dc2")]
        files = {path: path.stat().st_mtime_ns for path in pathlib.Path(disks[0]).rglob("*")}
        salvage = ["ledgerctl", "backup", "salvage", *self.backup.to, "--genesis", old.genesis]
        self.assertIn("is a copy of another", old.run(*salvage, disks[0], disks[0], check=False).stderr)
        old.run(*salvage, *disks)
        self.assertEqual({path: path.stat().st_mtime_ns for path in pathlib.Path(disks[0]).rglob("*")}, files)
        new = self.backup.restored()
        self.assertEqual(new.balance("dc1", "b"), 20)
        new.ledgerctl("audit", "run")
        new.kill("dc1")
        self.assertIn("does not belong to cluster", old.run(*salvage, new.data_dir("dc1"), check=False).stderr)

    def test_two_disks_set_back_together_stop_the_writer(self):
        old = self.old
        writer = self.backup.start_writer()
        for name in old.names:
            old.kill(name)
        for name in ("dc1", "dc2"):
            shutil.copytree(old.data_dir(name), old.data_dir(name) + ".copy")
        old.start("dc1", "dc2")
        old.wait_ready("dc1", "dc2")
        last = [self.move(f"lost-{number}") for number in range(10)][-1]
        proof = keep_proof(old, "main", last["id"])
        until(lambda: (self.backup.status()["restorable_until"] or "") >= last["committed_at"], 30, "they are in the backup")
        for name in ("dc1", "dc2"):
            old.kill(name)
        for name in ("dc1", "dc2"):
            old.forget(name)
            shutil.rmtree(old.data_dir(name))
            os.rename(old.data_dir(name) + ".copy", old.data_dir(name))
        old.start()
        old.wait_ready()
        self.assertEqual(old.balance("dc1", "b"), 0, "no node can know")
        self.assertIn("no restore explains this", old.ledgerctl("audit", "proof", "recheck", proof, check=False).stdout)
        self.assertIn("the cluster's history has changed", writer.communicate(timeout=90)[1])
        self.assertEqual(writer.returncode, 5)
        self.assertEqual([report["history_changed"] for report in old.call("dc1", "GET", "/v1/backups")[1]["data"]], [True])
        until(lambda: "BackupHistoryChanged" in old.ledgerctl("alerts", check=False).stdout, 30, "the nodes raise the alert")
        new = self.backup.restored()
        self.assertEqual(new.balance("dc1", "b"), 10)
        new.ledgerctl("audit", "run")


if __name__ == "__main__":
    unittest.main()
