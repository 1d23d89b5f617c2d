#!/usr/bin/env python3
"""API keys of running nodes: taken out of a node's file, a key is refused there within seconds, and nobody else notices."""
import contextlib
import hashlib
import http.client
import json
import os
import ssl
import threading
import time
import unittest

from cluster import KEY, Cluster, until

SECONDS_MAX = 5  # until a key that was taken out is refused


def entry(key, *scopes):
    return {"name": key, "sha256": hashlib.sha256(key.encode()).hexdigest(), "scopes": list(scopes)}


class Client(threading.Thread):
    """Reads an account again and again over one connection, and notes each status with its time."""

    def __init__(self, cluster, name, key):
        super().__init__(daemon=True)
        self.cluster, self.name_of_node, self.key = cluster, name, key
        self.answers = []
        self.over = threading.Event()

    def run(self):
        connection = self.cluster.connect(self.name_of_node)
        while not self.over.is_set():
            try:
                connection.request("GET", "/v1/ledgers/main/accounts/alice", headers={"Authorization": f"Bearer {self.key}"})
                answer = connection.getresponse()
                answer.read()
                self.answers.append((time.monotonic(), answer.status))
            except (http.client.RemoteDisconnected, ConnectionResetError, BrokenPipeError):
                self.answers.append((time.monotonic(), 0))
                connection.close()
            time.sleep(0.02)
        connection.close()

    def end(self):
        self.over.set()
        self.join(timeout=20)
        return [status for _, status in self.answers]


class Keys(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster()
        self.addCleanup(self.cluster.__exit__)
        self.all = [entry(KEY, "*"), entry("shop", "accounts:read"), entry("leaver", "accounts:read", "events:read")]
        for name in self.cluster.names:
            self.cluster.write_config(name, api_keys=self.all)
        self.cluster.start()
        self.cluster.wait_ready()
        self.cluster.open_account("alice")

    def status(self, name, key):
        connection = self.cluster.connect(name)
        try:
            connection.request("GET", "/v1/ledgers/main/accounts/alice", headers={"Authorization": f"Bearer {key}"})
            return connection.getresponse().status
        finally:
            connection.close()

    def replace(self, name, keys):
        """As configuration tools do it: written aside, then renamed."""
        with open(self.cluster.config_path(name), encoding="utf-8") as file:
            config = json.load(file)
        aside = self.cluster.config_path(name) + ".new"
        with open(aside, "w", encoding="utf-8") as file:
            json.dump({**config, "api_keys": keys}, file)
        os.rename(aside, self.cluster.config_path(name))

    def test_a_key_is_revoked_while_requests_run(self):
        names = self.cluster.names
        stay = [Client(self.cluster, name, "shop") for name in names]
        leave = [Client(self.cluster, name, "leaver") for name in names]
        for client in stay + leave:
            client.start()
        stream = self.cluster.connect(names[0], timeout=SECONDS_MAX + 5)
        stream.request("GET", "/v1/ledgers/main/events", headers={"Authorization": "Bearer leaver", "Accept": "text/event-stream"})
        events = stream.getresponse()
        self.assertEqual(events.status, 200)
        until(lambda: all(len(c.answers) > 10 for c in stay + leave), 20, "all clients are served")

        for name in names:
            self.replace(name, self.all[:2])
        for name in names:
            until(lambda name=name: self.status(name, "leaver") == 401, SECONDS_MAX, f"{name} refuses the key")
        deadline = time.monotonic() + 60
        with contextlib.suppress(http.client.IncompleteRead, ConnectionError, ssl.SSLError):
            while events.read1(65536):
                self.assertLess(time.monotonic(), deadline, "the stream of a revoked key never ends")
        stream.close()

        until(lambda: all(401 in [status for _, status in client.answers] for client in leave), SECONDS_MAX, "each of them was refused")
        for client in leave:
            statuses = client.end()
            first = statuses.index(401)
            self.assertEqual(set(statuses[first:]) - {0}, {401}, "once refused it stays refused")
            self.assertLessEqual(set(statuses[:first]), {0, 200})
        for client in stay:
            self.assertEqual(set(client.end()), {200}, "who keeps his key never sees an error")

    def test_each_data_centre_has_its_own_file_and_a_broken_one_changes_nothing(self):
        first, second, _ = self.cluster.names
        with open(self.cluster.config_path(first), "r+", encoding="utf-8") as file:
            file.truncate(200)
        self.replace(second, self.all[:2])
        until(lambda: self.status(second, "leaver") == 401, SECONDS_MAX, "the key is refused where the file changed")
        until(lambda: self.cluster.metric(first, "paxledger_api_keys_unread") == 1, SECONDS_MAX, "the broken file is told of")
        self.assertEqual([self.status(first, key) for key in ("leaver", "shop", "nobody")], [200, 200, 401])
        self.assertIn("the earlier keys stay valid", self.cluster.log(first))


if __name__ == "__main__":
    unittest.main()
