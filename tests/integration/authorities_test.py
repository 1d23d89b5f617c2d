#!/usr/bin/env python3
"""Certificate authorities (CAs) that are replaced, or that expire, while a node runs."""
import datetime
import http.client
import os
import socket
import ssl
import time
import unittest

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from cluster import KEY, Cluster, until

DAY = 86_400
ACCOUNTS = "/v1/ledgers/main/accounts"


class Certificate:
    """A CA, unless it has a `dns` name. It signs itself unless it has an `issuer`."""

    def __init__(self, name, issuer=None, dns=None, days=365, key=None):
        self.key = key or ec.generate_private_key(ec.SECP256R1())
        self.name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
        self.expires = int(time.time()) + days * DAY
        issuer = issuer or self
        start, end = (datetime.datetime.fromtimestamp(at, datetime.timezone.utc) for at in (time.time() - 30 * DAY, self.expires))
        builder = x509.CertificateBuilder(issuer.name, self.name, self.key.public_key(), x509.random_serial_number())
        builder = builder.not_valid_before(start).not_valid_after(end).add_extension(x509.BasicConstraints(dns is None, None), True)
        if dns:
            builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName(dns)]), False)
        self.pem = builder.sign(issuer.key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)
        self.key_pem = self.key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())


class Connection:
    """A TLS connection that can resume a session."""

    def __init__(self, port, context, session=None):
        self.socket = context.wrap_socket(socket.create_connection(("127.0.0.1", port), 15), server_hostname="127.0.0.1", session=session)
        self.resumed = self.socket.session_reused

    def get(self, path=ACCOUNTS, headers=""):
        self.socket.sendall(f"GET {path} HTTP/1.1\r\nHost: node\r\n{headers}\r\n".encode())
        response = http.client.HTTPResponse(self.socket)
        response.begin()
        return response

    def status(self, headers=""):
        """None if the node has closed the connection."""
        try:
            with self.get(headers=headers) as response:
                response.read()
                return response.status
        except (ConnectionError, ssl.SSLError):
            return None


class Authorities(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=1))

    def write(self, name, *parts):
        path = os.path.join(self.cluster.folder, name)
        with open(os.open(path + ".new", os.O_WRONLY | os.O_CREAT, 0o600), "wb") as file:
            file.write(b"".join(parts))
        os.replace(path + ".new", path)
        return path

    def start(self):
        self.cluster.start()
        self.cluster.wait_ready()

    def expiry(self, label):
        prefix = f'paxledger_certificate_expires_timestamp_seconds{{door="{label}"}} '
        lines = self.cluster.call("dc1", "GET", "/metrics")[1].splitlines()
        return next((int(line.removeprefix(prefix)) for line in lines if line.startswith(prefix)), None)

    def name_client_ca(self, name):
        self.cluster.write_config("dc1", https=self.cluster.config("dc1")["https"] | {"client_ca": name})

    def client(self, *chain, version=ssl.TLSVersion.TLSv1_3):
        """A TLS context with a certificate from the first CA of `chain`."""
        leaf = Certificate("shop", chain[0], dns="shop.test")
        context = ssl.create_default_context(cafile=self.cluster.ca)
        context.maximum_version = version
        context.load_cert_chain(self.write("client.pem", leaf.pem, *(ca.pem for ca in chain[:-1]), leaf.key_pem))
        return context

    def connect(self, context, session=None):
        connection = Connection(self.cluster.https["dc1"], context, session)
        self.addCleanup(connection.socket.close)
        return connection

    def comes_to(self, status, context):
        until(lambda: self.connect(context).status() == status, 20, f"a new connection gets {status}")

    def register_client(self):
        status, body = self.cluster.call("dc1", "POST", "/v1/access/keys", {"name": "shop", "certificate_name": "shop.test", "scopes": ["reader"]})
        self.assertEqual(status, 201, body)

    def test_a_removed_client_ca_loses_its_connections_and_sessions(self):
        removed, kept, added = Certificate("removed"), Certificate("kept"), Certificate("added")
        self.name_client_ca(self.write("clients.pem", removed.pem, kept.pem))
        self.start()
        self.register_client()
        leaving = [self.client(removed, version=version) for version in (ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3)]
        staying, coming = self.client(Certificate("intermediate", kept), kept), self.client(added)
        self.comes_to(200, staying)
        self.assertEqual(self.connect(coming).status(), 401)
        opened, sessions = {}, {}
        for context in (*leaving, staying):
            opened[context] = self.connect(context)
            self.assertEqual(opened[context].status(), 200)
            sessions[context] = opened[context].socket.session
            again = self.connect(context, sessions[context])
            self.assertEqual((again.resumed, again.status()), (True, 200))
        stream = self.enterContext(self.connect(leaving[1]).get("/v1/ledgers/main/events", "Accept: text/event-stream\r\n"))
        self.assertEqual((stream.status, stream.getheader("Content-Type").split(";")[0]), (200, "text/event-stream"))
        by_key = self.connect(self.cluster.tls)

        self.write("clients.pem", kept.pem, added.pem)
        self.comes_to(200, coming)
        for context in leaving:
            self.assertIsNone(opened[context].status())
            self.assertEqual(self.connect(context).status(), 401)
            again = self.connect(context, sessions[context])
            self.assertEqual((again.resumed, again.status()), (False, 401))
        with self.assertRaises((http.client.IncompleteRead, ConnectionError, ssl.SSLError)):
            stream.read(1000)  # an open stream would time out, or fill this with heartbeats
        self.assertEqual(opened[staying].status(), 200)
        self.assertEqual(self.connect(staying, sessions[staying]).status(), 200)
        self.assertEqual(by_key.status(f"Authorization: Bearer {KEY}\r\n"), 200)

    def test_the_client_ca_setting_changes_and_unusable_files_are_reported(self):
        self.start()
        self.register_client()
        first, second = Certificate("first"), Certificate("second")
        client = self.client(first)
        self.assertEqual(self.connect(client).status(), 401)
        self.name_client_ca(self.write("clients.pem", first.pem))
        self.comes_to(200, client)
        with open(self.cluster.ca, "rb") as file:
            cluster_ca = file.read()
        for content, reason in ((second.pem + first.pem[:200], "a damaged one"), (cluster_ca, "use a separate CA")):
            self.write("clients.pem", content)
            until(lambda: reason in self.cluster.log("dc1") and self.cluster.metric("dc1", "paxledger_certificates_unread") == 1, 20, reason)
            self.assertEqual(self.connect(client).status(), 200)
        self.name_client_ca("")
        self.comes_to(401, client)
        until(lambda: self.expiry("client_ca") == 0 and self.cluster.metric("dc1", "paxledger_certificates_unread") == 0, 20, "it is forgotten")
        self.assertNotIn("only after a restart", self.cluster.log("dc1"))

    def use_peer_chain(self, root, intermediate, **more):
        with open(os.path.join(self.cluster.certificates, "dc1.pem"), "rb") as file:
            name = x509.load_pem_x509_certificate(file.read()).subject.get_attributes_for_oid(x509.NameOID.COMMON_NAME)[0].value
        leaf = Certificate(name, intermediate, dns=name)
        peers = {"certificate": self.write("peer.pem", leaf.pem, intermediate.pem), "private_key": self.write("peer.key", leaf.key_pem),
                 "ca": self.write("peers-ca.pem", root.pem)}
        self.cluster.write_config("dc1", peers=peers, **more)

    def test_every_expiry_is_watched(self):
        root, clients, receivers = Certificate("root", days=3), Certificate("clients", days=40), Certificate("receivers", days=50)
        intermediate = Certificate("intermediate", root, days=30)
        bundle = [Certificate(f"public {days}", days=days) for days in range(-1, 20)]
        client_ca = self.write("clients.pem", Certificate("later").pem, clients.pem)
        self.use_peer_chain(root, intermediate, webhooks={"ca_file": self.write("receivers.pem", receivers.pem)},
                            traces={"endpoint": f"https://127.0.0.1:{self.cluster.https['dc1']}/v1/traces",
                                    "ca_file": self.write("bundle.pem", *(ca.pem for ca in bundle))},
                            https=self.cluster.config("dc1")["https"] | {"client_ca": client_ca})
        self.start()
        by_label = {"peers_ca": root, "peers": intermediate, "client_ca": clients, "webhooks_ca": receivers, "traces_ca": bundle[-1]}
        for label, first in by_label.items():
            self.assertEqual(self.expiry(label), first.expires, label)
        self.assertRegex(self.cluster.log("dc1"), r"a CA certificate expires soon.*peers-ca\.pem.*CN=root")

        def days_left():
            return self.cluster.metric("dc1", "paxledger_certificate_left_seconds") / DAY
        self.assertAlmostEqual(days_left(), 3, delta=0.1)
        renewed = Certificate("root", key=root.key)
        self.write("peers-ca.pem", root.pem, renewed.pem)
        until(lambda: self.expiry("peers_ca") == renewed.expires and days_left() > 14, 20, "the renewed CA replaces the old one")

    def test_an_expired_ca_is_named_with_its_file(self):
        valid, expired = Certificate("root"), Certificate("root", days=-1)
        for root, intermediate, message in (
                (valid, Certificate("middle", valid, days=-1), r"certificate \S+peer\.pem: the intermediate CA certificate /CN=middle expired at 20"),
                (expired, Certificate("middle", expired), r"CA file \S+peers-ca\.pem: the CA certificate /CN=root expired at 20")):
            self.use_peer_chain(root, intermediate)
            self.cluster.start()
            self.assertNotEqual(self.cluster.end_of("dc1"), 0)
            self.assertRegex(self.cluster.log("dc1"), message)
        self.write("peers-ca.pem", Certificate("root", key=expired.key).pem)
        self.start()


if __name__ == "__main__":
    unittest.main()
