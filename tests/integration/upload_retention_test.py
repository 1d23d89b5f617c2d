#!/usr/bin/env python3
"""The text of a statement cannot be read after its retention time, and later statements of the account stay correct."""
import ctypes
import ctypes.util
import json
import os
import re
import shutil
import tempfile
import unittest

from cluster import KEY, Cluster, until
from key_files import decipher, subject_keys

ALL = "/v1/audit/reconciliations"
SHARDS = 2
SECRET = "Featherstonehaugh"
HEADER = "date,reference,amount,text\n"
MARCH = HEADER + f"2025-03-03,order-77,2.50,{SECRET} pays\n2025-03-05,{SECRET}-1,9.99,early\n2025-03-06,fee-3,-1.00,{SECRET} fee\n"
APRIL = HEADER + "2025-04-02,order-78,40.00,Quackenbush\n"
MAY = HEADER + "2025-05-02,order-79,7.00,Quackenbush\n"

zstd = ctypes.CDLL(ctypes.util.find_library("zstd"))
zstd.ZSTD_findFrameCompressedSize.restype = zstd.ZSTD_decompress.restype = ctypes.c_ssize_t


def documents_in(data):
    """The contents of every zstd frame in the bytes."""
    for found in re.finditer(re.escape(b"\x28\xb5\x2f\xfd"), data):
        rest, out = data[found.start():], ctypes.create_string_buffer(1 << 16)
        packed = zstd.ZSTD_findFrameCompressedSize(rest, ctypes.c_size_t(len(rest)))
        size = zstd.ZSTD_decompress(out, ctypes.c_size_t(len(out)), rest, ctypes.c_size_t(packed)) if packed > 0 else -1
        if size > 0:
            yield out.raw[:size]


class UploadRetention(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(shards=SHARDS))
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("customers", "shop"):
            self.cluster.open_account(account, limit="none")
        self.pay("order-77", "250", "2025-03-03")

    def pay(self, reference, amount, day):
        status, body = self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers", {
            "id": f"pay-{amount}", "debit_account": "customers", "credit_account": "shop", "amount": amount, "reference": reference,
            "effective_date": day})
        self.assertEqual(status, 201, body)

    def raw(self, name, method, path, body=None, **headers):
        connection = self.cluster.connect(name)
        self.addCleanup(connection.close)
        connection.request(method, path, body, {"Authorization": f"Bearer {KEY}", **headers})
        response = connection.getresponse()
        return response.status, response.read()

    def send(self, job, text, query="", name="dc1"):
        status, body = self.raw(name, "POST", f"/v1/audit/statements?account=shop{query}", text, **{"Idempotency-Key": job})
        return status, json.loads(body)

    def read(self, job, name="dc2"):
        def ended():
            status, body = self.cluster.call(name, "GET", f"{ALL}/{job}")
            return (status, body) if status == 410 or body.get("status") in ("done", "failed") else None
        return until(ended, 30, f"{job} ends")

    def reconcile(self, job, text, query=""):
        self.assertEqual(self.send(job, text, query)[0], 202)
        status, body = self.read(job)
        self.assertEqual((status, body.get("status")), (200, "done"), body)
        return body

    def decide(self, job, **decision):
        return self.cluster.call("dc1", "POST", f"{ALL}/{job}/decisions", {"decisions": [decision]})

    def keys_of(self, name):
        with tempfile.TemporaryDirectory() as apart:
            shutil.copy(os.path.join(self.cluster.folder, f"master-{name}.key"), apart)
            return subject_keys(apart, os.path.join(self.cluster.data_dir(name), "keys"))

    def journal_text(self, keys=()):
        """All that the holder of the journal, as a backup has it, and of these keys can read."""
        pages = [self.raw("dc1", "GET", f"/v1/audit/journal/{shard}?limit=1000") for shard in range(SHARDS)]
        self.assertEqual({status for status, _ in pages}, {200})
        journal = b"".join(page for _, page in pages)
        stored = list(documents_in(journal))
        opened = [decipher(key, b"paxledger upload 1", document) for key in keys for document in stored if len(document) > 16]
        return b"".join([journal, *stored, *(text for packed in opened if packed for text in documents_in(packed))]).decode("latin-1")

    def test_without_a_retention_time_the_text_is_kept_and_needs_no_key(self):
        self.assertNotIn("expires_at", self.reconcile("march", MARCH))
        self.assertIn(SECRET, self.journal_text())
        self.assertEqual(self.keys_of("dc1"), set())

    def test_the_text_is_erased_everywhere_and_open_items_live_on(self):
        cluster = self.cluster
        march = self.reconcile("march", MARCH, "&retention_seconds=10")
        self.assertEqual([line["reference"] for line in march["result"]["missing_here"]], [f"{SECRET}-1", "fee-3"])
        self.assertEqual(self.decide("march", action="explain", there=["4"], why=f"a fee of {SECRET}")[0], 200)
        self.assertEqual(self.read("march", "dc3")[1]["result"]["decided"][0]["why"], f"a fee of {SECRET}")
        self.pay("order-78", "4000", "2025-04-02")
        carried, = self.reconcile("april", APRIL)["result"]["missing_here"]
        self.assertEqual((carried["reference"], carried["text"], carried["carried"]), (f"{SECRET}-1", "early", True))
        self.assertNotIn(SECRET, self.journal_text())
        self.assertIn(f"a fee of {SECRET}", self.journal_text(self.keys_of("dc1")))
        self.assertEqual(len(self.keys_of("dc3")), 1)

        cluster.stop("dc3")
        until(lambda: not self.keys_of("dc1") and not self.keys_of("dc2"), 30, "the key is destroyed, although nobody asks")
        cluster.start("dc3")
        cluster.wait_ready()
        until(lambda: not self.keys_of("dc3"), 30, "the node that was down destroys its copy")
        self.assertNotIn(SECRET, self.journal_text())
        for name in cluster.names:
            status, problem = self.read("march", name)
            self.assertEqual((status, problem["code"]), (410, "reconciliation_expired"))
            self.assertIn(march["expires_at"], problem["detail"])
            for form in ("application/json", "text/csv", "text/html"):
                self.assertEqual(self.raw(name, "GET", f"{ALL}/march", Accept=form)[0], 410)
                status, body = self.raw(name, "GET", f"{ALL}/april", Accept=form)
                self.assertEqual((status, SECRET in body.decode(), b"order-78" in body), (200, False, True))
        self.assertEqual(self.decide("march", action="explain", there=["3"], why="late")[0], 410)
        self.assertEqual([(job["id"], job.get("expires_at")) for job in cluster.call("dc3", "GET", ALL)[1]["data"]],
                         [("april", None), ("march", march["expires_at"])])
        self.assertEqual(self.send("march", MARCH, "&retention_seconds=10", "dc2")[1]["expires_at"], march["expires_at"])
        self.assertEqual(self.send("march", MARCH, "&retention_seconds=99", "dc2")[0], 409)
        self.assertRegex(cluster.ledgerctl("audit", "decide", "april", check=False).stdout, r"missing_here +\(erased\) +2025-03-05 +9\.99")

        # The explained fee and the matched payment stay closed. The open line is still there to be matched, by its amount.
        self.pay("order-79", "700", "2025-05-02")
        self.pay("late", "999", "2025-05-02")
        may = self.reconcile("may", MAY)["result"]
        self.assertEqual(may["counts"], {"matched": 1, "differing": 0, "missing_here": 0, "missing_there": 0, "proposed": 1, "decided": 0})
        line, = may["proposed"][0]["there"]
        self.assertEqual((line["amount"], line["date"], line["reference"], line["text_erased"]), ("999", "2025-03-05", None, True))
        self.assertEqual(self.decide("may", action="match", there=[line["name"]], here=["pay-999"])[0], 200)
        self.assertTrue(self.read("may")[1]["result"]["explained"])
        again = self.reconcile("march-again", MARCH, "&alone=true&retention_seconds=600")["result"]
        self.assertEqual([(group["rule"], group["why"]) for group in again["decided"]], [("explain", "(erased)")])
        until(lambda: cluster.ledgerctl("audit", "run", check=False).returncode == 0, 60, "the audit passes")

    def test_a_failure_that_quotes_the_file_is_forgotten(self):
        self.assertEqual(self.send("bad", HEADER + f"2025-03-03,a,1.00,x\n2025-03-04,b,{SECRET},x\n", "&retention_seconds=3")[0], 202)
        self.assertIn(SECRET, self.read("bad")[1]["failure"])
        until(lambda: self.cluster.call("dc2", "GET", f"{ALL}/bad")[0] == 404, 30, "the job is forgotten")
        self.assertEqual(self.cluster.call("dc2", "GET", ALL)[1]["data"], [])

    def test_ledgerctl_and_the_json_route_take_a_retention_time(self):
        path = os.path.join(self.cluster.folder, "march.csv")
        with open(path, "w", encoding="utf-8") as file:
            file.write(MARCH)
        command = ("audit", "reconcile", path, "--account", "shop", "--retention")
        done = self.cluster.ledgerctl(*command, "3650d", check=False)
        self.assertEqual(done.returncode, 5, done.stderr)
        self.assertRegex(done.stdout, f"(?s){SECRET}-1.*will be erased at 20")
        for wrong in ("0d", "10ms", "40000d", "soon"):
            self.assertEqual(self.cluster.ledgerctl(*command, wrong, check=False).returncode, 2, wrong)
        body = {"id": "json", "account": "shop", "csv": MARCH, "columns": {"date": "{date}", "amount": "{amount}", "reference": "{reference}"}}
        for wrong in (0, -1, 3155760001, "soon"):
            self.assertEqual(self.cluster.call("dc1", "POST", ALL, {**body, "retention_seconds": wrong})[0], 400, wrong)
            self.assertEqual(self.send("wrong", MARCH, f"&retention_seconds={wrong}")[0], 400, wrong)
        self.assertEqual(self.cluster.call("dc1", "POST", ALL, {**body, "retention_seconds": 1})[0], 202)
        until(lambda: self.read("json")[0] == 410, 30, "it expires")
        self.assertNotIn(SECRET, self.journal_text())

    def test_a_node_without_a_key_store_rejects_a_retention_time(self):
        self.cluster.stop("dc3")
        self.cluster.write_config("dc3", master_key_file=None)
        self.cluster.start("dc3")
        self.cluster.wait_ready()
        status, problem = self.send("march", MARCH, "&retention_seconds=60", "dc3")
        self.assertEqual((status, problem["code"]), (409, "no_key_store"))
        self.reconcile("march", MARCH, "&retention_seconds=60")
        status, problem = self.cluster.call("dc3", "GET", f"{ALL}/march")
        self.assertEqual(status, 503)
        self.assertIn("this node has no key store", problem["detail"])


if __name__ == "__main__":
    unittest.main()
