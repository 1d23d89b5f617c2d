#!/usr/bin/env python3
"""Builds console/ into OUT/console, and writes its files as OUT/console_files.cc (api/v1/site/console.h) and what they are made of as
OUT/console_files.d. Without Node, or before ops/install-packages, the program gets no console.

usage: console_to_cc.py ROOT OUT
"""
import gzip
import shutil
import subprocess
import sys
from pathlib import Path

MEDIA_TYPES = {".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".svg": "image/svg+xml"}
ESCAPES = [chr(byte) if 32 <= byte < 127 and chr(byte) not in '"\\?' else f"\\{byte:03o}" for byte in range(256)]
LINE_BYTES = 2000


def literal(data: bytes) -> str:
    lines = ["".join(ESCAPES[byte] for byte in data[at:at + LINE_BYTES]) for at in range(0, len(data), LINE_BYTES)]
    return '"' + '"\n"'.join(lines) + '"sv'


def build(console: Path, dist: Path) -> bool:
    """False: the tools are not there."""
    shutil.rmtree(dist, ignore_errors=True)
    if shutil.which("npm") is None or not (console / "node_modules" / "vite").exists():
        print("warning: this ledgerd will have no console; ops/install-packages brings what builds it", file=sys.stderr)
        return False
    command = ["npm", "run", "--silent", "build", "--", "--outDir", str(dist), "--emptyOutDir", "--logLevel", "warn"]
    if subprocess.run(command, cwd=console, check=False).returncode != 0:
        sys.exit("console_to_cc.py: the console cannot be built")
    return True


def asset(path: Path) -> str:
    if path.suffix not in MEDIA_TYPES:
        sys.exit(f"console_to_cc.py: {path.name} is of no type that the door serves")
    data = path.read_bytes()
    return f'ConsoleAsset{{"{path.name}", "{MEDIA_TYPES[path.suffix]}",\n{literal(data)},\n{literal(gzip.compress(data, mtime=0))}}},\n'


def source(index: bytes, assets: list[Path]) -> str:
    return ('#include <array>\n\n#include "api/v1/site/console.h"\n\n#pragma GCC diagnostic ignored "-Woverlength-strings"\n\n'
            "namespace paxledger {\n\nusing namespace std::string_view_literals;\n\n"
            f"std::string_view ConsoleIndex() {{ return {literal(index)}; }}\n\n"
            "std::span<const ConsoleAsset> ConsoleAssets() {\n"
            f"  static constexpr std::array<ConsoleAsset, {len(assets)}> kAssets = {{\n{''.join(map(asset, assets))}}};\n"
            "  return kAssets;\n}\n\n}  // namespace paxledger\n")


def inputs(root: Path) -> list[Path]:
    """Folders too: their times tell of new files, and of node_modules."""
    console = root / "console"
    beside = [path for path in console.iterdir() if path.is_file()]
    shared = [root / "clients/typescript/src" / name for name in ("ids.ts", "json.ts")]
    return [console, *beside, *shared, console / "src", *(console / "src").rglob("*"), root / "docs" / "operating" / "runbook.md"]


def rule_name(path: Path) -> str:
    return str(path).replace(" ", "\\ ").replace("#", "\\#").replace("$", "$$")


def main() -> None:
    root, out = (Path(argument).absolute() for argument in sys.argv[1:])
    dist, target = out / "console", out / "console_files.cc"
    if build(root / "console", dist):
        text = source((dist / "index.html").read_bytes(), sorted((dist / "assets").iterdir()))
    else:
        text = source(b"", [])
    target.write_text(text, encoding="ascii")
    (out / "console_files.d").write_text(f"{rule_name(target)}: {' '.join(map(rule_name, inputs(root)))}\n", encoding="utf-8")


if __name__ == "__main__":
    main()
