"""What a point-in-time restore does to webhook receivers, settings and API keys."""
import json
import pathlib
import time
import unittest

from backups import Backup
from cluster import Cluster, until
from tokens_test import AUDIENCE, ISSUER, Certificate, Issuer, Key
from webhooks_test import Receiver, is_signed

CONFIG = {"webhooks": {"loopback_for_tests": True, "faster_for_tests": 20}}
MAIN = "/v1/ledgers/main"


class AfterRestore(unittest.TestCase):
    def must(self, cluster, method, path, body=None):
        status, answer = cluster.call("dc1", method, path, body)
        self.assertIn(status, (200, 201), answer)
        return answer

    def begin(self, names=("dc1",)):
        cluster = self.enterContext(Cluster(names=names, shards=2, extra_config=CONFIG))
        cluster.start()
        cluster.wait_ready()
        for account in ("buyer", "shop"):
            cluster.open_account(account)
        return cluster, Backup(self, cluster)

    def pay(self, cluster, name):
        return self.must(cluster, "POST", MAIN + "/transfers", {"id": name, "debit_account": "buyer", "credit_account": "shop", "amount": "1"})

    def restore(self, old, backup, *flags, names=("dc1",), config=None, wait=True):
        """With the signing secret of the old cluster, as the manual says."""
        for name in old.names:
            old.kill(name)
        secret = json.load(open(old.config_path("dc1"), encoding="utf-8"))["door_key_file"]
        new = self.enterContext(Cluster(names=names, restore=["--restore", backup.url, "--identity", backup.key, *flags],
                                        extra_config={**CONFIG, "door_key_file": secret, **(config or {})}))
        new.start(entry=f"restore --from {backup.url} --identity {backup.key}")
        for name in names:
            self.assertEqual(new.end_of(name, 60), 0, new.log(name))
        new.start()
        if wait:
            new.wait_ready()
        return new

    def settings(self, cluster):
        return {(one["name"], one.get("ledger")): one["value"] for one in self.must(cluster, "GET", "/v1/cluster/settings")["values"]}

    def wait_until_saved(self, cluster, backup, text):
        """Until the journal has a copy of the setting, and the backup has that."""
        def saved():
            connection = cluster.connect("dc1")
            self.addCleanup(connection.close)
            with open(cluster.key_file, encoding="utf-8") as key:
                connection.request("GET", "/v1/audit/journal/0", headers={"Authorization": "Bearer " + key.read().strip()})
            return text.encode() in connection.getresponse().read()
        until(saved, 30, f"the journal has {text}")
        backup.copy(cluster)

    def test_a_receiver_that_skips_known_ids_ends_with_the_payments_of_the_restored_ledger(self):
        old, backup = self.begin()
        receiver = self.enterContext(Receiver())
        strict = self.enterContext(Receiver(lambda message: 200 if message["data"] else 400))
        secret = self.must(old, "POST", MAIN + "/webhooks", {"id": "shop", "url": receiver.url})["secret"]
        self.must(old, "POST", MAIN + "/webhooks", {"id": "strict", "url": strict.url})
        self.pay(old, "kept")
        until(lambda: "kept" in receiver.ids(), 30, "the first payment is delivered")
        backup.copy()
        for n in range(20):
            self.pay(old, f"lost-{n}")
        until(lambda: "lost-19" in receiver.ids(), 30, "the payments that will be lost are delivered")

        new = self.restore(old, backup)
        late = self.enterContext(Receiver())
        self.must(new, "POST", MAIN + "/webhooks", {"id": "late", "url": late.url})
        for n in range(20):
            self.pay(new, f"new-{n}")
        for one in (receiver, strict, late):
            until(lambda one=one: "new-19" in one.ids(), 60, "the new payments are delivered")

        seen, payments = set(), {}
        for message in receiver.taken:
            self.assertTrue(is_signed(message, secret))
            if (restore := message.get("restore")) and restore["id"] not in seen:
                seen.add(restore["id"])
                for event_id in list(payments):
                    shard, entry = map(int, event_id.split("-")[:2])
                    if entry > restore["last_entries"][shard]:
                        del payments[event_id]
            for event in message["data"]:
                if event["id"] not in seen:
                    seen.add(event["id"])
                    payments[event["id"]] = event["transaction"]["id"]
        feed = {event["id"]: event["transaction"]["id"] for event in self.must(new, "GET", MAIN + "/events?limit=1000")["data"]}
        self.assertEqual(payments, feed)
        self.assertCountEqual(payments.values(), ["kept", *(f"new-{n}" for n in range(20))])
        self.assertFalse([message for message in late.heard if "restore" in message])
        self.assertIn("the receiver rejects the notice of the restore", new.log("dc1"))

        # A second restore keeps the ids of the first, and the receiver hears only of the second.
        backup.copy(new)
        cluster_id = self.must(new, "GET", "/v1/cluster")["cluster_id"]
        newest = self.restore(new, backup, "--cluster", cluster_id)
        self.pay(newest, "newest")
        until(lambda: "newest" in receiver.ids(), 60, "the newest payment is delivered")
        after = {event["id"]: event["transaction"]["id"] for event in self.must(newest, "GET", MAIN + "/events?limit=1000")["data"]}
        self.assertEqual({key: name for key, name in after.items() if name != "newest"}, feed)
        notices = [message["restore"]["id"] for message in receiver.taken if "restore" in message]
        self.assertEqual((len(notices), len(set(notices))), (2, 2))

    def test_settings_and_quotas_survive_two_restores(self):
        old, backup = self.begin(("dc1", "dc2", "dc3"))
        for words in (["request.timeout_ms=3100"], ["intake.wait_ms=610", "--dc", "dc3"], ["node.cordon=1", "--node", "dc2"],
                      ["quota.per_second=7100", "--ledger", "main"]):
            old.ledgerctl("cluster", "set", *words, "--at-once")
        self.wait_until_saved(old, backup, '"value":"7100"')
        wanted = {("request.timeout_ms", None): "3100", ("quota.per_second", "main"): "7100"}

        new = self.restore(old, backup, names=("dc1", "dc2"))
        until(lambda: self.settings(new) == wanted, 30, "the settings are restored")
        until(lambda: any("setting=intake.wait_ms" in new.log(name) for name in new.names), 30, "the log names the value for dc3")
        self.assertEqual([change["by"] for change in self.must(new, "GET", "/v1/cluster/changes")["data"]], ["restore"] * 2)
        new.ledgerctl("cluster", "set", "request.timeout_ms=3200", "--at-once")
        self.wait_until_saved(new, backup, '"value":"3200"')

        newest = self.restore(new, backup, "--cluster", self.must(new, "GET", "/v1/cluster")["cluster_id"])
        until(lambda: self.settings(newest) == wanted | {("request.timeout_ms", None): "3200"}, 30, "the settings are restored again")
        newest.ledgerctl("audit", "run")

    def issuer_config(self, folder, key):
        authority = Certificate(folder, "issuers")
        issuer = Issuer(Certificate(folder, "issuer", "IP:127.0.0.1", authority))
        self.addCleanup(issuer.server_close)
        self.addCleanup(issuer.shutdown)
        issuer.keys = [key]
        return {"issuers": [{"name": "staff", "issuer": ISSUER, "audience": AUDIENCE, "key_set_url": issuer.url + "/keys", "ca_file": authority.pem,
                             "rights": ["accounts:read"], "ledgers": ["main"]}]}

    def outcome(self, cluster, name, credential):
        try:
            status, body = cluster.call(name, "GET", MAIN + "/accounts/shop", headers={"Authorization": "Bearer " + credential})
        except OSError:
            return "down"
        self.assertTrue(status == 200 or body["retryable"], body)
        return body.get("code", "ok")

    def assert_closed_from_the_start(self, cluster, credentials):
        def is_closed():
            outcomes = {self.outcome(cluster, name, one) for name in cluster.names for one in credentials}
            self.assertLessEqual(outcomes, {"down", "access_not_confirmed", "cluster_closed"})
            return outcomes == {"cluster_closed"}
        until(is_closed, 60, "all nodes say that the cluster is closed")
        cluster.wait_ready()
        self.assertTrue(is_closed())

    def test_a_closed_cluster_serves_only_the_operator_until_it_is_opened(self):
        old, backup = self.begin()
        key_file = pathlib.Path(old.folder, "shop.key")
        old.ledgerctl("keys", "create", "shop", "--scopes", "reader", "--key-file", key_file)
        stored, signer = key_file.read_text().strip(), Key("ES256")
        token = old.call("dc1", "POST", "/v1/access/tokens", {"seconds": 600}, headers={"Authorization": "Bearer " + stored})[1]["access_token"]
        credentials = [stored, token, signer.token()]
        receiver = self.enterContext(Receiver())
        self.must(old, "POST", MAIN + "/webhooks", {"id": "shop", "url": receiver.url})
        point = self.pay(old, "kept")["committed_at"]
        self.pay(old, "lost")
        until(lambda: backup.copy() and backup.status()["restorable_until"] > point, 30, "the backup covers the restore point")
        ids = pathlib.Path(old.folder, "ids.csv")
        ids.write_text(backup.read("--ledger", "main", "--format", "csv", "--after", point))
        old.kill("dc1")
        silent = self.enterContext(Receiver())
        heard = len(receiver.heard)

        names = ("dc1", "dc2", "dc3")
        new = self.restore(old, backup, "--closed", "--at", point, names=names, config=self.issuer_config(old.folder, signer), wait=False)
        self.assert_closed_from_the_start(new, [*credentials, "a-key-from-after-the-restore-point"])
        self.assertEqual(self.outcome(new, "dc2", self.must(new, "POST", "/v1/access/tokens", {"seconds": 600})["access_token"]), "ok")
        self.must(new, "POST", MAIN + "/webhooks", {"id": "new", "url": silent.url})
        new.ledgerctl("backup", "resend", *backup.source, "--ledger", "main", "--ids", ids)
        self.pay(new, "while-closed")
        self.assertEqual(new.balance("dc1", "shop"), 3)
        new.ledgerctl("audit", "run")
        backup.copy(new)
        for entry in ("run --default-settings", "run"):
            for name in names:
                new.kill(name)
            new.start(entry=entry)
            self.assert_closed_from_the_start(new, credentials)
        self.assertEqual((len(receiver.heard), silent.heard, new.metric("dc3", "paxledger_access_closed")), (heard, [], 1))
        self.assertIn("dc3: the cluster is closed", new.ledgerctl("doctor", check=False).stdout)

        new.ledgerctl("cluster", "set", "access.closed=", "--at-once")
        until(lambda: {self.outcome(new, name, one) for name in names for one in credentials} == {"ok"}, 30, "all credentials work")
        until(lambda: "while-closed" in receiver.ids() and "while-closed" in silent.ids(), 60, "the events that waited are delivered")
        again = self.restore(new, backup, "--cluster", self.must(new, "GET", "/v1/cluster")["cluster_id"])
        until(lambda: self.outcome(again, "dc1", stored) == "ok", 30, "a restore of the closed cluster is open")

    def test_changes_of_keys_after_the_restore_point_are_listed(self):
        cluster, backup = self.begin()

        def keys(verb, name, *flags):
            cluster.ledgerctl("keys", verb, name, *flags)
        for name in ("leaked", "rotated", "untouched", "revoked-early"):
            keys("create", name, "--scopes", "reader", "--key-file", f"{cluster.folder}/{name}.key")
        keys("revoke", "revoked-early")
        point = self.pay(cluster, "last")["committed_at"]
        time.sleep(0.01)
        keys("create", "newer", "--scopes", "reader", "--key-file", f"{cluster.folder}/newer.key")
        keys("rotate", "rotated", "--key-file", f"{cluster.folder}/rotated-2.key")
        keys("revoke", "leaked")
        backup.copy()
        listed = json.loads(cluster.run("ledgerctl", "backup", "access-changes", *backup.source, "--after", point, "--json").stdout)
        self.assertEqual([(one["change"], one["name"]) for one in listed["data"]],
                         [("revoked", "leaked"), ("created", "newer"), ("rotated", "rotated")])


if __name__ == "__main__":
    unittest.main()
