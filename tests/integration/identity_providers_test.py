#!/usr/bin/env python3
"""Tokens in the forms that identity providers document, sent to a real node over HTTPS. PyJWT signs them with a key of this test."""
import contextlib
import hashlib
import json
import os
import re
import time
import unittest
import urllib.parse
import uuid

import jwt
from cryptography.hazmat.primitives.asymmetric import rsa

from cluster import Cluster, until

AUDIENCE = "https://ledger.test"
PRIVATE_KEY = rsa.generate_private_key(65537, 2048)
PUBLIC_KEY = json.loads(jwt.algorithms.RSAAlgorithm.to_jwk(PRIVATE_KEY.public_key()))
READ, PAY = ["accounts:read", "doors:read"], ["doors:read", "transfers:post"]

# By provider: the header `typ`, the lifetime, and the claims of an access token and of an ID token.
# Every ID token has our audience, as if the API were also registered as a client, so that only its form can keep it out.
PROVIDERS = {
    "entra": ("JWT", 5400, {"azp": "shop", "uti": "t1", "scp": "accounts:read", "ver": "2.0"},
              {"uti": "t1", "roles": ["accounts:read"], "ver": "2.0"}),
    "okta": (None, 3600, {"cid": "shop", "jti": "t1", "scp": ["openid", "accounts:read"]},
             {"jti": "t1", "amr": ["pwd"], "idp": "okta"}),
    "cognito": (None, 3600, {"aud": None, "token_use": "access", "client_id": "shop", "jti": "t1", "scope": f"openid {AUDIENCE}/accounts:read"},
                {"token_use": "id", "jti": "t1", "cognito:username": "alice"}),
    "auth0": ("JWT", 86400, {"aud": [AUDIENCE, "https://auth0.test/userinfo"], "azp": "shop", "scope": "openid accounts:read"},
              {"azp": "shop", "name": "Alice"}),
    "keycloak": ("JWT", 300, {"typ": "Bearer", "azp": "shop", "jti": "t1", "scope": "profile accounts:read"},
                 {"typ": "ID", "azp": "shop", "jti": "t1"}),
}
OTHER_ISSUERS = {
    "strict": {},
    "short-lived": {"provider": "auth0", "life_s_max": 3600},
    "by-role": {"provider": "entra", "subject_claim": "oid", "scope_claims": ["roles"]},
    "custom": {"token_types": ["none"], "type_claim": "kind", "type_value": "at", "client_id_claims": ["app"], "token_id_optional": True,
               "scope_claims": ["permissions"], "scope_prefix": "ledger."},
}


def issuer(name, **settings):
    return {"name": name, "issuer": f"https://{name}.test", "audience": AUDIENCE, "key_set_file": "jwks.json",
            "rights": ["accounts:read", "transfers:post"], **settings}


def sign(name, typ, life, claims, algorithm="RS256", kid="any"):
    """A claim whose value is None is left out."""
    now = int(time.time())
    claims = {"iss": f"https://{name}.test", "aud": AUDIENCE, "sub": "alice", "iat": now, "exp": now + life, **claims}
    return jwt.encode({claim: value for claim, value in claims.items() if value is not None}, PRIVATE_KEY, algorithm, {"typ": typ, "kid": kid})


def access_token(provider, issued_by=None, **changes):
    typ, life, claims, _ = PROVIDERS[provider]
    return sign(issued_by or provider, typ, life, claims | changes)


def one_node(issuers):
    cluster = Cluster(names=("dc1",), shards=1, extra_config={"issuers": issuers})
    keys = [PUBLIC_KEY | {"kid": "any"}, *(PUBLIC_KEY | {"kid": name, "alg": name} for name in ("RS256", "PS256"))]
    with open(os.path.join(cluster.folder, "jwks.json"), "w", encoding="utf-8") as file:
        json.dump({"keys": keys}, file)
    return cluster


class IdentityProviders(unittest.TestCase):
    def test_presets(self):
        issuers = [issuer(name, provider=name) for name in PROVIDERS] + [issuer(name, **settings) for name, settings in OTHER_ISSUERS.items()]
        self.cluster = self.enterContext(one_node(issuers))
        self.cluster.start()
        self.cluster.wait_ready()
        until(lambda: self.ask(access_token("okta"))[0] != 503, 20, "the node has read the list of blocked tokens")
        for check in (self.access_tokens_need_their_preset, self.id_tokens_stay_out, self.entra_versions_and_roles, self.cognito_audience,
                      self.settings_override_presets, self.ps256, self.large_tokens, self.tokens_can_be_blocked):
            with self.subTest(check.__name__):
                check()

    def test_the_console_asks_each_provider_in_its_way(self):
        issuers = [issuer(name, provider=name, console_client_id="console") for name in PROVIDERS] + [
            issuer("plain", console_client_id="console"), issuer("own", provider="entra", console_client_id="console", console_scope="openid x"),
            issuer("by-id", provider="entra", console_client_id="console", audience="0f3c")]
        issuers[2]["issuer"] = "https://cognito-idp.eu-west-1.amazonaws.com/pool"
        self.cluster = self.enterContext(one_node(issuers))
        self.cluster.start()
        self.cluster.wait_ready()
        connection = self.cluster.connect("dc1")
        self.addCleanup(connection.close)
        connection.request("GET", "/", headers={"Accept": "text/html"})
        page, rights = connection.getresponse(), "accounts:read transfers:post"
        tags = [dict(urllib.parse.parse_qsl(tag, separator="&amp;")) for tag in re.findall(r'"sign-in" content="([^"]*)"', page.read().decode())]
        self.assertEqual({tag["name"]: (tag["scope"], tag.get("parameters")) for tag in tags}, {
            "entra": (f"openid profile offline_access {AUDIENCE}/.default", None),
            "by-id": ("openid profile offline_access api://0f3c/.default", None),
            "okta": (f"openid {rights}", None),
            "cognito": (f"openid profile {AUDIENCE}/accounts:read {AUDIENCE}/transfers:post", None),
            "auth0": (f"openid profile offline_access {rights}", f"audience={AUDIENCE}"),
            "keycloak": (f"openid {rights}", None), "plain": (f"openid {rights}", None), "own": ("openid x", None)})
        self.assertIn(" https://*.auth.eu-west-1.amazoncognito.com ", page.headers["Content-Security-Policy"])

        until(lambda: self.ask(access_token("okta"))[0] != 503, 20, "the node has read the list of blocked tokens")
        staff = {"azp": "console", "scp": "transfers:post", "roles": ["accounts:read"]}
        self.accepted(access_token("entra", **staff), READ)
        self.assertNotIn("transfers:post", self.ask(access_token("entra", **staff | {"roles": None}))[1].get("scopes", []))
        self.accepted(access_token("entra", **staff | {"azp": "shop"}), PAY)
        self.accepted(access_token("entra", issued_by="own", **staff), PAY)

    def ask(self, token):
        return self.cluster.call("dc1", "GET", "/v1/access/self", headers={"Authorization": f"Bearer {token}"})

    def accepted(self, token, scopes=READ):
        status, body = self.ask(token)
        self.assertEqual((status, sorted(body.get("scopes", []))), (200, scopes), body)
        return body

    def rejected(self, token, reason):
        status, body = self.ask(token)
        self.assertEqual(status, 401, body)
        self.assertIn(reason, body["detail"])

    def access_tokens_need_their_preset(self):
        for provider in PROVIDERS:
            self.assertEqual(self.accepted(access_token(provider))["name"], f"{provider}/alice")
            self.rejected(access_token(provider, issued_by="strict"), "set `provider`")
            self.rejected(access_token(provider, aud="https://other.test"), "another audience")
            self.rejected(access_token(provider, exp=int(time.time()) + 90_000), "lifetime")
        self.rejected(access_token("entra", issued_by="unknown"), "issuer is not configured")

    def id_tokens_stay_out(self):
        for provider, (typ, _, access_claims, id_claims) in PROVIDERS.items():
            self.rejected(sign(provider, typ, 300, id_claims), "is not an access token")
            # Even if the provider's administrator adds the claims of an access token to it.
            self.rejected(sign(provider, typ, 300, access_claims | id_claims | {"nonce": "n"}), "is not an access token")
        self.rejected(access_token("keycloak", typ="Refresh"), "is not an access token")
        self.rejected(sign("auth0", "logout+jwt", 300, PROVIDERS["auth0"][2]), "is not an access token")

    def entra_versions_and_roles(self):
        self.accepted(access_token("entra", azp=None, appid="shop", ver="1.0"))
        self.accepted(access_token("entra", scp=None, roles=["transfers:post", "admin"]), PAY)
        self.accepted(access_token("entra", roles=["transfers:post"]), READ)  # the user did not delegate that role
        self.rejected(access_token("entra", scp=None), "no `scp` or `roles`")
        self.rejected(access_token("entra", scp=None, roles=[1]), "array of strings")

    def cognito_audience(self):
        for scope in ("aws.cognito.signin.user.admin", "accounts:read", "https://other.test/accounts:read", f"{AUDIENCE}/v2/accounts:read"):
            self.rejected(access_token("cognito", scope=scope), "another audience")
        self.accepted(access_token("cognito", aud=AUDIENCE))
        self.accepted(access_token("cognito", scope=f"{AUDIENCE}/accounts:read transfers:post https://other.test/transfers:post"), READ)

    def settings_override_presets(self):
        self.rejected(access_token("auth0", issued_by="short-lived"), "maximum of 3600 s")
        caller = self.accepted(access_token("entra", issued_by="by-role", oid="object-1", roles=["transfers:post"]), PAY)
        self.assertEqual(caller["name"], "by-role/object-1")
        claims = {"kind": "at", "app": "shop", "permissions": ["ledger.accounts:read", "transfers:post"]}
        self.accepted(sign("custom", None, 300, claims))
        self.rejected(sign("custom", None, 300, claims | {"kind": "id"}), "is not an access token")

    def ps256(self):
        claims = {"client_id": "shop", "jti": "t1", "scope": "accounts:read"}
        for algorithm, other in (("PS256", "RS256"), ("RS256", "PS256")):
            self.accepted(sign("strict", "at+jwt", 300, claims, algorithm, kid=algorithm))
            token = sign("strict", "at+jwt", 300, claims, algorithm)
            self.accepted(token)
            self.rejected(sign("strict", "at+jwt", 300, claims, algorithm, kid=other), "do not match exactly one key")
            other_signature = sign("strict", "at+jwt", 300, claims | {"jti": "t2"}, algorithm).rsplit(".", 1)[1]
            self.rejected(token.rsplit(".", 1)[0] + "." + other_signature, "signature is invalid")

    def large_tokens(self):
        def in_groups(count):
            return access_token("entra", groups=[str(uuid.uuid4()) for _ in range(count)])
        token = in_groups(240)
        self.assertGreater(len(token), 12 << 10)
        self.accepted(token)
        with open(path := os.path.join(self.cluster.folder, "token"), "w", encoding="ascii") as file:
            file.write(token)
        self.cluster.run("ledgerctl", "account", "list", "--endpoints", f"https://127.0.0.1:{self.cluster.https['dc1']}", "--ca", self.cluster.ca,
                         "--api-key-file", path)
        self.rejected(in_groups(280), "more than 14336 bytes")

    @contextlib.contextmanager
    def blocked(self, provider, claim, value):
        block = ["keys", "block", f"https://{provider}.test", claim, value]
        self.cluster.ledgerctl(*block)
        yield
        self.cluster.ledgerctl(*block, "--until", "2020-01-01T00:00:00Z")

    def tokens_can_be_blocked(self):
        for provider in PROVIDERS:
            token = access_token(provider)
            token_id = hashlib.sha256(token.rsplit(".", 1)[0].encode()).hexdigest() if provider == "auth0" else "t1"
            another = access_token(provider, jti="t2", uti="t2")
            for claim, value in (("jti", token_id), ("client_id", "shop"), ("sub", "alice")):
                with self.blocked(provider, claim, value):
                    until(lambda: self.ask(token)[0] == 401, 20, f"the {claim} of {provider} is blocked")
                    self.assertEqual(self.ask(another)[0], 200 if claim == "jti" else 401)
                until(lambda: self.ask(token)[0] == 200, 20, "the block is removed")

    def test_wrong_settings_stop_the_start(self):
        for settings, message in (({"provider": "azure"}, "use entra, okta, cognito, auth0 or keycloak"),
                                  ({"provider": "cognito", "scope_prefix": ""}, "requires a `scope_prefix`")):
            with one_node([issuer("staff", **settings)]) as cluster:
                cluster.start()
                self.assertNotEqual(cluster.end_of("dc1"), 0)
                self.assertIn(message, cluster.log("dc1"))


if __name__ == "__main__":
    unittest.main()
