"""Runs many seeds, and reports their failures."""
import concurrent.futures
import dataclasses
import threading
from collections.abc import Callable, Iterator, Sequence

from generator.combined import is_combining, with_combining
from generator.histories import generate, with_archiving
from harness.deployment import Deployment, Options, deploy
from harness.history import Result, run_history
from harness.session import Difference
from harness.shrinker import Steps, shrink
from protocol import CHECK, Request, wall_clock
from reference.state import World
from views.audit import audit_differences

SEEDS_PER_CLUSTER = 50  # The indexes of each new ledger are built from the whole journal, so a cluster gets slower with each seed.
_SHRINKING_EFFORT = 8


@dataclasses.dataclass
class Failure:
    """All histories that show one kind of difference, and the shortest of them."""

    seeds: list[int]
    seed: int
    steps: Steps
    difference: Difference


@dataclasses.dataclass
class Summary:
    seeds: int = 0
    failed_seeds: int = 0
    requests: int = 0
    archive_reads: int = 0
    failures: dict[str, Failure] = dataclasses.field(default_factory=dict)  # By kind.
    audit_findings: list[str] = dataclasses.field(default_factory=list)
    declines: set[str] = dataclasses.field(default_factory=set)  # The codes that occurred.

    def add(self, result: Result) -> None:
        self.seeds += 1
        self.failed_seeds += bool(result.differences)
        self.requests += result.requests
        self.declines |= {transaction.decline.code for transaction in result.world.journal if transaction.decline}
        for kind, difference in {difference.kind: difference for difference in reversed(result.differences)}.items():
            known = self.failures.setdefault(kind, Failure([], result.seed, result.steps, difference))
            known.seeds.append(result.seed)
            if len(result.steps) < len(known.steps):
                known.seed, known.steps, known.difference = result.seed, result.steps, difference


def run_seeds(options: Options, seeds: Sequence[int], jobs: int, keep_going: bool, progress: Callable[[Summary], None] = lambda _: None) -> Summary:
    summary = Summary()
    waiting = list(seeds)
    while waiting:
        with deploy(options) as deployment:
            results = _run_on(deployment, waiting[:SEEDS_PER_CLUSTER], jobs, keep_going)
            summary.archive_reads += deployment.archive_reads()
            report = deployment.audit()
            summary.audit_findings += deployment.copy_differences()
        # The model cannot predict the audit of an outdated history, so its seed moves to the next cluster. One that failed stays failed.
        postponed = [result.seed for result in results if not result.differences and result.is_outdated(wall_clock())]
        waiting[:SEEDS_PER_CLUSTER] = postponed
        results = [result for result in results if result.seed not in postponed]
        for result in results:
            summary.add(result)
        summary.audit_findings += [report] if isinstance(report, str) else [
            f"audit: seed {result.seed}: {difference}" for result in results if result.finished
            for difference in audit_differences(report, result.world, result.run)]
        if results:
            progress(summary)
        if not keep_going and (summary.failures or summary.audit_findings):
            break
    return summary


def _run_on(deployment: Deployment, seeds: Sequence[int], jobs: int, keep_going: bool) -> list[Result]:
    stopped = threading.Event()

    def run(seed: int) -> Result | None:
        if stopped.is_set():
            return None

        def script(world: World, ids: dict[str, str]) -> Iterator[Request]:
            steps = generate(seed, world, ids, deployment.options.old_release)
            if is_combining(seed) and not deployment.options.old_release:
                steps = with_combining(seed, world, steps)
            return with_archiving(seed, steps) if deployment.options.archive else steps

        try:
            result = run_history(deployment, seed, script)
        except Exception as error:
            error.add_note(f"in seed {seed}")
            raise
        if result.differences and not keep_going:
            stopped.set()
        return result

    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        try:
            return [result for result in pool.map(run, seeds) if result]
        finally:
            stopped.set()


def replay(deployment: Deployment, seed: int, steps: Steps) -> Result:
    """Runs exactly these steps. Only the views that they name are checked."""
    return run_history(deployment, seed, lambda *_: steps, views=(), effort=_SHRINKING_EFFORT)


def shrink_failure(deployment: Deployment, failure: Failure, jobs: int) -> Failure:
    kind, view = failure.difference.kind, failure.difference.view
    found: dict[str, Difference] = {}

    def fails(steps: Steps) -> bool:
        if difference := replay(deployment, failure.seed, steps).find(kind):
            found[repr(steps)] = difference
        return difference is not None

    steps = failure.steps + [Request(CHECK, view)] * (view != "write")
    fewer_checks = [step for step in steps if step.method != CHECK or step.path == view]
    steps = shrink(fewer_checks if fails(fewer_checks) else steps, fails, jobs)
    return dataclasses.replace(failure, steps=steps, difference=found.get(repr(steps), failure.difference))


def describe(failure: Failure, command: str) -> str:
    """Text that `run.py --replay` can read."""
    seeds = ", ".join(map(str, failure.seeds[:8])) + (", ..." if len(failure.seeds) > 8 else "")
    comments = [failure.difference.kind, failure.difference.detail.replace("\n", " ")[:1200], f"{len(failure.seeds)} seeds: {seeds}",
                f"Run again: {command} --seeds {failure.seed}"]
    return "\n".join([f"# {comment}" for comment in comments] + [str(step) for step in failure.steps]) + "\n"
