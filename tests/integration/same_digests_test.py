#!/usr/bin/env python3
"""At each released format level, a replica of today has the same digests as one of 77e3273, after every journal entry."""
import collections
import contextlib
import os
import random
import unittest

from cluster import Cluster, until
from releases import needs_release, unpack

SHARDS = 3
ACCOUNTS = [f"a{number}" for number in range(12)]


def requests(draw, count):
    """Many of them are declined or repeated, and a low level rejects some kinds."""
    def leg(**fields):
        debit, credit = draw.sample(ACCOUNTS, 2)
        return {"debit_account": debit, "credit_account": credit, "amount": str(draw.randint(1, 90)), **fields}

    def earlier(kind):
        return f"{kind}{draw.randint(max(0, number - 6), number)}"

    def part():
        return draw.choice([{}, {"amount": str(draw.randint(1, 30))}])
    for number in range(count):
        yield "/transfers", leg(id=f"t{number}", reference=f"r{number % 7}", metadata={"n": str(number)})
        yield "/transfers", leg(id=f"h{number}", pending=True, timeout_seconds=draw.choice([1, 600]))
        yield "/transactions", {"id": f"o{number}", "transfers": [leg(), leg(), leg()], **draw.choice([{}, {"pending": True}])}
        yield "/transfers/batch", {"transfers": [leg(id=f"b{draw.randrange(20 * number + 20)}", pending=n % 3 == 0) for n in range(20)]}
        yield draw.choice([
            (f"/transfers/{earlier('h')}/capture", {"id": f"c{number}", **part()}),
            (f"/transfers/{earlier('h')}/void", {"id": f"v{number}"}),
            (f"/transfers/{earlier('h')}/adjust", {"id": f"j{number}", "amount": "40"}),
            ("/holds/batch", {"holds": [{"id": f"p{number}-{n}", "capture": f"b{draw.randrange(20 * number + 20)}"} for n in range(8)]})])
        yield draw.choice([
            (f"/transfers/{earlier('t')}/refund", {"id": f"f{number}", **part()}),
            (f"/transactions/{earlier('o')}/capture", {"id": f"k{number}"}),
            (f"/transactions/{earlier('o')}/refund", {"id": f"g{number}"}),
            ("/transfers", leg(id=f"s{number}", execute_on="2099-01-01")),
            (f"/transfers/t{number + 1}/cancel", {})])


@needs_release("77e3273")
class SameDigests(unittest.TestCase):
    def compare(self, founder):
        old = os.path.join(unpack(self, "77e3273"), "ledgerd")
        cluster = self.enterContext(Cluster(ledgerd=os.path.join(unpack(self, founder), "ledgerd"), spread=founder != "8dac9ed", shards=SHARDS,
                                            extra_config={"checkpoint_commands_for_tests": 64}))
        cluster.releases = {"dc1": old, "dc2": old, "dc3": "ledgerd"}
        cluster.start()
        cluster.wait_ready()
        connection = self.enterContext(contextlib.closing(cluster.connect("dc1")))

        def post(path, body):
            return cluster.call("dc1", "POST", "/v1" + path, body, connection)[0]
        self.assertEqual(post("/ledgers", {"id": "shop"}), 201)
        statuses = collections.Counter()
        for ledger in ("/ledgers/main", "/ledgers/shop"):
            for number, name in enumerate(ACCOUNTS):
                limit = "debits_must_not_exceed_credits" if number % 3 == 0 else "none"
                self.assertEqual(post(ledger + "/accounts", {"id": name, "asset": "EUR/2", "limit": limit}), 201)
            statuses.update(post(ledger + path, body) for path, body in requests(random.Random(founder), 50))
        self.assertTrue(statuses[201] > 200 and statuses[422] > 10, statuses)

        readers = {node: self.enterContext(contextlib.closing(cluster.connect(node))) for node in ("dc1", "dc3")}

        def shards(node, query=""):
            return cluster.call(node, "GET", "/v1/audit/status" + query, None, readers[node])[1]["shards"]
        ends = [shard["applied"] for shard in shards("dc1")]
        until(lambda: all(shard["applied"] >= end for shard, end in zip(shards("dc3"), ends)), 30, "today's node has all entries")
        for index in range(1, max(ends) + 1):
            query = "?indexes=" + ",".join(str(min(index, end)) for end in ends)
            expected, found = ([shard["digests_at"] for shard in shards(node, query)] for node in ("dc1", "dc3"))
            self.assertNotIn(None, expected)
            self.assertEqual(found, expected)
        print(f"{sum(ends)} entries, responses {dict(statuses)}")

    def test_level_1(self):
        self.compare("8dac9ed")

    def test_level_6(self):
        self.compare("7d732cd")

    def test_level_12(self):
        self.compare("2db4a0e")

    def test_level_13(self):
        self.compare("77e3273")


if __name__ == "__main__":
    unittest.main()
