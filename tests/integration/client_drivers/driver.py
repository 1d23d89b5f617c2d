"""See README.md. With --async as the first argument, it uses the asyncio client."""
import asyncio
import concurrent.futures
import datetime
import inspect
import json
import sys

import paxledger


async def result(value):
    return await value if inspect.isawaitable(value) else value


async def items(iterator):
    if hasattr(iterator, "__aiter__"):
        async for item in iterator:
            yield item
    else:
        for item in iterator:
            yield item


async def values(ledger, account, amount):
    payment = {"id": f"{account}-1", "debit_account": f"{account}-source", "credit_account": account, "amount": int(amount), "metadata": {"n": 7}}
    try:
        await result(ledger.post_transfer(**payment | {"id": None}, options=paxledger.RequestOptions(unsure=True)))
    except ValueError as error:
        print("needs the id" in str(error))
    print((await result(ledger.post_transfer(**payment, dry_run=True))).dry_run)
    for _ in range(2):
        transfer = await result(ledger.post_transfer(**payment))
        print(transfer.amount + 1, transfer.response.replayed, transfer.metadata["n"], transfer.committed_at.year > 2000)
    after = paxledger.RequestOptions(after=transfer.response.consistency_token)
    print((await result(ledger.read_account(account, consistency="local", options=after))).balances.balance - 1)
    print((await result(ledger.change_account(account, low_balance=5))).low_balance)
    print((await result(ledger.change_account(account, frozen="debits"))).low_balance)
    print((await result(ledger.change_account(account, low_balance=None))).low_balance is None)


async def reconcile(client, ledger, account):
    job = await result(ledger.reconcile_ledger_file(b"date,text,amount,balance\n2021-03-02,Charge,-3.00,-3.00\n", account=account))
    await result(client.wait_for_reconciliation(job.id))
    rule = {"name": "charges", "line": {"text": "charge", "max": 500}, "fee": {"account": "fees"}}
    await result(ledger.set_reconciliation_settings(account, rules=[rule]))
    settings = await result(ledger.read_reconciliation_settings(account))
    print(settings.version, settings.rules[0].name, settings.rules[0].line.max)
    job = await result(ledger.reconcile_again(account))
    fee = (await result(client.wait_for_reconciliation(job.id))).result.suggested[0].transfer
    print(fee.amount, fee.credit_account)
    state = await result(ledger.read_account_reconciliation(account, strict=True, through=datetime.date(2021, 3, 3)))
    print(json.dumps(state.reconciliation_id == job.id), state.covered_through, len(state.findings))


async def order(ledger, name):
    await result(ledger.post_transaction(id=name, pending=True, transfers=[
        {"name": "sale", "sources": [{"account": name, "overdraft": True}, {"account": "bank", "unlimited": True}], "credit_account": "shop",
         "amount": 900},
        {"name": "fee", "debit_account": "shop", "credit_account": "fees", "share": {"of": "sale", "rate": "1/3", "round": "down", "max": 400}}]))
    await result(ledger.adjust_transaction(name, transfers={"sale": 1500}))
    await result(ledger.capture_transaction(name))
    await result(ledger.refund_transaction(name, rest=True))
    await result(ledger.refund_transaction(name, amount=300, force=True, over_refund=True))
    first = paxledger.RequestOptions(headers={"If-Match": '"0"'})
    await result(ledger.change_annotations(name, annotations={"case": name, "old": "x"}, options=first))
    try:
        await result(ledger.change_annotations(name, annotations={"old": "y"}, options=first))
    except paxledger.RejectedError as error:
        print(error.code)
    await result(ledger.change_annotations(name, annotations={"old": None}))
    read = await result(ledger.read_transaction(name, with_annotations=True))
    for leg in read.transfers:
        print(leg.name, leg.captured, leg.refunded)
    print(read.annotations_version, *read.annotations)
    print(*[found.id async for found in items(ledger.iter_transactions(annotations={"case": name}))])
    sheet = await result(ledger.read_balance_sheet(in_="EUR/2", rate=["USD/2:0.5"]))
    print(sheet.in_, sheet.rates[0].rate)
    cart, sale = f"{name}:cart", {"debit_account": "bank", "credit_account": "shop"}
    await result(ledger.post_transaction(id=cart, customer={"pays": ["lamp", "rug"], "receives": ["coupon"]}, transfers=[
        {"name": "lamp", **sale, "amount": 600}, {"name": "rug", **sale, "amount": 400},
        {"name": "coupon", "debit_account": "fees", "credit_account": "bank", "share": {"of": ["lamp", "rug"], "amount": 100}}]))
    for leg in (await result(ledger.refund_transaction(cart, only=["rug"]))).transfers:
        print(leg.customer, leg.amount)


async def advice(ledger, account):
    (late,) = await result(ledger.resolve_holds([{"id": f"{account}-late", "capture": f"{account}-hold", "amount": 1500, "advice": True}]))
    read = await result(ledger.read_transfer(late.id))
    print(late.status, read.advice, read.author.caller)
    balances = (await result(ledger.change_account(account, overdraft=100, force=True))).balances
    print(balances.overdraft_used, balances.overdraft_left)
    fee = {"debit_account": account, "credit_account": "shop"}
    small, large = await result(ledger.post_transfers([{**fee, "amount": 5, "force": True}, {**fee, "amount": 9000, "advice": True}]))
    print(small.status, large.status, large.code)


def with_digits(value):
    if isinstance(value, dict):
        return {name: with_digits(one) for name, one in value.items()}
    return list(map(with_digits, value)) if isinstance(value, list) else str(value) if isinstance(value, float) else value


async def mistakes(client):
    ledger, payment = client.ledger(), {"debit_account": "a", "credit_account": "b", "amount": 1}
    for call in (lambda: ledger.cancel_transfer(None), lambda: ledger.cancel_transfer(payment), lambda: ledger.refund_transfer("t", amount=None),
                 lambda: ledger.capture_transaction("t", transfers={}), lambda: ledger.post_transfer(id=None, **payment),
                 lambda: ledger.post_transfer(pending="false", **payment), lambda: client.ledger(None).post_transfer(**payment),
                 lambda: ledger.post_transfers([{"id": None, **payment}]), lambda: ledger.refund_transaction("t", only=None, amount=5),
                 lambda: ledger.post_transfer(**payment, options=paxledger.RequestOptions(idempotency_key=""))):
        try:
            print("sent", await result(call()))
        except (TypeError, ValueError):
            print("stopped")


async def combine(client, account, count):
    async def pay(n):
        payment = {"id": f"{account}-{n}", "debit_account": "bank" if n % 10 else "missing", "credit_account": account, "amount": n}
        try:
            if isinstance(client, paxledger.AsyncClient):
                return (await client.ledger().post_transfer(**payment)).amount
            return (await asyncio.to_thread(client.ledger().post_transfer, **payment)).amount
        except (paxledger.ApiError, paxledger.OutcomeUnknownError) as error:
            return getattr(error, "code", "unknown")
    asyncio.get_running_loop().set_default_executor(concurrent.futures.ThreadPoolExecutor(count))
    for n, outcome in enumerate(await asyncio.gather(*map(pay, range(1, count + 1))), 1):
        print(n, outcome)
    await result(client.close())


async def run(client, command, *arguments):
    ledger = client.ledger()
    if command == "batch":
        account, count, seconds = arguments
        transfers = [{"id": f"{account}-{n}", "debit_account": "bank", "credit_account": account, "amount": 1} for n in range(int(count))]
        for item in await result(ledger.post_transfers(transfers, options=paxledger.RequestOptions(timeout=float(seconds) or None))):
            print(item.status)
    elif command == "combine":
        await combine(type(client).from_env(combine=True, timeout=8), arguments[0], int(arguments[1]))
    elif command == "ids":
        for leg in ({"debit_account": account, "credit_account": "shop", "amount": 1} for account in arguments):
            print((await result(ledger.post_transfer(**leg))).id, (await result(ledger.post_transaction(transfers=[leg]))).id,
                  (await result(ledger.post_transfers([leg])))[0].id)
    elif command == "accounts":
        async for account in items(ledger.iter_accounts(prefix=arguments[0], limit=2)):
            print(account.id)
    elif command == "events":
        left = int(arguments[0])
        async for page in items(ledger.follow_events(cursor=arguments[1] if arguments[1:] else None, start="oldest")):
            print(*(event.transaction.id for event in page.data), sep="\n")
            if (left := left - len(page.data)) <= 0:
                return print(page.next_cursor)
    elif command == "webhook":
        headers = dict(zip(("Webhook-Id", "Webhook-Timestamp", "Webhook-Signature"), arguments[1:4]))
        try:
            print(paxledger.verify_webhook(arguments[0], headers, arguments[4].encode()).data[0].transaction.transfers[0].amount)
        except paxledger.WebhookError:
            print("invalid")
    elif command == "values":
        await values(ledger, *arguments)
    elif command == "reconcile":
        await reconcile(client, ledger, *arguments)
    elif command == "order":
        await order(ledger, *arguments)
    elif command == "advice":
        await advice(ledger, *arguments)
    elif command == "void":
        (item,) = await result(ledger.resolve_holds([{"id": "stop", "void": arguments[0]}]))
        print(item.status, item.code)
    elif command == "metadata":
        for transfer in [await result(ledger.read_transfer(one)) for one in arguments]:
            print(transfer.id, json.dumps(with_digits(transfer.metadata)))
    elif command == "audit":
        job = await result(ledger.wait_for_audit((await result(ledger.run_ledger_audit())).id))
        print((await result(ledger.read_ledger_audit_report(job.result.report))).verdict)
    elif command == "mistakes":
        await mistakes(type(client).from_env(strict=True))
    elif command == "print":
        print(client, vars(client), ledger, vars(ledger), await result(client.create_token()))
    elif command == "preview":
        await result(ledger.preview_import(bytes(int(arguments[0]))))
    elif command == "export":
        await result(ledger.export(sys.stdout.buffer, format="csv"))
    for scope, method, *path in map(str.split, sys.stdin if command == "read" else []):
        try:
            await result(getattr(client if scope == "client" else ledger, method)(*path))
            print("ok")
        except paxledger.ApiError as error:
            print(error.code)


async def main(arguments):
    client = (paxledger.AsyncClient if arguments[0] == "--async" else paxledger.Client).from_env()
    await run(client, *arguments[arguments[0] == "--async":])
    await result(client.close())


asyncio.run(main(sys.argv[1:]))
