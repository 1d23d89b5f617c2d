"""A sample request for every operation of the API, with the node and the data that it needs. The permission and growth tests send them."""
import base64
import dataclasses
import datetime
import functools
import hashlib
import http.client
import http.server
import itertools
import json
import os
import re
import subprocess
import tempfile
import threading
import unittest

from cluster import CHECKS_ANSWERS, KEY, Cluster, check_answer, until

READER = {"ledgers:read", "accounts:read", "transfers:read", "events:read"}
ROLES = {
    "reader": READER,
    "payer": {"transfers:post"},
    "opener": {"accounts:open"},
    "corrector": {"transfers:correct", "transfers:annotate", "accounts:correct", "approvals:write"},
    "auditor": READER | {"audit:read", "audit:run"},
    "operator": {"cluster:read", "cluster:write", "metrics:read", "ledgers:read", "ledgers:write"},
    "admin": {"access:write", "webhooks:write"},
}
BUNDLES = {"transfers:write": {"transfers:write", "transfers:post", "transfers:correct", "transfers:annotate"},
           "accounts:write": {"accounts:open", "accounts:correct"}}
LEDGERS = {"all": ["*"], "own": ["main", "sandbox-1"], "other": ["shop-*"], "expired": ["*"], "revoked": ["*"]}  # by standing
MAIN = "/v1/ledgers/main"
TOO_MUCH = "999999999999"
CHART = {"classes": [{"match": "bob", "type": "liability", "clears_within_hours": 1},
                     {"match": "goodwill", "type": "expense", "pays_refunds": True}, {"match": "fees", "type": "revenue"}]}
RIDE = [{"name": "fare", "sources": [{"account": "rider", "max": "5"}, {"account": "cards", "unlimited": True}], "credit_account": "via",
         "amount": "100"},
        {"name": "booking", "debit_account": "via", "credit_account": "fees", "share": {"of": "fare", "fixed": "10"}},
        {"name": "fee", "debit_account": "via", "credit_account": "fees", "share": {"of": "fare", "less": ["booking"], "rate": "1/5"}},
        {"name": "driver", "debit_account": "via", "credit_account": "seller", "share": {"of": "fare", "rest": True}},
        {"name": "tip", "debit_account": "cards", "credit_account": "seller", "amount": "0"}]
RULES = [{"name": "mark-rule", "line": {"text": "charge", "max": "500"}, "fee": {"account": "fees"}}]
LARGE = "900000"  # from here on a refund waits


def sha256(text):
    return hashlib.sha256(text.encode()).hexdigest()


def encoded(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def openssl(*words):
    return subprocess.run(["openssl", *words], check=True, capture_output=True).stdout


def time_in(seconds):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def settlement(account, until, **fields):
    return {"debit_account": account, "credit_account": "cards", "amount": "50", "amount_mode": "settle", "until": until,
            "reserve": {"rate": "1/10", "days": 30}, **fields}


@dataclasses.dataclass
class Caller:
    rights: tuple
    kind: str
    standing: str
    bearer: str = ""
    connection: http.client.HTTPSConnection = None

    @property
    def name(self):
        return ".".join((*self.rights, self.kind, self.standing))

    @functools.cached_property
    def scopes(self):
        return set().union(*((ROLES | BUNDLES).get(right, {right}) for right in self.rights))

    def covers(self, ledger):
        return ledger is None or any(ledger.startswith(own[:-1]) if own.endswith("*") else ledger == own for own in LEDGERS[self.standing])


@dataclasses.dataclass
class Row:
    """`needs`: scopes, all of them, or several such sets with | between them. `request`: gives the path and the body of one that was not
    sent before. `about`: a ledger, * for all, main* for a path of main that needs all, or None where the answer keeps to the caller's own."""
    operation: str
    needs: str
    about: str
    request: object
    status: int = 200

    def expected(self, caller):
        if self.needs == "nobody":
            return self.status
        if caller.standing in ("expired", "revoked"):
            return 401
        if not any(caller.scopes.issuperset(one.split()) for one in self.needs.split("|")):
            return 403
        if self.about == "main*":
            return self.status if caller.covers("*") else 403 if caller.covers("main") else 404
        return self.status if caller.covers(self.about) else 403 if self.about == "*" else 404


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class RouteSamples(unittest.TestCase):
    chart = CHART  # of the main ledger

    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())

    def issuers(self):
        self.signing_key = os.path.join(self.folder, "issuer.key")
        openssl("genpkey", "-algorithm", "ed25519", "-out", self.signing_key)
        public = openssl("pkey", "-in", self.signing_key, "-pubout", "-outform", "der")[-32:]
        key_set = os.path.join(self.folder, "keys.json")
        with open(key_set, "w", encoding="ascii") as file:
            json.dump({"keys": [{"kty": "OKP", "crv": "Ed25519", "x": encoded(public)}]}, file)
        return [{"name": standing, "issuer": standing, "audience": "ledger", "key_set_file": key_set, "rights": ["*"], "ledgers": ledgers}
                for standing, ledgers in LEDGERS.items()]

    def start(self, shards, config=(), environment=()):
        self.numbers, self.checked, self.cut_offs = itertools.count(1), set(), {}
        self.receiver = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver))
        threading.Thread(target=self.receiver.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.receiver.shutdown)
        config = {"webhooks": {"loopback_for_tests": True}, **dict(config), "issuers": self.issuers()}
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=shards, extra_config=config))
        self.cluster.environment["dc1"] = dict(environment)
        self.cluster.start()
        self.cluster.wait_ready()
        self.root = Caller(("*",), "file", "all", KEY, self.cluster.connect("dc1"))
        self.addCleanup(self.root.connection.close)
        self.operations = {operation["operationId"]: (method.upper(), "^" + re.sub(r"\{\w+\}", "[^/]+", path) + "$")
                           for path, item in self.do("GET", "/openapi.json")["paths"].items()
                           for method, operation in item.items() if "operationId" in operation}
        for operation in re.findall(r'"x-alias-of": "(\w+)"', json.dumps(self.do("GET", "/openapi.json"))):
            del self.operations[operation]  # the rows use the other name of this route

    def ask(self, caller, method, path, body=None):
        """Returns the status, and the headers and the body as text."""
        headers = {"Authorization": f"Bearer {caller.bearer}"} if caller.bearer else {}
        if body is not None and not isinstance(body, str):
            headers["Content-Type"], body = "application/json", json.dumps(body)
        caller.connection.request(method, path, body, headers)
        answer = caller.connection.getresponse()
        data = answer.read()
        if CHECKS_ANSWERS and (method, path.count("/"), answer.status, len(data) // 64) not in self.checked:
            self.checked.add((method, path.count("/"), answer.status, len(data) // 64))
            check_answer(method, path, answer.status, answer.getheader("Content-Type"), data, answer.getheaders())
        return answer.status, str(answer.headers), data.decode(errors="replace")

    def do(self, method, path, body=None, status=(200, 201, 202)):
        said, _, text = self.ask(self.root, method, path, body)
        self.assertIn(said, status, f"{method} {path}: {text}")
        return json.loads(text)

    def new(self):
        return f"n{next(self.numbers)}"

    # --- what there is to tell ---

    def account(self, ledger=MAIN, **fields):
        usual = {"asset": "USD/2", "limit": "debits_must_not_exceed_credits", "metadata": {"m": "mark-account"}}
        return self.do("POST", ledger + "/accounts", {"id": self.new(), **usual, **fields})["id"]

    def payment(self, ledger=MAIN, status=(201,), **fields):
        body = {"id": self.new(), "debit_account": "alice", "credit_account": "mark-payee", "amount": "5", "reference": "mark-transfer", **fields}
        self.do("POST", ledger + "/transfers", body, status)
        return body["id"]

    def approval(self):
        payment = self.payment(debit_account="bank", amount=LARGE)
        return self.do("POST", f"{MAIN}/transfers/{payment}/reverse", {"id": self.new(), "reference": "mark-approval"}, (409,))["approval"]

    def key(self, **fields):
        return self.do("POST", "/v1/access/keys", {**self.new_key(), "person": "mark-key", **fields})["name"]

    def new_key(self):
        return {"name": self.new(), "scopes": ["webhooks:write"], "sha256": sha256(self.new())}

    def new_webhook(self, mark="new"):
        """There is room for it."""
        for old in self.do("GET", MAIN + "/webhooks")["data"]:
            if old["id"] != "hook" and old["status"] != "ended":
                self.do("DELETE", f"{MAIN}/webhooks/{old['id']}")
        return {"id": "spare", "url": f"http://127.0.0.1:{self.receiver.server_port}/{mark}"}

    def setting(self):
        return {"value": str(4000 + next(self.numbers)), "why": "mark-cluster", "at_once": True}

    def reconciliation(self):
        return {"id": self.new(), "account": self.account(), "columns": {"date": "{d}", "amount": "{a}", "reference": "{r}"},
                "csv": "d,a,r\n2026-01-01,1,mark-audit"}

    def decisions(self):
        self.finished("/v1/audit/reconciliations/" + (job := self.do("POST", "/v1/audit/reconciliations", self.reconciliation())["id"]))
        return f"/audit/reconciliations/{job}/decisions", {"decisions": [{"action": "explain", "there": ["2"], "why": "mark-audit"}]}

    def reconciled_account(self, **fields):
        account = self.account(**fields)
        job = self.do("POST", f"{MAIN}/audit/statements?account={account}", "Date,Reference,Amount\n2026-01-01,mark-audit,1.00")
        self.finished(f"{MAIN}/audit/reconciliations/{job['id']}")
        return account

    def finished(self, path):
        job = until(lambda: (job := self.do("GET", path))["status"] in ("done", "failed") and job, 30, path)
        self.assertEqual(job["status"], "done", job)

    def batches(self, ledger, kind, items):
        for at in range(0, len(items), 1000):
            results = self.do("POST", f"{ledger}/{kind}/batch", {kind: items[at:at + 1000]})["data"]
            self.assertLessEqual({result["status"] for result in results}, {"opened", "posted", "pending", "planned"}, results[0])

    def fill_marketplace(self, ledger, weeks):
        """Two accounts earn ten lines a week. `seller` is settled each week, and `rarely` only once, up to the middle of its history."""
        accounts = ("rider", "cards", "via", "fees", "goodwill", "seller", "rarely")
        self.batches(ledger, "accounts", [{"id": account, "asset": "USD/2"} for account in accounts])
        self.payment(ledger, debit_account="cards", credit_account="rider", amount="100000", reference="funds")
        sales = [{"debit_account": "cards", "credit_account": account, "amount": "100"} for account in ("seller", "rarely")] * 10
        cut_offs = self.cut_offs[ledger] = []
        for week in range(weeks):
            cut_offs.append(time_in(0))
            self.batches(ledger, "transfers", [*sales, settlement("seller", cut_offs[-1], id=f"week-{week}")])
        self.do("POST", ledger + "/transfers", settlement("rarely", cut_offs[weeks // 2], id="half"))

    def fill(self):
        shop = "/v1/ledgers/shop-1"
        self.do("POST", "/v1/ledgers", {"id": "shop-1", "metadata": {"m": "mark-shop"}})
        self.do("PATCH", MAIN, {"search": {"refused": True}})
        self.do("POST", "/v1/ledgers", {"id": "sandbox-1", "sandbox": True})
        personal = {"subject": "ada", "personal": {"name": "mark-personal"}}
        self.account(id="alice", **personal)
        self.account(id="mark-payee")
        self.account(id="bob")
        self.account(shop, id="till", metadata={"m": "mark-shop"})
        for ledger, account, rest in ((MAIN, "alice", 731055999999), (shop, "till", 864209799999)):
            self.account(ledger, id="bank", limit="none", metadata={})
            for amount in (400000000000, rest - 400000000000):
                self.payment(ledger, debit_account="bank", credit_account=account, amount=str(amount), reference="funds")
        self.payment(id="paid", **personal)
        self.payment(id="held", pending=True)
        self.do("PATCH", MAIN + "/transactions/held/annotations", {"annotations": {"note": "mark-transfer"}})
        self.payment(id="too-much", amount=TOO_MUCH, status=(422,))
        self.payment(id="too-much-abroad", amount=TOO_MUCH, debit_account="till", debit_ledger="shop-1", status=(422,))
        self.do("POST", MAIN + "/transactions", {"id": "mixed", "transfers": [
            {"debit_account": "alice", "credit_account": "mark-payee", "amount": "5", "reference": "mark-transfer"},
            {"debit_account": "alice", "credit_account": "till", "credit_ledger": "shop-1", "amount": "5"}]})
        self.payment(id="early", effective_date="2020-01-01")
        self.do("POST", MAIN + "/periods", {"through": "2020-01-31"})
        self.do("PUT", MAIN + "/chart", self.chart)
        self.fill_marketplace(MAIN, weeks=4)
        self.do("POST", "/v1/ledgers", {"id": "wide", "placement": "spread"})  # the journal has this name, on every shard
        self.do("PUT", "/v1/ledgers/wide/chart", CHART)
        self.finished(MAIN + "/audit/reports/" + self.do("POST", MAIN + "/audit/reports", {})["id"])
        self.do("POST", MAIN + "/imports", {"file": "mark-import", "mapping": ""})
        self.do("POST", MAIN + "/import-marks/alice", {"digest": "mark-import", "first_day": "2026-01-01", "last_day": "2026-01-01", "marks": ""})
        self.do("POST", MAIN + "/webhooks", self.new_webhook("mark-hook") | {"id": "hook"})
        self.do("PUT", "/v1/cluster/settings/request.timeout_ms", self.setting())
        self.key(name="somebody")
        self.do("POST", "/v1/audit/reconciliations", self.reconciliation() | {"id": "matched"})
        self.finished("/v1/audit/reconciliations/matched")
        self.do("PUT", f"{MAIN}/accounts/{self.reconciled_account(id='giro')}/reconciliation-settings", {"rules": RULES})
        self.finished("/v1/audit/reports/" + self.do("POST", "/v1/audit/reports", {})["id"])
        self.do("PUT", MAIN + "/four-eyes", {"amounts": {"USD/2": LARGE}})

    # --- the table ---

    def rows_of_readers(self):
        writers = set().union(*(ROLES[role] for role in ("payer", "opener", "corrector", "admin")))
        for operation, needs, path in (
                ("readLedger", "|".join(("ledgers:read", "ledgers:write", *writers)), ""),
                ("listPeriods", "ledgers:read", "/periods"), ("readPeriod", "ledgers:read", "/periods/2020-01-31"),
                ("getFourEyes", "ledgers:read", "/four-eyes"), ("listAccounts", "accounts:read", "/accounts"),
                ("readAccount", "accounts:read", "/accounts/alice"), ("readBalance", "accounts:read", "/accounts/alice/balance"),
                ("listPostings", "accounts:read", "/accounts/alice/postings"), ("listHolds", "accounts:read transfers:read", "/accounts/alice/holds"),
                ("readTrialBalance", "accounts:read", "/trial-balance"), ("listTrialBalanceAccounts", "accounts:read", "/trial-balance/accounts"),
                ("readPeriodReport", "accounts:read", "/periods/2020-01-31/report"), ("readChart", "ledgers:read", "/chart"),
                *(("readBalances", "accounts:read", "/balances?" + query) for query in ("group_by=1", "account=alice")),
                ("listUnclearedAccounts", "accounts:read", "/uncleared-accounts"),
                ("listAccountTotals", "accounts:read", "/accounts/alice/totals?until_date=2020-01-31"),
                ("readBalanceSheet", "accounts:read", "/reports/balance-sheet"),
                ("readIncomeStatement", "accounts:read", "/reports/income-statement"),
                ("readAccountReconciliation", "audit:read", "/accounts/giro/reconciliation"),
                ("readReconciliationSettings", "audit:read", "/accounts/giro/reconciliation-settings"),
                ("listLedgerAuditReports", "audit:read", "/audit/reports"),
                ("readLedgerAuditReport", "audit:read", "/audit/reports/" + self.do("GET", MAIN + "/audit/reports")["data"][0]["id"]),
                *(("listEvents", "events:read", "/events?start=oldest" + types) for types in ("", "&types=refused,payment")),
                ("listTransactions", "transfers:read", "/transactions?account=alice&related=true"),
                *(("listTransfers", "transfers:read", "/transfers?" + query)
                  for query in ("account=alice", "reference=mark-transfer", "status=refused", "account=alice&status=refused")),
                *(("readTransfer", "transfers:read", "/transfers/" + one) for one in ("paid", "too-much", "too-much-abroad")),
                *(("readTransaction", "transfers:read", "/transactions/" + one) for one in ("mixed", "too-much", "too-much-abroad")),
                ("readAnnotations", "transfers:read", "/transactions/held/annotations"),
                ("readTransfer", "transfers:read", "/transfers/held?with_annotations=true"),
                ("listTransfers", "transfers:read", "/transfers?annotations.note=mark-transfer"),
                ("listImports", "transfers:read", "/imports"), ("listImportMarks", "transfers:read", "/import-marks/alice"),
                ("exportBooks", "audit:read", "/export?format=hledger"),
                ("readAccountPersonal", "personal:read", "/accounts/alice/personal"), ("readSubjectKey", "personal:read", "/subjects/ada/key"),
                ("readTransferPersonal", "personal:read", "/transfers/paid/personal"),
                ("listWebhooks", "webhooks:write", "/webhooks"), ("readWebhook", "webhooks:write", "/webhooks/hook"),
                ("listDeadLetters", "webhooks:write events:read", "/webhooks/hook/dead-letters")):
            yield Row(operation, needs, "main", lambda path=path: (MAIN + path, None))
            if path.startswith(("/events", "/export", "/trial")) or path == "/accounts":
                yield Row(operation, needs, "shop-1", lambda path=path: ("/v1/ledgers/shop-1" + path, None))
        yield Row("listTransfers", "transfers:read", "shop-1", lambda: ("/v1/ledgers/shop-1/transfers?account=till", None))
        yield Row("listPostings", "accounts:read", "shop-1", lambda: ("/v1/ledgers/shop-1/accounts/till/postings", None))
        yield Row("readTransferProof", "audit:read", "main", lambda: ("/v1/audit/proofs/transfers/main/paid", None))

    def rows_of_writers(self):
        def pay(**fields):
            return {"debit_account": "alice", "credit_account": "bob", "amount": "5", **fields}

        def opening():
            return {"id": self.new(), "asset": "USD/2"}

        def day():
            return {"through": str(datetime.date(2020, 2, 1) + datetime.timedelta(next(days)))}

        def decision(verb):
            approval = self.approval()
            return f"/approvals/{approval['id']}/{verb}", {"digest": approval["digest"]}

        def spare_webhook():
            return "/webhooks/" + self.do("POST", MAIN + "/webhooks", self.new_webhook())["id"]

        def subject():
            self.account(subject=(name := self.new()), personal={"name": "mark-personal"})
            return f"/subjects/{name}/key", None

        def settings():
            return f"/accounts/{self.account()}/reconciliation-settings", {"rules": RULES}

        def drained():
            """A payment that its payee cannot give back."""
            payment = self.payment(credit_account=(payee := self.account()))
            self.payment(debit_account=payee)
            return f"/transfers/{payment}/reverse", {}
        days, post, correct, hooks = itertools.count(), "transfers:post", "transfers:correct", "webhooks:write events:read"
        notes = "/transactions/paid/annotations"
        marks = {"digest": "d", "first_day": "2026-01-01", "last_day": "2026-01-01", "marks": ""}
        for operation, needs, request, status in (
                ("postTransfer", post, lambda: ("/transfers", pay(id=self.new())), 201),
                ("postTransfer", post, lambda: ("/transfers", pay(amount=TOO_MUCH)), 422),
                ("postTransfer", post, lambda: ("/transfers", pay(id="paid")), 409),
                ("postTransfer", post + " accounts:read", lambda: ("/transfers?dry_run=true", pay()), 200),
                ("postTransfers", post, lambda: ("/transfers/batch", {"transfers": [pay(), pay(amount=TOO_MUCH), pay(id="paid")]}), 200),
                ("tryTransfers", post + " accounts:read|transfers:write", lambda: ("/trials/batch", {"transfers": [pay(amount=TOO_MUCH)]}), 200),
                ("postTransaction", post, lambda: ("/transactions", {"id": self.new(), "transfers": [pay(), pay()]}), 201),
                ("postTransaction", post, lambda: ("/transactions", {"transfers": [pay(), pay(amount=TOO_MUCH)]}), 422),
                ("postHold", post, lambda: (f"/transfers/{self.payment(pending=True)}/post", {}), 201),
                ("voidHold", post, lambda: (f"/transfers/{self.payment(pending=True)}/void", {}), 201),
                ("postTransfer", post + " transfers:force", lambda: ("/transfers", pay(force=True)), 201),
                ("adjustHold", post, lambda: (f"/transfers/{self.payment(pending=True)}/adjust", {"id": self.new(), "amount": "6"}), 201),
                ("resolveHolds", post, lambda: ("/holds/batch", {"holds": [{"id": self.new(), "capture": self.payment(pending=True)}]}), 200),
                ("postHeldTransaction", post, lambda: (f"/transactions/{self.payment(pending=True)}/post", {}), 201),
                ("voidTransaction", post, lambda: (f"/transactions/{self.payment(pending=True)}/void", {}), 201),
                ("adjustTransaction", post, lambda: (f"/transactions/{self.payment(pending=True)}/adjust", {"id": self.new(), "amount": "6"}), 201),
                *(("cancelTransfer", post + "|" + correct, lambda one=one: (f"/transfers/{one or self.new()}/cancel", {}), 200)
                  for one in (None, "paid", "too-much", "too-much-abroad")),
                *(("cancelTransaction", post + "|" + correct, lambda one=one: (f"/transactions/{one or self.new()}/cancel", {}), 200)
                  for one in (None, "mixed", "too-much")),
                ("keepImport", post, lambda: ("/imports", {"file": "f", "mapping": ""}), 200),
                ("previewImport", "transfers:read", lambda: ("/imports/preview", "Date,Amount\n2026-01-01,1.00"), 200),
                ("keepImportMark", post, lambda: ("/import-marks/alice", marks), 200),
                ("reverseTransfer", correct, lambda: (f"/transfers/{self.payment()}/reverse", {}), 201),
                ("reverseTransfer", correct, drained, 422),
                ("reverseTransfer", correct, lambda: (f"/transfers/{self.payment(debit_account='bank', amount=LARGE)}/reverse", {}), 409),
                ("reverseTransaction", correct, lambda: (f"/transactions/{self.payment()}/reverse", {"id": self.new()}), 201),
                ("openAccount", "accounts:open", lambda: ("/accounts", opening()), 201),
                ("openAccount", "accounts:open", lambda: ("/accounts", {"id": "alice", "asset": "USD/2"}), 409),
                ("openAccounts", "accounts:open", lambda: ("/accounts/batch", {"accounts": [opening(), {"id": "alice", "asset": "USD/2"}]}), 200),
                ("changeAccount", "accounts:correct", lambda: ("/accounts/alice", {"overdraft": str(next(self.numbers))}), 200),
                ("changeAccount", "accounts:correct", lambda: ("/accounts/alice", {"status": "closed"}), 422),
                ("changeAnnotations", "transfers:annotate", lambda: (notes, {"annotations": {"n": self.new(), "m": "mark-transfer"}}), 200),
                ("changeAnnotations", "transfers:annotate transfers:read", lambda: (notes + "?dry_run=true", {"annotations": None}), 200),
                ("changeLedger", "ledgers:write", lambda: ("", {"search": {"reference": True, "refused": True}}), 200),
                ("setChart", "ledgers:write", lambda: ("/chart", self.chart), 200),
                ("setChart", "ledgers:write accounts:read", lambda: ("/chart?dry_run=true", self.chart), 200),
                ("runLedgerAudit", "audit:run", lambda: ("/audit/reports", {}), 202),
                ("reconcileLedgerFile", "audit:run", lambda: ("/audit/statements?account=" + self.account(), "Date,Amount\n2026-01-01,1"), 202),
                ("reconcileAgain", "audit:run", lambda: (f"/accounts/{self.reconciled_account()}/reconciliation", {}), 202),
                ("setReconciliationSettings", "ledgers:write", settings, 200),
                ("decideInLedger", "audit:run", self.decisions, 200),
                ("readLedgerReconciliation", "audit:read", lambda: ("/audit/reconciliations/matched", None), 200),
                ("listAccountReconciliations", "audit:read", lambda: ("/audit/reconciliations?account=alice", None), 200),
                ("readTransferReconciliation", "audit:read", lambda: ("/transfers/paid/reconciliation?account=alice", None), 200),
                ("setFourEyes", "ledgers:write", lambda: ("/four-eyes", {"amounts": {"USD/2": LARGE}}), 200),
                ("closePeriod", "periods:close", lambda: ("/periods", day()), 201),
                ("forgetSubject", "personal:forget", subject, 200),
                ("getApproval", "approvals:write", lambda: ("/approvals/" + self.approval()["id"], None), 200),
                ("listApprovals", "approvals:write", lambda: ("/approvals", None), 200),
                ("approve", "approvals:write", lambda: decision("approve"), 200),
                ("decline", "approvals:write", lambda: decision("decline"), 200),
                ("createWebhook", hooks, lambda: ("/webhooks", self.new_webhook()), 201),
                ("changeWebhook", hooks, lambda: ("/webhooks/hook", {"status": "paused"}), 200),
                ("rotateWebhookSecret", hooks, lambda: ("/webhooks/hook/rotate", {}), 200),
                ("replayWebhook", hooks, lambda: ("/webhooks/hook/replay", {"from": time_in(-1)}), 200),
                ("endWebhook", "webhooks:write", lambda: (spare_webhook(), None), 200)):
            yield Row(operation, needs, "main", lambda request=request: (MAIN + (made := request())[0], made[1]), status)
        yield Row("emptySandbox", "ledgers:write", "sandbox-1", lambda: ("/v1/ledgers/sandbox-1/empty", {}))
        yield Row("readLedgerStatus", "cluster:read", "main*", lambda: (MAIN + "/status", None))
        yield Row("setLedgerStatus", "cluster:write", "main*", lambda: (MAIN + "/status", {"status": "active"}))
        yield Row("deleteLedger", "cluster:write", "leaving", lambda: (self.suspended_ledger(), None))

    def suspended_ledger(self):
        path = "/v1/ledgers/" + self.do("POST", "/v1/ledgers", {"id": "leaving-" + self.new()})["id"]
        self.do("PUT", path + "/status", {"status": "suspended"})
        until(lambda: self.do("GET", path + "/status")["status"] == "suspended", 120, "the suspension is confirmed")
        return path

    def rows_of_marketplace(self, name):
        """Settlements, shares and refund options, in a ledger that `fill_marketplace` has filled."""
        ledger = "/v1/ledgers/" + name

        def next_payout():
            self.payment(ledger, debit_account="cards", credit_account="seller", amount="1000", reference="funds")
            return settlement("seller", time_in(0), id=self.new(), pending=True)

        def payout():
            return self.do("POST", ledger + "/transfers", next_payout())["id"]

        def order():
            return self.do("POST", ledger + "/transactions", {"id": self.new(), "pending": True, "transfers": RIDE})["id"]

        def captured(hold):
            self.do("POST", f"{ledger}/transactions/{hold}/post", {})
            return hold

        def follow_up(target, verb, **fields):
            return f"/transactions/{target}/{verb}", {"id": self.new(), **fields}
        post, correct, cut_offs = "transfers:post", "transfers:correct", self.cut_offs[ledger]
        late_cut_off = cut_offs[len(cut_offs) * 3 // 4]  # many unsettled lines come before it, and many after it
        fee = {"credit_account": "cards", "fixed": "1"}
        reads = [("listPostings", f"/accounts/{query}") for query in (
            "seller/postings?settlement=week-1", "rarely/postings?settlement=half&limit=10", "seller/postings?limit=30",
            "seller/postings?limit=30&order=newest_first")]
        reads += [("readBalanceSheet", "/reports/balance-sheet?in=EUR/2&rate=USD/2:0.9"),
                  ("readIncomeStatement", "/reports/income-statement?in=EUR/2&rate=USD/2:0.9")]
        for operation, needs, request, status in (
                *((operation, "accounts:read", lambda path=path: (path, None), 200) for operation, path in reads),
                ("postTransfer", post, lambda: ("/transfers", next_payout()), 201),
                ("postTransfer", post, lambda: ("/transfers", settlement("seller", cut_offs[1], id="week-1")), 200),
                ("postTransfer", post, lambda: ("/transfers", settlement("seller", cut_offs[1])), 422),
                ("postTransfer", post + " accounts:read", lambda: ("/transfers?dry_run=true", settlement("rarely", late_cut_off, fee=fee)), 200),
                ("postTransfers", post, lambda: ("/transfers/batch", {"transfers": [next_payout()]}), 200),
                ("postHeldTransaction", post, lambda: follow_up(payout(), "post"), 201),
                ("voidTransaction", post, lambda: follow_up(payout(), "void"), 201),
                ("reverseTransaction", correct, lambda: follow_up(captured(payout()), "reverse"), 201),
                ("postTransaction", post, lambda: ("/transactions", {"id": self.new(), "pending": True, "transfers": RIDE}), 201),
                ("postHeldTransaction", post, lambda: follow_up(order(), "post", transfers={"fare": "80", "tip": "5"}, over_capture=True), 201),
                ("adjustTransaction", post, lambda: follow_up(order(), "adjust", amount="120"), 201),
                ("reverseTransaction", correct, lambda: follow_up(captured(order()), "reverse", amount="45", keep=["booking"]), 201),
                ("reverseTransaction", correct, lambda: follow_up(captured(order()), "reverse", paid_by={"driver": "goodwill"}), 201),
                ("reverseTransaction", correct + " transfers:force",
                 lambda: follow_up(captured(order()), "reverse", amount="110", force=True, over_refund=True), 201)):
            yield Row(operation, needs, name, lambda request=request: (ledger + (made := request())[0], made[1]), status)

    def rows_of_all_ledgers(self):
        for operation, path in (("live", "/livez"), ("ready", "/readyz"), ("frontPage", "/"), ("contract", "/openapi.json"), ("reference", "/docs")):
            yield Row(operation, "nobody", None, lambda path=path: (path, None))
        yield Row("consoleAsset", "nobody", None, lambda: ("/assets/none.js", None), 404)
        for operation, needs, path in (
                ("listDoors", "", "/v1/doors"), ("readSelf", "", "/v1/access/self"), ("listLedgers", "ledgers:read", "/v1/ledgers"),
                ("listKeys", "access:write", "/v1/access/keys?limit=1000")):
            yield Row(operation, needs, None, lambda path=path: (path, None))
        report = self.do("GET", "/v1/audit/reports")["data"][0]["id"]
        for needs, paths in {
            "audit:read": {"readAuditStatus": "audit/status", "listAuditReports": "audit/reports", "readAuditReport": "audit/reports/" + report,
                           "readJournalEnds": "audit/journal",
                           "readAuditJournal": "audit/journal/0", "readAuditAccounts": "audit/accounts/0", "readTreeHeads": "audit/tree-heads",
                           "readTreeConsistency": "audit/tree-heads/consistency?shard=0&from=1", "listInDoubt": "audit/in-doubt",
                           "listReconciliations": "audit/reconciliations", "readReconciliation": "audit/reconciliations/matched",
                           "readArchiveSegments": "audit/archive/0", "listAccessJournal": "access/journal",
                           "readAuditClassSums": "audit/class-sums/0?ledger=wide", "readAuditIndexes": "audit/indexes/0"},
            "cluster:read": {"readCluster": "cluster", "listNodes": "cluster/nodes", "listSettings": "cluster/settings",
                             "listChanges": "cluster/changes", "listDrills": "drills", "listBackups": "backups", "readNodeStatus": "cluster/status",
                             "planRebalance": "cluster/rebalance"},
            "metrics:read": {"listAlerts": "alerts", "listFigures": "figures"},
            "ledgers:read": {"listMappings": "mappings"},
            "access:write": {"listRefusedTokens": "access/refused-tokens"},
        }.items():
            yield from (Row(operation, needs, "*", lambda path=path: ("/v1/" + path, None)) for operation, path in paths.items())
        yield Row("metrics", "metrics:read", "*", lambda: ("/metrics", None))

        def undo():
            self.do("PUT", "/v1/cluster/settings/request.timeout_ms", self.setting())
            return f"cluster/changes/{max(change['version'] for change in self.do('GET', '/v1/cluster/changes')['data'])}/undo", {}

        def decisions():
            path, body = self.decisions()
            return path[1:], body
        level, write = self.do("GET", "/v1/cluster")["level"], "cluster:write"
        for operation, needs, request, status in (
                ("reconcile", "audit:run", lambda: ("audit/reconciliations", self.reconciliation()), 202),
                ("reconcileFile", "audit:run", lambda: ("audit/statements?account=" + self.account(), "Date,Amount\n2026-01-01,1.00"), 202),
                ("decide", "audit:run", decisions, 200),
                ("runAudit", "audit:run", lambda: ("audit/reports", {}), 202),
                ("runFullAudit", "audit:run", lambda: ("audit/full-reports", {}), 202),
                ("probeAuditIndex", "audit:read", lambda: ("audit/indexes/0", "\x04" + "\0" * 23), 200),
                ("rebuildIndex", write, lambda: ("cluster/shards/0/reindex", {"index": "sums", "data_centre": "dc1", "ledger": "wide"}), 200),
                ("putBackup", "audit:run", lambda: ("backups/b", {"age_seconds": 1}), 200),
                ("keepMapping", "ledgers:write", lambda: ("mappings", {"name": "ours", "text": "date = {d}\namount = {a}\n"}), 200),
                ("refuseTokens", "access:write", lambda: ("access/refused-tokens", {"issuer": "all", "claim": "jti", "value": self.new()}), 200),
                ("putSetting", write, lambda: ("cluster/settings/request.timeout_ms", self.setting()), 200),
                ("undoChange", write, undo, 200),
                ("postDrill", write, lambda: ("drills", {"passed": True, "summary": "mark-cluster"}), 200),
                ("putClusterLevel", write, lambda: ("cluster/level", {"level": level}), 200),
                ("putShard", write, lambda: ("cluster/shards/0", {"pin": "dc1"}), 200),
                ("startRebalance", write, lambda: ("cluster/rebalance", {"moves": [{"shard": 0, "to": "dc1"}]}), 200),
                ("putNode", write, lambda: ("cluster/nodes/dc1", {"state": "active"}), 200),
                ("trustDisk", write, lambda: ("cluster/nodes/dc1/trust-disk", {}), 200),
                ("acceptClock", write, lambda: ("cluster/nodes/dc1/accept-clock", {}), 200),
                ("repairArchiveSegment", write, lambda: ("cluster/archive/0", {"last_entry": 1}), 409),  # it has no archive
                ("replaceNode", write, lambda: ("cluster/nodes/dc1/replace", {"if_version": 999999}), 412)):  # it is the only node
            yield Row(operation, needs, "*", lambda request=request: ("/v1/" + (made := request())[0], made[1]), status)

    def rows_of_own_ledgers(self, caller):
        """What is made is for the caller's ledgers. A short token makes neither keys nor tokens."""
        ledgers = LEDGERS[caller.standing]
        made = 403 if caller.kind == "short" else None
        yield Row("makeShortToken", "", None, lambda: ("/v1/access/tokens", {}), made or 201)
        yield Row("createLedger", "ledgers:write", None, lambda: ("/v1/ledgers", {"id": "shop-" + self.new()}),
                  201 if caller.covers("shop-") else 403)
        own = {"ledgers": ledgers, "scopes": ["doors:read"]}
        mine = self.key(person="p", **own) if "access:write" in caller.scopes else "somebody"
        yield Row("makeKey", "access:write", None, lambda: ("/v1/access/keys", self.new_key() | own), made or 201)
        yield Row("readKey", "access:write", None, lambda: ("/v1/access/keys/somebody", None), 200 if caller.covers("*") else 404)
        yield Row("rotateKey", "access:write", None, lambda: (f"/v1/access/keys/{mine}/rotate", {"sha256": sha256(self.new())}), made or 200)
        yield Row("revokeKey", "access:write", None, lambda: ("/v1/access/keys/" + mine, None))
