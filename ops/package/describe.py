#!/usr/bin/env python3
"""Man pages, and completions for bash and zsh, of what our programs say with --help.

usage: describe.py --version VERSION --out DIR LEDGERD LEDGERCTL LEDGER_BENCH
"""
from __future__ import annotations

import argparse
import os
import re
import subprocess
from dataclasses import dataclass, field


@dataclass
class Flag:
    name: str
    value: str  # empty: a switch
    help: str


@dataclass
class Command:
    words: str  # "audit run"; empty: the program alone
    text: str
    verbs: list[str] = field(default_factory=list)
    flags: list[Flag] = field(default_factory=list)


def help_of(program: str, *words: str) -> str:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PAXLEDGER_")}  # defaults come from there
    done = subprocess.run([program, *words, "--help"], capture_output=True, text=True, check=True, env=environment)
    return done.stdout


def read_command(program: str, words: str) -> Command:
    text = help_of(program, *words.split())
    flags = [Flag(match[1], match[2] or "", match[3]) for match in re.finditer(r"^  --([a-z-]+)(?: (\S+))?  +(\S.*)$", text, re.MULTILINE)]
    verbs: list[str] = []
    # "ledgerctl account freeze|unfreeze ID" at the head of the text.
    for line in text.split("\n\n", maxsplit=1)[0].splitlines():
        match = re.match(rf"ledgerctl {re.escape(words)} ([a-z|-]+)", line) if words else None
        if match:
            verbs += [verb for verb in match[1].split("|") if verb and not verb.startswith("-")]
        elif words and line.startswith(f"ledgerctl {words} COMMAND"):
            verbs += re.findall(r"^  ([a-z][a-z-]+)", text.split("\nFlags:")[0], re.MULTILINE)
    return Command(words, text, sorted(set(verbs)), flags)


def commands_of(ledgerctl: str) -> list[Command]:
    """Those that its --help lists, each by the words that have a help of their own."""
    listed = re.findall(r"^  ledgerctl ([a-z-]+)(?: ([a-z-]+))?", help_of(ledgerctl), re.MULTILINE)
    alone = {"account", "transfer", "ledger", "cluster"}  # whose verbs share one text
    names = dict.fromkeys(first if first in alone or not second else f"{first} {second}" for first, second in listed)
    return [read_command(ledgerctl, name) for name in names]


def preformatted(text: str) -> str:
    lines = text.rstrip().replace("\\", "\\e").replace("-", "\\-").splitlines()
    return ".nf\n" + "\n".join("\\&" + line if line[:1] in ".'" else line for line in lines) + "\n.fi\n"


def man_page(name: str, section: int, version: str, what: str, parts: list[tuple[str, str]]) -> str:
    head = f'.TH {name.upper()} {section} "" "PaxLedger {version}"\n.SH NAME\n{name} \\- {what}\n'
    return head + "".join(f'.SH "{title.upper()}"\n{preformatted(text)}' for title, text in parts)


def quoted(text: str) -> str:
    return "'" + text.replace("'", "'\\''") + "'"


def bash_completion(commands: list[Command]) -> str:
    cases = []
    for command in commands:
        words = " ".join([*command.verbs, *(f"--{flag.name}" for flag in command.flags)])
        cases.append(f"    {quoted(command.words)}) words={quoted(words)} ;;")
    first = " ".join(sorted({command.words.split()[0] for command in commands}))
    second: dict[str, list[str]] = {}
    for command in commands:
        if " " in command.words:
            second.setdefault(command.words.split()[0], []).append(command.words.split()[1])
    groups = "\n".join(f"    {name}) words={quoted(' '.join(sorted(verbs)))} ;;" for name, verbs in sorted(second.items()))
    files = "|".join(sorted({f"--{flag.name}" for command in commands for flag in command.flags if flag.value in ("FILE", "DIR")}))
    return f"""# Completion of ledgerctl for bash.
_ledgerctl() {{
  local current=${{COMP_WORDS[COMP_CWORD]}} before=${{COMP_WORDS[COMP_CWORD - 1]}} words=
  case $before in
    {files})
      mapfile -t COMPREPLY < <(compgen -f -- "$current")
      return
      ;;
  esac
  case ${{COMP_WORDS[1]}} in
{groups}
  esac
  case "${{COMP_WORDS[1]}} ${{COMP_WORDS[2]}}" in
{os.linesep.join(case for case in cases if ' ' in case.split(')')[0].strip().strip(chr(39)))}
  esac
  case ${{COMP_WORDS[1]}} in
{os.linesep.join(case for case in cases if ' ' not in case.split(')')[0].strip().strip(chr(39)))}
  esac
  if ((COMP_CWORD == 1)); then words={quoted(first)}; fi
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}}
complete -o default -F _ledgerctl ledgerctl
"""


def zsh_completion(commands: list[Command]) -> str:
    def spec(flag: Flag) -> str:
        text = re.sub(r"([\[\]:])", r"\\\1", flag.help)
        action = ":_files" if flag.value in ("FILE", "DIR") else ":"
        return quoted(f"--{flag.name}[{text}]" + (f":{flag.value.lower().replace(':', ' ')}{action}" if flag.value else ""))

    cases = []
    for command in commands:
        depth = len(command.words.split())
        pattern = quoted(command.words) if depth == 2 else f"{quoted(command.words + ' ')}*"
        verbs = [quoted(f"{depth + 1}:verb:({' '.join(command.verbs)})")] if command.verbs else []
        lines = " \\\n        ".join([*verbs, *map(spec, command.flags), quoted("*:file:_files")])
        cases.append(f"    {pattern})\n      _arguments \\\n        {lines}\n      ;;")
    first = " ".join(sorted({command.words.split()[0] for command in commands}))
    groups: dict[str, list[str]] = {}
    for command in commands:
        if " " in command.words:
            groups.setdefault(command.words.split()[0], []).append(command.words.split()[1])
    seconds = "\n".join(f"      {name}) compadd {' '.join(sorted(verbs))} ;;" for name, verbs in sorted(groups.items()))
    body = "\n".join(cases)
    return f"""#compdef ledgerctl
# Completion of ledgerctl for zsh.
_ledgerctl() {{
  if ((CURRENT == 2)); then
    compadd {first}
    return
  fi
  if ((CURRENT == 3)); then
    case $words[2] in
{seconds}
    esac
  fi
  case "$words[2] $words[3]" in
{body}
  esac
}}
_ledgerctl "$@"
"""


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--version", required=True)
    parser.add_argument("--out", required=True)
    parser.add_argument("programs", nargs=3)
    options = parser.parse_args()
    ledgerd, ledgerctl, bench = options.programs
    commands = commands_of(ledgerctl)
    pages = {
        "ledgerd.8": man_page("ledgerd", 8, options.version, "a node of a PaxLedger cluster", [("description", help_of(ledgerd))]),
        "ledgerctl.1": man_page("ledgerctl", 1, options.version, "works on a PaxLedger cluster", [
            ("description", help_of(ledgerctl)), *((f"ledgerctl {command.words}", command.text) for command in commands)]),
        "ledger-bench.1": man_page("ledger-bench", 1, options.version, "measures a PaxLedger cluster", [("description", help_of(bench))]),
        "_ledgerctl": zsh_completion(commands),
        "ledgerctl.bash": bash_completion(commands),  # last: it stands for all of them
    }
    os.makedirs(options.out, exist_ok=True)
    for name, text in pages.items():
        with open(os.path.join(options.out, name), "w", encoding="utf-8") as file:
            file.write(text)


if __name__ == "__main__":
    main()
