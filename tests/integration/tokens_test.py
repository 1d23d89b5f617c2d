#!/usr/bin/env python3
"""Access tokens and client certificates at the doors of a real cluster. The issuer is a server of this test, on loopback; its tokens are
signed by PyJWT."""
import hashlib
import http.client
import http.server
import json
import os
import ssl
import subprocess
import tempfile
import threading
import time
import unittest
import uuid

import jwt
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa

from cluster import CHECKS_ANSWERS, Cluster, check_answer, until

ISSUER = "https://issuer.test"
AUDIENCE = "https://ledger.test"
ACCOUNT = "/v1/ledgers/main/accounts/a"
REREAD_S_MIN = 1


def encoded(data):
    return jwt.utils.base64url_encode(data).decode()


class Key:
    def __init__(self, algorithm):
        self.algorithm = algorithm
        self.kid = uuid.uuid4().hex
        if algorithm == "ES256":
            self.private = ec.generate_private_key(ec.SECP256R1())
            point = self.private.public_key().public_numbers()  # PyJWT 2.6 drops their leading zeros
            self.public = {"kty": "EC", "crv": "P-256", "x": encoded(point.x.to_bytes(32, "big")), "y": encoded(point.y.to_bytes(32, "big"))}
        else:
            self.private = ed25519.Ed25519PrivateKey.generate() if algorithm == "EdDSA" else rsa.generate_private_key(65537, 2048)
            self.public = json.loads(jwt.algorithms.get_default_algorithms()[algorithm].to_jwk(self.private.public_key()))

    def token(self, header=None, **claims):
        now = int(time.time())
        good = {"iss": ISSUER, "aud": AUDIENCE, "sub": "alice", "client_id": "shop", "jti": uuid.uuid4().hex, "iat": now, "exp": now + 600,
                "scope": "accounts:read"}
        return jwt.encode({**good, **claims}, self.private, self.algorithm, {"typ": "at+jwt", "kid": self.kid, **(header or {})})


class Certificate:
    """Signed by `authority`, or by itself."""

    def __init__(self, folder, name, names=None, authority=None):
        self.pem, self.key = os.path.join(folder, name + ".pem"), os.path.join(folder, name + ".key")
        command = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "1",
                   "-subj", f"/CN={name}", "-keyout", self.key, "-out", self.pem]
        if names:
            command += ["-addext", f"subjectAltName={names}", "-addext", "basicConstraints=CA:FALSE"]
        if authority:
            command += ["-CA", authority.pem, "-CAkey", authority.key]
        subprocess.run(command, check=True, capture_output=True)
        with open(self.pem, encoding="ascii") as file:
            self.sha256 = hashlib.sha256(ssl.PEM_cert_to_DER_cert(file.read())).digest()


class Issuer(http.server.ThreadingHTTPServer):
    """Serves `keys` over HTTPS; `mood` is "well", "failing" or "hanging"."""

    def __init__(self, certificate):
        super().__init__(("127.0.0.1", 0), IssuerRequest)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate.pem, certificate.key)
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        self.url = f"https://127.0.0.1:{self.server_port}"
        self.keys = []
        self.mood = "well"
        self.asked = []
        self.released = threading.Event()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request, client_address):
        """Nodes are killed."""


class IssuerRequest(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.server.asked.append(self.path)
        if self.server.mood == "hanging":
            self.server.released.wait()
        body = json.dumps({"keys": [{**key.public, "kid": key.kid} for key in self.server.keys]}).encode()
        self.send_response(200 if self.server.mood == "well" else 500)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class Tokens(unittest.TestCase):
    def test_tokens_and_certificates(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.authority = Certificate(self.folder, "clients")
        issuers_authority = Certificate(self.folder, "issuers")
        self.issuer = Issuer(Certificate(self.folder, "issuer", "IP:127.0.0.1", issuers_authority))
        self.addCleanup(self.issuer.server_close)
        self.addCleanup(self.issuer.shutdown)
        self.addCleanup(self.issuer.released.set)
        self.issuer.keys = [Key(algorithm) for algorithm in ("ES256", "EdDSA", "RS256")]
        self.options = {"name": "staff", "issuer": ISSUER, "audience": AUDIENCE, "key_set_url": self.issuer.url + "/keys",
                        "ca_file": issuers_authority.pem, "rights": ["accounts:read"], "ledgers": ["main"], "reread_s_min": REREAD_S_MIN}
        self.cluster = self.enterContext(Cluster(shards=2, extra_config={"issuers": [self.options], "https": {"client_ca": self.authority.pem}}))
        self.cluster.start()
        self.cluster.wait_ready()
        self.cluster.open_account("a")
        self.sent = set()

        self.each_door_takes_each_algorithm()
        self.a_bound_token_needs_its_certificate()
        self.a_certificate_is_an_identity()
        self.junk_causes_few_readings()
        self.keys_are_rotated()
        self.the_issuer_is_away()
        logs = "".join(self.cluster.log(name) for name in self.cluster.names)
        self.assertEqual([token for token in self.sent if token.rsplit(".", 1)[1] in logs], [])

    def ask(self, name, token=None, certificate=None, path=ACCOUNT):
        """Returns (status, problem's code or None)."""
        tls = ssl.create_default_context(cafile=self.cluster.ca)
        if certificate:
            tls.load_cert_chain(certificate.pem, certificate.key)
        if token:
            self.sent.add(token)
        connection = http.client.HTTPSConnection("127.0.0.1", self.cluster.https[name], context=tls, timeout=15)
        try:
            connection.request("GET", path, headers={"Authorization": f"Bearer {token}"} if token else {})
            answer = connection.getresponse()
            data = answer.read()
        finally:
            connection.close()
        if CHECKS_ANSWERS:
            check_answer("GET", path, answer.status, answer.getheader("Content-Type"), data, answer.getheaders())
        return answer.status, json.loads(data).get("code")

    def status(self, *arguments, **named):
        return self.ask(*arguments, **named)[0]

    def comes_to(self, status, *arguments, **named):
        until(lambda: self.status(*arguments, **named) == status, 20, f"{status} at {arguments[0]}")

    def each_door_takes_each_algorithm(self):
        for name in self.cluster.names:
            for key in self.issuer.keys:
                self.comes_to(200, name, key.token())
        self.assertEqual(self.issuer.asked, ["/keys"] * 3)
        key = self.issuer.keys[0]
        self.assertEqual(self.status("dc1", key.token(aud="https://other.test")), 401)
        self.assertEqual(self.status("dc1", key.token(iat=int(time.time()) - 700, exp=int(time.time()) - 100)), 401)
        self.assertEqual(self.status("dc1", key.token(scope="transfers:read")), 403)
        self.assertEqual(self.status("dc1", key.token(scope="* access:write"), path="/v1/access/keys"), 403, "more than the issuer may grant")
        self.assertEqual(self.status("dc1", Key("ES256").token({"jku": self.issuer.url + "/other"})), 401)

    def a_bound_token_needs_its_certificate(self):
        issued = Certificate(self.folder, "issued", "DNS:issued.test", self.authority)
        own = Certificate(self.folder, "own", "DNS:own.test")
        for right, wrong in ((issued, own), (own, issued)):
            token = self.issuer.keys[0].token(cnf={"x5t#S256": encoded(right.sha256)})
            self.assertEqual([self.status("dc2", token, shown) for shown in (right, wrong, None, right)], [200, 401, 401, 200])

    def a_certificate_is_an_identity(self):
        named = Certificate(self.folder, "named", "URI:spiffe://corp/shop", self.authority)
        self_named = Certificate(self.folder, "self-named", "URI:spiffe://corp/shop")
        pinned = Certificate(self.folder, "pinned", "DNS:pinned.test")
        self.assertEqual(self.status("dc1", certificate=named), 401)
        for name, proof in (("named", {"certificate_name": "spiffe://corp/shop"}), ("pinned", {"certificate_sha256": pinned.sha256.hex()})):
            status, body = self.cluster.call("dc1", "POST", "/v1/access/keys", {"name": name, "scopes": ["accounts:read"], **proof})
            self.assertEqual(status, 201, body)
        for name in self.cluster.names:
            self.comes_to(200, name, certificate=named)
            self.comes_to(200, name, certificate=pinned)
            self.assertEqual(self.status(name, certificate=self_named), 401)
        self.assertEqual(self.cluster.call("dc1", "DELETE", "/v1/access/keys/named")[0], 200)
        self.comes_to(401, "dc3", certificate=named)

    def junk_causes_few_readings(self):
        stranger = Key("EdDSA")
        before, begin = len(self.issuer.asked), time.monotonic()
        statuses = []
        while len(statuses) < 100 or 401 not in statuses:
            statuses.append(self.status("dc1", stranger.token({"kid": uuid.uuid4().hex})))
        self.assertEqual(set(statuses), {401, 503})
        self.assertLessEqual(len(self.issuer.asked) - before, 1 + (time.monotonic() - begin) / REREAD_S_MIN)
        self.assertEqual(set(self.issuer.asked), {"/keys"})

    def keys_are_rotated(self):
        old = self.issuer.keys[0].token()
        self.assertEqual([self.status(name, old) for name in self.cluster.names], [200] * 3)
        self.issuer.keys = [Key("EdDSA")]
        for name in self.cluster.names:
            self.comes_to(200, name, self.issuer.keys[0].token())
            self.assertIn(self.status(name, old), (401, 503))
        self.comes_to(401, "dc1", old)

    def restart(self, name, **options):
        self.assertEqual(self.cluster.stop(name)[0], 0)
        self.cluster.write_config(name, issuers=[{**self.options, **options}])
        self.cluster.start(name)
        self.cluster.wait_ready(name)

    def the_issuer_is_away(self):
        key = self.issuer.keys[0]
        self.issuer.mood = "hanging"
        self.restart("dc3")
        self.comes_to(200, "dc3", key.token())  # by the set that it kept
        self.issuer.mood = "failing"
        self.restart("dc3", reread_s=1, outage_s_max=1)  # and it stops although its reading hangs
        self.comes_to(503, "dc3", key.token())
        self.assertEqual(self.ask("dc3", key.token()), (503, "access_not_confirmed"))
        self.assertEqual(self.status("dc1", key.token()), 200)
        self.cluster.account("dc3", "a")  # keys do not depend on an issuer
        until(lambda: "the key set could not be read" in self.cluster.log("dc3"), 10, "the log tells")
        self.issuer.mood = "well"
        self.comes_to(200, "dc3", key.token())


if __name__ == "__main__":
    unittest.main()
