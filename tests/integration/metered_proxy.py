"""A forward proxy on loopback that lets a test decide how far a client gets. A finite load then cannot end before the test injects its fault."""
import contextlib
import http.server
import math
import socket
import threading

STEP_BYTES = 32 * 1024


class Tunnel(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def do_CONNECT(self):
        self.close_connection = True
        try:
            node = socket.create_connection(self.server.nodes[self.path])
        except (KeyError, OSError):
            self.send_error(502)
            return
        with node:
            node.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.send_response(200)
            self.end_headers()
            responses = threading.Thread(target=self.copy, args=(node, self.connection), daemon=True)
            responses.start()
            self.copy(self.connection, node)
            responses.join()

    def copy(self, source, target):
        with contextlib.suppress(OSError):
            while data := source.recv(STEP_BYTES):
                if source is self.connection:
                    self.server.spend(len(data))
                target.sendall(data)
        with contextlib.suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)


class MeteredProxy(http.server.ThreadingHTTPServer):
    """Give the client `--proxy url`. Its requests reach the cluster's nodes only as far as `advance` or `release` allows. Responses always pass."""

    def __init__(self, cluster):
        super().__init__(("127.0.0.1", 0), Tunnel)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.nodes = {f"127.0.0.1:{port}": ("127.0.0.1", port) for port in cluster.https.values()}
        self.allowance = 0
        self.changed = threading.Condition()
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()

    def __exit__(self, *_):
        self.release()
        self.shutdown()
        self.server_close()

    def spend(self, size):
        with self.changed:
            self.changed.wait_for(lambda: self.allowance > 0)
            self.allowance -= size
            self.changed.notify_all()

    def advance(self, size=STEP_BYTES):
        """Returns when the client has sent `size` more bytes."""
        with self.changed:
            self.allowance = size
            self.changed.notify_all()
            assert self.changed.wait_for(lambda: self.allowance <= 0, 300), "the client has stopped sending"

    def release(self):
        with self.changed:
            self.allowance = math.inf
            self.changed.notify_all()
