#!/usr/bin/env python3
"""Stored reconciliation settings, strict mode and the state of an account. tests/unit/audit covers the checks and the rules themselves."""
import decimal
import itertools
import json
import pathlib
import shlex
import unittest

from cluster import KEY, Cluster, until
from releases import needs_release, unpack
from route_samples import sha256
from upload_retention_test import documents_in

GIRO, SAVINGS = "DE00123456780000040417", "DE00876543210000099881"
KEYS = {"job": {"scopes": ["audit:run", "audit:read"], "ledgers": ["shop-*"]},
        "tenant": {"scopes": ["audit:run", "audit:read", "ledgers:write"], "ledgers": ["tenant"]},
        "checker": {"scopes": ["approvals:write"], "ledgers": ["shop-*"]}}
BY_PARTY = {"name": "by-party", "same": [{"line": "text", "transfer": "metadata.party"}], "days": [0, 2], "result": "match"}
CHARGES = {"name": "charges", "line": {"text": "charge", "max": "500"}, "fee": {"account": "fees"}, "result": "match"}
NUMBERS = itertools.count(1)


def mt940(day, opening, *lines, account=GIRO):
    """The statement of a day in March 2021, which is also its number. A line is a reference, whole euros and a text."""
    rows = "".join(f":61:2103{day:02}{'C' if euros > 0 else 'D'}{abs(euros)},NTRF{reference}\n:86:{text}\n" for reference, euros, text in lines)
    closing = opening + sum(line[1] for line in lines)
    return f":20:1\n:25:{account}\n:28C:{day}\n:60F:C2103{day:02}EUR{opening},\n{rows}:62F:C2103{day:02}EUR{closing},\n"


def table(*rows):
    return "date,reference,amount,balance\n" + "".join(f"2021-03-{row}\n" for row in rows)


def sale(day, euros=1):
    return f"sale-{day}", euros, "a sale"


def failed(result):
    return [check["name"] for check in result["checks"] if check["status"] == "failed"]


def open_items(result):
    return sorted([line["reference"] for line in result["missing_here"]] + [line["transfer_id"] for line in result["missing_there"]])


def new_cluster(**options):
    return Cluster(shards=2, extra_config={"api_keys": [{"name": name, "sha256": sha256(name), **key} for name, key in KEYS.items()]}, **options)


class Shop(unittest.TestCase):
    def open_ledger(self, name=None):
        self.ledger = name or f"shop-{next(NUMBERS)}"
        self.must("POST", "/v1/ledgers", {"id": self.ledger})
        for account in ("bank", "outside", "fees"):
            self.must("POST", "/accounts", {"id": account, "asset": "EUR/2"})

    def call(self, method, path, body=None, key=KEY, headers=()):
        path = path if path.startswith("/v1/") else f"/v1/ledgers/{self.ledger}{path}"
        return self.cluster.call(self.cluster.names[-1], method, path, body, headers={"Authorization": f"Bearer {key}", **dict(headers)})

    def must(self, *request, **options):
        status, response = self.call(*request, **options)
        self.assertIn(status, (200, 201), response)
        return response

    def pay(self, name, euros, day, account="bank", **fields):
        debit, credit = ("outside", account) if euros > 0 else (account, "outside")
        self.must("POST", "/transfers", {"id": name, "debit_account": debit, "credit_account": credit, "amount": str(abs(euros) * 100),
                                         "effective_date": f"2021-03-{day:02}", **fields})

    def sell(self, *days):
        for day in days:
            self.pay(f"sale-{day}", 1, day)

    def file(self, content):
        path = pathlib.Path(self.cluster.folder, f"file-{next(NUMBERS)}")
        path.write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
        return str(path)

    def run_as(self, key, *words, code=0, program="ledgerctl"):
        self.cluster.key_file = self.file(key)
        done = self.cluster.ledgerctl(*words, check=False, program=program)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def ctl(self, *words, key=KEY, code=0, **options):
        """Returns the result, or the message of a rejection."""
        done = self.run_as(key, *words, "--ledger", self.ledger, "--json", code=code, **options)
        if code in (1, 2):
            return done.stdout + done.stderr
        result = json.loads(done.stdout)
        if "proof" in result:
            *terms, total = (decimal.Decimal(value) for name, value in result["proof"].items() if name != "date")
            self.assertEqual(sum(terms), total)
        return result

    def reconcile(self, text, *flags, account="bank", key="job", **options):
        return self.ctl("audit", "reconcile", self.file(text), "--account", account, *flags, key=key, **options)

    def again(self, *flags, key="job", **options):
        return self.ctl("audit", "reconcile", "--again", "--account", "bank", *flags, key=key, **options)

    def decide(self, result, *words, key="job", **options):
        return self.ctl("audit", "decide", result["id"], *words, key=key, **options)

    def store(self, settings, *flags, **options):
        return self.ctl("audit", "settings", "set", "bank", self.file(settings), *flags, **options)

    def settings(self):
        return self.ctl("audit", "settings", "get", "bank", key="job")

    def state(self, query="", account="bank"):
        return self.must("GET", f"/accounts/{account}/reconciliation{query}", key="job")

    def journal(self):
        """The ledger's entries in the access journal, newest first: the caller, the end of the route, and the target."""
        entries = self.must("GET", "/v1/access/journal")["data"]
        return [(one["caller"], one["route"].rpartition("/")[2], one.get("target")) for one in entries if one.get("ledger") == self.ledger]

    def runs(self):
        return self.must("GET", "/audit/reconciliations?account=bank")["data"]


class OneCluster(Shop):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(new_cluster())
        cls.cluster.start()
        cls.cluster.wait_ready()

    def setUp(self):
        self.open_ledger()

    def test_stored_options_apply_unless_a_flag_overrides_them(self):
        self.sell(2)
        self.pay("cheque", -1, 2)
        self.store({"tolerance": "0.05", "transit_days": 4, "strict": True})
        text = table("02,sale-2,0.98,0.98")
        self.assertEqual(self.reconcile(text, "--dry-run", "--tolerance", "0", code=5)["counts"]["differing"], 1)
        self.assertEqual(open_items(self.reconcile(text, "--dry-run", "--transit-days", "0", code=5)), ["cheque"])
        self.assertEqual(failed(self.reconcile("date,reference,amount\n2021-03-02,sale-2,1.00\n", "--dry-run", code=5)), ["proof"])
        result = self.reconcile(text)
        self.assertEqual((result["strict"], result["proof"]["tolerated"], len(result["in_transit"])), (True, "0.02", 1))

    def test_a_flag_adds_to_the_stored_mapping(self):
        self.sell(2)
        self.must("POST", "/v1/mappings", {"name": "giro", "text": "date = {a}\namount = {b}\nreference = {c}\n"})
        self.store({"mapping": "giro"})
        text = "a,b,c,d,e\n2021-03-02,1.00,sale-2,other,1.00\n"
        self.assertNotIn("proof", self.reconcile(text, "--dry-run"))
        self.assertEqual(self.reconcile(text, "--dry-run", "--balance", "{e}")["proof"]["bank_balance"], "1.00")
        self.assertEqual(self.reconcile(text, "--dry-run", "--reference", "{d}", code=5)["counts"]["matched"], 0)
        self.reconcile(table("02,sale-2,1.00,1.00"), "--dry-run", "--mapping", self.file("decimal = dot\n"))  # replaces it

    def test_a_change_needs_the_scope_and_the_current_version(self):
        path = "/accounts/bank/reconciliation-settings"
        self.assertEqual(self.settings(), {"ledger": self.ledger, "account": "bank", "version": 0})
        self.assertIn("ledgers:write", self.store({"strict": True}, key="job", code=1))
        self.assertEqual(self.store({"strict": True}, "--dry-run")["version"], 1)
        self.assertEqual(self.store({"rules": [BY_PARTY]}, "--if-version", "0")["version"], 1)
        self.assertEqual(self.journal(), [("test", "reconciliation-settings", "bank")])
        self.assertEqual(self.call("PUT", path, {"strict": True}, headers={"If-Match": '"0"'})[0], 412)
        self.assertIn("changed nothing", self.store({"strict": True}, "--if-version", "2", code=1))
        read = self.settings()
        self.assertEqual((read["rules"], read["changed_by"], "strict" in read), ([BY_PARTY], "test", False))
        self.assertEqual(self.store(read), read)
        self.assertEqual(self.must("PUT", path, read | {"strict": True}, headers={"If-Match": '"1"'})["version"], 2)

    def test_each_change_needs_its_own_approval_and_is_in_the_journal(self):
        path = "/accounts/bank/reconciliation-settings"
        self.ctl("approval", "rules", "reconciliation")
        approvals = []
        for version, settings in enumerate(({"rules": [BY_PARTY]}, {}, {"rules": [BY_PARTY]})):
            status, waiting = self.call("PUT", path, settings)
            self.assertEqual((status, waiting.get("code"), self.settings()["version"]), (409, "approval_needed", version))
            approval = waiting["approval"]
            self.assertEqual(self.must("POST", approval["url"] + "/approve", {"digest": approval["digest"]}, key="checker")["status"], "done")
            stored = self.must("PUT", path, settings)
            self.assertEqual((stored["version"], stored["changed_by"], stored.get("rules")), (version + 1, "test", settings.get("rules")))
            approvals.append(approval["id"])
        self.assertEqual(len(set(approvals)), 3)
        self.assertEqual(self.journal()[:3], [("test", "reconciliation-settings", "bank"), ("checker", "approve", approvals[-1]),
                                              ("test", "reconciliation-settings", "bank")])

    def test_a_rule_can_be_tried_and_then_matches_transfers_that_were_read_before(self):
        self.pay("invoice", 49, 2, metadata={"party": "Zoë Adler"})
        text = mt940(3, 0, ("NONREF", 49, "From ZOE ADLER with thanks"))
        trial = ("--dry-run", "--settings", self.file({"rules": [BY_PARTY]}))
        self.assertEqual(self.reconcile(text, *trial)["matched"][0]["rule"], "by-party")
        self.assertEqual((self.runs(), self.call("GET", "/accounts/bank/reconciliation")[0]), ([], 404))
        self.reconcile(text, code=5)
        self.again(*trial)
        self.assertEqual((len(self.runs()), self.state()["explained"], self.settings()["version"]), (1, False, 0))
        self.store({"rules": [BY_PARTY]})
        (match,) = self.again()["matched"]
        self.assertEqual((match["rule"], match["settings_version"], self.state()["explained"]), ("by-party", 1, True))

    def test_a_fee_is_booked_once_and_with_the_callers_rights(self):
        self.sell(2)
        self.store({"rules": [CHARGES]})
        text = mt940(2, 0, sale(2), ("NONREF", -1, "Account charge"))
        first = self.reconcile(text, code=5)
        self.assertIn("transfers:", self.decide(first, "book", "--all", code=1))
        self.assertEqual(self.must("GET", "/accounts/fees")["balances"]["balance"], "0")
        booked = self.decide(first, "book", "--all", key=KEY)
        self.assertIn(booked["id"], self.decide(first, "book", "--all", key=KEY, code=1))
        self.decide(booked, "book", "--all", key=KEY)
        self.assertEqual(self.call("POST", "/transfers", first["suggested"][0]["transfer"])[0], 200)
        self.assertEqual(self.reconcile(text, "--strict")["proof"]["ledger_balance"], "0.00")
        self.assertEqual(self.must("GET", "/accounts/fees")["balances"]["balance"], "100")

    def test_a_declined_fee_is_suggested_under_a_new_id(self):
        self.sell(2)
        self.store({"rules": [{**CHARGES, "fee": {"account": "later"}}]})
        first = self.reconcile(mt940(2, 0, sale(2), ("NONREF", -1, "Account charge")), code=5)
        self.assertIn("--again", self.decide(first, "book", "--all", key=KEY, code=1))
        self.must("POST", "/accounts", {"id": "later", "asset": "EUR/2"})
        again = self.ctl("audit", "reconcile", "--again", "--account", "bank", code=5)
        self.assertEqual(again["suggested"][0]["transfer"]["id"], first["suggested"][0]["transfer"]["id"] + ".1")
        self.decide(again, "book", "--all", "--date", "2021-03-03", key=KEY)
        self.assertEqual(self.must("GET", "/transfers/" + again["suggested"][0]["transfer"]["id"])["effective_date"], "2021-03-03")
        self.assertEqual(self.must("GET", "/accounts/later")["balances"]["balance"], "100")

    def test_the_command_in_the_message_adds_a_second_bank_account(self):
        self.sell(2, 3)
        self.pay("interest", 7, 2)
        self.reconcile(mt940(2, 0, sale(2)), code=5)
        second = self.reconcile(mt940(2, 0, ("interest", 7, "interest"), account=SAVINGS), code=5)
        self.assertEqual(failed(second), ["account"])
        self.run_as("job", *shlex.split(second["findings"][0].partition("run: ledgerctl ")[2]))
        self.assertEqual(self.state()["proof"]["bank_balance"], "8.00")
        through = ("--strict", "--through", "2021-03-03")
        self.assertEqual(failed(self.reconcile(mt940(3, 1, sale(3)), *through, code=5)), ["current"])
        last = self.reconcile(mt940(3, 7, account=SAVINGS), *through)
        self.assertEqual((last["proof"]["bank_balance"], last["covered_through"]), ("9.00", "2021-03-03"))

    def test_a_correction_replaces_its_file(self):
        self.sell(2, 3)
        self.reconcile(mt940(2, 0, sale(2)))
        wrong = self.reconcile(mt940(3, 1, sale(3), ("stray", 5, "booked in error")), code=5)
        self.reconcile(mt940(3, 1, sale(3)), "--replaces", "unknown", code=2)
        self.assertEqual(self.state()["reconciliation_id"], wrong["id"])
        right = self.reconcile(mt940(3, 1, sale(3)), "--replaces", wrong["id"], "--strict")
        self.assertEqual(([one["there"]["reference"] for one in right["dropped"]], right["proof"]["bank_balance"]), (["stray"], "2.00"))

    def test_transfers_stay_due_after_a_withdrawal_unless_it_releases_them(self):
        for flags, code, due, released in (((), 5, ["cheque", "sale-2"], []), (("--release",), 0, [], ["cheque", "sale-2"])):
            with self.subTest(flags=flags):
                self.open_ledger()
                self.sell(2, 3)
                self.pay("cheque", -1, 2)
                first = self.reconcile("date,reference,amount\n2021-03-02,sale-2,1.00\n", code=5)
                self.reconcile("date,reference,amount\n2021-03-03,sale-3,1.00\n", code=5)
                left = self.decide(first, "withdraw", "--why", "a test file", *flags, code=code)
                self.assertEqual([one["was_matched_with"] for one in left["dropped"]], [["sale-2"]])
                self.assertEqual((open_items(left), sorted(one["transfer_id"] for one in left.get("released", []))), (due, released))
                self.assertEqual(open_items(self.again(code=code)), due)

    def test_the_state_and_the_list_follow_decisions(self):
        self.sell(2, 3)
        result = self.reconcile(table("02,sale-2,1.00,1.00", "02,gift,2.00,3.00"), code=5)
        self.assertEqual((open_items(self.state()), self.runs()[0]["open_items"]), (["gift"], 1))
        self.decide(result, "explain", "--lines", "3", "--why", "to be returned")
        self.assertEqual((self.state()["explained"], self.runs()[0]["open_items"]), (True, 0))
        self.assertEqual([failed(self.state(f"?strict=true&through=2021-03-0{day}")) for day in (2, 3)], [[], ["current"]])
        self.reconcile("date,reference,amount\n2021-03-03,sale-3,1.00\n")
        strict = self.state("?strict=true")
        self.assertEqual((failed(strict), strict["explained"], strict["covered_through"]), (["proof"], False, "2021-03-02"))
        self.assertTrue(self.state()["explained"], "a read changes nothing")

    def test_strict_mode_rejects_another_perspective(self):
        self.sell(2)
        self.store({"perspective": "same"})
        text = table("02,sale-2,-1.00,-1.00")
        self.reconcile(text, "--opposite", "--dry-run")
        self.assertIn("strict mode", self.reconcile(text, "--opposite", "--strict", code=1))
        self.store({"perspective": "same", "strict": True})
        self.assertIn("strict mode", self.reconcile(text, "--opposite", code=1))
        self.assertEqual(self.runs(), [])
        self.store({"perspective": "opposite", "strict": True})
        self.reconcile(text)

    def test_an_account_number_is_erased_and_still_recognised(self):
        number, secret = "DE00555566660000071234", "Featherstonehaugh"
        self.sell(2, 3)
        first = self.reconcile(mt940(2, 0, sale(2), ("NONREF", 4, secret), account=number), "--retention", "2s", code=5)
        until(lambda: self.call("GET", "/audit/reconciliations/" + first["id"])[0] == 410, 30, "the statement is erased")
        second = self.reconcile(mt940(3, 5, sale(3), account=number), "--retention", "2s", code=5)
        self.assertEqual((failed(second), second["missing_here"][0]["text_erased"]), ([], True))
        until(lambda: self.call("GET", "/audit/reconciliations/" + second["id"])[0] == 410, 30, "the second statement is erased")
        other = self.reconcile(mt940(4, 0, account=SAVINGS), code=5)
        self.assertEqual(failed(other), ["account"])
        self.assertIn(number[-4:], other["findings"][0])
        later = [other, self.again(code=5), self.state(), self.runs()]
        later += [self.must("GET", "/audit/reconciliations/" + later[1]["id"], headers={"Accept": "text/" + form}) for form in ("csv", "html")]
        connection = self.cluster.connect("dc1")
        self.addCleanup(connection.close)
        for shard in range(2):
            connection.request("GET", f"/v1/audit/journal/{shard}?limit=1000", headers={"Authorization": f"Bearer {KEY}"})
            later += [journal := connection.getresponse().read(), *documents_in(journal)]
        self.assertEqual([word for word in (number[-10:], secret) if word in str(later)], [])

    def test_a_tenant_has_its_own_settings_and_state(self):
        self.store({"rules": [CHARGES], "bank_accounts": [GIRO]})
        theirs, shop = self.reconcile(mt940(2, 0, ("gift", 3, "a gift")), code=5), self.ledger
        for method, path, body in (("GET", "", None), ("POST", "", {}), ("GET", "-settings", None), ("PUT", "-settings", {})):
            self.assertEqual(self.call(method, "/accounts/bank/reconciliation" + path, body, key="tenant")[0], 404)
        self.open_ledger("tenant")
        self.sell(2)
        self.assertEqual(self.call("GET", "/accounts/bank/reconciliation", key="tenant")[0], 404)
        self.assertEqual(self.store({"strict": True}, "--if-version", "0", key="tenant")["version"], 1)
        text = mt940(2, 0, sale(2), account=SAVINGS)
        self.reconcile(text, "--replaces", theirs["id"], key="tenant", code=2)
        self.reconcile(text, key="tenant")
        self.again(key="tenant")
        self.ledger = shop
        self.assertEqual((open_items(self.state()), self.settings()["rules"]), (["gift"], [CHARGES]))


class AcrossAnUpgrade(Shop):
    def restart(self, ledgerd):
        self.cluster.stop("dc1")
        self.cluster.releases["dc1"] = ledgerd
        self.cluster.start()
        self.cluster.wait_ready()

    def add_day(self, day, *flags, **options):
        """Both accounts have one sale a day. `bank` gets MT940, and `outside` a table that repeats the previous row."""
        self.sell(day)
        rows = [f"{one:02},sale-{one},-1.00,{-one - 4}.00" for one in (day - 1, day)]
        return [self.reconcile(mt940(day, day + 3, sale(day)), *flags, **options),
                self.reconcile(table(*rows), *flags, account="outside", **options)]

    def continue_with(self, day, *flags):
        for result in self.add_day(day, *flags, code=5):
            self.assertEqual((failed(result), result["findings"], open_items(result)), ([], [], ["cheque", "gift"]), result["account"])
            self.assertEqual((result["proof"]["unexplained"], result["covered_through"]), ("0.00", f"2021-03-{day:02}"))

    @needs_release("77e3273")
    def test_a_register_continues_without_a_false_alarm(self):
        old = unpack(self, "77e3273")
        as_old = {"program": f"{old}/ledgerctl", "code": 5}
        self.cluster = self.enterContext(new_cluster(names=("dc1",), ledgerd=f"{old}/ledgerd"))
        self.cluster.start()
        self.cluster.wait_ready()
        self.open_ledger()
        self.sell(2)
        self.pay("cheque", -1, 2)
        for account, text in (("bank", mt940(2, 0, ("gift", 2, "a gift"), ("bonus", 3, "a bonus"), sale(2))),
                              ("outside", table("02,gift,-2.00,-2.00", "02,bonus,-3.00,-5.00", "02,sale-2,-1.00,-6.00"))):
            first = self.reconcile(text, account=account, **as_old)
            (bonus,) = (line for line in first["missing_here"] if line["reference"] == "bonus")
            self.decide(first, "explain", "--lines", str(bonus.get("name", bonus["line"])), "--why", "not ours", **as_old)
        self.add_day(3, **as_old)

        self.restart("ledgerd")
        for account in ("bank", "outside"):
            state = self.state("?strict=true&through=2021-03-03", account)
            self.assertEqual((failed(state), open_items(state)), ([], ["cheque", "gift"]), state["findings"])
        self.continue_with(4)
        self.continue_with(5, "--strict", "--through", "2021-03-05")

        self.restart(f"{old}/ledgerd")
        for result in self.add_day(6, **as_old):
            self.assertEqual((result["findings"], open_items(result), result["proof"]["unexplained"]), ([], ["cheque", "gift"], "0.00"))

        self.restart("ledgerd")
        self.continue_with(7, "--strict", "--through", "2021-03-07")
        self.pay("gift", 2, 2)
        self.decide(self.again(code=5), "explain", "--transfers", "cheque", "--why", "never cashed")
        self.assertEqual(failed(self.reconcile(mt940(8, 0, account=SAVINGS), code=5)), ["account"])


if __name__ == "__main__":
    unittest.main()
