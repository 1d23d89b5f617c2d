#!/usr/bin/env python3
"""What an accountant needs at the end of a year: totals by code, a fiscal year, closing entries, one currency, and classes with requirements."""
import csv
import io
import unittest

from business import NOT_OVERDRAWN, Business

CLASSES = [{"match": "world", "type": "asset"}, {"match": "alice", "type": "liability"}, {"match": "shop", "type": "revenue"},
           {"match": "retained", "type": "equity"}, {"match": "eur:bank", "type": "asset"}, {"match": "eur:capital", "type": "equity"},
           {"match": "eur:sales", "type": "revenue"}]
FISCAL = {"year_starts": "04-06", "closing_code": "<closing>", "classes": CLASSES}
WALLETS = {"match": "user:*", "type": "liability", "require": {"asset": "USD/2", "normal_side": "credit", "limit": NOT_OVERDRAWN}}
RATES = "in=USD/2&rate=EUR/2:1.20&average_rate=EUR/2:1.10"


class YearEnd(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def totals(self, account, query=""):
        """The pages, and their rows."""
        pages = [self.get(f"/accounts/{account}/totals?{query}")]
        while pages[-1]["has_more"]:
            pages.append(self.get(f"/accounts/{account}/totals?cursor={pages[-1]['next_cursor']}"))
        return pages, [(row["code"], row["lines"], int(row["net"])) for page in pages for row in page["data"]]

    def sheet(self, on, query=""):
        return self.get(f"/reports/balance-sheet?on={on}&{query}".rstrip("&"))["data"][0]

    def income(self, first, last, query=""):
        return self.get(f"/reports/income-statement?from_date={first}&until_date={last}&{query}".rstrip("&"))["data"][0]

    def begin_two_years(self, **fields):
        """The shop earns 70.00 in the year to 5 April 2021, and 30.00 in the next."""
        self.begin(**fields)
        self.ask(200, "PUT", "/chart", FISCAL)
        self.open("retained", limit="none")
        self.pay("old", 7000, effective_date="2021-04-05")
        self.pay("new", 3000, effective_date="2021-04-06")

    def test_captures_and_refunds_count_under_the_code_of_their_payment(self):
        self.begin()
        self.pay("before", 1, code="fare", effective_date="2020-12-31")
        self.pay("held", 900, code="fare", pending=True)
        self.ask(201, "POST", "/transfers/held/post", {"id": "done", "amount": "800", "effective_date": "2021-01-01"})
        self.refund("done", id="back", amount="100", effective_date="2021-02-01")
        self.refund("done", id="sorry", amount="30", code="goodwill", effective_date="2021-02-01")
        self.pay("plain", 5, effective_date="2021-12-31")
        self.pay("open", 77, code="fare", pending=True)
        year = "from_date=2021-01-01&until_date=2021-12-31"
        (page,), rows = self.totals("shop", year)
        self.assertEqual(rows, [(None, 1, 5), ("fare", 2, 700), ("goodwill", 1, -30)])
        self.has(page, debits="130", credits="805", net="675", final=False)
        self.has(page["data"][1], debits="100", credits="800")
        self.assertEqual(self.totals("shop", year + "&group_by=original_code")[1], [(None, 1, 5), ("fare", 3, 670)])
        self.assertEqual(self.totals("shop", "until_date=2019-01-01")[1], [])
        self.ask((404, "account_not_found"), "GET", "/accounts/nobody/totals")
        for wrong in ("group_by=name", "from_date=2021-02-01&until_date=2021-01-01", "cursor=x"):
            self.ask(400, "GET", "/accounts/shop/totals?" + wrong)

    def test_an_undone_chargeback_cancels_the_chargeback(self):
        self.begin()
        self.pay("sale", 900, code="fare")
        self.refund("sale", id="dispute", amount="600", code="chargeback")
        self.refund("dispute", id="won")
        self.assertEqual(self.totals("shop")[1], [("chargeback", 2, 0), ("fare", 1, 900)])
        self.assertEqual(self.totals("shop", "group_by=original_code")[1], [("fare", 3, 900)])

    def test_pages_of_codes_are_of_one_moment(self):
        self.begin()
        codes = [f"{number:03}" + "é" * 61 for number in range(230)]
        self.ask(200, "POST", "/transfers/batch",
                 {"transfers": [{"debit_account": "alice", "credit_account": "shop", "amount": "2", "code": code} for code in codes[::-1] + codes]})
        first = self.get("/accounts/shop/totals")
        self.pay("later", 1, code=codes[150])
        self.assertEqual([row["code"] for row in first["data"]], codes[:100])
        self.assertEqual(self.totals("shop", "cursor=" + first["next_cursor"])[1], [(code, 2, 4) for code in codes[100:]])

    def test_a_long_statement_gives_no_row_until_it_is_complete(self):
        self.begin(placement="together")
        legs = [{"debit_account": "world", "credit_account": "shop", "amount": "1", "code": "ab"[number % 2]} for number in range(1000)]
        for _ in range(51):
            self.ask(201, "POST", "/transactions", {"transfers": legs})
        pages, rows = self.totals("shop")
        self.has(pages[0], data=[], has_more=True, credits="51000")
        self.assertEqual(rows, [("a", 25500, 25500), ("b", 25500, 25500)])

    def test_the_fiscal_year_splits_retained_earnings(self):
        self.begin_two_years()
        self.has(self.get("/chart"), year_starts="04-06", closing_code="<closing>")
        self.has(self.get("/reports/balance-sheet?on=2021-04-05"), year_from="2020-04-06")
        self.has(self.sheet("2021-04-05"), retained_earnings="7000", earlier_years="0", this_year="7000")
        self.has(self.sheet("2021-04-06"), retained_earnings="10000", earlier_years="7000", this_year="3000", equity="10000")
        rows = csv.DictReader(io.StringIO(self.get("/reports/balance-sheet?on=2021-04-06&format=csv")))
        self.assertEqual([(row["line"], row["amount"]) for row in rows if row["section"] == "equity"],
                         [("earlier_years", "70.00"), ("this_year", "30.00"), ("total", "100.00")])
        self.assertIn("The fiscal year began on 2021-04-06", self.get("/reports/balance-sheet?on=2021-04-06&format=html"))

    def test_a_closing_entry_and_its_refund_change_no_income_statement(self):
        self.begin_two_years(placement="together")
        self.pay("close", 7000, "shop", "retained", code="<closing>", effective_date="2021-04-05")
        self.has(self.income("2020-04-06", "2021-04-05"), net_income="7000")
        self.has(self.sheet("2021-04-05"), earlier_years="0", this_year="0", equity="7000")
        self.ask(201, "POST", "/periods", {"through": "2021-04-05"})
        self.refund("close", id="reopen", effective_date="2021-05-01")
        self.has(self.income("2021-04-06", "2022-04-05"), net_income="3000")
        self.has(self.sheet("2021-05-01"), earlier_years="7000", this_year="3000", equity="10000")
        self.pay("late", 7000, "shop", "retained", code="<closing>", effective_date="2021-06-01", concerns="2021-04-05")
        self.has(self.income("2021-04-06", "2022-04-05"), net_income="3000")
        self.has(self.sheet("2021-06-01"), earlier_years="0", this_year="3000", equity="10000")
        self.assertEqual(self.get("/reports/income-statement?from_date=2021-05-01&until_date=2021-06-01")["data"], [])
        self.assertIn("&lt;closing&gt;", self.get("/reports/income-statement?format=html"))

    def test_a_translated_report_balances_and_prints_its_rates(self):
        self.begin_two_years()
        for account in ("bank", "capital", "sales"):
            self.open("eur:" + account, asset="EUR/2", limit="none")
        self.pay("founded", 100000, "eur:bank", "eur:capital", effective_date="2020-01-01")
        self.pay("eur-old", 10000, "eur:bank", "eur:sales", effective_date="2021-01-01")
        self.pay("eur-new", 20005, "eur:bank", "eur:sales", effective_date="2021-07-01")
        every_rate = RATES + "&historical_rate=EUR/2:1.05&rate=JPY/0:0.0067"
        self.has(self.sheet("2021-12-31", every_rate), asset="USD/2", assets="256006", liabilities="90000", equity="166006",
                 earlier_years="17500", this_year="25006", translation_difference="18500")
        self.has(self.income("2021-04-06", "2021-12-31", RATES), net_income="25006", translation_difference="2000")
        path = "/reports/balance-sheet?on=2021-12-31&" + every_rate
        self.assertEqual(self.get(path)["rates"], [{"asset": "EUR/2", "rate": "1.20", "average_rate": "1.10", "historical_rate": "1.05"}])
        rows = [(row["asset"], row["line"], row["amount"]) for row in csv.DictReader(io.StringIO(self.get(path + "&format=csv")))]
        self.assertLessEqual({("USD/2", "translation_difference", "185.00"), ("EUR/2", "rate", "1.20")}, set(rows))
        self.assertRegex(self.get(path + "&format=html"), r"(?s)Translation difference.*185\.00.*Rates in USD/2.*1\.20.*1\.10.*1\.05")
        for query, reason in (("in=CHF/2", "missing for EUR/2, USD/2"), ("rate=EUR/2:1", "needs the parameter in"), ("in=dollars", "an asset"),
                              ("in=USD/2&rate=EUR/2:1e3", "decimal number"), (RATES + "&rate=EUR/2:1", "twice for EUR/2"),
                              ("in=USD/2&rate=USD/2:1", "the asset of the report"), ("in=USD/2&average_rate=EUR/2:1", "also needs a rate"),
                              ("in=X/30&rate=USD/2:1&rate=EUR/2:" + "9" * 18, "more than 50 digits")):
            self.assertIn(reason, str(self.ask(400, "GET", "/reports/balance-sheet?" + query)["errors"]))

    def test_a_class_rejects_new_accounts_with_other_settings(self):
        self.begin()
        self.open("user:old", limit="none")
        self.ask(200, "PUT", "/chart", {"classes": [WALLETS | {"open_on_first_credit": {"asset": "USD/2"}, "pays_refunds": True}]})
        self.has(self.get("/chart")["classes"][0], require=WALLETS["require"], pays_refunds=True)
        right = {"id": "user:1", "asset": "USD/2", "limit": NOT_OVERDRAWN, "metadata": {"name": "One"}}
        wrong = [right | change for change in ({"asset": "EUR/2"}, {"limit": "none"}, {"normal_side": "debit"})]
        details = ["user:* requires asset USD/2 (not EUR/2)", f"limit {NOT_OVERDRAWN} (not none)", "normal_side credit (not debit)"]
        for body, detail in zip(wrong, details):
            for path in ("/accounts", "/accounts?dry_run=true"):
                self.assertIn(detail, self.ask((422, "class_requirement_not_met"), "POST", path, body)["detail"])
        refused, opened = self.ask(200, "POST", "/accounts/batch", {"accounts": [wrong[0] | {"id": "user:2"}, right]})["data"]
        self.has(refused, status="refused", code="class_requirement_not_met")
        self.assertIn(details[0], refused["detail"])
        self.has(opened, status="opened")
        self.ask(404, "GET", "/accounts/user:2")
        self.ask(200, "POST", "/accounts", {"id": "user:old", "asset": "USD/2"})
        self.pay("first", 5, "alice", "user:3")
        self.has(self.get("/accounts/user:3"), limit=NOT_OVERDRAWN)

    def test_a_wrong_chart_is_rejected_with_its_field(self):
        self.begin()
        for change, pointer in (({"year_starts": "02-29"}, "/year_starts"), ({"closing_code": ""}, "/closing_code"),
                                ({"classes": [WALLETS | {"require": {"overdraft": "1"}}]}, "/classes/0/require/overdraft"),
                                ({"classes": [WALLETS | {"open_on_first_credit": {"asset": "EUR/2"}}]}, "/classes/0/open_on_first_credit/asset")):
            self.assertIn(pointer, str(self.ask(400, "PUT", "/chart", FISCAL | change)["errors"]))


if __name__ == "__main__":
    unittest.main()
