#!/usr/bin/env python3
"""The arithmetic of a drill, and that alerts, runbook and dashboard fit each other."""
import json
import os
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..", "ops", "drills"))
import page  # noqa: E402
import report  # noqa: E402
import runbook  # noqa: E402
import watcher  # noqa: E402
import year  # noqa: E402
from faults import Episode  # noqa: E402
from payers import Second  # noqa: E402

VIEW = ("payments", "library", 1000)


def seconds(bad):
    made = {at: Second() for at in range(1000)}
    for at, second in made.items():
        second.due["payments"], second.bad[VIEW] = 1000, bad.get(at, 0)
    return made


class Year(unittest.TestCase):
    def lost(self, bad):
        episodes = [Episode("crash", "dc1", 100, 110, is_lasting=True), Episode("crash", "dc2", 300, 310, is_lasting=True)]
        return year.lost_seconds(seconds(bad), episodes, {"crash": year.Rate(4, 110, ""), "flood": year.Rate(0.01, 3600, "")}, VIEW)

    def test_the_worst_episode_counts_with_what_follows_it(self):
        lost = self.lost({100: 100, 300: 400, 330: 100})
        self.assertAlmostEqual(lost["crash"], 4 * 0.5)
        self.assertEqual(lost["flood"], 36)

    def test_what_goes_on_failing_counts_for_as_long_as_it_lasts_in_life(self):
        self.assertAlmostEqual(self.lost(dict.fromkeys(range(100, 110), 500))["crash"], 4 * 110 * 0.5)

    def test_no_bad_request_between_faults_counts_as_three(self):
        self.assertAlmostEqual(self.lost({})[year.QUIET], year.YEAR_S * 3 / 978_000)
        self.assertAlmostEqual(self.lost({200: 30})[year.QUIET], year.YEAR_S * 30 / 978_000)

    def test_requests_may_fail_only_without_a_majority(self):
        seen = seconds({})
        seen[5].failed = 2
        for fault, expected in (("power-loss", "passed"), ("crash", "failed")):
            self.assertEqual(report.verdict(seen, [{"fault": fault, "failed": 2}], set(), set(), [])["verdict"], expected)
        self.assertEqual(report.verdict(seconds({}), [], {"bench:1"}, set(), [])["verdict"], "failed")

    def test_text_stays_text_on_the_page(self):
        self.assertNotIn("<b>", page.table(["<b>"], [["<b>"]]))


class Alerts(unittest.TestCase):
    def test_each_has_a_cause_and_commands(self):
        self.assertCountEqual(runbook.CAUSES, runbook.alert_names())
        self.assertCountEqual([name for name, commands in runbook.entries().items() if commands], runbook.alert_names())


class Prometheus(unittest.TestCase):
    def test_promtool_takes_the_rules_and_the_queries_of_the_dashboard(self):
        rules = [{"record": f"panel{panel['id']}", "expr": query["expr"].replace("$__rate_interval", "1m")}
                 for panel in json.loads(watcher.DASHBOARD.read_text())["panels"] for query in panel["targets"]]
        with tempfile.NamedTemporaryFile("w") as file:
            print(json.dumps({"groups": [{"name": "dashboard", "rules": rules}]}), file=file, flush=True)
            self.assertEqual(subprocess.run(["promtool", "check", "rules", watcher.RULES, file.name], check=False).returncode, 0)


if __name__ == "__main__":
    unittest.main()
