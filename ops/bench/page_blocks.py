"""Rewrites the generated blocks of a Markdown page, for `ops/bench/publish`.

A block is the text between the lines `<!-- publish NAME -->` and `<!-- end NAME -->`.
"""
from __future__ import annotations

import re

Table = list[list[str]]  # the heading and the rows, without the line between them
HEADLINE_LOADS = ("single transfers, 1 in flight", "single transfers, 64 in flight", "batches of 1,000, 8 in flight", "batches of 8,190, 1 in flight",
                  "batches of 1,000, 8 in flight, held and captured")
HEADLINE_COLUMNS = {"PaxLedger, transfers/s": "Transfers per second", "Ratio to PostgreSQL": "Ratio to PostgreSQL with a synchronous standby",
                    "Ratio to TigerBeetle": "Ratio to TigerBeetle"}


class PublishError(Exception):
    """Its text is the message for the user."""


def find_block(page: str, name: str) -> slice:
    begins, ends = (list(re.finditer(rf"^<!-- {word} {re.escape(name)} -->$", page, re.M)) for word in ("publish", "end"))
    if len(begins) != 1 or len(ends) != 1 or ends[0].start() < begins[0].end():
        raise PublishError(f"the page needs one line <!-- publish {name} -->, and one line <!-- end {name} --> after it")
    block = slice(begins[0].end(), ends[0].start())
    if re.search(r"^<!-- (publish|end) ", page[block], re.M):
        raise PublishError(f"the block {name} contains the marker of another block")
    return block


def replace_block(page: str, name: str, paragraphs: list[str]) -> str:
    block = find_block(page, name)
    return "\n\n".join([page[:block.start], *paragraphs, page[block.stop:]])


def parse_tables(text: str) -> list[Table]:
    """Returns the Markdown tables of `text`, and ignores its other lines."""
    tables = []
    for lines in re.findall(r"(?:^\|.*\n?)+", text, re.M):
        rows = [[cell.strip() for cell in line.strip()[1:-1].split("|")] for line in lines.splitlines()]
        if len(rows) < 3 or set(rows[1]) != {"---"} or any(len(row) != len(rows[0]) for row in rows):
            raise PublishError(f"this table is empty or malformed:\n{lines}")
        tables.append([rows[0], *rows[2:]])
    return tables


def format_table(table: Table) -> str:
    rows = [table[0], ["---"] * len(table[0]), *table[1:]]
    return "\n".join("|" + "".join(f" {cell} |" if cell else " |" for cell in row) for row in rows)


def headline(comparison: Table) -> Table:
    """The README's extract of the comparison: the medians and ratios of a few loads."""
    if missing := [name for name in HEADLINE_COLUMNS if name not in comparison[0]]:
        raise PublishError(f"the comparison has no column {missing[0]}")
    columns = [comparison[0].index(name) for name in HEADLINE_COLUMNS]
    rows = [[row[0], *(row[n].partition(" (")[0] or "not measured" for n in columns)] for row in comparison if row[0] in HEADLINE_LOADS]
    return [["Load", *HEADLINE_COLUMNS.values()], *rows]
