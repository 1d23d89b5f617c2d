"""Clients on slow lines: each sends or reads one byte a second."""
import os
import resource
import socket
import ssl
import threading
import time

from local_cluster import KEY

BODY = b'{"id":"slow","debit_account":"bank","credit_account":"alice-0","amount":"1"}'.ljust(200)
HEAD = (f"POST /v1/ledgers/main/transfers HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {KEY}\r\n"
        f"Content-Type: application/json\r\nContent-Length: {len(BODY)}\r\n\r\n").encode()


class SlowClients:
    """A quarter each is slow in the TLS handshake, in the head of a request, in its body, and in reading a long answer. All are connected
    when it is made; the door's deadlines run from the moment that it is entered, as a context manager."""

    def __init__(self, cluster, name, count):
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
        self.address = ("127.0.0.1", cluster.https[name])
        self.tls = ssl.create_default_context(cafile=cluster.ca)
        self.tls.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # an intermediate CA needs no root
        self.tls.set_ecdh_curve("prime256v1")  # some machines prefer one that takes ten times as long
        self.sockets = [self.tls.wrap_socket(self.connect(), server_hostname="localhost") for _ in range(count - count // 4)]
        self.count, self.bytes, self.errors = count, 0, []
        self.stopping = threading.Event()
        self.thread = threading.Thread(target=self.dribble)
        self.steps = []

    def connect(self):
        plain = socket.socket()
        plain.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        plain.settimeout(10)
        plain.connect(self.address)
        return plain

    def greeting(self):
        out = ssl.MemoryBIO()
        try:
            self.tls.wrap_bio(ssl.MemoryBIO(), out, server_hostname="localhost").do_handshake()
        except ssl.SSLWantReadError:
            pass
        return out.read()

    def __enter__(self):
        def sender(connection, text):
            left = iter(text)
            return lambda: connection.send(bytes([next(left)]))

        for n, connection in enumerate(self.sockets):
            if n % 3 == 0:
                self.steps.append(sender(connection, HEAD))
            elif n % 3 == 1:
                connection.sendall(HEAD)
                self.steps.append(sender(connection, BODY))
            else:
                connection.sendall(b"GET /openapi.json HTTP/1.1\r\nHost: localhost\r\n\r\n")
                self.steps.append(lambda connection=connection: read_byte(connection))
        greeting = self.greeting()
        while len(self.sockets) < self.count:
            self.sockets.append(self.connect())
            self.steps.append(sender(self.sockets[-1], greeting))
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.stopping.set()
        self.thread.join()
        for connection in self.sockets:
            connection.close()

    def dribble(self):
        began, turn = time.monotonic(), 0
        while not self.stopping.wait(0.005):
            while turn < (time.monotonic() - began) * self.count:
                try:
                    self.bytes += self.steps[turn % self.count]()
                except OSError as error:
                    self.errors.append(error)
                turn += 1


def read_byte(connection):
    """Below TLS, which would take a whole record."""
    try:
        return len(os.read(connection.fileno(), 1))
    except BlockingIOError:
        return 0
