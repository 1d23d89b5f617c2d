#!/usr/bin/env python3
"""What ops/test selects, and what it leaves out when it continues a run. usage: runner_test.py BUILD"""
import fnmatch
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

from catalog import Test
from sanitizer_coverage import redundant
from selection import Selection, areas_of_change, read_folder_table

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
BUILD = pathlib.Path(sys.argv.pop(1))
TABLE = read_folder_table((HERE / "folders.txt").read_text(encoding="utf-8"))


class Selecting(unittest.TestCase):
    TESTS = [Test(name, area, frozenset(labels.split()), frozenset(), frozenset(), 1) for name, area, labels in (
        ("unit", "payments", "unit"), ("sockets", "api", "integration"), ("quick", "payments", "process"), ("slow", "payments", "process full"),
        ("in_ci", "api", "process ci full"), ("raced", "api", "process full sanitized"), ("fuzzer", "payments", "fuzz"))]

    def test_areas_combine_with_presets_and_full(self):
        payments = frozenset({"payments"})
        for selection, names in (
                (Selection(), "unit sockets quick fuzzer"), (Selection(ci=True), "unit sockets quick in_ci fuzzer"),
                (Selection(names="^slow"), "slow"), (Selection(areas=payments), "unit quick fuzzer"),
                (Selection(areas=payments, full=True), "unit quick slow fuzzer"),
                (Selection("asan"), "unit sockets raced"), (Selection("asan", areas=payments, full=True), "unit"),
                (Selection("tsan", full=True), "sockets raced"), (Selection("fuzz", areas=payments), "fuzzer"),
                (Selection("tsan", unsanitized=frozenset({"raced"})), "sockets"),
                (Selection("package", ci=True), "quick"), (Selection("coverage"), "unit sockets")):
            self.assertEqual(" ".join(test.name for test in self.TESTS if selection.has(test)), names, selection)

    def test_the_sanitizers_lose_no_line(self):
        lines = {"slow": frozenset("ab"), "twin": frozenset("ab"), "quick": frozenset("bc"), "covered": frozenset("z"), "empty": frozenset()}
        seconds = {"slow": 9, "twin": 5, "quick": 3, "covered": 2, "empty": 1}
        self.assertEqual(redundant(lines, seconds, always=frozenset("z")), ["slow", "covered", "empty"])

    def test_a_change_selects_the_areas_of_its_files(self):
        own = {"tests/integration/holds_test.py": {"payments"}}
        for paths, areas in ((["warehouse/windows/a.cc", "console/src/b.ts"], {"lint", "warehouse", "console"}), (["txn/README.md"], {"lint"}),
                             (list(own), {"lint", "payments"}), (["console/src/b.ts", "base/bytes.h"], None), (["a/new/folder.cc"], None)):
            self.assertEqual(areas_of_change(paths, TABLE, own), areas, paths)

    def test_the_table_names_real_files_and_every_area(self):
        files = subprocess.check_output(["git", "ls-files"], cwd=ROOT, text=True).splitlines()
        used = {next((pattern for pattern, _ in TABLE if fnmatch.fnmatchcase(path, pattern)), None) for path in files}
        self.assertEqual([pattern for pattern, _ in TABLE if pattern not in used], [])
        self.assertEqual({"lint"}.union(*(areas for _, areas in TABLE)), set((BUILD / "test_areas.txt").read_text(encoding="utf-8").split()))


class Resuming(unittest.TestCase):
    """A checkout with three tests. Each passes unless its file in `fail` exists, and `last` hangs while the file `hang` does."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root, self.build = self.folder / "checkout", self.folder / "release"
        shutil.copytree(HERE, self.root / "tests/runner", ignore=shutil.ignore_patterns("__pycache__"))
        subprocess.run(["git", "init", "--quiet", self.root], check=True)
        (self.root / "test.sh").write_text(f"""cd {self.folder}; echo $1 >>ran
            if [ $1 = last -a -e hang ]; then exec tail -f /dev/null; fi; [ ! -e fail-$1 ]""")
        (self.build / "bin").mkdir(parents=True)
        (self.build / "bin/server").write_text("1")
        (self.build / "test_programs.txt").write_text("")
        (self.build / "test_areas.txt").write_text("a b")
        (self.build / "CTestTestfile.cmake").write_text("".join(
            f'add_test({name} sh {self.root}/test.sh {name})\nset_tests_properties({name} PROPERTIES LABELS "{labels}")\n'
            for name, labels in (("first", "area:a"), ("second", "area:a;needs:server"), ("last", "area:b"))))

    def start(self, *flags):
        (self.folder / "ran").write_text("")
        return subprocess.Popen([sys.executable, "-B", self.root / "tests/runner/run.py", "run", self.build, *flags], stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True, start_new_session=True)

    def ran(self, *flags):
        with self.start(*flags) as run:
            output = run.stdout.read()
        self.assertEqual(run.returncode, 0, output)
        return sorted((self.folder / "ran").read_text().split())

    def summary(self):
        return subprocess.run([sys.executable, ROOT / "tests/summary.py", *self.build.glob("tests*.xml")], capture_output=True, text=True,
                              check=False).stdout.splitlines()[-1]

    def test_a_killed_run_continues_with_what_has_not_passed(self):
        (self.folder / "hang").touch()
        with self.start() as run:
            passes = (line for line in run.stdout if "Passed" in line)
            next(passes), next(passes)
            os.killpg(run.pid, signal.SIGKILL)
        (self.folder / "hang").unlink()
        self.assertEqual(self.ran("--resume"), ["last"])
        self.assertEqual(self.summary(), "3 passed, 0 failed, 0 skipped")
        self.assertEqual(self.ran("--resume"), [])
        self.assertEqual(self.ran("--area=a"), ["first", "second"])

    def test_a_pass_ends_with_a_failure_another_program_or_another_file(self):
        self.ran()
        (self.folder / "fail-first").touch()
        self.ran()
        self.assertEqual(self.ran("--resume"), ["first"])
        self.assertEqual(self.summary(), "2 passed, 1 failed, 0 skipped")
        (self.folder / "fail-first").unlink()
        (self.build / "bin/server").write_text("2")
        self.assertEqual(self.ran("--resume"), ["first", "second"])
        (self.root / "module.py").touch()
        self.assertEqual(self.ran("--resume"), ["first", "last", "second"])

    def test_a_test_without_an_area_and_an_unknown_area_are_errors(self):
        with self.start("--area=c") as run:
            self.assertIn("there is no area c; the areas are a, b", run.stdout.read())
        with open(self.build / "CTestTestfile.cmake", "a", encoding="utf-8") as file:
            file.write("add_test(stray true)\n")
        with self.start() as run:
            self.assertIn("the test stray has no area", run.stdout.read())
        self.assertNotEqual(run.returncode, 0)


if __name__ == "__main__":
    unittest.main()
