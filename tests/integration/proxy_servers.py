"""Real proxies on loopback, in front of a test cluster. `ops/install-packages test` installs the programs."""
import contextlib
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile

from cluster import ROOT, free_ports, until


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextlib.contextmanager
def serving(words, config, **options):
    """Runs a program with the file that `config(port, folder)` returns as its last argument. Gives its port and its folder."""
    path = shutil.which(words[0], path="/usr/sbin:/usr/bin")
    assert path, f"{words[0]} is not installed: run ops/install-packages test"
    (port,) = free_ports(1)
    with tempfile.TemporaryDirectory() as name, open(f"{name}/output", "w", encoding="utf-8") as log:
        folder = pathlib.Path(name)
        folder.chmod(0o755)
        (folder / "settings.py").write_text(config(port, folder), encoding="utf-8")  # gunicorn needs that ending
        with subprocess.Popen([path, *words[1:], f"{name}/settings.py"], cwd=name, stdout=log, stderr=log, **options) as process:
            try:
                until(lambda: process.poll() is not None or listens(port), 60, f"{words[0]} listens")
                assert process.poll() is None, (folder / "output").read_text()
                yield port, folder
            finally:
                process.terminate()


def _of_the_manual(name, cluster, replacements):
    text = pathlib.Path(ROOT, "ops/package", name).read_text(encoding="utf-8")
    nodes = {f"db{number}.example:7101": f"127.0.0.1:{port}" for number, port in enumerate(cluster.https.values(), 1)}
    for old, new in (nodes | {"/etc/paxledger-proxy/ca.pem": cluster.ca} | replacements).items():
        assert old in text, old
        text = text.replace(old, new)
    return text


def nginx(cluster, locations=None, log='"$request" $status "$http_user_agent"'):
    """With the manual's configuration, or else a server with these locations. The folder has its access.log."""
    def config(port, folder):
        pem = f"{cluster.certificates}/dc1"
        if locations:
            server = f"server {{ listen 127.0.0.1:{port} ssl; ssl_certificate {pem}.pem; ssl_certificate_key {pem}.key; {locations} }}"
        else:
            server = _of_the_manual("nginx.conf", cluster, {"listen 443": f"listen 127.0.0.1:{port}", "/etc/paxledger-proxy/ledger": pem,
                                                            "ledger.example": "localhost"})
        folders = " ".join(f"{kind}_temp_path {folder};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        logging = f"log_format short '{log}'; access_log {folder}/access.log short;"
        return f"daemon off; master_process off; pid {folder}/pid; events {{}} http {{ {logging} {folders}\n{server} }}"
    return serving(["nginx", "-e", "stderr", "-c"], config)


def haproxy(cluster):
    def config(port, folder):
        (folder / "both.pem").write_text("".join(pathlib.Path(f"{cluster.certificates}/dc1.{kind}").read_text() for kind in ("pem", "key")))
        return _of_the_manual("haproxy.cfg", cluster, {":443": f"127.0.0.1:{port}", "/etc/paxledger-proxy/ledger-with-key.pem": f"{folder}/both.pem",
                                                       "maxconn 4000": "maxconn 200"})
    return serving(["haproxy", "-db", "-f"], config)


def tinyproxy(cluster, user, password):
    ports = "".join(f"ConnectPort {port}\n" for port in cluster.https.values())
    return serving(["tinyproxy", "-d", "-c"], lambda port, _: f"Listen 127.0.0.1\nPort {port}\nMaxClients 50\nBasicAuth {user} {password}\n{ports}")


def pgbouncer(postgres):
    """All clients share one session."""
    return serving(["pgbouncer"], lambda port, _: "\n".join([
        "[databases]", f"postgres = host=127.0.0.1 port={postgres.port} user=postgres", "[pgbouncer]", "listen_addr = 127.0.0.1",
        f"listen_port = {port}", "unix_socket_dir =", "auth_type = any", "pool_mode = transaction", "default_pool_size = 1", ""]),
        user="nobody" if os.geteuid() == 0 else None)
