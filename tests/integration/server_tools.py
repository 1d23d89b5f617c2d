#!/usr/bin/python3
"""Stands in for `ssh`, `systemctl`, `journalctl` and, without root, `runuser` on the servers of servers.py.

It acts by the name that it is called with.
"""
import os
import pathlib
import pwd
import re
import signal
import subprocess
import sys
import time

UNIT = next((word for word in sys.argv[1:] if re.fullmatch(r"paxledger(@[\w-]+)?", word)), "")
PID, LOG = pathlib.Path(f"/run/{UNIT}.pid"), pathlib.Path(f"/run/{UNIT}.log")
SERVERS = pathlib.Path(os.environ["SERVERS"])


def is_running(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(") ", 1)[1][0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def is_active():
    return PID.exists() and is_running(PID.read_text())


def ssh(words):
    """Runs the command with the host's own /etc, /var/lib and /run. It never opens a connection."""
    host, command = words[words.index("--") + 1:]
    root = SERVERS / "hosts" / host
    if not root.is_dir():
        print(f"ssh: connect to host {host}: No route to host", file=sys.stderr)
        sys.exit(255)
    mounts = {SERVERS / "tools": "/usr/local/sbin", SERVERS / "bin": "/usr/local/bin", SERVERS / "mnt": "/mnt",
              root / "var": "/var/lib", root / "run": "/run", root / "etc": "/etc"}
    script = "".join(f"mount --no-mtab --bind '{source}' {target} && " for source, target in mounts.items()) + command
    namespaces = ["--mount"] if os.geteuid() == 0 else ["--user", "--map-root-user", "--mount"]
    os.execvpe("unshare", ["unshare", *namespaces, "sh", "-c", script],
               {"SERVERS": str(SERVERS), "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"})


def start():
    """Follows the unit's command, user and writable folders."""
    units = pathlib.Path("/etc/systemd/system")
    name, at, instance = UNIT.partition("@")
    unit = "".join(path.read_text() for path in [units / f"{name}{at}.service", *units.glob(f"{UNIT}.service.d/*.conf")]).replace("%i", instance)
    settings = dict(re.findall(r"^(\w+)=(.*)$", unit, re.M))
    user = pwd.getpwnam(settings["User"])
    runtime = pathlib.Path("/run", settings["RuntimeDirectory"])
    runtime.mkdir(exist_ok=True)
    os.chown(runtime, user.pw_uid, user.pw_gid)
    writable = [f"/var/lib/{name}" for name in settings["StateDirectory"].split()]
    writable += [path.lstrip("-") for path in settings.get("ReadWritePaths", "").split() if os.path.exists(path.lstrip("-"))]
    script = [f"mount --no-mtab --bind {path} {path}" for path in writable]
    script += [f"mount --no-mtab -o remount,bind,ro {path}" for path in ("/etc", "/var/lib", "/mnt")]
    become = f"setpriv --reuid {user.pw_uid} --regid {user.pw_gid} --clear-groups" if user.pw_uid else ""
    script.append(f"exec {become} {settings['ExecStart']}")
    with LOG.open("w") as log:
        node = subprocess.Popen(["unshare", "--mount", "sh", "-c", " && ".join(script)], cwd=settings["WorkingDirectory"], stdin=subprocess.DEVNULL,
                                stdout=log, stderr=log, umask=int(settings["UMask"], 8))
    PID.write_text(str(node.pid))
    while " serving " not in LOG.read_text():
        if node.poll() is not None:
            sys.exit(1)
        time.sleep(0.05)


def systemctl(words):
    if words[0] == "is-active":
        sys.exit(0 if is_active() else 3)
    if words[0] == "is-enabled":
        sys.exit(0 if PID.exists() else 1)
    if words[0] in ("disable", "restart") and is_active():
        os.kill(int(PID.read_text()), signal.SIGINT)
        while is_active():
            time.sleep(0.05)
        PID.unlink()
    if words[0] in ("enable", "restart") and not is_active():
        start()


if __name__ == "__main__":
    {"ssh": ssh, "systemctl": systemctl, "journalctl": lambda _: print(LOG.read_text()[-1500:]),
     "runuser": lambda words: os.execvp(words[3], words[3:])}[os.path.basename(sys.argv[0])](sys.argv[1:])
