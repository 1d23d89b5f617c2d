#!/usr/bin/env python3
"""A unity file means what its sources mean when each is compiled alone."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

UNITY = pathlib.Path(__file__).resolve().parents[3] / "ops/cmake/unity.py"
HEADER = "#pragma once\nstruct Client {\n  int Run() { return 100; }\n};\nint First();\nint Half(long);\n"
FIRST = """#include "client.h"
namespace {
constexpr int kOne = 1, kTwo = 2;
struct Row {
  int value = kTwo;
};
int Run() { return kOne + Row().value; }
int Width(int) { return 50; }  // the better match for the call in the second file
}  // namespace
int Half(long value) { return static_cast<int>(value / 2); }
int First() { return Run() + 0 * Width(0); }
"""
SECOND = """#include "client.h"
#if __has_include("absent.h")
#include "absent.h"
#endif
namespace {
constexpr int kTwo = 20;
using Row = long;
template <class T>
int Twice(T value) { return 2 * value; }
int Width(Row) { return 4; }
int Half(double) { return 0; }  // an overload, which must not take the call with a long
}  // namespace
int main() { return First() + Twice(kTwo) + Width(0) + Client().Run() + Half(10L) + Half(1.0); }
"""


class Unity(unittest.TestCase):
    def test_local_names_of_one_source_are_hidden_from_the_others(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in (("client.h", HEADER), ("first.cc", FIRST), ("second.cc", SECOND)):
            (folder / name).write_text(text)
        subprocess.run([sys.executable, UNITY, folder, folder / "unit.cc", "first.cc", "second.cc"], check=True)
        self.assertNotIn(str(folder), (folder / "unit.cc").read_text(), "another checkout must get the same text")
        for sources in (["first.cc", "second.cc"], ["unit.cc"]):
            subprocess.run(["g++", "-o", "program", *sources], cwd=folder, check=True)
            self.assertEqual(subprocess.run([folder / "program"], check=False).returncode, 3 + 40 + 4 + 100 + 5, sources)

    def test_the_path_of_the_checkout_may_recur_in_that_of_a_source(self):
        """As in /src/clients/cpp/src."""
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        inner = pathlib.Path(f"clients{root}")
        (root / inner).mkdir(parents=True)
        for name in ("first.cc", "second.cc"):
            (root / inner / name).touch()
        (root / "ops").symlink_to(UNITY.parents[1])
        (root / "CMakeLists.txt").write_text("cmake_minimum_required(VERSION 4.4)\nproject(sample CXX)\ninclude(ops/cmake/targets.cmake)\n"
                                             "add_library(paxledger_options INTERFACE)\n"
                                             f"paxledger_library(both {inner}/first.cc {inner}/second.cc)\n")
        for words in (["-G", "Ninja", "-B", "build", "-DPAXLEDGER_UNITY=ON"], ["--build", "build", "--target", "both_unity"]):
            subprocess.run(["cmake", *words], cwd=root, check=True, stdout=subprocess.DEVNULL)
        self.assertIn(f'"{inner}/second.cc"', (root / "build/unity/both_1.cc").read_text())


if __name__ == "__main__":
    unittest.main()
