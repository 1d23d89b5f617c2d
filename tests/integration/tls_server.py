"""A TLS server on loopback that a test scripts byte by byte, and certificates for it."""
import contextlib
import pathlib
import socketserver
import ssl
import subprocess
import threading

EC = ("ec", "-pkeyopt", "ec_paramgen_curve:P-256")


def issue(stem, issuer=None, names=None, key=EC):
    """Writes STEM.pem and STEM.key, and returns `stem`. It is a CA unless it has `names`, and signs itself unless it has an `issuer`."""
    signer = ["-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key"] if issuer else []
    extensions = ["basicConstraints=CA:FALSE", f"subjectAltName={names}"] if names else ["basicConstraints=critical,CA:TRUE", "keyUsage=keyCertSign"]
    subprocess.run(["openssl", "req", "-x509", "-newkey", *key, "-nodes", "-days", "60", "-subj", f"/CN={pathlib.Path(stem).name}", *signer,
                    *(word for one in extensions for word in ("-addext", one)), "-keyout", f"{stem}.key", "-out", f"{stem}.pem"],
                   capture_output=True, check=True)
    return stem


def server_context(stem):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{stem}.pem", f"{stem}.key")
    return context


def read_header(connection):
    """Returns b"" if the connection ends first."""
    header = b""
    while not header.endswith(b"\r\n\r\n"):
        byte = connection.recv(1)
        if not byte:
            return b""
        header += byte
    return header


@contextlib.contextmanager
def tls_server(context, serve, before_tls=lambda connection: None):
    """Yields its port. It calls `serve` with each connection, and then closes that without a close_notify."""
    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            with contextlib.suppress(OSError):
                before_tls(self.request)
                with context.wrap_socket(self.request, server_side=True) as connection:
                    serve(connection)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()
