#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr HelpTopic kPaymentTopics[] = {
    {"ledgerctl transfer create", R"(Move money between two accounts, now or on a later day.

Usage: ledgerctl transfer create --debit ID --credit ID --amount DECIMAL [flags]

With the same --id, you can safely run the command again at any endpoint: the transfer is booked once, and you get the first outcome.
Without --id, every run is a new transfer, so running it twice pays twice.
See docs/guides/payments.md and docs/guides/scheduled-transfers.md.

Examples:
  ledgerctl transfer create --debit alice --credit shop --amount 10.50 --id pay-1 --metadata order=17
  ledgerctl transfer create --debit alice --credit landlord --amount 900.00 --id rent-5 --execute-on 2030-05-01
)"},
    {"ledgerctl transfer hold",
     R"(Reserve money until it is captured or voided, or the hold expires.

Usage: ledgerctl transfer hold --debit ID --credit ID --amount DECIMAL [flags]

Without --id, every run is a new hold. See docs/guides/card-payments.md.

Examples:
  ledgerctl transfer hold --debit alice --credit hotel --amount 200.00 --id auth-1 --timeout 7d
)",
     {{{"up-to", "hold as much as the limits of both accounts allow, up to --amount"}}}},
    {"ledgerctl transfer settle",
     R"(Pay out what an account has earned up to a cut-off.

Usage: ledgerctl transfer settle --debit ID --credit ID --amount DECIMAL --until TIME [flags]

It pays the account's lines up to --until, less its earlier settlements, the reserve and the fee. If nothing is due, it succeeds with 0.
With --pending, capture it when the bank has paid, or void it if the bank rejects it. If the money comes back, refund the capture.
`account statement ID --settlement ID` lists the lines that it covers. See docs/guides/settlements.md.

Examples:
  ledgerctl transfer settle --debit driver --credit bank --amount 5000.00 --until 2026-03-30T05:00:00Z --pending --id payout-13
  ledgerctl transfer settle --debit shop --credit bank --amount 9000.00 --until 2026-04-01T00:00:00Z --reserve-rate 10/100 --reserve-days 30
)",
     {{{"debit", "the account to settle (required)"},
       {"amount", "the most that it may pay (required)"},
       {"pending", "hold the payout until you capture or void it"}}}},
    {"ledgerctl transfer adjust",
     R"(Change the amount or the timeout of a hold.

Usage: ledgerctl transfer adjust ID [flags]

An increase is checked like a new hold. If it is declined, the hold stays as it was.
Give --id, so that a retry cannot undo a later adjustment. See docs/guides/card-payments.md.

Examples:
  ledgerctl transfer adjust auth-1 --amount 260.00 --timeout 3d --id auth-1-longer
)",
     {{{"amount", "the amount to hold from now on"},
       {"timeout", "expire the hold after this time from now, such as 3d"},
       {"asset", "the asset of the amounts, such as USD/2; needed only if your key cannot read the hold"},
       {"id", "the id of the adjustment itself (default: a generated id)"}}}},
    {"ledgerctl transfer capture",
     R"(Capture a hold, in full or in part.

Usage: ledgerctl transfer capture ID [flags]

ID is the id of the hold. A partial capture releases the rest, unless you add --keep-rest.
With --amount, give --id as well, so that a retry cannot capture a second part. See docs/guides/card-payments.md.
With --advice and --amount, you can also capture a hold that has ended. See docs/guides/current-accounts.md.

Examples:
  ledgerctl transfer capture auth-1
  ledgerctl transfer capture auth-1 --amount 80.00 --keep-rest --id capture-1
)",
     {{{"amount", "the amount to capture (default: all that is still held)"},
       {"asset", "the asset of --amount, such as USD/2; needed only if your key cannot read the hold"},
       {"id", "the id of the capture itself (default: a generated id)"}}}},
    {"ledgerctl transfer void",
     R"(Release a hold, or stop a scheduled transfer.

Usage: ledgerctl transfer void ID [flags]

Examples:
  ledgerctl transfer void auth-1
)",
     {{{"id", "the id of the void itself (default: a generated id)"}}}},
    {"ledgerctl transfer refund",
     R"(Refund a posted transfer, in full or in part.

Usage: ledgerctl transfer refund ID [flags]

Without --amount or --rest, the whole transfer is refunded, once. To refund a captured hold, give the id of the capture.
With --amount, give --id as well, so that a retry cannot refund a second part.
Also accepted: `transfer reverse`. See docs/guides/refunds.md.

Examples:
  ledgerctl transfer refund pay-1
  ledgerctl transfer refund pay-1 --amount 4.00 --id refund-1
  ledgerctl transfer refund pay-1 --rest --id refund-2
)",
     {{{"amount", "the amount to refund (default: the whole transfer)"},
       {"asset", "the asset of --amount, such as USD/2; needed only if your key cannot read the transfer"},
       {"id", "the id of the refund itself (default: a generated id)"}}}},
    {"ledgerctl transfer cancel", R"(Make sure that a transfer with an unknown outcome is never booked.

Usage: ledgerctl transfer cancel ID [flags]

This cannot undo a transfer that arrived first. In that case it shows the transfer, and exits with 1 unless it was declined.
See docs/reference/ledgerctl.md.

Examples:
  ledgerctl transfer cancel pay-1
)"},
    {"ledgerctl transfer get", R"(Show a transfer and its outcome.

Usage: ledgerctl transfer get ID [flags]

A settlement also shows how its amount was calculated. Add --json to see every field, including the metadata.

Examples:
  ledgerctl transfer get pay-1
)"},
    {"ledgerctl transfer personal", R"(Decrypt and show the personal data of a transfer.

Usage: ledgerctl transfer personal ID [flags]

See docs/guides/personal.md.

Examples:
  ledgerctl transfer personal pay-1
)"},
    {"ledgerctl transfer list",
     R"(Search for transfers.

Usage: ledgerctl transfer list [flags]

A transfer must match every filter that you give. An id of another ledger is shown as LEDGER/ID.
STATUS is pending, posted, voided, expired or `refused` (declined). Scheduled transfers are `planned`, `executed` or `lapsed` (expired).
To search by metadata, words, amounts or declines, first enable the index with `ledgerctl ledger set --search`.
A filter on the amount needs --account or --asset, which tells the number of decimals. See docs/guides/search.md.

Examples:
  ledgerctl transfer list --account alice --status pending
  ledgerctl transfer list --metadata order=17
  ledgerctl transfer list --asset USD/2 --amount-min 1000.00 --on 2026-03-31
)",
     {{{"amount", "only transfers of exactly this amount"},
       {"asset", "the asset of the amounts to search for, such as USD/2"},
       {"code", "only transfers with this code"},
       {"reference", "only transfers with exactly this reference"},
       {"metadata", "only transfers with these metadata values"},
       {"subject", "only the transfers of this person"}}}},
};

}  // namespace

std::span<const HelpTopic> PaymentTopics() { return kPaymentTopics; }

}  // namespace paxledger
