"""What a drill does to a cluster, in terms of the actions of a target."""
from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from target import DrillError, Target, until

FLAP_S = 1.5


@dataclass(frozen=True)
class Fault:
    text: str
    actions: tuple[str, ...]
    play: Callable[[Fault, Target, str, float], str]  # on a node, for seconds; returns a remark for the report
    of_all: bool = False
    needs_takeover: bool = False  # the node must own a shard, and another node must take it over


@dataclass(frozen=True)
class Episode:
    """Seconds of the monotonic clock."""
    fault: str
    node: str
    began: float
    ended: float
    remark: str = ""
    is_lasting: bool = False  # in life, it goes on for as long as its rate says


def hold(fault: Fault, target: Target, node: str, seconds: float) -> str:
    """Its first action, and later its second: also where the drill is interrupted."""
    def everywhere(action: str) -> None:
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda name: target.act(action, name), target.nodes if fault.of_all else [node]))
    survivors = [name for name in target.nodes if name != node] if fault.needs_takeover else []
    owned = [shard for shard, owner in target.shard_owners(node).items() if owner == node] if survivors else []
    try:
        everywhere(fault.actions[0])
        time.sleep(seconds)
        if survivors:
            until(lambda: any(target.shard_owners(survivors[0]).get(shard, node) != node for shard in owned), 30,
                  f"another node takes over a shard of {node}")
    finally:
        everywhere(fault.actions[1])
    return ""


def flap(fault: Fault, target: Target, node: str, seconds: float) -> str:
    for _ in range(max(2, round(seconds / 2 / FLAP_S))):
        hold(fault, target, node, FLAP_S)
        time.sleep(FLAP_S)
    return ""


def roll(fault: Fault, target: Target, _node: str, _seconds: float) -> str:
    for node in target.nodes:
        target.ledgerctl("cluster", "can-stop", node)
        target.act(fault.actions[0], node)
        target.wait_ready()
        time.sleep(2)  # until clients use it again
    return ""


def release(fault: Fault, target: Target, node: str, _seconds: float) -> str:
    def state() -> str:
        """Of the newest rollout. One that is waiting for enough requests to be evaluated is still "under_way"."""
        changes = json.loads(target.ledgerctl("cluster", "history", "--json"))["data"]
        return next((str(change["state"]) for change in changes if change.get("steps")), "none")
    target.act(fault.actions[0], node)
    with contextlib.suppress(DrillError):  # a rollout that never ends is undone and reported below
        until(lambda: state() != "under_way", 1800, "the rollout has ended")
    said = target.ledgerctl("cluster", "release", "status").strip()
    if state() != "taken_back":
        target.ledgerctl("cluster", "undo", "last")
        raise DrillError(f"a bad setting was not rolled back: {said}")
    return said


def once(fault: Fault, target: Target, node: str, _seconds: float) -> str:
    target.act(fault.actions[0], node)
    target.wait_ready()
    return ""


FAULTS = {
    "crash": Fault("a node is killed", ("kill", "start"), hold, needs_takeover=True),
    "stall": Fault("a node is frozen", ("freeze", "thaw"), hold),
    "outage": Fault("a data centre is cut off from the others and from clients", ("unplug", "reconnect"), hold),
    "partition": Fault("a data centre is cut off from the others, but not from clients", ("cut", "reconnect"), hold),
    "one-way": Fault("a data centre can send packets to the others, but receives none from them", ("deafen", "reconnect"), hold),
    "flapping": Fault("a partition starts and ends repeatedly", ("cut", "reconnect"), flap),
    "slow-link": Fault("the link to a data centre is slow", ("slow_link", "fast_link"), hold),
    "slow-disk": Fault("a disk is slow", ("slow_disk", "fast_disk"), hold),
    "full-disk": Fault("a disk is full", ("fill_disk", "free_disk"), hold),
    "lost-disk": Fault("a disk is replaced with an empty one", ("lose_disk", "rejoin"), hold),
    "bit-rot": Fault("a bit flips in a node's database", ("flip_bit", "await_repair"), hold),
    "clock-jump": Fault("a clock jumps ahead, then back", ("jump_clock", "set_clock"), hold),
    "power-loss": Fault("all machines lose power", ("power_off", "power_on"), hold, of_all=True),
    "upgrade": Fault("the nodes are upgraded one at a time", ("upgrade",), roll, of_all=True),
    "bad-setting": Fault("a setting makes a data centre slow", ("bad_setting",), release),
    "lost-bucket": Fault("the archive is lost, and rebuilt from the backup", ("lose_bucket", "repair_archive"), hold),
    "restore": Fault("after the load, all disks are lost and the backup is restored", ("restore",), once, of_all=True),
}
ACTIONS = {action for fault in FAULTS.values() for action in fault.actions}


def an_owner(target: Target, preferred: str) -> str:
    """`preferred` if it owns a shard, else the node that owns the most. The drill's load writes every shard."""
    owners = list(target.shard_owners(preferred).values())
    return preferred if preferred in owners else max(target.nodes, key=owners.count)


def play(name: str, target: Target, node: str, seconds: float) -> Episode:
    fault = FAULTS[name]
    if fault.needs_takeover:
        node = an_owner(target, node)
    began = time.monotonic()
    remark = fault.play(fault, target, node, seconds)
    episode = Episode(name, "all" if fault.of_all else node, began, time.monotonic(), remark, fault.play in (hold, flap))
    target.wait_ready()
    target.ledgerctl("cluster", "wait")
    return episode
