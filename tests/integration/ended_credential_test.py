#!/usr/bin/env python3
"""Every route of the OpenAPI document, with a credential that ends between the header and the body.
tests/unit/api/ended_credential_test.cc ends it during the waits that follow."""
import http.client
import json
import os
import time
import unittest

from cluster import until
from route_samples import MAIN, Caller, RouteSamples, encoded, openssl, sha256, time_in


class OpenRequest:
    """A request that the node has authenticated, and whose body it waits for."""

    def __init__(self, cluster, bearer, method, path, body):
        self.method, self.name = method, f"{method} {path}"
        self.body = (body if isinstance(body, str) else json.dumps(body or {})).encode()
        self.connection = cluster.connect("dc1")
        self.connection.putrequest(method, path)
        for name, value in {"Authorization": f"Bearer {bearer}", "Content-Type": "application/json", "Content-Length": len(self.body),
                            "Expect": "100-continue"}.items():
            self.connection.putheader(name, value)
        self.connection.endheaders()
        self.interim = self.connection.sock.recv(4096).decode()

    def finish(self):
        self.connection.send(self.body)
        response = http.client.HTTPResponse(self.connection.sock, method=self.method)
        response.begin()
        return response.status


class EndedCredentials(RouteSamples):
    def setUp(self):
        super().setUp()
        self.start(2, {"api_keys": [{"name": "checker", "sha256": sha256("checker"), "scopes": ["corrector"]}]})

    def remove_approval_rules(self):
        approval = self.do("PUT", MAIN + "/approval-rules", {}, (409,))["approval"]
        checker = Caller(("corrector",), "file", "all", "checker", self.root.connection)
        self.assertEqual(self.ask(checker, "POST", approval["url"] + "/approve", {"digest": approval["digest"]})[0], 200)

    def requests(self):
        """One for each operation that needs a credential."""
        rows = {row.operation: row for row in (*self.rows_of_readers(), *self.rows_of_writers(), *self.rows_of_all_ledgers(),
                                               *self.rows_of_own_ledgers(self.root))}
        self.assertEqual(set(rows), set(self.operations), "each operation needs a sample")
        return [(self.operations[name][0], *row.request()) for name, row in rows.items() if row.needs != "nobody"]

    def secret(self, **fields):
        name = self.new()
        self.do("POST", "/v1/access/keys", {"name": name, "scopes": ["*"], "sha256": sha256("secret-" + name), **fields})
        return name, "secret-" + name

    def jwt(self):
        claims = {"iss": "all", "aud": "ledger", "sub": "eve", "client_id": "c", "jti": "j", "iat": int(time.time()), "exp": int(time.time()) + 900,
                  "scope": "*"}
        text = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "EdDSA", "typ": "at+jwt"}, claims))
        with open(path := os.path.join(self.folder, "claims"), "w", encoding="ascii") as file:
            file.write(text)
        return text + "." + encoded(openssl("pkeyutl", "-sign", "-rawin", "-inkey", self.signing_key, "-in", path))

    def status(self, bearer):
        return self.cluster.call("dc1", "GET", "/v1/access/self", headers={"Authorization": f"Bearer {bearer}"})[0]

    def credentials(self):
        """By name: a bearer token with all scopes, and what ends it."""
        (revoked, first), (rotated, second), (parent, third) = self.secret(), self.secret(), self.secret()
        token = self.cluster.call("dc1", "POST", "/v1/access/tokens", {}, headers={"Authorization": f"Bearer {third}"})[1]["access_token"]
        return {
            "revoked": (first, ("DELETE", f"/v1/access/keys/{revoked}")),
            "rotated": (second, ("POST", f"/v1/access/keys/{rotated}/rotate", {"sha256": sha256(self.new()), "overlap_seconds": 0})),
            "token of a revoked key": (token, ("DELETE", f"/v1/access/keys/{parent}")),
            "blocked JWT": (self.jwt(), ("POST", "/v1/access/refused-tokens", {"issuer": "all", "claim": "sub", "value": "eve"})),
        }

    def ledger_state(self):
        paths = ("/accounts?limit=1000", "/approvals?limit=1000", "/periods", "/chart", "/approval-rules", "")
        names = [key["name"] for key in self.do("GET", "/v1/access/keys?limit=1000")["data"]]
        webhooks = [one | {"delivery": None} for one in self.do("GET", MAIN + "/webhooks")["data"]]  # its sender keeps working
        return [self.do("GET", MAIN + path) for path in paths], names, webhooks

    def test_no_route_serves_a_credential_that_ended_before_the_body(self):
        self.fill()
        samples = self.requests()
        self.remove_approval_rules()  # or keys with all scopes would need approval
        for kind, (bearer, end) in self.credentials().items():
            opened = [OpenRequest(self.cluster, bearer, *sample) for sample in samples]
            self.assertEqual([one.name for one in opened if not one.interim.startswith("HTTP/1.1 100")], [], kind)
            self.do(*end)
            self.assertEqual(self.status(bearer), 401, kind)
            before = self.ledger_state()
            self.assertEqual({one.name: status for one in opened if (status := one.finish()) != 401}, {}, kind)
            self.assertEqual(self.ledger_state(), before, kind)
            for one in opened:
                one.connection.close()

    def test_a_poll_shows_no_event_after_its_key_has_expired(self):
        _, bearer = self.secret(expires_at=time_in(2))
        page = self.do("GET", MAIN + "/events?start=newest")
        poll = OpenRequest(self.cluster, bearer, "GET", f"{MAIN}/events?wait=14&cursor={page['next_cursor']}", None)
        self.addCleanup(poll.connection.close)
        poll.connection.send(poll.body)
        poll.body = b""
        until(lambda: self.status(bearer) == 401, 10, "the key expires")
        self.payment(debit_account=self.account(limit="none"), credit_account=self.account())
        self.assertEqual(poll.finish(), 401)


if __name__ == "__main__":
    unittest.main()
