#!/usr/bin/env python3
"""ops/up and ops/drill in a checkout that has never been built. A script takes the place of cmake, and "builds" links to the real programs."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from manual_pages import BIN, ROOT, isolation, make_checkout

CMAKE = f"""#!/bin/bash
[[ $1 != --version ]] || echo "cmake version 4.4.0"
[[ $1 == --build ]] || exit 0
echo "build ${{2##*/}} ${{*:6}}" >>calls
[[ ! -e broken-${{2##*/}} ]] || exit 1
mkdir -p "$2/bin"
for target in "${{@:6}}"; do
  [[ ! -e "{BIN}/$target" ]] || ln -sf "{BIN}/$target" "$2/bin"
done
"""
INSTALL_PYTHON = """#!/bin/sh
echo "install $*" >>calls
ln -sf /usr/bin/python3 tools
"""
TWO_STARTS = r"""
trap 'ops/down >/dev/null' EXIT
programs() { for node in dc1 dc2 dc3; do tr '\0' '\n' <"/proc/$(cat var/$node/ledgerd.pid)/cmdline" | sed -n "1s|.*/build/||p"; done; }
touch broken-release
ops/up >first.log 2>&1
programs >first.programs
ops/down dc3 >down.log
rm broken-release
ops/up >second.log 2>&1 || cat second.log
programs >second.programs
ops/up >third.log 2>&1 || cat third.log
source ops/dev-shell.sh
api "$main/accounts/hello-alice" | jq --raw-output .balances.balance
"""


class FirstStart(unittest.TestCase):
    def setUp(self):
        self.checkout = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="paxledger-first-")))
        make_checkout(self.checkout)
        (self.checkout / "build/release/bin").unlink()
        (self.checkout / "tools/cmake").write_text(CMAKE)

    def run_in_checkout(self, *words, path):
        environment = {name: value for name, value in os.environ.items() if name != "PAXLEDGER_BIN"} | {"PATH": f"{self.checkout}/tools{path}"}
        return subprocess.run(words, cwd=self.checkout, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300,
                              check=False)

    def read(self, name):
        return (self.checkout / name).read_text()

    def test_the_first_transfer_does_not_wait_for_the_optimised_server(self):
        isolated = isolation()
        script = ("ip link set lo up" if isolated else "") + TWO_STARTS
        done = self.run_in_checkout(*isolated, "bash", "-c", script, path=":" + os.environ["PATH"])
        self.assertRegex(self.read("first.log"), "(?s)first transfer posted.*the build of preset release failed")
        self.assertEqual(self.read("first.programs"), "quick/bin/ledgerd\n" * 3)
        self.assertIn("dc3 stopped", self.read("down.log"))
        self.assertEqual(self.read("second.programs"), "release/bin/ledgerd\n" * 3)
        self.assertFalse((self.checkout / "build/quick").exists())
        self.assertNotRegex(self.read("third.log"), "started|stopped|older build")
        self.assertEqual(done.stdout, "1050\n", done.stderr)

    def test_the_build_group_has_what_the_examples_need(self):
        """The tests of the manual run on a machine that has all packages, so they cannot notice that one is missing."""
        for tool in ("dpkg-query", "apt-cache", "apt-get", "npm", "sudo"):
            (self.checkout / "tools" / tool).write_text(f'#!/bin/sh\necho "$PWD: {tool} $*" >>{self.checkout}/calls\n')
            (self.checkout / "tools" / tool).chmod(0o755)
        shutil.copy(ROOT / "ops/install-packages", self.checkout / "ops")
        for folder in ("console", "clients/typescript"):
            (self.checkout / folder / "node_modules").mkdir(parents=True)
            (self.checkout / folder / "package-lock.json").touch()
        done = self.run_in_checkout("ops/install-packages", "build", path=":" + os.environ["PATH"])
        self.assertRegex(self.read("calls"), r"apt-get .* python3-httpx python3-xxhash ", done.stderr)
        self.assertIn("/clients/typescript: npm ci ", self.read("calls"))

    def test_an_old_compiler_is_named_before_anything_is_installed(self):
        (self.checkout / "tools/g++").write_text("#!/bin/sh\necho 12.2.0\n")
        (self.checkout / "tools/g++").chmod(0o755)
        shutil.copy(ROOT / "ops/install-packages", self.checkout / "ops")
        done = self.run_in_checkout("ops/install-packages", "server", path=":" + os.environ["PATH"])
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("GCC 16 or later is required, but PATH has 12.2.0", done.stderr)

    def test_a_drill_installs_python_and_builds_its_programs(self):
        for program in pathlib.Path("/usr/bin").iterdir():
            if not program.name.startswith(("python", "cmake")):
                (self.checkout / "tools" / program.name).symlink_to(program)
        (self.checkout / "ops/install-packages").write_text(INSTALL_PYTHON)
        (self.checkout / "broken-release").touch()  # drill_test.py runs the drill itself
        done = self.run_in_checkout("ops/drill", "kill", path="")
        self.assertIn("the drill did not start", done.stderr)
        calls = ["install server", "install build", "build release ledgerd ledgerctl ledger-bench"]
        self.assertEqual(self.read("calls").splitlines(), calls)

        done = self.run_in_checkout("ops/drill", "kill", "--data-centres", "dc1,dc9", path="")
        self.assertEqual((done.returncode, self.read("calls").splitlines()), (2, calls), "a wrong command line builds nothing")
        self.assertIn("unknown data centre dc9", done.stderr)


if __name__ == "__main__":
    unittest.main()
