#!/usr/bin/env python3
"""A batch as large as the limits allow does not hold up others: single payments are committed between its transfers, at its own node and at
its neighbours, and no node calls another silent or a clock wrong. ops/bench/compare measures their latency."""
import concurrent.futures
import contextlib
import unittest

from cluster import Cluster

ITEMS = 8192  # of 800 bytes of metadata each: a little less than 8 MiB in all
TRANSFERS = "/v1/ledgers/main/transfers"


class LargeBatch(unittest.TestCase):
    def pay_beside(self, cluster, tag, name):
        """Returns the response to the batch, and those to the payments that went through `name`, one after another, meanwhile."""
        transfer = {"debit_account": "payer", "credit_account": "payee", "amount": "1"}
        batch = {"transfers": [{**transfer, "id": f"{tag}-{i}", "metadata": {"note": "x" * 800}} for i in range(ITEMS)]}
        payments = []
        with contextlib.closing(cluster.connect("dc1", timeout=60)) as connection, concurrent.futures.ThreadPoolExecutor(1) as pool:
            posted = pool.submit(cluster.call, "dc1", "POST", TRANSFERS + "/batch", batch, connection=connection)
            while not posted.done():
                payments.append(cluster.call(name, "POST", TRANSFERS, {**transfer, "id": f"{tag}-single-{len(payments)}"}))
        return posted.result(), payments

    def test_single_payments_pass_it(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            for account in ("payer", "payee"):
                cluster.open_account(account, limit="none")
            for name in cluster.names:
                (status, body), payments = self.pay_beside(cluster, f"beside-{name}", name)
                self.assertEqual(status, 200, body)
                self.assertEqual([payment for payment in payments if payment[0] != 201], [])
                sample = [item["id"] for item in body["data"] if item["status"] == "posted"][::200]
                times = sorted(cluster.call(name, "GET", f"{TRANSFERS}/{item}")[1]["committed_at"] for item in sample)
                between = sum(times[0] < payment["committed_at"] < times[-1] for _, payment in payments)
                print(f"{name}: {between} of {len(payments)} payments were committed between the transfers of the batch")
                self.assertGreater(between, 0)
            for name in cluster.names:
                self.assertNotIn("the clock of this machine differs too much", cluster.log(name))
                self.assertNotIn("connection to a node lost", cluster.log(name))


if __name__ == "__main__":
    unittest.main()
