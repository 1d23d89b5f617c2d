#!/usr/bin/env python3
"""What ledgerctl prints of a real cluster cannot be mistaken for money that moved, or for a check that was made."""
import unittest

from cluster import KEY, Cluster, until


class Views(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster())
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("ann", "shop"):
            self.cluster.open_account(account, limit="none")

    def ctl(self, line, code=0):
        done = self.cluster.ledgerctl(*line.split(), check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def test_a_hold_its_capture_and_its_void_are_told_apart(self):
        self.ctl("transfer hold --debit ann --credit shop --amount 20.00 --id h1")
        self.ctl("transfer post h1 --amount 5.00 --keep-rest --id part")
        self.assertNotIn("0.00", self.ctl("transfer void h1 --id rest"))
        listed = self.ctl("transfer list --account ann")
        for row in (r" h1 .* 20\.00 .* hold\n", r" part .* 5\.00 .* capture of h1\n", r" rest +ann +shop +USD/2 .* void of h1\n"):
            self.assertRegex(listed, row)
        until(lambda: "rest  ann -> shop  void of h1\n" in self.ctl("events --types all"), 20, "the void names its hold")

    def test_the_upgrade_status_has_a_line_for_each_node(self):
        self.assertRegex(self.ctl("cluster upgrade status"), r"\ndc1 .*\ndc2 .*\ndc3 .*\n")

    def test_an_amount_is_searched_in_its_asset(self):
        self.assertEqual(self.cluster.call("dc1", "PATCH", "/v1/ledgers/main", {"search": {"amount": True}})[0], 200)
        for account in ("yen-1", "yen-2"):
            self.ctl(f"account open {account} --asset JPY/0")
        self.ctl("transfer post --debit yen-1 --credit yen-2 --amount 90 --id in-yen")
        self.ctl("transfer post --debit ann --credit shop --amount 0.90 --id in-dollars")
        found = until(lambda: self.cluster.ledgerctl("transfer", "list", "--asset", "USD/2", "--amount", "0.90", check=False).stdout, 20, "the index")
        self.assertIn("in-dollars", found)
        self.assertNotIn("in-yen", found)

    def test_a_read_by_day_is_not_local_and_has_a_token(self):
        self.ctl("account balance ann --local --on 2026-01-01", code=2)
        self.ctl("transfer post --debit ann --credit shop --amount 1.00")
        connection = self.cluster.connect("dc1")
        self.addCleanup(connection.close)
        for path in ("accounts/ann/balance", "accounts/ann/postings", "trial-balance"):
            def token():
                connection.request("GET", f"/v1/ledgers/main/{path}?on=2026-01-01", headers={"Authorization": f"Bearer {KEY}"})
                answer = connection.getresponse()
                answer.read()
                return answer.status == 200 and [answer.getheader("Consistency-Token")]
            self.assertIsNotNone(until(token, 20, path)[0], path)

    def test_one_node_alone_is_no_comparison(self):
        done = self.cluster.run("ledgerctl", "audit", "quick", "--wait", "1s", "--endpoints", f"https://127.0.0.1:{self.cluster.https['dc1']}",
                                "--ca", self.cluster.ca, "--api-key-file", self.cluster.key_file, check=False)
        self.assertEqual(done.returncode, 3, done.stdout + done.stderr)
        self.assertIn("no replicas were compared", done.stdout)


if __name__ == "__main__":
    unittest.main()
