#!/usr/bin/env python3
"""Types the commands of README.md and docs/guide.md as they stand, on a cluster of `ops/up`, and sees that they do what the text says.

usage: manual_test.py [Class.test...], as unittest
"""
import os
import re
import shutil
import socket
import subprocess
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
BIN = os.environ.get("PAXLEDGER_BIN", os.path.join(ROOT, "build/release/bin"))
# The pages name the usual ports. In a network of its own the cluster disturbs nobody who uses them.
OWN_NETWORK = ["unshare", "--user", "--map-root-user", "--net"]
PORTS = [7101, 7102, 7103, 7201, 7202, 7203]


def ports_are_free():
    for port in PORTS:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return False
    return True


class Manual(unittest.TestCase):
    def setUp(self):
        self.network = OWN_NETWORK if subprocess.run([*OWN_NETWORK, "true"], capture_output=True, check=False).returncode == 0 else []
        if not self.network and not ports_are_free():
            self.skipTest("the ports of a development cluster are in use, and no network of its own is to be had")
        # A checkout beside this one, built already: so a cluster that somebody runs from here is not touched.
        self.folder = tempfile.mkdtemp(prefix="paxledger-manual-")
        self.addCleanup(shutil.rmtree, self.folder)
        shutil.copytree(os.path.join(ROOT, "ops"), os.path.join(self.folder, "ops"))
        os.makedirs(os.path.join(self.folder, "build/release"))
        os.symlink(os.path.abspath(BIN), os.path.join(self.folder, "build/release/bin"))
        os.mkdir(os.path.join(self.folder, "tools"))
        with open(os.path.join(self.folder, "tools/cmake"), "w", encoding="utf-8") as cmake:
            cmake.write("#!/bin/sh\n")
        os.chmod(os.path.join(self.folder, "tools/cmake"), 0o755)

    def type(self, page, failing=()):
        """What a terminal shows where the page's commands are typed one after the other. Those in `failing` may end with another code than 0."""
        with open(os.path.join(ROOT, page), encoding="utf-8") as file:
            blocks = re.findall(r"^```sh\n(.*?)^```$", file.read(), re.S | re.M)
        self.assertGreater(len(blocks), 2)
        lines = ["ip link set lo up"] if self.network else []
        lines += ["trap 'ops/down >/dev/null' EXIT", "ops/up || exit", """trap 'echo "FAILED ($?): $BASH_COMMAND"' ERR"""]
        lines += [re.sub(r"^ops/test .*", "", block, flags=re.M) for block in blocks]
        environment = dict(os.environ, PATH=os.path.join(self.folder, "tools") + ":" + os.environ["PATH"])
        done = subprocess.run([*self.network, "bash", "-c", "\n".join(lines)], cwd=self.folder, env=environment, text=True, timeout=300,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        failed = re.findall(r"^FAILED \(\d+\): (.*)$", done.stdout, re.M)
        self.assertEqual(failed, list(failing), done.stdout)
        return done.stdout

    def expect(self, shown, *patterns):
        """In this order."""
        at = 0
        for pattern in patterns:
            found = re.compile(pattern, re.M).search(shown, at)
            self.assertIsNotNone(found, f"{pattern} is not in\n{shown[at:]}")
            at = found.end()

    def test_readme(self):
        shown = self.type("README.md", failing=["$ledgerctl status"])  # since a data centre is away then
        self.expect(shown, r"a first transfer is in the books", r"pay-1 +hello-alice +2\.50 +2\.50$", r" 3\.00 +5\.50$",
                    r'"id":"pay-2".*"status":"posted"', r"(dc\d) took over from (?!\1)dc\d$", r"verdict: pass")
        lost = re.search(r"took over from dc(\d)$", shown, re.M)[1]
        self.expect(shown, rf"https://127\.0\.0\.1:710{lost} +NO")
        self.expect(shown, r"^failed +0$")

    def test_guide(self):
        shown = self.type("docs/guide.md")
        self.expect(shown, r'"id":"bob","status":"opened"', r'"id":"sweep-1".*"amount":"3900"', r'"id":"vip-1".*"status":"posted"',
                    r"desk:eur .* -3\.68$",
                    r"desk:usd .* 4\.00$", r"accepted +38$", r"insufficient_funds +2$", r'"id":"to-treasury-1".*"status":"posted"',
                    r"1 matched", r"differences: 5",
                    r"verdict: pass", r"verdict: pass", r"verdict: pass", r"^proven")
        with open(os.path.join(ROOT, "docs/guide.md"), encoding="utf-8") as file:
            answers = re.findall(r"^#> (.*)$", file.read(), re.M)
        self.expect(shown, *(".*".join(map(re.escape, answer.split("…"))) + "$" for answer in answers))
        for name in ("rejects.csv", "report.html", "books.hledger", "shop.xml"):
            self.assertGreater(os.path.getsize(os.path.join(self.folder, "var", name)), 0, name)


if __name__ == "__main__":
    unittest.main()
