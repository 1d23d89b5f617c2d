"""Makes each alert fire, types the commands of its entry in the runbook as they stand, and sees the alert go out."""
from __future__ import annotations

import os
import re
import shutil
import socket
import subprocess
import time
from collections.abc import Callable

import receiver
from faults import Episode
from lab import RESERVE_MIB, Lab
from target import BIN, ROOT, DrillError, run, until
from watcher import RULES, Watcher

NODE, OTHER = "dc2", "dc3"
KEY = WEBHOOK = "shop"
# The lab has no service manager and no time daemon: these ask the drill to do what they would.
STAND_INS = 'ask() { echo "$*" >&0; read -r code; return "$code"; }\nsystemctl() { ask systemctl "$@"; }\nchronyc() { ask chronyc "$@"; }\n'
# These take tens of millions of events.
NOT_PLAYED = ("WebhookEventsPileUp", "WebhookAboutToExpire", "WebhookExpired")


def alert_names() -> list[str]:
    return [name for name in re.findall(r"- alert: (\w+)", RULES.read_text()) if name not in NOT_PLAYED]


def entries() -> dict[str, str]:
    """By alert, its commands."""
    found = {}
    for section in (ROOT / "docs" / "operating" / "runbook.md").read_text().split("\n## ")[1:]:
        for name in section.split("\n")[0].split(", "):
            found[name] = "".join(re.findall(r"```sh\n(.*?)```", section, re.DOTALL))
    return found


def accept_wrong_clocks(lab: Lab) -> None:
    nodes = ("dc1", NODE, OTHER)
    for node in nodes:
        lab.do_jump_clock(node)
    lab.ledgerctl("cluster", "accept-clock", "--yes")
    time.sleep(2)  # the payers book at the wrong time
    for node in nodes:
        lab.do_set_clock(node)


def lose_two(lab: Lab) -> None:
    for action in ("freeze", "kill"):  # so that both are lost in the same moment
        for node in (NODE, OTHER):
            lab.act(action, node)


def reboot_beside_a_lost_node(lab: Lab) -> None:
    lab.do_kill(NODE)
    lab.do_power_off(OTHER)
    lab.do_power_on(OTHER)


def alter_a_balance(lab: Lab) -> None:
    for account in ("altered", "payee"):
        lab.ledgerctl("account", "open", account, "--asset", "USD/2")
    lab.read(NODE, "/v1/ledgers/main/accounts/altered")
    lab.stop(NODE)
    run(BIN / "tamper", lab.data(NODE) / "db", 12, "balance", "altered")
    lab.do_start(NODE)
    lab.wait_ready()
    lab.ledgerctl("transfer", "post", "--debit", "altered", "--credit", "payee", "--amount", "1.00")


def make_a_key_that_ends(lab: Lab) -> None:
    soon = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 3 * 86400))
    lab.ledgerctl("keys", "make", KEY, "--scopes", "reader", "--expires", soon, "--key-file", lab.folder / "ending.key")


def fail_a_webhook(lab: Lab, status: int) -> None:
    lab.receiver.status = status
    if not lab.read(NODE, "/v1/ledgers/main/webhooks")["data"]:
        lab.ledgerctl("webhook", "create", WEBHOOK, "--url", receiver.URL)
    for account in ("buyer", "seller"):
        lab.ledgerctl("account", "open", account, "--asset", "USD/2")
    lab.ledgerctl("transfer", "post", "--debit", "buyer", "--credit", "seller", "--amount", "1.00")


def refuse_for_days(lab: Lab) -> None:
    for node in lab.nodes:
        lab.configure(node, webhooks_faster=50_000)
        lab.stop(node)
        lab.do_start(node)
        lab.wait_ready()
    fail_a_webhook(lab, 400)


CAUSES: dict[str, Callable[[Lab], object]] = {
    "NodeDown": lambda lab: lab.do_kill(NODE),
    "NodeAway": lambda lab: lab.do_kill(NODE),
    "NoQuorum": lose_two,
    "InDoubt": lose_two,
    "DiskInDoubt": reboot_beside_a_lost_node,
    "BooksDiffered": alter_a_balance,
    "DiskLow": lambda lab: lab.do_fill_disk(NODE, 3 * RESERVE_MIB),
    "DiskFull": lambda lab: lab.do_fill_disk(NODE),
    "Lagging": lambda lab: lab.do_fill_disk(NODE),
    "ClockOff": lambda lab: lab.do_jump_clock(NODE),
    "ClockStepNotFollowed": lambda lab: lab.do_jump_clock(NODE),
    "ShardTimeAhead": accept_wrong_clocks,
    "CertificateExpires": lambda lab: lab.issue(NODE, "https", days=3),
    "CertificateUnread": lambda lab: (lab.etc(NODE) / "https.pem").write_text("cut off"),
    "ConfigurationUnread": lambda lab: (lab.etc(NODE) / "ledgerd.json").write_text("{"),
    "PaymentsSlow": lambda lab: lab.ledgerctl("cluster", "set", "payment.gather_us=150000", "--at-once"),
    "ReleaseWaits": lambda lab: lab.ledgerctl("cluster", "set", "request.timeout_ms=3000", "--ledger", "main", "--step", "1s"),
    "NodeRests": lambda lab: lab.ledgerctl("cluster", "set", "node.rest=1", "--node", NODE),
    "BackupOld": lambda lab: lab.do_kill("backup"),
    "BackupWriterDown": lambda lab: lab.do_kill("backup"),
    "KeyEnds": make_a_key_that_ends,
    "AccessUnread": lose_two,
    "WebhookBehind": lambda lab: fail_a_webhook(lab, 503),
    "WebhookDeadLetters": refuse_for_days,
}


def type_commands(lab: Lab, commands: str) -> None:
    known: dict[str, list[Callable[[], None]]] = {
        "systemctl restart paxledger": [lambda: lab.stop(NODE), lambda: lab.do_start(NODE)],
        "systemctl restart paxledger-backup": [lambda: lab.stop("backup"), lab.start_writer],
        "chronyc makestep": [lambda: lab.do_set_clock(NODE)]}
    names = {"node": NODE, "etc": str(lab.etc(NODE)), "data": str(lab.data(NODE)), "file": str(lab.data(NODE) / "filler"),
             "key": KEY, "webhook": WEBHOOK, "url": receiver.URL}
    ours, theirs = socket.socketpair()
    log = lab.folder / "runbook.log"
    with ours, theirs, open(log, "ab") as output:
        shell = subprocess.Popen(["bash", "-eu", "-c", STAND_INS + commands], cwd=lab.etc(NODE), env={**lab.environment, **names},
                                 stdin=theirs.fileno(), stdout=output, stderr=output)
        theirs.close()
        for line in map(str.strip, ours.makefile()):
            for step in known.get(line, []):
                step()
            os.write(ours.fileno(), b"0\n" if line in known else b"1\n")
    if shell.wait() != 0:
        raise DrillError(f"the runbook's commands exited with code {shell.returncode}:\n{commands}{log.read_text()[-1000:]}")


def rehearse(alert: str, lab: Lab, watcher: Watcher) -> Episode:
    until(lambda: alert not in watcher.firing(), 120, f"{alert} is not firing before the drill triggers it")
    lab.issue(NODE, "new", days=365)
    shutil.copy(lab.etc(NODE) / "ledgerd.json", lab.etc(NODE) / "good.json")
    began = time.monotonic()
    CAUSES[alert](lab)
    until(lambda: alert in watcher.firing(), 60, f"{alert} fires")
    if not alert.endswith("Down"):  # which only Prometheus can see
        until(lambda: alert in lab.ledgerctl("alerts"), 10, f"a node lists {alert}")
    lab.receiver.status = 200  # as the runbook asks of its owner
    typed = time.monotonic()
    type_commands(lab, entries()[alert])
    # An alert goes out too while its node cannot be read.
    until(lambda: lab.read(NODE, "/readyz"), 120, f"{NODE} is ready")
    time.sleep(4)
    until(lambda: alert not in watcher.firing(), 120, f"{alert} stops firing")
    ended = time.monotonic()
    lab.do_start(OTHER)
    lab.wait_ready()
    return Episode(alert, NODE, began, ended, f"fired after {typed - began:.0f} s; cleared {ended - typed:.0f} s after its runbook commands started")
