"""Personal data is sealed at the door, and nothing that is left opens it once its key is destroyed."""
import concurrent.futures
import json
import os
import shutil
import tempfile
import unittest

from backups import Backup
from cluster import Cluster, until
from key_files import contents, key_id, open_text, sealed_bytes, subject_keys

MAIN = "/v1/ledgers/main"
ACCOUNT, TRANSFER = 1, 2
LEAVES = {"name": "Wilhelmina Featherstonehaugh", "zip": 10100}
STAYS = {"name": "Bartholomew Quackenbush"}
PAYMENT = {"id": "pay", "debit_account": "bank", "credit_account": "a1", "amount": "5", "subject": "1", "personal": LEAVES}
OPENING = {"id": "a1", "asset": "USD/2", "subject": "1", "personal": LEAVES}


def call(cluster, name, method, path, body=None):
    """Again where the answer says so, as a client does."""
    def answer():
        said = cluster.call(name, method, MAIN + path, body)
        return said if said[0] != 503 else None
    return until(answer, 60, f"{name} answers {method} {path}")


def place(cluster, *names):
    return os.path.join(cluster.folder, *names)


def copy(source, target):
    """Of a node that does not run."""
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(source, target)


class PersonalTest(unittest.TestCase):
    def expect(self, status, cluster, name, method, path, body=None):
        said, answer = call(cluster, name, method, path, body)
        self.assertEqual(said, status, answer)
        return answer

    def read(self, cluster, name, path):
        return self.expect(200, cluster, name, "GET", path + "/personal")

    def begin(self, mirrors=()):
        cluster = self.enterContext(Cluster(shards=3))
        for name in mirrors:
            cluster.write_config(name, key_mirror_dir=f"mirror-{name}", key_mirror_key_file=f"mirror-{name}.key")
        cluster.start()
        cluster.wait_ready()
        cluster.open_account("bank", normal_side="debit", limit="none")
        return cluster

    def keys_of(self, cluster, name, folder=None, key_file=None):
        """What one store holds."""
        with tempfile.TemporaryDirectory() as apart:
            shutil.copy(place(cluster, key_file or f"master-{name}.key"), apart)
            return subject_keys(apart, place(cluster, folder or f"data-{name}/keys"))

    def check_audit(self, cluster):
        def passes():
            done = cluster.ledgerctl("audit", "run", "--json", check=False)
            return done.returncode == 0 or (done.returncode == 5 and self.fail(done.stdout[-2000:]))
        until(passes, 60, "the audit passes")

    def check_forgotten(self, cluster):
        for name in cluster.names:
            for path in ("/accounts/a1", "/transfers/pay"):
                self.assertEqual(self.read(cluster, name, path), {"id": path.split("/")[2], "subject": "1", "personal": None, "forgotten": True})
            self.assertEqual(self.read(cluster, name, "/accounts/a2")["personal"], STAYS)

    def restore(self, backup, keys, key_file):
        """A cluster with the books of the backup; dc1 gets the keys, and the others have them of it."""
        cluster = backup.restored()
        cluster.stop("dc1")
        copy(keys, place(cluster, "data-dc1", "keys"))
        shutil.copy(key_file, place(cluster, "master-dc1.key"))
        cluster.start("dc1")
        cluster.wait_ready()
        return cluster

    def destroy_while_one_is_away(self, cluster):
        begun = self.expect(202, cluster, "dc1", "DELETE", "/subjects/1/key")
        self.assertEqual(begun["status"], "forgetting")
        until(lambda: call(cluster, "dc2", "GET", "/subjects/1/key")[1]["waiting_for"] == ["dc3"], 30, "only dc3 is waited for")
        self.assertTrue(self.read(cluster, "dc2", "/accounts/a1")["forgotten"])
        self.assertEqual(len(self.keys_of(cluster, "dc3")), 2)
        cluster.start("dc3")
        cluster.wait_ready("dc3")
        self.assertIsNone(self.read(cluster, "dc3", "/accounts/a1")["personal"])
        until(lambda: len(self.keys_of(cluster, "dc3")) == 1, 30, "dc3 destroys the key, though nobody asks")
        until(lambda: call(cluster, "dc2", "GET", "/subjects/1/key")[1]["status"] == "forgotten", 30, "all have said so")
        self.assertEqual(self.expect(200, cluster, "dc3", "DELETE", "/subjects/1/key"), {"subject": "1", "status": "forgotten", "waiting_for": []})

    def test_nothing_that_is_left_opens_the_text(self):
        cluster = self.begin(mirrors=("dc1", "dc3"))
        account = self.expect(201, cluster, "dc1", "POST", "/accounts", OPENING)
        other = self.expect(201, cluster, "dc2", "POST", "/accounts", {"id": "a2", "asset": "USD/2", "subject": "2", "personal": STAYS})
        payment = self.expect(201, cluster, "dc3", "POST", "/transfers", PAYMENT)
        self.assertEqual(self.read(cluster, "dc2", "/transfers/pay")["personal"], LEAVES)
        self.assertRegex(cluster.log("dc2"), "personal data was read key=test ledger=main transfer=pay")
        for name in ("dc1", "dc3"):
            until(lambda name=name: len(self.keys_of(cluster, name, f"mirror-{name}", f"mirror-{name}.key")) == 2, 30, "the mirror has the keys")
        backup = Backup(self, cluster)
        backup.copy()
        for name in cluster.names:
            cluster.stop(name)
            copy(cluster.data_dir(name), place(cluster, "copies", name))
            if name != "dc2":
                copy(place(cluster, f"mirror-{name}"), place(cluster, "copies", f"mirror-{name}"))
            if name != "dc3":
                cluster.start(name)
                cluster.wait_ready()

        # Each copy opens the text for as long as the key lives.
        for folder, key_file in [(name, f"master-{name}.key") for name in cluster.names] + [("mirror-dc3", "mirror-dc3.key")]:
            keys = self.keys_of(cluster, "", f"copies/{folder}", key_file)
            self.assertEqual(json.loads(open_text(keys, ACCOUNT, account)), LEAVES)
            self.assertEqual(json.loads(open_text(keys, TRANSFER, payment)), LEAVES)
        key, = (key for key in keys if key_id(key) == sealed_bytes(account)[:8])

        self.destroy_while_one_is_away(cluster)
        self.check_forgotten(cluster)
        self.assertEqual(self.expect(200, cluster, "dc2", "POST", "/transfers", PAYMENT)["personal_sealed"], payment["personal_sealed"])
        self.expect(200, cluster, "dc3", "POST", "/accounts", OPENING)
        for method, path, body in (("POST", "/transfers", {**PAYMENT, "id": "new"}), ("POST", "/accounts", {**OPENING, "id": "new"}),
                                   ("PATCH", "/accounts/a1", {"subject": "1", "personal": STAYS})):
            self.assertEqual(self.expect(410, cluster, "dc1", method, path, body)["code"], "subject_forgotten")
        self.assertEqual(cluster.balance("dc1", "a1"), 5)
        self.check_audit(cluster)

        # The keys of the node that was away, as they were, are put back.
        cluster.stop("dc3")
        copy(place(cluster, "copies", "dc3", "keys"), place(cluster, "data-dc3", "keys"))
        cluster.start("dc3")
        cluster.wait_ready()
        self.check_forgotten(cluster)
        for name in cluster.names:
            cluster.stop(name)

        # The books of the day before know of no destruction: with the mirror of today, and with that of then.
        today = self.restore(backup, place(cluster, "mirror-dc1"), place(cluster, "mirror-dc1.key"))
        self.check_forgotten(today)
        self.expect(410, today, "dc2", "POST", "/accounts", {**OPENING, "id": "new"})
        self.check_audit(today)
        for name in today.names:
            today.stop(name)
        then = self.restore(backup, place(cluster, "copies", "mirror-dc3"), place(cluster, "mirror-dc3.key"))
        for name in then.names:
            def lacks_key(name=name):
                status, answer = then.call(name, "GET", MAIN + "/accounts/a1/personal")
                self.assertEqual(status, 503, answer)
                return "no reachable node has the subject's encryption key" in answer["detail"]
            until(lacks_key, 30, "nobody has the key")

        folders = (cluster.folder, today.folder, then.folder)
        keys = subject_keys(*folders)
        self.assertIsNone(open_text(keys, ACCOUNT, account))
        self.assertIsNone(open_text(keys, TRANSFER, payment))
        self.assertEqual(json.loads(open_text(keys, ACCOUNT, other)), STAYS)
        for path, data in [*contents(*folders), ("the backup, opened", backup.read().encode())]:
            for secret in (b"Featherstonehaugh", b"Quackenbush", key, key.hex().encode()):
                self.assertFalse(secret in data, path)

    def begin_with_mirror(self):
        cluster = self.begin(mirrors=("dc1",))
        self.expect(201, cluster, "dc1", "POST", "/accounts", OPENING)
        self.expect(201, cluster, "dc1", "POST", "/accounts", {"id": "a2", "asset": "USD/2", "subject": "2", "personal": STAYS})
        self.expect(201, cluster, "dc1", "POST", "/transfers", PAYMENT)
        self.await_mirror(cluster, 2)
        return cluster

    def await_mirror(self, cluster, keys):
        until(lambda: len(self.keys_of(cluster, "dc1", "mirror-dc1", "mirror-dc1.key")) == keys, 30, f"the mirror has {keys} keys")

    def await_erasure(self, cluster):
        until(lambda: call(cluster, "dc2", "DELETE", "/subjects/1/key")[1]["status"] == "forgotten", 30, "the erasure finishes")
        self.check_forgotten(cluster)

    def test_a_restore_that_moves_the_key_file_of_the_mirror(self):
        """An earlier manual said to move it to the place of the master key."""
        old = self.begin_with_mirror()
        backup = Backup(self, old)
        backup.copy()
        for name in old.names:
            old.kill(name)
        new = backup.restored()
        new.stop("dc1")
        copy(place(old, "mirror-dc1"), place(new, "data-dc1", "keys"))
        shutil.move(place(old, "mirror-dc1.key"), place(new, "master-dc1.key"))
        new.write_config("dc1", key_mirror_dir=place(old, "mirror-dc1"), key_mirror_key_file=place(old, "mirror-dc1.key"))
        new.start("dc1")
        new.wait_ready()
        self.assertEqual(self.read(new, "dc3", "/accounts/a1")["personal"], LEAVES)
        copy(place(old, "mirror-dc1"), place(new, "mirror-before"))
        self.await_erasure(new)
        self.await_mirror(old, 1)
        shutil.copy(place(old, "mirror-dc1.key"), new.folder)
        self.assertEqual(len(subject_keys(new.folder, place(old, "mirror-dc1"))), 1)

    def test_metrics_show_a_mirror_that_fails_or_hangs(self):
        cluster = self.begin_with_mirror()
        key_file, folder = place(cluster, "mirror-dc1.key"), place(cluster, "mirror-dc1")

        def await_metric(name, condition):
            until(lambda: condition(cluster.metric("dc1", f"paxledger_key_mirror_{name}")), 30, f"{name} changes")
        self.assertEqual(cluster.metric("dc1", "paxledger_key_mirror_failing"), 0)
        self.assertNotIn("paxledger_key_mirror", cluster.call("dc2", "GET", "/metrics")[1])
        shutil.rmtree(folder)
        self.await_mirror(cluster, 2)

        # The key file may only be out of reach, so the node must not give up the mirror's content.
        os.remove(key_file)
        await_metric("failing", lambda value: value == 1)
        self.assertIn("mirror-dc1.key is missing", cluster.log("dc1"))
        self.assertEqual(self.expect(202, cluster, "dc2", "DELETE", "/subjects/1/key")["waiting_for"], ["dc1"])
        self.assertTrue(os.listdir(folder))
        await_metric("age_seconds", lambda value: value > 5)
        shutil.rmtree(folder)
        await_metric("failing", lambda value: value == 0)
        await_metric("age_seconds", lambda value: value <= 5)
        self.await_erasure(cluster)
        self.await_mirror(cluster, 1)

        os.mkfifo(key_file + ".pipe")  # reading it never returns
        os.rename(key_file + ".pipe", key_file)
        await_metric("age_seconds", lambda value: value > 5)
        self.assertEqual(cluster.metric("dc1", "paxledger_key_mirror_failing"), 0)

    def test_every_door_seals_alike(self):
        cluster = self.begin()
        self.expect(200, cluster, "dc1", "POST", "/accounts?dry_run=true", OPENING)
        for method in ("GET", "DELETE"):
            self.assertEqual(self.expect(404, cluster, "dc1", method, "/subjects/1/key")["code"], "subject_not_found")
        with concurrent.futures.ThreadPoolExecutor(3) as pool:
            for n in range(10):  # three doors make a key at once
                body = {**OPENING, "id": f"a{n}", "subject": str(n)}
                answers = list(pool.map(lambda name, body=body: call(cluster, name, "POST", "/accounts", body), cluster.names))
                self.assertLessEqual({status for status, _ in answers}, {200, 201}, answers)
                self.assertEqual(len({answer["personal_sealed"] for _, answer in answers}), 1)
        self.assertEqual(self.expect(200, cluster, "dc3", "GET", "/subjects/1/key")["status"], "active")
        self.expect(201, cluster, "dc1", "POST", "/transfers", PAYMENT)
        self.expect(200, cluster, "dc2", "POST", "/transfers", {**PAYMENT, "personal": dict(reversed(LEAVES.items()))})
        self.expect(409, cluster, "dc3", "POST", "/transfers", {**PAYMENT, "personal": STAYS})
        plain = {"debit_account": "bank", "credit_account": "a1", "amount": "1"}
        self.expect(201, cluster, "dc1", "POST", "/transactions", {"id": "two", "transfers": [plain, {**plain, "subject": "2", "personal": STAYS}]})
        self.assertEqual(self.read(cluster, "dc2", "/transfers/two~0"), {"id": "two~0", "subject": None, "personal": None, "forgotten": False})
        self.assertEqual(self.read(cluster, "dc2", "/transfers/two~1")["personal"], STAYS)
        self.expect(200, cluster, "dc2", "PATCH", "/accounts/a1", {"subject": "new", "personal": STAYS})
        self.assertEqual(self.read(cluster, "dc3", "/accounts/a1")["personal"], STAYS)

    def test_a_node_that_was_away_gets_thousands_of_keys(self):
        cluster = self.begin()
        cluster.stop("dc3")
        accounts = [{"id": f"a{n}", "asset": "USD/2", "subject": str(n), "personal": {"number": n}} for n in range(3000)]
        status, opened = cluster.call("dc1", "POST", MAIN + "/accounts/batch", {"accounts": accounts}, headers={"Request-Timeout-Ms": "14000"})
        self.assertEqual(status, 200, opened)
        self.assertEqual([item for item in opened["data"] if item["status"] != "opened"][:1], [])
        self.assertEqual(len(self.keys_of(cluster, "dc2")), len(accounts))
        cluster.start("dc3")
        cluster.wait_ready()
        self.assertEqual(self.read(cluster, "dc3", "/accounts/a2900")["personal"], {"number": 2900})
        until(lambda: self.keys_of(cluster, "dc3") == self.keys_of(cluster, "dc1"), 60, "dc3 has all keys")

    def test_without_a_key_store(self):
        cluster = self.enterContext(Cluster(shards=3))
        cluster.write_config("dc1", master_key_file="data-dc1/master.key")
        cluster.start("dc1")
        self.assertEqual(cluster.end_of("dc1"), 78)
        self.assertIn("master_key_file: must be outside data_dir", cluster.log("dc1"))
        for name in ("dc1", "dc2"):
            cluster.write_config(name, master_key_file="")
        cluster.start()
        cluster.wait_ready()
        self.assertEqual(self.expect(409, cluster, "dc1", "POST", "/accounts", OPENING)["code"], "no_key_store")
        until(lambda: "majority of the data centres" in cluster.call("dc3", "POST", MAIN + "/accounts", OPENING)[1]["detail"], 30,
              "one data centre is not enough for a key")
        self.expect(404, cluster, "dc3", "GET", "/accounts/a1")


if __name__ == "__main__":
    unittest.main()
