#!/usr/bin/env python3
"""Runs the `sh` blocks of a page of the manual in one shell, on a new cluster of `ops/up`.

Every command must succeed, unless its line ends with `# exits with N`. A line `#> TEXT` must be a line of the output of the commands above it,
back to the previous such lines or the start of the block. In TEXT, `…` matches anything, and spaces match any number of spaces.

`commands_for` turns a page's Python or TypeScript into such a block.

usage: manual_pages.py PAGE    prints the output, and what differs from the page
"""
import contextlib
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import textwrap
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
BIN = pathlib.Path(os.environ.get("PAXLEDGER_BIN", ROOT / "build/release/bin")).absolute()
# The pages name the usual ports. In its own namespaces, a page disturbs nobody and leaves no process behind.
ISOLATED = ["unshare", "--user", "--map-root-user", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
PORTS = [7100, 7101, 7102, 7103, 7190, 7201, 7202, 7203]
NEXT_STEP = "--- next step ---"
RUNNERS = {"python": "python3", "ts": "run_ts"}  # as the README says
# A page must set these itself.
NOT_INHERITED = re.compile(r"PAXLEDGER_(ENDPOINTS|CA|API_KEY|API_KEY_FILE|LEDGER|PROXY)|PYTHONPATH|NODE_PATH")


def isolation():
    for command in (ISOLATED, ISOLATED[:1] + ISOLATED[3:], ISOLATED[:4]):  # a chroot has no user namespace, a container no new /proc
        if subprocess.run([*command, "true"], capture_output=True, check=False).returncode == 0:
            return command
    for port in PORTS:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                raise unittest.SkipTest("the ports of a development cluster are in use, and network namespaces are not available")
    return []


def steps_of(text):
    """Pairs of commands and the lines that they must print."""
    steps = []
    for _, block in re.findall(r"^( *)```sh\n(.*?)^\1```$", text, re.S | re.M):
        for commands, expected in re.findall(r"((?:^(?!#> ).*\n)+)((?:^#> .*\n)*)", textwrap.dedent(block), re.M):
            commands = re.sub(r"^ops/test\b.*", "", commands, flags=re.M)
            commands = re.sub(r" +# exits with (\d+).*", r" && exit_code_is 0 \1 || exit_code_is $? \1", commands)
            steps.append((commands, [line[3:] for line in expected.splitlines()]))
    return steps


def code_of(text, language):
    """All code of a page in one language, and the lines that it must print."""
    code = "".join(textwrap.dedent(block) for _, block in re.findall(rf"^( *)```{language}\n(.*?)^\1```$", text, re.S | re.M))
    return code, re.findall(r"^\s*(?:#|//)> (.*)$", code, re.M)


def commands_for(text, language):
    """An `sh` block that saves that code in a file and runs it. It fails unless the output is exactly that of the page."""
    code, expected = code_of(text, language)
    assert expected, f"the page shows no output of {language}"
    lines = [f"cat >example.{language} <<'END'", re.sub(r"^#> .*\n", "", code, flags=re.M), "END",
             f"{RUNNERS[language]} example.{language} >example.out", "diff - example.out <<'END'", *expected, "END"]
    return "\n".join(["", "```sh", *lines, "```", ""])


def make_checkout(folder):
    """A checkout that is already built, so that a cluster which runs from the real one is not touched."""
    for part in ("ops", "clients"):
        shutil.copytree(ROOT / part, folder / part, ignore=shutil.ignore_patterns("node_modules", "dist", "contract.ts"))
    (folder / "build/release").mkdir(parents=True)
    (folder / "build/release/bin").symlink_to(BIN)
    shutil.copy(ROOT / "CMakePresets.json", folder)
    (folder / "tools").mkdir()
    for tool in ("tools/cmake", "ops/install-packages"):
        (folder / tool).write_text("#!/bin/sh\n")
        (folder / tool).chmod(0o755)


@contextlib.contextmanager
def new_checkout(with_npm_packages=False):
    """With the packages that `ops/install-packages build` gets from npm, `ops/up` builds the TypeScript library. That takes a few seconds."""
    with tempfile.TemporaryDirectory(prefix="paxledger-manual-") as name:
        folder = pathlib.Path(name)
        make_checkout(folder)
        if with_npm_packages:
            (folder / "api").mkdir()
            shutil.copy(ROOT / "api/openapi.yaml", folder / "api")
            (folder / "clients/typescript/node_modules").symlink_to(ROOT / "clients/typescript/node_modules")
        yield folder


def differences(steps, output):
    found = re.findall(r"FAILED \(\d+\): .*", output)
    outputs = output.split(NEXT_STEP)[1:-1]
    if len(outputs) != len(steps):
        return [*found, f"the shell ended after {len(outputs)} of {len(steps)} steps"]
    for (_, expected), shown in zip(steps, outputs):
        lines = (" ".join(line.split()) for line in shown.splitlines())
        for wanted in expected:
            pattern = ".*".join(map(re.escape, " ".join(wanted.split()).split("…")))
            if not any(re.fullmatch(pattern, line) for line in lines):
                found.append(f"not printed: {wanted}")
                break
    return found


def run(text, checkout=None):
    """The output of a page's commands, and a list of what differs from the page."""
    steps, isolated = steps_of(text), isolation()
    script = ["ip link set lo up"] if isolated else []
    script += ["trap 'ops/down >/dev/null' EXIT", "ops/up --fresh --no-build >up.log 2>&1 || { cat up.log; exit; }",
               """trap 'echo "FAILED ($?): $BASH_COMMAND"; exit' ERR""",
               'exit_code_is() { (($1 == $2)) || echo "FAILED ($1): expected exit code $2"; }']
    for commands, _ in steps:
        script += [f"echo '{NEXT_STEP}'", commands]
    script.append(f"echo '{NEXT_STEP}'")
    environment = {name: value for name, value in os.environ.items() if not NOT_INHERITED.fullmatch(name)}
    with contextlib.nullcontext(checkout) if checkout else new_checkout() as folder:
        output = subprocess.run([*isolated, "bash", "-c", "\n".join(script)], cwd=folder, text=True, timeout=300, check=False,
                                env=dict(environment, PATH=f"{folder}/tools:{os.environ['PATH']}"),
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
    return output, differences(steps, output)


if __name__ == "__main__":
    printed, wrong = run(pathlib.Path(sys.argv[1]).read_text(encoding="utf-8"))
    print(printed, *wrong or ["the page is correct"], sep="\n")
    sys.exit(bool(wrong))
