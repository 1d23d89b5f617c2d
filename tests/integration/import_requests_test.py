#!/usr/bin/env python3
"""`ledgerctl import --format requests` on a cluster. manual_migration_test.py covers crashes and PostgreSQL.

usage: import_requests_test.py [Class.test...], as unittest
"""
import csv
import json
import pathlib
import subprocess
import unittest
from typing import Any

from cluster import Cluster

LIMIT = "debits_must_not_exceed_credits"
Line = dict[str, Any]


def account(id: str, **fields: Any) -> Line:
    return {"account": {"id": id, "asset": "EUR/2", **fields}}


def leg(debit: str, credit: str, amount: int, **fields: Any) -> Line:
    return {"debit_account": debit, "credit_account": credit, "amount": str(amount), **fields}


def transfer(id: str, debit: str, credit: str, amount: int, **fields: Any) -> Line:
    return {"transfer": leg(debit, credit, amount, id=id, **fields)}


def refund(id: str, of: str, amount: int, **fields: Any) -> Line:
    return {"refund": {"id": id, "of": of, "amount": str(amount), **fields}}


class RequestImport(unittest.TestCase):
    cluster: Cluster

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cls.enterClassContext(Cluster(names=("dc1",), shards=2))
        cls.cluster.start()
        cls.cluster.wait_ready()

    def setUp(self) -> None:
        self.ledger = self._testMethodName.replace("_", "-")[:50]
        self.cluster.ledgerctl("ledger", "create", self.ledger)
        self.file = pathlib.Path(self.cluster.folder, "lines.jsonl")

    def send(self, lines: list[Line] | bytes, *flags: str, code: int = 0) -> "subprocess.CompletedProcess[str]":
        self.file.write_bytes(lines if isinstance(lines, bytes) else "".join(json.dumps(line) + "\n" for line in lines).encode())
        done = self.cluster.ledgerctl("import", str(self.file), "--format", "requests", "--ledger", self.ledger, *flags, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def get(self, path: str, status: int = 200) -> Any:
        found, body = self.cluster.call("dc1", "GET", f"/v1/ledgers/{self.ledger}/{path}")
        self.assertEqual(found, status, body)
        return body

    def balances(self) -> dict[str, int]:
        return {one["id"]: int(one["balances"]["balance"]) for one in self.get("accounts")["data"]}

    def test_any_order_of_the_file_gives_the_same_ledger(self) -> None:
        lines = [
            refund("undo", "back", 100, advice=True),
            account("c:1", limit=LIMIT, overdraft="100", spending={"month": "50"}, frozen="debits"), account("gone", status="closed"),
            account("shop"), account("fees"), transfer("t1", "c:1", "gone", 700, advice=True, effective_date="2020-01-15"),
            transfer("t2", "gone", "shop", 700, advice=True), transfer("hold", "shop", "fees", 5, pending=True, timeout_seconds=3600),
            transfer("later", "shop", "fees", 5, execute_on="2030-01-01"),
            {"transaction": {"id": "order", "transfers": [leg("c:1", "shop", 900, advice=True), leg("c:1", "fees", 100, advice=True)]}},
            transfer("t3", "c:1", "shop", 300, advice=True), refund("part", "order", 500, advice=True), refund("fee", "order~1", 50, advice=True),
            refund("back", "t3", 300, advice=True)][::-1]
        self.assertIn("0 lines agree, 14 are missing, 0 differ", self.send(lines, "--check", code=5).stdout)
        self.assertEqual(self.balances(), {})
        for already_there in (0, 14):
            report = json.loads(self.send(lines, "--json").stdout)
            self.assertEqual((report["accepted"], report["already_there"]), (14, already_there))
            self.assertEqual(sum(self.balances().values()), 0)
            self.assertEqual((self.balances()["c:1"], self.get("accounts/gone")["status"]), (-1250, "closed"))
        customer = self.get("accounts/c:1")
        self.assertEqual((customer["frozen"], customer["spent"]["month"]), ("debits", "0"))
        self.assertIn("14 lines agree", self.send(lines, "--check").stdout)

    def test_a_decline_leaves_the_id_free(self) -> None:
        """Each payment passes its trial alone, but the account can pay only two of them, and only 60 can be refunded."""
        lines = [account("bank"), account("c:1", limit=LIMIT), transfer("fund", "bank", "c:1", 100),
                 *(transfer(f"p{n}", "c:1", "bank", 40) for n in range(3)), {"transaction": {"id": "p3", "transfers": [leg("c:1", "bank", 40)]}},
                 transfer("p4", "bank", "c:2", 1), refund("r1", "p0", 30, advice=True), refund("r2", "p0", 30, advice=True),
                 refund("r3", "p2", 1, advice=True)]
        rejects = pathlib.Path(self.cluster.folder, "rejects.jsonl")
        done = self.send(lines, "--rejects", str(rejects), code=5)
        self.assertIn("line 6: p2: insufficient_funds", done.stderr)
        rejected = [json.loads(line) for line in rejects.read_text().splitlines()]
        self.assertEqual(rejected, [lines[n] for n in (5, 6, 7, 9, 10)])
        for id in ("p2", "p3", "p4", "r2", "r3"):
            self.get(f"transactions/{id}", 404)
        rejected[3]["refund"]["amount"] = "10"
        self.send([account("c:2"), transfer("more", "bank", "c:1", 100), *rejected])
        self.assertEqual(self.balances(), {"bank": -82, "c:1": 81, "c:2": 1})

    def test_a_spending_limit_on_credits_leaves_the_id_free(self) -> None:
        self.send([account("bank"), account("cash", normal_side="debit", spending={"month": "100"}),
                   transfer("first", "bank", "cash", 60), transfer("second", "bank", "cash", 60)], code=5)
        self.get("transfers/second", 404)

    def test_a_long_history_leaves_declined_ids_free_too(self) -> None:
        """From 1,000 payments on, most advices get no dry run of their own."""
        self.send([account("a"), account("b"), account("gone", status="closed"), account("dollars", asset="USD/2")])
        self.cluster.ledgerctl("period", "close", "2019-12-31", "--ledger", self.ledger)
        bad = [transfer(to, "a", to, 1, advice=True, effective_date="2020-06-01") for to in ("gone", "dollars", "nobody", "a")]
        early = [transfer(f"early{n}", "a", "b", 1, advice=True, effective_date=f"2019-0{n}-01") for n in (1, 2)]
        for name, lines in (("x", bad), ("y", early)):
            good = [transfer(f"{name}{n}", "a", "b", 1, advice=True, effective_date="2020-01-01") for n in range(1000)]
            report = json.loads(self.send(good + lines, "--json", code=5).stdout)
            self.assertEqual((report["accepted"], report["refused"]), (1000, len(lines)))
            for line in lines:
                self.get("transfers/" + line["transfer"]["id"], 404)

    def test_an_account_line_is_the_desired_state(self) -> None:
        self.send([account("bank"), account("c:1", metadata={"a": 1}, low_balance="3"), account("c:2", status="closed"),
                   transfer("debt", "c:1", "bank", 300)])
        wanted = [account("c:1", limit=LIMIT, overdraft="100", metadata={"b": 2}), account("c:2", status="open")]
        said = self.send(wanted, "--check", code=5).stdout
        self.assertIn("line 1: c:1: the account differs in limit, overdraft, metadata\nline 2: c:2: the account differs in status\n", said)
        self.send(wanted)
        self.send(wanted, "--check")
        found = self.get("accounts/c:1")
        self.assertEqual((found["overdraft"], found["metadata"], found["low_balance"]), ("100", {"a": 1, "b": 2}, "3"))
        said = self.send([account("bank", normal_side="debit"), account("c:1", status="closed")], code=5).stderr
        self.assertIn("line 1: bank: the account exists with another normal_side", said)
        self.assertIn("line 2: c:1: account_not_empty", said)

    def test_personal_data_is_compared(self) -> None:
        first, second = ([account("c:1", subject="p1", personal={"name": name})] for name in ("Ada", "Eva"))
        self.send(first)
        self.send(first, "--check")
        self.assertIn("differs in personal", self.send(second, "--check", code=5).stdout)
        self.send(second)
        self.send(second, "--check")

    def test_check_names_each_line(self) -> None:
        order = {"id": "order", "transfers": [leg("a", "b", 1), leg("a", "b", 2)]}
        self.send([account("a"), account("b"), transfer("t", "a", "b", 5), {"transaction": order}, refund("r", "t", 2)])
        self.cluster.call("dc1", "POST", f"/v1/ledgers/{self.ledger}/transfers", leg("a", "nobody", 1, id="declined"))
        before, report = self.balances(), pathlib.Path(self.cluster.folder, "report.csv")
        lines = [transfer("t", "a", "b", 6), {"transaction": order | {"code": "x"}}, refund("r", "t", 3), transfer("declined", "a", "nobody", 1),
                 *(transfer(f"new{n}", "a", "b", 1) for n in range(20))]
        said = self.send(lines, "--check", "--report", str(report), code=5).stdout
        self.assertIn("line 1: t: idempotency_conflict: /amount differs", said)
        self.assertIn("line 24: new19: is not in the ledger", said)
        outcomes = {int(row["line"]): row["outcome"] for row in csv.DictReader(report.read_text().splitlines())}
        self.assertEqual(outcomes, {line: "different" if line <= 3 else "missing" for line in range(1, 25)})
        self.assertIn("declined this id earlier", self.send(lines[:4], code=5).stderr)
        self.assertEqual(self.balances(), before)

    def test_ordered_accounts_keep_the_order_of_the_file(self) -> None:
        self.send([account("bank"), account("c:0"), account("c:1"),
                   *({"transaction": {"id": f"t{n}", "transfers": [leg("bank", f"c:{n % 2}", n, advice=True)]}} if n % 3 else
                     transfer(f"t{n}", "bank", f"c:{n % 2}", n, advice=True) for n in range(1, 41))], "--ordered-accounts", "c:*")
        amounts = [int(line["amount"]) for line in self.get("accounts/c:1/postings?order=oldest_first")["data"]]
        self.assertEqual(amounts, list(range(1, 41, 2)))

    def test_bad_input(self) -> None:
        text = "\n".join(json.dumps(account(id, metadata={"name": "Müller"}), ensure_ascii=False) for id in "ab")
        for encoding, cause in (("utf-16", "is UTF-16"), ("latin-1", "line 1 is not UTF-8")):
            self.assertRegex(self.send(text.encode(encoding), code=1).stderr, cause + ".*nothing was sent")
        self.assertIn("has no lines", self.send(b"", "--check", code=1).stderr)
        for flags in (["--amount", "{x}"], ["--advice"], ["--dry-run"], ["--open-accounts", "none"]):
            self.assertIn(flags[0] + " cannot be used", self.send(text.encode(), *flags, code=2).stderr)
        self.assertEqual(self.balances(), {})
        self.send((text + "\n").replace("\n", "\r\n\r\n").encode("utf-8-sig"))
        self.send(text.encode(), "--check")
        deep = json.loads('{"k":' + "[" * 30 + "]" * 30 + "}")  # too deep for a batch, but not for a single request
        said = self.send([transfer("t1", "a", "b", 0), account("c", metadata=deep), transfer("t2", "a", "c", 2, metadata=deep)], code=5).stderr
        self.assertIn("line 1: /transfer/amount must", said)
        self.assertEqual(self.balances(), {"a": -2, "b": 0, "c": 2})

    def test_a_key_without_the_scope_stops_the_import(self) -> None:
        key = str(pathlib.Path(self.cluster.folder, "payer.key"))
        self.cluster.ledgerctl("keys", "create", "payer", "--scopes", "reader,payer,opener", "--key-file", key)
        self.addCleanup(setattr, self.cluster, "key_file", self.cluster.key_file)
        self.cluster.key_file = key
        self.assertIn("transfers:advice", self.send([account("a"), account("b"), transfer("t", "a", "b", 1, advice=True)], code=1).stderr)
        self.get("transfers/t", 404)


if __name__ == "__main__":
    unittest.main()
