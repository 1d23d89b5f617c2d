#!/usr/bin/env python3
"""What must happen when a stored thing is removed, truncated or has a flipped bit. damage_test.py checks each row.

usage: damage_matrix.py    rewrites the table in docs/operating/failures.md
"""
import pathlib
import re

PAGE = pathlib.Path(__file__).parents[2] / "docs/operating/failures.md"


def flipped(data, at):
    return data[:at] + bytes([data[at] ^ 1]) + data[at + 1:]


# Each returns the new content, or None.
DAMAGES = {"removed": lambda data, at: None, "truncated": lambda data, at: data[:len(data) // 2], "flipped": flipped}

REPAIRED = ("the node repairs it from the other nodes", "nothing")
REJOIN = ("the node exits with 65", "move the data away, and run `ledgerd rejoin`")
ON_A_NODE = {
    "log": ("a file of the journal (`log`)", REPAIRED),
    "blob": ("a file of long journal entries (`.blob`)", REPAIRED),
    "state": ("a file of accounts and indexes (`state`)", REPAIRED),
    "queues": ("a file of events (`queues`)", REPAIRED),
    "tables": ("a file of id pages and statement markers (`tables`)", REPAIRED),
    "default": ("a file of statement lines and id blocks (`history`)", REPAIRED),
    "wal": ("the write-ahead log", REPAIRED),
    "meta": ("a file of the node's own metadata (`meta`)", REJOIN),
    "MANIFEST": ("the database's `MANIFEST`", REJOIN),
    "CURRENT": ("the database's `CURRENT`", REJOIN),
    "FORMAT": ("the file `FORMAT`", REJOIN),
}
ELSEWHERE = {
    "slice": ("a slice of the backup",
              ("a restore stops, and names the last time that it can reach", "[fill the gap, or restore up to it](restore.md#a-backup-with-a-gap)")),
    "document": ("a backup writer's `start.json` or last progress document", ("readers use the slices instead", "nothing")),
    "snapshot": ("a snapshot's manifest or chunk", ("a restore does without it, and the daily check replaces it", "nothing")),
    "backup_key": ("the backup's key file", ("the command names the file", "use another copy")),
    "segment": ("an object of the archive",
                ("reads of it get 503, and audits are incomplete", "run [`ledgerctl archive repair`](archive.md#repair-the-archive)")),
    "archive_key": ("the archive's key file",
                    ("the node does not start, or reads get 503; both name `archive.key_file`",
                     "use another copy, or a new key and `archive repair`")),
    "master_key": ("a node's master key",
                   ("the node does not start, and names the file", "move it and the folder `keys` away; the node copies the keys from the others")),
}


def page_with_table():
    header = "| Missing, truncated or corrupt | What happens | What you do |\n"
    rows = "".join(f"| {what} | {result} | {step} |\n" for what, (result, step) in (ON_A_NODE | ELSEWHERE).values())
    before, after = re.split(re.escape(header) + r"(?:\|.*\n)*", PAGE.read_text(encoding="utf-8"))
    return f"{before}{header}| --- | --- | --- |\n{rows}{after}"


if __name__ == "__main__":
    PAGE.write_text(page_with_table(), encoding="utf-8")
