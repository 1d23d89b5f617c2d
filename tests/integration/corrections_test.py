#!/usr/bin/env python3
"""Refunds in parts, business days, closed periods, plans, limits, search and typed events (docs/internals/corrections.md) on real processes."""
import datetime
import hashlib
import json
import os
import random
import subprocess
import unittest

from business import DAY_ENDS, PAYING_KEY, Business, day
from cluster import KEY, by_size, until

EXCEEDS = (422, "refund_exceeds_payment")
REVERSED = (409, "already_reversed")
CLOSED = (422, "period_closed")
OVER_LIMIT = (422, "spending_limit_exceeded")
SEARCH = {"metadata": ["order", "tier"], "reference": True, "amount": True, "refused": True}


class Corrections(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()  # of all that the tests have booked

    def raw(self, name, path, **headers):
        connection = self.cluster.connect(name)
        self.addCleanup(connection.close)
        connection.request("GET", f"/v1/ledgers/{self.ledger}{path}", headers={"Authorization": f"Bearer {KEY}", **headers})
        answer = connection.getresponse()
        self.assertEqual(answer.status, 200)
        return answer

    def becomes(self, transfer, status, seconds=20):
        until(lambda: self.get(f"/transfers/{transfer}")["status"] == status, seconds, f"{transfer} is {status}")
        return self.get(f"/transfers/{transfer}")

    def events(self, query, count):
        until(lambda: len(self.get(f"/events?{query}")["data"]) >= count, 20, f"{count} events of {query}")
        found = self.get(f"/events?{query}")["data"]
        self.assertEqual(len(found), count, found)
        return found

    # --- refunds ---

    def test_a_payment_is_refunded_in_parts(self):
        self.begin()
        self.pay("pay", 1050)
        self.has(self.refund("pay", id="r1", amount="400"), kind="reverse", follows="pay", amount="400", debit_account="shop",
                 refunded_amount="400", refundable_amount="650")
        self.has(self.refund("pay", 200, id="r1", amount="400"), amount="400", refunded_amount="400")
        self.refund("pay", (409, "idempotency_conflict"), id="r1", amount="401")
        self.has(self.refund("pay", id="r2", amount="400"), refundable_amount="250")
        refused = self.refund("pay", EXCEEDS, id="r3", amount="251")
        self.has(refused, paid="1050", refunded="800", refundable="250")
        self.has(self.refund("pay", REVERSED, id="whole"), refundable="250")
        self.assertNotIn("reversed_by", self.get("/transfers/pay"))
        self.has(self.refund("pay", id="rest", rest=True), amount="250", refundable_amount="0")
        self.has(self.refund("pay", 200, id="rest", rest=True), amount="250")
        self.assertEqual(self.refund("pay", EXCEEDS, id="r3", amount="251"), refused, "the figures of then")
        self.refund("pay", REVERSED, id="rest-2", rest=True)
        self.refund("r1", EXCEEDS, id="r1-back", amount="100000")
        self.has(self.get("/transfers/pay"), status="posted", refunded_amount="1050", refundable_amount="0", reversed_by="rest")
        self.has(self.get("/transfers/r3")["refusal_figures"], refundable="250", refused_at=refused["refused_at"])
        self.assertEqual(self.ids("/transfers?follows=pay", 2), ["rest", "r2", "r1"])
        self.assertEqual((self.balance("alice"), self.balance("shop")), (100000, 0))

    def test_the_whole_after_a_part_is_refused_for_that_and_not_for_funds(self):
        self.begin()
        seen = set()
        while len(seen) < 2:  # within one shard, and across two
            till = f"till-{next(self.numbers)}"
            self.open(till)
            seen.add(len(self.pay(till, 10, "alice", till)["shards"]) > 1)
            self.refund(till, id=till + "-r1", amount="4")
            self.has(self.refund(till, REVERSED), refundable="6")

    def test_a_part_needs_only_its_own_amount(self):
        self.begin()
        self.pay("pay", 100, effective_date=day(-3))
        self.pay("out", 90, "shop", "world")
        self.refund("pay", (422, "insufficient_funds"), id="r0", amount="11")
        self.refund("pay", (422, "dated_before_payment"), id="early", amount="1", effective_date=day(-4))
        self.has(self.ask(200, "POST", "/transfers/pay/reverse?dry_run=true", {"id": "r1", "amount": "10"}), dry_run=True)
        self.has(self.refund("pay", id="r1", amount="10", effective_date=day(-3)), effective_date=day(-3), refundable_amount="90")

    def test_each_post_of_a_hold_is_a_payment(self):
        self.begin()
        self.pay("hold", 100, pending=True)
        self.ask(201, "POST", "/transfers/hold/post", {"id": "first", "amount": "30", "final": False, "effective_date": day(-1)})
        self.ask(201, "POST", "/transfers/hold/post", {"id": "last"})
        self.has(self.refund("hold", (422, "not_posted"), id="r0", amount="1"), posted_by="last")
        self.has(self.refund("first", EXCEEDS, id="r1", amount="31"), paid="30")
        self.has(self.refund("last", id="r2", amount="5"), refundable_amount="65")
        self.assertEqual(self.ids("/transfers?follows=hold"), ["last", "first"])
        self.assertEqual(self.balance("shop", day(-1)), 30)

    def test_a_transaction_is_reversed_as_one(self):
        self.begin()
        self.open("fees")
        for order in ("a", "b", "c"):
            self.ask(201, "POST", "/transactions", {"id": order, "transfers": [
                {"debit_account": "alice", "credit_account": "shop", "amount": "1000"},
                {"debit_account": "shop", "credit_account": "fees", "amount": "30"}]})

        def reverse(order, wanted, **body):
            answer = self.ask(wanted, "POST", f"/transactions/{order}/reverse", body)
            return [(one["follows"], one["amount"]) for one in answer.get("transfers", [])]
        for status in (201, 200):
            self.assertEqual(reverse("a", status, id="a-r"), [("a~1", "30"), ("a~0", "1000")])
            self.assertEqual(reverse("b", status, id="b-r", transfers={"b~0": "400", "b~1": "0"}), [("b~0", "400")])
        reverse("a", REVERSED, id="a-r2")
        reverse("b", EXCEEDS, id="b-r2")
        reverse("c", EXCEEDS, id="c-r", transfers={"c~0": "1001"})
        reverse("c", 400, id="c-r2", transfers={"a~0": "1"})
        reverse("c", 400, id="c-r3", transfers={"c~0": "0", "c~1": "0"})
        reverse("none", 404, id="none-r")
        self.assertEqual((self.balance("shop"), self.balance("fees")), (1540, 60))

    # --- business days ---

    def test_days_follow_the_zone_and_its_summer_time(self):
        self.has(self.begin(time_zone="America/New_York", day_ends="17:00"), time_zone="America/New_York", day_ends="17:00", closed_through=None)
        times = ["2024-03-09T21:59:59Z", "2024-03-09T22:00:00Z", "2024-03-10T20:59:59Z", "2024-03-10T21:00:00Z",
                 "2024-11-03T21:59:59Z", "2024-11-03T22:00:00Z"]
        for number, time in enumerate(times):
            self.pay(f"p{number}", 1, effective_at=time)

        def dates():
            return [line["date"][5:] for line in self.walk("/accounts/shop/postings?from_date=2024-01-01")]
        self.assertEqual(dates(), ["03-09", "03-10", "03-10", "03-11", "11-03", "11-04"])
        self.has(self.ask(200, "PATCH", "", {"time_zone": "Asia/Tokyo", "day_ends": "06:30"}), time_zone="Asia/Tokyo")
        self.assertEqual(dates(), ["03-10", "03-10", "03-10", "03-10", "11-04", "11-04"])
        self.has(self.ask(200, "PATCH", "", {"day_ends": "00:00"}), time_zone="Asia/Tokyo", day_ends="00:00")
        self.assertEqual(dates(), ["03-10", "03-10", "03-11", "03-11", "11-04", "11-04"])

    def test_sums_by_date_are_those_of_the_transfers(self):
        self.begin()
        accounts, chance = [f"a{n}" for n in range(4)], random.Random(21)
        for account in accounts:
            self.open(account, limit="none")
        sent = []
        for number in range(120):
            debit, credit = chance.sample(accounts, 2)
            dated = chance.choice([{}, {"effective_date": day(chance.choice([-800, -400, -40, -31, -2, -1, 0, 1, 45]))}])
            sent.append({"id": f"t{number}", "debit_account": debit, "credit_account": credit, "amount": str(chance.randint(1, 999)), **dated})
        self.assertEqual({one["status"] for one in self.ask(200, "POST", "/transfers/batch", {"transfers": sent})["data"]}, {"posted"})
        dates = {one["id"]: one.get("effective_date", day()) for one in sent}

        def total(side, account, on):
            return sum(int(one["amount"]) for one in sent if one[side + "_account"] == account and dates[one["id"]] <= on)
        for on in map(day, (-801, -400, -32, -1, 0, 44, 45)):
            own = {a: (total("debit", a, on), total("credit", a, on)) for a in accounts}
            rows = self.walk(f"/trial-balance/accounts?on={on}&prefix=a", 3)
            self.assertEqual({row["account"]: (int(row["debits_posted"]), int(row["credits_posted"])) for row in rows if row["account"] in own}, own)
            self.assertEqual(self.balance("a0", on), own["a0"][1] - own["a0"][0])
            trial, moved = self.get(f"/trial-balance?on={on}"), str(100000 + sum(debits for debits, _ in own.values()))
            self.has(trial, on=on, final=False)
            self.has(trial["data"][0], debits_posted=moved, credits_posted=moved)
        lines = self.walk(f"/accounts/a1/postings?from_date={day(-40)}&until_date={day(1)}", 7)
        self.assertCountEqual([line["transfer_id"] for line in lines], [
            one["id"] for one in sent if "a1" in (one["debit_account"], one["credit_account"]) and day(-40) <= dates[one["id"]] <= day(1)])
        self.assertEqual([line["date"] for line in lines], sorted(dates[line["transfer_id"]] for line in lines))
        balance = total("credit", "a1", day(-41)) - total("debit", "a1", day(-41))
        for line in lines:
            balance += int(line["amount"]) * (1 if line["side"] == "credit" else -1)
            self.assertEqual(int(line["balance"]), balance, line)
        self.assertEqual(self.walk(f"/accounts/a1/postings?on={day()}"), [line for line in lines if line["date"] == day()])

    # --- closed periods ---

    def close(self, through):
        self.assertIn(self.cluster.call(next(self.turns), "POST", f"/v1/ledgers/{self.ledger}/periods", {"through": through})[0], (201, 202))
        until(lambda: self.get(f"/periods/{through}")["status"] == "closed", 30, "the period is closed")
        return self.get(f"/periods/{through}")

    def test_a_closed_period_takes_nothing_more(self):
        self.begin()
        self.pay("in", 100, effective_date=day(-10))
        self.pay("hold", 5, pending=True)
        self.ask((422, "period_not_over"), "POST", "/periods", {"through": day()})
        period = self.close(day(-10))
        self.has(self.ask(200, "POST", "/periods", {"through": day(-10)}), cut=period["cut"], report_sha256=period["report_sha256"])
        self.ask(CLOSED, "POST", "/periods", {"through": day(-11)})
        self.ask((404, "period_not_found"), "GET", f"/periods/{day(-11)}")
        for _ in range(2):
            self.has(self.pay("late", 7, wanted=CLOSED, effective_date=day(-10)), closed_through=day(-10), first_open=day(-9))
        self.pay("later", 7, wanted=CLOSED, effective_at=day(-20) + "T12:00:00Z")
        self.refund("in", CLOSED, id="r0", amount="1", effective_date=day(-10))
        self.ask(CLOSED, "POST", "/transfers/hold/post", {"id": "post", "effective_date": day(-10)})
        self.pay("in", 100, wanted=200, effective_date=day(-10))
        self.has(self.refund("in", id="r1", amount="1", concerns=day(-10)), concerns=day(-10))
        self.pay("open", 7, effective_date=day(-9))
        self.has(self.get(f"/accounts/shop/balance?on={day(-10)}"), final=True)
        self.has(self.get(f"/accounts/shop/balance?on={day(-9)}"), final=False)
        self.assertEqual(self.balance("shop", day(-10)), 100)
        self.has(self.get(""), closed_through=day(-10))
        self.has(self.get(f"/accounts/shop/postings?on={day(-10)}"), final=True)
        closed = self.ledger
        self.begin()
        self.pay("across", 1, wanted=CLOSED, credit_ledger=closed, effective_date=day(-10))
        self.pay("beside", 1, effective_date=day(-10))

    def test_a_report_is_signed_and_the_same_for_ever(self):
        self.begin()
        self.open("idle")
        self.pay("old", 100, effective_date=day(-40))
        self.pay("new", 30, effective_date=day(-5))
        self.pay("today", 1)
        self.has(self.close(day(-30)), **{"from": None})
        self.refund("old", id="back", amount="20", effective_date=day(-29))
        period = self.close(day(-1))
        self.assertEqual([one["through"] for one in self.walk("/periods", 1)], [day(-1), day(-30)])
        report = self.get(f"/periods/{day(-1)}/report")
        self.has(report, ledger=self.ledger, through=day(-1), cut=period["cut"], ends_at=period["ends_at"], **{"from": day(-29)})
        self.assertEqual([[row[name] for name in ("account", "opening", "debits", "credits", "closing")] for row in report["accounts"]], [
            ["alice", "99900", "30", "20", "99890"], ["shop", "100", "20", "30", "110"], ["world", "-100000", "0", "0", "-100000"]])
        self.ask(200, "PATCH", "/accounts/shop", {"metadata": {"new": 1}})
        self.ask(200, "PATCH", "", {"time_zone": "Europe/Lisbon"})
        self.pay("after", 1)
        for name in self.cluster.names:
            self.assertEqual(self.get(f"/periods/{day(-1)}/report"), report)
        for name in self.cluster.names:
            self.assertEqual(hashlib.sha256(self.raw(name, f"/periods/{day(-1)}/report").read()).hexdigest(), period["report_sha256"])
            self.verify(name, json.load(self.raw(name, f"/periods/{day(-1)}")))
        self.assertCountEqual([event["period"]["through"] for event in self.events("types=period_closed", 2)], [day(-30), day(-1)])

    def verify(self, name, period):
        with open(self.cluster.genesis, encoding="utf-8") as file:
            text = (f"paxledger period 1\ncluster {json.load(file)['cluster_id']}\nledger {self.ledger}\nthrough {period['through']}\n"
                    f"report {period['report_sha256']}\n")
        self.has(period["signature"], data_centre=name, text=text)
        for file_name, content in (("text", text.encode()), ("signature", bytes.fromhex(period["signature"]["value"]))):
            with open(os.path.join(self.cluster.folder, file_name), "wb") as file:
                file.write(content)
        subprocess.run(["openssl", "pkeyutl", "-verify", "-pubin", "-inkey", os.path.join(self.cluster.certificates, name + ".signing.pem"),
                        "-rawin", "-in", "text", "-sigfile", "signature"], cwd=self.cluster.folder, check=True, capture_output=True)

    # --- plans ---

    def test_plans_are_paid_voided_and_tried_again(self):
        self.begin()
        self.open("empty")
        self.has(self.pay("rent", 900, execute_on=day(), reference="rent"), kind="plan", execute_on=day())
        self.has(self.pay("later", 500, execute_on=day(3), retry_until=day(5)), status="planned", retry_until=day(5))
        self.pay("hopeless", 5, "empty", execute_on=day())
        self.pay("past", 5, wanted=(422, "day_is_over"), execute_on=day(-1))
        self.pay("nobody", 5, "nobody", wanted=(422, "debit_account_not_found"), execute_on=day(1))
        paid = self.becomes("rent", "executed")["resolved_by"]
        self.has(self.get(f"/transfers/{paid}"), status="posted", plan="rent", amount="900", reference="rent")
        self.pay("rent", 900, wanted=200, execute_on=day(), reference="rent")
        self.ask((409, "already_resolved"), "POST", "/transfers/rent/void", {})
        self.has(self.get("/accounts/alice")["balances"], balance="99100", available="99100")
        until(lambda: self.get("/transfers/hopeless")["tries"] > 0, 20, "it was tried")
        self.has(self.get("/transfers/hopeless"), status="planned", last_refusal="insufficient_funds")
        self.assertEqual(self.ids("/transfers?status=planned"), ["hopeless", "later"])
        self.has(self.ask(201, "POST", "/transfers/later/void", {"id": "not-later"}), kind="void", follows="later")
        self.ask(200, "POST", "/transfers/later/void", {"id": "not-later"})
        self.has(self.get("/transfers/later"), status="voided", resolved_by="not-later")
        self.assertEqual(self.ids("/transfers?status=executed"), ["rent"])
        self.assertEqual(self.ids("/transfers?follows=rent"), [paid])
        self.has(self.refund(paid, id="rent-back", amount="1"), refundable_amount="899")
        self.assertCountEqual([event["type"] for event in self.events("types=plan,plan_voided", 4)], ["plan"] * 3 + ["plan_voided"])
        # What knows nothing of plans sees only money that has moved.
        self.assertCountEqual([event["transaction"]["id"] for event in self.events("", 3)], ["fund", paid, "rent-back"])
        # A list by account has voids too, and no scheduled transfers.
        self.assertEqual(self.ids("/transfers?account=shop"), [paid, "not-later", "rent-back"])
        self.assertEqual(self.ids("/transfers?reference=rent"), [paid])
        self.assertEqual(len(self.walk("/accounts/shop/postings")), 2)

    @unittest.skipUnless(by_size(False, True), "waits for the end of a minute")
    def test_a_day_ends(self):
        end = (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=70)).replace(second=0, microsecond=0)
        today, tomorrow = (str(end.date() + datetime.timedelta(days=ahead - (end.hour < 12))) for ahead in (0, 1))
        self.begin(day_ends=f"{end:%H:%M}")
        self.open("empty")
        self.ask(200, "PATCH", "/accounts/alice", {"spending": {"day": "100"}})
        self.pay("all", 100)
        self.pay("hopeless", 5, "empty", execute_on=today)
        self.pay("tomorrow", 100, execute_on=tomorrow)
        self.has(self.pay("more", 1, wanted=OVER_LIMIT), resets_at=self.get("/transfers/tomorrow")["due_at"])
        paid = self.get("/transfers/" + self.becomes("tomorrow", "executed", 90)["resolved_by"])
        self.assertGreaterEqual(datetime.datetime.fromisoformat(paid["committed_at"]), end)
        self.becomes("hopeless", "lapsed")
        self.assertEqual(self.ids("/transfers?status=lapsed"), ["hopeless"])
        self.has(self.events("types=plan_lapsed", 1)[0], transfer_id="hopeless", debit_account="empty", refusal="insufficient_funds")

    # --- limits ---

    def test_limits_say_what_is_left(self):
        self.begin()
        self.open("bob", limit="none", spending={"payment": "500", "day": "1000"})
        refused = self.pay("big", 501, "bob", wanted=OVER_LIMIT)
        self.has(refused, account="bob", rule="payment", limit="500")
        self.assertNotIn("resets_at", refused)
        self.pay("one", 500, "bob", effective_date=day(-5))
        self.pay("held", 300, "bob", pending=True)
        refused = self.pay("two", 201, "bob", wanted=OVER_LIMIT)
        self.has(refused, rule="day", limit="1000", left="200")
        self.assertEqual(refused["resets_at"][11:16], DAY_ENDS)
        self.refund("one", id="back", amount="400")
        self.pay("in", 50, "alice", "bob")
        self.has(self.pay("three", 201, "bob", wanted=OVER_LIMIT), left="200")
        self.ask(201, "POST", "/transfers/held/post", {"amount": "100"})
        self.has(self.get("/accounts/bob")["spent"], day="600")
        self.has(self.pay("sweep", 500, "bob", amount_mode="up_to"), amount="400")
        self.assertEqual(self.pay("two", 201, "bob", wanted=OVER_LIMIT), refused)
        self.refund("in", id="in-back", amount="50")
        self.has(self.ask(200, "PATCH", "/accounts/bob", {"spending": {"day": "2000", "month": "1010"}}),
                 spending={"payment": "500", "day": "2000", "month": "1010"})
        self.has(self.pay("four", 11, "bob", wanted=OVER_LIMIT), rule="month")
        self.assertNotIn("spending", self.ask(200, "PATCH", "/accounts/bob", {"spending": None}))
        self.pay("free", 5000, "bob")

    def test_a_limit_set_at_noon_counts_the_morning(self):
        self.begin()
        self.pay("morning", 600)
        self.pay("held", 100, pending=True)
        self.ask(200, "PATCH", "/accounts/alice", {"spending": {"day": "1000"}})
        self.has(self.pay("noon", 301, wanted=OVER_LIMIT), left="300")
        two = [{"debit_account": "alice", "credit_account": "shop", "amount": "151"}] * 2
        self.ask(OVER_LIMIT, "POST", "/transactions", {"id": "two", "transfers": two})
        self.pay("fits", 300)

    # --- search ---

    def test_search_finds_what_a_scan_finds(self):
        self.begin(search=SEARCH)
        chance, words = random.Random(5), ["invoice", "inventory", "rent", "march", "2026", "77"]
        self.open("bob", limit="none")
        sent = [{"id": f"t{number}", "debit_account": chance.choice(["alice", "bob"]), "credit_account": "shop",
                 "amount": str(chance.choice([1, 64, 100, 127, 128, 1050])), "code": chance.choice(["sale", "fee"]),
                 "reference": " ".join(chance.sample(words, 2)), "effective_date": day(-chance.randrange(4)),
                 "metadata": {"order": str(chance.randrange(5)), "tier": chance.choice(["gold", "tin"])}} for number in range(90)]
        for first in range(0, len(sent), 15):
            self.ask(200, "POST", "/transfers/batch", {"transfers": sent[first:first + 15]})
        filters = {
            "metadata.order=3": lambda t: t["metadata"]["order"] == "3",
            "metadata.tier=gold": lambda t: t["metadata"]["tier"] == "gold",
            "reference_prefix=inv": lambda t: "inv" in t["reference"],
            "reference_prefix=mar%20invo": lambda t: "march" in t["reference"] and "invoice" in t["reference"],
            "reference_prefix=voice": lambda t: False,
            "amount=1050": lambda t: t["amount"] == "1050",
            "amount_min=100&amount_max=127": lambda t: 100 <= int(t["amount"]) <= 127,
            f"on={day(-1)}": lambda t: t["effective_date"] == day(-1),
            f"from_date={day(-3)}&until_date={day(-2)}": lambda t: t["effective_date"] <= day(-2),
            "account=bob": lambda t: t["debit_account"] == "bob",
            "code=fee": lambda t: t["code"] == "fee",
        }
        names = list(filters)
        for query in [[name] for name in names[:9]] + [[names[i] for i in some] for some in ((0, 1), (1, 2, 6), (5, 7), (8, 9, 10), (2, 9))]:
            with self.subTest(query):
                found = self.walk("/transfers?" + "&".join(query), 9)
                self.assertCountEqual([one["id"] for one in found], [one["id"] for one in sent if all(filters[name](one) for name in query)])
                batches = [int(one["id"][1:]) // 15 for one in found]  # what ran at the same time comes in any order
                self.assertEqual(batches, sorted(batches, reverse=True))
        cursor = self.get("/transfers?metadata.tier=gold&limit=1")["next_cursor"]
        self.ask(200, "PATCH", "", {"search": {"metadata": ["tier"]}})
        self.ask((410, "cursor_expired"), "GET", f"/transfers?cursor={cursor}")
        self.assertIn("search", json.dumps(self.ask(400, "GET", "/transfers?metadata.order=3")))

    def test_refusals_and_accounts_are_found(self):
        self.begin()
        self.open("bob", overdraft="50", metadata={"tier": "gold"})
        self.open("carol", metadata={"tier": "gold"})
        self.pay("before", 1, metadata={"order": 7})
        self.ask(400, "GET", "/transfers?status=refused")
        self.has(self.ask(200, "PATCH", "", {"search": SEARCH}), search=SEARCH)
        self.assertEqual(self.ids("/transfers?metadata.order=7"), ["before"])
        self.pay("some", 20, "bob")
        refused = self.pay("no", 31, "bob", wanted=(422, "insufficient_funds"))
        self.has(refused, account="bob", rule="overdraft", limit="50", left="30")
        self.pay("no-2", 1, "carol", wanted=422)
        self.assertEqual(self.ids("/transfers?status=refused", 1), ["no-2", "no"])
        found, = self.walk("/transfers?status=refused&account=bob")
        self.has(found["refusal_figures"], account="bob", left="30", refused_at=refused["refused_at"])
        self.assertEqual(self.ids("/transfers?amount=31"), [])
        self.assertCountEqual([event["transaction"]["id"] for event in self.events("types=refused", 2)], ["no", "no-2"])
        self.assertCountEqual(self.ids("/accounts?metadata.tier=gold", 1), ["bob", "carol"])
        self.ask(200, "PATCH", "/accounts/bob", {"metadata": {"tier": "tin"}})
        self.ask(200, "PATCH", "/accounts/carol", {"frozen": "debits"})
        self.assertEqual((self.ids("/accounts?metadata.tier=gold"), self.ids("/accounts?metadata.tier=tin")), (["carol"], ["bob"]))

    # --- events, and one moment ---

    def test_events_say_what_happened(self):
        self.begin()
        self.has(self.ask(200, "PATCH", "/accounts/alice", {"low_balance": "99000"}), low_balance="99000")
        self.pay("hold", 10, pending=True, timeout_seconds=2, notice_seconds=1)
        for transfer, amount in (("at", 1000), ("below", 1), ("further", 1)):
            self.pay(transfer, amount)
        self.refund("at", id="back", amount="1")
        self.pay("other", 1, "world", "shop")
        events = self.events("types=all", 10)
        self.assertCountEqual([event["type"] for event in events],
                              ["payment"] * 5 + ["hold", "hold_expiring", "hold_released", "refund", "balance_low"])
        self.has(self.events("types=balance_low", 1)[0], account="alice", asset="USD/2", threshold="99000", balance="98999", transaction_id="below")
        self.has(self.events("types=hold_expiring&account=shop", 1)[0], transfer_id="hold", debit_account="alice", amount="10", asset="USD/2")
        self.assertCountEqual([event["transaction"]["id"] for event in self.events("types=payment,refund&account=world", 2)], ["fund", "other"])
        self.assertEqual({event["type"] for event in self.events("", 8)}, {"transaction.committed"})
        page, seen = self.get("/events?types=all&limit=3"), []
        while page["data"] or page["has_more"]:
            seen += page["data"]
            page = self.get(f"/events?types=all&limit=3&cursor={page['next_cursor']}")
        self.assertCountEqual(seen, events)
        stream = self.raw("dc2", "/events?types=refund", Accept="text/event-stream")
        self.assertEqual(next(line for line in stream if line.startswith(b"event:")), b"event: refund\n")

    def test_balances_and_holds_are_of_one_moment(self):
        self.begin()
        for number in range(4):
            self.pay(f"h{number}", 100, pending=True, timeout_seconds=600 * number)
        self.pay("in", 7, "world", "alice", pending=True)
        self.ask(201, "POST", "/transfers/h1/post", {"id": "part", "amount": "30", "final": False})
        self.ask(201, "POST", "/transfers/h2/void", {})
        page = self.get("/accounts/alice/holds")
        self.has(page["balances"], debits_pending="270", credits_pending="7", balance="99970")
        self.assertCountEqual([(one["id"], one["side"], one["counterpart"], one["remaining_amount"]) for one in page["data"]], [
            ("h0", "debit", "shop", "100"), ("h1", "debit", "shop", "70"), ("h3", "debit", "shop", "100"), ("in", "credit", "world", "7")])
        self.assertEqual(self.walk("/accounts/alice/holds", 3), page["data"])
        self.ask((404, "account_not_found"), "GET", "/accounts/nobody/holds")

    def test_a_key_that_only_pays_learns_no_sums_and_closes_nothing(self):
        self.begin()
        self.ask(200, "PATCH", "/accounts/alice", {"spending": {"day": "100"}})
        self.pay("pay", 60)
        connection = self.cluster.connect("dc1")
        self.addCleanup(connection.close)

        def post(path, **body):
            connection.request("POST", f"/v1/ledgers/{self.ledger}{path}", json.dumps(body),
                               {"Authorization": f"Bearer {PAYING_KEY}", "Content-Type": "application/json"})
            return json.load(connection.getresponse())
        for answer, members in (
                (post("/transfers", id="more", debit_account="alice", credit_account="shop", amount="41"), {"code": OVER_LIMIT[1], "rule": "day"}),
                (post("/transfers/pay/reverse", id="r1", amount="61"), {"code": EXCEEDS[1]}),
                (post("/transfers/pay/reverse", id="r2", amount="1"), {"status": "posted"}),
                (post("/periods", through=day(-1)), {"code": "forbidden"})):
            self.has(answer, **members)
            self.assertFalse(answer.keys() & {"limit", "left", "paid", "refunded", "refundable", "refundable_amount"}, answer)

    def test_all_of_it_outlives_a_crash(self):
        self.begin(search=SEARCH)
        self.ask(200, "PATCH", "/accounts/alice", {"spending": {"day": "100"}})
        self.pay("pay", 60, effective_date=day(-2), metadata={"order": "1"})
        self.refund("pay", id="r1", amount="10")
        self.pay("plan", 5, execute_on=day(2))
        self.pay("no", 41, wanted=OVER_LIMIT)
        self.close(day(-2))

        def answers():
            return [self.walk(path) for path in ("/transfers?metadata.order=1", "/transfers?status=refused", "/transfers?status=planned",
                                                 f"/accounts/shop/postings?from_date={day(-9)}", f"/trial-balance/accounts?on={day()}", "/periods")]
        before = answers()
        for name in self.cluster.names:
            self.cluster.kill(name)
        self.cluster.start()
        self.cluster.wait_ready()
        for _ in self.cluster.names:
            self.assertEqual(answers(), before)
            next(self.turns)
        self.has(self.pay("no-2", 41, wanted=OVER_LIMIT), left="40")
        self.has(self.refund("pay", EXCEEDS, id="r2", amount="51"), refundable="50")
        self.pay("late", 1, wanted=CLOSED, effective_date=day(-2))

    def test_bad_input_is_named(self):
        self.begin(search=SEARCH)
        self.pay("pay", 5)
        transfer = {"id": "bad", "debit_account": "alice", "credit_account": "shop", "amount": "1"}
        cases = [("POST", "/transfers", {**transfer, **fields}, names) for fields, names in [
            ({"effective_date": "2026-02-30"}, "effective_date"), ({"concerns": 20260101}, "concerns"),
            ({"effective_date": day(), "effective_at": "2026-01-01T00:00:00Z"}, "effective_date effective_at"),
            ({"execute_on": day(1), "pending": True}, "execute_on pending"), ({"retry_until": day(1)}, "retry_until"),
            ({"execute_on": day(2), "retry_until": day(1)}, "retry_until"), ({"execute_on": day(1), "retry_until": day(400)}, "retry_until"),
            ({"notice_seconds": 5}, "notice_seconds"), ({"pending": True, "timeout_seconds": 5, "notice_seconds": 5}, "notice_seconds"),
            ({"personal": {"name": "A"}}, "personal subject")]]
        cases += [("POST", "/transactions", {"transfers": [{**transfer, "execute_on": day(1)}] * 2}, "execute_on"),
                  ("POST", "/transfers/pay/reverse", {"amount": "1"}, "id"), ("POST", "/transfers/pay/reverse", {"rest": True}, "id"),
                  ("POST", "/transfers/pay/reverse", {"id": "r", "amount": "0"}, "amount"),
                  ("POST", "/transfers/pay/reverse", {"id": "r", "amount": "1", "rest": True}, "amount rest"),
                  ("POST", "/transactions/pay/reverse", {}, "id"), ("POST", "/periods", {}, "through"),
                  ("POST", "/periods", {"through": "March"}, "through"), ("PATCH", "", {"time_zone": "Mars/Olympus"}, "time_zone"),
                  ("PATCH", "", {"day_ends": "24:30"}, "day_ends"), ("PATCH", "", {"search": {"metadata": list("abcdefghi")}}, "metadata"),
                  ("PATCH", "/accounts/alice", {"spending": {"week": "1"}}, "week"), ("PATCH", "/accounts/alice", {"spending": {"day": "-1"}}, "day"),
                  ("PATCH", "/accounts/alice", {"low_balance": "1.5"}, "low_balance")]
        cases += [("GET", path, None, names) for path, names in [
            (f"/accounts/alice/balance?on={day()}&at=2020-01-01T00:00:00Z", "on at"), ("/trial-balance?on=yesterday", "on"),
            (f"/accounts/alice/postings?on={day()}&order=newest_first", "order"), ("/transfers?amount=1.5", "amount"),
            ("/events?types=payment,nothing", "types")]]
        for method, path, body, names in cases:
            with self.subTest(path=path, body=body):
                errors = self.ask(400, method, path, body)["errors"]
                self.assertTrue({error.get("parameter") or error.get("pointer", "").split("/")[-1] for error in errors} & set(names.split()), errors)


if __name__ == "__main__":
    unittest.main()
