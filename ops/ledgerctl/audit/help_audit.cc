#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr HelpTopic kAuditTopics[] = {
    {"ledgerctl audit quick", R"(Check that the ledger balances and that all replicas agree.

Usage: ledgerctl audit quick [flags]

This compares the totals and checksums of all data centres. For each shard it checks that:
  - debits equal credits in every asset
  - transfers between shards are booked on both sides, once their outcome is known
  - the journal and the accounts are the same in all data centres
If a data centre does not respond, the command names it and checks the others. See docs/guides/audit.md.

Examples:
  ledgerctl audit quick
)"},
    {"ledgerctl audit decide accept", R"(Accept proposed matches.

Usage: ledgerctl audit decide ID accept [flags]

This accepts the proposals that contain one of --lines, or all proposals with --all.

Examples:
  ledgerctl audit decide "$reconciliation" accept --all
)"},
    {"ledgerctl audit decide reject", R"(Reject a proposed match or a differing pair.

Usage: ledgerctl audit decide ID reject [flags]

Its lines then count as missing.

Examples:
  ledgerctl audit decide "$reconciliation" reject --lines 17
)"},
    {"ledgerctl audit decide match", R"(Match statement lines with transfers that have the same sum.

Usage: ledgerctl audit decide ID match --lines A,B --transfers ID,ID [flags]

Examples:
  ledgerctl audit decide "$reconciliation" match --lines 17 --transfers pay-1,pay-2
)"},
    {"ledgerctl audit decide explain",
     R"(Record why lines or transfers have no match, or none with the same sum.

Usage: ledgerctl audit decide ID explain --why TEXT [flags]

Examples:
  ledgerctl audit decide "$reconciliation" explain --lines 17 --why 'the bank will refund this fee'
)"},
    {"ledgerctl audit decide reopen", R"(Undo a match or an explanation.

Usage: ledgerctl audit decide ID reopen [flags]

Examples:
  ledgerctl audit decide "$reconciliation" reopen --lines 17
)"},
    {"ledgerctl audit decide book", R"(Book the fees that stored rules suggest.

Usage: ledgerctl audit decide ID book [flags]

This posts the suggested transfers with your key, which needs `transfers:post`, and reconciles the open items again.
A fee is booked only once. If several transfers fit a line, --all skips it: check it, and name it in --lines.

Examples:
  ledgerctl audit decide "$reconciliation" book --all
)"},
    {"ledgerctl audit settings set", R"(Replace the reconciliation settings of an account.

Usage: ledgerctl audit settings set ACCOUNT FILE [flags]

FILE is JSON. To try it first, use `ledgerctl audit reconcile --dry-run --settings FILE`.

Examples:
  ledgerctl audit settings set bank settings.json
)"},
    {"ledgerctl audit settings get", R"(Print the reconciliation settings of an account as JSON.

Usage: ledgerctl audit settings get ACCOUNT [flags]

Examples:
  ledgerctl audit settings get bank > settings.json
)"},
    {"ledgerctl audit decide withdraw", R"(Take a wrong file out of the account's register.

Usage: ledgerctl audit decide ID withdraw --why TEXT [flags]

This shows the lines that leave with it, and the account's open items. Transfers of its days stay due, unless you add --release.

Examples:
  ledgerctl audit decide "$reconciliation" withdraw --why 'Statement of another account'
)"},
    {"ledgerctl audit proof get", R"(Print a proof that a transfer is in the ledger.

Usage: ledgerctl audit proof get LEDGER TRANSFER [flags]

With --since, the proof also shows that no earlier transfer has changed since that file was written.

Examples:
  ledgerctl audit proof get main pay-1 > proof.json
)"},
    {"ledgerctl audit proof heads", R"(Print the signed tree heads, for a later `get --since`.

Usage: ledgerctl audit proof heads [flags]

Examples:
  ledgerctl audit proof heads > heads.json
)"},
    {"ledgerctl audit proof verify", R"(Verify a proof offline.

Usage: ledgerctl audit proof verify FILE [flags]

Examples:
  ledgerctl audit proof verify proof.json --key keys.pem
)"},
    {"ledgerctl audit proof recheck", R"(Ask the cluster whether a proven transfer is still in the ledger.

Usage: ledgerctl audit proof recheck FILE [flags]

Use this after a restore, which may have left the transfer out.

Examples:
  ledgerctl audit proof recheck proof.json --key keys.pem
)"},
    {"ledgerctl period close", R"(Close all business days up to and including DATE.

Usage: ledgerctl period close DATE [flags]

This cannot be undone. From then on, a transfer dated into the period is declined. See docs/guides/period-close.md.

Examples:
  ledgerctl period close 2026-03-31
)"},
    {"ledgerctl period list", R"(List closed periods, newest first.

Usage: ledgerctl period list [flags]

Examples:
  ledgerctl period list
)"},
    {"ledgerctl period get", R"(Show the period that ends on DATE.

Usage: ledgerctl period get DATE [flags]

With --json, the output includes the signature.

Examples:
  ledgerctl period get 2026-03-31 --json > period.json
)"},
    {"ledgerctl period report", R"(Show each account's opening balance, debits, credits and closing balance.

Usage: ledgerctl period report DATE [flags]

With --json, the output is the exact bytes that the signature covers.

Examples:
  ledgerctl period report 2026-03-31 --json > report.json
)"},
    {"ledgerctl period verify", R"(Verify the hash and the signature of a period's report.

Usage: ledgerctl period verify DATE [flags]

With both --report and --period, this works offline.

Examples:
  ledgerctl period verify 2026-03-31 --key keys.pem --report report.json --period period.json
)"},
    {"ledgerctl mapping list", R"(List your own, the shared and the built-in mappings.

Usage: ledgerctl mapping list [flags]

Examples:
  ledgerctl mapping list
)"},
    {"ledgerctl mapping get", R"(Show a mapping.

Usage: ledgerctl mapping get NAME|FILE [flags]

An argument that contains a / is a file. Also accepted: `mapping show`.

Examples:
  ledgerctl mapping get stripe
)"},
    {"ledgerctl mapping create", R"(Store one of your mappings in the cluster, so that others can use it.

Usage: ledgerctl mapping create NAME|FILE [flags]

NAME is a mapping that you saved with --save-mapping. An argument that contains a / is a file. Also accepted: `mapping share`.

Examples:
  ledgerctl mapping create ./my-bank
)"},
};

}  // namespace

std::span<const HelpTopic> AuditTopics() { return kAuditTopics; }

}  // namespace paxledger
