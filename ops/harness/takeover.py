"""Finds the node that owns the shard under load, so that a test which kills a node shows a takeover. Killing any other node shows none."""
from local_cluster import until


def shards_seen_by(cluster, name):
    """By shard number: (name of its owner or None, number of entries in its journal)."""
    def ask():
        try:
            status, view = cluster.call(name, "GET", "/v1/cluster")
        except OSError:  # the node is under load
            return None
        return view if status == 200 else None

    view = until(ask, 30, f"{name} reports the owners of the shards")
    names = {node["number"]: node["name"] for node in view["nodes"]}
    return {shard["shard"]: (names.get(shard["owner"]), shard["newest"]) for shard in view["shards"]}


class Takeover:
    """The loss of a shard's owner. Create it while all nodes run, and after the shard was written.

    `shard` is by default the one with the longest journal. `owner` is the node to kill, and `survivors` are the other nodes."""

    def __init__(self, cluster, shard=None):
        self.cluster = cluster
        shards = shards_seen_by(cluster, cluster.names[0])
        self.shard = max(shards, key=lambda number: shards[number][1]) if shard is None else shard
        self.owner = until(lambda: self.owner_seen_by(cluster.names[0]), 30, f"shard {self.shard} has an owner")
        self.survivors = [name for name in cluster.names if name != self.owner]

    def owner_seen_by(self, name):
        return shards_seen_by(self.cluster, name)[self.shard][0]

    def kill(self):
        self.cluster.kill(self.owner)

    def new_owner(self):
        """The owner now, as a survivor that is still running sees it; None if ownership has not moved."""
        running = [name for name in self.survivors if self.cluster.processes[name].poll() is None]
        owner = self.owner_seen_by(running[0])
        return owner if owner in running else None

    def assert_moved(self):
        """Call it before the old owner is back. Ownership moves with the next write to the shard."""
        return until(self.new_owner, 30, f"another node takes shard {self.shard} over from {self.owner}")
