#!/usr/bin/env python3
"""The timeout of a request begins when its body has arrived."""
import json
import time
import unittest

from cluster import KEY, Cluster


class SlowUpload(unittest.TestCase):
    def test_a_batch_that_arrives_after_its_timeout_is_booked(self):
        cluster = self.enterContext(Cluster(names=("dc1",), shards=1))
        cluster.start()
        cluster.wait_ready()
        for account in ("a", "b"):
            cluster.open_account(account)
        body = json.dumps({"transfers": [{"id": "late", "debit_account": "a", "credit_account": "b", "amount": "7"}]}).encode()

        def slowly():
            yield body[:10]
            time.sleep(2.3)
            yield body[10:]
        connection = cluster.connect("dc1")
        self.addCleanup(connection.close)
        connection.request("POST", "/v1/ledgers/main/transfers/batch", slowly(), {
            "Authorization": f"Bearer {KEY}", "Content-Type": "application/json", "Content-Length": len(body), "Request-Timeout-Ms": 2000})
        response = json.load(connection.getresponse())
        self.assertEqual([item["status"] for item in response.get("data", [])], ["posted"], response)


if __name__ == "__main__":
    unittest.main()
