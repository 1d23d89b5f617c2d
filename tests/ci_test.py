#!/usr/bin/env python3
"""The GitHub Actions workflows are valid, and a missing program fails CI."""
import os
import pathlib
import shutil
import subprocess
import unittest
from unittest import mock

from integration.optional_programs import needs_program

ROOT = pathlib.Path(__file__).resolve().parent.parent
TOOLS = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "paxledger/actionlint/bin"
ACTIONLINT = shutil.which("actionlint", path=str(TOOLS)) or shutil.which("actionlint")


class Workflows(unittest.TestCase):
    @needs_program(ACTIONLINT, "actionlint", "test")
    def test_actionlint_finds_nothing(self):
        workflows = sorted(ROOT.glob(".github/workflows/*"))
        self.assertTrue(workflows)
        done = subprocess.run([ACTIONLINT, *workflows], cwd=ROOT, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)


class MissingPrograms(unittest.TestCase):
    def outcomes(self, found, required):
        """Runs a decorated method and a decorated class. Returns how many of them failed, and how many were skipped."""
        needs_tool = needs_program(found, "tool", "test")

        class Method(unittest.TestCase):
            @needs_tool
            def runTest(self):
                pass

        @needs_tool
        class Class(unittest.TestCase):
            def runTest(self):
                pass

        with mock.patch.dict(os.environ, PAXLEDGER_REQUIRE_PROGRAMS="1" if required else ""):
            result = unittest.TestSuite([Method(), Class()]).run(unittest.TestResult())
        return len(result.failures + result.errors), len(result.skipped)

    def test_a_missing_program_skips_a_test(self):
        self.assertEqual(self.outcomes(found=False, required=False), (0, 2))

    def test_a_missing_program_fails_a_test_in_ci(self):
        self.assertEqual(self.outcomes(found=False, required=True), (2, 0))

    def test_an_installed_program_changes_nothing(self):
        self.assertEqual(self.outcomes(found=True, required=True), (0, 0))


if __name__ == "__main__":
    unittest.main()
