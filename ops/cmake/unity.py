#!/usr/bin/env python3
"""Writes a unity file: one translation unit that includes several sources, so that their headers are compiled once.

usage: unity.py ROOT OUTPUT SOURCE...   (sources are named from ROOT)

Names in a source's anonymous namespace would be visible to the sources after it. Where another source of the unit has the same word, a
macro gives the name a suffix while its own source is read. CMake's own unity files cannot do that, and their absolute paths keep ccache
from sharing objects between checkouts.
"""
import functools
import os
import re
import sys

LITERALS_AND_COMMENTS = re.compile(r'''R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\])'|//[^\n]*|/\*.*?\*/''', re.S)
INCLUDE = re.compile(r'^#if.*\n#include .*\n#endif|^#include [<"]\S+[>"]', re.M)
ANONYMOUS_NAMESPACE = re.compile(r"^namespace \{$(.*?)^\}  // namespace$", re.M | re.S)
TYPE = re.compile(r"(?:struct|class|enum class|enum|union) (\w+)(?![\w:])|using (\w+) =")
FUNCTION_OR_VARIABLE = re.compile(r"[^(=;{\[]*?[ *&](\w+) ?[(=;{\[]")


def code_of(text: str) -> str:
    return LITERALS_AND_COMMENTS.sub(" ", text)


def declared_names(blocks: list[str]) -> set[str]:
    """What they declare at namespace scope. clang-format starts each such declaration in the first column."""
    names = set()
    for block in blocks:
        for line in re.findall(r"^[A-Za-z\[].*", code_of(block), re.M):
            while (shorter := re.sub(r"<[^<>]*>|\[\[\w+\]\] ", "", line)) != line:
                line = shorter
            line = line.removeprefix("template ")
            if found := TYPE.match(line):
                names.add(found[1] or found[2])
            elif not line.startswith(("using ", "namespace ")) and (found := FUNCTION_OR_VARIABLE.match(line)):
                names.add(found[1])
                if line.startswith(("constexpr ", "const ")):
                    names.update(re.findall(r", (k[A-Z]\w*)(?: =|\{)", line))
    return names - {"operator"}


def must_keep(name: str, code: str) -> bool:
    """A macro would also rename a member or a qualified name of the same spelling, or a test."""
    return re.search(rf"(?:\.|->|::){name}\b|\bTEST\w*\((?:\w+, )?{name}\b|\b{name}\(.*\boverride\b", code) is not None


@functools.cache
def read(path: str) -> str:
    with open(path, encoding="utf-8") as file:
        return file.read()


@functools.cache
def names_in_headers(root: str, text: str) -> frozenset[str]:
    """What the project's headers declare that a file includes, directly or not. A local name among these is an overload, and stays one."""
    paths = [os.path.join(root, name) for name in re.findall(r'^#include "(.+)"', text, re.M)]
    headers = [read(path) for path in paths if os.path.exists(path)]
    return frozenset().union(*(names_of_header(header) | names_in_headers(root, header) for header in headers))


@functools.cache
def names_of_header(text: str) -> frozenset[str]:
    return frozenset(declared_names([text]))


def unity_file(root: str, sources: dict[str, str]) -> str:
    code = {path: code_of(text) for path, text in sources.items()}
    words = {path: set(re.findall(r"\w+", text)) for path, text in code.items()}
    # Headers come first, so that no macro changes them. One that is included on a condition keeps it.
    lines = list(dict.fromkeys(line for text in sources.values() for line in INCLUDE.findall(text)))
    for number, (path, text) in enumerate(sources.items()):
        elsewhere = set().union(*(found for other, found in words.items() if other != path))
        local = declared_names(ANONYMOUS_NAMESPACE.findall(text)) - names_in_headers(root, text)
        renamed = [name for name in sorted(local & elsewhere) if not must_keep(name, code[path])]
        lines += [f"#define {name} {name}_{number}" for name in renamed]
        lines.append(f'#include "{path}"')
        lines += [f"#undef {name}" for name in renamed]
    return "\n".join(lines) + "\n"


def main(root: str, output: str, *paths: str) -> None:
    text = unity_file(root, {path: read(os.path.join(root, path)) for path in paths})
    if not os.path.exists(output) or read(output) != text:
        os.makedirs(os.path.dirname(output), exist_ok=True)
        with open(output, "w", encoding="utf-8") as file:
            file.write(text)


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
