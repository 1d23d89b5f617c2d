#!/usr/bin/env python3
"""Every role on every route that the OpenAPI document marks as able to wait for approval, through to the request's result."""
import datetime
import itertools
import os
import unittest

import yaml

from cluster import ROOT, Cluster
from releases import needs_release, unpack
from route_samples import BUNDLES, ROLES, sha256

MAIN, LARGE = "/v1/ledgers/main", "5000"
RULES = {"amounts": {"USD/2": "1000"}, "periods": True, "chart": True}
ALL_RULES = RULES | {"reconciliation": True}  # release 77e3273 does not have this one
SCOPES = {**ROLES, **BUNDLES, "*": set().union(*ROLES.values(), *BUNDLES.values(), {"periods:close", "transfers:force"})}
# No role has these scopes, so each role also comes with them.
MAKERS = [(role, *more) for role in SCOPES for more in ((), ("transfers:force", "periods:close", "access:write"))]
SENSITIVE = {"approvals:write", "transfers:correct", "transfers:force", "accounts:correct", "periods:close", "ledgers:write", "access:write"}


def scopes_of(rights):
    return set().union(*(SCOPES.get(right, {right}) for right in rights))


def operations_that_can_wait():
    """By the name of the operation, or of the one that it is an alias of: method, path and scope."""
    with open(os.path.join(ROOT, "api", "openapi.yaml"), encoding="utf-8") as file:
        paths = yaml.load(file, yaml.CSafeLoader)["paths"]
    return [(operation.get("x-alias-of", operation["operationId"]), method.upper(), path, operation["x-route"]["scope"])
            for path, item in paths.items() for method, operation in item.items()
            if "x-route" in operation and operation["x-route"].get("approval")]


class Approvals(unittest.TestCase):
    def start(self, ledgerd="ledgerd"):
        keys = [{"name": f"maker-{n}", "sha256": sha256(" ".join(rights)), "scopes": rights} for n, rights in enumerate(MAKERS)]
        keys.append({"name": "checker", "sha256": sha256("checker"), "scopes": ["approvals:write"], "ledgers": ["main"]})
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=1, ledgerd=ledgerd, extra_config={"api_keys": keys}))
        self.cluster.start()
        self.cluster.wait_ready()
        self.numbers = itertools.count(1)
        for account in ("payer", "payee"):
            self.cluster.open_account(account)

    def send(self, rights, method, path, body=None):
        return self.cluster.call("dc1", method, path, body, headers={"Authorization": "Bearer " + " ".join(rights)})

    def must(self, method, path, body=None):
        status, response = self.cluster.call("dc1", method, path, body)
        self.assertLess(status, 300, response)
        return response

    def approve(self, waiting):
        self.assertEqual(waiting.get("code"), "approval_needed", waiting)
        status, approval = self.send(["checker"], "POST", waiting["approval"]["url"] + "/approve", {"digest": waiting["approval"]["digest"]})
        self.assertEqual(status, 200, approval)
        return approval

    def new(self):
        return f"n{next(self.numbers)}"

    def new_key(self, role):
        name = self.new()
        return {"name": name, "scopes": [role], "ledgers": ["main"], "sha256": sha256(name)}

    def is_accepted(self, secret):
        return self.send([secret], "GET", "/v1/access/self")[0] == 200


class EveryRole(Approvals):
    def samples(self):
        """By operation: the scopes that it needs beside its own, and a function that gives the id in the path and the body."""
        def leg(**more):
            return {"debit_account": "payer", "credit_account": "payee", "amount": LARGE, **more}

        def paid(**more):
            return self.must("POST", MAIN + "/transfers", leg(id=self.new(), **more))["id"]

        def limited():
            return self.must("POST", MAIN + "/accounts", {"id": self.new(), "asset": "USD/2", "limit": "debits_must_not_exceed_credits"})["id"]

        def day():
            return str(datetime.date(2020, 1, 1) + datetime.timedelta(next(self.numbers)))
        force = {"transfers:force"}
        capture = force, lambda: (paid(pending=True), {"id": self.new(), "force": True})
        refund = set(), lambda: (paid(), {"id": self.new()})
        return {
            "postTransfer": (force, lambda: ("", leg(id=self.new(), force=True))),
            "postTransaction": (force, lambda: ("", {"id": self.new(), "transfers": [leg(force=True)]})),
            "captureHold": capture, "captureTransaction": capture, "refundTransfer": refund, "refundTransaction": refund,
            "changeAccount": (set(), lambda: (limited(), {"overdraft": LARGE})),
            "closePeriod": (set(), lambda: ("", {"through": day()})),
            "setChart": (set(), lambda: ("", {"classes": [{"match": self.new(), "type": "asset"}]})),
            "setReconciliationSettings": (set(), lambda: ("payee", {"bank_accounts": [self.new()]})),
            "setApprovalRules": (set(), lambda: ("", ALL_RULES | {"amounts": {"USD/2": "1000", "EUR/2": str(next(self.numbers))}})),
        }

    def test_an_approved_request_succeeds_if_and_only_if_its_maker_has_the_scopes(self):
        self.start()
        self.must("PUT", MAIN + "/approval-rules", ALL_RULES)
        samples, operations = self.samples(), operations_that_can_wait()
        self.assertEqual({name for name, *_ in operations}, {*samples, "makeKey", "rotateKey"}, "each operation needs a sample")
        for (name, method, pattern, scope), rights in itertools.product(operations, MAKERS):
            if name not in samples:
                continue
            with self.subTest(pattern=pattern, rights=rights):
                needs, sample = samples[name]
                target, body = sample()
                request = method, pattern.format(ledger="main", id=target), body
                status, response = self.send(rights, *request)
                if not scopes_of(rights) >= {scope, *needs}:
                    self.assertEqual(status, 403, response)
                    continue
                self.assertEqual(self.approve(response)["status"], "done")
                status, response = self.send(rights, *request)
                self.assertIn(status, (200, 201), response)

    def test_a_key_gets_any_role_that_its_maker_has_and_no_other(self):
        self.start()
        roles = [role for role in SCOPES if SCOPES[role] & SENSITIVE]
        existing = {role: self.must("POST", "/v1/access/keys", self.new_key(role))["name"] for role in roles}
        self.must("PUT", MAIN + "/approval-rules", RULES)
        for role, rights in itertools.product(roles, MAKERS):
            key, secret = self.new_key(role), self.new()
            for path, body, new_secret in (("", key, key["name"]), (f"/{existing[role]}/rotate", {"sha256": sha256(secret)}, secret)):
                with self.subTest(role=role, rights=rights, path=path):
                    status, response = self.send(rights, "POST", "/v1/access/keys" + path, body)
                    if status != 403:
                        status = self.approve(response)["outcome"]["status"]
                    may = scopes_of(rights) >= SCOPES[role] | {"access:write"}
                    self.assertEqual((status, self.is_accepted(new_secret)), (200 if path else 201, True) if may else (403, False))


class AcrossAnUpgrade(Approvals):
    def restart(self, ledgerd):
        self.cluster.stop("dc1")
        self.cluster.releases["dc1"] = ledgerd
        self.cluster.start()
        self.cluster.wait_ready()

    @needs_release("77e3273")
    def test_a_pending_approval_keeps_its_digest_and_both_releases_read_it(self):
        old = os.path.join(unpack(self, "77e3273"), "ledgerd")
        self.start(old)
        self.must("PUT", MAIN + "/approval-rules", RULES)
        first, second = self.new_key("corrector"), self.new_key("corrector")
        waiting = self.send(["*"], "POST", "/v1/access/keys", first)[1]
        self.restart("ledgerd")
        self.assertEqual(self.send(["*"], "POST", "/v1/access/keys", first)[1]["approval"], waiting["approval"])
        self.assertEqual(self.approve(waiting)["outcome"]["status"], 201)
        later = self.send(["*"], "POST", "/v1/access/keys", second)[1]
        self.assertEqual(self.send(["*"], "PUT", MAIN + "/approval-rules?dry_run=true", {"platform_keys": True})[1]["code"], "upgrade_unfinished")
        self.restart(old)
        self.assertEqual([self.must("GET", one["approval"]["url"])["status"] for one in (waiting, later)], ["done", "pending"])
        self.assertTrue(self.is_accepted(first["name"]))


if __name__ == "__main__":
    unittest.main()
