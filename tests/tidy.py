#!/usr/bin/env python3
"""The rules of the house that no compiler knows, checked over the whole tree.

usage: tests/tidy.py [ROOT]
Prints "file:line: [rule] what is wrong and what to do instead" and exits 1 where it found anything.
A line that breaks a rule with good reason says so in the line: `// tidy:allow(rule) the reason`.
tests/tidy_test.py plants a violation of every rule and sees it found.
"""
import collections
import dataclasses
import os
import re
import sys

# Each folder may include itself and these (ARCHITECTURE.md, "Map of the code").
MAY_INCLUDE = {
    "base": set(),
    "files": {"base"},
    "object_store": {"base"},
    "ledger": {"base"},
    "replication": {"base"},
    "cluster": {"base", "replication"},
    "txn": {"base", "object_store", "ledger", "replication", "cluster"},
    "audit": {"base", "files", "ledger", "replication", "cluster", "txn"},
    "services": {"base", "files", "ledger", "replication", "cluster", "txn", "audit"},
    "api": {"base", "files", "ledger", "replication", "cluster", "txn", "audit", "services"},
    "clients": {"base"},
    "backup": {"base", "object_store", "ledger", "replication", "cluster", "txn", "audit", "services", "clients"},
    "warehouse": {"base", "object_store", "ledger", "cluster", "txn", "audit"},
    "ops": {"base", "files", "object_store", "ledger", "replication", "cluster", "txn", "audit", "services", "api", "clients", "backup",
            "warehouse"},
}
MAY_INCLUDE["tests"] = set(MAY_INCLUDE)
# Programs outside the repository include the client by another name than its path.
PUBLIC_HEADERS = {"api/client.h": "clients/cpp/include/api/client.h"}
# The parts of ops/ and backup/ that ledgerd is made of, and what they may not include.
SERVER = ("ops/ledgerd/", "backup/format/", "backup/snapshots/", "backup/replay/", "backup/writer/")
NOT_IN_SERVER = ("clients/", "ops/ledgerctl/", "ops/bench/")
# ledgerctl has flags and output. Only these of its files know the server's layers: for the form of a key, of an id, and for a limit.
KNOW_THE_SERVER = ("ops/ledgerctl/access/keys_command.cc", "ops/ledgerctl/cli/transfer_ids.cc", "ops/ledgerctl/cluster/capacity.cc")
# Each decoder of journal entries, and who may call it (ADR 0052).
JOURNAL_DECODERS = {"DecodeEnvelope": ("replication/", "txn/shard/journal/decoded_entry.cc"), "ReadJournalValue": ("audit/fold/",),
                    "SkimAnyLevel": ("txn/shard/journal/decoded_entry.", "backup/format/next_mark.h")}
# A command group of ledgerctl may include itself, cli/ and these. Reconciliations read files with the flags of an import, and an
# export has the tree heads of proofs. The archive is repaired from a backup.
COMMAND_GROUP_MAY_INCLUDE = {"audit": {"import"}, "warehouse": {"audit"}, "cluster": {"backup"}}

# Rooms of a folder, in their order: each may include itself and those before it. What lies in the folder itself is its last room.
ROOMS = {
    "files": ("cells", "claims", "formats", "profiles", "rows", "payments"),
    "txn": ("shard", "segments", "context", "write", "read", "index", "orders", "days", "balances", "compare", "archive"),
    "backup": ("format", "snapshots", "writer", "replay", "verify", "resend", "copy", "archive"),
    "warehouse": ("windows", "follower", "destinations", "verify", "usage"),
    "audit": ("reconcile", "proof", "report", "fold", "export", "jobs"),
    "services": ("runtime", "http_client", "system_tables", "auth", "tracing", "alerts", "privacy", "ledgers", "access_log", "approvals",
                 "webhooks", "settings", "jobs", "annotations", "tenants"),
    # A subfolder belongs to the longest name that its path begins with. So "v1" stands for the folders of the resources.
    "api": ("http/wire", "v1/requests", "http/routing", "middleware/authentication", "middleware/rate_limits", "middleware/overload",
            "v1/responses", "v1/common", "middleware/sandbox", "middleware/approvals", "v1", "middleware", "http/server"),
}

# What judges the rest shares no code with it, so that a mistake there is not made again here.
SECOND_OPINION = re.compile(r"audit/(fold/|proof/|reconcile/|report/report\.)")

# Words that pure code may not use, and what to use instead.
NOT_IN_CORE = [
    (r"std::(jthread|thread|async)\b", "core runs on its caller's strand; threads belong to the shell"),
    (r"std::(mutex|shared_mutex|atomic|condition_variable)\b|absl::Mutex\b", "core is not shared between threads"),
    (r"std::chrono\b|absl::Now\b|absl::GetCurrentTimeNanos\b|\bclock_gettime\b|\bgettimeofday\b|\btime\(nullptr\)",
     "time is an input of pure code"),
    (r"\bs?rand\(|std::random_device\b|std::mt19937|std::\w+_distribution\b", "take base/random.h's Random as an input"),
    (r"\b(float|double)\b", "use integers: Amount, or a fraction as two integers"),
    (r"std::(unordered_map|unordered_set)\b", "use a sorted map, or absl's and never iterate it"),
    (r"absl::(Hash|HashOf)\b|std::hash\b", "it differs by run; use PlacementHash64, Checksum64 or Sha256 of base/digest.h"),
    (r"std::(if|of|f)stream\b|\bfopen\(|std::filesystem\b|\bgetenv\(|std::(cout|cerr)\b|\bf?printf\(",
     "files and the environment are reached through ports, by the shell"),
    (r"\bdefault:", "name every value, so that the compiler finds the one that is missing"),
]
# Words that no code of ours uses.
NOWHERE = [
    (r"\bthrow\b", "return absl::Status; exceptions are converted at the edge"),
    (r"\b(TODO|FIXME|XXX|HACK)\b", "file an issue, or do it"),
    (r"\b(class|struct) \w*(Manager|Helper|Util|Utils|Processor|Impl|Base)\b", "name it by what it is in the domain"),
]
SLEEP = r"sleep_for\b|sleep_until\b|\bu?sleep\(|\bnanosleep\(|absl::SleepFor\b"
RULES = ("consensus", "transactions")  # documents of numbered rules, which the code cites
LINES_MAX = 800
FUNCTION_LINES_MAX = 70
FOLDER_FILES_MAX = 45
CODE = (".cc", ".h")


@dataclasses.dataclass(frozen=True, order=True)
class Finding:
    path: str
    line: int
    rule: str
    text: str

    def __str__(self):
        return f"{self.path}:{self.line}: [{self.rule}] {self.text}"


class Tree:
    """The files of the repository, read once."""

    def __init__(self, root):
        self.text = {}
        for top in sorted(MAY_INCLUDE) + ["docs"]:
            for folder, folders, files in os.walk(os.path.join(root, top)):
                folders[:] = sorted(f for f in folders if f not in ("__pycache__", "node_modules"))
                for name in sorted(files):
                    is_script = top == "ops" and "." not in name
                    if is_script or name.endswith(CODE + (".proto", ".cmake", ".py", ".txt", ".md", ".trace")):
                        path = os.path.join(folder, name)
                        with open(path, encoding="utf-8", errors="replace") as file:
                            self.text[os.path.relpath(path, root)] = file.read()
        self.findings = []

    def files(self, suffixes=CODE, tops=None):
        for path, text in self.text.items():
            if path.endswith(suffixes) and (tops is None or path.split("/")[0] in tops):
                yield path, text

    def report(self, path, line, rule, text):
        lines = self.text.get(path, "").split("\n")
        allowed = re.search(rf"// tidy:allow\({rule}\) \S+", lines[line - 1]) if 0 < line <= len(lines) else None
        if not allowed:
            self.findings.append(Finding(path, line, rule, text))


def without_comments_and_strings(text):
    """The same text with comments and string contents blanked, line breaks kept."""

    def blank(match):
        found = match.group(0)
        if found.startswith(("/", "R")):
            return re.sub(r"[^\n]", " ", found)
        return found[0] + " " * (len(found) - 2) + found[-1]

    pattern = r'//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<![0-9a-fA-F])\'(?:\\.|[^\'\\\n])+\''
    return re.sub(pattern, blank, text, flags=re.S)


def line_of(text, offset):
    return text.count("\n", 0, offset) + 1


def sources_of_target(tree, target):
    """The .cc files named in paxledger_library(target ...), as paths."""
    found = set()
    for path, text in tree.files((".txt", ".cmake")):
        for match in re.finditer(rf"(?:add_library|paxledger_library)\({target}\b([^)]*)\)", text):
            for source in re.findall(r"[\w/.${}]+\.cc", match.group(1)):
                source = source.replace("${CMAKE_CURRENT_SOURCE_DIR}/", "").replace("${CMAKE_SOURCE_DIR}/", "")
                for candidate in (os.path.join(os.path.dirname(path), source), source):
                    if candidate in tree.text:
                        found.add(candidate)
    return found


def core_files(tree):
    """Pure code: ledger/, replication/core/, and what txn_core and audit_core are made of."""
    stems = {path[: -len(".cc")] for t in ("txn_core", "audit_core") for path in sources_of_target(tree, t)}
    for path, text in tree.files(tops={"ledger", "replication", "txn", "audit"}):
        if path.startswith(("ledger/", "replication/core/")) or path.rsplit(".", 1)[0] in stems:
            yield path, text


def check_includes(tree):
    for path, text in tree.files():
        top = path.split("/")[0]
        for match in re.finditer(r'^#include "([^"]+)"', text, re.M):
            target = PUBLIC_HEADERS.get(match.group(1), match.group(1))
            line = line_of(text, match.start())
            to = target.split("/")[0]
            if to not in MAY_INCLUDE:
                continue
            if to != top and to not in MAY_INCLUDE[top]:
                tree.report(path, line, "include", f"{top}/ may not include {to}/ (ARCHITECTURE.md, Map of the code)")
            if path.startswith("replication/core/") and not target.startswith(("base/", "replication/core/")):
                tree.report(path, line, "include", "replication/core/ is pure: only base/ and itself")
            if SECOND_OPINION.match(path) and to not in ("base", "files") and not SECOND_OPINION.match(target):
                tree.report(path, line, "include", "this part of audit is a second opinion: only base/ and its like")
            if path.startswith(SERVER) and target.startswith(NOT_IN_SERVER) and to in {top, *MAY_INCLUDE[top]}:
                tree.report(path, line, "include", "the server includes neither the client nor the command-line tools: share code through base/")
            if path.startswith("ops/ledgerctl/") and to in ("txn", "replication", "services") and path not in KNOW_THE_SERVER:
                tree.report(path, line, "include", f"ledgerctl has flags and output: move the code that needs {to}/ to a library")
            group, other = (re.match(r"ops/ledgerctl/(\w+)/", file) for file in (path, target))
            if group and other and other[1] not in {group[1], "cli", *COMMAND_GROUP_MAY_INCLUDE.get(group[1], ())}:
                tree.report(path, line, "include", f"{group[0]} may not include {other[0]}: move shared code to ops/ledgerctl/cli/")


def check_journal_readers(tree):
    for path, text in tree.files(tops=set(MAY_INCLUDE) - {"tests"}):
        for match in re.finditer(rf"\b({'|'.join(JOURNAL_DECODERS)})\(", text):
            if not path.startswith(JOURNAL_DECODERS[match[1]]):
                tree.report(path, line_of(text, match.start()), "journal", f"`{match[1]}` checks no format level: use DecodedEntry")


def check_job_starts(tree):
    for path, text in tree.files(tops={"api"}):
        for match in re.finditer(r"\bStartOrFind\(", text):
            if path != "api/v1/common/errands.cc":
                tree.report(path, line_of(text, match.start()), "job", "`StartOrFind` does not check the credential again: use StartJob")


def check_imports(tree):
    """Python in ops/ imports nothing from tests/. It would have to name that folder: as a package, or on its search path."""
    for path, text in tree.files(("",), tops={"ops"}):
        if path.endswith(".py") or re.match(r"#!.*python", text):
            for match in re.finditer(r"""^ *(?:from|import) tests\b|\bsys\.path\b.*["'/]tests["'/]""", text, re.M):
                tree.report(path, line_of(text, match.start()), "import", "ops/ may not import from tests/: move the module to ops/harness/")


def check_rooms(tree):
    """Rooms of one folder include each other in one direction only."""
    for path, text in tree.files(tops=set(ROOMS)):
        top = path.split("/")[0]

        def room(file, rooms=ROOMS[top]):
            names = [name for name in rooms if file.startswith(f"{top}/{name}/")]
            return rooms.index(max(names, key=len)) if names else len(rooms)

        if path.count("/") > 1 and room(path) == len(ROOMS[top]):
            tree.report(path, 1, "room", f"{top}/ has no such room: " + ", ".join(ROOMS[top]))
        for match in re.finditer(rf'^#include "({top}/[^"]+)"', text, re.M):
            if match.group(1) not in PUBLIC_HEADERS and room(match.group(1)) > room(path):
                order = " <- ".join((*ROOMS[top], f"{top}/ itself"))
                tree.report(path, line_of(text, match.start()), "room", f"{match.group(1)} stands after this file: {order}")


def check_core(tree):
    for path, text in core_files(tree):
        code = without_comments_and_strings(text)
        for pattern, instead in NOT_IN_CORE:
            for match in re.finditer(pattern, code):
                tree.report(path, line_of(code, match.start()), "core", f"`{match.group(0)}`: {instead}")
        for include in ("base/log.h", "base/async/executor.h", "base/async/task.h", "base/metrics/metrics.h", "cluster/settings.h"):
            for match in re.finditer(rf'^#include "{include}"', text, re.M):
                tree.report(path, line_of(text, match.start()), "core", f"{include} belongs to the shell")


def check_hash_order(tree):
    """No loop of pure code runs over a hash map or set: the order differs by run."""
    cores = dict(core_files(tree))
    for path, text in cores.items():
        stem = path.rsplit(".", 1)[0]
        code = without_comments_and_strings(text)
        declared = code + without_comments_and_strings(cores.get(stem + ".h", ""))
        names = set(re.findall(r"flat_hash_(?:map|set)<[^;={]*>\s+(\w+)\s*[;={]", declared))
        names |= set(re.findall(r"node_hash_(?:map|set)<[^;={]*>\s+(\w+)\s*[;={]", declared))
        for match in re.finditer(r"\bfor \([^;)]*:\s*([\w.>-]+)\)", code):
            if re.split(r"[.>]", match.group(1))[-1] in names:
                tree.report(path, line_of(code, match.start()), "hash-order",
                            f"`{match.group(1)}` is a hash map: its order differs by run; sort, or keep a sorted map")


def check_words(tree):
    for path, text in tree.files():
        code = without_comments_and_strings(text)
        for pattern, instead in NOWHERE:
            comments_too = text if "TODO" in pattern else code
            for match in re.finditer(pattern, comments_too):
                tree.report(path, line_of(comments_too, match.start()), "word", f"`{match.group(0)}`: {instead}")
        if not path.startswith("tests/integration/"):
            for match in re.finditer(SLEEP, code):
                tree.report(path, line_of(code, match.start()), "sleep",
                            f"`{match.group(0)}`: wait for what you wait for; sleeping is for tests/integration")
        if path.endswith(".h"):
            for match in re.finditer(r"(\w+)\(([^(){};]*)\)\s*(?:const|override|noexcept|;|\{|= 0)", code):
                if not match.group(1).startswith("set_") and re.search(r"\bbool \w+\s*(,|$|=)", match.group(2)):
                    tree.report(path, line_of(code, match.start()), "bool",
                                "a bool parameter says nothing where it is called: use an enum")


def check_sizes(tree):
    for path, text in tree.files(CODE + (".py", ".proto")):
        lines = text.split("\n")
        if len(lines) - 1 > LINES_MAX and not text.startswith("# Code generated"):
            tree.report(path, 1, "size", f"{len(lines) - 1} lines, more than {LINES_MAX}: split its state")
        if not path.endswith(".cc"):
            continue
        start = None
        for number, line in enumerate(lines, 1):
            if start is None:
                if re.match(r"(?![A-Z_]+\()[A-Za-z~].*\(", line) and not line.rstrip().endswith(";") and "namespace" not in line:
                    start = number
            elif line.startswith("}"):
                if number - start + 1 > FUNCTION_LINES_MAX:
                    tree.report(path, start, "size", f"a function of {number - start + 1} lines, more than {FUNCTION_LINES_MAX}")
                start = None
            elif line and not line.startswith(" ") and line.rstrip().endswith(";"):
                start = None


def check_folder_sizes(tree):
    for folder, count in collections.Counter(map(os.path.dirname, tree.text)).items():
        if count > FOLDER_FILES_MAX and not folder.startswith(("docs", "tests/sim", "tests/integration")):
            tree.report(folder, 1, "size", f"{count} files, more than {FOLDER_FILES_MAX}: group them in subfolders")


def without_heads(statement):
    """`if (x) f(` as `f(`: what stands before the statement itself."""
    while True:
        head = re.match(r"\s*(?:else\b|(?:if|for|while) ?(?=\())", statement)
        if not head:
            return statement
        rest = statement[head.end() :]
        depth = 0
        for at, char in enumerate(rest):
            depth += {"(": 1, ")": -1}.get(char, 0)
            if depth == 0:
                break
        else:
            return statement  # the head is not closed: the co_await stands inside it
        statement = rest[at + 1 :] if rest.startswith("(") else rest


def check_co_await(tree):
    for path, text in tree.files():
        code = without_comments_and_strings(text)
        for match in re.finditer(r"\bco_await\b", code):
            line = line_of(code, match.start())
            before = without_heads(re.split(r"[;{}]", code[: match.start()])[-1])
            after = code[match.end() :].split(";")[0]
            if "operator" in before.split("\n")[-1]:
                continue
            if "co_await" in before or "co_await" in after:
                tree.report(path, line, "co_await", "one co_await per statement, its result in a named local")
            elif "(" in re.sub(r"<[^<>]*>|\bASSERT\w*", "", before) or "?" in before or "co_return" in before:
                tree.report(path, line, "co_await", "not inside a condition, an argument or ?:; use a named local first")
            elif re.search(r"\[[^\]]*(&|=|\bthis\b)[^\]]*\]\s*[({]", after):
                tree.report(path, line, "co_await", "not in an expression that holds a capturing lambda")


def check_one_definition(tree):
    """The linker merges the inline functions of two classes with one name, and says nothing."""
    first = {}
    for path, text in tree.files():
        namespaces = []
        for number, line in enumerate(text.split("\n"), 1):
            if opened := re.match(r"(?:inline )?namespace ?([\w:]*) \{$", line):
                namespaces.append(opened[1])
            elif line.startswith("}  // namespace"):
                namespaces = namespaces[:-1]
            elif (named := re.match(r"(?:struct|class|enum|enum class) (\w+)(?: final)?(?: : .*)? \{", line)) and "" not in namespaces:
                name = "::".join([*namespaces, named[1]])
                if first.setdefault(name, path) != path:
                    tree.report(path, number, "twice", f"{first[name]} defines {name} too")


def check_dead_files(tree):
    lists = "\n".join(text for _, text in tree.files((".txt", ".cmake")))
    includes = {}
    for path, text in tree.files(CODE):
        for target in re.findall(r'^#include "([^"]+)"', text, re.M):
            includes.setdefault(PUBLIC_HEADERS.get(target, target), set()).add(path)
    for path, text in tree.files(CODE + (".proto",)):
        name = os.path.basename(path)
        if path.endswith(".h"):
            if not includes.get(path, set()) - {path}:
                tree.report(path, 1, "dead", "no file includes this header")
            if "#pragma once" not in text:
                tree.report(path, 1, "dead", "a header begins with #pragma once")
        elif not re.search(rf"(?<![\w-]){re.escape(name)}\b", lists):
            tree.report(path, 1, "dead", f"no CMake list names {name}")


def check_marks(tree):
    tests = "\n".join(text for _, text in tree.files(CODE + (".py", ".txt", ".trace"), tops={"tests"}))
    for path, text in tree.files(tops=set(MAY_INCLUDE) - {"tests"}):
        for match in re.finditer(r'\b(?:Mark|Fault)\("([^"]+)"\)', text):
            if f'"{match.group(1)}"' not in tests:
                tree.report(path, line_of(text, match.start()), "mark", f'no test names the mark "{match.group(1)}"')


def check_formats(tree):
    """A contract that names a format names a section that is there."""
    sections = set(re.findall(r"^## ([\w-]+)$", tree.text.get("docs/internals/formats.md", ""), re.M))
    for path, text in tree.files(CODE + (".proto",)):
        for match in re.finditer(r"docs/(?:internals/)?formats\.md((?:,? ?#[\w-]+)+)", text):
            for name in re.findall(r"#([\w-]+)", match.group(1)):
                if name not in sections:
                    tree.report(path, line_of(text, match.start()), "format", f"docs/internals/formats.md has no section {name}")


def check_rules(tree):
    """A rule of consensus or transactions that is cited is there, and one that is there is cited."""
    there = {name: set(re.findall(r"^(\d+)\. \*\*", tree.text.get(f"docs/internals/{name}.md", ""), re.M)) for name in RULES}
    cited = {name: set() for name in RULES}
    # Across the end of a line of comment too. Where no document is named, the reader knows which from the file.
    citation = r"(?:\b(consensus|transactions)\.md[\s/#*]+)?\brules?[\s/#*]+(\d+(?:(?:, and |, | and |-|–)\d+)*)"
    for path, text in tree.files(CODE + (".proto", ".py", ".txt", ".md", ".trace")):
        if path in [f"docs/internals/{name}.md" for name in RULES]:
            continue
        for match in re.finditer(citation, text):
            named = [match.group(1)] if match.group(1) else RULES
            for first, last in re.findall(r"(\d+)(?:[-–](\d+))?", match.group(2)):
                for number in map(str, range(int(first), int(last or first) + 1)):
                    if not any(number in there[name] for name in named):
                        tree.report(path, line_of(text, match.start()), "rule",
                                    f"there is no rule {number} in " + " or ".join(f"docs/internals/{name}.md" for name in named))
                    for name in named:
                        cited[name].add(number)
    for name in RULES:
        for number in sorted(there[name] - cited[name], key=int):
            line = line_of(tree.text[f"docs/internals/{name}.md"], re.search(rf"^{number}\. ", tree.text[f"docs/internals/{name}.md"], re.M).start())
            tree.report(f"docs/internals/{name}.md", line, "rule", f"nothing cites rule {number}: name it where it is kept")


def check_guards(tree):
    """The planted bugs and tests that a rule names as its guards are there."""
    bugs = set(re.findall(r"^([a-z]+\.\w+)[ +]", tree.text.get("tests/sim/planted_bugs.txt", ""), re.M))
    tests = "\n".join(text for _, text in tree.files((".cc",), tops={"tests"}))
    for path in [f"docs/internals/{name}.md" for name in RULES]:
        text = tree.text.get(path, "")
        for match in re.finditer(r"`([a-z]+\.[a-z_]+)`|`([A-Z]\w+)\.(\w+|\*)`", text):
            bug, suite, test = match.groups()
            there = bug in bugs if bug else f"({suite}, {test})".replace("*)", "") in tests
            if not there:
                tree.report(path, line_of(text, match.start()), "rule", f"there is no such guard: {match.group(0)}")


def check_readmes(tree):
    for top in sorted(MAY_INCLUDE):
        if any(True for _ in tree.files(tops={top})) and f"{top}/README.md" not in tree.text:
            tree.report(f"{top}/README.md", 1, "readme", "each folder has a README of a few lines")


CHECKS = (check_includes, check_imports, check_rooms, check_core, check_hash_order, check_words, check_sizes, check_co_await, check_dead_files,
          check_one_definition, check_marks, check_formats, check_rules, check_guards, check_readmes, check_folder_sizes, check_journal_readers,
          check_job_starts)


def findings(root):
    tree = Tree(root)
    for check in CHECKS:
        check(tree)
    return sorted(set(tree.findings))


def main():
    root = sys.argv[1] if len(sys.argv) > 1 else os.path.join(os.path.dirname(os.path.abspath(__file__)), "..")
    found = findings(root)
    for finding in found:
        print(finding)
    print(f"{len(found)} findings" if found else "tidy")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
