"""Runs one history in fresh ledgers."""
import contextlib
import dataclasses
import time
from collections.abc import Callable, Iterable

from harness.deployment import Deployment
from harness.session import Difference, Diverged, Session, Stop
from harness.settling import await_expiries
from harness.steps import execute
from protocol import ARCHIVE, CHECK, SECOND, Request, wall_clock
from reference.state import World
from views.catalog import VIEWS

# The generator puts every boundary in time on a quarter of an hour: ends of days, effective times, hourly tries of scheduled transfers.
QUARTER_HOUR = 900 * SECOND
_MARGIN = 2 * SECOND

# Produces the steps one by one. It may look at the model and at the generated ids in between.
Script = Callable[[World, dict[str, str]], Iterable[Request]]


@dataclasses.dataclass
class Result:
    seed: int
    steps: list[Request]
    differences: list[Difference]
    world: World
    run: str  # What `{run}` stood for.
    requests: int = 0
    finished: bool = False  # If not, the model and the cluster may have diverged.

    def is_outdated(self, now: int) -> bool:
        """The cluster may have paid a scheduled transfer since this history ended."""
        has_open_plan = any(transfer.status == "planned" for transfer in self.world.transfers())
        return has_open_plan and (now + _MARGIN) // QUARTER_HOUR != self.world.now // QUARTER_HOUR

    def find(self, kind: str) -> Difference | None:
        return next((difference for difference in self.differences if difference.kind == kind), None)


def run_history(deployment: Deployment, seed: int, script: Script, views: Iterable[str] = VIEWS, effort: int = 1) -> Result:
    """The model's time stands still. So a run that crosses a quarter of an hour is discarded, whatever its result, and made again."""
    for _ in range(3):
        while not _MARGIN < wall_clock() % QUARTER_HOUR < QUARTER_HOUR - 2 * _MARGIN:
            time.sleep(0.5)
        result = _run(deployment, seed, script, views, effort)
        if (wall_clock() + _MARGIN) // QUARTER_HOUR == result.world.now // QUARTER_HOUR:
            return result
    raise TimeoutError(f"seed {seed} does not finish within a quarter of an hour")


def _run(deployment: Deployment, seed: int, script: Script, views: Iterable[str], effort: int) -> Result:
    with contextlib.closing(deployment.new_client(seed)) as client:
        world = World(wall_clock(), has_orders=not deployment.options.old_release, timers_paused=deployment.options.timers_paused)
        session = Session(deployment, client, world, seed, effort)
        result = Result(seed, [], session.differences, session.world, client.run)
        try:
            with contextlib.suppress(Stop, Diverged):
                for step in script(session.world, session.generated_ids):
                    result.steps.append(step)
                    if step.method == CHECK:
                        _check_view(session, step.path)
                    elif step.method == ARCHIVE:
                        deployment.await_archive()
                    else:
                        execute(session, step)
                for view in views:
                    _check_view(session, view)
                result.finished = True
            for ledger, webhook in session.webhook_secrets:  # An earlier release has room for 256.
                session.send("DELETE", f"/{ledger}/webhooks/{webhook}")
        except OSError as error:
            session.report("connection failed", repr(error))
        result.requests = client.requests
    return result


def _check_view(session: Session, view: str) -> None:
    await_expiries(session)
    session.view = view
    for ledger in list(session.world.ledgers.values()):
        if ledger.status == "deleted" and view != "status":
            continue
        with contextlib.suppress(Stop):
            VIEWS[view](session, ledger)
    session.view = "write"
