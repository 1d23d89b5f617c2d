"""Runs ledger-sim as the column `driver` of planted_bugs.txt and regressions.txt says. The first of these files explains it."""
import re
import subprocess
from collections.abc import Iterator

SEED_ARGUMENTS = ("--seconds", "20", "--transfers", "300")


def run(program: str, arguments: list[str]) -> tuple[int, str]:
    done = subprocess.run([program, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    return done.returncode, done.stdout


def first_seed(driver: str) -> int:
    return int(given[1]) if (given := re.search(r" from (\d+)", driver)) else 1


def with_first_seed(driver: str, seed: int) -> str:
    return re.sub(r"^(\S+ \S+)( from \d+)?", rf"\1 from {seed}", driver)


def commands_of(driver: str, limit: int) -> Iterator[tuple[list[str], int]]:
    """The runs in order: the arguments of each, and the bound that it reaches."""
    seed = first_seed(driver)
    kind, *words = re.sub(r" from \d+", "", driver).split()
    if kind == "core":
        yield ["--core", "--replicas", *words, "--steps", str(limit), "--seed", str(seed)], limit
    elif kind == "equivalence":
        yield ["--equivalence", str(limit)], limit
    elif kind == "scene":
        yield ["--scene", words[0], "--seeds", f"{seed}..{seed + limit - 1}"], limit
    elif kind == "cluster":
        for number in range(limit):
            yield ["--seed", str(seed + number), "--dcs", words[0], *SEED_ARGUMENTS, *words[1:]], number + 1
    else:
        yield [f"--{kind}", *words, "--depth", str(limit)], limit
