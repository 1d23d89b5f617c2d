"""A webhook receiver on loopback."""
import collections
import dataclasses
import http.server
import threading


@dataclasses.dataclass(frozen=True)
class Delivery:
    headers: dict[str, str]
    body: bytes


class Receiver:
    """Accepts every message, and keeps them by the path of their URL in the order of arrival."""

    def __init__(self) -> None:
        deliveries: dict[str, list[Delivery]] = collections.defaultdict(list)

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                deliveries[self.path[1:]].append(Delivery({name.lower(): value for name, value in self.headers.items()}, body))
                self.send_response(204)
                self.end_headers()

            def log_message(self, *_: object) -> None:
                pass

        class Server(http.server.ThreadingHTTPServer):
            request_queue_size = 256

            def handle_error(self, *_: object) -> None:
                """A node may reset an idle connection."""

        self._deliveries = deliveries
        self._server = Server(("127.0.0.1", 0), Handler)
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    def url(self, run: str) -> str:
        return f"http://127.0.0.1:{self._server.server_address[1]}/{run}"

    def deliveries(self, run: str) -> list[Delivery]:
        return list(self._deliveries[run])

    def close(self) -> None:
        self._server.shutdown()
        self._server.server_close()
