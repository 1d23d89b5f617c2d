"""A real PostgreSQL server on loopback, with its own data. `ops/install-packages test` installs the programs."""
import glob
import json
import os
import shutil
import signal
import subprocess
import tempfile

from local_cluster import free_ports, until


def postgres_program(name):
    installed = sorted(glob.glob(f"/usr/lib/postgresql/*/bin/{name}"))
    assert installed, "PostgreSQL is not installed: run ops/install-packages test"
    return installed[-1]


class Postgres:
    def __init__(self, primary=None):
        """With `primary`, it is a standby of that server."""
        self.folder = tempfile.mkdtemp(prefix="paxledger-postgres-")
        self.port = free_ports(1)[0]
        self.url = f"postgresql://postgres@127.0.0.1:{self.port}/postgres"
        self.user = "nobody" if os.geteuid() == 0 else None  # the server does not run as root
        if self.user:
            shutil.chown(self.folder, self.user)
        name, *flags = (["pg_basebackup", "--dbname", primary.url, "--write-recovery-conf", "--checkpoint=fast"] if primary else
                        ["initdb", "--auth=trust", "--username=postgres", "--encoding=UTF8", "--locale=C"])
        subprocess.run([postgres_program(name), "--no-sync", "--pgdata=data", *flags],
                       cwd=self.folder, user=self.user, check=True, capture_output=True)
        self.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.crash()
        shutil.rmtree(self.folder, ignore_errors=True)

    def start(self):
        with open(os.path.join(self.folder, "log"), "ab") as log:
            self.process = subprocess.Popen([postgres_program("postgres"), "-D", "data", "-h", "127.0.0.1", "-p", str(self.port), "-k", ""],
                                            cwd=self.folder, user=self.user, stdout=log, stderr=log)
        until(lambda: subprocess.run([postgres_program("pg_isready"), "--quiet", "--dbname", self.url], check=False).returncode == 0,
              120, "PostgreSQL serves")

    def crash(self):
        """An immediate shutdown, after which the next start recovers from the write-ahead log."""
        self.process.send_signal(signal.SIGQUIT)
        self.process.wait()

    def run(self, sql, schema="paxledger"):
        done = subprocess.run([postgres_program("psql"), "--no-psqlrc", "--quiet", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1", self.url],
                              input=f"SET search_path = \"{schema}\"; SET timezone = 'UTC'; {sql}", capture_output=True, encoding="utf-8",
                              check=False, env={**os.environ, "PGCLIENTENCODING": "UTF8"})
        assert done.returncode == 0, done.stderr
        return done.stdout

    def rows(self, query, schema="paxledger"):
        """As dictionaries. Integers are exact."""
        return json.loads(self.run(f"SELECT coalesce(json_agg(r), '[]') FROM ({query}) r", schema))
