#!/usr/bin/env python3
"""Intermediate CAs, renewals with another key type, and a machine that requires TLS 1.3."""
import os
import pathlib
import shutil
import socket
import ssl
import subprocess
import threading
import unittest
import unittest.mock

from cluster import ROOT, Cluster, program, until
from s3_store import S3Store, isolated_environment
from tls_server import EC, issue, read_header, server_context, tls_server

LOOPBACK = "IP:127.0.0.1"
RSA, ED25519 = ("rsa:2048",), ("ed25519",)
SAMPLED = {"traceparent": f"00-{'5' * 32}-{'6' * 16}-01"}


def start(cluster):
    cluster.start()
    cluster.wait_ready()


class IntermediateCa(unittest.TestCase):
    """The file ca.pem has only an intermediate CA."""

    def use_intermediate(self, **options):
        cluster = self.cluster = self.enterContext(Cluster(shards=1, **options))
        self.folder = pathlib.Path(cluster.folder)
        self.root = issue(self.folder / "root")
        self.ca = issue(pathlib.Path(cluster.certificates, "ca"), self.root)
        self.issue_to_nodes()
        cluster.tls.load_verify_locations(cluster.ca)
        self.server = server_context(issue(self.folder / "server", self.ca, LOOPBACK))
        sibling = issue(self.folder / "sibling", self.root)
        stranger = issue(self.folder / "stranger", sibling, LOOPBACK)
        with open(f"{stranger}.pem", "a", encoding="ascii") as chain:
            chain.writelines(pathlib.Path(f"{one}.pem").read_text(encoding="ascii") for one in (sibling, self.root))
        self.stranger = server_context(stranger)
        self.enterContext(isolated_environment(cluster.folder))
        return cluster

    def issue_to_nodes(self):
        subprocess.run([os.path.join(ROOT, "ops", "certificates"), self.cluster.certificates, self.cluster.genesis], check=True)
        return pathlib.Path(self.cluster.certificates, "dc1.pem").read_bytes()

    def start_with_root_for_peers(self, cluster):
        """So that a test of a client does not depend on that of the peers."""
        chain = self.folder / "chain.pem"
        chain.write_bytes(b"".join(pathlib.Path(f"{one}.pem").read_bytes() for one in (self.ca, self.root)))
        cluster.write_config("dc1", peers=cluster.config("dc1")["peers"] | {"ca": str(chain)})
        start(cluster)
        return ["--endpoints", f"https://127.0.0.1:{cluster.https['dc1']}", "--ca", chain, "--api-key-file", cluster.key_file]

    def test_peers_trust_it(self):
        cluster = self.use_intermediate()
        start(cluster)
        cluster.open_account("rent", "dc2")
        self.assertEqual(cluster.balance("dc3", "rent"), 0)

    def test_the_script_keeps_certificates_that_it_issued(self):
        self.use_intermediate(names=("dc1",))
        self.assertEqual(self.issue_to_nodes(), self.issue_to_nodes())

    def test_ledgerctl_trusts_it_and_not_its_sibling(self):
        cluster = self.use_intermediate(names=("dc1",))
        self.start_with_root_for_peers(cluster)
        cluster.ledgerctl("account", "list")
        with tls_server(self.stranger, read_header) as port:
            done = cluster.run("ledgerctl", "account", "list", "--endpoints", f"https://127.0.0.1:{port}", "--ca", cluster.ca,
                               "--api-key-file", cluster.key_file, check=False)
        self.assertIn("not signed by the CA", done.stderr)

    def test_requests_of_a_node_and_to_an_object_store_trust_it(self):
        cluster = self.use_intermediate(names=("dc1",))
        reached = threading.Event()
        port = self.enterContext(tls_server(self.server, lambda connection: read_header(connection) and reached.set()))
        cluster.extra_config = {"traces": {"endpoint": f"https://127.0.0.1:{port}/v1/traces", "ca_file": cluster.ca, "one_in": 1}}
        flags = self.start_with_root_for_peers(cluster)
        store = self.enterContext(S3Store(tls=self.server))
        os.environ.update(store.environment)
        cluster.open_account("rent")
        cluster.run("ledgerctl", "export", "run", "--once", "--to", f"{store.url}&ca={cluster.ca}", *flags)
        self.assertTrue(store.objects)
        self.assertTrue(reached.wait(30))

    def test_the_connection_to_postgresql_trusts_it_and_not_its_sibling(self):
        cluster = self.use_intermediate(names=("dc1",))
        flags = self.start_with_root_for_peers(cluster)

        def accept_tls(connection):
            connection.recv(8)
            connection.sendall(b"S")

        def reject_user(connection):
            connection.recv(1000)
            fields = b"SFATAL\0C28000\0Mthe handshake succeeded\0\0"
            connection.sendall(b"E" + (4 + len(fields)).to_bytes(4, "big") + fields)

        def error(tls, query):
            with tls_server(tls, reject_user, accept_tls) as port:
                url = f"postgresql://reports@127.0.0.1:{port}/books?sslmode=verify-full&gssencmode=disable{query}"
                with subprocess.Popen([program("ledgerctl"), "export", "run", "--to", url, *flags], stderr=subprocess.PIPE, text=True) as exporter:
                    first_error = exporter.stderr.readline()
                    exporter.kill()  # it would retry
                return first_error

        self.assertIn("the handshake succeeded", error(self.server, f"&sslrootcert={cluster.ca}"))
        self.assertIn("certificate verify failed", error(self.stranger, f"&sslrootcert={cluster.ca}"))
        with unittest.mock.patch.dict(os.environ, PGSSLROOTCERT=cluster.ca):
            self.assertIn("the handshake succeeded", error(self.server, ""))
        (self.folder / ".postgresql").mkdir()
        shutil.copy(cluster.ca, self.folder / ".postgresql" / "root.crt")
        self.assertIn("the handshake succeeded", error(self.server, ""))


class Renewal(unittest.TestCase):
    OFFERS = {EC: "ECDSA+SHA256", RSA: "rsa_pss_rsae_sha256", ED25519: "ed25519"}

    def presented(self, port, *options):
        """The names in the chain that the server presents; none if the handshake fails."""
        done = subprocess.run(["openssl", "s_client", "-connect", f"127.0.0.1:{port}", "-no-CAfile", "-no-CApath", "-no-CAstore", *options],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=30, check=False)
        return [line.split("=")[-1].strip() for line in done.stdout.splitlines() if line[2:].startswith(" s:")]

    def test_no_handshake_uses_an_earlier_key_or_chain(self):
        cluster = self.enterContext(Cluster(names=("dc1",), shards=1))
        folder, ca = pathlib.Path(cluster.folder), issue(pathlib.Path(cluster.folder, "ca"))
        cluster.tls.load_verify_locations(f"{ca}.pem")
        served = folder / "served.pem"

        def install(stem, *chain):
            parts = [f"{stem}.pem", *(f"{one}.pem" for one in chain), f"{stem}.key"]
            (folder / "next").touch(0o600)
            (folder / "next").write_bytes(b"".join(pathlib.Path(part).read_bytes() for part in parts))
            (folder / "next").replace(served)

        install(issue(folder / "first", ca, LOOPBACK, RSA), ca)
        cluster.write_config("dc1", https=cluster.config("dc1")["https"] | {"certificate": str(served), "private_key": str(served)})
        start(cluster)
        port = cluster.https["dc1"]
        self.assertEqual(self.presented(port), ["first", "ca"])
        for count, key in enumerate((ED25519, EC, RSA), 1):
            name = f"renewal-{count}"
            with cluster.tls.wrap_socket(socket.create_connection(("127.0.0.1", port)), server_hostname="127.0.0.1") as earlier:
                earlier.sendall(b"GET /livez HTTP/1.1\r\nHost: node\r\n\r\n")
                read_header(earlier)
                session = earlier.session
            install(issue(folder / name, ca, LOOPBACK, key))
            until(lambda count=count: cluster.log("dc1").count("the certificate was renewed") == count, 20, "the renewal is noticed")
            for version in ("-tls1_2", "-tls1_3"):
                for offered, algorithm in self.OFFERS.items():
                    self.assertEqual(self.presented(port, version, "-sigalgs", algorithm), [name] if offered == key else [], (version, algorithm))
            with cluster.tls.wrap_socket(socket.create_connection(("127.0.0.1", port)), server_hostname="127.0.0.1", session=session) as later:
                self.assertFalse(later.session_reused)

    def test_peers_present_only_their_newest_key(self):
        cluster = self.enterContext(Cluster(names=("dc1",), shards=1))
        start(cluster)
        node = pathlib.Path(cluster.certificates, "dc1")
        name, = self.presented(cluster.peers["dc1"], "-sigalgs", self.OFFERS[EC])[:1]
        renewed = issue(pathlib.Path(cluster.folder, "renewed"), node.with_name("ca"), f"{LOOPBACK},DNS:{name}", RSA)
        for suffix in (".key", ".pem"):
            os.replace(f"{renewed}{suffix}", f"{node}{suffix}")
        until(lambda: self.presented(cluster.peers["dc1"])[:1] == ["renewed"], 20, "the new certificate is presented")
        self.assertEqual(self.presented(cluster.peers["dc1"], "-sigalgs", self.OFFERS[EC]), [])


class MinimumVersion(unittest.TestCase):
    def test_a_minimum_of_the_machine_is_not_lowered(self):
        cluster = self.enterContext(Cluster(names=("dc1",), shards=1))
        policy = pathlib.Path(cluster.folder, "openssl.cnf")
        policy.write_text("openssl_conf = init\n[init]\nssl_conf = ssl\n[ssl]\nsystem_default = tls\n[tls]\nMinProtocol = TLSv1.3\n",
                          encoding="ascii")
        old = server_context(pathlib.Path(cluster.certificates, "dc1"))
        old.maximum_version = ssl.TLSVersion.TLSv1_2
        attempts, handshakes = [], []
        port = self.enterContext(tls_server(old, handshakes.append, attempts.append))
        cluster.write_config("dc1", traces={"endpoint": f"https://127.0.0.1:{port}/v1/traces", "ca_file": cluster.ca, "one_in": 1})
        self.enterContext(unittest.mock.patch.dict(os.environ, OPENSSL_CONF=str(policy)))
        start(cluster)

        with self.subTest("requests of the node"):
            until(lambda: cluster.call("dc1", "GET", "/v1/ledgers", headers=SAMPLED) and len(attempts) > 1, 60, "the node calls its collector")
            self.assertEqual(handshakes, [])
        with self.subTest("the API"):
            cluster.tls.maximum_version = ssl.TLSVersion.TLSv1_2
            with self.assertRaises(ssl.SSLError):
                cluster.call("dc1", "GET", "/livez")
        with self.subTest("ledgerctl"):
            done = cluster.run("ledgerctl", "audit", "export", "--format", "csv", "--endpoints", f"https://127.0.0.1:{port}", "--ca", cluster.ca,
                               "--api-key-file", cluster.key_file, check=False)
            self.assertIn("protocol version", done.stderr)


if __name__ == "__main__":
    unittest.main()
