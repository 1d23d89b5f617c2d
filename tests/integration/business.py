"""A ledger of its own for each test, on one cluster, and the words in which tests ask it: each request through another data centre."""
import datetime
import hashlib
import itertools
import unittest

from cluster import Cluster, until

NOW = datetime.datetime.now(datetime.timezone.utc)
DAY_ENDS = f"{(NOW.hour + 12) % 24:02}:00"  # in UTC: it is noon of the business day, so none ends while a test runs
PAYING_KEY = "a-key-that-only-pays"
NOT_OVERDRAWN = "debits_must_not_exceed_credits"


def day(ahead=0):
    return (NOW.date() + datetime.timedelta(days=ahead)).isoformat()


def when_indexed(cluster, name, path):
    """(status, body) of a GET, once the index that it needs is there."""
    def answer():
        status, body = cluster.call(name, "GET", path)
        return None if status == 503 and body["code"] == "index_building" else (status, body)
    return until(answer, 30, f"{name} has the index for {path}")


class Business(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(shards=4))
        paying = {"name": "pays", "sha256": hashlib.sha256(PAYING_KEY.encode()).hexdigest(), "scopes": ["transfers:write"]}
        for name in cls.cluster.names:
            cls.cluster.write_config(name, api_keys=[*cls.cluster.config(name)["api_keys"], paying])
        cls.cluster.start()
        cls.cluster.wait_ready()
        cls.turns = itertools.cycle(cls.cluster.names)
        cls.numbers = itertools.count()

    def begin(self, **fields):
        """A new ledger over all shards, in which alice has 1,000.00 since the year 2000 and the shop nothing; neither can be overdrawn."""
        self.ledger = f"books-{next(self.numbers)}"
        status, ledger = self.cluster.call(next(self.turns), "POST", "/v1/ledgers",
                                           {"id": self.ledger, "placement": "spread", "day_ends": DAY_ENDS, **fields})
        self.assertEqual(status, 201, ledger)
        self.open("world", limit="none")
        self.open("alice")
        self.open("shop")
        self.pay("fund", 100000, "world", "alice", effective_date="2000-01-01")
        return ledger

    def ask(self, wanted, method, path, body=None):
        """`wanted`: the status, or the status and the code of a problem."""
        name, path = next(self.turns), f"/v1/ledgers/{self.ledger}{path}"
        status, answer = when_indexed(self.cluster, name, path) if method == "GET" else self.cluster.call(name, method, path, body)
        self.assertEqual(status if isinstance(wanted, int) else (status, answer.get("code")), wanted, (method, path, body, answer))
        return answer

    def get(self, path):
        return self.ask(200, "GET", path)

    def walk(self, path, limit=100):
        """All pages of a list."""
        page = self.get(f"{path}{'&' if '?' in path else '?'}limit={limit}")
        found = list(page["data"])
        while page["has_more"]:
            self.assertLessEqual(len(page["data"]), limit)
            page = self.get(f"{path.split('?')[0]}?limit={limit}&cursor={page['next_cursor']}")
            found += page["data"]
        return found

    def ids(self, path, limit=100):
        return [one["id"] for one in self.walk(path, limit)]

    def related_ids(self, query, limit):
        """The transactions that a query finds and those that follow them, which can make a page longer than its limit."""
        pages = [self.get(f"/transactions?{query}&related=true&limit={limit}")]
        while pages[-1]["has_more"]:
            pages.append(self.get(f"/transactions?cursor={pages[-1]['next_cursor']}&limit={limit}"))
        return [one["id"] for page in pages for one in page["data"]]

    def open(self, account, **fields):
        return self.ask(201, "POST", "/accounts", {"id": account, "asset": "USD/2", "limit": NOT_OVERDRAWN, **fields})

    def pay(self, transfer, amount, debit="alice", credit="shop", wanted=201, **fields):
        return self.ask(wanted, "POST", "/transfers",
                        {"id": transfer, "debit_account": debit, "credit_account": credit, "amount": str(amount), **fields})

    def refund(self, of, wanted=201, **body):
        return self.ask(wanted, "POST", f"/transfers/{of}/reverse", body)

    def balance(self, account, on=None):
        return int(self.get(f"/accounts/{account}/balance" + (f"?on={on}" if on else ""))["balances"]["balance"])

    def has(self, answer, **members):
        self.assertEqual({name: answer.get(name, "(missing)") for name in members}, members, answer)

    def audit(self):
        until(lambda: self.cluster.ledgerctl("audit", "quick", check=False).returncode == 0, 30, "the books are equal")
        self.assertIn("verdict: pass", self.cluster.ledgerctl("audit", "run").stdout)
