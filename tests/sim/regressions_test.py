#!/usr/bin/env python3
"""Checks that each run of regressions.txt passes, and reaches the situation that it is for."""
import argparse
import dataclasses
import os
import re
import sys

from seed_runs import commands_of, run

TABLE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "regressions.txt")


@dataclasses.dataclass(frozen=True)
class Regression:
    name: str
    driver: str
    needs: frozenset[str]


class SeedFailed(Exception):
    """The simulator found a fault. Another seed must not hide it."""


def read_table() -> list[Regression]:
    with open(TABLE, encoding="utf-8") as file:
        rows = [line.split(" | ") for line in file if line.strip() and not line.startswith("#")]
    return [Regression(name, driver, frozenset(re.findall(r'"([^"]+)"', needs))) for name, driver, needs in rows]


def missed(program: str, row: Regression) -> frozenset[str]:
    """What the run needs and does not reach."""
    arguments, _ = next(commands_of(row.driver, 1))
    code, output = run(program, arguments)
    if code != 0:
        raise SeedFailed(f"{row.name}: ledger-sim {' '.join(arguments)}\n{output[:3000]}")
    counts = ",".join(re.findall(r"^(?:marks hit|faults):(.*)", output, re.M))
    return row.needs - {count.strip().rpartition(" ")[0] for count in counts.split(",")}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", required=True)
    program = os.path.join(parser.parse_args().build, "bin", "ledger-sim")
    good = True
    for row in read_table():
        lacks = missed(program, row)
        print(f"FAILED {row.name} no longer reaches {', '.join(sorted(lacks))}: run tests/sim/find_seeds.py" if lacks else f"{row.name}: passed")
        good = good and bool(row.needs) and not lacks
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
