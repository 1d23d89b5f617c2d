#!/usr/bin/env python3
"""`ledgerctl backup copy` on one node. The model test copies ledgers with every kind of payment, and manual_test.py moves one."""
import datetime
import json
import os
import pathlib
import subprocess
import tempfile
import time
import unittest

from cluster import Cluster, program, until
from archive_setup import archive_config, keep_local
from backups import Backup
from clock_shim import ShimmedClocks
from lossy_proxy import LossyProxy
from tenant_histories import LIMITED, Api, digest_of

SHOP, COPY = "/ledgers/shop", "/ledgers/shop-2"


class Copies(unittest.TestCase):
    def begin(self, seconds_ahead=0, **options):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=4, **options))
        self.clocks = ShimmedClocks(self.cluster)
        self.clocks.set(seconds_ahead)
        self.cluster.start()
        self.cluster.wait_ready()
        self.api, self.backup = self.enterContext(Api(self.cluster)), Backup(self, self.cluster)
        for name in ("shop", "other"):
            self.api.must("POST", "/ledgers", {"id": name, "placement": "spread"})
            accounts = [{"id": "bank", "asset": "EUR/2"}, {"id": "ada", "asset": "EUR/2", "limit": LIMITED}]
            self.api.must("POST", f"/ledgers/{name}/accounts/batch", {"accounts": accounts})

    def restart(self, meanwhile):
        self.cluster.stop("dc1")
        meanwhile()
        self.cluster.start()
        self.cluster.wait_ready()
        self.api = self.enterContext(Api(self.cluster))

    def pay(self, name, ledger=SHOP, **fields):
        return self.api.call("POST", ledger + "/transfers", {"id": name, "debit_account": "bank", "credit_account": "ada", "amount": "100", **fields})

    def back_up(self):
        self.api.must("GET", SHOP + "/trial-balance")  # finishes what is in doubt
        self.backup.copy()

    def words(self, *flags, name="shop-2"):
        return ["backup", "copy", *self.backup.source, "--ledger", "shop", "--as", name, "--json", *flags]

    def copy(self, *flags, name="shop-2", code=0):
        done = self.cluster.ledgerctl(*self.words(*flags, name=name), check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads(done.stdout) if done.stdout else done.stderr

    def balances(self, ledger, query=""):
        def read():
            status, page = self.cluster.call("dc1", "GET", f"/v1{ledger}/trial-balance/accounts{query}")
            return status == 200 and [page["data"]]
        return {row["account"]: row["balance"] for row in until(read, 60, "the index")[0] if not row["account"].startswith("copied:")}

    def test_undated_history_keeps_its_days_and_no_other_ledger_changes(self):
        midnight = datetime.datetime.now(datetime.UTC).replace(hour=0, minute=0, second=0, microsecond=0)
        days = [str(midnight.date() - datetime.timedelta(days=n)) for n in (1, 0)]
        self.begin(midnight.timestamp() - 8 - time.time())
        self.assertEqual(self.pay("first")[1]["committed_at"][:10], days[0])
        self.pay("first", "/ledgers/other", credit_ledger="shop", amount="7")
        self.pay("abroad", credit_ledger="other", amount="3")
        until(lambda: self.api.must("GET", SHOP + "/trial-balance")["at"][:10] == days[1], 30, "midnight")
        self.api.must("POST", SHOP + "/transfers/first/refund", {"id": "back", "amount": "20"})
        point = self.api.must("GET", SHOP + "/trial-balance")["at"]
        expected, others = [self.balances(SHOP, "?on=" + day) for day in days], self.balances("/ledgers/other")
        self.pay("mistake")
        self.back_up()
        result = self.copy("--at", point, "--shard", "3")
        self.assertEqual([self.balances(COPY, "?on=" + day) for day in days], expected)
        self.assertEqual([one["ada"] for one in expected], ["107", "87"])
        self.assertEqual((self.balances("/ledgers/other"), self.api.must("GET", COPY)["shard"]), (others, 3))
        self.assertEqual([(one["account"], one["debits_posted"], one["credits_posted"]) for one in result["other_ledgers"]],
                         [("copied:other:EUR.2", "7", "3")])
        self.cluster.ledgerctl("audit", "run")

    def test_the_copy_has_the_controls_of_its_source(self):
        self.begin()
        tomorrow = str(datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days=2))
        for name in ("kept", "erased", "erased-before"):
            self.pay(name, subject=name, personal={"name": name})
        self.api.must("DELETE", SHOP + "/subjects/erased-before/key")
        self.pay("declined", debit_account="ada", credit_account="bank", amount="999")
        self.pay("held", pending=True, timeout_seconds=600)
        self.pay("rent", execute_on=tomorrow)
        self.pay("forced", debit_account="ada", credit_account="bank", amount="350", force=True)
        self.api.must("POST", SHOP + "/transfers/cancelled/cancel", {})
        self.api.must("PATCH", SHOP + "/transactions/kept/annotations", {"annotations": {"note": "=1+1"}})
        self.api.must("POST", "/access/keys", {"name": "tenant", "scopes": ["payer"], "ledgers": ["shop"], "sha256": digest_of("tenant")})
        self.api.must("PUT", SHOP + "/approval-rules", {"amounts": {"EUR/2": "50"}, "periods": True})
        self.back_up()
        self.api.must("DELETE", SHOP + "/subjects/erased/key")
        self.assertIn("already has accounts", self.copy(name="other", code=1))
        result = self.copy()
        self.assertEqual(result["to_do"], ["not copied: API key tenant"])
        self.assertEqual([self.api.must("GET", COPY + "/accounts/ada")[name] for name in ("limit", "overdraft")], [LIMITED, "0"])
        self.assertIn("already has accounts", self.copy(code=1))
        self.assertEqual(self.pay("early", COPY)[1]["code"], "ledger_suspended")
        self.assertEqual(self.api.call("PUT", COPY + "/status", {"status": "active"})[0], 409)
        self.cluster.ledgerctl("ledger", "suspend", "shop", "--reason", "copied")
        self.cluster.ledgerctl("ledger", "resume", "shop-2")
        until(lambda: self.pay("new", COPY, amount="1")[0] == 201, 10, "the copy takes writes")

        self.assertEqual([self.pay(name, COPY)[0] for name in ("kept", "declined", "cancelled")], [409] * 3)
        self.assertEqual(self.pay("more", COPY, debit_account="ada", credit_account="bank", amount="2")[0], 422)
        self.assertEqual(self.api.call("POST", COPY + "/transfers/kept/refund", {"id": "back"})[1]["code"], "approval_needed")
        personal = [self.api.must("GET", f"{COPY}/transfers/{name}/personal") for name in ("kept", "erased")]
        self.assertEqual([(one["subject"], one["personal"]) for one in personal], [("kept", {"name": "kept"}), (None, None)])
        for name in ("erased", "erased-before"):
            self.assertEqual(self.pay("again", COPY, subject=name, personal={"name": name})[1]["code"], "subject_forgotten")
        self.assertEqual(self.api.must("GET", COPY + "/transactions/kept/annotations")["annotations"], {"note": "=1+1"})
        self.assertEqual(self.api.must("GET", COPY + "/transfers/rent")["status"], "planned")
        expires = datetime.datetime.fromisoformat(self.api.must("GET", COPY + "/transfers/held")["expires_at"])
        self.assertTrue(0 < expires.timestamp() - time.time() <= 600, expires)

    def test_a_period_is_closed_although_its_day_goes_on_in_the_newest_calendar(self):
        midnight = datetime.datetime.now(datetime.UTC).replace(hour=0, minute=0, second=0, microsecond=0)
        self.begin(midnight.timestamp() + 3600 - time.time())
        yesterday = str(midnight.date() - datetime.timedelta(days=1))
        self.pay("first", effective_date=yesterday)
        until(lambda: self.api.call("POST", SHOP + "/periods", {"through": yesterday})[0] in (200, 201), 30, "the period closes")
        self.api.must("PATCH", SHOP, {"time_zone": "Pacific/Pago_Pago"})
        self.back_up()
        self.copy()
        source, copy = ([self.api.must("GET", ledger)[name] for name in ("time_zone", "day_ends", "closed_through")]
                        + [self.api.must("GET", f"{ledger}/periods/{yesterday}")["ends_at"]] for ledger in (SHOP, COPY))
        self.assertEqual(copy, source)

    def test_old_history_uses_up_no_spending_limit(self):
        self.begin(-40 * 86400)
        limits = {"daily": {"day": "1000"}, "monthly": {"month": "1000"}, "both": {"day": "1000", "month": "2000"}, "held": {"day": "1000"}}
        self.api.must("POST", SHOP + "/accounts/batch", {"accounts": [{"id": name, "asset": "EUR/2", "spending": spending}
                                                                      for name, spending in limits.items()]})

        def spend(account, name, ledger=SHOP, **fields):
            self.assertEqual(self.pay(f"{account}-{name}", ledger, debit_account=account, **fields)[0], 201)

        def play(account, when):
            spend(account, when)
            spend(account, when + "-abroad", "/ledgers/other", debit_ledger="shop")
            spend(account, when + "-fee", advice=True)
            for end in ("capture", "void"):
                spend(account, when + end, pending=True, timeout_seconds=0)
                self.api.must("POST", f"{SHOP}/transfers/{account}-{when}{end}/{end}", {"id": f"{account}-{when}-{end}d"})
            self.api.must("POST", f"{SHOP}/transfers/{account}-{when}void/capture", {"id": f"{account}-{when}-late", "amount": "9", "advice": True})
            legs = [{"name": "fare", "debit_account": account, "credit_account": "ada", "amount": "50"},
                    {"name": "fee", "debit_account": "ada", "credit_account": "bank", "share": {"of": "fare", "rate": "1/10"}}]
            self.api.must("POST", SHOP + "/transactions", {"id": f"{account}-{when}-order", "transfers": legs, "pending": True})
            self.api.must("POST", f"{SHOP}/transactions/{account}-{when}-order/capture", {"id": f"{account}-{when}-shipped", "amount": "40"})
            self.api.must("POST", SHOP + "/transactions", {"id": f"{account}-{when}-sale", "transfers": legs})
            self.pay(f"{account}-{when}-income", credit_account=account)
            self.api.must("POST", f"{SHOP}/transfers/{account}-{when}-income/refund", {"id": f"{account}-{when}-back", "amount": "7"})

        for account in ("daily", "monthly", "both"):
            play(account, "old")
        spend("held", "open", pending=True, timeout_seconds=0)
        self.restart(lambda: self.clocks.set(0))
        for account in ("daily", "monthly", "both"):
            play(account, "new")
        self.back_up()
        notes = [line for line in self.copy()["notes"] if line.startswith("account")]
        for account in ("daily", "monthly", "both"):
            spent = [self.api.must("GET", f"{ledger}/accounts/{account}")["spent"] for ledger in (SHOP, COPY)]
            self.assertEqual([one[window] for one in spent for window in limits[account]], ["390"] * 2 * len(limits[account]), account)
        self.assertEqual(notes, ["account held has spent 1.00 this day in the copy, but 0.00 in the source"])
        advices = {name: self.api.must("GET", f"{COPY}/transfers/{name}").get("advice", False)
                   for name in ("daily-old", "daily-new", "daily-old-income", "held-open")}
        self.assertEqual(advices, {"daily-old": True, "daily-new": False, "daily-old-income": False, "held-open": False})
        self.cluster.ledgerctl("audit", "run")

    def test_the_annotations_of_a_voided_scheduled_transfer_do_not_stop_a_copy(self):
        self.begin()
        self.pay("rent", execute_on=str(datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days=2)))
        self.api.must("PATCH", SHOP + "/transactions/rent/annotations", {"annotations": {"note": "moved out"}})
        self.api.must("POST", SHOP + "/transfers/rent/void", {"id": "ended"})
        self.back_up()
        self.assertIn("the annotations of 1 cancelled ids were not copied", self.copy()["notes"])

    def test_only_a_forced_erasure_takes_a_subject_without_a_key(self):
        self.begin()
        path = SHOP + "/subjects/nobody/key"
        self.assertEqual([self.api.call("DELETE", path + query)[0] for query in ("", "?force=false", "?force=true&dry_run=true")], [404, 404, 200])
        self.assertEqual(self.cluster.call("dc1", "DELETE", f"/v1{path}?force=yes")[0], 400)
        self.assertEqual(self.api.call("GET", path)[0], 404)
        self.assertEqual([self.api.must("DELETE", path + query)["status"] for query in ("?force=true", "")], ["forgotten"] * 2)
        self.assertEqual(self.pay("first", subject="nobody", personal={"name": "Nobody"})[1]["code"], "subject_forgotten")

    def test_a_lost_response_doubles_nothing(self):
        self.begin()
        self.pay("paid")
        self.pay("held", pending=True, timeout_seconds=600)
        self.api.must("POST", SHOP + "/transfers/held/capture", {"id": "part", "amount": "30", "final": False})
        self.api.must("POST", SHOP + "/transfers/paid/refund", {"id": "back", "amount": "20"})
        self.back_up()
        for number, target in enumerate(("/ledgers", "/accounts/batch", "/transfers/batch", "/held/post", "/paid/reverse", "/held/adjust")):
            with self.subTest(target), LossyProxy(self.cluster, "dc1", ending=target) as proxy:
                done = self.cluster.run("ledgerctl", *self.words(name=f"copy-{number}"), "--endpoints", f"https://127.0.0.1:{proxy.server_port}",
                                        "--ca", self.cluster.ca, "--api-key-file", self.cluster.key_file)
                self.assertIsNotNone(proxy.withheld)
                self.assertTrue(json.loads(done.stdout)["complete"])
                self.assertEqual(*(self.api.must("GET", ledger + "/accounts/ada")["balances"] for ledger in (SHOP, f"/ledgers/copy-{number}")))

    def test_the_rest_of_a_partial_copy_needs_a_backup_with_the_suspension(self):
        self.begin()
        self.pay("early")
        self.api.must("PATCH", SHOP + "/accounts/ada", {"frozen": "both"})
        self.back_up()
        self.copy("--partial")
        self.api.must("PATCH", SHOP + "/accounts/ada", {"frozen": "none"})
        self.pay("late")
        self.cluster.ledgerctl("ledger", "suspend", "shop")
        self.assertEqual(self.api.call("PUT", COPY + "/status", {"status": "active"})[0], 409)
        self.assertFalse(self.copy(code=3)["complete"])
        self.back_up()
        self.assertTrue(self.copy()["complete"])
        self.assertEqual(self.balances(COPY)["ada"], "200")

    def test_a_copy_stops_while_the_archive_is_down_and_then_continues(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.begin(extra_config=archive_config(str(folder)))
        self.pay("paid")
        self.back_up()
        self.copy("--partial")
        self.api.must("POST", SHOP + "/transfers/paid/refund", {"id": "back", "amount": "20"})
        self.cluster.ledgerctl("ledger", "suspend", "shop")
        self.back_up()
        keep_local(self.cluster, 0)
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        self.restart(lambda: (folder / "archive").rename(folder / "away"))
        done = self.cluster.ledgerctl(*self.words(), check=False)
        self.assertEqual((done.returncode, json.loads(done.stdout)["refused"]), (3, []), done.stderr)
        self.assertIn("archive", done.stderr)
        (folder / "away").rename(folder / "archive")
        self.assertTrue(self.copy()["complete"])
        self.assertEqual(self.api.must("GET", COPY + "/accounts/ada")["balances"]["balance"], "80")

    def test_a_sandbox_is_active_at_once_and_has_no_personal_data(self):
        self.begin()
        self.pay("paid", subject="ada", personal={"name": "Ada"})
        self.back_up()
        self.copy("--sandbox", name="sandbox-shop")
        until(lambda: self.pay("try", "/ledgers/sandbox-shop")[0] == 201, 10, "the sandbox takes writes")
        self.assertNotIn("personal_sealed", self.api.must("GET", "/ledgers/sandbox-shop/transfers/paid"))
        self.assertEqual(self.balances("/ledgers/sandbox-shop")["ada"], "200")

    def test_a_killed_copy_continues_where_it_was(self):
        self.begin()
        count = 60_000
        for first in range(0, count, 5000):
            transfers = [{"id": f"t{n}", "debit_account": "bank", "credit_account": "ada", "amount": "1"} for n in range(first, first + 5000)]
            self.api.must("POST", SHOP + "/transfers/batch", {"transfers": transfers})
        self.backup.copy_until(datetime.datetime.now(datetime.UTC).isoformat())  # a later run sends the last seconds again
        cluster, position = self.cluster, os.path.join(self.backup.scratch, "paxledger-copy-shop-2")
        with subprocess.Popen([program("ledgerctl"), *self.words(), "--endpoints", f"https://127.0.0.1:{cluster.https['dc1']}", "--ca", cluster.ca,
                               "--api-key-file", cluster.key_file], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as first_run:
            while first_run.poll() is None and not os.path.exists(position):
                time.sleep(0.002)
            first_run.kill()
        self.assertIn("unfinished copy", self.api.must("GET", COPY + "/status")["reason"])
        result = self.copy()
        self.assertTrue(0 < result["posted"] + result["there_before"] < count, result)
        self.assertEqual((self.balances(COPY)["ada"], os.listdir(self.backup.scratch)), (str(count), []))


if __name__ == "__main__":
    unittest.main()
