"""Prints the Markdown tables that `ops/bench/publish` reads. A table must have no other line on standard output between its rows."""
from __future__ import annotations


def figure(value: float) -> str:
    """Three significant digits, or a whole number."""
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def print_row(*cells: object) -> None:
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def begin_table(*columns: str) -> None:
    """Without arguments, the columns are a measurement and its result."""
    columns = columns or ("Measurement", "Result")
    print()
    print_row(*columns)
    print_row(*["---"] * len(columns))
