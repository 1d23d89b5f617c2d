"""Checks how ops/bench/publish rewrites the benchmark page. It runs a copy of the command, beside scripts that only print tables."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "ops/bench"))
from page_blocks import PublishError, find_block, headline, parse_tables, replace_block  # noqa: E402
from sections import SECTIONS  # noqa: E402

PAGE = "docs/reference/benchmarks.md"
TABLE = "| Load | Rate |\n| --- | --- |\n| new | |\n"
COMPARISON = ("| Load | PaxLedger, transfers/s | Ratio to PostgreSQL | Ratio to TigerBeetle |\n| --- | --- | --- | --- |\n"
              "| single transfers, 64 in flight | 7 (6 to 8) | 1.5 | |\n| another load | 9 | 1.0 | 1.0 |\n")
SETUP = rf"Measured with PaxLedger 7.8.9, `package` build, on {os.cpu_count()} cores .+\."


def block(page, name):
    return page[find_block(page, name)]


class Pages(unittest.TestCase):
    def test_each_section_has_a_block_and_a_script(self):
        self.assertCountEqual(re.findall(r"<!-- publish (\S+) -->", (ROOT / PAGE).read_text(encoding="utf-8")), ["setup", *SECTIONS])
        for name, section in SECTIONS.items():
            self.assertTrue(os.access(ROOT / "ops/bench" / section.command.split()[0], os.X_OK), name)

    def test_every_table_of_figures_is_in_a_block(self):
        page = (ROOT / PAGE).read_text(encoding="utf-8")
        for name in SECTIONS:
            page = replace_block(page, name, [])
        self.assertEqual([table[0][0] for table in parse_tables(page)], ["System"])

    def test_the_readme_has_the_figures_of_the_comparison(self):
        comparison = parse_tables(block((ROOT / PAGE).read_text(encoding="utf-8"), "comparison"))[0]
        self.assertEqual(parse_tables(block((ROOT / "README.md").read_text(encoding="utf-8"), "headline")), [headline(comparison)])

    def test_the_page_builds_every_program_that_a_section_needs(self):
        targets = re.search(r"--preset package --target (.+)", (ROOT / PAGE).read_text(encoding="utf-8"))[1].split()
        self.assertCountEqual(targets, {program.removesuffix(".so") for section in SECTIONS.values() for program in section.programs})

    def test_wrong_markers_are_rejected(self):
        begin, end = "<!-- publish a -->\n", "<!-- end a -->\n"
        for page in ("", begin, end + begin, begin + end + begin + end, begin + "<!-- publish b -->\n" + end):
            self.assertRaises(PublishError, replace_block, page, "a", ["new"])


class Publish(unittest.TestCase):
    def setUp(self):
        self.tree = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in (PAGE, "README.md", "ops/harness/local_cluster.py",
                     *(f"ops/bench/{file}" for file in ("publish", "contenders.py", "page_blocks.py", "sections.py", "tigerbeetle_holds.py"))):
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.tree / name)
        for program in ("ledgerd", "ledgerctl", "ledger-bench"):
            self.script(f"build/package/bin/{program}", "print('ledgerd 7.8.9 (commit 0123abc, format level 20)')")
        self.postgres_is_in(self.tree / "postgres")
        with open(self.tree / "ops/bench/contenders.py", "a", encoding="utf-8") as file:
            file.write("def wait_idle(): print('the disk is idle', file=sys.stderr)\n")
        self.script("postgres/postgres", "print('postgres (PostgreSQL) 15.1 (Debian)')")
        self.tigerbeetle = self.script("tigerbeetle", "print('TigerBeetle version 0.17.1')")
        self.before = self.read()

    def postgres_is_in(self, folder):
        with open(self.tree / "ops/bench/contenders.py", "a", encoding="utf-8") as file:
            file.write(f"PostgreSql.PROGRAMS = {str(folder)!r}\n")

    def script(self, name, code):
        path = self.tree / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!{sys.executable}\nimport sys\n{code}\n", encoding="utf-8")
        path.chmod(0o755)
        return str(path)

    def read(self, name=PAGE):
        return (self.tree / name).read_text(encoding="utf-8")

    def publish(self, *arguments, code=0):
        done = subprocess.run([sys.executable, self.tree / "ops/bench/publish", *arguments], capture_output=True, text=True, check=False,
                              env=os.environ | {"PAXLEDGER_BIN": str(self.tree / "build/package/bin")})
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr

    def test_a_section_gets_its_tables_plot_command_and_machine_and_nothing_else_changes(self):
        self.script("ops/bench/growth", f"print({TABLE!r} + 'a remark\\n' + {TABLE!r}); open(sys.argv[-1], 'w').write('<svg/>')")
        self.publish("growth")
        self.assertRegex(block(self.read(), "growth"), r"^\n\n!\[.+\]\(growth.svg\)\n\n" + re.escape(f"{TABLE}\n{TABLE}\n") +
                         rf"Command: `ops/bench/growth --transfers 10000000`.\n{SETUP}\n\n$")
        self.assertEqual(self.read("docs/reference/growth.svg"), "<svg/>")
        self.assertEqual(replace_block(self.read(), "growth", []), replace_block(self.before, "growth", []))

    def test_the_comparison_names_its_peers_and_updates_the_readme(self):
        self.script("ops/bench/compare", f"assert sys.argv[-1] == {self.tigerbeetle!r}; print({COMPARISON!r}); print({TABLE!r})")
        self.publish("comparison", "--tigerbeetle", self.tigerbeetle)
        self.assertIn("`, with PostgreSQL 15.1 and TigerBeetle 0.17.1.", block(self.read(), "comparison"))
        self.assertNotIn(str(self.tree), self.read())
        self.assertEqual(parse_tables(block(self.read("README.md"), "headline"))[0][1:],
                         [["single transfers, 64 in flight", "7", "1.5", "not measured"]])

    def test_a_whole_run_names_its_setup_once_and_can_be_continued(self):
        with open(self.tree / "ops/bench/sections.py", "a", encoding="utf-8") as file:
            file.write("SECTIONS = {name: SECTIONS[name] for name in ('orders', 'reads')}\n")
        self.script("ops/bench/orders", f"print({TABLE!r})")
        self.script("ops/bench/reads", "sys.exit(1)")
        self.assertEqual(self.publish(code=1).count("the disk is idle"), 2)
        self.script("ops/bench/reads", f"print({TABLE!r})")
        self.publish("reads")
        self.assertRegex(block(self.read(), "setup"), SETUP)
        self.assertIn(TABLE, block(self.read(), "reads"))
        self.assertEqual(self.read().count("7.8.9"), 1)

    def test_a_missing_peer_or_program_stops_it_before_the_first_benchmark(self):
        self.script("ops/bench/orders", f"print({TABLE!r})")
        for program in (str(self.tree / "none"), self.script("other", "print('Other version 1')")):
            self.assertIn("TigerBeetle is missing", self.publish("orders", "comparison", "--tigerbeetle", program, code=1))
        self.postgres_is_in(self.tree / "none")
        self.assertIn("PostgreSQL is missing", self.publish("orders", "comparison", "--tigerbeetle", self.tigerbeetle, code=1))
        (self.tree / "build/package/bin/ledger-bench").unlink()
        self.assertIn("has no ledger-bench", self.publish("orders", code=1))
        self.assertEqual(self.read(), self.before)

    def test_a_failed_section_stays_as_it_was_and_the_next_one_runs(self):
        self.script("ops/bench/reads", f"print({TABLE!r})")
        for code in (f"print({TABLE!r}); sys.exit(1)", "print('no table')", "print('| a |\\n| --- |')", f"print({TABLE!r} + '| short |')"):
            self.script("ops/bench/orders", code)
            self.assertIn("were not changed: orders\n", self.publish("orders", "reads", code=1))
            self.assertEqual(block(self.read(), "orders"), block(self.before, "orders"))
            self.assertIn(TABLE, block(self.read(), "reads"))

    def test_quick_figures_go_only_to_a_copy(self):
        self.script("ops/bench/settlements", f"assert sys.argv[1:] == ['--accounts', '1000']; print({TABLE!r})")
        self.publish("settlements", "--quick", code=2)
        self.publish("settlements", "--quick", "--copy", str(self.tree), code=2)
        self.publish("settlements", "--quick", "--copy", str(self.tree / "copy"))
        self.assertIn(TABLE, block(self.read("copy/" + PAGE), "settlements"))
        self.assertEqual(self.read(), self.before)


if __name__ == "__main__":
    unittest.main()
