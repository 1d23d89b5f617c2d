#!/usr/bin/env python3
"""What the SDKs for TypeScript, Python, Go and Java have beyond retries, which clients_test.py checks, and how they are installed."""
import base64
import glob
import graphlib
import hashlib
import hmac
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import textwrap
import time
import unittest

from client_programs import CLIENTS, FOLDER, GO_SETTINGS, JAVA, PACKAGE, PYTHON, TSC, copy_sdk, drivers, install, new_venv, run
from cluster import KEY, ROOT, Cluster, until
from manual_pages import code_of
from marketplace_tutorial import create_accounts

HUGE = 2**126 + 1
SECRET = "whsec_" + base64.b64encode(bytes(range(32))).decode()
SCOPES = {"cards": ["payer", "reader", "accounts:correct", "transfers:force", "transfers:advice"], "till": ["payer"]}
GUIDES = pathlib.Path(ROOT, "docs/guides")


def settings(cluster):
    return {"PAXLEDGER_ENDPOINTS": ",".join(f"https://127.0.0.1:{port}" for port in cluster.https.values()), "PAXLEDGER_CA": cluster.ca,
            "PAXLEDGER_API_KEY": KEY}


def started(test, **options):
    cluster = test.enterContext(Cluster(shards=2, **options))
    cluster.start()
    cluster.wait_ready()
    return cluster


class Features(unittest.TestCase):
    def setUp(self):
        self.drivers = {language: driver for language, driver in drivers().items() if language != "C++"}
        keys = [{"name": name, "sha256": hashlib.sha256(name.encode()).hexdigest(), "scopes": scopes} for name, scopes in SCOPES.items()]
        self.cluster = started(self, extra_config={"webhooks": {"loopback_for_tests": True}, "api_keys": keys})

    def drive(self, language, *words, given="", key=KEY):
        # With one endpoint, a slow start causes no hedge, after which a rejected item is rightly unknown. hedging_test.py checks that.
        own = {"PAXLEDGER_ENDPOINTS": f"https://127.0.0.1:{self.cluster.https['dc1']}", "PAXLEDGER_API_KEY": key}
        done = subprocess.run([*self.drivers[language], *words], input=given, env=os.environ | settings(self.cluster) | own,
                              capture_output=True, encoding="utf-8", timeout=120, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.splitlines()

    def post(self, path, body, method="POST"):
        status, answer = self.cluster.call("dc1", method, path if path.startswith("/v1") else "/v1/ledgers/main" + path, body)
        self.assertIn(status, (200, 201, 202), answer)
        return answer

    def pay(self, transfer, **fields):
        return self.post("/transfers", {"id": transfer, "debit_account": "shop:0", "credit_account": "shop:1", "amount": "1", **fields})

    def test_amounts_nulls_pages_events_and_exports(self):
        shops = [f"shop:{n}" for n in range(5)]
        for account in (*shops, "other"):
            self.cluster.open_account(account)
        self.pay("one", reference="Zoë")
        self.pay("two")
        cursors, exported = {}, self.cluster.call("dc1", "GET", "/v1/ledgers/main/export?format=csv")[1]
        for language in self.drivers:
            with self.subTest(language):
                self.assertEqual(self.drive(language, "accounts", "shop:"), shops)
                *seen, cursors[language] = self.drive(language, "events", "2")
                self.assertEqual(seen, ["one", "two"])
                self.assertEqual(self.drive(language, "export"), exported.splitlines())
        self.pay("three")
        for language in self.drivers:
            with self.subTest(language):
                self.assertEqual(self.drive(language, "events", "1", cursors[language])[:-1], ["three"])
        for language in self.drivers:
            with self.subTest(language):
                self.cluster.open_account(language)
                self.cluster.open_account(f"{language}-source")
                self.assertEqual([line.lower() for line in self.drive(language, "values", language, str(HUGE))],
                                 ["true", "true", f"{HUGE + 1} false 7 true", f"{HUGE + 1} true 7 true", str(HUGE - 1), "5", "5", "true"])

    def test_shares_late_chargebacks_annotations_and_rates(self):
        """The marketplace tutorial covers settlements, `keep`, `paid_by` and totals by code in each language."""
        self.drivers = drivers()
        for account in ("bank", "shop", "fees"):
            self.cluster.open_account(account)
        self.post("/chart", {"classes": [{"match": "fees", "type": "revenue"}]}, "PUT")
        until(lambda: self.cluster.call("dc1", "GET", "/v1/ledgers/main/reports/balance-sheet")[0] == 200, 60, "the index of reports")
        for number, language in enumerate(self.drivers):
            with self.subTest(language):
                order = f"order-{number}"
                self.cluster.open_account(order, limit="debits_must_not_exceed_credits", overdraft="100")
                self.assertEqual(self.drive(language, "order", order), ["precondition_failed", "sale 100 120", "sale 1400 1680", "fee 400 480",
                                                                        "2 case", order, "EUR/2 0.5", "receives 40", "pays 400"])

    def test_late_captures_forced_limits_and_invalid_items(self):
        sdks, self.drivers = self.drivers, drivers()
        self.cluster.open_account("shop")
        self.post("/approval-rules", {"amounts": {"USD/2": "5000"}}, "PUT")
        for number, language in enumerate(self.drivers):
            with self.subTest(language):
                card = f"card-{number}"
                self.cluster.open_account(card, limit="debits_must_not_exceed_credits", overdraft="2000")
                self.pay(f"{card}-hold", debit_account=card, credit_account="shop", amount="1500", pending=True)
                self.post(f"/transfers/{card}-hold/void", {})
                self.assertEqual([line.lower() for line in self.drive(language, "advice", card, key="cards")],
                                 ["posted true cards", "1500 0", "posted invalid approval_needed"])
        self.pay("court", debit_account="card-0", credit_account="shop", pending=True, advice=True)
        for language in sdks:
            with self.subTest(language):
                self.assertEqual(self.drive(language, "void", "court", key="till"), ["invalid forbidden"])

    def test_reconciliation_settings_and_the_state_of_an_account(self):
        self.cluster.open_account("fees")
        for language in self.drivers:
            with self.subTest(language):
                self.cluster.open_account(language)
                self.assertEqual(self.drive(language, "reconcile", language), ["1 charges 500", "300 fees", "true 2021-03-02 1"])

    def test_python_is_strict_about_values_and_takes_back_what_it_read(self):
        self.cluster.open_account("a", limit="debits_must_not_exceed_credits", overdraft="50", spending={"day": "9"})
        script = """
            import datetime, paxledger
            ledger = paxledger.Client.from_env().ledger()
            payment = {"debit_account": "a", "credit_account": "b", "amount": 1}
            for call in (lambda: ledger.change_account("a", overdraft=None), lambda: ledger.post_transfer(**payment | {"amount": 10.5}),
                         lambda: ledger.post_transfer(**payment, effective_at=datetime.datetime.now()),
                         lambda: ledger.post_transfer(**payment, effective_date=datetime.datetime.now())):
                try:
                    call()
                except Exception as error:
                    print(type(error).__name__)
            print(ledger.change_account("a", spending=ledger.read_account("a").spending).spending.day)
            ledger.set_chart(classes=[{"match": "a", "type": "asset", "open_on_first_credit": {"asset": "USD/2"}}])
            print(len(ledger.set_chart(classes=[*ledger.read_chart().classes, {"match": "b", "type": "equity"}]).classes))
            token = paxledger.Client.from_env().create_token()
            print(token.access_token in repr(token))"""
        self.assertEqual(run(ROOT, PYTHON, "-c", textwrap.dedent(script), **settings(self.cluster)).split(),
                         ["RejectedError", "TypeError", "ValueError", "TypeError", "9", "2", "False"])

    def test_only_a_fresh_and_signed_webhook_is_accepted(self):
        body = '{"ledger":"main","webhook":"w","skipped":[],"data":[{"id":"e","transaction":{"id":"t","transfers":[{"amount":"%d"}]}}]}' % HUGE

        def signed(timestamp, text=body, secret=SECRET):
            mac = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), f"m1.{timestamp}.{text}".encode(), hashlib.sha256)
            return "v1," + base64.b64encode(mac).decode()

        now, other = int(time.time()), "whsec_" + base64.b64encode(bytes(32)).decode()
        cases = [(now, f"{signed(now, secret=other)} {signed(now)}", str(HUGE)), (now, signed(now, body + " "), "invalid"),
                 (now - 900, signed(now - 900), "invalid"), (now + 900, signed(now + 900), "invalid"), (now, "", "invalid")]
        for language in self.drivers:
            for timestamp, signature, expected in cases:
                with self.subTest(language, age=now - timestamp, signature=signature):
                    self.assertEqual(self.drive(language, "webhook", SECRET, "m1", str(timestamp), signature, body), [expected])

    def test_every_read_returns_its_generated_type(self):
        self.cluster.open_account("shop:0", subject="s1", personal={"name": "Ann"})
        self.cluster.open_account("shop:1", spending={"day": "100"})
        self.post("/chart", {"classes": [{"match": "shop:*", "type": "liability", "clears_within_hours": 0}]}, "PUT")
        self.pay("one", effective_date="2020-01-05", subject="s1", personal={"name": "Ann"})
        self.pay("hold", pending=True, timeout_seconds=600)
        self.post("/periods", {"through": "2020-01-31"})
        self.post("/webhooks", {"id": "w1", "url": f"https://127.0.0.1:{self.cluster.https['dc1']}/", "types": ["plan"]})  # none is ever sent
        self.post("/v1/access/keys", {"name": "k1", "scopes": ["reader"], "sha256": "ab" * 32})
        report = self.post("/v1/audit/reports", {})["id"]
        for path in ("periods/2020-01-31/report", "reports/balance-sheet", "uncleared-accounts"):
            until(lambda path=path: self.cluster.call("dc1", "GET", f"/v1/ledgers/main/{path}")[0] == 200, 60, path)
        ids = {"account_id": "shop:0", "transfer_id": "one", "transaction_id": "one", "period_id": "2020-01-31", "subject_id": "s1", "shard": "0",
               "webhook_id": "w1", "key_id": "k1", "report_id": report, "ledger": "main"}
        page = pathlib.Path(ROOT, "docs/reference/sdk-methods.md").read_text(encoding="utf-8")
        reads = []
        for scope, section in zip(("ledger", "client"), page.split("\n## ")[1:]):
            for path, *names in re.findall(r"^\| `GET ?(\S*)`[ *]*\| `(\w+)` \| `(\w+)` \| `(\w+)` \|$", section, re.M):
                if names[0] not in ("export", "read_audit_class_sums", "read_tree_consistency", "list_account_reconciliations",
                                    "read_transfer_reconciliation"):  # these need a query
                    arguments = [ids.get(name, "none") for name in re.findall(r"\{(\w+)\}", path)]
                    target = "/v1/ledgers/main" * (scope == "ledger") + re.sub(r"\{\w+\}", "{}", path).format(*arguments)
                    is_binary = names[0] in ("read_audit_journal", "read_audit_accounts", "read_audit_indexes")
                    status, answer = (200, None) if is_binary else self.cluster.call("dc1", "GET", target)
                    reads.append((scope, names, arguments, "ok" if status == 200 else answer["code"]))
        self.assertGreater([read[-1] for read in reads].count("ok"), 50)
        for language in self.drivers:
            column = {"Python": 0, "asyncio": 0, "Go": 2}.get(language, 1)
            lines = [" ".join([scope, names[column], *arguments]) for scope, names, arguments, _ in reads]
            with self.subTest(language):
                self.assertEqual(list(zip(lines, self.drive(language, "read", given="\n".join(lines) + "\n"), strict=True)),
                                 [(line, read[-1]) for line, read in zip(lines, reads)])


class NpmPackage(unittest.TestCase):
    def test_it_passes_publint_and_arethetypeswrong(self):
        install()
        (package,) = glob.glob(f"{FOLDER}/typescript/*.tgz")
        run(PACKAGE, "node_modules/.bin/publint", "run", "--strict", package)
        run(PACKAGE, "node_modules/.bin/attw", "--no-definitely-typed", package)

    def test_import_and_require_get_the_same_classes(self):
        install()
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(dir=f"{FOLDER}/typescript")))
        (folder / "library.cts").write_text('import paxledger = require("paxledger");\nexport = paxledger;\n')
        (folder / "main.mts").write_text("""import * as imported from "paxledger";
            import required from "./library.cjs";
            const client: imported.Client = new required.Client({ endpoints: ["https://127.0.0.1:1"] });
            console.log(client instanceof imported.Client, Object.keys(imported).join() === Object.keys(required).sort().join());""")
        run(folder, *TSC, "--module", "node16", "main.mts")
        # Newer versions of Node can require an ES module, which would hide a second copy.
        as_node_18 = [flag for flag in ["--no-experimental-require-module"] if flag in run(folder, "node", "--help")]
        self.assertEqual(run(folder, "node", *as_node_18, "main.mjs"), "true true\n")
        as_bundler = ["--conditions=module", "--input-type=module", "--eval", 'console.log(typeof (await import("paxledger")).Client)']
        self.assertEqual(run(folder, "node", *as_bundler), "function\n")

    def test_its_source_has_no_import_cycle(self):
        """Imports of types count too."""
        imports = {path.stem: re.findall(r'"\./(\w+)\.js"', path.read_text(encoding="utf-8")) for path in pathlib.Path(PACKAGE, "src").glob("*.ts")}
        self.assertIn("calls", imports["client"])
        graphlib.TopologicalSorter(imports).prepare()  # raises an error that names the cycle


def blocks(page, language):
    return code_of(page.read_text(encoding="utf-8"), language)


class Guides(unittest.TestCase):
    def output_of(self, *words):
        """On a new cluster, after the marketplace tutorial's first step."""
        with Cluster(names=("dc1",), shards=2) as cluster:
            cluster.start()
            cluster.wait_ready()
            create_accounts(cluster.folder, settings(cluster))
            return run(cluster.folder, *words, **settings(cluster)).splitlines()

    def test_the_typescript_of_the_manual_has_no_type_errors(self):
        """manual_test.py runs it."""
        install()
        pages = [page for page in (pathlib.Path(ROOT, "README.md"), *sorted(GUIDES.glob("*.md"))) if blocks(page, "ts")[0]]
        self.assertLessEqual({"README.md", "wallet.md", "marketplace.md", "card-payments.md"}, {page.name for page in pages})
        # Below the project that has the package installed.
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(dir=f"{FOLDER}/typescript")))
        for page in pages:
            (folder / f"{page.stem}.ts").write_text(blocks(page, "ts")[0], encoding="utf-8")
        run(folder, *TSC, "--noEmit", *map(str, folder.glob("*.ts")))

    def test_go_and_java_run_the_marketplace_tutorial(self):
        install()
        expected = blocks(GUIDES / "marketplace.md", "python")[1]
        self.assertEqual(expected[-1], "131")
        self.assertEqual(self.output_of(f"{FOLDER}/go/marketplace"), expected)
        self.assertEqual(self.output_of(*JAVA, "Marketplace"), expected)

    def test_python_and_go_install_from_a_git_url(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        repository, project = os.path.join(folder, "paxledger.git"), os.path.join(folder, "project")
        os.mkdir(project)
        for language in ("python", "go"):
            copy_sdk(language, repository)
        for words in (["init", "--initial-branch=main"], ["add", "."], ["commit", "--message=SDKs"]):
            run(repository, "git", "-c", "user.name=test", "-c", "user.email=test@example.com", *words)
        code, expected = blocks(GUIDES / "marketplace.md", "python")

        run(project, *new_venv(project), f"git+file://{repository}#subdirectory=clients/python")
        self.assertEqual(self.output_of(f"{project}/venv/bin/python", "-c", code), expected)

        go = GO_SETTINGS | {"GOPROXY": "direct", "GOPRIVATE": "git.example", "GOMODCACHE": f"{folder}/modules", "GIT_ALLOW_PROTOCOL": "file:https",
                            "GOFLAGS": "-buildvcs=false -modcacherw", "GIT_CONFIG_COUNT": "1", "GIT_CONFIG_VALUE_0": "https://git.example/paxledger",
                            "GIT_CONFIG_KEY_0": f"url.file://{repository}.insteadOf"}
        shutil.copy(f"{CLIENTS}/go/examples/marketplace/main.go", project)
        for words in (["mod", "init", "project"], ["mod", "edit", "-replace=paxledger=git.example/paxledger.git/clients/go@main"], ["mod", "tidy"],
                      ["build", "-o", "marketplace", "."]):
            run(project, "go", *words, **go)
        self.assertEqual(self.output_of(f"{project}/marketplace"), expected)


if __name__ == "__main__":
    unittest.main()
