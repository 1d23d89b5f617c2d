"""Orders with named legs and shares."""
from collections.abc import Iterator

from generator import orders
from generator.chooser import Chooser
from generator.payments import between
from protocol import Json, Request
from reference import rules
from reference.state import DEBIT_LIMIT, AccountKey, Ledger, Transaction

_ROLES = ("rider", "via", "driver")
_RATES = ("25/100", "29/1000", "1/3", "1/2", "8875/108875")


def _accounts(choose: Chooser, ledger: Ledger) -> Iterator[Request]:
    for name in _ROLES:
        if name not in ledger.accounts:
            limit = {"limit": DEBIT_LIMIT} | choose.pick(({}, {"overdraft": "30"})) if choose.chance(0.5) else {}
            yield Request("POST", f"/{ledger.id}/accounts", {"id": name, "asset": choose.assets[0]} | limit)


def _rule(choose: Chooser, base: str, earlier: list[str]) -> Json:
    share: Json = {"of": base} | choose.pick(({"rate": choose.pick(_RATES)}, {"rate": choose.pick(_RATES), "fixed": "3"}, {"fixed": "12"}))
    if "rate" in share:
        share |= choose.pick(({}, {}, {"min": "4"}, {"max": "15"}, {"round": choose.pick(("half_even", "down", "up"))}))
        share |= {"less": choose.random.sample(earlier, choose.pick((1, len(earlier))))} if earlier and choose.chance(0.5) else {}
    return share


def _share(ledger: Ledger, name: str, debit: AccountKey, credit: AccountKey, share: Json) -> Json:
    return {"name": name} | {member: value for member, value in between(ledger, debit, credit, 0).items() if member != "amount"} | {"share": share}


def _legs(choose: Chooser, ledger: Ledger, others: list[AccountKey], promo: AccountKey | None) -> list[Json]:
    """`others` receive the fees. The money passes through `via`, or the driver pays the fees."""
    rider, via, driver = ((ledger.id, name) for name in _ROLES)
    receiver, names = choose.pick((via, via, driver)), ["tax", "booking", "fee"][:choose.pick((0, 1, 2, 3, 3))]
    charge = {"name": "charge"} | between(ledger, rider, receiver, choose.pick((9, 60, 101, 256)))
    if promo:
        del charge["debit_account"]
        charge["sources"] = [{"account": promo[1], "max": choose.pick(("20", "300"))} | orders.reach(choose),
                             {"account": "rider"} | orders.reach(choose)]
    legs = [charge] + [_share(ledger, name, receiver, choose.pick(others), _rule(choose, "charge", names[:n])) for n, name in enumerate(names)]
    if names and choose.chance(0.4):  # It is deducted from the charge, although it is a share of a share.
        legs.append(_share(ledger, "vat", receiver, choose.pick(others), _rule(choose, choose.pick(names), [])))
    legs += [_share(ledger, "pay", via, driver, {"of": "charge", "rest": True})] if receiver == via else []
    if receiver == via and choose.chance(0.3):  # The driver can pay more than it receives.
        legs.append(_share(ledger, "levy", driver, choose.pick(others), {"of": choose.pick(["charge", *names]), "rate": "1/5", "min": "70"}))
    if choose.chance(0.15):
        legs.append(_share(ledger, "cashback", choose.pick(others), rider, {"of": "charge", "rate": "1/20"}))
    if choose.chance(0.3):
        legs.append(_share(ledger, "surcharge", rider, choose.pick(others), _rule(choose, "charge", [])))
    if names and choose.chance(0.15):  # A share of a share.
        payee = (legs[1].get("credit_ledger", ledger.id), legs[1]["credit_account"])
        legs.append(_share(ledger, "rebate", payee, driver, {"of": "tax", "rate": "1/3"}))
    if choose.chance(0.4):
        legs.append({"name": "tip"} | between(ledger, rider, driver, 0) | (choose.texts() if choose.chance(0.3) else {}))
        legs += [_share(ledger, "tip-fee", driver, others[0], {"of": "tip", "rate": "1/10", "fixed": "1"})] if choose.chance(0.4) else []
    return legs


def _tip(choose: Chooser, target: Transaction) -> Iterator[Request]:
    names = [leg["name"] for leg in target.terms]
    amounts = {"tip" if "tip" in names else "charge": choose.pick(("1", "30", "300"))}
    amounts |= {choose.pick(names): choose.pick(("0", "5", "50"))} if choose.chance(0.5) and names else {}
    if choose.chance(0.4):
        yield orders.request(choose, target, "adjust", {"transfers": amounts})
    else:
        yield orders.request(choose, target, "post", {"transfers": amounts, "over_capture": True} | choose.pick(({}, {"final": False})))


def ride(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    yield from _accounts(choose, ledger)
    others = [account.key for account in choose.world.accounts() if account.asset == choose.assets[0] and account.key[1] not in _ROLES]
    own = [key for key in others if key[0] == ledger.id]
    if not own or any(name not in ledger.accounts for name in _ROLES):
        return
    promo = own.pop() if len(own) > 1 and choose.chance(0.5 if ledger.created_with["placement"] == "together" else 0.1) else None
    for payer in filter(None, ((ledger.id, "rider"), promo)):
        if (missing := choose.pick((25, 400, 2000)) - rules.net_credit(ledger.accounts[payer[1]].totals)) > 0:
            yield Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | between(ledger, own[0], payer, missing))
    body = orders.shared_fields(choose, ledger, 0.8) | {"transfers": _legs(choose, ledger, own if promo or choose.chance(0.6) else others, promo)}
    yield Request("POST", f"/{ledger.id}/transactions", body)
    actions = choose.pick((*orders.SEQUENCES[2:], (_tip, orders.capture, orders.refund), (orders.capture, _tip, orders.adjust, orders.capture)))
    yield from orders.act_on(choose, ledger, body["id"], actions if "pending" in body else (orders.refund, orders.refund))
