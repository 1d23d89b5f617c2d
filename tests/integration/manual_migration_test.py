#!/usr/bin/env python3
"""Follows docs/guides/migration.md with a real PostgreSQL that keeps taking payments. manual_test.py runs the page's `sh` block.

usage: manual_migration_test.py [Class.test...], as unittest
"""
import concurrent.futures
import itertools
import os
import pathlib
import re
import signal
import subprocess
import threading
import unittest
from typing import Any

from cluster import BIN, Cluster, until
from postgres_server import Postgres, postgres_program
from servers import section

HISTORY, CUSTOMERS = 6000, 50
OLD_DATA = f"""
CREATE ROLE app; CREATE SEQUENCE ids START {HISTORY + 1}; GRANT ALL ON accounts, payments, holds, ids TO app;
INSERT INTO accounts (id, overdraft) SELECT 'c:' || n, 10000 FROM generate_series(1, {CUSTOMERS}) n;
INSERT INTO accounts VALUES ('nostro', NULL), ('shop', NULL), ('c:empty', 0), ('c:debtor', 100), ('c:leaver', 0);
INSERT INTO accounts VALUES ('c:frozen', 0, 'debits', false), ('c:gone', 0, 'none', true);
INSERT INTO payments SELECT 'pg-' || n, 'nostro', 'c:' || n % {CUSTOMERS} + 1, n, date '2020-01-01' + n / 20, NULL, now() - interval '1 year'
FROM generate_series(1, {HISTORY}) n;
INSERT INTO payments SELECT *, now() - interval '1 month' FROM (VALUES
  ('debt', 'c:debtor', 'shop', 30000, date '2021-01-01', NULL), ('back', 'shop', 'c:debtor', 500, '2021-01-02', 'debt'),
  ('in', 'nostro', 'c:gone', 70, '2021-01-01', NULL), ('out', 'c:gone', 'c:frozen', 70, '2021-01-02', NULL),
  ('fee', 'c:frozen', 'shop', 10, '2021-01-03', NULL)) rows;
INSERT INTO holds VALUES ('hotel', 'c:1', 'shop', 800, now() + interval '7 days'), ('deposit', 'c:2', 'shop', 300, NULL),
  ('taxi', 'c:3', 'shop', 50, now() + interval '1 day'), ('stale', 'c:4', 'shop', 9, now() - interval '1 day');
"""
PAY = "INSERT INTO payments VALUES ('pg-' || nextval('ids'), 'c:{}', 'shop', 1, current_date) RETURNING id;"


def blocks(heading: str, language: str) -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```$", section("guides/migration.md", heading), re.S | re.M)


class Session:
    """A connection of the old system's application."""

    def __init__(self, postgres: Postgres) -> None:
        self.process = subprocess.Popen([postgres_program("psql"), "-XqAt", "--set=ON_ERROR_STOP=1", postgres.url], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.run("SET ROLE app; SELECT 1;")

    def __enter__(self) -> "Session":
        return self

    def __exit__(self, *_: object) -> None:
        self.process.communicate()

    def run(self, sql: str) -> str:
        """The one line that `sql` prints. It is empty after an error, which ends the session."""
        assert self.process.stdin and self.process.stdout
        print(sql, file=self.process.stdin, flush=True)
        return self.process.stdout.readline().strip()


class MigrationGuide(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = self.enterContext(Cluster(shards=4))
        self.cluster.start()
        self.postgres = self.enterContext(Postgres())
        self.cluster.wait_ready()
        self.folder = pathlib.Path(self.cluster.folder)
        (self.folder / "state").touch()
        self.sql(blocks("Migrate from another system", "sql")[0] + OLD_DATA)
        self.acknowledged: list[str] = []

    def sql(self, text: str) -> str:
        return str(self.postgres.run(text, schema="public")).strip()

    def start(self, commands: str) -> "subprocess.Popen[str]":
        """As if in one shell: functions and variables are kept for the next commands."""
        settings = {"PATH": os.pathsep.join([os.path.abspath(BIN), os.path.dirname(postgres_program("psql")), os.environ["PATH"]]),
                    "PAXLEDGER_ENDPOINTS": ",".join(f"https://127.0.0.1:{port}" for port in self.cluster.https.values()),
                    "PAXLEDGER_CA": self.cluster.ca, "PAXLEDGER_API_KEY_FILE": self.cluster.key_file, "OLD": self.postgres.url}
        keep = "{ declare -f; declare -p exported cutover PAXLEDGER_LEDGER 2>/dev/null || true; } >state"
        return subprocess.Popen(["bash", "-ec", f"source state\n{commands}\n{keep}"], cwd=self.folder, env=os.environ | settings, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)

    def finish(self, shell: "subprocess.Popen[str]", code: int = 0) -> str:
        output = shell.communicate(timeout=300)[0]
        self.assertEqual(shell.returncode, code, output)
        return output

    def bash(self, commands: str, code: int = 0) -> str:
        return self.finish(self.start(commands), code)

    def call(self, method: str, path: str, body: object = None, status: int = 200) -> Any:
        found, response = self.cluster.call("dc1", method, "/v1/ledgers/bank/" + path, body)
        self.assertEqual(found, status, response)
        return response

    def imported_cents(self) -> int:
        status, account = self.cluster.call("dc1", "GET", "/v1/ledgers/bank/accounts/nostro")
        return -int(account["balances"]["balance"]) if status == 200 else 0

    def take_payments(self, stop: threading.Event, open_seconds: float) -> None:
        """Until writes are revoked. A slow session commits after a fast one has committed higher ids."""
        with Session(self.postgres) as session:
            for customer in itertools.cycle(range(1, CUSTOMERS + 1)):
                id = session.run("BEGIN;" + PAY.format(customer))
                if not id or stop.wait(open_seconds):
                    return
                self.assertEqual(session.run("COMMIT; SELECT 1;"), "1")
                self.acknowledged.append(id)

    def load_with_crashes(self) -> None:
        (self.folder / "export.sql").write_text(blocks("2. Load", "sql")[0])
        export, _, last_command = blocks("2. Load", "bash")[0].rstrip().rpartition("\n")
        self.bash(export)
        slowly = last_command + " --batch 5 --clients 2"
        shell = self.start(slowly)
        until(self.imported_cents, 120, "the import books history")
        os.killpg(shell.pid, signal.SIGKILL)
        self.finish(shell, -signal.SIGKILL)
        self.assertIn("is not in the ledger", self.bash(last_command + " --check", 5))
        before, shell = self.imported_cents(), self.start(slowly)
        until(lambda: self.imported_cents() > before, 120, "the second import books history")
        self.cluster.kill("dc2")
        self.assertIsNone(shell.poll(), "the node was killed during the import")
        self.finish(shell)
        self.cluster.start("dc2")
        self.cluster.wait_ready()
        self.assertEqual(self.imported_cents(), int(self.sql("SELECT sum(cents) FROM payments WHERE debit = 'nostro'")))

    def find_differences(self) -> None:
        fresh = "export_since -infinity\n"
        self.sql("INSERT INTO payments VALUES ('forgotten', 'c:1', 'shop', 7, '2021-02-01', NULL, now() - interval '3 days')")
        self.bash(blocks("3. Catch up", "bash")[0])
        self.assertRegex(self.bash(fresh + "import_lines --check", 5), r"line \d+: forgotten: is not in the ledger")

        self.sql("UPDATE payments SET day = day + 1 WHERE id = 'pg-7'")
        self.assertRegex(self.bash(fresh + "import_lines --check", 5), r"line \d+: pg-7: idempotency_conflict: /effective_date differs")
        self.sql("UPDATE payments SET day = day - 1 WHERE id = 'pg-7'")

        # These two cancel out, so no balance shows them.
        self.sql("CREATE TABLE deleted AS SELECT * FROM payments LIMIT 0;"
                 "INSERT INTO deleted VALUES ('x1', 'nostro', 'c:empty', 5, '2021-02-01', NULL, now()),"
                 "('x2', 'c:empty', 'nostro', 5, '2021-02-01', NULL, now()); INSERT INTO payments SELECT * FROM deleted")
        self.bash(fresh + "import_lines")
        self.sql("DELETE FROM payments WHERE id IN ('x1', 'x2')")
        self.bash(fresh + "import_lines\nimport_lines --check")
        self.assertRegex(self.bash("compare", 5), r"c:empty .*debits")
        self.sql("INSERT INTO payments SELECT * FROM deleted")

    def use_the_new_ledger(self) -> None:
        retry = {"id": "pg-1", "debit_account": "nostro", "credit_account": "c:2", "amount": "1"}
        self.assertEqual(self.call("POST", "transfers", retry, 409)["code"], "idempotency_conflict")
        self.assertEqual(self.call("POST", "transfers/debt/refund", {"id": "twice", "amount": "29501"}, 422)["code"], "refund_exceeds_payment")
        self.call("POST", "accounts", {"id": "c:new", "asset": "EUR/2"}, 201)
        self.call("POST", "transfers", retry | {"id": "salary", "credit_account": "c:new", "amount": "900"}, 201)
        self.call("POST", "transfers/salary/refund", {"id": "too-much", "amount": "100"}, 201)
        self.call("POST", "transfers/hotel/capture", {"id": "night", "amount": "200", "final": False}, 201)
        self.call("POST", "transfers/taxi/void", {}, 201)
        self.call("POST", "transfers", retry | {"id": "car", "debit_account": "c:5", "pending": True, "timeout_seconds": 86400}, 201)
        self.call("PATCH", "accounts/c:empty", {"status": "closed"})

    def test_the_six_steps(self) -> None:
        stop = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor())
        writers = [pool.submit(self.take_payments, stop, seconds) for seconds in (0.03, 0.4)]
        self.addCleanup(stop.set)
        self.bash(blocks("1. Rehearse", "bash")[0])
        with Session(self.postgres) as session:
            late, seen = session.run("BEGIN;" + PAY.format(1)), len(self.acknowledged)
            until(lambda: len(self.acknowledged) > seen + 4, 60, "payments with higher ids commit")
            self.load_with_crashes()
            session.run("COMMIT; SELECT 1;")
        self.call("GET", f"transfers/{late}", status=404)
        self.bash(blocks("3. Catch up", "bash")[0])
        self.call("GET", f"transfers/{late}")
        self.bash(blocks("4. Prove", "bash")[0])
        self.find_differences()

        self.sql("UPDATE accounts SET closed = true WHERE id = 'c:leaver'; UPDATE accounts SET overdraft = 0 WHERE id = 'c:debtor'")
        self.assertFalse(any(writer.done() for writer in writers))
        self.sql(blocks("5. Cut over", "sql")[0])
        self.bash(blocks("5. Cut over", "bash")[0])
        for writer in writers:
            writer.result(60)
        self.assertLessEqual(set(self.acknowledged), set(re.findall(r'"(pg-\d+)"', (self.folder / "lines.jsonl").read_text())))
        self.assertEqual([self.call("GET", "accounts/" + id)["status"] for id in ("c:gone", "c:leaver", "c:empty")], ["closed", "closed", "open"])
        self.assertEqual(self.call("GET", "accounts/shop")["balances"]["credits_pending"], "1150")
        self.assertEqual(self.call("GET", "accounts/c:debtor")["overdraft"], "0")

        prepare, go_back = blocks("6. Go back if you must", "bash")
        self.bash(prepare)
        rows = int(self.sql("SELECT count(*) FROM payments"))
        self.assertEqual(int(self.sql("SELECT count(*) FROM paxledger.posted_transfers")), rows)
        self.use_the_new_ledger()
        (self.folder / "back.sql").write_text(blocks("6. Go back if you must", "sql")[0])
        self.bash(go_back)
        self.assertEqual(int(self.sql("SELECT count(*) FROM payments")), rows + 3)
        self.assertEqual(self.sql("SELECT refund_of FROM payments WHERE id = 'too-much'"), "salary")
        self.assertEqual(self.sql("SELECT id, cents, round(extract(epoch FROM expires_at - now()) / 86400) FROM holds ORDER BY id").split(),
                         ["car|1|1", "deposit|300|", "hotel|600|7"])
        self.assertEqual(self.sql("SELECT id FROM accounts WHERE closed ORDER BY id").split(), ["c:empty", "c:gone", "c:leaver"])


if __name__ == "__main__":
    unittest.main()
