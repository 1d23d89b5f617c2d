#!/usr/bin/env python3
"""What the door answers in the tests of the server, be it to payments or to nonsense, is as api/openapi.yaml says."""
import os
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import contract  # noqa: E402  (its folder had to be known first)

BIN = os.environ["PAXLEDGER_BIN"]


def answers(path):
    with open(path, "rb") as file:
        while line := file.readline():
            method, target = line.decode().rstrip("\n").split(" ", 1)
            status, kind = file.readline().decode().rstrip("\n").split(" ", 1)
            headers = [tuple(header.split(": ", 1)) for header in file.readline().decode().split("\t")[:-1]]
            body = file.read(int(file.readline()))
            file.readline()
            yield method, target, int(status), kind, body, headers


class AnswersTest(unittest.TestCase):
    def hold_against_the_contract(self, tests, least):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "answers")
            # Whether the tests pass is told elsewhere.
            subprocess.run([os.path.join(BIN, "server_test"), f"--gtest_filter={tests}"], env={**os.environ, "PAXLEDGER_ANSWERS": path},
                           capture_output=True, timeout=600)
            seen = list(answers(path))
        self.assertGreater(len(seen), least)
        differences = {text for one in seen for text in contract.contract().differences(*one)}
        self.assertEqual(sorted(differences), [])

    def test_to_requests(self):
        self.hold_against_the_contract("ApiServerTest.*:ApiWritesTest.*:ClientFailover.*", 50)

    def test_to_forms_of_http(self):
        self.hold_against_the_contract("HttpForms*", 20)


if __name__ == "__main__":
    unittest.main()
