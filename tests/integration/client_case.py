"""A cluster, and the ways in which tests call it with each SDK and ledgerctl."""
import os
import subprocess
import unittest

from client_programs import drivers, examples
from cluster import KEY, Cluster, program


class ClientCase(unittest.TestCase):
    def start(self, names=("dc1",), **options):
        self.examples, self.drivers = examples(), drivers()
        self.sdks = {language: driver for language, driver in self.drivers.items() if language != "C++"}
        self.cluster = self.enterContext(Cluster(names=names, shards=2, **options))
        for name in names:
            https = self.cluster.config(name)["https"] | self.cluster.extra_config.get("https", {})
            self.cluster.write_config(name, https=https | {"advertise": https["listen"]} if len(names) == 1 else https)
        self.cluster.start()
        self.cluster.wait_ready()
        self.node = f"https://127.0.0.1:{self.cluster.https['dc1']}"
        self.environment = os.environ | {"PAXLEDGER_ENDPOINTS": self.node, "PAXLEDGER_CA": self.cluster.ca, "PAXLEDGER_API_KEY": KEY}
        for account in ("bank", "shop"):
            self.cluster.open_account(account)

    def attempt(self, *words, given="", **settings):
        """`settings` are PAXLEDGER_ variables."""
        variables = {f"PAXLEDGER_{name.upper()}": str(value) for name, value in settings.items()}
        return subprocess.run(words, input=given, env=self.environment | variables, capture_output=True, encoding="utf-8", timeout=300, check=False)

    def output(self, *words, **options):
        done = self.attempt(*words, **options)
        self.assertEqual(done.returncode, 0, done.stdout[-2000:] + done.stderr[-2000:])
        return done.stdout

    def pay_with_each(self, count=1, **settings):
        """Returns the number of payments."""
        for language, example in self.examples.items():
            with self.subTest(language):
                done = self.attempt(*example, given="bank shop 1\n" * count, **settings)
                self.assertEqual(done.stdout.split()[1::2], ["posted"] * count, done.stderr)
        self.output(program("ledgerctl"), "transfer", "create", "--debit=bank", "--credit=shop", "--amount=0.01", **settings)
        return count * len(self.examples) + 1
