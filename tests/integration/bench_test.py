#!/usr/bin/env python3
"""`ledger-bench --events` is what a drill holds the books against: it must name every transfer that was sent."""
import csv
import os
import unittest
import uuid

from cluster import Cluster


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


if __name__ == "__main__":
    unittest.main()
