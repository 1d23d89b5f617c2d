#!/usr/bin/env python3
"""Each operation of the contract, asked of a real node by each kind of caller. Who has the rights gets the real answer, and it is searched
for marks that were put into everything that the node keeps; all others are refused."""
import contextlib
import hashlib
import http.client
import itertools
import json
import os
import re
import ssl
import time
import unittest

from cluster import KEY, by_size, until
from route_samples import BUNDLES, LEDGERS, ROLES, Caller, RouteSamples, encoded, openssl, sha256, time_in

SCOPES = sorted(set().union(*ROLES.values(), BUNDLES, {"periods:close", "personal:read", "personal:forget"}))
KINDS = ("file", "secret", "certificate", "jwt", "short")

# What stands in the books or beside them: the ledger that it is of, and the scopes that may show it.
OF_ACCOUNTS = "accounts:read audit:read"
OF_TRANSFERS = "transfers:read events:read accounts:read audit:read"  # a statement has an account's transfers
MARKS = {
    "7310559": ("main", OF_ACCOUNTS),  # so begins alice's balance
    "mark-account": ("main", OF_ACCOUNTS),
    "mark-transfer": ("main", OF_TRANSFERS),
    "mark-payee": ("main", OF_TRANSFERS),
    "mark-import": ("main", "transfers:read audit:read"),
    "mark-personal": ("main", "personal:read"),
    "mark-approval": ("main", "approvals:write"),
    "mark-hook": ("main", "webhooks:write audit:read"),
    "whsec_": (None, "webhooks:write"),
    "8642097": ("shop-1", OF_ACCOUNTS),  # the balance of an account that a transfer of main names
    "mark-shop": ("shop-1", "ledgers:read ledgers:write accounts:read audit:read"),
    "mark-key": ("*", "access:write audit:read"),
    "mark-cluster": ("*", "cluster:read cluster:write"),
    "mark-audit": ("main", "audit:read audit:run"),
    "mark-rule": ("main", "audit:read ledgers:write"),
}


def callers():
    """tests/unit/api/disclosure_test.cc has the whole product of roles, kinds and standings in each run; here the kinds take turns."""
    for (r, role), (s, standing), (k, kind) in itertools.product(*map(enumerate, (ROLES, LEDGERS, KINDS))):
        if by_size((r + s) % len(KINDS) == k, True):
            yield Caller((role,), kind, standing)
    for scope in SCOPES:
        yield Caller((scope,), "file", "all")
    for rights in (("admin", "events:read"), ("payer", "accounts:read"), ("corrector", "reader")):
        yield from (Caller(rights, "secret", standing) for standing in ("all", "own", "other"))


class Rights(RouteSamples):
    # --- the callers ---

    def jwt(self, caller):
        issued = int(time.time()) - (2000 if caller.standing == "expired" else 0)
        claims = {"iss": caller.standing, "aud": "ledger", "sub": caller.name, "client_id": "c", "jti": "j", "iat": issued, "exp": issued + 900,
                  "scope": " ".join(caller.rights)}
        text = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "EdDSA", "typ": "at+jwt"}, claims))
        path = os.path.join(self.folder, "signed")
        with open(path, "w", encoding="ascii") as file:
            file.write(text)
        return text + "." + encoded(openssl("pkeyutl", "-sign", "-rawin", "-inkey", self.signing_key, "-in", path))

    def certificate(self, name):
        """Returns its file, which has its key too, and its digest."""
        path = os.path.join(self.folder, name + ".pem")
        made = openssl("req", "-x509", "-newkey", "ed25519", "-nodes", "-days", "1", "-subj", "/CN=" + name[:60], "-keyout", "-").decode()
        with open(path, "w", encoding="ascii") as file:
            file.write(made)
        return path, hashlib.sha256(ssl.PEM_cert_to_DER_cert(made[made.index("-----BEGIN CERTIFICATE"):])).hexdigest()

    def equip(self, caller):
        caller.connection = self.cluster.connect("dc1")
        caller.bearer = self.jwt(caller) if caller.kind == "jwt" else "secret-of-" + caller.name
        if caller.kind in ("file", "jwt"):
            return
        key = {"name": caller.name, "scopes": caller.rights, "ledgers": LEDGERS[caller.standing], "sha256": sha256(caller.bearer)}
        if caller.kind == "certificate":
            del key["sha256"]
            path, key["certificate_sha256"] = self.certificate(caller.name)
            tls = ssl.create_default_context(cafile=self.cluster.ca)
            tls.load_cert_chain(path)
            caller.bearer, caller.connection = "", http.client.HTTPSConnection("127.0.0.1", self.cluster.https["dc1"], context=tls, timeout=15)
        expires = caller.standing == "expired"
        self.do("POST", "/v1/access/keys", key | ({"expires_at": time_in(3)} if expires and caller.kind != "short" else {}))
        if caller.kind == "short":
            caller.bearer = json.loads(self.ask(caller, "POST", "/v1/access/tokens", {"seconds": 1 if expires else 900})[2])["access_token"]
        if caller.standing == "revoked":
            self.do("DELETE", "/v1/access/keys/" + caller.name)

    def setUp(self):
        super().setUp()
        self.callers = list(callers())
        in_file = [{"name": one.name, "sha256": sha256("secret-of-" + one.name), "scopes": one.rights, "ledgers": LEDGERS[one.standing],
                    **({"expires_at": time_in(-1)} if one.standing == "expired" else {})}
                   for one in self.callers if one.kind == "file" and one.standing != "revoked"]
        config = {"api_keys": in_file, "https": {"client_ca": self.certificate("clients")[0]}}
        self.start(2, config)
        for caller in self.callers:
            self.equip(caller)
        self.addCleanup(lambda: [caller.connection.close() for caller in self.callers])
        self.do("POST", "/v1/access/refused-tokens", {"issuer": "revoked", "claim": "client_id", "value": "c"})
        self.fill()

        def has_ended(caller):
            # The node closes a connection whose key has ended, also if the key ended during this request.
            caller.connection.close()
            with contextlib.closing(caller.connection):
                return self.ask(caller, "GET", "/v1/access/self")[0] == 401
        ending = [caller for caller in self.callers if caller.standing in ("expired", "revoked")]
        until(lambda: all(map(has_ended, ending)), 10, "keys expire")

    # --- the test ---

    def judge(self, row, caller, path, body):
        method, pattern = self.operations[row.operation]
        self.assertRegex(path.split("?")[0], pattern)
        status, headers, text = self.ask(caller, method, path, body)
        what, expected = f"{method} {path} by {caller.name}", row.expected(caller)
        # Of two reasons to refuse either may be given.
        if status != expected and not (expected == 403 and status == 404 and not caller.covers(row.about)):
            self.faults.append(f"{what}: {status}, not {expected}: {text[:200]}")
        if status == row.status:
            self.answered.add(row.operation)
        if row.operation in ("contract", "reference"):
            return
        for mark, (ledger, scopes) in MARKS.items():
            if not re.search(rf"(?<![0-9a-zA-Z.]){mark}" if mark.isdigit() else mark, headers + text):
                continue
            self.seen.add(mark)
            if status in (401, 403, 404) or not caller.covers(ledger) or caller.scopes.isdisjoint(scopes.split()):
                self.faults.append(f"{what} tells {mark}")
        if "secret-of-" in text or sha256(KEY) in text:
            self.faults.append(f"{what} tells a secret")

    def test_each_operation_answers_who_has_the_rights_and_tells_him_no_more(self):
        self.faults, self.answered, self.seen = [], set(), set()
        for row in (*self.rows_of_readers(), *self.rows_of_writers(), *self.rows_of_marketplace("main"), *self.rows_of_all_ledgers()):
            request = None
            # Those who are refused send what the first of the others sends after them, and it must still be new then.
            for caller in sorted(self.callers, key=lambda one, row=row: row.expected(one) == row.status):
                request = request or row.request()
                self.judge(row, caller, *request)
                if row.expected(caller) == row.status:
                    request = None
                if row.operation in ("contract", "reference"):
                    break  # they are long, and name all that marks do
        for caller in self.callers:
            for row in self.rows_of_own_ledgers(caller):
                self.judge(row, caller, *row.request())
        self.assertEqual(len(self.faults), 0, "\n" + "\n".join(self.faults[:20]))
        self.assertEqual(self.answered, set(self.operations), "each operation needs a row")
        self.assertEqual(self.seen, set(MARKS), "a mark that nobody is shown proves nothing")


if __name__ == "__main__":
    unittest.main()
