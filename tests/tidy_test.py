#!/usr/bin/env python3
"""Plants a violation of each rule of tests/tidy.py in a small tree and sees it found, and only it."""
import os
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import tidy

CLEAN = {
    "base/README.md": "base",
    "base/clock.h": "#pragma once\n",
    "ledger/README.md": "ledger",
    "ledger/CMakeLists.txt": "add_library(ledger_core apply.cc)\n",
    "ledger/apply.h": "#pragma once\n",
    "ledger/apply.cc": '#include "ledger/apply.h"\n#include "base/clock.h"\nint Apply(int amount) { return amount; }\n',
    "txn/README.md": "txn",
    "txn/CMakeLists.txt": "add_library(txn_core machine.cc)\nadd_library(txn_shell node.cc)\n",
    "txn/machine.h": "#pragma once\n",
    "txn/machine.cc": '#include "txn/machine.h"\n#include "ledger/apply.h"\n',
    "txn/node.cc": '#include "txn/machine.h"\nTask<void> Run() {\n  auto answer = co_await Ask();\n  co_return;\n}\n',
    "tests/README.md": "tests",
}


class Tidy(unittest.TestCase):
    def rules(self, changes):
        """The rules that are broken once `changes` (path -> text, or None to leave a file out) are made."""
        with tempfile.TemporaryDirectory() as root:
            for path, text in {**CLEAN, **changes}.items():
                if text is None:
                    continue
                full = os.path.join(root, path)
                os.makedirs(os.path.dirname(full), exist_ok=True)
                with open(full, "w", encoding="utf-8") as file:
                    file.write(text)
            return [finding.rule for finding in tidy.findings(root)]

    def core(self, line):
        return self.rules({"ledger/apply.cc": CLEAN["ledger/apply.cc"] + line + "\n"})

    def shell(self, line):
        return self.rules({"txn/node.cc": CLEAN["txn/node.cc"] + "Task<void> More() {\n  " + line + "\n}\n"})

    def test_clean_tree_is_clean(self):
        self.assertEqual(self.rules({}), [])

    def test_a_class_is_defined_once(self):
        row = "namespace paxledger {\nstruct Row {};\n}  // namespace paxledger\n"
        self.assertEqual(self.rules({"ledger/apply.h": "#pragma once\n" + row, "txn/machine.h": "#pragma once\n" + row}), ["twice"])
        for other in ("enum class Row : uint8_t {", "template <class T>\nclass Row {"):
            files = {"ledger/apply.h": "#pragma once\n" + row, "txn/machine.h": "#pragma once\n" + row.replace("struct Row {", other)}
            self.assertEqual(self.rules(files), ["twice"])
        local = "namespace {\n" + row + "}  // namespace\n"
        self.assertEqual(self.rules({"ledger/apply.h": "#pragma once\n" + row, "txn/machine.cc": CLEAN["txn/machine.cc"] + local}), [])

    def test_includes_point_down_only(self):
        self.assertEqual(self.core('#include "txn/machine.h"'), ["include"])
        self.assertEqual(self.rules({"base/clock.h": '#pragma once\n#include "ledger/apply.h"\n'}), ["include"])
        audit = {"audit/README.md": "audit", "audit/CMakeLists.txt": "add_library(audit_core fold.cc)\n"}
        self.assertEqual(self.rules({**audit, "audit/fold/fold.cc": '#include "txn/machine.h"\n'}), ["include"])
        self.assertEqual(self.rules({**audit, "audit/fold/fold.cc": '#include "base/clock.h"\n'}), [])
        # Nor by a detour.
        pages = {**audit, "audit/report/html.h": "#pragma once\n"}
        self.assertEqual(self.rules({**pages, "audit/fold/fold.cc": '#include "audit/report/html.h"\n'}), ["include"])
        core = {"replication/README.md": "r", "replication/CMakeLists.txt": "core/log.cc", "replication/driver/replica.h": "#pragma once\n"}
        self.assertEqual(self.rules({**core, "replication/core/log.cc": '#include "replication/driver/replica.h"\n'}), ["include"])

    def test_rooms_include_in_one_direction(self):
        reader = {"txn/read/README.md": "", "txn/CMakeLists.txt": CLEAN["txn/CMakeLists.txt"] + "add_library(txn_read read/reader.cc)\n",
                  "txn/read/reader.h": "#pragma once\n", "txn/read/reader.cc": '#include "txn/read/reader.h"\n'}
        node = '#include "txn/read/reader.h"\n' + CLEAN["txn/node.cc"]
        self.assertEqual(self.rules({**reader, "txn/node.cc": node}), [])
        writer = {**reader, "txn/write/settler.h": '#pragma once\n#include "txn/read/reader.h"\n',
                  "txn/node.cc": node + '#include "txn/write/settler.h"\n'}
        self.assertEqual(self.rules(writer), ["room"])
        self.assertEqual(self.rules({**reader, "txn/read/reader.cc": '#include "txn/machine.h"\n#include "txn/read/reader.h"\n'}), ["room"])
        self.assertEqual(self.rules({"txn/cellar/README.md": "", "txn/cellar/old.h": "#pragma once\n",
                                     "txn/node.cc": '#include "txn/cellar/old.h"\n' + CLEAN["txn/node.cc"]}), ["room"])

    def test_services_know_no_http_type(self):
        tree = {"services/README.md": "", "api/README.md": "", "api/http/wire/message.h": "#pragma once\n", "services/auth/keys.h": "#pragma once\n",
                "api/CMakeLists.txt": "v1/keys/keys.cc",
                "api/v1/keys/keys.cc": '#include "api/http/wire/message.h"\n#include "services/auth/keys.h"\n'}
        self.assertEqual(self.rules(tree), [])
        self.assertEqual(self.rules({**tree, "services/auth/keys.h": '#pragma once\n#include "api/http/wire/message.h"\n'}), ["include"])
        upwards = {"api/v1/keys/keys.h": "#pragma once\n", "api/http/wire/message.h": '#pragma once\n#include "api/v1/keys/keys.h"\n'}
        self.assertEqual(self.rules({**tree, **upwards}), ["room"])

    def including(self, path, header):
        """The rules that are broken when the source `path` includes `header`."""
        readmes = {f"{top}/README.md": "" for top in ("api", "backup", "clients", "ops", "services")}
        return self.rules({**readmes, "tests/CMakeLists.txt": path, path: f'#include "{header}"\n'})

    def test_the_client_includes_only_base(self):
        for header in ("base/clock.h", "clients/cpp/client.h", "api/client.h"):
            self.assertEqual(self.including("clients/cpp/src/client.cc", header), [], header)
        for header in ("ledger/apply.h", "txn/machine.h", "replication/core/slot.h", "services/auth/keys.h", "api/http/wire/limits.h"):
            self.assertEqual(self.including("clients/cpp/src/client.cc", header), ["include"], header)

    def test_the_server_includes_neither_client_nor_cli(self):
        for header in ("clients/cpp/client.h", "api/client.h", "ops/ledgerctl/cli/table.h"):
            for path in ("api/v1/keys/keys.cc", "services/auth/keys.cc", "ops/ledgerd/setup/deploy.cc", "backup/writer/copier.cc"):
                self.assertEqual(self.including(path, header), ["include"], (path, header))
            self.assertEqual(self.including("ops/bench/main.cc", header), [], header)

    def test_ledgerctl_leaves_the_journal_to_libraries(self):
        self.assertEqual(self.including("ops/ledgerctl/backup/read.cc", "txn/machine.h"), ["include"])
        self.assertEqual(self.including("backup/replay/read.cc", "txn/machine.h"), [])
        self.assertEqual(self.including("backup/replay/read.cc", "ops/ledgerd/join.h"), ["include"])

    def test_entries_have_one_checked_reader(self):
        for decoder in ("DecodeEnvelope", "ReadJournalValue", "DecodedEntry::SkimAnyLevel"):
            self.assertEqual(self.core(f"auto entry = {decoder}(value);"), ["journal"])

    def test_the_api_starts_jobs_in_one_place(self):
        start = "auto job = context.jobs.StartOrFind(kind, id);\n"
        self.assertIn("job", self.rules({"api/v1/audit/reports.cc": start}))
        self.assertNotIn("job", self.rules({"api/v1/common/errands.cc": start}))

    def test_command_groups_share_code_through_cli(self):
        self.assertEqual(self.including("ops/ledgerctl/accounts/list.cc", "ops/ledgerctl/cli/table.h"), [])
        self.assertEqual(self.including("ops/ledgerctl/accounts/list.cc", "ops/ledgerctl/payments/writes.h"), ["include"])
        self.assertEqual(self.including("ops/ledgerctl/cli/table.cc", "ops/ledgerctl/payments/writes.h"), ["include"])

    def test_ops_imports_nothing_from_tests(self):
        for line in ('sys.path.insert(0, os.path.join(ROOT, "tests", "integration"))', 'sys.path.append(f"{ROOT}/tests/integration")',
                     "from tests.integration import cluster"):
            self.assertEqual(self.rules({"ops/drills/lab.py": line}), ["import"], line)
            self.assertEqual(self.rules({"ops/drill": "#!/usr/bin/env python3\n" + line}), ["import"], line)
        self.assertEqual(self.rules({"ops/drills/lab.py": 'sys.path.insert(0, os.path.join(ROOT, "ops", "harness"))'}), [])

    def test_a_folder_has_few_files(self):
        self.assertEqual(self.rules({f"base/more/{n}.md": "" for n in range(45)}), [])
        self.assertEqual(self.rules({f"base/more/{n}.md": "" for n in range(46)}), ["size"])

    def test_core_is_pure(self):
        for line in ("double ratio = 0;", "std::thread worker;", "auto now = std::chrono::steady_clock::now();",
                     "int dice = rand();", "std::mutex mutex;", "std::ifstream file;", "size_t h = absl::HashOf(1);",
                     "int F(E e) { switch (e) { default: return 0; } }", "std::random_device device;"):
            self.assertEqual(self.core(line), ["core"], line)
        self.assertEqual(self.core('const char* text = "a double"; // std::thread'), [])
        self.assertEqual(self.rules({"txn/machine.cc": CLEAN["txn/machine.cc"] + "float f;\n"}), ["core"])
        self.assertEqual(self.shell("float f;"), [])

    def test_hash_order_is_not_used(self):
        self.assertEqual(self.core("absl::flat_hash_map<int, int> m;\nint F() {\n  for (auto& x : m) return x.first;\n}"),
                         ["hash-order"])

    def test_words_that_no_code_uses(self):
        self.assertEqual(self.shell("throw 1;"), ["word"])
        self.assertEqual(self.shell("// TO" "DO: later"), ["word"])
        self.assertEqual(self.rules({"txn/machine.h": "#pragma once\nclass LogManager {};\n"}), ["word"])

    def test_reason_in_the_line_allows(self):
        self.assertEqual(self.core("double ratio = 0;  // tidy:allow(core) shown to people only"), [])
        self.assertEqual(self.core("double ratio = 0;  // tidy:allow(core)"), ["core"])

    def test_no_sleeping(self):
        self.assertEqual(self.shell("std::this_thread::sleep_for(delay);"), ["sleep"])

    def test_no_bool_parameters_in_headers(self):
        self.assertEqual(self.rules({"txn/machine.h": "#pragma once\nvoid Start(int n, bool fast);\n"}), ["bool"])
        for line in ("bool Start(int n);", "void set_fast(bool fast) { fast_ = fast; }"):
            self.assertEqual(self.rules({"txn/machine.h": f"#pragma once\n{line}\n"}), [], line)

    def test_sizes(self):
        self.assertEqual(self.core("\n" * 800), ["size"])
        self.assertEqual(self.core("int Long() {\n" + "  Step();\n" * 70 + "}"), ["size"])
        self.assertEqual(self.core("int Long() {\n" + "  Step();\n" * 60 + "}"), [])

    def test_co_await(self):
        for line in ("if (co_await Ready()) Go();", "auto x = f(co_await G());", "auto x = a ? co_await F() : 0;",
                     "co_return co_await F();", "auto x = co_await F([&] { return 1; });", "while (co_await More()) {}"):
            self.assertEqual(self.shell(line), ["co_await"], line)
        self.assertEqual(set(self.shell("auto x = co_await F(co_await G());")), {"co_await"})
        self.assertEqual(self.shell("absl::StatusOr<Answer> x = co_await F(a, b);"), [])
        for line in ("co_await F(a);", "if (a < b(c)) co_await F(a);", "if (a) return; else co_await F(a);"):
            self.assertEqual(self.shell(line), [], line)

    def test_dead_files(self):
        self.assertEqual(self.rules({"ledger/old.h": "#pragma once\n"}), ["dead"])
        self.assertEqual(self.rules({"ledger/old.cc": ""}), ["dead"])
        self.assertEqual(self.rules({"ledger/apply.h": "\n"}), ["dead"])

    def test_marks_are_named_in_tests(self):
        marked = CLEAN["ledger/apply.cc"] + 'void F() { Mark("apply.rare"); }\n'
        self.assertEqual(self.rules({"ledger/apply.cc": marked}), ["mark"])
        test = {"tests/CMakeLists.txt": "apply_test.cc", "tests/apply_test.cc": 'auto name = "apply.rare";\n'}
        self.assertEqual(self.rules({"ledger/apply.cc": marked, **test}), [])

    def test_formats_are_written_down(self):
        named = {"ledger/apply.h": "#pragma once\n/// Format:  docs/formats.md#account, #transfer\n"}
        self.assertEqual(self.rules({**named, "docs/internals/formats.md": "# Formats\n## account\n"}), ["format"])
        self.assertEqual(self.rules({**named, "docs/internals/formats.md": "## account\n## transfer\n"}), [])

    def test_rules_are_there_and_cited(self):
        cites = {"ledger/apply.h": "#pragma once\n// Kept for ever (transactions.md\n// rule 2), and rules 1-2.\n"}
        one, two = "1. **Identity.** Names.\n", "2. **Decision.** All.\n"
        self.assertEqual(self.rules({**cites, "docs/internals/transactions.md": one + two}), [])
        self.assertEqual(self.rules({**cites, "docs/internals/transactions.md": one}), ["rule", "rule"])
        self.assertEqual(self.rules({**cites, "docs/internals/transactions.md": one, "docs/internals/consensus.md": one + two}), ["rule"],
                         "the other document has it")
        self.assertEqual(self.rules({"docs/internals/transactions.md": one}), ["rule"], "nothing cites it")

    def test_guards_of_rules_are_there(self):
        cites = {"ledger/apply.h": "#pragma once\n// transactions.md rule 1\n"}
        guards = {
            "docs/internals/transactions.md": "1. **Identity.** *Guard* `txn.id_forgotten`, `Ids.*`, `Ids.StayKnown`.\n",
            "tests/sim/planted_bugs.txt": "txn.id_forgotten | 1\n",
            "tests/CMakeLists.txt": "ids_test.cc",
        }
        self.assertEqual(self.rules({**cites, **guards, "tests/ids_test.cc": "TEST(Ids, StayKnown) {}\n"}), [])
        self.assertEqual(self.rules({**cites, **guards, "tests/ids_test.cc": "TEST(Ids, Come) {}\n"}), ["rule"])
        self.assertEqual(self.rules({**cites, **guards, "tests/sim/planted_bugs.txt": ""}), ["rule"] * 3)

    def test_readmes(self):
        self.assertEqual(self.rules({"txn/README.md": None}), ["readme"])


if __name__ == "__main__":
    unittest.main()
