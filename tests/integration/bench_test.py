#!/usr/bin/env python3
"""`ledger-bench --events` is what a drill holds the books against: it must name every transfer that was sent."""
import csv
import json
import os
import unittest
import uuid

from cluster import Cluster


def bench_result(cluster, *arguments):
    done = cluster.ledgerctl("--json", "--accounts", "3", "--warmup", "1us", "--connections", "1", *arguments, program="ledger-bench")
    return json.loads(done.stdout)


class Bench(unittest.TestCase):
    def test_nothing_is_sent_after_the_end_of_a_run_at_a_fixed_rate(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            events = os.path.join(cluster.folder, "events.csv")

            def bench(*arguments):
                cluster.ledgerctl("--accounts", "20", "--warmup", "1ms", "--connections", "4", *arguments, program="ledger-bench")

            def debits():
                accounts = cluster.call("dc1", "GET", "/v1/ledgers/main/accounts?limit=100")[1]["data"]
                return sum(int(account["balances"]["debits_posted"]) for account in accounts)

            bench("--transfers", "1")
            told = debits()
            # The end must fall between an answer and the next request that is due: many short runs, at rates around one in a round trip.
            for rate in range(40, 440, 10):
                bench("--opened", "--rate", str(rate), "--transfers", "2", "--duration", "200ms", "--events", events)
                with open(events, newline="", encoding="utf-8") as file:
                    told += sum(int(row["amount"]) for row in csv.DictReader(file) if row["outcome"] == "posted")
                self.assertEqual(debits(), told, f"at {rate} a second")

    def test_uuids_and_details_are_booked_and_a_repeated_seed_is_no_replay(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            for _ in range(2):
                cluster.ledgerctl("--accounts", "20", "--warmup", "1ms", "--connections", "1", "--batch", "10", "--transfers", "10", "--seed", "1",
                                  "--ids", "uuid", "--details", program="ledger-bench")
            transfers = cluster.call("dc1", "GET", "/v1/ledgers/main/transfers?code=sale&limit=100")[1]["data"]
            self.assertEqual([uuid.UUID(transfer["id"]).version for transfer in transfers], [4] * 20)
            self.assertEqual(len({transfer["reference"] for transfer in transfers}), 10)
            self.assertEqual({transfer["metadata"]["channel"] for transfer in transfers}, {"web"})

    def test_holds_are_captured_oldest_first_and_count_once(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            for batch in (1, 10):
                cluster.call("dc1", "POST", "/v1/ledgers", {"id": f"by-{batch}"})
                result = bench_result(cluster, "--ledger", f"by-{batch}", "--kind", "holds", "--open-holds", "25", "--batch", str(batch),
                                      "--transfers", "60", "--details")
                holds = cluster.call("dc1", "GET", f"/v1/ledgers/by-{batch}/transfers?code=sale&limit=1000")[1]["data"]
                statuses = [hold["status"] for hold in sorted(holds, key=lambda hold: hold["id"]) if "follows" not in hold]
                self.assertEqual(statuses, ["posted"] * 60 + ["pending"] * 25)
                self.assertEqual((result["kind"], result["transfers"], result["accepted"], result["requests"]), ("holds", 60, 60, 120 // batch))

    def test_an_order_pays_its_shares(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            result = bench_result(cluster, "--kind", "orders", "--transfers", "5")
            self.assertEqual((result["transfers"], result["accepted"]), (5, 5))
            orders = {order["id"]: order["transfers"] for account in range(3) for order in
                      cluster.call("dc1", "GET", f"/v1/ledgers/main/transactions?account=bench:{account}")[1]["data"] if len(order["transfers"]) > 1}
            self.assertEqual(len(orders), 5)
            for price, fee, commission in ([int(leg["amount"]) for leg in legs] for legs in orders.values()):
                self.assertEqual(fee, 5)
                self.assertAlmostEqual(commission, (price - fee) / 10, delta=1)


if __name__ == "__main__":
    unittest.main()
