#!/usr/bin/env python3
"""Plants findings in old and in new lines of a small repository: ops/lint names those in new lines, and no others."""
import json
import os
import shutil
import subprocess
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
HEAD = "#include <memory>\n#include <utility>\nint Take(std::unique_ptr<int> taken, int other);\n"
FAULTY = """int {name}(std::unique_ptr<int> number) {{
  const int taken = Take(std::move(number), 1);
  return taken + *number;
}}
"""


class Lint(unittest.TestCase):
    def setUp(self):
        self.root = tempfile.mkdtemp(prefix="paxledger-lint-")
        self.addCleanup(shutil.rmtree, self.root)
        for path in ("ops/lint", ".clang-tidy"):
            os.makedirs(os.path.dirname(os.path.join(self.root, path)), exist_ok=True)
            shutil.copy(os.path.join(ROOT, path), os.path.join(self.root, path))
        self.write("base/old.cc", HEAD + FAULTY.format(name="Old"))
        self.write("tests/old.py", "import os\n")
        command = {"directory": self.root, "file": os.path.join(self.root, "base/old.cc"), "command": "g++ -std=c++23 -I. -c base/old.cc"}
        self.write("build/compile_commands.json", json.dumps([command]))
        self.write(".gitignore", "/build/\n")
        self.git("init", "--quiet")
        self.git("add", "--all")
        self.git("-c", "user.name=lint", "-c", "user.email=lint@localhost", "commit", "--quiet", "--message=old")

    def write(self, path, text):
        os.makedirs(os.path.dirname(os.path.join(self.root, path)), exist_ok=True)
        with open(os.path.join(self.root, path), "w", encoding="utf-8") as file:
            file.write(text)

    def git(self, *words):
        subprocess.run(["git", *words], cwd=self.root, check=True)

    def lint(self, *flags):
        environment = {**os.environ, "XDG_CACHE_HOME": os.path.join(self.root, "build", "cache")}
        done = subprocess.run([os.path.join(self.root, "ops/lint"), "--since", "HEAD", "--build", os.path.join(self.root, "build"), *flags],
                              env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.stderr, "")
        return done.returncode, done.stdout

    def test_old_code_is_left_alone(self):
        self.write("base/README.md", "new, and no code\n")
        self.assertEqual(self.lint()[0], 0)

    def test_a_use_after_a_move_in_new_lines_is_named_each_time(self):
        self.write("base/old.cc", HEAD + FAULTY.format(name="Old") + FAULTY.format(name="New"))
        for _ in range(2):
            code, said = self.lint()
            self.assertEqual(code, 1)
            self.assertIn("old.cc:10:19: error: 'number' used after it was moved", said)
            self.assertNotIn("old.cc:6:", said)

    def test_only_contents_that_were_clean_are_recorded_and_skipped(self):
        clean = HEAD + FAULTY.format(name="Old") + "int One() { return 1; }\n"
        self.write("base/old.cc", clean)
        self.assertIn("1 files, 0 with findings", self.lint("--record")[1])
        self.assertIn("0 files", self.lint()[1])
        self.write("base/old.cc", clean + FAULTY.format(name="New"))
        for _ in range(2):
            self.assertEqual(self.lint("--record")[0], 1)

    def test_the_sample_finds_what_the_record_and_the_cache_hide(self):
        # Neither of them notices a change of a system header.
        self.write("build/library.h", "int Library();\n")
        self.write("base/old.cc", "#include <build/library.h>\nint One() { return Library(); }\n")
        self.assertEqual(self.lint("--record")[0], 0)
        self.assertEqual(self.lint("--sample", "6")[0], 0)
        self.write("build/library.h", "void Library();\n")
        self.assertEqual(self.lint()[0], 0)
        code, said = self.lint("--sample", "6")
        self.assertEqual(code, 1)
        self.assertIn("old.cc:2:", said)

    def test_the_commit_chooses_the_sample(self):
        headers = [f"base/part_{number}.h" for number in range(40)]
        for header in headers:
            self.write(header, "#pragma once\n")
        self.write("base/old.cc", "".join(f'#include "{header}"\n' for header in headers))
        self.assertEqual(self.lint("--record")[0], 0)

        def sample():
            return self.lint("--sample", "6")[1].splitlines()[0].split(": ")[1].split()
        first = sample()
        self.assertEqual(len(first), 6)
        self.assertEqual(sample(), first)
        self.git("-c", "user.name=lint", "-c", "user.email=lint@localhost", "commit", "--quiet", "--allow-empty", "--message=next")
        self.assertNotEqual(sample(), first)

    def test_a_source_of_a_unity_file_is_read_alone(self):
        unit = os.path.join(self.root, "build/unity/base_1.cc")
        self.write("build/compile_commands.json", json.dumps([{"directory": self.root, "file": unit, "command": f"g++ -std=c++23 -c {unit}"}]))
        self.write("build/unity.txt", f"{unit};{self.root}/base/old.cc\n")
        self.write("base/old.cc", HEAD + FAULTY.format(name="Old") + FAULTY.format(name="New"))
        self.assertIn("old.cc:10:19: error: 'number' used after it was moved", self.lint()[1])

    def test_a_header_is_read_through_who_includes_it(self):
        self.write("base/new.h", "#pragma once\n" + HEAD + "inline " + FAULTY.format(name="New"))
        self.write("base/old.cc", '#include "base/new.h"\n' + HEAD + FAULTY.format(name="Old"))
        code, said = self.lint()
        self.assertEqual(code, 1)
        self.assertIn("new.h:7:19: error: 'number' used after it was moved", said)

    def test_new_python(self):
        self.write("tests/old.py", "import os\nimport sys\n")
        self.write("ops/new.py", "def double(number):\n    return 2 * number\n")
        code, said = self.lint()
        self.assertEqual(code, 1)
        self.assertIn("tests/old.py:2:1: F401", said)
        self.assertNotIn("tests/old.py:1:", said)
        self.assertIn("ops/new.py:1: error: Function is missing a type annotation", said)


if __name__ == "__main__":
    unittest.main()
