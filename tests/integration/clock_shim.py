"""Wall clocks of a cluster's nodes that a test can set; see clock_shim.c."""
import os
import struct

from cluster import program


class ShimmedClocks:
    """Takes effect at the next start of each node of `cluster`."""

    def __init__(self, cluster):
        self.paths = {name: os.path.join(cluster.folder, f"{name}.clock") for name in cluster.names}
        for name, path in self.paths.items():
            with open(path, "wb") as file:
                file.write(bytes(8))
            cluster.environment[name] = {"LD_PRELOAD": program("paxledger_clock_shim.so"), "PAXLEDGER_CLOCK_FILE": path}

    def set(self, seconds_ahead, *names):
        """Of all nodes if none is named."""
        for name in names or self.paths:
            with open(self.paths[name], "r+b", buffering=0) as file:
                file.write(struct.pack("q", round(seconds_ahead * 1_000_000)))
