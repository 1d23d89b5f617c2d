#!/usr/bin/env python3
"""Clients that come, ask once and stay: a process of its own, since each needs a descriptor.

usage: idle_clients.py PORT CA COUNT [LANES]
Writes one line of JSON: how many were served, told that there is no room, closed, or left waiting, and the longest wait. Then each
line that it reads has it ask once more on the connections that were served, and say again how that went. Ends with its input.
"""
import json
import resource
import socket
import ssl
import sys
import threading
import time

REQUEST = b"GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n"
PATIENCE_S = 10
COMING_S = 45  # in all: those who were served first leave after a minute of silence


def answer(connection):
    """The status and head of one answer, whose body is read too. ConnectionError: there is none."""
    data = b""
    while b"\r\n\r\n" not in data:
        piece = connection.recv(4096)
        if not piece:
            raise ConnectionError("closed")
        data += piece
    head, _, body = data.partition(b"\r\n\r\n")
    fields = {name.lower(): value.strip() for name, _, value in (line.partition(b":") for line in head.split(b"\r\n")[1:])}
    while len(body) < int(fields.get(b"content-length", b"0")):
        body += connection.recv(4096)
    return int(head.split()[1]), fields, body


class Clients:
    def __init__(self, port, authority, count, lanes):
        self.port, self.tls = port, ssl.create_default_context(cafile=authority)
        self.tls.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # an intermediate CA needs no root
        self.tls.set_ecdh_curve("prime256v1")  # some machines prefer one that takes ten times as long
        self.until = time.monotonic() + COMING_S
        self.connections, self.told, self.closed, self.left_waiting, self.longest = [], 0, 0, 0, 0.0
        self.came = 0
        threads = [threading.Thread(target=self.come, args=(count // lanes,)) for _ in range(lanes)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()

    def come(self, count):
        for _ in range(count):
            began = time.monotonic()
            if began > self.until:
                break
            self.came += 1
            try:
                plain = socket.create_connection(("127.0.0.1", self.port), timeout=PATIENCE_S)
                connection = self.tls.wrap_socket(plain, server_hostname="localhost")
                connection.sendall(REQUEST)
                status, fields, body = answer(connection)
            except TimeoutError:
                self.left_waiting += 1
            except OSError:
                self.closed += 1
            else:
                if status == 200:
                    self.connections.append(connection)
                elif status == 503 and int(fields[b"retry-after"]) > 0 and json.loads(body)["retryable"]:
                    self.told += 1
            self.longest = max(self.longest, time.monotonic() - began)

    def ask_again(self):
        there = []
        for connection in self.connections:
            try:
                connection.sendall(REQUEST)
                if answer(connection)[0] == 200:
                    there.append(connection)
            except OSError:
                self.closed += 1
        self.connections = there

    def report(self):
        print(json.dumps({"came": self.came, "served": len(self.connections), "told": self.told, "closed": self.closed,
                          "left_waiting": self.left_waiting, "longest_s": round(self.longest, 3)}), flush=True)


def main():
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    port, authority, count = int(sys.argv[1]), sys.argv[2], int(sys.argv[3])
    clients = Clients(port, authority, count, int(sys.argv[4]) if len(sys.argv) > 4 else 4)
    clients.report()
    for _ in sys.stdin:
        clients.ask_again()
        clients.report()


if __name__ == "__main__":
    main()
