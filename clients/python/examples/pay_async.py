"""pay.py with asyncio."""
import asyncio
import sys

import paxledger


async def main() -> None:
    async with paxledger.AsyncClient.from_env(timeout=float(sys.argv[1]) if len(sys.argv) > 1 else 30) as client:
        ledger = client.ledger()
        while line := await asyncio.to_thread(sys.stdin.readline):
            debit, credit, amount, *given = line.split()
            try:
                transfer = await ledger.post_transfer(id=given[0] if given else None, debit_account=debit, credit_account=credit, amount=int(amount))
                print(transfer.id, transfer.status, flush=True)
            except paxledger.ApiError as error:
                print(error.id, "refused", error.code, flush=True)
                print("declined:" if isinstance(error, paxledger.DeclinedError) else "rejected:", error, file=sys.stderr)
            except paxledger.OutcomeUnknownError as error:
                print(error.id, "unknown", flush=True)  # give the line again, with this id
                print(error, file=sys.stderr)
            except paxledger.NotDoneError as error:
                print(error.id, "not_done", flush=True)
                print(error, file=sys.stderr)


asyncio.run(main())
