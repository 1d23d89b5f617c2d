"""Posts a payment for each line "DEBIT CREDIT AMOUNT [ID]" of its input, and prints its id and its outcome.

usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY [PAXLEDGER_LEDGER=main] python pay.py [SECONDS FOR EACH]
"""
import sys

import paxledger

with paxledger.Client.from_env(timeout=float(sys.argv[1]) if len(sys.argv) > 1 else 30) as client:
    ledger = client.ledger()
    for line in sys.stdin:
        debit, credit, amount, *given = line.split()
        try:
            transfer = ledger.post_transfer(id=given[0] if given else None, debit_account=debit, credit_account=credit, amount=int(amount))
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
