#!/usr/bin/env python3
"""`ledgerctl archive status` and `wait`: against scripted progress, and against a cluster without an archive."""
import itertools
import json
import time
import unittest

from cluster import Cluster
from scripted_api import ScriptedApi, problem


def node_status(name="dc1", applied=100, pruned=0, due=False, error=None, configured=True, level=12):
    archive = {"archived_through": 80, "archived_until": "2026-01-02T03:04:05.000000Z", "pruned_through": pruned,
               "segments": 2, "bytes": 4096, "due": due}
    return {"node": name, "format_level": level, "archive": {"configured": configured, "last_error": error},
            "shards": [{"shard": 0, "hosted": True, "applied": applied, "archive": archive}, {"shard": 1, "hosted": False}]}


class ScriptedProgress(unittest.TestCase):
    def setUp(self):
        self.api = self.enterContext(ScriptedApi())

    def run_command(self, words, status, code, members=({"node": "dc1"},)):
        """`status(n)` gives the node's nth status."""
        polls = itertools.count()
        done = self.api.run("archive " + words, read=lambda path: (200, {"data": members} if path == "/v1/endpoints" else status(next(polls))))
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_status_shows_shards_nodes_and_the_last_error(self):
        def status(_):
            return node_status(pruned=60, due=True, error="the bucket is gone")
        self.assertRegex(self.run_command("status", status, 0),
                         r"(?s)0 +80 +2026-01-02T03:04:05 +2 +4,096\n.*0 +dc1 +100 +60 +yes\ndc1: last error: the bucket is gone\n$")
        self.assertEqual(json.loads(self.run_command("status --json", status, 0)), {
            "shards": [{"shard": 0, "archived_through": 80, "archived_until": "2026-01-02T03:04:05.000000Z", "segments": 2, "bytes": 4096}],
            "nodes": [{"node": "dc1", "configured": True, "last_error": "the bucket is gone",
                       "shards": [{"shard": 0, "applied": 100, "pruned_through": 60, "due": True}]}],
            "warnings": []})

    def test_a_node_that_was_not_named_is_asked_at_its_own_address(self):
        other = self.enterContext(ScriptedApi(self.api.pem))
        other.read = lambda _: (200, node_status("dc2", configured=False))
        members = [{"node": "dc1"}, {"node": "dc2", "url": f"https://127.0.0.1:{other.server_port}"}]
        self.assertRegex(self.run_command("status", lambda _: node_status(), 0, members), "Only some nodes have an archive.* dc2")
        unknown = [{"node": "dc1"}, {"node": "dc2"}]
        self.assertIn("dc2: its address is not known", self.run_command("wait --timeout 1s", lambda _: node_status(), 4, unknown))

    def test_wait_does_not_trust_a_single_poll(self):
        polled = []

        def status(poll):
            polled.append(time.monotonic())
            return node_status(due=poll == 4)
        self.run_command("wait", status, 0)
        self.assertGreaterEqual(polled[-1] - polled[5], 1.5)

    def test_wait_ends_under_steady_traffic(self):
        shown = json.loads(self.run_command("wait --json", lambda poll: node_status(applied=100 + 10 * poll, pruned=50 + 10 * poll, due=True), 0))
        self.assertEqual(shown["nodes"][0]["shards"][0]["pruned_through"], 110)

    def test_wait_names_why_it_fails(self):
        self.assertIn("dc1 has history due on shard 0. Its last error: the bucket is gone",
                      self.run_command("wait --timeout 1s", lambda _: node_status(due=True, error="the bucket is gone"), 3))
        self.assertIn("cluster upgrade finish", self.run_command("wait", lambda _: node_status(level=11), 1))
        self.assertEqual(self.api.run("archive wait", read=lambda _: problem(403, "forbidden")).returncode, 1)


class WithoutArchive(unittest.TestCase):
    def test_the_commands_say_so_and_name_a_node_that_is_down(self):
        cluster = self.enterContext(Cluster(shards=2))
        cluster.start()
        cluster.wait_ready()
        status = cluster.call("dc2", "GET", "/v1/cluster/status")[1]
        self.assertEqual((status["node"], status["archive"]), ("dc2", {"configured": False, "last_error": None}))
        self.assertEqual(status["shards"][1]["archive"],
                         {"archived_through": 0, "archived_until": None, "pruned_through": 0, "segments": 0, "bytes": 0, "due": False})
        self.assertIn("No node that responded has an archive", cluster.ledgerctl("archive", "status").stdout)
        self.assertEqual(cluster.ledgerctl("archive", "wait", check=False).returncode, 1)
        cluster.kill("dc3")
        for verb in ("status", "wait"):
            done = cluster.ledgerctl("archive", verb, check=False)
            self.assertEqual(done.returncode, 4, done.stderr)
            self.assertIn(f"cannot read the status of https://127.0.0.1:{cluster.https['dc3']}", done.stderr)


if __name__ == "__main__":
    unittest.main()
