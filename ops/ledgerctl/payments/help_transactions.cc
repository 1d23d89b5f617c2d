#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr HelpTopic kTransactionTopics[] = {
    {"ledgerctl transaction create",
     R"(Book several transfers atomically.

Usage: ledgerctl transaction create DEBIT,CREDIT,AMOUNT... [flags]

Each argument is one transfer. Either all are booked or none is. Flags such as --reference and --metadata apply to every transfer.
DEBIT can list sources: `promo=5.00+cash` takes up to 5.00 from promo, and the rest from cash.
Write `cash=overdraft` to use a source's overdraft too, and `card=unlimited` to take all that is missing from it.
After AMOUNT, a leg can have the fields `name=NAME` and `code=TEXT`. A named leg can be 0.
If AMOUNT is `share`, the leg is a share of an earlier one. It takes the fields of=NAME, less=NAME+NAME, rate=N/D, fixed=DECIMAL,
min=DECIMAL, max=DECIMAL and round=half_up|half_even|down|up. If AMOUNT is `rest`, the leg gets what the shares leave of of=NAME.
With --customer-pays, `of` can be NAME+NAME, and amount=DECIMAL states a share that stays in proportion.
Without --id, every run is a new transaction, so running it twice pays twice.
Also accepted: `transfer transaction`. See docs/guides/payments.md.

Examples:
  ledgerctl transaction create alice,seller,95.00 alice,fees,5.00 --id sale-1
  ledgerctl transaction create alice,via,100.00,name=sale via,fees,share,of=sale,rate=29/1000,fixed=0.30 via,seller,rest,of=sale
  ledgerctl transaction create alice,shop,60.00,name=lamp promo,alice,share,name=off,of=lamp,amount=5.00 --customer-pays lamp --customer-receives off
)",
     {{{"timeout", "make every transfer a separate hold that expires after this time, such as 7d"}}}},
    {"ledgerctl transaction hold", R"(Hold several transfers as one.

Usage: ledgerctl transaction hold DEBIT,CREDIT,AMOUNT... [flags]

The legs are captured, adjusted, voided and expire together. Each account needs only its net outflow.
Write sources, names and shares as for `transaction create`. Each capture and adjustment applies the shares again.
Without --id, every run is a new hold. See docs/guides/orders.md.

Examples:
  ledgerctl transaction hold alice,seller,100.00 seller,fees,5.00 --id order-1 --timeout 7d
)"},
    {"ledgerctl transaction capture",
     R"(Capture the holds of a transaction, in full or in part.

Usage: ledgerctl transaction capture ID [TRANSFER=AMOUNT...] [flags]

With --amount, every leg keeps its share, and sources pay in their order. TRANSFER is a leg's name, id or position counted from 0.
A leg that you do not name is captured in full, unless you add --only-named. The rest is released, unless you add --keep-rest.
A share that you do not name follows its rule. In a declared order, an item that you do not name is not captured.
With amounts, give --id as well, so that a retry cannot capture a second part. See docs/guides/orders.md.
With --advice and amounts, you can also capture holds that have ended. See docs/guides/current-accounts.md.

Examples:
  ledgerctl transaction capture order-1
  ledgerctl transaction capture order-1 --amount 40.00 --keep-rest --id shipment-1
  ledgerctl transaction capture ride-1 fare=24.50 tip=3.00 --over-capture --id ride-1-done
)",
     {{{"asset", "the asset of a named leg that is still 0 (default: that of the other legs)"},
       {"id", "the id of the capture itself (default: a generated id)"}}}},
    {"ledgerctl transaction void",
     R"(Release everything that a transaction holds.

Usage: ledgerctl transaction void ID [flags]

Examples:
  ledgerctl transaction void order-1
)",
     {{{"id", "the id of the void itself (default: a generated id)"}}}},
    {"ledgerctl transaction adjust",
     R"(Change the amounts or the timeout of a held transaction.

Usage: ledgerctl transaction adjust ID [TRANSFER=AMOUNT...] [flags]

Give a new total with --amount, or new amounts for some legs. TRANSFER is a leg's name, id or position counted from 0.
An increase is checked like a new hold. If it is declined, the transaction stays as it was.
Give --id, so that a retry cannot undo a later adjustment. See docs/guides/orders.md.

Examples:
  ledgerctl transaction adjust order-1 --amount 120.00 --id order-1-more
)",
     {{{"amount", "the total to hold from now on; every leg keeps its share"},
       {"asset", "the asset of a named leg that is still 0 (default: that of the other legs)"},
       {"timeout", "expire the legs after this time from now, such as 3d"},
       {"id", "the id of the adjustment itself (default: a generated id)"}}}},
    {"ledgerctl transaction list",
     R"(Search for transactions.

Usage: ledgerctl transaction list [flags]

It lists each transaction that has a matching transfer. The filters are those of `ledgerctl transfer list`.

Examples:
  ledgerctl transaction list --reference order-1 --related
)",
     {{{"amount", "only transfers of exactly this amount"},
       {"asset", "the asset of the amounts to search for, such as USD/2"},
       {"code", "only transfers with this code"},
       {"reference", "only transfers with exactly this reference"},
       {"metadata", "only transfers with these metadata values"},
       {"subject", "only the transfers of this person"}}}},
    {"ledgerctl transaction check",
     R"(List the captures and refunds that may have moved the wrong money.

Usage: ledgerctl transaction check [flags]

The guards were not always enforced: see docs/releases.md. The command exits with 5 if it finds such a request.
It reads all events of the ledger, or those of one account. See docs/guides/refunds.md.

Examples:
  ledgerctl transaction check
  ledgerctl transaction check --account clearing
)"},
    {"ledgerctl transaction get",
     R"(Show a transaction, its transfers and totals, and its captures and refunds.

Usage: ledgerctl transaction get ID [flags]

A leg's `amount` is what it was created with. `held`, `captured` and `refunded` show where its money is now.
A capture, void, adjustment, refund, or forced or approved transaction also shows its author.

Examples:
  ledgerctl transaction get sale-1
)"},
    {"ledgerctl transaction refund",
     R"(Refund the transfers of a transaction atomically.

Usage: ledgerctl transaction refund ID [TRANSFER=AMOUNT...] [flags]

--amount scales what is left of every leg. TRANSFER is a leg's name, id or position counted from 0.
A transfer that you do not name is refunded IN FULL, unless you add --only-named.
In a declared order, name only items: their shares follow, and the other items stay.
Without --id, every run is a new refund. Also accepted: `transaction reverse`. See docs/guides/refunds.md.

Examples:
  ledgerctl transaction refund sale-1 --id refund-1
  ledgerctl transaction refund sale-1 --amount 25.00 --id refund-3
  ledgerctl transaction refund sale-1 0=20.00 1=0 --id refund-2
  ledgerctl transaction refund cart-7 --only rug --id return-1
  ledgerctl transaction refund ride-1 --amount 5.00 --keep booking --paid-by driver=expense:goodwill --id refund-4
  ledgerctl transaction refund ride-1 --amount 24.50 --force --over-refund --id chargeback-1
)",
     {{{"id", "the id of the refund itself (default: a generated id)"}}}},
    {"ledgerctl transaction annotate", R"(Change the annotations of a transaction or a single transfer.

Usage: ledgerctl transaction annotate ID NAME=TEXT... [flags]

NAME=TEXT sets a field, and NAME= removes it. Other fields stay. You can give one JSON merge patch instead.
The metadata, balances and proofs do not change. To search, use `transaction list --annotations`. See docs/guides/search.md.

Examples:
  ledgerctl transaction annotate sale-1 invoice=77 dispute=
  ledgerctl transaction annotate sale-1 '{"risk":{"score":3}}' --if-version 1
)"},
    {"ledgerctl transaction annotations", R"(Show the annotations of a transaction or a single transfer.

Usage: ledgerctl transaction annotations ID [flags]

It also shows their version, and who made the last change.

Examples:
  ledgerctl transaction annotations sale-1
)"},
    {"ledgerctl transaction cancel", R"(Make sure that a transaction with an unknown outcome is never booked.

Usage: ledgerctl transaction cancel ID [flags]

This cannot undo a transaction that arrived first. In that case it shows the transaction, and exits with 1 unless it was declined.
See docs/reference/ledgerctl.md.

Examples:
  ledgerctl transaction cancel sale-1
)"},
};

}  // namespace

std::span<const HelpTopic> TransactionTopics() { return kTransactionTopics; }

}  // namespace paxledger
