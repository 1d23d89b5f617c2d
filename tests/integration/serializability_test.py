#!/usr/bin/env python3
"""What clients of all data centres are told while one of these is killed and comes back is strictly serializable.

usage: serializability_test.py [Class.test...], as unittest
"""
import http.client
import itertools
import random
import threading
import time
import unittest

from cluster import Cluster, until
from serializability import Line, Read, Transfer, violation
from takeover import Takeover

ACCOUNTS = ("a", "b", "c", "d")
PATH = "/v1/ledgers/main/"


class Checker(unittest.TestCase):
    """Histories with a known fault; amounts are 1 but where they are given."""

    def statement(self, *lines):
        """Of lines like "+t1" (a credit) and "-t2"."""
        totals = {"-": 0, "+": 0}
        found = []
        for line in lines:
            totals[line[0]] += 1
            found.append(Line(line[1:], "credit" if line[0] == "+" else "debit", 1, totals["-"], totals["+"]))
        return found

    def test_a_serial_history_has_no_violation(self):
        transfers = [Transfer("t1", "a", "b", 1, 0, 10), Transfer("t2", "b", "a", 1, 20, 30), Transfer("lost", "a", "b", 1, 0, None)]
        reads = [Read("r1", "a", 1, 0, 12, 15), Read("r2", "b", 1, 1, 22, 25), Read("r3", "b", 0, 1, 21, 35)]
        self.assertIsNone(violation(transfers, reads, {"a": self.statement("-t1", "+t2"), "b": self.statement("+t1", "-t2")}))

    def test_times_of_statements_are_no_witness_where_nobody_read(self):
        transfers = [Transfer("t1", "a", "b", 1, 0, 10), Transfer("t2", "a", "c", 1, 20, 30)]
        statements = {"a": self.statement("-t2", "-t1"), "b": self.statement("+t1"), "c": self.statement("+t2")}
        self.assertIsNone(violation(transfers, [], statements))
        self.assertIn("no order", violation(transfers, [Read("r1", "a", 1, 0, 15, 40)], statements))

    def test_a_stale_read(self):
        statements = {"a": self.statement("-t1"), "b": self.statement("+t1")}
        stale = violation([Transfer("t1", "a", "b", 1, 0, 10)], [Read("r1", "b", 0, 0, 11, 12)], statements)
        self.assertRegex(stale, "no order.*(t1.*r1|r1.*t1)")
        self.assertIsNone(violation([Transfer("t1", "a", "b", 1, 0, 10)], [Read("r1", "b", 0, 0, 10, 12)], statements))

    def test_a_read_that_goes_back(self):
        reads = [Read("r1", "b", 0, 1, 1, 2), Read("r2", "b", 0, 0, 3, 4)]  # while the transfer is under way
        statements = {"a": self.statement("-t1"), "b": self.statement("+t1")}
        self.assertIn("no order", violation([Transfer("t1", "a", "b", 1, 0, 10)], reads, statements))

    def test_a_lost_update(self):
        transfers = [Transfer("t1", "a", "b", 1, 0, 10), Transfer("t2", "a", "b", 1, 0, 10)]
        self.assertIn("t2 is not in", violation(transfers, [], {"a": self.statement("-t1"), "b": self.statement("+t1")}))
        half = {"a": self.statement("-t1", "-t2"), "b": self.statement("+t1")}
        self.assertIn("t2 is not in", violation(transfers, [], half))
        whole = {"a": self.statement("-t1", "-t2"), "b": self.statement("+t1", "+t2")}
        overwritten = {**whole, "a": [Line("t1", "debit", 1, 1, 0), Line("t2", "debit", 1, 1, 0)]}
        self.assertIsNone(violation(transfers, [], whole))
        self.assertIn("do not add up", violation(transfers, [], overwritten))

    def test_a_transfer_booked_twice_or_by_nobody(self):
        transfers = [Transfer("t1", "a", "b", 1, 0, 10)]
        twice = {"a": self.statement("-t1", "-t1"), "b": self.statement("+t1", "+t1")}
        self.assertIn("twice", violation(transfers, [], twice))
        more = {"a": self.statement("-t1", "-t2"), "b": self.statement("+t1", "+t2")}
        self.assertIn("nobody asked", violation(transfers, [], more))

    def test_totals_that_were_never_there(self):
        transfers = [Transfer("t1", "a", "b", 1, 0, 10), Transfer("t2", "b", "a", 1, 0, 10)]
        statements = {"a": self.statement("-t1", "+t2"), "b": self.statement("+t1", "-t2")}
        self.assertIn("no prefix", violation(transfers, [Read("r1", "a", 0, 1, 0, 10)], statements))

    def test_a_cycle_over_two_accounts(self):
        """One reader sees t1 and then not t2, the other t2 and then not t1; on each account alone all is well."""
        transfers = [Transfer("t1", "x", "a", 1, 0, 100), Transfer("t2", "x", "b", 1, 0, 100)]
        statements = {"x": self.statement("-t1", "-t2"), "a": self.statement("+t1"), "b": self.statement("+t2")}
        one = [Read("r1", "a", 0, 1, 10, 20), Read("r2", "b", 0, 0, 30, 40)]
        other = [Read("r3", "b", 0, 1, 10, 20), Read("r4", "a", 0, 0, 30, 40)]
        self.assertIsNone(violation(transfers, one, statements))
        self.assertIsNone(violation(transfers, other, statements))
        self.assertIn("no order", violation(transfers, one + other, statements))


class Client(threading.Thread):
    """Pays and reads, one request after another, in one data centre, and in the others while that one has no final answer."""

    def __init__(self, cluster, number, stopping):
        super().__init__()
        self.cluster, self.number, self.stopping = cluster, number, stopping
        home = number % len(cluster.names)
        self.names = cluster.names[home:] + cluster.names[:home]
        self.connections = {}
        self.random = random.Random(number)
        self.transfers, self.reads, self.failure = [], [], None

    def run(self):
        try:
            for n in itertools.count():
                if self.stopping.is_set():
                    break
                (self.pay if self.random.random() < 0.4 else self.read)(f"{self.number}-{n}")
        except Exception as error:  # told by the thread that joins
            self.failure = error
        for connection in self.connections.values():
            connection.close()

    def pay(self, name):
        debit, credit = self.random.sample(ACCOUNTS, 2)
        amount = self.random.randint(1, 1000)
        body = {"id": f"pay-{name}", "debit_account": debit, "credit_account": credit, "amount": str(amount)}
        first_asked = time.monotonic_ns()
        self.ask("POST", "transfers", body)
        self.transfers.append(Transfer(body["id"], debit, credit, amount, first_asked, time.monotonic_ns()))

    def read(self, name):
        account = self.random.choice(ACCOUNTS)
        asked, answer = self.ask("GET", f"accounts/{account}")
        totals = answer["balances"]
        self.reads.append(Read(f"read-{name}", account, int(totals["debits_posted"]), int(totals["credits_posted"]), asked,
                               time.monotonic_ns()))

    def ask(self, method, path, body=None):
        """Returns when the request that was answered was sent, and its answer."""
        give_up = time.monotonic() + 30
        for name in itertools.cycle(self.names):
            asked = time.monotonic_ns()
            try:
                if name not in self.connections:
                    self.connections[name] = self.cluster.connect(name)
                status, answer = self.cluster.call(name, method, PATH + path, body, self.connections[name])
            except (OSError, http.client.HTTPException) as error:
                self.connections.pop(name).close()
                status, answer = 0, error
            if status in (200, 201):
                return asked, answer
            if status not in (0, 202, 429, 503) or time.monotonic() > give_up:
                raise AssertionError(f"{method} {path} at {name}: {status} {answer}")
            time.sleep(0.01)


class RealProcesses(unittest.TestCase):
    CLIENTS = 9

    def statement(self, cluster, account):
        lines, cursor = [], ""
        while True:
            status, page = cluster.call("dc2", "GET", f"{PATH}accounts/{account}/postings?limit=1000{cursor}")
            self.assertEqual(status, 200, page)
            lines += [Line(line["transfer_id"], line["side"], int(line["amount"]), int(line["debits_posted"]),
                           int(line["credits_posted"])) for line in page["data"]]
            if not page["has_more"]:
                return lines
            cursor = f"&cursor={page['next_cursor']}"

    def test_history_is_strictly_serializable_while_a_data_centre_is_killed_and_comes_back(self):
        with Cluster(spread=True) as cluster:
            cluster.start()
            cluster.wait_ready()
            for account in ACCOUNTS:
                cluster.open_account(account)
            stopping = threading.Event()
            clients = [Client(cluster, number, stopping) for number in range(self.CLIENTS)]
            for client in clients:
                client.start()
            self.addCleanup(stopping.set)
            time.sleep(3)
            takeover = Takeover(cluster)
            takeover.kill()
            time.sleep(3)
            takeover.assert_moved()
            cluster.start(takeover.owner)
            cluster.wait_ready(takeover.owner)
            time.sleep(3)
            until(lambda: any(client.failure for client in clients) or min(
                sum(len(client.transfers) for client in clients), sum(len(client.reads) for client in clients)) > 100, 60, "there is a history")
            stopping.set()
            for client in clients:
                client.join()
            self.assertEqual([client.failure for client in clients if client.failure], [])
            transfers = [transfer for client in clients for transfer in client.transfers]
            reads = [read for client in clients for read in client.reads]
            print(f"{len(transfers)} transfers, {len(reads)} reads")
            self.assertGreater(min(len(transfers), len(reads)), 100)
            statements = {account: self.statement(cluster, account) for account in ACCOUNTS}
            self.assertIsNone(violation(transfers, reads, statements))


if __name__ == "__main__":
    unittest.main()
