"""Kills the courier and each of two clusters at every step of a payment between them, and checks that the sum of money stays the same.

Each round stops one payment before each request, and one after it, for delivered and for declined payments. It then kills all couriers, or all
nodes of one cluster. Afterwards, two couriers at once finish the payments.
"""
from __future__ import annotations

import argparse
import contextlib
import signal

from courier_route import NAME, Pause, PausingProxy, Route, result_of  # type: ignore
from local_cluster import Cluster, until  # type: ignore

AMOUNT = 700
VICTIMS = ("courier", "source", "destination")
STEPS = {"delivered": ("charge", "deliver", "capture"), "returned": ("charge", "deliver", "refund", "void")}


def post(cluster: Cluster, path: str, body: object, method: str = "POST") -> None:
    status, response = cluster.call(cluster.names[0], method, f"/v1/ledgers/main/{path}", body)
    if status not in (200, 201):
        raise AssertionError(f"{method} {path}: {status} {response}")


def balance(cluster: Cluster, account: str) -> int:
    return int(cluster.balance(cluster.names[0], account))


class Drill:
    """Each payment has its own payer and payee, whose accounts have the payment's name."""

    def __init__(self, source: Cluster, destination: Cluster) -> None:
        self.source, self.destination = source, destination
        self.route = Route(source, destination)
        self.outcomes: dict[str, str] = {}  # that the payments must have
        self.problems: list[str] = []
        source.open_account("bank")
        self.expect("setup", self.route.run("setup"), (0, ""))

    def expect(self, what: str, found: object, expected: object) -> None:
        if found != expected:
            self.problems.append(f"{what}: {found} instead of {expected}")

    def prepare(self, victim: str, outcome: str, step: str, booked: bool) -> Pause:
        name = f"{victim}-{outcome}-{'after' if booked else 'before'}-{step}"
        self.outcomes[name] = outcome
        self.source.open_account(name, limit="debits_must_not_exceed_credits")
        post(self.source, "transfers", {"id": name, "debit_account": "bank", "credit_account": name, "amount": str(AMOUNT)})
        self.destination.open_account(name)
        if outcome == "returned":
            post(self.destination, f"accounts/{name}", {"frozen": "both"}, "PATCH")
        return Pause(name, step, booked)

    def balances(self, name: str) -> tuple[int, int]:
        return balance(self.source, name), balance(self.destination, name)

    def check_paused(self, pause: Pause) -> None:
        """Shows that the payment stopped at the intended step, and that the money is never on both sides."""
        outcome = self.outcomes[pause.payment]
        done = STEPS[outcome][:STEPS[outcome].index(pause.step) + pause.booked]
        payer = 0 if "charge" in done and "refund" not in done else AMOUNT
        payee = AMOUNT if "deliver" in done and outcome == "delivered" else 0
        self.expect(f"payer and payee of the paused payment {pause.payment}", self.balances(pause.payment), (payer, payee))

    def interrupt(self, victim: str, pauses: list[Pause]) -> None:
        with contextlib.ExitStack() as stack:
            proxies = [stack.enter_context(PausingProxy(cluster, pauses)) for cluster in (self.source, self.destination)]
            route = Route(self.source, self.destination, source=proxies[0].side, destination=proxies[1].side)
            couriers = []
            for pause in pauses:
                stack.callback(pause.released.set)
                couriers.append(stack.enter_context(route.start("pay", pause.payment, pause.payment, pause.payment, AMOUNT)))

            def stop_those_that_wait() -> bool:
                """Otherwise a courier would time out and go on while the others start."""
                waiting = [courier for pause, courier in zip(pauses, couriers) if pause.reached.is_set()]
                for courier in waiting:
                    courier.send_signal(signal.SIGSTOP)
                return len(waiting) == len(couriers)
            until(stop_those_that_wait, 120, "every courier has reached its step")
            for pause in pauses:
                self.check_paused(pause)
            self.expect(f"reconcile before the {victim} is killed", self.route.run("reconcile"), (0, "differences: 0"))
            if victim == "courier":
                for courier in couriers:
                    courier.kill()
                return  # which releases the requests: they arrive after their senders have died
            cluster = self.source if victim == "source" else self.destination
            for node in cluster.names:
                cluster.kill(node)
            for pause, courier in zip(pauses, couriers):
                pause.released.set()
                courier.send_signal(signal.SIGCONT)
            cluster.start()
            cluster.wait_ready()
            for pause, courier in zip(pauses, couriers):
                code, output = result_of(courier)
                if code != 1 or "Traceback" in output:  # a courier may give up, but must not report a wrong outcome
                    self.expect("the interrupted courier reported", output, f"{NAME}:{pause.payment} {self.outcomes[pause.payment]}")

    def recover(self, pauses: list[Pause]) -> None:
        names = [pause.payment for pause in pauses if pause.step == "charge"]  # the application repeats these, because there may be no hold yet
        with contextlib.ExitStack() as stack:
            couriers = [stack.enter_context(self.route.start("pay", name, name, name, AMOUNT)) for name in names]
            for name, courier in zip(names, couriers):
                self.expect("the repeated payment reported", result_of(courier)[1], f"{NAME}:{name} {self.outcomes[name]}")
        with self.route.start("run") as first, self.route.start("run") as second:
            for code, output in map(result_of, (first, second)):
                self.expect(f"the exit code of a courier that printed {output!r}", code, 0)

    def check_finished(self) -> int:
        """Returns the sum of all payers and payees."""
        balances = {name: self.balances(name) for name in self.outcomes}
        for name, outcome in self.outcomes.items():
            self.expect(f"payer and payee of {name}", balances[name], (0, AMOUNT) if outcome == "delivered" else (AMOUNT, 0))
        total = sum(payer + payee for payer, payee in balances.values())
        self.expect("the sum over both clusters", total, AMOUNT * len(balances))
        self.expect("the due-to account", balance(self.source, f"{NAME}:due-to"), balance(self.destination, f"{NAME}:due-from"))
        transit = self.source.call(self.source.names[0], "GET", f"/v1/ledgers/transit/accounts/{NAME}")[1]["balances"]
        self.expect("the balance and the holds of the transit account", (transit["balance"], transit["debits_pending"]), ("0", "0"))
        self.expect("reconcile", self.route.run("reconcile"), (0, "differences: 0"))
        return total

    def play(self, victim: str) -> None:
        pauses = [self.prepare(victim, outcome, step, booked) for outcome, steps in STEPS.items() for step in steps for booked in (False, True)]
        self.interrupt(victim, pauses)
        self.recover(pauses)
        total = self.check_finished()
        print(f"killed the {victim} at {len(pauses)} points: both clusters together have {total} of {AMOUNT * len(self.outcomes)}", flush=True)


def drill() -> list[str]:
    """Runs on two new clusters, and returns the problems that it found."""
    with Cluster(shards=4, spread=True) as source, Cluster(shards=4, spread=True) as destination:
        clusters = {"source": source, "destination": destination}
        try:
            for cluster in clusters.values():
                cluster.start()
            for cluster in clusters.values():
                cluster.wait_ready()
            running = Drill(source, destination)
            if running.problems:
                return running.problems
            for victim in VICTIMS:
                running.play(victim)
        except AssertionError as error:
            return [f"the drill could not continue: {error}"]
        for name, cluster in clusters.items():
            if (audit := cluster.ledgerctl("audit", "run", check=False)).returncode != 0:
                running.problems.append(f"the audit of the {name} failed: {audit.stdout}{audit.stderr}")
    print(f"{len(running.outcomes)} payments between two clusters, 2 audits, {len(running.problems)} problems", flush=True)
    return running.problems


def main(words: list[str]) -> int:
    argparse.ArgumentParser(prog="ops/drill two-clusters", description=__doc__).parse_args(words)
    problems = drill()
    for problem in problems:
        print(problem)
    return 1 if problems else 0
