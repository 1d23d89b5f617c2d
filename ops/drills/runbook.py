"""Makes each alert fire, types the commands of its entry in the runbook as they stand, and sees the alert go out."""
from __future__ import annotations

import contextlib
import os
import re
import secrets
import shutil
import socket
import subprocess
import time
from collections.abc import Callable

import receiver
from faults import Episode
from lab import ADDRESSES, MIB, RESERVE_MIB, Lab
from target import BIN, ROOT, DrillError, run, until
from watcher import RULES, Watcher

NODE, OTHER = "dc2", "dc3"
KEY = WEBHOOK = "shop"
SHARDS = 12
# The lab has no service manager, time daemon or fstab: these ask the drill to do what they would.
STAND_INS = 'ask() { echo "$*" >&0; read -r code; return "$code"; }\n' + "".join(
    f'{name}() {{ ask {name} "$@"; }}\n' for name in ("systemctl", "chronyc", "mount"))
RETENTION_ALERTS = ("WebhookEventsPileUp", "WebhookAboutToExpire", "WebhookExpired")


def alert_names() -> list[str]:
    return re.findall(r"- alert: (\w+)", RULES.read_text())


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
    run(BIN / "tamper", lab.data(NODE) / "db", SHARDS, "balance", "altered")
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


def restart_without_a_writer(lab: Lab) -> None:
    lab.do_kill("backup")
    lab.stop(NODE)
    lab.do_start(NODE)


def roll_back_all_disks(lab: Lab) -> None:
    """The cluster loses entries that were backed up. It writes them on a port that the payers do not know, so they lose no payment."""
    lab.stop("backup")
    for node in lab.nodes:
        lab.stop(node)
    for node in lab.nodes:
        lab.do_power_off(node)
        run("cp", "--sparse=always", lab.etc(node) / "disk", lab.etc(node) / "snapshot")
        lab.configure(node, port=7102)
        lab.do_power_on(node)
    hidden = ["--endpoints", ",".join(f"https://{address}:7102" for address in ADDRESSES.values())]
    until(lambda: lab.ledgerctl("status", *hidden), 120, "the cluster is ready on its other port")
    lab.ledgerctl("account", "create", "lost", "--asset", "USD/2", *hidden)
    lab.ledgerctl("backup", "run", "--once", "--to", lab.store(), "--recipient", lab.recipient, *hidden)
    for node in lab.nodes:
        lab.do_power_off(node)
    for node in lab.nodes:
        (lab.etc(node) / "snapshot").replace(lab.etc(node) / "disk")
        lab.configure(node)
        lab.do_power_on(node)
    lab.wait_ready()
    (lab.folder / "new-backup").mkdir()
    lab.start_writer()


def ledger_of_payers(lab: Lab) -> str:
    return str(next(ledger["id"] for ledger in lab.read(NODE, "/v1/ledgers")["data"] if ledger["id"].startswith("drill-")))


def retention_used_percent(lab: Lab) -> int:
    return max((alert["value"] for alert in lab.read(NODE, "/v1/alerts")["data"] if alert["name"] == "WebhookEventsPileUp"), default=0)


def pause_a_busy_webhook(lab: Lab) -> None:
    """With a retention of three minutes of the drill's load, instead of tens of millions of events."""
    ledger = ledger_of_payers(lab)
    if not lab.read(NODE, f"/v1/ledgers/{ledger}/webhooks")["data"]:
        if lab.read(NODE, "/v1/ledgers/main/webhooks")["data"]:
            lab.ledgerctl("webhook", "end", WEBHOOK)  # an idle webhook lets more events pass than this retention allows
        for node in lab.nodes:
            lab.configure(node, events_kept=lab.rate * 180 // SHARDS)
            lab.stop(node)
            lab.do_start(node)
            lab.wait_ready()
        lab.ledgerctl("webhook", "create", WEBHOOK, "--url", receiver.URL, "--max-events", "256", "--ledger", ledger)
    lab.ledgerctl("webhook", "pause", WEBHOOK, "--ledger", ledger)


def pause_a_webhook_for_too_long(lab: Lab) -> None:
    pause_a_busy_webhook(lab)
    until(lambda: retention_used_percent(lab) >= 100, 300, "the retention is used up")
    time.sleep(20)  # until the oldest events are trimmed
    lab.ledgerctl("webhook", "resume", WEBHOOK, "--ledger", ledger_of_payers(lab))


def lose_the_mirror_volume(lab: Lab) -> None:
    """An empty, read-only folder takes its place, as the mount point would."""
    lab.ledgerctl("account", "create", "customer", "--asset", "USD/2", "--subject", "1", "--personal", '{"name": "A customer"}')
    run("mount", "-t", "tmpfs", "-o", "ro", "none", lab.etc(NODE) / "mirror")


def change_one_signing_secret(lab: Lab) -> None:
    (lab.etc(NODE) / "signing.secret").write_text(secrets.token_hex(32))
    lab.stop(NODE)
    lab.do_start(NODE)


def lose_the_archive_volume(lab: Lab) -> None:
    lab.archive_all_history()
    run("mount", "-t", "tmpfs", "-o", "ro", "none", lab.archive)


def read_from_a_lost_archive(lab: Lab) -> None:
    lab.archive_all_history()
    for account in ("saver", "savings"):
        lab.ledgerctl("account", "create", account, "--asset", "USD/2")
    lab.ledgerctl("transfer", "create", "--id", "archived", "--debit", "saver", "--credit", "savings", "--amount", "1.00")
    until(lambda: lab.ledgerctl("archive", "wait"), 120, "the transfer is archived")
    lose_the_archive_volume(lab)
    lab.stop(NODE)  # which empties its caches
    lab.do_start(NODE)
    lab.wait_ready()
    with contextlib.suppress(DrillError):
        lab.read(NODE, "/v1/ledgers/main/transfers/archived")


def damage_an_archived_object(lab: Lab) -> None:
    lab.archive_all_history()
    lab.ledgerctl("archive", "wait")
    oldest = lab.read(NODE, "/v1/audit/archive/0?limit=1")["segments"][0]
    (lab.archive / oldest["object"]).write_bytes(b"damaged")
    with contextlib.suppress(DrillError):
        lab.ledgerctl("archive", "verify")


def mount_all(lab: Lab) -> None:
    for folder in (lab.etc(NODE) / "mirror", lab.archive):
        if folder.is_mount():
            run("umount", "--lazy", folder)


CAUSES: dict[str, Callable[[Lab], object]] = {
    "NodeDown": lambda lab: lab.do_kill(NODE),
    "NodeAway": lambda lab: lab.do_kill(NODE),
    "NoQuorum": lose_two,
    "InDoubt": lose_two,
    "DiskInDoubt": reboot_beside_a_lost_node,
    "BooksDiffered": alter_a_balance,
    "DiskLow": lambda lab: lab.do_fill_disk(NODE, shutil.disk_usage(lab.data(NODE)).free // MIB // 2),
    "DiskAlmostFull": lambda lab: lab.do_fill_disk(NODE, 3 * RESERVE_MIB),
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
    "BackupMissing": restart_without_a_writer,
    "BackupHistoryChanged": roll_back_all_disks,
    "BackupWriterDown": lambda lab: lab.do_kill("backup"),
    "KeyEnds": make_a_key_that_ends,
    "AccessUnread": lose_two,
    "WebhookBehind": lambda lab: fail_a_webhook(lab, 503),
    "WebhookDeadLetters": refuse_for_days,
    "WebhookEventsPileUp": pause_a_busy_webhook,
    "WebhookAboutToExpire": pause_a_busy_webhook,
    "WebhookExpired": pause_a_webhook_for_too_long,
    "KeyMirrorFailing": lose_the_mirror_volume,
    "KeyMirrorOld": lose_the_mirror_volume,
    "SecretFileExposed": lambda lab: (lab.etc(NODE) / "https.key").chmod(0o666),
    "SigningSecretDiffers": change_one_signing_secret,
    "ArchiveBehind": lose_the_archive_volume,
    "ArchiveUnreadable": read_from_a_lost_archive,
    "ArchiveDamaged": damage_an_archived_object,
    "TimersPaused": lambda lab: lab.ledgerctl("cluster", "set", "timers.paused=on", "--at-once"),
}


def type_commands(lab: Lab, commands: str, ledger: str) -> None:
    known: dict[str, list[Callable[[], object]]] = {
        "systemctl restart paxledger": [lambda: lab.stop(NODE), lambda: lab.do_start(NODE)],
        "systemctl restart paxledger-backup": [lambda: lab.stop("backup"), lab.start_writer],
        "mount --all": [lambda: mount_all(lab)],
        "chronyc makestep": [lambda: lab.do_set_clock(NODE)]}
    names = {"node": NODE, "etc": str(lab.etc(NODE)), "data": str(lab.data(NODE)), "file": str(lab.data(NODE) / "filler"),
             "key": KEY, "webhook": WEBHOOK, "url": receiver.URL, "store": str(lab.folder / "new-backup"), "PAXLEDGER_LEDGER": ledger,
             "secret": str(lab.etc(NODE) / "signing.secret"), "good": str(lab.folder / "door.key"), "backup": lab.store(),
             "backup_key": str(lab.folder / "books.key"), "archive": f"file:{lab.archive}", "archive_key": str(lab.folder / "archive.key")}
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
    until(lambda: alert in watcher.firing(), 240 if alert in RETENTION_ALERTS else 60, f"{alert} fires")
    if not alert.endswith("Down"):  # which only Prometheus can see
        until(lambda: alert in lab.ledgerctl("alerts"), 10, f"a node lists {alert}")
    lab.receiver.status = 200  # as the runbook asks of its owner
    typed = time.monotonic()
    type_commands(lab, entries()[alert], ledger_of_payers(lab) if alert in RETENTION_ALERTS else "main")
    # An alert goes out too while its node cannot be read.
    until(lambda: lab.read(NODE, "/readyz"), 120, f"{NODE} is ready")
    time.sleep(4)
    until(lambda: alert not in watcher.firing(), 120, f"{alert} stops firing")
    ended = time.monotonic()
    lab.do_start(OTHER)
    lab.wait_ready()
    return Episode(alert, NODE, began, ended, f"fired after {typed - began:.0f} s; cleared {ended - typed:.0f} s after its runbook commands started")
