#!/usr/bin/env python3
"""A node whose links to its peers fail, while clients still reach it."""
import concurrent.futures
import json
import re
import unittest

from cluster import KEY, until
from linked_cluster import LinkedCluster, LinkFaults, both_ways, pairs_of

MAIN = "/v1/ledgers/main"
VICTIM, OTHERS = "dc3", ["dc1", "dc2"]


class CutOffNode(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(LinkedCluster(shards=3))
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("bank", "shop"):
            self.cluster.open_account(account)
        self.assertEqual(self.pay(VICTIM, "before"), 201)

    def pay(self, node, transfer):
        body = {"id": transfer, "debit_account": "bank", "credit_account": "shop", "amount": "1"}
        return self.cluster.call(node, "POST", MAIN + "/transfers", body, headers={"Request-Timeout-Ms": "30000"})[0]

    def open(self, path, **headers):
        connection = self.cluster.connect(VICTIM)  # it times out before any wait that a test asks for
        self.addCleanup(connection.close)
        connection.request("GET", path, headers={"Authorization": f"Bearer {KEY}", **headers})
        return connection

    def cut_off(self):
        self.cluster.set_links(LinkFaults(cut=both_ways([VICTIM], OTHERS)))
        until(lambda: self.cluster.call(VICTIM, "GET", "/readyz")[0] == 503, 20, "the node has noticed")

    def test_open_requests_end_and_consumers_continue_elsewhere(self):
        cursor = self.cluster.call(VICTIM, "GET", MAIN + "/events")[1]["next_cursor"]
        poll = self.open(f"{MAIN}/events?wait=30&cursor={cursor}")
        stream = self.open(f"{MAIN}/events?cursor={cursor}", Accept="text/event-stream").getresponse()
        self.cluster.set_links(LinkFaults(cut=both_ways([VICTIM], OTHERS)))
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            stranded = pool.submit(self.pay, VICTIM, "stranded")
            self.assertEqual(self.pay("dc1", "after"), 201)
            # The links may have failed only after it was booked.
            self.assertIn(stranded.result(), (201, 202, 503))
        if stranded.result() != 201:
            self.assertEqual(poll.getresponse().status, 503)
        self.assertIn(b"event: problem", stream.read())
        page = self.cluster.call("dc2", "GET", f"{MAIN}/events?cursor={cursor}")[1]
        self.assertIn("after", [event["transaction"]["id"] for event in page["data"]])

    def test_a_local_feed_states_its_age(self):
        self.cut_off()
        self.assertEqual(self.pay("dc1", "after"), 201)
        self.assertEqual(self.open(MAIN + "/events").getresponse().status, 503)
        local = self.open(MAIN + "/events?consistency=local").getresponse()
        self.assertEqual([event["transaction"]["id"] for event in json.load(local)["data"]], ["before"])
        self.assertGreaterEqual(int(local.getheader("Staleness-Ms")), 500)

    def test_no_read_of_a_ledger_passes_old_data_off_as_current(self):
        paths = self.cluster.call(VICTIM, "GET", "/openapi.json")[1]["paths"]
        targets = [re.sub(r"\{\w+\}", "shop" if "/accounts/" in path else "before", path.replace("{ledger}", "main"))
                   for path, methods in paths.items() if "get" in methods and path.startswith("/v1/ledgers")]
        served = [target for target in targets if self.cluster.call(VICTIM, "GET", target)[0] == 200]
        self.assertGreater(len(served), 15)
        self.cut_off()
        responses = {target: self.open(target).getresponse() for target in served}
        # A list that is collected from all nodes names those that did not respond.
        self.assertEqual([target for target, one in responses.items()
                          if one.status == 200 and not one.getheader("Staleness-Ms") and not json.load(one).get("silent")], [])

    def test_it_serves_while_only_one_side_can_open_connections(self):
        for number, blocked in enumerate((pairs_of([VICTIM], OTHERS), pairs_of(OTHERS, [VICTIM]))):
            for faults, connections in ((LinkFaults(), 4), (LinkFaults(blocked=blocked), 2)):
                self.cluster.set_links(faults)
                until(lambda count=connections: self.cluster.metric(VICTIM, "paxledger_peer_connections") == count, 20, "the links have changed")
            self.cluster.wait_ready()
            self.assertEqual([self.pay(node, f"{node}-{number}") for node in self.cluster.names], [201] * 3)


if __name__ == "__main__":
    unittest.main()
