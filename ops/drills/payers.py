"""The load of a drill, what its clients saw, and whether the books say the same."""
from __future__ import annotations

import array
import collections
import contextlib
import csv
import secrets
import signal
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path

from target import DrillError, Target, run, until

ACCOUNTS = 1000
LIMITS_MS = (100, 1000)
# Who is counted, with which client, within which time. For a plain client whatever had to be sent again has failed.
VIEWS = [(what, client, limit) for what in ("payments", "all") for client in ("library", "plain") for limit in LIMITS_MS]
View = tuple[str, str, int]


@dataclass
class Second:
    """The requests that were due in it; `posted` and `gap_ms` are of those that were answered in it."""
    due: collections.Counter[str] = field(default_factory=collections.Counter)
    bad: collections.Counter[View] = field(default_factory=collections.Counter)
    took_ms: array.array[float] = field(default_factory=lambda: array.array("f"))
    failed: int = 0
    posted: int = 0
    gap_ms: float = 0


class Payers:
    """Clients that know one address pay at a steady rate, in a new ledger that is spread over all shards, and read beside every tenth payment."""

    def __init__(self, target: Target, rate: int, folder: Path, stack: contextlib.ExitStack) -> None:
        self.target, self.events = target, folder / "events.csv"
        self.ledger = time.strftime("drill-%Y%m%d-") + secrets.token_hex(3)
        self.seconds: dict[int, Second] = collections.defaultdict(Second)  # by the monotonic clock
        first = target.nodes[0]
        target.read(first, "/v1/ledgers", {"id": self.ledger, "placement": "spread"})
        announced = all("url" in door for door in target.read(first, "/v1/doors")["data"])
        bench = ["ledger-bench", "--ledger", self.ledger, "--accounts", str(ACCOUNTS), "--warmup", "1ms",
                 *(["--endpoints", target.doors[first]] if announced else [])]
        run(*bench, "--transfers", 1, "--connections", 1, environment=target.environment)
        self.baseline = self.totals(first)
        self.expected = self.baseline.copy()
        self.process = stack.enter_context(subprocess.Popen(
            [*bench, "--opened", "--rate", str(rate), "--connections", "96", "--reads", "10", "--duration", "1000h", "--events", self.events],
            env=target.environment, stdout=subprocess.DEVNULL))
        stack.callback(self.process.kill)

    def totals(self, node: str) -> collections.Counter[tuple[str, str]]:
        """By account and side, so that a lost transfer cannot hide behind one in the other direction."""
        totals: collections.Counter[tuple[str, str]] = collections.Counter()
        cursor = ""
        while True:
            page = self.target.read(node, f"/v1/ledgers/{self.ledger}/accounts?limit=1000{cursor}")
            for account in page["data"]:
                for side in ("debit", "credit"):
                    totals[account["id"], side] = int(account["balances"][f"{side}s_posted"])
            if not page["has_more"]:
                return totals
            cursor = "&cursor=" + page["next_cursor"]

    def stop(self) -> None:
        if self.process.poll() is not None:
            raise DrillError(f"ledger-bench exited early with code {self.process.returncode}")
        self.process.send_signal(signal.SIGINT)
        self.process.wait()
        last_us = 0
        with open(self.events, newline="", encoding="utf-8") as file:
            for row in csv.DictReader(file):
                self.count(row)
                if row["outcome"] == "posted":
                    done_us = int(row["done_us"])
                    second = self.seconds[done_us // 1_000_000]
                    second.posted += 1
                    second.gap_ms, last_us = max(second.gap_ms, (done_us - (last_us or done_us)) / 1000), done_us
                if row["outcome"] == "posted" or (row["outcome"] == "unknown" and self.settle(row["id"])):
                    for side in ("debit", "credit"):
                        self.expected[f"bench:{row[side]}", side] += int(row["amount"])

    def count(self, row: dict[str, str]) -> None:
        second = self.seconds[int(row["sent_us"]) // 1_000_000]
        took_ms = (int(row["done_us"]) - int(row["sent_us"])) / 1000
        right = row["outcome"] in ("posted", "read")  # every account has funds, so no refusal is true
        second.failed += not right
        if row["id"]:
            second.took_ms.append(took_ms)
        for what in ("payments", "all") if row["id"] else ("all",):
            second.due[what] += 1
            for limit in LIMITS_MS:
                if not right or took_ms > limit:
                    second.bad[what, "library", limit] += 1
                if not right or took_ms > limit or row["attempts"] != "1":
                    second.bad[what, "plain", limit] += 1

    def settle(self, transfer: str) -> bool:
        """Whether a transfer of unknown outcome is posted. A 404 only means "not yet", so its id is cancelled first."""
        def is_final() -> bool:
            code, _ = self.target.call(self.target.nodes[0], f"/v1/ledgers/{self.ledger}/transfers/{transfer}/cancel", {})
            return code in (200, 404, 409)  # 404 and 409: the cluster is too old to cancel
        until(is_final, 60, f"{transfer} is cancelled or has an outcome")
        return self.was_posted(transfer)

    def was_posted(self, transfer: str) -> bool:
        said: list[object] = []

        def has_outcome() -> bool:
            code, body = self.target.call(self.target.nodes[0], f"/v1/ledgers/{self.ledger}/transfers/{transfer}")
            said.append({200: body.get("status"), 404: "absent"}.get(code, "in_doubt"))
            return said[-1] != "in_doubt"
        until(has_outcome, 60, f"{transfer} has an outcome")
        return said[-1] == "posted"

    def untold(self, accounts: set[str]) -> list[str]:
        """Transfers between these accounts that are in the books, though their clients were told that nothing had happened."""
        with open(self.events, newline="", encoding="utf-8") as file:
            return [f"{row['id']} was booked, but its client saw '{row['outcome']}' after {row['attempts']} attempts"
                    for row in csv.DictReader(file) if row["id"] and row["outcome"] not in ("posted", "unknown")
                    and f"bench:{row['debit']}" in accounts and self.was_posted(row["id"])]

    def unexplained(self, accounts: set[str]) -> list[str]:
        """The lines of these accounts that stand there twice, or came after the baseline by no transfer that a client knows as posted."""
        with open(self.events, newline="", encoding="utf-8") as file:
            told = {row["id"]: row["outcome"] for row in csv.DictReader(file)}
        found = []
        for account in sorted(accounts)[:4]:
            seen: set[str] = set()
            sums = {"debit": 0, "credit": 0}
            query = ""
            while True:
                page = self.target.read(self.target.nodes[0], f"/v1/ledgers/{self.ledger}/accounts/{account}/postings?limit=1000{query}")
                for line in page["data"]:
                    transfer = line["transfer_id"]
                    sums[line["side"]] += int(line["amount"])
                    later = sums[line["side"]] > self.baseline[account, line["side"]]
                    if transfer in seen or (later and told.get(transfer) != "posted"):
                        saw = f"its client saw '{told[transfer]}'" if transfer in told else "unknown to the clients"
                        why = "booked twice" if transfer in seen else saw
                        found.append(f"{account}: {line['side']} {line['amount']} by {transfer} at {line['committed_at']}, {why}")
                    seen.add(transfer)
                if not page["has_more"]:
                    break
                query = "&cursor=" + page["next_cursor"]
        return found

    def compare(self) -> tuple[set[str], set[str]]:
        """Accounts that on any node lack a transfer that clients were told of, and those with one too many."""
        lost: set[str] = set()
        doubled: set[str] = set()
        for node in self.target.nodes:
            totals = self.totals(node)
            lost |= {account for account, _ in self.expected - totals}
            doubled |= {account for account, _ in totals - self.expected}
        return lost, doubled
