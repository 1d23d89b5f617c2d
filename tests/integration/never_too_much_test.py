#!/usr/bin/env python3
"""64 clients in three data centres refund one payment in parts and spend against one daily limit while a data centre is killed: never a cent
too much, and every cent that fits."""
import concurrent.futures
import http.client
import itertools
import json
import threading
import time
import unittest

from business import Business
from cluster import KEY, by_size, until
from takeover import Takeover

CLIENTS = 64
PAID = by_size(700, 7000)
LIMIT = by_size(2000, 20000)


class NeverTooMuch(Business):
    def client(self, number, given, killed):
        """Asks for ever less until a single cent is refused. What has no answer is sent again, to the next data centre."""
        doors = itertools.islice(itertools.cycle(self.cluster.names), number, None)
        connection = self.cluster.connect(next(doors))
        end = time.monotonic() + by_size(120, 600)

        def outcome(path, body):
            nonlocal connection
            while time.monotonic() < end:
                try:
                    connection.request("POST", f"/v1/ledgers/{self.ledger}{path}", json.dumps(body),
                                       {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json"})
                    answer = connection.getresponse()
                    said = json.load(answer)
                    if answer.status not in (202, 429, 503):
                        return said
                except (OSError, http.client.HTTPException):
                    connection.close()
                    connection = self.cluster.connect(next(doors))
            raise AssertionError(f"no outcome of {body}")
        amounts = {"refund": 1 + number % 7, "spend": 1 + number % 19}
        for turn in itertools.count():
            if turn == 2:
                killed.wait(120)  # two turns of all clients reach neither limit
            for what, amount in list(amounts.items()):
                body = {"id": f"{what}-{number}-{turn}", "amount": str(amount)}
                said = (outcome("/transfers/pay/reverse", body) if what == "refund" else
                        outcome("/transfers", {**body, "debit_account": "spender", "credit_account": f"till-{number % 4}"}))
                if said["status"] == "posted":
                    given[what][body["id"]] = amount
                    continue
                self.assertIn(said["code"], ("refund_exceeds_payment", "already_reversed") if what == "refund" else
                              ("spending_limit_exceeded",), said)
                self.assertLess(int(said["refundable" if what == "refund" else "left"]), amount, said)
                amounts[what] //= 2
                if amounts[what] == 0:
                    del amounts[what]
            if not amounts:
                return connection.close()

    def test_while_a_data_centre_is_killed(self):
        self.begin()
        self.open("spender", limit="none", spending={"day": str(LIMIT)})
        for number in range(4):
            self.open(f"till-{number}")
        # The merchant is in another shard than the payer, so that parts are in doubt, and could pay back more than it got.
        merchant = next(f"m{n}" for n in itertools.count()
                        if self.open(f"m{n}", limit="none") and len(self.pay(f"probe-{n}", 1, "alice", f"m{n}")["shards"]) > 1)
        takeover = Takeover(self.cluster, self.pay("pay", PAID, "alice", merchant)["shards"][0])  # every refund writes this shard
        given = {"refund": {}, "spend": {}}
        killed = threading.Event()
        with concurrent.futures.ThreadPoolExecutor(CLIENTS) as pool:
            clients = [pool.submit(self.client, number, given, killed) for number in range(CLIENTS)]
            end = time.monotonic() + 60
            while min(map(len, given.values())) < 20 and time.monotonic() < end:
                time.sleep(0.001)
            takeover.kill()
            at_the_kill = {what: sum(list(amounts.values())) for what, amounts in given.items()}
            killed.set()
            for client in clients:
                client.result()
        self.assertTrue(0 < at_the_kill["refund"] < PAID and 0 < at_the_kill["spend"] < LIMIT, at_the_kill)
        self.assertEqual((sum(given["refund"].values()), sum(given["spend"].values())), (PAID, LIMIT))
        takeover.assert_moved()
        self.cluster.start(takeover.owner)
        self.cluster.wait_ready(takeover.owner)
        for _ in self.cluster.names:
            self.has(self.get("/transfers/pay"), refunded_amount=str(PAID), refundable_amount="0")
        for _ in self.cluster.names:
            self.assertEqual((self.balance(merchant), self.balance("spender")), (1, -LIMIT))
        self.assertEqual({one["id"]: int(one["amount"]) for one in self.walk("/transfers?follows=pay", 1000)}, given["refund"])
        self.assertEqual({one["transfer_id"]: int(one["amount"]) for one in self.walk("/accounts/spender/postings", 1000)}, given["spend"])
        until(lambda: self.get("/accounts/spender")["spent"]["day"] == str(LIMIT), 10, "the day's sum is the limit")
        self.audit()


if __name__ == "__main__":
    unittest.main()
