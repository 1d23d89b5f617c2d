#!/usr/bin/env python3
"""Tables of history and of balances go through `ledgerctl import` and `audit compare`. All tests share one cluster, each with its own ledger."""
import json
import pathlib
import unittest
from typing import Any, ClassVar

from cluster import Cluster

LIMITED = "debits_must_not_exceed_credits"
ROWS = ("--debit", "{from}", "--credit", "{to}", "--amount", "{amount}", "--date", "{day}", "--asset", "EUR/2")
HISTORY = ("--id", "old-{id}", *ROWS)
HEADER = "id,day,from,to,amount\n"


class Tables(unittest.TestCase):
    cluster: ClassVar[Cluster]

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = Cluster(shards=3)
        cls.addClassCleanup(cls.cluster.__exit__)
        cls.cluster.start()
        cls.cluster.wait_ready()

    def setUp(self) -> None:
        self.ledger = self._testMethodName[5:60].replace("_", "-").strip("-")
        self.cluster.ledgerctl("ledger", "create", self.ledger)

    def file(self, text: str, name: str = "rows.csv") -> str:
        path = pathlib.Path(self.cluster.folder, name)
        path.write_text(text, "utf-8")
        return str(path)

    def ctl(self, *words: str, code: int = 0) -> Any:
        done = self.cluster.ledgerctl(*words, "--ledger", self.ledger, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads(done.stdout) if "--json" in words else done.stdout + done.stderr

    def call(self, method: str, path: str, body: Any = None) -> Any:
        status, response = self.cluster.call("dc1", method, f"/v1/ledgers/{self.ledger}{path}", body)
        self.assertLess(status, 300, response)
        return response

    def open(self, *ids: str, **settings: Any) -> None:
        for account in ids:
            self.call("POST", "/accounts", {"id": account, "asset": "EUR/2"} | settings)

    def pay(self, debit: str, credit: str, amount: int, **fields: Any) -> None:
        self.call("POST", "/transfers", {"debit_account": debit, "credit_account": credit, "amount": str(amount)} | fields)

    def balances(self) -> dict[str, int]:
        return {account["id"]: int(account["balances"]["balance"]) for account in self.call("GET", "/accounts")["data"]}

    def test_ordered_accounts_keep_the_order_of_their_rows(self) -> None:
        self.open("bank")
        self.open("c:1", "c:2", limit=LIMITED)
        pairs = [("bank", "c:1"), ("c:1", "c:2"), ("c:2", "bank")] * 9
        rows = [f"{n},2020-01-{n + 1:02},{debit},{credit},5.00\n" for n, (debit, credit) in enumerate(pairs)]
        path = self.file(HEADER + "".join(reversed(rows)))
        self.assertIn("is not a pattern", self.ctl("import", path, *HISTORY, "--ordered-accounts", "c*", code=2))
        self.assertEqual(self.ctl("import", path, *HISTORY, "--ordered-accounts", "c:*", "--json")["accepted"], 27)

    def test_advices_pass_limits_and_are_not_spending(self) -> None:
        self.open("shop")
        self.open("c:1", limit=LIMITED, spending={"month": "100"})
        path = self.file(HEADER + "1,2020-01-15,c:1,shop,850.00\n")
        for _ in range(2):
            self.ctl("import", path, *HISTORY, "--advice", "--fund", "1.00", "--funding-account", "shop")
        self.assertEqual(self.balances(), {"c:1": -84900, "shop": 84900})
        self.assertEqual(self.call("GET", "/accounts/c:1")["spent"]["month"], "0")
        self.assertTrue(self.call("GET", "/transfers/fund-c:1")["advice"])


if __name__ == "__main__":
    unittest.main()
