"""All data centres are lost, and the books go on from the backup."""
import http.client
import json
import os
import signal
import subprocess
import threading
import time
import unittest

from cluster import Cluster, program, until

PAYERS = 6
PAUSE = 0.03  # seconds between two payments of a payer


class Payer(threading.Thread):
    """Pays 1 from `payer` to `payee` again and again, and keeps which ids were confirmed, and when."""

    def __init__(self, cluster, number):
        super().__init__(daemon=True)
        self.cluster, self.number = cluster, number
        self.confirmed = {}  # by id: when it was asked for
        self.sent = []
        self.ends = False

    def transfer(self, transfer_id):
        ledger = ("main", "apart")[len(self.sent) % 2]
        return ledger, {"id": transfer_id, "debit_account": "payer", "credit_account": "payee", "amount": "1"}

    def run(self):
        connection = self.cluster.connect(self.cluster.names[self.number % 3], timeout=3)
        while not self.ends:
            ledger, body = self.transfer(f"p{self.number}-{len(self.sent)}")
            self.sent.append((ledger, body))
            begun = time.time()
            try:
                status, _ = self.cluster.call(self.cluster.names[0], "POST", f"/v1/ledgers/{ledger}/transfers", body, connection)
            except (OSError, http.client.HTTPException):  # the node was killed
                return
            if status in (200, 201):
                self.confirmed[body["id"]] = begun
            time.sleep(PAUSE)


class RestoreTest(unittest.TestCase):
    def balances(self, cluster):
        found = {}
        for ledger in ("main", "apart"):
            status, account = cluster.call("dc1", "GET", f"/v1/ledgers/{ledger}/accounts/payee")
            self.assertEqual(status, 200, account)
            found[ledger] = int(account["balances"]["balance"])
        return found

    def restored(self, url, key, *flags):
        """A cluster that runs with the books of the backup."""
        cluster = Cluster(restore=["--restore", url, "--identity", key, *flags])
        cluster.__enter__()
        self.addCleanup(cluster.__exit__)
        cluster.start("dc1")
        self.assertEqual(cluster.end_of("dc1"), 65, "nobody begins without the books")
        self.assertIn("run `ledgerd restore` first", cluster.log("dc1"))
        cluster.start(entry=f"restore --from {url} --identity {key}")
        for name in cluster.names:
            self.assertEqual(cluster.end_of(name, 60), 0, cluster.log(name)[-2000:])
        cluster.start()
        cluster.wait_ready()
        return cluster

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
            folder = os.path.join(old.folder, "backup")
            os.mkdir(folder)
            url, key = "file:" + folder, os.path.join(old.folder, "books.key")
            recipient = old.run("ledgerctl", "backup", "key", "--out", key).stdout.strip()
            doors = ",".join(f"https://127.0.0.1:{old.https[name]}" for name in old.names)
            writer = subprocess.Popen([program("ledgerctl"), "backup", "run", "--to", url, "--recipient", recipient, "--every", "200ms",
                                       "--endpoints", doors, "--ca", old.ca, "--api-key-file", old.key_file], stderr=subprocess.DEVNULL)
            self.addCleanup(writer.wait)
            self.addCleanup(writer.kill)
            payers = [Payer(old, number) for number in range(PAYERS)]
            for payer in payers:
                payer.start()

            def copied():
                done = old.run("ledgerctl", "backup", "status", "--from", url, "--json", check=False)
                clusters = json.loads(done.stdout)["clusters"] if done.returncode == 0 else []
                return clusters and clusters[0]["entries"] > 300
            until(copied, 60, "much is in the backup")
            time.sleep(12)  # so that a moment can be named at which payments ran
            named = time.time() - 11
            time.sleep(2)
            status, page = old.call("dc1", "GET", "/v1/ledgers/main/events?start=newest")
            self.assertEqual(status, 200, page)
            seen = page["next_cursor"]
            lost_at = time.time()
            for name in old.names:
                old.kill(name)
            for payer in payers:
                payer.ends = True
            for payer in payers:
                payer.join(timeout=30)
            writer.send_signal(signal.SIGTERM)
            writer.wait(timeout=60)
            for name in old.names:
                subprocess.run(["rm", "-rf", old.data_dir(name)], check=True)
            confirmed = {transfer: at for payer in payers for transfer, at in payer.confirmed.items()}
            sent = [transfer for payer in payers for transfer in payer.sent]

            with self.subTest("as much as there is"):
                new = self.restored(url, key)
                self.check_audit(new)
                there = sum(self.balances(new).values())
                self.assertGreaterEqual(there, sum(at < lost_at - 2 for at in confirmed.values()))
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
                subprocess.run(["rm", "-rf", new.data_dir("dc3")], check=True)
                new.start("dc3", entry="rejoin")
                new.wait_ready("dc3")
                self.check_audit(new)

            with self.subTest("a moment that was named"):
                text = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(named)) + "Z"
                named = int(named)
                new = self.restored(url, key, "--at", text)
                self.check_audit(new)
                there = sum(self.balances(new).values())
                # A payment of that moment may lie on either side of it.
                self.assertGreaterEqual(there, sum(at < named - 1 for at in confirmed.values()))
                self.assertLessEqual(there, sum(at < named for at in confirmed.values()) + PAYERS)
                self.check_events(new, seen)


if __name__ == "__main__":
    unittest.main()
