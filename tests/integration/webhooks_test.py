#!/usr/bin/env python3
"""Webhooks of real processes, to a receiver on loopback that checks signatures with code of its own."""
import base64
import collections
import hashlib
import hmac
import http.client
import http.server
import json
import os
import random
import threading
import time
import unittest

from cluster import Cluster, until

LEDGER = "/v1/ledgers/main"
HOOKS = f"{LEDGER}/webhooks"
ACCOUNTS = [f"account-{n}" for n in range(12)]


class Receiver(http.server.ThreadingHTTPServer):
    """`answer(message)` gives the status. `taken` has what got a 2xx."""
    request_queue_size = 64

    def __init__(self, answer=lambda message: 200):
        super().__init__(("127.0.0.1", 0), Listener)
        self.answer = answer
        self.url = f"http://127.0.0.1:{self.server_address[1]}/events"
        self.lock = threading.Lock()
        self.heard = []
        self.taken = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def handle_error(self, request, client_address):
        pass  # a sender was killed

    def events(self):
        with self.lock:
            return [event for message in self.taken for event in message["data"]]

    def ids(self):
        return [event["transaction"]["id"] for event in self.events() if "transaction" in event]


class Listener(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        message = {**json.loads(body), "body": body, **{name: self.headers[f"webhook-{name}"] for name in ("id", "timestamp", "signature")}}
        with self.server.lock:
            self.server.heard.append(message)
            status = self.server.answer(message)
            if status < 300:
                self.server.taken.append(message)
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def is_signed(message, secret):
    """As Standard Webhooks 1.0 has it."""
    signed = f"{message['id']}.{message['timestamp']}.".encode() + message["body"]
    digest = hmac.new(base64.b64decode(secret.removeprefix("whsec_")), signed, hashlib.sha256).digest()
    return "v1," + base64.b64encode(digest).decode() in message["signature"].split(" ")


class Webhooks(unittest.TestCase):
    def begin(self, faster):
        self.cluster = Cluster(spread=True, shards=4, extra_config={"webhooks": {"loopback_for_tests": True, "faster_for_tests": faster}})
        self.addCleanup(self.cluster.__exit__)
        self.cluster.start()
        self.cluster.wait_ready()
        self.alive = list(self.cluster.names)
        self.secrets = []
        for account in ACCOUNTS:
            self.cluster.open_account(account)

    def call(self, method, path, body=None, status=200):
        got, answer = self.cluster.call(self.alive[0], method, path, body)
        self.assertEqual(got, status, answer)
        if "secret" in answer:
            self.secrets.append(answer["secret"])
        return answer

    def create(self, name, receiver, **fields):
        return self.call("POST", HOOKS, {"id": name, "url": receiver.url, **fields}, 201)["secret"]

    def delivery(self, name):
        return self.call("GET", f"{HOOKS}/{name}")["delivery"]

    def pay(self, name, debit=ACCOUNTS[0], credit=ACCOUNTS[1]):
        """Through any data centre, until one says that it is done."""
        def done():
            try:
                status, answer = self.cluster.call(random.choice(self.alive), "POST", f"{LEDGER}/transfers",
                                                   {"id": name, "debit_account": debit, "credit_account": credit, "amount": "1"})
            except (OSError, http.client.HTTPException):
                return None
            return answer if status in (200, 201) else None
        return until(done, 60, f"{name} is paid")

    def feed(self, query="types=all"):
        events, cursor = [], ""
        while cursor is not None:
            page = self.call("GET", f"{LEDGER}/events?{query}&limit=1000{cursor}")
            events += page["data"]
            cursor = f"&cursor={page['next_cursor']}" if page["has_more"] else None
        return events

    def no_file_has_a_secret(self):
        for name in self.alive:
            self.cluster.kill(name)
        forms = [form for secret in self.secrets for raw in [base64.b64decode(secret.removeprefix("whsec_"))]
                 for form in (raw, base64.b64encode(raw), raw.hex().encode())]
        self.assertTrue(forms)
        urls = 0
        for folder, _, names in os.walk(self.cluster.folder):
            for name in names:
                with open(os.path.join(folder, name), "rb") as file:
                    content = file.read()
                urls += b'/events","types"' in content
                self.assertFalse([form for form in forms if form in content], os.path.join(folder, name))
        self.assertGreaterEqual(urls, 3, "the search does not see what the journal holds")

    def test_approvals_reach_only_the_webhooks_that_ask_for_them(self):
        self.begin(faster=1)
        with Receiver() as checkers, Receiver() as others:
            self.create("checkers", checkers, types=["approval_requested", "approval_finished"])
            self.create("others", others)
            self.pay("sale")
            self.call("PUT", f"{LEDGER}/approval-rules", {"amounts": {"USD/2": "1"}})
            approval = self.call("POST", f"{LEDGER}/transfers/sale/refund", {}, 409)["approval"]
            self.call("POST", approval["url"] + "/decline", {})
            self.pay("later")
            until(lambda: len(checkers.events()) >= 2 and "later" in others.ids(), 30, "the events arrive")
            self.assertEqual({(event["type"], event["approval"]["id"], event["approval"]["status"]) for event in checkers.events()},
                             {("approval_requested", approval["id"], "pending"), ("approval_finished", approval["id"], "declined")})
            self.assertEqual({event["type"] for event in others.events()}, {"payment"})

    def test_events_without_accounts_wait_for_an_earlier_one_that_fails(self):
        self.begin(faster=1)
        self.pay("sale")
        attempts = {}

        def label(event):
            return event["period"]["through"] if "period" in event else (event["approval"]["id"], event["type"])

        def answer(message):
            """Fails the events that must come first, until they have been tried three times."""
            name = label(message["data"][0])
            attempts[name] = attempts.get(name, 0) + 1
            return 503 if (name == "2020-01-31" or name[1] == "approval_requested") and attempts[name] < 3 else 200

        with Receiver(answer) as checkers, Receiver(answer) as accountants:
            self.create("checkers", checkers, types=["approval_requested", "approval_finished"])
            self.create("accountants", accountants, types=["period_closed"])
            for day in ("2020-01-31", "2020-02-29"):
                self.cluster.ledgerctl("period", "close", day)
            self.call("PUT", f"{LEDGER}/approval-rules", {"amounts": {"USD/2": "1"}})
            approval = self.call("POST", f"{LEDGER}/transfers/sale/refund", {}, 409)["approval"]
            self.call("POST", approval["url"] + "/decline", {})
            until(lambda: len(checkers.events()) >= 2 and len(accountants.events()) >= 2, 60, "the events arrive")
            self.assertEqual([event["type"] for event in checkers.events()[:2]] + [label(event) for event in accountants.events()[:2]],
                             ["approval_requested", "approval_finished", "2020-01-31", "2020-02-29"])

    def test_the_senders_data_centre_is_killed_while_the_receiver_fails_every_third_time(self):
        self.begin(faster=50)
        payers, each = 4, 150
        with Receiver(lambda _: 500 if len(receiver.heard) % 3 == 0 else 204) as receiver:
            secret = self.create("shop", receiver)
            killed = threading.Event()

            def payer(number):
                draw = random.Random(number)
                for n in range(each):
                    if n == each * 2 // 3:
                        killed.wait(60)
                    self.pay(f"pay-{number}-{n}", *draw.sample(ACCOUNTS, 2))

            sender = until(lambda: self.delivery("shop")["sender"], 20, "a node sends")
            threads = [threading.Thread(target=payer, args=(number,)) for number in range(payers)]
            for thread in threads:
                thread.start()
            until(lambda: len(receiver.taken) >= payers * each // 4, 60, "a quarter has arrived")
            self.alive.remove(sender)
            self.cluster.kill(sender)
            killed.set()
            for thread in threads:
                thread.join()
            until(lambda: len(set(receiver.ids())) == payers * each, 120, "all have arrived")

            events = receiver.events()
            first = list({event["id"]: event for event in events}.values())  # a dict keeps the place of the first
            by_id = {event["id"]: event for event in self.feed()}
            self.assertEqual({event["id"]: event for event in first}, by_id)
            self.assertTrue(all(event == by_id[event["id"]] for event in events))
            times = collections.defaultdict(list)
            for event in first:
                for side in ("debit_account", "credit_account"):
                    times[event["transaction"]["transfers"][0][side]].append(event["at"])
            for account in ACCOUNTS:
                lines = self.call("GET", f"{LEDGER}/accounts/{account}/postings?limit=1000")["data"]
                self.assertEqual(times[account], sorted(line["committed_at"] for line in lines), account)
            self.assertTrue(all(is_signed(message, secret) and not message["skipped"] for message in receiver.heard))
            self.assertEqual(len({(message["id"], message["data"][0]["id"]) for message in receiver.heard}), len(first))
            self.assertEqual(len({message["id"] for message in receiver.heard}), len(first))
            print(f"{len(first)} events in {len(receiver.heard)} requests; {len(events) - len(first)} came twice")
            until(lambda: self.delivery("shop")["delivered_until"] >= max(event["at"] for event in first), 20, "the position is stored")
            self.assertIn(self.delivery("shop")["sender"], self.alive)

            # With nothing to send, nothing is written.
            def entries():
                return sum(shard["applied"] for shard in self.call("GET", "/v1/audit/status")["shards"])

            def is_quiet():
                before = entries()
                time.sleep(2.5)
                return entries() == before
            until(is_quiet, 20, "the journal rests")
        self.no_file_has_a_secret()

    def test_a_pattern_covers_later_ledgers_and_no_others_through_a_failover(self):
        self.begin(10)
        receiver = self.enterContext(Receiver())
        self.cluster.ledgerctl("webhook", "create", "shops", "--url", receiver.url, "--ledgers", "s*", "--types", "payment")

        def sign_up(ledger, **fields):
            self.call("POST", "/v1/ledgers", {"id": ledger, **fields}, 201)
            self.call("POST", f"/v1/ledgers/{ledger}/accounts/batch", {"accounts": [{"id": name, "asset": "USD/2"} for name in "ab"]})
            self.call("POST", f"/v1/ledgers/{ledger}/transfers", {"id": ledger, "debit_account": "a", "credit_account": "b", "amount": "1"}, 201)
        self.pay("own")
        sign_up("bank-1")
        sign_up("sandbox-1", sandbox=True)
        sign_up("shop-1")
        until(receiver.ids, 30, "the first event arrives")
        self.alive.remove(sender := until(lambda: self.delivery("shops")["sender"], 30, "a node is the sender"))
        self.cluster.kill(sender)
        sign_up("shop-2", placement="spread")
        until(lambda: "shop-2" in receiver.ids(), 60, "another node sends")
        self.assertEqual({(event["ledger"], event["transaction"]["id"]) for event in receiver.events()}, {("shop-1",) * 2, ("shop-2",) * 2})
        self.call("POST", "/v1/access/keys", {"name": "tenant", "scopes": ["webhooks:write", "events:read"], "ledgers": ["shop-1"],
                                              "sha256": hashlib.sha256(b"tenant").hexdigest()}, 201)
        status, answer = self.cluster.call(self.alive[0], "POST", "/v1/ledgers/shop-1/webhooks",
                                           {"id": "all", "url": receiver.url, "ledgers": ["shop-*"]}, headers={"Authorization": "Bearer tenant"})
        self.assertEqual(status, 403, answer)

    def test_the_dead_letters_of_a_pattern_name_their_ledgers(self):
        self.begin(faster=200_000)
        self.create("shops", self.enterContext(Receiver(lambda _: 400)), ledgers=["shop-*"], types=["payment"])
        for ledger in ("shop-1", "shop-2"):
            self.call("POST", "/v1/ledgers", {"id": ledger}, 201)
            self.call("POST", f"/v1/ledgers/{ledger}/accounts/batch", {"accounts": [{"id": name, "asset": "USD/2"} for name in "ab"]})
            self.call("POST", f"/v1/ledgers/{ledger}/transfers", {"id": "p", "debit_account": "a", "credit_account": "b", "amount": "1"}, 201)
        until(lambda: self.delivery("shops")["dead_letters"] == 2, 30, "both are given up")
        letters = self.call("GET", f"{HOOKS}/shops/dead-letters")["data"]
        self.assertEqual({(letter["ledger"], letter["transaction_id"]) for letter in letters}, {("shop-1", "p"), ("shop-2", "p")})

    def test_dead_letters_replays_rotation_and_the_end(self):
        self.begin(faster=200_000)  # three days of tries in little more than a second
        self.pay("before")
        refused = {"unreadable"}
        with Receiver(lambda message: 400 if {event["transaction"]["id"] for event in message["data"]} & refused else 200) as receiver, \
                Receiver() as narrow, Receiver(lambda _: 410) as gone:
            secret = self.create("shop", receiver, max_events=10)
            self.create("narrow", narrow, types=["refund"], account=ACCOUNTS[2])
            self.create("gone", gone)
            self.requests_are_judged(receiver, secret)

            paid = [self.pay(name) for name in ("one", "unreadable", "two")]
            until(lambda: self.delivery("shop")["dead_letters"] == 1, 30, "it is given up")
            self.assertEqual(receiver.ids(), ["one", "two"])
            letter, = self.call("GET", f"{HOOKS}/shop/dead-letters")["data"]
            self.assertEqual((letter["transaction_id"], letter["status"], letter["trouble"]), ("unreadable", "dead", "400"))
            self.assertEqual(receiver.taken[-1]["skipped"], [letter["event_id"]])
            until(lambda: sum(self.cluster.metric(name, "paxledger_webhook_dead_letters") for name in self.alive) == 1, 20, "the metric counts it")
            self.assertIn("unreadable", self.cluster.ledgerctl("webhook", "dead-letters", "shop").stdout)
            last_refused = receiver.heard[-1]
            refused.clear()
            self.cluster.ledgerctl("webhook", "replay", "shop", "--dead-letters")
            until(lambda: self.delivery("shop")["dead_letters"] == 0, 30, "it is received")
            self.assertEqual(receiver.taken[-1]["id"], last_refused["id"])
            self.assertEqual(self.call("GET", f"{HOOKS}/shop/dead-letters")["data"][0]["status"], "received")

            # A pause loses nothing; after a rotation both secrets sign.
            self.cluster.ledgerctl("webhook", "pause", "shop")
            sent_here = "paxledger_webhooks_sent_here"
            until(lambda: sum(self.cluster.metric(name, sent_here) for name in self.alive) == 1, 30, "only `narrow` is sent")
            self.pay("paused", ACCOUNTS[2], ACCOUNTS[3])
            for of in ("paused", "one"):
                self.call("POST", f"{LEDGER}/transfers/{of}/reverse", {"id": f"back-{of}"}, 201)
            until(narrow.ids, 20, "the refund has arrived")
            self.assertEqual(receiver.ids(), ["one", "two", "unreadable"])
            second = self.call("POST", f"{HOOKS}/shop/rotate")["secret"]
            self.cluster.ledgerctl("webhook", "resume", "shop")
            until(lambda: receiver.ids()[3:] == ["paused", "back-paused", "back-one"], 30, "what was missed has arrived")
            self.assertTrue(is_signed(receiver.taken[-1], secret) and is_signed(receiver.taken[-1], second) and secret != second)
            self.assertEqual(narrow.events(), self.feed(f"types=refund&account={ACCOUNTS[2]}"))

            self.cluster.ledgerctl("webhook", "pause", "shop")
            third = json.loads(self.cluster.ledgerctl("webhook", "rotate", "shop", "--overlap", "0", "--json").stdout)["secret"]
            self.secrets.append(third)
            self.call("POST", f"{HOOKS}/shop/replay", {"from": paid[1]["committed_at"]})
            self.cluster.ledgerctl("webhook", "resume", "shop")
            until(lambda: receiver.ids()[6:] == ["unreadable", "two", "paused", "back-paused", "back-one"], 30, "the replay has arrived")
            self.assertEqual([is_signed(receiver.taken[-1], one) for one in (secret, second, third)], [False, False, True])

            self.assertEqual(self.call("GET", f"{HOOKS}/gone")["status"], "gone")
            self.assertEqual(self.call("PATCH", f"{HOOKS}/gone", {"status": "active"}, 412)["code"], "precondition_failed")
            self.assertIn("ended", self.cluster.ledgerctl("webhook", "end", "shop").stdout)
            self.cluster.ledgerctl("webhook", "create", "shop", "--url", receiver.url, "--types", "payment", "--hold-for", "10m")
            self.assertEqual(self.call("GET", f"{HOOKS}/shop/dead-letters")["data"], [])
            self.pay("anew")
            until(lambda: "anew" in receiver.ids(), 30, "the id serves again")
            self.assertEqual(len(self.cluster.ledgerctl("webhook", "list").stdout.splitlines()), 4)
        self.no_file_has_a_secret()

    def requests_are_judged(self, receiver, secret):
        wish = {"id": "shop", "url": receiver.url, "max_events": 10}
        self.assertEqual(self.call("POST", HOOKS, wish)["secret"], secret)
        self.assertEqual(self.call("POST", HOOKS, {**wish, "max_events": 2}, 409)["code"], "idempotency_conflict")
        self.assertNotIn("secret", self.call("GET", f"{HOOKS}/shop"))
        self.assertEqual(self.call("GET", f"{HOOKS}/nobody", status=404)["code"], "webhook_not_found")
        for method, path, body, pointer in [("POST", "", {"id": "x", "url": "ftp://127.0.0.1/"}, "/url"),
                                            ("PATCH", "/shop", {"url": "no url"}, "/url"),
                                            ("PATCH", "/shop", {"types": ["hold"]}, "/types"),
                                            ("POST", "/shop/replay", {}, "/from"),
                                            ("POST", "/shop/replay", {"dead_letters": ["0" * 32]}, "/dead_letters")]:
            self.assertEqual(self.call(method, HOOKS + path, body, 400)["errors"][0]["pointer"], pointer)
        page = self.call("GET", f"{HOOKS}?limit=2")
        rest = self.call("GET", f"{HOOKS}?cursor={page['next_cursor']}")
        self.assertEqual(sorted(hook["id"] for hook in page["data"] + rest["data"]), ["gone", "narrow", "shop"])


if __name__ == "__main__":
    unittest.main()
