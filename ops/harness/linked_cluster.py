"""A local cluster whose nodes reach each other through relays, which can delay, narrow, cut or block each link. It needs no root."""
from __future__ import annotations

import asyncio
import contextlib
import dataclasses
import itertools
import json
import multiprocessing
import socket
import time
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any

from local_cluster import Cluster

Pair = tuple[str, str]


@dataclasses.dataclass(frozen=True)
class LinkFaults:
    """Each is a set of (from, to). Bytes that cannot pass wait, as they do in TCP."""

    cut: frozenset[Pair] = frozenset()
    blocked: frozenset[Pair] = frozenset()
    """Nothing passes, in either direction, on a connection that the first node has opened. A firewall rule does that."""
    slow: frozenset[Pair] = frozenset()
    narrow: frozenset[Pair] = frozenset()
    slow_seconds: float = 0.4
    narrow_bytes_per_second: int = 8000


class _Relay:
    """Runs in a process of its own, so that busy clients do not delay the links."""

    def __init__(self, delays: dict[Pair, float]) -> None:
        self.delays, self.faults, self.changed = delays, LinkFaults(), asyncio.Event()

    async def serve(self, listeners: dict[Pair, socket.socket], ports: dict[str, int], control: Connection) -> None:
        for dialled, listener in listeners.items():
            async def accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, dialled: Pair = dialled) -> None:
                with contextlib.closing(writer), contextlib.suppress(OSError):
                    far_reader, far_writer = await asyncio.open_connection("127.0.0.1", ports[dialled[1]])
                    await asyncio.gather(self.carry(reader, far_writer, dialled, dialled),
                                         self.carry(far_reader, writer, (dialled[1], dialled[0]), dialled))
            await asyncio.start_server(accept, sock=listener)
        with contextlib.suppress(EOFError):  # the drill has ended
            while True:
                self.faults = await asyncio.to_thread(control.recv)
                self.changed.set()
                self.changed = asyncio.Event()

    async def carry(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, way: Pair, dialled: Pair) -> None:
        pieces: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()
        delivery = asyncio.create_task(self.deliver(pieces, writer, way, dialled))
        while True:
            try:
                piece = await reader.read(1 << 16)
            except OSError:
                piece = b""
            pieces.put_nowait((time.monotonic() + (self.faults.slow_seconds if way in self.faults.slow else self.delays[way]), piece))
            if not piece:
                return await delivery

    async def deliver(self, pieces: asyncio.Queue[tuple[float, bytes]], writer: asyncio.StreamWriter, way: Pair, dialled: Pair) -> None:
        with contextlib.closing(writer):
            while True:
                due, piece = await pieces.get()
                await asyncio.sleep(due - time.monotonic())
                if way in self.faults.narrow:
                    await asyncio.sleep(len(piece) / self.faults.narrow_bytes_per_second)
                while way in self.faults.cut or dialled in self.faults.blocked:
                    await self.changed.wait()
                if not piece or writer.is_closing():
                    return
                writer.write(piece)


def _relay(delays: dict[Pair, float], listeners: dict[Pair, socket.socket], ports: dict[str, int], control: Connection) -> None:
    asyncio.run(_Relay(delays).serve(listeners, ports, control))


class LinkedCluster(Cluster):
    """Each node has its own copy of the genesis file, with its relays as the addresses of its peers (ADR 0006)."""

    def __init__(self, round_trip_ms: float = 0, **options: Any) -> None:
        super().__init__(**options)
        pairs = list(itertools.permutations(self.names, 2))
        listeners = {pair: socket.create_server(("127.0.0.1", 0)) for pair in pairs}
        for name in self.names:
            genesis = json.dumps(json.loads(Path(self.genesis).read_text(encoding="utf-8")))
            for peer in set(self.names) - {name}:
                genesis = genesis.replace(f':{self.peers[peer]}"', f':{listeners[name, peer].getsockname()[1]}"')
            Path(f"{self.genesis}.{name}").write_text(genesis, encoding="utf-8")
            self.write_config(name, genesis=f"{self.genesis}.{name}")
        delays = {(one, other): round_trip_ms / 2000 * (self.data_centres[one] != self.data_centres[other]) for one, other in pairs}
        context = multiprocessing.get_context("spawn")
        self._control, control = context.Pipe()
        self._relay = context.Process(target=_relay, args=(delays, listeners, self.peers, control), daemon=True)
        self._relay.start()
        for listener in listeners.values():
            listener.close()

    def __exit__(self, *error: object) -> None:
        self._relay.kill()
        self._relay.join()
        super().__exit__(*error)

    def set_links(self, faults: LinkFaults | None = None) -> None:
        """Replaces all earlier faults."""
        self._control.send(faults or LinkFaults())


def pairs_of(sources: list[str], targets: list[str]) -> frozenset[Pair]:
    return frozenset(itertools.product(sources, targets))


def both_ways(some: list[str], others: list[str]) -> frozenset[Pair]:
    return pairs_of(some, others) | pairs_of(others, some)
