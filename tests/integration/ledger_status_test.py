#!/usr/bin/env python3
"""Suspending, resuming and deleting a ledger (docs/operating/tenants.md)."""
import collections
import concurrent.futures
import datetime
import hashlib
import http.client
import itertools
import json
import os
import pathlib
import threading
import time
import unittest
from typing import Any

from cluster import KEY, Cluster, until
from combined_requests_test import part, responses
from key_files import subject_keys
from linked_cluster import LinkedCluster, LinkFaults, both_ways
from releases import needs_release, unpack

SHOP, BANK = "/v1/ledgers/shop", "/v1/ledgers/bank"
MOVE = {"debit_account": "a", "credit_account": "b", "amount": "5"}
INTO_SHOP = MOVE | {"credit_ledger": "shop"}
KEYS = [{"name": name, "sha256": hashlib.sha256(name.encode()).hexdigest(), "scopes": ["*"], **more}
        for name, more in (("second", {}), ("tenant", {"ledgers": ["shop"]}))]
CONFIG = {"api_keys": KEYS, "webhooks": {"loopback_for_tests": True}}


def day(offset: int) -> str:
    return str(datetime.datetime.now(datetime.timezone.utc).date() + datetime.timedelta(offset))


class StatusCase(unittest.TestCase):
    def begin(self, cluster: Cluster, placement: str = "together") -> None:
        self.cluster = self.enterContext(cluster)
        self.nodes = itertools.cycle(cluster.names)
        cluster.start()
        cluster.wait_ready()
        self.create("shop", placement=placement)
        self.create("bank")

    def create(self, ledger: str, **fields: Any) -> None:
        self.expect(201, "POST", "/v1/ledgers", {"id": ledger, **fields})
        for account in "ab":
            self.expect(201, "POST", f"/v1/ledgers/{ledger}/accounts", {"id": account, "asset": "USD/2"})

    def expect(self, outcome: int | str, method: str, path: str, body: Any = None, key: str = KEY) -> Any:
        """Each request goes to the next node. `outcome` is a status, or the code of a problem."""
        status, response = self.cluster.call(next(self.nodes), method, path, body, headers={"Authorization": f"Bearer {key}"})
        self.assertEqual(response.get("code") if isinstance(outcome, str) else status, outcome, response)
        return response

    def suspend(self, ledger: str = SHOP, seconds: int = 30, **fields: Any) -> Any:
        self.expect(200, "PUT", ledger + "/status", {"status": "suspended", **fields})
        until(lambda: self.expect(200, "GET", ledger + "/status")["status"] == "suspended", seconds, "the suspension is confirmed")
        return self.expect(200, "GET", ledger + "/status")

    def resume(self, ledger: str = SHOP, outcome: int | str = 200, **fields: Any) -> Any:
        return self.expect(outcome, "PUT", ledger + "/status", {"status": "active", **fields})

    def status_of(self, transfer: str) -> str:
        return str(self.expect(200, "GET", transfer)["status"])


class Suspension(StatusCase):
    def setUp(self) -> None:
        self.begin(Cluster(shards=3, extra_config=CONFIG))

    def test_writes_are_rejected_without_using_up_their_ids(self) -> None:
        self.expect(201, "POST", SHOP + "/accounts", {"id": "kim", "asset": "USD/2", "subject": "kim", "personal": {"name": "Kim"}})
        self.expect(201, "POST", SHOP + "/transfers", {"id": "paid", **MOVE})
        self.expect(201, "POST", BANK + "/transfers", {"id": "paid", **INTO_SHOP})
        for hold, fields in (("held", INTO_SHOP), ("held-2", INTO_SHOP), ("own", MOVE)):
            self.expect(201, "POST", BANK + "/transfers", {"id": hold, "pending": True, **fields})
        status = self.suspend(reason="unpaid")
        self.assertEqual((status["reason"], status["changed_by"], status["waiting_for"]), ("unpaid", "test", []))
        self.assertEqual({one["id"]: one["status"] for one in self.expect(200, "GET", "/v1/ledgers")["data"]},
                         {"main": "active", "bank": "active", "shop": "suspended"})
        now = datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        writes = [(SHOP + "/transfers", {"id": "new", **MOVE}), (SHOP + "/transfers/paid/refund", {}),
                  (SHOP + "/accounts", {"id": "c", "asset": "USD/2"}),
                  (SHOP + "/transfers", {"id": "payout", "debit_account": "b", "credit_account": "a", "amount": "100", "amount_mode": "settle",
                                         "until": now}),
                  (BANK + "/transfers", {"id": "new", **INTO_SHOP}), (BANK + "/transfers/paid/refund", {}),
                  (BANK + "/transactions", {"id": "order", "transfers": [MOVE, MOVE | {"debit_ledger": "shop"}]}),
                  (BANK + "/transfers", {"id": "later", "execute_on": day(3), **INTO_SHOP}), (BANK + "/transfers/held/capture", {})]
        for path, body in writes:
            self.expect("ledger_suspended", "POST", path, body)
            self.expect("ledger_suspended", "POST", path + "?dry_run=true", body)
        self.expect("transfer_not_found", "POST", BANK + "/transfers/unknown/refund", {})

        items = [{"id": "i0", **INTO_SHOP}, {"id": "i1", "amount": "x"}, {"id": "i2", **MOVE}, {"id": "i3", **INTO_SHOP}]
        batch = self.expect(200, "POST", BANK + "/transfers/batch", {"transfers": items})["data"]
        self.assertEqual([(one["id"], one.get("code")) for one in batch],
                         [("i0", "ledger_suspended"), ("i1", "invalid_field"), ("i2", None), ("i3", "ledger_suspended")])
        holds = self.expect(200, "POST", BANK + "/holds/batch", {"holds": [{"id": "h0", "void": "held-2"}, {"id": "h1", "capture": "own"}]})
        self.assertEqual([one.get("code") for one in holds["data"]], ["ledger_suspended", None])

        self.assertEqual(self.expect(200, "GET", SHOP, key="tenant")["status"], "suspended")
        self.assertEqual(self.expect(200, "GET", SHOP + "/accounts/b")["balances"]["balance"], "10")
        self.expect(200, "POST", SHOP + "/transfers/never/cancel", {})
        self.expect(200, "DELETE", SHOP + "/subjects/kim/key")
        self.expect(201, "POST", SHOP + "/webhooks", {"id": "feed", "url": "http://127.0.0.1:%d/" % self.cluster.https["dc1"], "account": "none"})
        self.expect("forbidden", "PUT", SHOP + "/status", {"status": "active"}, key="tenant")

        self.resume()
        for path, body in writes:
            self.expect(201, "POST", path, body)
        notes = self.expect(200, "GET", "/v1/access/journal")["data"]
        self.assertGreaterEqual(sum("/status" in json.dumps(note) and note.get("ledger") == "shop" for note in notes), 2, notes)

    def test_an_import_is_rejected_without_using_up_its_ids(self) -> None:
        rows = pathlib.Path(self.cluster.folder, "rows.csv")
        rows.write_text("id,amount\nr1,1.00\nr2,2.00\n")
        command = ("import", str(rows), "--ledger", "shop", "--id", "{id}", "--debit", "a", "--credit", "b", "--amount", "{amount}",
                   "--asset", "USD/2")
        self.suspend()
        for flags in ((), ("--batch", "1"), ("--dry-run",)):
            done = self.cluster.ledgerctl(*command, *flags, check=False)
            self.assertEqual(done.returncode, 1, done)
            self.assertIn("suspended", done.stderr)
        for row in ("r1", "r2"):
            self.expect("transfer_not_found", "GET", f"{SHOP}/transfers/{row}")
        self.resume()
        self.cluster.ledgerctl(*command)
        self.assertEqual([self.expect(200, "GET", f"{SHOP}/transfers/{row}")["amount"] for row in ("r1", "r2")], ["100", "200"])

    def test_the_parts_of_a_combined_request_are_rejected_without_using_up_their_ids(self) -> None:
        def send(ledger: str, *bodies: dict[str, str]) -> list[object]:
            path = ledger + "/transfers"
            connection = self.cluster.connect(next(self.nodes))
            self.addCleanup(connection.close)
            connection.request("POST", path, b"".join(part(f"p{n}", path, **body) for n, body in enumerate(bodies)),
                               {"Authorization": f"Bearer {KEY}", "Content-Type": "application/http"})
            response = connection.getresponse()
            self.assertEqual(response.status, 200)
            return [body.get("code") or status for _, (status, body, _) in sorted(responses(response))]
        self.suspend()
        self.assertEqual(send(SHOP, MOVE, MOVE), ["ledger_suspended", "ledger_suspended"])
        self.assertEqual(send(BANK, INTO_SHOP, MOVE), ["ledger_suspended", 201])
        self.resume()
        self.assertEqual(send(SHOP, MOVE, MOVE), [201, 201])
        self.assertEqual(send(BANK, INTO_SHOP, MOVE), [201, 200])
        self.assertEqual(self.expect(200, "GET", SHOP + "/accounts/b")["balances"]["balance"], "15")

    def test_scheduled_transfers_wait_and_holds_expire(self) -> None:
        # These days begin when the ledgers move to a zone that is 25 hours ahead.
        for ledger in (SHOP, BANK):
            self.expect(200, "PATCH", ledger, {"time_zone": "Pacific/Pago_Pago"})
        tomorrow = str((datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(hours=11)).date() + datetime.timedelta(1))
        plan = {"execute_on": tomorrow, "retry_until": day(5)}
        for path, name, fields in ((SHOP, "own", MOVE), (BANK, "into", INTO_SHOP), (BANK, "free", MOVE)):
            self.expect(201, "POST", path + "/transfers", {"id": name, **plan, **fields})
        self.expect(201, "POST", SHOP + "/transfers", {"id": "held", "pending": True, "timeout_seconds": 3, **MOVE})
        self.suspend(allow_caller=True)
        for ledger in (SHOP, BANK):
            self.expect(200, "PATCH", ledger, {"time_zone": "Pacific/Kiritimati"})
        until(lambda: self.status_of(BANK + "/transfers/free") == "executed", 30, "the other ledger pays")
        until(lambda: self.status_of(SHOP + "/transfers/held") == "expired", 30, "the hold expires")
        waiting = (SHOP + "/transfers/own", BANK + "/transfers/into")
        self.assertEqual([self.status_of(path) for path in waiting], ["planned", "planned"])
        self.resume()
        until(lambda: [self.status_of(path) for path in waiting] == ["executed", "executed"], 30, "they are paid after the resume")

    def test_one_caller_fills_a_copy_which_never_runs_beside_its_source(self) -> None:
        copy = "/v1/ledgers/copy"
        self.create("copy")
        status = self.suspend(copy, allow_caller=True, copy_of="shop")
        self.assertEqual((status["allowed_caller"], status["copy_of"]), ("test", "shop"))
        for n in range(3):
            self.expect(201, "POST", copy + "/transfers", {"id": f"t{n}", **MOVE})
            self.expect("ledger_suspended", "POST", copy + "/transfers", {"id": "other", **MOVE}, key="second")
        self.expect("ledger_status_conflict", "DELETE", copy)
        self.assertIn("unfinished copy", self.resume(copy, "ledger_status_conflict")["detail"])
        status = self.suspend(copy)
        self.assertEqual((status.get("allowed_caller"), status["copy_of"]), (None, "shop"))
        self.expect("ledger_suspended", "POST", copy + "/transfers", {"id": "late", **MOVE})
        self.resume(copy, "ledger_status_conflict")
        self.suspend(SHOP)
        self.resume(copy)
        self.resume(SHOP, "ledger_status_conflict")
        self.create("second-copy")
        self.suspend("/v1/ledgers/second-copy", copy_of="shop")
        self.resume("/v1/ledgers/second-copy", "ledger_status_conflict")
        for _ in range(5):
            self.suspend(copy)
            self.suspend(SHOP)
            with concurrent.futures.ThreadPoolExecutor(2) as pool:
                ends = pool.map(lambda node, path: self.cluster.call(node, "PUT", path + "/status", {"status": "active"})[0],
                                ("dc1", "dc2"), (SHOP, copy))
            self.assertLessEqual(list(ends).count(200), 1)
        self.resume(SHOP, force=True)
        self.resume(copy, force=True)
        for ledger, fields, source in (("sandbox-copy", {"sandbox": True}, "shop"), ("moved", {}, "moved"), ("orphan", {}, "elsewhere")):
            self.create(ledger, **fields)
            self.suspend(f"/v1/ledgers/{ledger}", copy_of=source)
            self.expect("ledger_suspended", "POST", f"/v1/ledgers/{ledger}/empty", {})
            self.resume(f"/v1/ledgers/{ledger}")
        self.expect(400, "PUT", SHOP + "/status", {"status": "active", "allow_caller": True})

    def test_a_request_is_not_approved_or_run_but_a_key_is(self) -> None:
        for ledger, fields in ((SHOP, MOVE), (BANK, INTO_SHOP)):
            self.expect(201, "POST", ledger + "/transfers", {"id": "paid", **fields})
            self.expect(200, "PUT", ledger + "/approval-rules", {"amounts": {"USD/2": "1"}})
        own, across = (self.expect("approval_needed", "POST", ledger + "/transfers/paid/refund", {})["approval"] for ledger in (SHOP, BANK))
        self.suspend()

        def approve(outcome: int | str, approval: Any) -> Any:
            return self.expect(outcome, "POST", approval["url"] + "/approve", {"digest": approval["digest"]}, key="second")
        approve("ledger_suspended", own)
        self.assertEqual(self.status_of(own["url"]), "pending")
        approve(202, across)
        self.expect("ledger_suspended", "POST", BANK + "/transfers/paid/refund", {})
        key = {"name": "new", "person": "new", "scopes": ["corrector"], "ledgers": ["shop"], "sha256": hashlib.sha256(b"new").hexdigest()}
        self.assertEqual(approve(200, self.expect("approval_needed", "POST", "/v1/access/keys", key)["approval"])["status"], "done")
        self.assertEqual((self.status_of(across["url"]), self.expect(200, "GET", SHOP + "/accounts/b")["balances"]["balance"]), ("approved", "10"))
        self.resume()
        until(lambda: self.status_of(across["url"]) == "done", 30, "the approved refund runs")
        self.assertEqual(approve(200, own)["status"], "done")


@needs_release("77e3273")
class Upgrade(StatusCase):
    def test_statuses_wait_for_the_format_level_and_payments_do_not(self) -> None:
        self.begin(Cluster(ledgerd=os.path.join(unpack(self, "77e3273"), "ledgerd")))
        for name in self.cluster.names:
            self.cluster.stop(name)
            self.cluster.releases[name] = "ledgerd"
            self.cluster.start(name)
            self.cluster.wait_ready()
        self.assertEqual(self.expect(200, "GET", "/v1/cluster")["level"], 13)
        for method, path, body in (("GET", SHOP + "/status", None), ("PUT", SHOP + "/status", {"status": "suspended"}),
                                   ("DELETE", SHOP + "?force=true", None)):
            self.assertIn("upgrade finish", self.expect("upgrade_unfinished", method, path, body)["detail"])
        for _ in self.cluster.names:
            self.expect(201, "POST", SHOP + "/transfers", MOVE)
        self.expect(201, "POST", BANK + "/transfers", INTO_SHOP)
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        until(lambda: all(self.cluster.call(name, "GET", "/v1/cluster")[1]["level"] >= 14 for name in self.cluster.names), 30, "all have the level")
        self.assertEqual(self.expect(200, "GET", SHOP + "/status")["status"], "active")
        self.suspend(seconds=60)
        self.expect("ledger_suspended", "POST", SHOP + "/transfers", MOVE)


class Restart(StatusCase):
    def test_a_suspension_waits_for_what_the_previous_process_may_have_forwarded(self) -> None:
        self.begin(Cluster(extra_config=CONFIG))
        self.cluster.kill("dc3")
        killed = time.monotonic()
        self.cluster.start("dc3")
        self.cluster.wait_ready()
        self.suspend(seconds=60)
        self.assertGreater(time.monotonic() - killed, 10, "a command lives for 10 s at the node that it was forwarded to")


class StatusesWithoutMajority(StatusCase):
    def test_ledgers_of_other_shards_go_on_and_a_suspension_holds(self) -> None:
        self.begin(Cluster(shards=2, nodes_per_dc=2))
        self.nodes = itertools.cycle(["dc3-b"])
        for ledger in ("open", "stopped"):
            self.create(ledger, shard=1)
        self.suspend("/v1/ledgers/stopped")
        view = self.expect(200, "GET", "/v1/cluster")
        for node in view["nodes"]:
            if node["data_centre"] != "dc3" and node["number"] in view["shards"][0]["members"]:
                self.cluster.kill(node["name"])
        self.expect(503, "GET", "/v1/ledgers/open/status")
        leases_end = time.monotonic() + 22
        while time.monotonic() < leases_end:
            self.expect(201, "POST", "/v1/ledgers/open/transfers", MOVE)
            self.expect("ledger_suspended", "POST", "/v1/ledgers/stopped/transfers", MOVE)
            time.sleep(0.2)


class Deletion(StatusCase):
    def test_a_deletion_is_checked_ends_access_and_can_be_undone(self) -> None:
        self.begin(Cluster(shards=3, extra_config=CONFIG))
        for name, ledgers in (("own", ["shop"]), ("both", ["shop", "bank"])):
            self.expect(201, "POST", "/v1/access/keys",
                        {"name": name, "scopes": ["reader"], "ledgers": ledgers, "sha256": hashlib.sha256(name.encode()).hexdigest()})
        self.expect(201, "POST", SHOP + "/webhooks", {"id": "feed", "url": "http://127.0.0.1:%d/" % self.cluster.https["dc1"], "account": "none"})
        self.expect("ledger_status_conflict", "DELETE", SHOP + "?force=true")
        for name, fields, ending in (("held", {"pending": True}, "void"), ("later", {"execute_on": day(3)}, "void"), ("paid", {}, "refund")):
            self.expect(201, "POST", BANK + "/transfers", {"id": name, **INTO_SHOP, **fields})
            self.suspend()
            self.assertIn("net position" if name == "paid" else f"{name} of the ledger bank", self.expect(409, "DELETE", SHOP)["detail"])
            self.expect(200, "DELETE", SHOP + "?force=true&dry_run=true")
            self.resume()
            self.expect(201, "POST", f"{BANK}/transfers/{name}/{ending}", {})
        self.expect(200, "PUT", SHOP + "/approval-rules", {"amounts": {"USD/2": "1"}})
        self.cluster.ledgerctl("ledger", "suspend", "shop", "--reason", "left")
        self.expect("forbidden", "DELETE", SHOP, key="tenant")
        self.assertRegex(self.cluster.ledgerctl("ledger", "delete", "shop").stdout, r"status +deleted\n(.|\n)*erase_at +" + day(30))
        self.assertRegex(self.cluster.ledgerctl("ledger", "list").stdout, r"shop .* deleted")

        for method, path, body in (("GET", SHOP, None), ("GET", SHOP + "/accounts/a", None), ("GET", SHOP + "/export", None),
                                   ("POST", SHOP + "/transfers/x/cancel", {}), ("POST", "/v1/ledgers", {"id": "shop"}),
                                   ("POST", BANK + "/transfers", INTO_SHOP), ("POST", BANK + "/transfers/paid/refund", {}),
                                   ("PUT", SHOP + "/status", {"status": "active"}), ("PUT", SHOP + "/status", {"status": "suspended"})):
            self.expect("ledger_deleted", method, path, body)
        self.expect(200, "GET", BANK + "/transfers/paid")
        self.assertEqual([self.status_of(f"/v1/access/keys/{name}") for name in ("own", "both")], ["revoked", "active"])
        # The rules of the deleted ledger would hold this key back for ever.
        self.expect(201, "POST", "/v1/access/keys", {"name": "new", "scopes": ["corrector"], "sha256": hashlib.sha256(b"new").hexdigest()})

        self.assertRegex(self.cluster.ledgerctl("ledger", "undelete", "shop").stdout, r"status +suspended\nreason +left")
        self.assertEqual(self.status_of(SHOP + "/webhooks/feed"), "ended")
        self.cluster.ledgerctl("ledger", "resume", "shop")
        self.assertRegex(self.cluster.ledgerctl("ledger", "show", "shop").stdout, r"status +active")
        self.expect(201, "POST", SHOP + "/transfers", MOVE)
        self.suspend("/v1/ledgers/main")
        self.expect("ledger_status_conflict", "DELETE", "/v1/ledgers/main")

    def test_personal_data_is_erased_when_the_time_to_undo_is_over(self) -> None:
        self.begin(Cluster(shards=3, extra_config=CONFIG | {"undelete_ms_for_tests": 1000}), "spread")
        text = {"personal": {"name": "Kim"}}
        for ledger in (SHOP, BANK):
            self.expect(201, "POST", ledger + "/accounts", {"id": "c", "asset": "USD/2", "subject": "opened", **text})
            for subject in ("replaced", "changed"):
                self.expect(200, "PATCH", ledger + "/accounts/a", {"subject": subject, **text})
            self.expect(201, "POST", ledger + "/transfers", {"id": "paid", "subject": "paid", **text, **MOVE})
            self.expect(422, "POST", ledger + "/transfers", {"subject": "declined", **text, **MOVE, "debit_account": "nobody"})
            connection = self.cluster.connect("dc1")
            self.addCleanup(connection.close)
            connection.request("POST", ledger + "/audit/statements?account=b&retention_seconds=3600", "Date,Amount\n2026-01-01,1.00",
                               {"Authorization": f"Bearer {KEY}", "Idempotency-Key": "upload"})
            job = ledger + "/audit/reconciliations/" + json.load(connection.getresponse())["id"]
            until(lambda: self.expect(200, "GET", job)["status"] not in ("waiting", "running"), 30, "the job ends")
            self.assertEqual(self.status_of(job), "done", self.expect(200, "GET", job))
        before = len(subject_keys(self.cluster.folder))
        self.suspend()
        self.cluster.ledgerctl("cluster", "set", "timers.paused=on", "--at-once")
        self.cluster.stop("dc3")
        self.cluster.start("dc3", entry="run --default-settings")  # which does not end the pause
        self.cluster.wait_ready()
        erase_at = datetime.datetime.fromisoformat(self.expect(200, "DELETE", SHOP)["erase_at"])
        time.sleep(max(0, erase_at.timestamp() + 3 - time.time()))  # some rounds of the worker that would erase
        self.expect(200, "PUT", SHOP + "/status", {"status": "suspended", "undelete": True})
        self.cluster.ledgerctl("cluster", "set", "timers.paused=", "--at-once")
        self.expect(200, "DELETE", SHOP)
        until(lambda: self.expect(200, "GET", SHOP + "/status")["erased"], 60, "the keys are destroyed")
        self.expect("ledger_deleted", "PUT", SHOP + "/status", {"status": "suspended", "undelete": True})
        self.assertEqual(before - len(subject_keys(self.cluster.folder)), 6, "five subjects and an upload, on every disk")
        self.assertEqual(self.expect(200, "GET", BANK + "/transfers/paid/personal")["personal"], text["personal"])
        self.expect(200, "GET", job)
        self.cluster.ledgerctl("audit", "run")


class Load:
    """Clients that write to the shop in every way at every node, and never retry."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.done = cluster, threading.Event()
        self.outcomes: collections.Counter[tuple[str, object]] = collections.Counter()
        self.requests = [(SHOP + "/transfers", MOVE), (BANK + "/transfers", INTO_SHOP),
                         (BANK + "/transfers/batch", {"transfers": [INTO_SHOP] * 20})]
        self.threads = [threading.Thread(target=self.run, args=(node, *request)) for node in cluster.names for request in self.requests]

    def __enter__(self) -> "Load":
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.done.set()
        for thread in self.threads:
            thread.join()

    def run(self, node: str, path: str, body: Any) -> None:
        connection = self.cluster.connect(node, timeout=70)
        while not self.done.is_set():
            try:
                status, response = self.cluster.call(node, "POST", path, body, connection, {"Request-Timeout-Ms": "60000"})
                outcome = (response["data"][0] if status == 200 else response).get("code") or status
            except (OSError, http.client.HTTPException):
                connection.close()
                outcome = "unreachable"
            self.outcomes[node, outcome] += 1
            if outcome not in (200, 201):
                self.done.wait(0.1)
        connection.close()

    def await_outcome(self, outcome: object, nodes: list[str]) -> None:
        before = self.outcomes.copy()
        until(lambda: all(self.outcomes[node, outcome] >= before[node, outcome] + 10 for node in nodes), 90, f"{nodes} respond {outcome}")


class UnderLoad(StatusCase):
    def posted(self) -> int:
        return int(self.expect(200, "GET", SHOP + "/accounts/b")["balances"]["credits_posted"])

    def test_nothing_commits_after_the_confirmation(self) -> None:
        self.begin(Cluster(shards=3), "spread")
        with Load(self.cluster) as load:
            for _ in range(5):
                load.await_outcome(201, self.cluster.names)
                self.suspend()
                confirmed = self.posted()
                load.await_outcome("ledger_suspended", self.cluster.names)
                self.assertEqual(self.posted(), confirmed)
                self.resume()

    def check_without_dc3(self, fail: Any, recover: Any) -> None:
        with Load(self.cluster) as load:
            load.await_outcome(201, self.cluster.names)
            fail()
            self.nodes = itertools.cycle(("dc1", "dc2"))
            began = time.monotonic()
            status = self.expect(200, "PUT", SHOP + "/status", {"status": "suspended"})
            self.assertEqual(status["status"], "suspending")
            self.assertIn("dc3", status["waiting_for"])
            self.suspend(seconds=180)
            print(f"confirmed after {time.monotonic() - began:.0f} s; {dict(load.outcomes)}")
            confirmed = self.posted()
            recover()
            self.cluster.wait_ready()
            load.await_outcome("ledger_suspended", self.cluster.names)
        self.nodes = itertools.cycle(self.cluster.names)
        self.cluster.ledgerctl("audit", "run")
        self.assertEqual([self.posted() for _ in self.cluster.names], [confirmed] * 3)

    def test_also_while_a_data_centre_is_killed(self) -> None:
        self.begin(Cluster(shards=3), "spread")
        self.check_without_dc3(lambda: self.cluster.kill("dc3"), lambda: self.cluster.start("dc3"))

    def test_also_while_a_data_centre_is_cut_off_with_writes_in_its_queues(self) -> None:
        cluster = LinkedCluster(shards=3)
        self.begin(cluster, "spread")
        self.check_without_dc3(lambda: cluster.set_links(LinkFaults(cut=both_ways(["dc3"], ["dc1", "dc2"]))),
                               lambda: cluster.set_links(LinkFaults()))


if __name__ == "__main__":
    unittest.main()
