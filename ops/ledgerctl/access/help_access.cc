#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr HelpTopic kAccessTopics[] = {
    {"ledgerctl keys create", R"(Create an API key.

Usage: ledgerctl keys create NAME --scopes WHAT,... [flags]

Give exactly one credential: --key-file, --certificate-sha256 or --certificate-name.
If the key file does not exist, a new secret is written to it. The cluster receives only the SHA-256 hash of the secret.
You can safely run the same command again. Also accepted: `keys make`. See docs/guides/access.md.

Examples:
  ledgerctl keys create checkout --scopes payer,reader --ledgers shop --key-file checkout.key
)"},
    {"ledgerctl keys rotate", R"(Give an API key a new secret or certificate.

Usage: ledgerctl keys rotate NAME [flags]

Give exactly one credential: --key-file, --certificate-sha256 or --certificate-name. See docs/operating/key-rotation.md.

Examples:
  ledgerctl keys rotate checkout --key-file checkout-new.key --overlap 7d
)"},
    {"ledgerctl keys list", R"(List API keys.

Usage: ledgerctl keys list [flags]

Examples:
  ledgerctl keys list
)"},
    {"ledgerctl keys get", R"(Show an API key, its permissions and when it was last used.

Usage: ledgerctl keys get NAME [flags]

Also accepted: `keys show`.

Examples:
  ledgerctl keys get checkout
)"},
    {"ledgerctl keys revoke", R"(Revoke an API key.

Usage: ledgerctl keys revoke NAME [flags]

Examples:
  ledgerctl keys revoke checkout
)"},
    {"ledgerctl keys self", R"(Show your own identity and permissions.

Usage: ledgerctl keys self [flags]

Examples:
  ledgerctl keys self
)"},
    {"ledgerctl keys block", R"(Block JWTs that have a given claim.

Usage: ledgerctl keys block ISSUER CLAIM VALUE [flags]

ISSUER is the `iss` of the tokens. CLAIM is sub, client_id or jti. To remove a block, give an --until in the past.
Also accepted: `keys refuse`. See docs/guides/tokens.md.

Examples:
  ledgerctl keys block https://login.example.com sub user-17
)"},
    {"ledgerctl keys blocked", R"(List the blocks on JWTs.

Usage: ledgerctl keys blocked [flags]

Also accepted: `keys refused`.

Examples:
  ledgerctl keys blocked
)"},
    {"ledgerctl approval list", R"(List requests that need approval, newest first.

Usage: ledgerctl approval list [flags]

Examples:
  ledgerctl approval list
  ledgerctl approval list --status any
)"},
    {"ledgerctl approval get", R"(Show a request, who made it, its amounts and its digest.

Usage: ledgerctl approval get ID [flags]

Also accepted: `approval show`.

Examples:
  ledgerctl approval get "$approval"
)"},
    {"ledgerctl approval approve", R"(Approve another person's request.

Usage: ledgerctl approval approve ID --digest DIGEST [flags]

The cluster then carries out the request, once. The digest makes sure that you approve exactly what you reviewed.
If the request would now move more than the approval's amounts, nothing is booked. The command exits with 1, and names the new approval, if any.

Examples:
  ledgerctl approval approve "$approval" --digest "$digest"
)"},
    {"ledgerctl approval decline", R"(Decline a request.

Usage: ledgerctl approval decline ID [flags]

Examples:
  ledgerctl approval decline "$approval" --remark 'wrong amount'
)"},
    {"ledgerctl approval rules", R"(Show or replace the approval rules of a ledger.

Usage: ledgerctl approval rules [RULE...] [flags]

The rules that you give replace all current ones. Once a ledger has rules, changing them needs approval too. A RULE is one of:
  ASSET=AMOUNT   refunds and limits of this amount or more need approval
  periods        closing a period needs approval
  chart          changing the chart of accounts needs approval
  reconciliation changing an account's reconciliation settings needs approval
  platform-keys  API keys for several ledgers need approval in this ledger, and in no other
  none           remove all rules

Examples:
  ledgerctl approval rules
  ledgerctl approval rules USD/2=1000.00 periods
)"},
    {"ledgerctl subject erase", R"(Erase a person's data by destroying its encryption key.

Usage: ledgerctl subject erase ID [flags]

This cannot be undone, even by restoring a backup. Nothing new can be booked with this subject in the ledger. Amounts and proofs stay.
The erasure is complete once every node has destroyed its copy of the key.
Also accepted: `subject forget`. See docs/guides/personal.md.

Examples:
  ledgerctl subject erase customer-7
)"},
    {"ledgerctl subject status",
     R"(Show whether a person's data is erased, and which nodes have yet to erase it.

Usage: ledgerctl subject status ID [flags]

Examples:
  ledgerctl subject status customer-7
)"},
    {"ledgerctl webhook create", R"(Create a webhook and print its signing secret.

Usage: ledgerctl webhook create ID --url URL [flags]

Save the secret now, because the cluster does not store it. See docs/guides/webhooks.md.

Examples:
  ledgerctl webhook create shop --url https://hooks.example.com/ledger --types payment,refund
)"},
    {"ledgerctl webhook list", R"(List webhooks and their delivery progress.

Usage: ledgerctl webhook list [flags]

Examples:
  ledgerctl webhook list
)"},
    {"ledgerctl webhook get", R"(Show a webhook.

Usage: ledgerctl webhook get ID [flags]

Also accepted: `webhook show`.

Examples:
  ledgerctl webhook get shop
)"},
    {"ledgerctl webhook change", R"(Change the URL or the delivery settings of a webhook.

Usage: ledgerctl webhook change ID [flags]

After any change, events that are waiting for a retry are sent immediately.

Examples:
  ledgerctl webhook change shop --max-events 100
)"},
    {"ledgerctl webhook pause", R"(Pause delivery.

Usage: ledgerctl webhook pause ID [flags]

Events are kept until you resume. See docs/guides/webhooks.md for how many.

Examples:
  ledgerctl webhook pause shop
)"},
    {"ledgerctl webhook resume", R"(Resume delivery.

Usage: ledgerctl webhook resume ID [flags]

Examples:
  ledgerctl webhook resume shop
)"},
    {"ledgerctl webhook rotate", R"(Replace the signing secret and print the new one.

Usage: ledgerctl webhook rotate ID [flags]

Examples:
  ledgerctl webhook rotate shop --overlap 2d
)"},
    {"ledgerctl webhook dead-letters", R"(List the events that failed every delivery attempt.

Usage: ledgerctl webhook dead-letters ID [flags]

Examples:
  ledgerctl webhook dead-letters shop
)"},
    {"ledgerctl webhook replay", R"(Send events again.

Usage: ledgerctl webhook replay ID [flags]

Give either --from or --dead-letters.

Examples:
  ledgerctl webhook replay shop --dead-letters
  ledgerctl webhook replay shop --from 2026-03-31T10:00:00Z
)"},
    {"ledgerctl webhook end", R"(Stop a webhook permanently.

Usage: ledgerctl webhook end ID [flags]

Examples:
  ledgerctl webhook end shop
)"},
};

}  // namespace

std::span<const HelpTopic> AccessTopics() { return kAccessTopics; }

}  // namespace paxledger
