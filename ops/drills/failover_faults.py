"""The faults of the failover drill. Each hits one data centre. Those that `ops/drill all` also has keep their names."""
from __future__ import annotations

import contextlib
import dataclasses
import signal
import time
from collections.abc import Callable, Iterator

from linked_cluster import LinkedCluster, LinkFaults, both_ways, pairs_of  # type: ignore[import]  # the harness has no types


@dataclasses.dataclass(frozen=True)
class Scene:
    cluster: LinkedCluster
    victims: list[str]
    shard: int
    """The busy one."""

    @property
    def others(self) -> list[str]:
        return [name for name in self.cluster.names if name not in self.victims]

    @property
    def neighbours(self) -> list[str]:
        """The nodes of one other data centre."""
        return [name for name in self.others if self.cluster.data_centres[name] == self.cluster.data_centres[self.others[0]]]


@dataclasses.dataclass(frozen=True)
class Fault:
    text: str
    hold: Callable[[Scene], contextlib.AbstractContextManager[None]]
    pulse: tuple[float, float] | None = None
    """It is on and off for so many seconds, again and again."""
    needs_spare_nodes: bool = False

    def play(self, scene: Scene, seconds: float) -> None:
        on, off = self.pulse or (seconds, 0)
        for _ in range(max(1, round(seconds / (on + off)))):
            with self.hold(scene):
                time.sleep(on)
            time.sleep(off)


def _links(choose: Callable[[Scene], LinkFaults]) -> Callable[[Scene], contextlib.AbstractContextManager[None]]:
    @contextlib.contextmanager
    def hold(scene: Scene) -> Iterator[None]:
        scene.cluster.set_links(choose(scene))
        yield
        scene.cluster.set_links()
    return hold


@contextlib.contextmanager
def _frozen(scene: Scene) -> Iterator[None]:
    for name in scene.victims:
        scene.cluster.processes[name].send_signal(signal.SIGSTOP)
    yield
    for name in scene.victims:
        scene.cluster.processes[name].send_signal(signal.SIGCONT)


@contextlib.contextmanager
def _killed(scene: Scene) -> Iterator[None]:
    for name in scene.victims:
        scene.cluster.kill(name)
    yield
    scene.cluster.start(*scene.victims)


@contextlib.contextmanager
def _moved(scene: Scene) -> Iterator[None]:
    view = scene.cluster.call(scene.victims[0], "GET", "/v1/cluster")[1]
    members = view["shards"][scene.shard]["members"]
    spare = {scene.cluster.data_centres[node["name"]]: node["name"] for node in view["nodes"] if node["number"] not in members}
    for name in spare.values():
        scene.cluster.ledgerctl("cluster", "move", str(scene.shard), "--to", name)
    yield


_partition = _links(lambda scene: LinkFaults(cut=both_ways(scene.victims, scene.others)))

FAULTS = {
    "crash": Fault("it is killed", _killed),
    "stall": Fault("it is frozen", _frozen),
    "stutter": Fault("it is frozen for 0.6 s of every 0.8 s", _frozen, (0.6, 0.2)),
    "throttle": Fault("it runs 8% of the time", _frozen, (0.12, 0.01)),
    "partition": Fault("it is cut off from the others, but not from clients", _partition),
    "flapping": Fault("a partition starts and ends every 2 s", _partition, (1.2, 0.8)),
    "one-way": Fault("it receives nothing from the others", _links(lambda scene: LinkFaults(cut=pairs_of(scene.others, scene.victims)))),
    "mute": Fault("the others receive nothing from it", _links(lambda scene: LinkFaults(cut=pairs_of(scene.victims, scene.others)))),
    "no-outbound": Fault("it cannot open connections", _links(lambda scene: LinkFaults(blocked=pairs_of(scene.victims, scene.others)))),
    "no-inbound": Fault("it cannot accept connections", _links(lambda scene: LinkFaults(blocked=pairs_of(scene.others, scene.victims)))),
    "bridge": Fault("its link to one other data centre is cut", _links(lambda scene: LinkFaults(cut=both_ways(scene.victims, scene.neighbours)))),
    "slow-link": Fault("its links take 400 ms each way", _links(lambda scene: LinkFaults(slow=both_ways(scene.victims, scene.others)))),
    "narrow-link": Fault("its links carry 8 kB/s", _links(lambda scene: LinkFaults(narrow=both_ways(scene.victims, scene.others)))),
    "move": Fault("no fault: each replica of the busy shard moves to another node", _moved, needs_spare_nodes=True),
}
