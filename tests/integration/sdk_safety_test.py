#!/usr/bin/env python3
"""The part of the conformance suite about the caller's side: forks, mistaken arguments, secrets, key files and jobs."""
import concurrent.futures
import glob
import pathlib
import tarfile
import textwrap
import time
import unittest
import urllib.request
import zipfile

from client_case import ClientCase
from client_programs import CLIENTS, FOLDER, PYTHON
from cluster import KEY, ROOT, free_ports, program
from lossy_proxy import Forwarding, LossyProxy
from proxy_servers import nginx, serving

SHOP = """
import multiprocessing, paxledger
ledger = paxledger.Client.from_env(strict=True).ledger()
ledger.read_account("bank")
together = multiprocessing.Barrier(4)

def application(request, respond):
    together.wait(120)
    paid = ledger.post_transfer(id=request["PATH_INFO"][1:], debit_account="bank", credit_account="shop", amount=1)
    respond("200 OK", [])
    return [paid.id.encode()]
"""

# For each kind of client, it pays twice while it handles another service's certificate error. It prints the outcomes, and the number of attempts.
IN_AN_EXCEPT_BLOCK = """
import asyncio, ssl, paxledger

async def pay(ledger, name):
    try:
        raise ssl.SSLCertVerificationError("the card processor's certificate has expired")
    except OSError:
        try:
            paying = ledger.post_transfer(id=name, debit_account="bank", credit_account="shop", amount=1)
            return (await paying if asyncio.iscoroutine(paying) else paying).status
        except paxledger.PaxLedgerError as error:
            return type(error).__name__

async def pay_twice(kind, combine):
    attempts = []
    client = kind.from_env(combine=combine, timeout=1, token=lambda: attempts.append(1) or "key")
    outcomes = await asyncio.gather(*(pay(client.ledger(), name) for name in "ab"))
    print(*set(outcomes), "retried" if len(attempts) > 3 else "once")

for kind, combine in ((paxledger.Client, False), (paxledger.AsyncClient, False), (paxledger.AsyncClient, True)):
    try:
        raise ssl.SSLCertVerificationError("the bank's certificate has expired")
    except OSError:  # a combined request is sent by a task of its own, which sees only this exception
        asyncio.run(pay_twice(kind, combine))
"""


class HangingUp(Forwarding):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.close_connection = True


class ReadingLate(Forwarding):
    """Holds up a large upload for 2.5 s, and never responds."""

    def do_POST(self):
        time.sleep(2.5)
        self.rfile.read()


class Safety(ClientCase):
    def setUp(self):
        self.start()

    def python(self, script, **settings):
        return self.attempt(PYTHON, "-c", textwrap.dedent(script), **settings)

    def proxy(self, handler):
        proxy = self.enterContext(LossyProxy(self.cluster, "dc1"))
        proxy.RequestHandlerClass = handler
        return f"https://127.0.0.1:{proxy.server_port}"

    def test_python_ignores_the_exception_that_its_caller_handles(self):
        for settings, expected in (({"endpoints": self.proxy(HangingUp)}, "OutcomeUnknownError retried"),
                                   ({"endpoints": f"https://127.0.0.1:{free_ports(1)[0]}"}, "NotDoneError retried"),
                                   ({"ca": ""}, "NotDoneError once")):  # the certificate error is our own
            with self.subTest(expected):
                done = self.python(IN_AN_EXCEPT_BLOCK, **settings)
                self.assertEqual(done.stdout.splitlines(), [expected] * 3, done.stderr)

    def test_python_ends_a_slow_upload_at_the_timeout(self):
        done = self.python("""
            import asyncio, time, paxledger
            for kind, wait in ((paxledger.Client, print), (paxledger.AsyncClient, asyncio.run)):
                ledger, began = kind.from_env(timeout=2).ledger(), time.monotonic()
                try:
                    wait(ledger.preview_import(bytes(20 << 20)))
                except paxledger.NotDoneError:
                    print(time.monotonic() - began < 5)""", endpoints=self.proxy(ReadingLate))
        self.assertEqual(done.stdout.split(), ["True", "True"], done.stderr)

    def test_forked_processes_have_their_own_connections(self):
        port, folder = self.enterContext(nginx(self.cluster, f"location /at/ {{ proxy_pass {self.node}/; }}", log="$request_method $connection"))

        def config(listen, home):
            (home / "shop.py").write_text(SHOP)
            return f"bind = '127.0.0.1:{listen}'\nwsgi_app = 'shop'\nworkers = 4\npreload_app = True\ntimeout = 150\n"
        environment = self.environment | {"PYTHONPATH": glob.glob(f"{FOLDER}/python/*.whl")[0], "PAXLEDGER_ENDPOINTS": f"https://127.0.0.1:{port}/at"}
        orders, direct = [f"order-{number}" for number in range(160)], urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with serving(["gunicorn", "--config"], config, env=environment) as (shop, _), concurrent.futures.ThreadPoolExecutor(4) as pool:
            self.assertEqual(list(pool.map(lambda order: direct.open(f"http://127.0.0.1:{shop}/{order}").read().decode(), orders)), orders)
        first, *later = (folder / "access.log").read_text().splitlines()
        self.assertNotIn(first.replace("GET", "POST"), later)
        self.output(*self.drivers["C++"], "fork", "shop")
        self.assertEqual(self.cluster.balance("dc1", "shop"), 160 + 101)

    def test_a_mistake_sends_nothing(self):
        port, folder = self.enterContext(nginx(self.cluster, f"location / {{ proxy_pass {self.node}; }}"))
        for language, driver in self.sdks.items():
            with self.subTest(language):
                self.assertEqual(set(self.output(*driver, "mistakes", endpoints=f"https://127.0.0.1:{port}").splitlines()), {"stopped"})
        without_value = "transfer create --debit bank --credit shop --amount 1 --reference --dry-run".split()
        self.assertEqual(self.attempt(program("ledgerctl"), *without_value, endpoints=f"https://127.0.0.1:{port}").returncode, 2)
        self.assertEqual((folder / "access.log").read_text(), "")

    def test_a_missing_amount_still_refunds_everything_and_warns(self):
        python = self.python("""
            import paxledger
            ledger = paxledger.Client.from_env().ledger()
            for name in "abcd":
                ledger.post_transfer(id=name, debit_account="bank", credit_account="shop", amount=900)
            print(ledger.refund_transfer("a").amount)
            print(ledger.refund_transfer("b", id=None, amount=None).amount)""")
        self.assertEqual((python.stdout.split(), python.stderr.count("Warning")), (["900", "900"], 1), python.stderr)
        self.assertIn("<string>:7: FullAmountWarning: amount is None", python.stderr)
        node = self.attempt("node", "-e", f"""
            const client = require("{FOLDER}/typescript/node_modules/paxledger/dist/cjs").Client.fromEnv(), ledger = client.ledger();
            Promise.all([ledger.refundTransfer("c"), ledger.refundTransfer("d", {{ amount: undefined }})])
              .then((refunds) => console.log(...refunds.map(({{ amount }}) => amount))).finally(() => client.close());""")
        self.assertEqual((node.stdout.split(), node.stderr.count("PaxLedgerWarning: amount is undefined")), (["900", "900"], 1), node.stderr)

    def test_python_takes_uuids_enums_and_exact_numbers(self):
        done = self.python("""
            import asyncio, copy, decimal, enum, uuid, paxledger
            class Name(str, enum.Enum):
                MAIN, SHOP, FEE = "main", "shop", "fee"
            ledger, key = paxledger.Client.from_env(strict=True, attempt_timeout=90, timeout=100).ledger(Name.MAIN), uuid.UUID(int=7)
            payment = {"debit_account": "bank", "credit_account": Name.SHOP, "amount": 1}
            ledger.post_transfer(id=key, code=Name.FEE, metadata={"key": key, "rate": decimal.Decimal("0.12345678901234567890")}, **payment)
            again = ledger.post_transfer(metadata=copy.deepcopy(ledger.read_transfer(key).metadata), **payment)
            print(ledger.name, ledger.read_account(Name.SHOP).id, [one.id for one in ledger.iter_transfers(code=Name.FEE)] == [str(key)])
            print(again.metadata["rate"], round(again.metadata["rate"] * 10, 2))
            client = paxledger.AsyncClient.from_env(discover=False)
            print(*(asyncio.run(client.create_token()).token_type for _ in range(2)))""")
        self.assertEqual(done.stdout.split(), ["main", "shop", "True", "0.12345678901234567890", "1.23", "Bearer", "Bearer"], done.stderr)

    def test_printing_shows_no_secret(self):
        token = self.cluster.call("dc1", "POST", "/v1/access/tokens", {})[1]["access_token"]
        for language, driver in self.sdks.items():
            printed = self.output(*driver, "print")
            self.assertEqual(("Client" in printed, KEY in printed, token[:6] in printed), (True, False, False), language)
        self.assertNotIn("password@", self.output(program("ledgerctl"), "--help", proxy="http://ann:password@127.0.0.1:1"))

    def test_key_files_as_editors_save_them(self):
        path = pathlib.Path(self.cluster.folder, "saved-key")
        for mark, encoding in (("\ufeff", "utf-8"), ("\ufeff", "utf-16-le"), ("\ufeff", "utf-16-be"), ("", "utf-16-le")):
            path.write_bytes(f"{mark}{KEY}\r\n".encode(encoding))
            for words in [[*driver, "accounts"] for driver in self.sdks.values()] + [[program("ledgerctl"), "account", "get"]]:
                with self.subTest(encoding, words=words):
                    self.assertIn("bank", self.output(*words, "bank", api_key="", api_key_file=path))

    def test_waiting_for_a_job(self):
        port, _ = self.enterContext(nginx(self.cluster, """default_type application/json;
            location ~ reports$ { return 202 '{"id":"j","status":"running"}'; }
            location / { return 200 '{"id":"j","status":"failed","failure":"the disk is full"}'; }"""))
        for language, driver in self.drivers.items():
            with self.subTest(language):
                self.assertEqual(self.output(*driver, "audit"), "pass\n")
                self.assertIn("the disk is full", self.attempt(*driver, "audit", endpoints=f"https://127.0.0.1:{port}").stderr)

    def test_each_package_has_the_licence(self):
        for language in ("cpp", "go", "java", "python", "typescript"):
            self.assertEqual(pathlib.Path(CLIENTS, language, "LICENSE").read_text(), pathlib.Path(ROOT, "LICENSE").read_text())
        for path in (*glob.glob(f"{FOLDER}/python/*.whl"), f"{FOLDER}/java/paxledger.jar"):
            self.assertTrue(any(name.endswith("/LICENSE") for name in self.enterContext(zipfile.ZipFile(path)).namelist()), path)
        self.assertIn("package/LICENSE", self.enterContext(tarfile.open(*glob.glob(f"{FOLDER}/typescript/*.tgz"))).getnames())


if __name__ == "__main__":
    unittest.main()
