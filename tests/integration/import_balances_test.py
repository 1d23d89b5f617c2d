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

    def move_in(self, balances: str, *more: str, rows: str = "1,2020-01-15,c:1,c:2,75\n", code: int = 0) -> Any:
        return self.ctl("import", self.file(HEADER + rows), *HISTORY, "--open-accounts", "none", "--accounts", self.file(balances, "accounts.csv"),
                        "--account-id", "c:{account}", "--account-fund", "{balance}", *more, code=code)

    def compare(self, text: str, *more: str, code: int = 0) -> Any:
        return self.ctl("audit", "compare", self.file(text), "--account", "c:{account}", "--prefix", "c:", *more, code=code)

    def differences(self, text: str, *more: str) -> list[tuple[str, ...]]:
        found = self.compare(text, *more, "--json", code=5)["differences"]
        return [(one["account"], one["figure"], one["difference"], one.get("missing_from", "")) for one in found]

    def test_balances_have_the_unit_of_the_payments(self) -> None:
        self.assertIn("minor-units", self.move_in("account,balance\n1,500.00\n", "--minor-units", code=2))
        self.move_in("account,balance\n1,50000\n3,0\n", "--minor-units")
        self.move_in("account,balance\n4,7.00\n", "--minor-units", "--accounts-mapping", self.file("minor-units = no", "mapping"))
        self.assertEqual(self.balances(), {"c:1": 49925, "c:2": 75, "c:3": 0, "c:4": 700, "world": -50700})

    def test_a_doubtful_file_of_balances_books_nothing(self) -> None:
        for text, flags, said in (("account,balance,dr_cr\n1,500.00,CR\n2,300.00,DR\n", (), "--accounts-mapping"),
                                  ("account,balance\n1,-3.00\n", (), "add --advice"),
                                  ("account,balance\n1,3.00\n1,4.00\n", (), "more than one row"),
                                  ("account,balance\n1,3.00\n2,\n", (), "the amount is empty"),
                                  ("account,balance,name\n1,3.00,a\n2,4.00,b\n,9.00,Total\n", (), "9.00"),
                                  ("account,balance\n1,3.00\n2,4.00\nTotal,9.00\n", (), "9.00"),
                                  ("account,balance\nTOTAL,9.00\n1,3.00\n2,4.00\n", (), "9.00"),
                                  ("account,balance,day\n1,3.00,x\n", ("--take", "day=2020-01-15"), "this file has too"),
                                  ("account,balance\n1,3.00\n", ("--unmarked", "debit"), "into debts")):
            with self.subTest(text):
                self.assertIn(said, self.move_in(text, *flags, code=2))
        self.assertEqual(self.balances(), {})

    def test_a_total_is_no_account_although_rows_are_left_out(self) -> None:
        self.move_in("account,balance,state\nsum1,3.00,open\n2,4.00,closed\nTotal,7.00,\n",
                     "--accounts-mapping", self.file("skip = state=closed", "mapping"), rows="")
        self.assertEqual(self.balances(), {"c:sum1": 300, "world": -300})

    def test_a_debt_is_booked_as_a_debit(self) -> None:
        self.open("c:2", limit=LIMITED)
        self.ctl("import", self.file(HEADER), *HISTORY, "--accounts", self.file("account,balance,dr_cr\n2,300.00,DR\n", "accounts.csv"),
                 "--account-id", "c:{account}", "--account-fund", "{balance}", "--open-accounts", LIMITED, "--advice",
                 "--accounts-mapping", self.file("direction = {dr_cr}", "mapping"))
        self.assertEqual(self.balances(), {"c:2": -30000, "world": 30000})

    def test_balances_are_dated_before_the_history(self) -> None:
        self.move_in("account,balance\n1,500\n", "--fund-date", "")
        self.move_in("account,balance\n1,500\n2,10\n")
        self.move_in("account,balance\n1,500\n2,10\n3,1\n", rows="2,2021-06-01,c:1,c:2,1\n")
        self.assertEqual([self.call("GET", f"/transfers/fund-c:{n}").get("effective_date") for n in (1, 2, 3)], [None, "2020-01-14", "2021-05-31"])
        self.assertIn("funded before", self.move_in("account,balance\n2,11\n", code=1))
        self.assertEqual(self.balances()["world"], -51100)

    def test_the_date_of_balances_avoids_a_closed_period(self) -> None:
        self.ctl("period", "close", "2020-01-14")
        self.move_in("account,balance\n1,500\n")
        self.assertEqual(self.call("GET", "/transfers/fund-c:1")["effective_date"], "2020-01-15")

    def test_a_closed_fund_date_uses_up_no_id(self) -> None:
        self.move_in("account,balance\n1,500\n", "--fund-date", "2020-01-10")
        self.ctl("period", "close", "2020-01-14")
        self.move_in("account,balance\n1,500\n", "--fund-date", "2020-01-10")
        self.assertIn("period_closed", self.move_in("account,balance\n2,7\n", "--fund-date", "2020-01-10", code=1))
        self.move_in("account,balance\n2,7\n", "--fund-date", "2020-01-15")
        self.assertEqual(self.balances()["world"], -50700)

    def test_compare_finds_turnover_and_holds(self) -> None:
        self.open("bank", "c:1", "c:2")
        for account in ("c:1", "c:2"):
            self.pay("bank", account, 500, effective_date="2020-01-01")
            self.pay(account, "bank", 500, effective_date="2020-01-02")
        self.pay("c:1", "bank", 70, pending=True)
        turnover = ("--debits", "{out}", "--credits", "{in}", "--minor-units")
        untouched = "account,balance,out,in\n1,0,0,0\n"
        self.assertRegex(self.compare(untouched, "--amount", "{balance}"), r"(?s)1 balances agree.*1 accounts that are not in the file.*holds of 1")
        self.assertEqual(self.differences(untouched, "--amount", "{balance}", "--available", "{balance}", *turnover),
                         [("c:1", "debits", "5.00", ""), ("c:1", "credits", "5.00", ""), ("c:1", "available", "-0.70", ""),
                          ("c:2", "debits", "5.00", "file"), ("c:2", "credits", "5.00", "file")])
        exact = "account,free,out,in\n1,-70,500,500\n2,0,500,500\n"
        self.assertIn("6 figures agree, 0 differ", self.compare(exact, "--available", "{free}", *turnover))
        self.assertIn("4 figures agree", self.compare("account,out,in\n1,0,500\n2,0,500\n", "--date", "2020-01-01", *turnover))
        self.compare(untouched, "--available", "{balance}", "--date", "2020-01-01", code=2)

    def test_compare_counts_only_what_it_compared(self) -> None:
        self.open("c:1")
        balance = ("--amount", "{balance}")
        self.assertEqual(self.differences("account,balance\n1,0.00\n2,0.00\n", *balance), [("c:2", "balance", "0.00", "ledger")])
        self.assertIn("the amount is empty", self.compare("account,balance\n1,\n", *balance, code=1))
        for text in ("account,balance\nCurrency:,USD\n1,0.00\n", "account,balance,held_in\n1,0.00,USD\n"):
            self.assertIn("the balance is in USD", self.compare(text, *balance, code=1))

    def test_compare_reads_the_side_of_a_balance(self) -> None:
        self.open("c:1")
        self.open("c:2", normal_side="debit")
        self.pay("c:2", "c:1", 300)
        for figure, agreement in (("--amount", "2 balances agree"), ("--available", "2 figures agree")):
            flags = (figure, "{balance}", "--direction", "{dr_cr}")
            self.assertIn("--direction", self.compare("account,balance,dr_cr\n1,3.00,DR\n2,3.00,CR\n", *flags[:2], code=2))
            self.assertEqual(len(self.differences("account,balance,dr_cr\n1,3.00,DR\n2,3.00,CR\n", *flags)), 2)
            self.assertIn(agreement, self.compare("account,balance,dr_cr\n1,3.00,CR\n2,3.00,DR\n", *flags))

    def test_equal_rows_with_other_times_keep_their_ids_in_any_order(self) -> None:
        self.cluster.ledgerctl("ledger", "set", self.ledger, "--time-zone", "Europe/Berlin", "--day-ends", "17:00")
        self.open("a", "b")
        for hours, new in (((12,), 1), ((18, 12), 1), ((9, 12, 12, 18), 2), ((18, 12, 9, 12), 0)):
            rows = "".join(f",31.03.2025 {hour:02}:30:00 CEST,a,b,5\n" for hour in hours)
            result = self.ctl("import", self.file(HEADER + rows), *ROWS, "--json")
            self.assertEqual(result["accepted"] - result["already_there"], new)
        lines = self.call("GET", "/accounts/b/postings?from_date=2025-01-01&until_date=2025-12-31")["data"]
        self.assertCountEqual([line["date"] for line in lines], 3 * ["2025-03-31"] + ["2025-04-01"])

    def test_equal_rows_with_equal_balances_keep_their_ids(self) -> None:
        self.cluster.ledgerctl("ledger", "set", self.ledger, "--time-zone", "Europe/Berlin", "--day-ends", "17:00")
        self.open("a", "b")
        day = [("30.03.2025 09:00", 1, 1), ("31.03.2025 12:30", 5, 6), ("31.03.2025 13:00", -5, 1), ("31.03.2025 18:30", 5, 6),
               ("02.04.2025 09:00", 1, 7)]
        for rows, new in ((day[3:], 2), (day, 3), (day, 0)):
            text = "day,amount,balance\n" + "".join(f"{time}:00 CEST,{amount},{balance}\n" for time, amount, balance in rows)
            result = self.ctl("import", self.file(text), "--debit", "a", "--credit", "b", *ROWS[4:], "--json")
            self.assertEqual(result["accepted"] - result["already_there"], new)
        lines = self.call("GET", "/accounts/b/postings?from_date=2025-01-01&until_date=2025-12-31")["data"]
        self.assertCountEqual([line["date"] for line in lines], ["2025-03-30", "2025-03-31", "2025-03-31", "2025-04-01", "2025-04-02"])

    def test_rows_that_were_booked_without_their_time_replay(self) -> None:
        self.cluster.ledgerctl("ledger", "set", self.ledger, "--time-zone", "Europe/Berlin", "--day-ends", "17:00")
        self.open("a", "b")
        rows = HEADER + "1,31.03.2025{},a,b,1\n2,31.03.2025{},a,b,2\n"
        with_times = rows.format(" 18:30:00.5 CEST", " 25:30:00") + "3,31.03.2025 18:30:00.5 CEST,a,b,4\n4,31.03.2025 25:30:00,a,b,8\n"
        for flags in (HISTORY, ROWS):
            self.ctl("import", self.file(rows.format("", "")), *flags)
            for already_there in (2, 3):
                result = self.ctl("import", self.file(with_times), *flags, "--json", code=5)
                self.assertEqual((result["accepted"], result["already_there"], result["refused_by_code"]), (3, already_there, {"invalid_date": 1}))
        lines = self.call("GET", "/accounts/b/postings?from_date=2025-01-01&until_date=2025-12-31")["data"]
        self.assertCountEqual([(line["amount"], line["date"]) for line in lines],
                              2 * [("100", "2025-03-31"), ("200", "2025-03-31"), ("400", "2025-04-01")])

    def test_a_row_of_zero_opens_its_accounts(self) -> None:
        self.ctl("import", self.file(HEADER + "1,2020-01-15,opening,c:1,0.00\n2,2020-01-15,opening,,0.00\n"), *HISTORY, "--open-accounts", "none")
        self.assertEqual(self.balances(), {"opening": 0, "c:1": 0})

    def test_ids_are_as_long_as_the_api_allows(self) -> None:
        account = "c:" + "x" * 126
        rows = f"{'1' * 124},2020-01-15,{account},shop,1.00\n2,2020-01-15,{account}y,shop,1.00\n"
        self.assertIn("1 to 128 characters", self.ctl("import", self.file(HEADER + rows), *HISTORY, "--open-accounts", "none", "--fund", "3", code=5))
        self.assertEqual(self.balances(), {account: 200, "shop": 100, "world": -300})

    def test_existing_accounts_keep_their_settings(self) -> None:
        self.open("c:1", limit=LIMITED, overdraft="500")
        self.open("usd", asset="USD/2")
        flags = (*HISTORY, "--open-accounts", LIMITED)
        self.assertIn("1 accounts already exist with other", self.ctl("import", self.file(HEADER + "1,2020-01-15,c:1,c:2,3.00\n"), *flags))
        self.assertIn("it is in USD/2", self.ctl("import", self.file(HEADER + "2,2020-01-15,c:2,usd,1.00\n"), *flags, code=1))
        self.assertEqual(self.balances(), {"c:1": -300, "c:2": 300, "usd": 0})

    def test_new_accounts_get_the_normal_side_of_their_class(self) -> None:
        self.open("world")
        self.call("PUT", "/chart", {"classes": [{"match": match, "type": "asset"} for match in ("nostro", "world", "c:9")]})
        self.ctl("import", self.file(HEADER + "1,2020-01-15,nostro,c:1,3.00\n"), *HISTORY, "--open-accounts", LIMITED, "--fund", "1")
        self.assertEqual({one["id"]: (one["normal_side"], one["limit"]) for one in self.call("GET", "/accounts")["data"]},
                         {"nostro": ("debit", "none"), "c:1": ("credit", LIMITED), "world": ("credit", "none")})
        self.assertIn("debit-normal", self.move_in("account,balance\n9,5.00\n", code=2))

    def test_legs_with_one_id_are_never_dropped_in_silence(self) -> None:
        for second_leg in ("a,b,1.00", "a,fees,0.10"):
            path = self.file(HEADER + f"1,2020-01-15,a,b,1.00\n1,2020-01-15,{second_leg}\n")
            self.assertIn("--format requests", self.ctl("import", path, *HISTORY, "--open-accounts", "none", "--take-doubtful", code=5))
        self.assertEqual(self.balances(), {"a": -100, "b": 100})


if __name__ == "__main__":
    unittest.main()
