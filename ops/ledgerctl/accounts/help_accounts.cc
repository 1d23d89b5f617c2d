#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr HelpTopic kAccountTopics[] = {
    {"ledgerctl account create",
     R"(Create an account.

Usage: ledgerctl account create ID --asset CODE/SCALE [flags]

An account holds one asset. Without --limit, its balance may go below zero. Running the same command again changes nothing.
Also accepted: `account open`. See docs/guides/accounts.md.

Examples:
  ledgerctl account create bank --asset USD/2 --normal-side debit
  ledgerctl account create alice --asset USD/2 --limit debits_must_not_exceed_credits --metadata tier=gold
)",
     {{{"asset", "the currency and its number of decimals, such as USD/2 (required)"}}}},
    {"ledgerctl account get", R"(Show an account and its balances.

Usage: ledgerctl account get ID [flags]

Examples:
  ledgerctl account get alice
  ledgerctl account get alice --snapshot --json
)"},
    {"ledgerctl account list",
     R"(List accounts in order of id.

Usage: ledgerctl account list [flags]

Examples:
  ledgerctl account list --prefix customer: --all
  ledgerctl account list --metadata tier=gold
)",
     {{{"metadata", "only accounts with these values; needs `ledger set --search metadata.NAME`"},
       {"subject", "only the accounts of this person"}}}},
    {"ledgerctl account statement",
     R"(Print the statement of an account.

Usage: ledgerctl account statement ID [flags]

Select lines by commit time with --from and --until, or by business day with --on, --from-date and --until-date.
A line without a code shows that of what it captures or refunds, and one without a reference that of its original payment.
With --json, they are in `original`.
The last two columns have the name of the leg, and the settlement that covers the line.
Also accepted: `account postings`. See docs/guides/statements.md.

Examples:
  ledgerctl account statement alice --newest-first --max 10
  ledgerctl account statement alice --from-date 2026-03-01 --until-date 2026-03-31 --all
)",
     {{{"on", "only lines of this business day"}}}},
    {"ledgerctl account totals", R"(Sum the lines of an account by code.

Usage: ledgerctl account totals ID [flags]

A line without a code counts under the code of what it captures or refunds. `net` is on the account's normal side.

Examples:
  ledgerctl account totals alice --from-date 2026-01-01 --until-date 2026-12-31
)"},
    {"ledgerctl account balance", R"(Show the balance of an account, now or in the past.

Usage: ledgerctl account balance ID [flags]

Examples:
  ledgerctl account balance alice
  ledgerctl account balance alice --on 2026-03-31
)"},
    {"ledgerctl account holds", R"(List the open holds of an account.

Usage: ledgerctl account holds ID [flags]

The balance and the holds are read at the same moment.

Examples:
  ledgerctl account holds alice
)"},
    {"ledgerctl account limit",
     R"(Change the balance limit or the overdraft of an account.

Usage: ledgerctl account limit ID [RULE] [flags]

RULE is none, debits_must_not_exceed_credits or credits_must_not_exceed_debits. Give RULE, --overdraft or both.
A limit below the account's debt is declined, unless you add --force. See docs/guides/current-accounts.md.

Examples:
  ledgerctl account limit alice debits_must_not_exceed_credits --overdraft 50.00
)",
     {{{"limit", "another way to give RULE; without either, the rule does not change"}}}},
    {"ledgerctl account spending", R"(Show or change the spending limits of an account.

Usage: ledgerctl account spending ID [flags]

Only the limits that you give are changed. The value `none` removes a limit. See docs/guides/spending-limits.md.

Examples:
  ledgerctl account spending alice --payment 200.00 --day 500.00
  ledgerctl account spending alice --day none
)"},
    {"ledgerctl account personal", R"(Show or replace the personal data of an account.

Usage: ledgerctl account personal ID [flags]

Without flags, this decrypts and prints the data. With --subject it replaces the data, and --subject '' removes it.
See docs/guides/personal.md.

Examples:
  ledgerctl account personal alice
  ledgerctl account personal alice --subject customer-7 --personal '{"name":"Alice"}'
)"},
    {"ledgerctl account freeze", R"(Block debits, credits or both on an account.

Usage: ledgerctl account freeze ID [flags]

Examples:
  ledgerctl account freeze alice --side debits
)"},
    {"ledgerctl account unfreeze", R"(Allow debits and credits on a frozen account again.

Usage: ledgerctl account unfreeze ID [flags]

Examples:
  ledgerctl account unfreeze alice
)"},
    {"ledgerctl account close", R"(Close an empty account.

Usage: ledgerctl account close ID [flags]

Examples:
  ledgerctl account close alice
)"},
    {"ledgerctl account reopen", R"(Reopen a closed account.

Usage: ledgerctl account reopen ID [flags]

Examples:
  ledgerctl account reopen alice
)"},
    {"ledgerctl account metadata", R"(Change the metadata of an account.

Usage: ledgerctl account metadata ID NAME=TEXT... [flags]

NAME=TEXT sets a field, and NAME= removes it. Other fields stay. You can give one JSON merge patch instead.

Examples:
  ledgerctl account metadata alice tier=gold trial=
  ledgerctl account metadata alice '{"risk":{"score":3}}'
)"},
    {"ledgerctl ledger create", R"(Create a ledger.

Usage: ledgerctl ledger create ID [flags]

Business days end at midnight UTC unless you set --time-zone or --day-ends. Running the same command again changes nothing.
Placement `together` keeps the ledger on one shard. `spread` uses all shards, so that several nodes can share the work.
A ledger that stays together goes to the least loaded shard, unless you set --shard.
See docs/guides/ledgers.md.

Examples:
  ledgerctl ledger create shop --time-zone Europe/Berlin --search reference,metadata.order
  ledgerctl ledger create sandbox-shop --sandbox
)"},
    {"ledgerctl ledger get", R"(Show a ledger and its settings.

Usage: ledgerctl ledger get [ID] [flags]

Without ID, this shows the ledger of --ledger.

Examples:
  ledgerctl ledger get shop
)"},
    {"ledgerctl ledger set", R"(Change the business day or the search indexes of a ledger.

Usage: ledgerctl ledger set [ID] [flags]

Settings that you leave out do not change, and closed days keep their times. --search replaces the whole list of indexes.
The index `refused` holds declined transfers. See docs/guides/business-days.md and docs/guides/search.md.

Examples:
  ledgerctl ledger set shop --time-zone America/New_York --day-ends 17:00
  ledgerctl ledger set shop --search reference,amount,metadata.order
)"},
    {"ledgerctl ledger list", R"(List ledgers.

Usage: ledgerctl ledger list [flags]

Examples:
  ledgerctl ledger list
)"},
    {"ledgerctl ledger empty", R"(Reset a sandbox ledger.

Usage: ledgerctl ledger empty ID [flags]

The sandbox starts again under the same name, without accounts or transfers. See docs/guides/sandbox.md.

Examples:
  ledgerctl ledger empty sandbox-shop
)"},
    {"ledgerctl ledger status", R"(Show whether a ledger is active, suspended or deleted, and why.

Usage: ledgerctl ledger status [ID] [flags]

It needs the scope cluster:read for all ledgers. See docs/operating/tenants.md.

Examples:
  ledgerctl ledger status shop
)"},
    {"ledgerctl ledger suspend", R"(Stop all writes to a ledger.

Usage: ledgerctl ledger suspend ID [flags]

The command returns when no write can commit any more. While a node is down, that takes about 90 seconds.
Reads, exports and webhooks continue. Scheduled transfers are not paid, and holds still expire.
See docs/operating/tenants.md.

Examples:
  ledgerctl ledger suspend shop --reason 'invoice 77 is overdue'
)"},
    {"ledgerctl ledger resume", R"(Let a suspended ledger accept writes again.

Usage: ledgerctl ledger resume ID [flags]

A ledger and its copy cannot both be active, because both would pay the same scheduled transfers. --force skips that check.

Examples:
  ledgerctl ledger resume shop
)"},
    {"ledgerctl ledger delete", R"(Delete a suspended ledger.

Usage: ledgerctl ledger delete ID [flags]

Its webhooks end, and API keys for only this ledger are revoked. After 30 days, its personal data is erased.
Ids, amounts, references and metadata stay in journals, archives and backups. The id cannot be used again.
No hold or scheduled transfer may be open, and the net position with other ledgers must be zero. --force skips those checks.
See docs/operating/tenants.md.

Examples:
  ledgerctl ledger delete shop --dry-run
)"},
    {"ledgerctl ledger undelete", R"(Undo the deletion of a ledger, within 30 days.

Usage: ledgerctl ledger undelete ID [flags]

The ledger is then suspended. Its keys and webhooks do not return. A ledger that is not deleted does not change.

Examples:
  ledgerctl ledger undelete shop
)"},
    {"ledgerctl ledger balance", R"(Show the trial balance of a ledger.

Usage: ledgerctl ledger balance [flags]

The trial balance is the sum of all accounts at one moment, for each asset.

Examples:
  ledgerctl ledger balance --ledger shop
  ledgerctl ledger balance --accounts --on 2026-03-31
)"},
};

}  // namespace

std::span<const HelpTopic> AccountTopics() { return kAccountTopics; }

}  // namespace paxledger
