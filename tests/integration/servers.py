"""Servers with the package installed, for the pages about setting up and restoring a cluster.

Each server is a loopback address and a mount namespace with its own /etc, /var/lib and /run. They share /mnt. See server_tools.py.
"""
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest

from cluster import free_ports
from manual_pages import BIN, NEXT_STEP, ROOT, differences, steps_of

# Without root, a user namespace has only one user.
SERVICE_USER = 61234 if os.geteuid() == 0 else 0


def has_ipv6():
    try:
        with socket.socket(socket.AF_INET6) as probe:
            probe.bind(("::1", 0))
        return True
    except OSError:
        return False


HOSTS = {"db1.example": "localhost", "db2.example": "127.0.0.12", "db3.example": "::1" if has_ipv6() else "127.0.0.13",
         "db4.example": "127.0.0.14", "db5.example": "127.0.0.15", "db6.example": "127.0.0.16"}


_held_ports = []


def free_port_range(count):
    """The first of `count` consecutive ports, for the nodes of one server. They are held as `free_ports` holds them."""
    while True:
        first, = free_ports(1)
        try:
            for port in range(first + 1, first + count):
                _held_ports.append(socket.socket())
                _held_ports[-1].bind(("127.0.0.1", port))
                _held_ports[-1].setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        except OSError:
            continue
        return first


def section(page, heading):
    return (ROOT / "docs" / page).read_text(encoding="utf-8").split(f"# {heading}\n")[1].split("\n## ")[0]


class Servers:
    """The servers in HOSTS and an administration machine. Use as a context manager."""

    def __init__(self):
        namespaces = ["--mount"] if os.geteuid() == 0 else ["--user", "--map-root-user", "--mount"]
        if subprocess.run(["unshare", *namespaces, "true"], capture_output=True, check=False).returncode != 0:
            raise unittest.SkipTest("mount namespaces are not available")
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="paxledger-servers-"))
        self.work, self.mnt = self.folder / "work", self.folder / "mnt"
        self.https_port, self.peer_port = free_port_range(3), free_port_range(3)
        for folder in (self.work, self.mnt, self.folder / "tools"):
            folder.mkdir()
        (self.folder / "bin").symlink_to(BIN)
        for tool in ["ssh", "systemctl", "journalctl"] + ([] if SERVICE_USER else ["runuser"]):
            shutil.copy(pathlib.Path(__file__).with_name("server_tools.py"), self.folder / "tools" / tool)
        for host in ["admin", *HOSTS]:
            self.install(host)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for host in HOSTS:
            self.kill(host)
        shutil.rmtree(self.folder, ignore_errors=True)

    def root(self, host):
        return self.folder / "hosts" / HOSTS.get(host, host)

    def install(self, host):
        root = self.root(host)
        files = {"passwd": f"root:x:0:0::/:/bin/sh\npaxledger:x:{SERVICE_USER}:{SERVICE_USER}::/var/lib/paxledger:/usr/sbin/nologin\n",
                 "group": f"root:x:0:\npaxledger:x:{SERVICE_USER}:\n", "hosts": "127.0.0.1 localhost\n", "nsswitch.conf": "hosts: files\n",
                 "pam.d/runuser": "auth sufficient pam_rootok.so\nsession required pam_permit.so\n"}
        for unit in ("paxledger.service", "paxledger@.service"):
            files[f"systemd/system/{unit}"] = (ROOT / f"ops/package/{unit}.in").read_text().replace("@programs@", "/usr/local/bin")
        for name, text in files.items():
            (root / "etc" / name).parent.mkdir(parents=True, exist_ok=True)
            (root / "etc" / name).write_text(text)
        shutil.copy("/etc/ld.so.cache", root / "etc")
        for name in ("var", "run"):
            (root / name).mkdir()
        self.on(host, f"sh -s configure <<'END'\n{(ROOT / 'ops/package/postinst').read_text()}\nEND")

    def kill(self, host):
        for pid in self.root(host).glob("run/paxledger*.pid"):
            try:
                os.kill(int(pid.read_text()), signal.SIGKILL)
            except ProcessLookupError:
                pass
            pid.unlink()

    def destroy(self, host):
        self.kill(host)
        self.root(host).rename(tempfile.mkdtemp(dir=self.folder))

    def adapt(self, text):
        """Replaces the manual's hosts and ports."""
        text = text.replace("ledgerd setup create", f"ledgerd setup create --https-port {self.https_port} --peer-port {self.peer_port}")
        return re.sub(r"db\d\.example", lambda name: HOSTS[name[0]], text).replace(":7201", f":{self.peer_port}")

    def on(self, host, script, code=0):
        """Runs a Bash script as root, and returns its output."""
        with tempfile.NamedTemporaryFile("w", dir=self.folder) as file, tempfile.TemporaryFile("w+") as output:
            file.write(f"trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT\ncd {self.work}\n{self.adapt(script)}\n")
            file.flush()
            done = subprocess.run([self.folder / "tools/ssh", "--", HOSTS.get(host, host), f"timeout 240 bash -e {file.name}"], check=False,
                                  env={**os.environ, "SERVERS": str(self.folder)}, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            output.seek(0)
            text = output.read()
        assert done.returncode == code, f"exit code {done.returncode}, expected {code}:\n{script}\n{text}"
        return text

    def admin(self, script, code=0):
        return self.on("admin", script, code)

    def follow(self, page, before=""):
        """Runs the `sh` blocks of a part of the manual on the administration machine, and checks their `#>` lines."""
        steps = steps_of(page)
        assert steps, page
        output = self.admin("".join(f"{commands}\necho '{NEXT_STEP}'\n" for commands in [before, *(commands for commands, _ in steps)]))
        assert not differences(steps, output), f"{differences(steps, output)}\n{output}"
        return output
