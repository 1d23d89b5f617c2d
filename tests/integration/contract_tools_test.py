"""What other people's tools make of the contract. Too heavy for ops/test: `ops/nightly contract` installs them and runs this."""
import glob
import http.client
import json
import os
import socket
import subprocess
import tempfile
import unittest

from client_programs import JACKSON, TSC, generate, run
from cluster import KEY, ROOT, Cluster, free_ports, until

CONTRACT = os.path.join(ROOT, "api", "openapi.yaml")
JUDGES = os.path.join(ROOT, "tests", "npm", "judges")
SIMPLEST = {"debit_account": "alice", "credit_account": "bob", "amount": "1"}

JAVA = """
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import ledger.*;

class Simplest {
  public static void main(String[] arguments) throws Exception {
    NewTransfer transfer = new NewTransfer();
    transfer.setDebitAccount("alice");
    transfer.setCreditAccount("bob");
    AmountValue amount = new AmountValue();
    amount.stringValue = "1";
    transfer.setAmount(amount);
    System.out.println(new ObjectMapper().setSerializationInclusion(JsonInclude.Include.NON_NULL).writeValueAsString(transfer));
  }
}
"""
TYPESCRIPT = """
import type { NewTransfer } from "./types";
const transfer: NewTransfer = { debit_account: "alice", credit_account: "bob", amount: "1" };
console.log(JSON.stringify(transfer));
"""


def judge(name):
    return os.path.join(JUDGES, "node_modules", ".bin", name)


class ContractToolsTest(unittest.TestCase):
    def folder_with(self, name, text):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
            file.write(text)
        return folder

    def test_linters_find_nothing(self):
        run(JUDGES, judge("redocly"), "lint", "--config", "redocly.yaml", "--format", "stylish", CONTRACT,
            REDOCLY_TELEMETRY="off", REDOCLY_SUPPRESS_UPDATE_NOTICE="true")
        run(JUDGES, judge("spectral"), "lint", "--ruleset", "spectral.yaml", "--fail-severity", "hint", CONTRACT)

    def test_types_for_java_take_the_simplest_transfer(self):
        folder = self.folder_with("Simplest.java", JAVA)
        os.mkdir(os.path.join(folder, "ledger"))
        generate(folder, "--package", "ledger", "--out", "ledger/Contract.java")
        os.remove(os.path.join(folder, "ledger", "Converter.java"))  # no type; Debian's Jackson declares an exception more than it expects
        path = ":".join([".", *JACKSON])
        run(folder, "javac", "-cp", path, "Simplest.java", *glob.glob(os.path.join(folder, "ledger", "*.java")))
        self.assertEqual(json.loads(run(folder, "java", "-cp", path, "Simplest")), SIMPLEST)

    def test_types_for_typescript_take_the_simplest_transfer(self):
        folder = self.folder_with("simplest.ts", TYPESCRIPT)
        generate(folder, "--out", "types.ts")
        run(folder, *TSC, "simplest.ts")
        self.assertEqual(json.loads(run(folder, "node", "simplest.js")), SIMPLEST)

    def test_a_validating_proxy_passes_a_batch_with_a_malformed_item(self):
        cluster = self.enterContext(Cluster())
        cluster.start()
        cluster.wait_ready()
        for account in ("alice", "bob"):
            cluster.open_account(account)
        port = free_ports(1)[0]
        proxy = self.enterContext(subprocess.Popen(
            [judge("prism"), "proxy", "--errors", "--multiprocess=false", "--host", "127.0.0.1", "--port", str(port), CONTRACT,
             f"https://127.0.0.1:{cluster.https['dc1']}"], env={**os.environ, "NODE_EXTRA_CA_CERTS": cluster.ca}, stdout=subprocess.DEVNULL))
        self.addCleanup(proxy.kill)

        def listens():
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", port)) == 0

        def post(path, body):
            connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
            self.addCleanup(connection.close)
            connection.request("POST", f"/v1/ledgers/main/{path}", json.dumps(body),
                               {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json"})
            answer = connection.getresponse()
            return answer.status, json.load(answer)

        until(listens, 120, "the proxy listens")
        malformed = {**SIMPLEST, "amount": "1.50"}
        status, body = post("transfers", malformed)
        self.assertNotEqual(status, 400, f"alone it is the proxy that refuses it: {body}")
        self.assertGreaterEqual(status, 400)
        status, body = post("transfers", SIMPLEST)
        self.assertEqual(status, 201, body)
        status, body = post("transfers/batch", {"transfers": [SIMPLEST, malformed, SIMPLEST]})
        self.assertEqual(status, 200, body)
        self.assertEqual([item["status"] for item in body["data"]], ["posted", "invalid", "posted"])


if __name__ == "__main__":
    unittest.main()
