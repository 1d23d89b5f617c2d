#!/usr/bin/env python3
"""After a change of the simulator's schedule, finds a new seed for each planted bug and each regression that its seed now misses.

It writes the seeds into planted_bugs.txt and regressions.txt. Build the targets ledger-sim and ledger-sim-bugs first.
"""
import argparse
import concurrent.futures
import dataclasses
import os
import re
import sys
from collections.abc import Callable, Iterator

import planted_bugs_test
import regressions_test
from seed_runs import SEED_ARGUMENTS, first_seed, with_first_seed

LOADS_TRIED = 300


@dataclasses.dataclass(frozen=True)
class Search:
    table: str
    name: str
    driver: str
    succeeds: Callable[[str], bool]  # with this driver
    within: int = 1  # how many seeds the driver runs


def bug_search(program: str, row: planted_bugs_test.Row) -> Search:
    def is_caught(driver: str) -> bool:
        within = row.within if driver == row.driver or driver.startswith("core") else 1
        tried = dataclasses.replace(row, driver=driver, within=within)
        if not planted_bugs_test.verdict(program, tried, measure=False)[0]:
            return False
        is_clean, said = (True, "") if driver == row.driver else planted_bugs_test.control(program, driver, [tried])
        if not is_clean:
            raise regressions_test.SeedFailed(said)
        return True
    return Search(planted_bugs_test.TABLE, row.name, row.driver, is_caught, row.within)


def regression_search(program: str, row: regressions_test.Regression) -> Search:
    def is_reached(driver: str) -> bool:
        return not regressions_test.missed(program, dataclasses.replace(row, driver=driver))
    return Search(regressions_test.TABLE, row.name, row.driver, is_reached)


def other_drivers(driver: str, within: int, count: int) -> Iterator[str]:
    """A seed's faults do not depend on its load, so the same seed with another load is the likeliest to reach a rare situation again.
    Larger seeds turn on more of the simulator (plan.cc), so new seeds go on from the row's own."""
    given = re.search(r" --transfers (\d+)", driver)
    for step in range(1, count + 1):
        if driver.startswith("cluster") and " from " in driver and step <= LOADS_TRIED:
            same_seed = with_first_seed(driver, first_seed(driver) + step % within)
            yield re.sub(r" --transfers \d+", "", same_seed) + f" --transfers {int(given[1] if given else SEED_ARGUMENTS[-1]) + step}"
        yield with_first_seed(driver, first_seed(driver) + step)


def find(search: Search, seeds: int) -> str | None:
    """The driver that succeeds."""
    if search.succeeds(search.driver):
        return search.driver
    if not search.driver.startswith(("core", "cluster", "scene")):
        return None
    return next(filter(search.succeeds, other_drivers(search.driver, search.within, seeds)), None)


def write_driver(search: Search, driver: str) -> None:
    with open(search.table, encoding="utf-8") as file:
        text = file.read()
    old = rf"^({re.escape(search.name)} *\|(?:[^|\n]*\|)? *){re.escape(search.driver)}(?= *\|)"
    with open(search.table, "w", encoding="utf-8") as file:
        file.write(re.sub(old, lambda match: match[1] + driver, text, flags=re.M))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", default="build/release")
    parser.add_argument("--seeds", type=int, default=3000, help="how many to try for each row (3000)")
    parser.add_argument("names", nargs="*", help="only these rows")
    options = parser.parse_args()
    simulator = os.path.join(options.build, "bin", "ledger-sim")
    searches = [*(bug_search(simulator + "-bugs", row) for row in planted_bugs_test.read_table()),
                *(regression_search(simulator, row) for row in regressions_test.read_table())]
    good = True
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        work = {pool.submit(find, search, options.seeds): search for search in searches if not options.names or search.name in options.names}
        for future in concurrent.futures.as_completed(work):
            search = work[future]
            try:
                driver, why = future.result(), f"{search.name}: none of {options.seeds} more seeds does it"
            except regressions_test.SeedFailed as failure:
                driver, why = None, str(failure)
            if driver is None:
                print("FAILED", why, flush=True)
                good = False
            elif driver != search.driver:
                write_driver(search, driver)
                print(f"{search.name}: {driver}", flush=True)
    return 0 if good and work else 1


if __name__ == "__main__":
    sys.exit(main())
