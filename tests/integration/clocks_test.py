#!/usr/bin/env python3
"""Wrong wall clocks on real processes (docs/internals/transactions.md, rule 19)."""
import datetime
import http.client
import itertools
import json
import unittest
import urllib.parse

from clock_shim import ShimmedClocks
from cluster import KEY, Cluster, check_answer, until
from webhooks_test import Receiver

DAY = 86_400
AHEAD = 20 * DAY


def now():
    return datetime.datetime.now(datetime.timezone.utc)


def days_ahead(text):
    return round((datetime.datetime.fromisoformat(text.replace("Z", "+00:00")) - now()).total_seconds() / DAY)


class WithClocks(unittest.TestCase):
    def begin(self, **options):
        self.cluster = self.enterContext(Cluster(shards=4, extra_config={"webhooks": {"loopback_for_tests": True}}, **options))
        self.clocks = ShimmedClocks(self.cluster)
        self.numbers = itertools.count()
        self.cluster.start()
        self.cluster.wait_ready()

    def request(self, method, path, body=None, node="dc1", token=None):
        """Returns the status, the body and the headers."""
        connection = self.cluster.connect(node)
        try:
            headers = {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json", **({"Consistency-Token": token} if token else {})}
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            data, kind = response.read(), response.getheader("Content-Type")
            check_answer(method, path, response.status, kind, data, response.getheaders())
            return response.status, json.loads(data) if "json" in kind else data.decode(), response.headers
        finally:
            connection.close()

    def must(self, method, path, body=None, **more):
        status, answer, _ = self.request(method, path, body, **more)
        self.assertIn(status, (200, 201), answer)
        return answer

    def new_ledger(self, name):
        self.must("POST", "/v1/ledgers", {"id": name})
        for account in ("from", "to"):
            self.must("POST", f"/v1/ledgers/{name}/accounts", {"id": account, "asset": "CHF/2"})
        return f"/v1/ledgers/{name}"

    def pay(self, ledger, node="dc1", **fields):
        """Sends the same transfer again while its outcome is unknown."""
        body = {"id": f"t-{next(self.numbers)}", "debit_account": "from", "credit_account": "to", "amount": "3", **fields}

        def paid():
            try:
                status, answer, _ = self.request("POST", ledger + "/transfers", body, node)
            except (OSError, http.client.HTTPException):
                return None
            self.assertIn(status, (200, 201, 202, 503), answer)
            return answer if status < 202 else None
        return until(paid, 60, f"{body['id']} is paid through {node}")

    def await_alert(self, node, alert, firing=True):
        def names():
            return [one["name"] for one in self.must("GET", "/v1/alerts", node=node)["data"] if one["state"] == "firing"]
        until(lambda: (alert in names()) == firing, 30, f"{alert} at {node}: {firing}")

    def withheld_days(self, node):
        return round(self.must("GET", "/v1/audit/status", node=node)["clock_withheld_us"] / 1e6 / DAY)

    def shards_ahead(self):
        return {shard["shard"] for shard in self.must("GET", "/v1/audit/status")["shards"] if shard["clock"] and days_ahead(shard["clock"]) > 0}


class Steps(WithClocks):
    def begin_with_hold_and_schedule(self):
        self.begin()
        ledger = self.new_ledger("shop")
        self.pay(ledger, id="deposit", pending=True, timeout_seconds=3 * DAY)
        self.pay(ledger, id="salary", execute_on=str(now().date() + datetime.timedelta(days=4)))
        return ledger

    def check_time_is_true(self, ledger):
        for node in self.cluster.names:
            self.assertEqual(days_ahead(self.pay(ledger, node)["committed_at"]), 0, node)
        self.assertEqual([self.must("GET", f"{ledger}/transfers/{name}")["status"] for name in ("deposit", "salary")], ["pending", "planned"])
        self.assertEqual(self.shards_ahead(), set())

    def test_a_step_of_all_clocks_is_not_followed_through_a_rolling_restart(self):
        ledger = self.begin_with_hold_and_schedule()
        self.clocks.set(AHEAD)
        for node in self.cluster.names:
            self.await_alert(node, "ClockStepNotFollowed")
        self.check_time_is_true(ledger)
        for node in self.cluster.names:
            self.cluster.stop(node)
            self.cluster.start(node)
            self.cluster.wait_ready(node)
            self.assertEqual(self.withheld_days(node), 20)
        self.check_time_is_true(ledger)
        self.clocks.set(0)
        for node in self.cluster.names:
            self.await_alert(node, "ClockStepNotFollowed", firing=False)
        self.check_time_is_true(ledger)

    def test_timeouts_do_not_depend_on_the_wall_clock(self):
        """The kernel's clock stays behind the node's, as it is for a wait that began before the clock was set back."""
        self.begin()
        self.clocks.set(AHEAD)
        unfinished = self.cluster.connect("dc1")
        self.addCleanup(unfinished.close)
        unfinished.request("POST", "/v1/ledgers", "{", {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json", "Content-Length": "99"})
        self.await_alert("dc1", "ClockStepNotFollowed")
        code, seconds = self.cluster.stop("dc1")
        self.assertEqual(code, 0)
        self.assertLess(seconds, 9)

    def test_a_node_that_starts_ahead_or_behind_moves_nothing(self):
        ledger = self.begin_with_hold_and_schedule()
        for offset in (AHEAD, -AHEAD):
            self.cluster.stop("dc3")
            self.clocks.set(offset, "dc3")
            self.cluster.start("dc3")
            self.cluster.wait_ready("dc3")
            self.assertEqual(self.withheld_days("dc3"), max(offset, 0) // DAY)
            self.assertEqual(days_ahead(self.pay(ledger, "dc3")["committed_at"]), 0)
            self.clocks.set(0, "dc3")
            until(lambda: self.withheld_days("dc3") == 0, 30, "dc3 follows its corrected clock")
        self.check_time_is_true(ledger)

    def test_two_nodes_that_restart_together_take_the_time_of_the_third(self):
        ledger = self.begin_with_hold_and_schedule()
        self.clocks.set(AHEAD)
        self.await_alert("dc1", "ClockStepNotFollowed")
        for node in ("dc2", "dc3"):
            self.cluster.kill(node)
        self.cluster.start("dc2", "dc3")
        self.cluster.wait_ready()
        self.check_time_is_true(ledger)

    def test_an_operator_accepts_a_step_at_one_node_and_the_others_follow(self):
        ledger = self.begin_with_hold_and_schedule()
        self.clocks.set(AHEAD)
        self.assertEqual(self.request("POST", "/v1/cluster/nodes/dc2/accept-clock", {})[0], 409)
        self.assertEqual(self.withheld_days("dc1"), 20)
        accepted = self.must("POST", "/v1/cluster/nodes/dc1/accept-clock", {})
        self.assertEqual((round(accepted["moved_us"] / 1e6 / DAY), days_ahead(accepted["time"])), (20, 20))
        until(lambda: not any(map(self.withheld_days, self.cluster.names)), 30, "all nodes follow")
        until(lambda: self.must("GET", ledger + "/transfers/deposit")["status"] == "expired", 30, "the hold expires")

    def test_a_single_node_withholds_a_step_until_the_tool_accepts_it(self):
        self.begin(names=("dc1",))
        ledger = self.new_ledger("shop")
        self.clocks.set(AHEAD)
        self.assertEqual(days_ahead(self.pay(ledger)["committed_at"]), 0)
        self.assertEqual(self.cluster.ledgerctl("cluster", "accept-clock", "dc9", "--yes", check=False).returncode, 4)
        self.assertIn("dc1 follows its clock", self.cluster.ledgerctl("cluster", "accept-clock", "--yes").stdout)
        self.assertEqual(days_ahead(self.pay(ledger)["committed_at"]), 20)

    def test_a_time_just_ahead_is_waited_for(self):
        self.begin(names=("dc1",))
        ledger = self.new_ledger("shop")
        for path in ("accounts/to/balance?at=", "trial-balance?at=", "trial-balance/accounts?at=", "export?format=ledger&until="):
            for seconds, status in ((0.45, 200), (3600, 400)):
                at = (now() + datetime.timedelta(seconds=seconds)).isoformat()
                self.assertEqual(self.request("GET", f"{ledger}/{path}{urllib.parse.quote(at)}")[0], status, path)


class ShardAhead(WithClocks):
    def move_one_shard_ahead(self):
        """Returns a ledger on the shard that is ahead, and one on another shard."""
        by_shard = {}
        for number in range(40):
            ledger = self.new_ledger(f"shop-{number}")
            by_shard.setdefault(self.pay(ledger)["shards"][0], ledger)
            if len(by_shard.keys() - {0}) == 2:  # the access journal writes to shard 0
                break
        (_, ahead), (_, other) = [item for item in by_shard.items() if item[0] != 0]
        # A cluster that restarts as a whole cannot know that its clocks are wrong.
        for offset in (AHEAD, 0):
            for node in self.cluster.names:
                self.cluster.kill(node)
            self.clocks.set(offset)
            self.cluster.start()
            self.cluster.wait_ready()
            self.assertEqual(days_ahead(self.pay(ahead)["committed_at"]), 20)
        return ahead, other

    def test_reads_work_and_move_no_other_shard(self):
        self.begin()
        ledger, other = self.move_one_shard_ahead()
        self.await_alert("dc1", "ShardTimeAhead")
        moved = self.shards_ahead()
        self.assertLess(len(moved), 4)
        receiver = self.enterContext(Receiver())
        self.must("POST", ledger + "/webhooks", {"id": "feed", "url": receiver.url})
        body = {"debit_account": "from", "credit_account": "to", "amount": "1"}
        status, paid, headers = self.request("POST", ledger + "/transfers", {"id": "last", **body})
        self.assertEqual(status, 201)
        token, at, day = headers["Consistency-Token"], paid["committed_at"], paid["committed_at"][:10]

        for query in ("", "?consistency=local", f"?at={at}", f"?on={day}"):
            self.assertEqual(self.must("GET", f"{ledger}/accounts/to/balance{query}", node="dc2", token=token)["balances"]["balance"], "10")
        for query in ("", f"?at={at}", f"?on={day}"):
            self.assertEqual(self.must("GET", f"{ledger}/trial-balance{query}")["data"][0]["debits_posted"], "10")
            first = self.must("GET", f"{ledger}/trial-balance/accounts{query or '?'}{'&' if query else ''}limit=1")
            second = self.must("GET", f"{ledger}/trial-balance/accounts?cursor={first['next_cursor']}", node="dc3")
            self.assertEqual([row["balance"] for row in first["data"] + second["data"]], ["-10", "10"])
        for query in ("", f"?on={day}"):
            self.assertEqual(self.must("GET", f"{ledger}/accounts/to/postings{query}", token=token)["data"][-1]["transfer_id"], "last")
        for query in ("format=hledger", f"format=camt.053&account=to&until={at}"):
            self.assertIn("last", self.must("GET", f"{ledger}/export?{query}"))
        self.assertEqual(len(self.must("GET", ledger + "/events?start=oldest")["data"]), 4)
        until(lambda: receiver.ids() == ["last"], 30, "the webhook delivers the payment")

        self.assertEqual(self.must("GET", other + "/trial-balance", token=token)["data"][0]["debits_posted"], "3")
        self.assertIn("end of the export", self.must("GET", other + "/export?format=hledger"))
        self.assertEqual(self.request("GET", f"{other}/trial-balance?at={at}")[0], 400)
        self.assertEqual(days_ahead(self.must("POST", other + "/transfers", body, token=token)["committed_at"]), 0)
        self.assertEqual(self.shards_ahead(), moved)


if __name__ == "__main__":
    unittest.main()
