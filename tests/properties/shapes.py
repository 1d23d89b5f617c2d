"""Generates an order's legs, and the request that creates it."""
import math

from order import Leg, Step

MODES = {"held as one": 12, "held by leg": 4, "posted": 3, "partly held": 1}


def add_leg(order, debit, credit, amount):
    order.legs.append(Leg([order.account(debit)], order.account(credit), max(1, amount)))


def choose_legs(tenant, order, mode, sources=0.4, both_directions=0.35):
    """`sources` and `both_directions` are probabilities. Sources need a ledger on one shard."""
    random, chance = tenant.random, tenant.chance
    order.mode = mode or random.choices(list(MODES), MODES.values())[0]
    price = random.randint(40, 400) if chance(0.15) else random.randint(2000, 20000)
    has_sources = tenant.shards[tenant.shop] is not None and chance(sources)
    cuts = {"fees": price * 29 // 1000, "tax": price * 825 // 10000, "levy": random.randint(1, 3)}
    if not has_sources or tenant.shards[tenant.shop] == tenant.shards[tenant.partner]:
        cuts["partner"] = price // random.choice([10, 40])
    cuts = {role: amount for role, amount in cuts.items() if chance(0.5)}
    receiver = random.choice(["seller", "seller", "clearing"])
    add_leg(order, "buyer", receiver, price)
    if receiver == "clearing":
        add_leg(order, "clearing", "seller", price - sum(cuts.values()))
    for role, amount in cuts.items():
        add_leg(order, receiver, role, amount)
    if chance(0.2):
        add_leg(order, "buyer", "carrier", price // 20)
    if chance(0.15):
        add_leg(order, "sponsor", "seller", price // 9)
    if has_sources:
        for role in random.sample(["promotion", "voucher"], random.randint(1, 2)):
            order.sources[order.account(role)] = random.choice([math.inf, price // 20, price // 3, price + price // 10])
        order.sources[order.account("buyer")] = random.choice([math.inf, math.inf, price + price // 2])
        order.legs[0].debits = list(order.sources)
    elif chance(both_directions):
        add_leg(order, "seller", "buyer", price * random.choice([2, 70, 90, 90]) // 100)  # Cashback, or a trade-in.
    if chance(0.5):
        random.shuffle(order.legs)


def choose_funds(tenant, order):
    """Chooses the accounts that cannot be overdrawn, and returns the opening balances."""
    price = max(leg.amount for leg in order.legs)
    limits = {"buyer": 0.7, "promotion": 1, "seller": 0.5, "clearing": 0.5, "fees": 0.3}
    tenant.limited |= {order.account(role) for role, probability in limits.items() if tenant.chance(probability)}
    # Unless the legs are held as one, an account may have to pay before it is paid.
    in_advance = [0, 0, 2] if order.mode == "held as one" else [2]
    multiples = {"buyer": [1.1, 3, 9, 9], "promotion": [0, 0.1, 0.4, 5], "voucher": [0, 0.1, 0.4, 1.05], "seller": in_advance, "clearing": in_advance}
    funds = {order.account(role): int(price * tenant.random.choice(choices)) for role, choices in multiples.items()}
    return {account: amount for account, amount in funds.items() if amount and account in order.accounts}


def creation(tenant, order, force=False):
    transfers = []
    for index, leg in enumerate(order.legs):
        transfer = {"debit_account": leg.debits[0]}
        if len(leg.debits) > 1:
            transfer = {"sources": [{"account": source, **({} if most == math.inf else {"max": str(most)})}
                                    for source, most in order.sources.items()]}
        transfer |= {"credit_account": leg.credit, "amount": str(leg.amount)}
        if leg.credit in tenant.accounts[tenant.partner]:
            transfer["credit_ledger"] = tenant.partner
        if order.mode == "held by leg" or order.mode == "partly held" and index % 2 == 0:
            transfer["pending"] = True
        transfers.append(transfer | ({"force": True} if force else {}))
    body = {"id": order.id, "reference": f"cart-{order.id}", "transfers": transfers}
    body |= {"pending": True} if order.mode == "held as one" else {}
    return Step("create", "/transactions", body, key="write-only" if tenant.chance(0.25) else "maker")
