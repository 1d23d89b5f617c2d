"""Sends two-phase transfers to TigerBeetle 0.17 through its C client library. Its own benchmark never posts a pending transfer."""
from __future__ import annotations

import array
import collections
import concurrent.futures
import contextlib
import ctypes
import itertools
import queue
import random
import time
from typing import Any

CREATE_ACCOUNTS, CREATE_TRANSFERS = 146, 147
CREATED = 0xFFFF_FFFF
RESPONSE_TIMEOUT_S = 120
BATCH_MAX = 8189
# Accounts and transfers are 16 words of 64 bits. These are the positions of their fields; an id and an amount take two words.
WORDS = 16
ID, DEBIT, CREDIT, AMOUNT, PENDING_ID, TIMEOUT, LEDGER_CODE_FLAGS = 0, 2, 4, 6, 8, 13, 14
LEDGER_AND_CODE = 1 | 1 << 32
FLAGS_SHIFT = 48
DEBITS_MUST_NOT_EXCEED_CREDITS, PENDING, POST_PENDING = 2, 2, 4
ALL_BITS = 2**64 - 1
Completion = ctypes.CFUNCTYPE(None, ctypes.c_size_t, ctypes.c_void_p, ctypes.c_uint64, ctypes.c_void_p, ctypes.c_uint32)
# Without it, the library prints a warning for each connection attempt while the replicas start.
DISCARD_LOG = ctypes.CFUNCTYPE(None, ctypes.c_int, ctypes.c_void_p, ctypes.c_uint32)(lambda _level, _text, _size: None)


class Packet(ctypes.Structure):
    _fields_ = [("context", ctypes.c_void_p), ("data", ctypes.c_void_p), ("size", ctypes.c_uint32), ("tag", ctypes.c_uint16),
                ("operation", ctypes.c_uint8), ("status", ctypes.c_uint8), ("private", ctypes.c_uint8 * 64)]


def records(count: int, flags: int, fields: dict[int, Any]) -> array.array[int]:
    """Each field is one number for all records, or a sequence with a number for each. Filling columns keeps Python's share of the time small."""
    one = array.array("Q", bytes(8 * WORDS))
    one[LEDGER_CODE_FLAGS] = LEDGER_AND_CODE | flags << FLAGS_SHIFT
    for position, value in fields.items():
        one[position] = value if isinstance(value, int) else 0
    words = one * count
    for position, value in fields.items():
        if not isinstance(value, int):
            words[position::WORDS] = array.array("Q", value)
    return words


class Session:
    """One client, with one request in flight."""

    def __init__(self, library: ctypes.CDLL, addresses: str) -> None:
        self.library, self.client = library, (ctypes.c_uint64 * 4)()
        self.responses: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        self.completion = Completion(lambda _context, _packet, _time, data, size: self.responses.put(ctypes.string_at(data, size) if size else b""))
        status = library.tb_client_init(self.client, bytes(16), addresses.encode(), len(addresses), ctypes.c_size_t(0), self.completion)
        if status != 0:
            raise AssertionError(f"tb_client_init returned {status}")

    def close(self) -> None:
        self.library.tb_client_deinit(self.client)

    def create(self, operation: int, words: array.array[int]) -> None:
        # The library uses both until it responds, which after a timeout is in `close`.
        self.words, self.packet = words, Packet(data=words.buffer_info()[0], size=8 * len(words), operation=operation)
        if self.library.tb_client_submit(self.client, ctypes.byref(self.packet)) != 0:
            raise AssertionError("tb_client_submit rejected a request")
        try:
            statuses = array.array("I", self.responses.get(timeout=RESPONSE_TIMEOUT_S))[2::4]
        except queue.Empty:
            raise AssertionError(f"TigerBeetle did not respond in {RESPONSE_TIMEOUT_S} s") from None
        if statuses.count(CREATED) != len(words) // WORDS:
            raise AssertionError(f"TigerBeetle returned the packet status {self.packet.status}, and the results {sorted(set(statuses))}")


class TwoPhaseLoad:
    """Holds between funded accounts with limits, and captures of the oldest holds."""

    DRAWS = 1 << 20

    def __init__(self, library: str, addresses: str, accounts: int, batch: int, timeout_seconds: int) -> None:
        self.library, self.addresses, self.accounts, self.batch = ctypes.CDLL(library), addresses, accounts, batch
        self.library.tb_client_register_log_callback(DISCARD_LOG, False)
        self.timeout_seconds = timeout_seconds
        self.epoch = time.time_ns()  # the upper word of all ids, so that they ascend as TigerBeetle recommends
        self.first_ids = itertools.count(1, BATCH_MAX)
        debits = random.choices(range(accounts), k=self.DRAWS)
        distances = random.choices(range(1, accounts), k=self.DRAWS)
        self.debits = array.array("Q", (1 + debit for debit in debits))
        self.credits = array.array("Q", (1 + (debit + distance) % accounts for debit, distance in zip(debits, distances)))
        self.amounts = array.array("Q", random.choices(range(1, 201), k=self.DRAWS))
        self.open_holds: collections.deque[range] = collections.deque()

    def session(self) -> contextlib.closing[Session]:
        return contextlib.closing(Session(self.library, self.addresses))

    def transfer(self, session: Session, count: int, flags: int, fields: dict[int, Any]) -> range:
        first = next(self.first_ids)
        ids = range(first, first + count)
        session.create(CREATE_TRANSFERS, records(count, flags, {ID: ids, ID + 1: self.epoch, **fields}))
        return ids

    def prepare(self, funds: int, open_holds: int) -> None:
        world = self.accounts + 1
        with self.session() as session:
            session.create(CREATE_ACCOUNTS, records(1, 0, {ID: world, ID + 1: self.epoch}))
            for first in range(1, world, BATCH_MAX):
                ids = range(first, min(first + BATCH_MAX, world))
                session.create(CREATE_ACCOUNTS, records(len(ids), DEBITS_MUST_NOT_EXCEED_CREDITS, {ID: ids, ID + 1: self.epoch}))
                self.transfer(session, len(ids), 0, {DEBIT: world, DEBIT + 1: self.epoch, CREDIT: ids, CREDIT + 1: self.epoch, AMOUNT: funds})
            for _ in range(open_holds // self.batch):
                self.hold(session)

    def hold(self, session: Session) -> None:
        first = random.randrange(self.DRAWS - self.batch)
        drawn = slice(first, first + self.batch)
        self.open_holds.append(self.transfer(session, self.batch, PENDING, {
            DEBIT: self.debits[drawn], DEBIT + 1: self.epoch, CREDIT: self.credits[drawn], CREDIT + 1: self.epoch, AMOUNT: self.amounts[drawn],
            TIMEOUT: self.timeout_seconds << 32}))

    def capture(self, session: Session) -> None:
        self.transfer(session, self.batch, POST_PENDING,
                      {PENDING_ID: self.open_holds.popleft(), PENDING_ID + 1: self.epoch, AMOUNT: ALL_BITS, AMOUNT + 1: ALL_BITS})

    def run(self, in_flight: int, warm_up_s: float, seconds: float) -> tuple[float, float]:
        """Returns the captures per second after the warm-up, and the number of all captures."""
        start = time.monotonic() + warm_up_s

        def client(_: int) -> list[float]:
            captured_at = []
            with self.session() as session:
                while time.monotonic() < start + seconds:
                    self.hold(session)
                    self.capture(session)
                    captured_at.append(time.monotonic())
            return captured_at
        with concurrent.futures.ThreadPoolExecutor(in_flight) as pool:
            times = list(itertools.chain.from_iterable(pool.map(client, range(in_flight))))
        return sum(start <= at < start + seconds for at in times) * self.batch / seconds, len(times) * self.batch
