#include "tests/sim/history.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "tests/sim/amounts.h"
#include "tests/sim/http_words.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

/// The body says how much only where it is exact.
bool IsOpen(const Transfer& transfer) {
  return transfer.amount_mode == AmountMode::kUpTo ||
         ((transfer.kind == TransferKind::kPost || transfer.kind == TransferKind::kReverse) &&
          transfer.amount == 0);
}

bool IsDatedBeforeItsPayment(const Transfer& refund, const JournalFold& fold) {
  const auto payment = fold.transfers().find(refund.of);
  return payment != fold.transfers().end() &&
         fold.periods().days().NamedBy(refund).value_or(kDateMax) < fold.DateOf(payment->second);
}

}  // namespace

std::string_view StateName(TransactionState state) {
  switch (state) {
    case TransactionState::kCommitted:
      return "committed";
    case TransactionState::kRefused:
      return "refused";
    case TransactionState::kConflict:
      return "conflict";
    case TransactionState::kInDoubt:
      return "in doubt";
    case TransactionState::kContended:
      return "contended";
    case TransactionState::kUnavailable:
      return "unavailable";
    case TransactionState::kOverloaded:
      return "overloaded";
    case TransactionState::kCancelled:
      return "cancelled";
    case TransactionState::kInvalid:
      return "invalid";
  }
  return "?";
}

bool IsMadeOf(Transaction made, const Transaction& asked) {
  made.submission = {};
  if (made.derived.any() && made.transfers.size() == 1) {
    // It stands for a refund of several legs that was declined.
    return made.id == asked.id && asked.transfers.size() > 1 &&
           asked.transfers.front().of.starts_with(made.derived->order + "~");
  }
  made.derived = {};
  if (made.transfers.size() != asked.transfers.size()) return false;
  made.ledger = asked.ledger;  // the books may have another name for it
  for (size_t i = 0; i < made.transfers.size(); ++i) {
    const Transfer& refund = asked.transfers[i];
    if (refund.kind != TransferKind::kReverse || refund.effective_at_us != 0 ||
        refund.extras->effective_on.has_value())
      continue;
    made.transfers[i].effective_at_us = 0;
    if (made.transfers[i].extras->effective_on.has_value())
      made.transfers[i].extras.Edit().effective_on.reset();
  }
  return made == asked;
}

Amount History::MovedAtMost(const Transaction& body) const {
  const Transfer& only = body.transfers.front();
  if (only.kind != TransferKind::kPost) return only.amount != 0 ? only.amount : only.extras->paid;
  auto original = by_name_.find(only.of.substr(0, only.of.find('~')));
  Amount most = 0;
  if (original == by_name_.end()) return most;
  for (const Body& known : ids_[original->second].bodies) {
    for (const Transfer& hold : known.body.transfers) most = std::max(most, hold.amount);
  }
  return most;
}

Amount History::MovedBy(BodyId name) const {
  const Body& body = ids_[name.id].bodies[name.body];
  const Transfer& only = body.body.transfers.front();
  return IsOpen(only) ? body.acknowledged->moved : only.amount;
}

bool History::WasCommittedBefore(const std::string& id, int64_t time_us) const {
  auto known = by_name_.find(id);
  return known != by_name_.end() && std::ranges::any_of(ids_[known->second].bodies, [&](const Body& body) {
           return body.acknowledged.has_value() && body.acknowledged->at_us < time_us &&
                  body.acknowledged->state == TransactionState::kCommitted;
         });
}

void History::ToldNothing(BodyId name, const TransactionResult& result) {
  Body& body = ids_[name.id].bodies[name.body];
  ++body.told_nothing;
  if (result.reason != kNoSuchTransfer) return;
  const std::string& of = body.body.transfers.front().of;
  if (WasCommittedBefore(of.substr(0, of.find('~')), body.sent_us))
    fail_(absl::StrCat("transfer ", of, " was acknowledged, and ", body.body.id, " did not find it"));
}

void History::Changed(const std::string& account, uint64_t version) {
  accounts_[account].changes.try_emplace(version, cluster_.scheduler().now_us());
}

History::BodyId History::Begin(Transaction body) {
  auto [at, fresh] = by_name_.try_emplace(body.id, ids_.size());
  if (fresh) ids_.push_back(Id{body.id, {}});
  Id& id = ids_[at->second];
  // As the books call its ledger.
  Transaction recorded = body;
  recorded.ledger = cluster_.ledger();
  const Digest digest = TransactionDigest(recorded);
  for (size_t known = 0; known < id.bodies.size(); ++known) {
    if (id.bodies[known].digest == digest) return {at->second, known};  // the same by chance
  }
  BodyId name{at->second, id.bodies.size()};
  for (const Transfer& transfer : body.transfers) {
    for (const std::string& account : {transfer.debit_account, transfer.credit_account}) {
      std::vector<BodyId>& bodies = accounts_[account].bodies;
      bool noted = !bodies.empty() && bodies.back().id == name.id && bodies.back().body == name.body;
      if (!noted) bodies.push_back(name);
    }
  }
  const Amount most = MovedAtMost(body);
  id.bodies.push_back(Body{.body = std::move(body),
                           .digest = digest,
                           .moved_max = most,
                           .sent_us = cluster_.scheduler().now_us()});
  return name;
}

bool History::WasSentInOtherWords(const Transaction& body) const {
  auto without_assets = [](Transaction transaction) {
    for (Transfer& transfer : transaction.transfers) transfer.asset.clear();
    return transaction;
  };
  const auto known = by_name_.find(body.id);
  if (known == by_name_.end()) return false;
  const std::vector<Body>& bodies = ids_[known->second].bodies;
  return std::any_of(bodies.begin(), bodies.end(), [&](const Body& each) {
    return each.body != body && without_assets(each.body) == without_assets(body);
  });
}

void History::Acknowledged(BodyId name, const TransactionResult& result) {
  Id& id = ids_[name.id];
  Body& body = id.bodies[name.body];
  const Amount moved = IsOpen(body.body.transfers.front()) ? result.moved : 0;
  Acknowledgement now{
      result.state,      result.refusal, result.committed_at, moved, cluster_.scheduler().now_us(),
      !result.unrecorded};
  if (result.unrecorded && cluster_.began_strict())
    fail_(absl::StrCat("transaction ", id.id, " was declined, and the decline is not recorded"));
  if (body.acknowledged.has_value() && (result.unrecorded || body.acknowledged->recorded)) {
    const Acknowledgement& before = *body.acknowledged;
    if (before.state != now.state || before.refusal != now.refusal ||
        before.committed_at != now.committed_at || before.moved != now.moved) {
      fail_(absl::StrCat("transaction ", id.id, " was acknowledged as ", ToAbsl(StateName(before.state)),
                         " at ", before.committed_at.value, " and as ", ToAbsl(StateName(now.state)), " at ",
                         now.committed_at.value));
    }
    return;
  }
  body.acknowledged = now;
  committed_ += now.state == TransactionState::kCommitted ? 1 : 0;
  refused_ += now.state == TransactionState::kRefused ? 1 : 0;
  conflicts_ += now.state == TransactionState::kConflict ? 1 : 0;
  if (now.state == TransactionState::kConflict && id.bodies.size() == 1 && !id.cancel_sent) {
    fail_(absl::StrCat("transaction ", id.id, " conflicts with a body that nobody sent"));
  }
  auto winners = std::ranges::count_if(id.bodies, [](const Body& b) {
    return b.acknowledged.has_value() && b.acknowledged->state != TransactionState::kConflict &&
           b.acknowledged->recorded;
  });
  if (winners > 1) {
    std::string text =
        absl::StrCat("two bodies of transaction ", id.id, " (", name.id, ") were acknowledged:");
    for (const Body& b : id.bodies) {
      if (!b.acknowledged.has_value()) continue;
      absl::StrAppend(&text, " ", ToAbsl(StateName(b.acknowledged->state)), " ",
                      static_cast<int>(b.acknowledged->refusal), " at ", b.acknowledged->at_us, " us;");
    }
    fail_(std::move(text));
  }
}

void History::Cancelled(BodyId name, TransactionState state) {
  Id& id = ids_[name.id];
  if (id.told_to_cancel.value_or(state) != state) {
    fail_(absl::StrCat("cancellations of ", id.id, " were told ", ToAbsl(StateName(*id.told_to_cancel)),
                       " and ", ToAbsl(StateName(state))));
  }
  id.told_to_cancel = state;
}

void History::CheckCancellation(const Id& id, std::optional<DecisionKind> outcome) {
  TransactionState due = TransactionState::kCancelled;
  if (outcome.has_value())
    due = outcome == DecisionKind::kCommitted ? TransactionState::kCommitted : TransactionState::kRefused;
  if (id.told_to_cancel.value_or(due) == due) return;
  fail_(absl::StrCat("a cancellation of ", id.id, " was told ", ToAbsl(StateName(*id.told_to_cancel)),
                     ", but the record says ", ToAbsl(StateName(due))));
}

void History::ReadTrialBalance(int64_t began_us, const TrialBalance& balance) {
  ++reads_;
  Sums sums;
  for (const AssetBalances& asset : balance.assets) {
    sums.debits += asset.debits_posted.low;
    sums.credits += asset.credits_posted.low;
  }
  cuts_.push_back({began_us, cluster_.scheduler().now_us(), balance.at, sums});
}

History::Sums History::EffectOn(const std::string& account, const Transaction& body, Amount open) {
  Sums sums;
  for (const Transfer& transfer : body.transfers) {
    const TransferKind kind = transfer.kind;
    if (kind == TransferKind::kHold || kind == TransferKind::kVoid) continue;  // posts nothing
    const Amount moved = IsOpen(transfer) ? open : transfer.amount;
    if (transfer.debit_account == account) sums.debits += moved;
    if (transfer.credit_account == account) sums.credits += moved;
  }
  return sums;
}

void History::Read(const std::string& account, int64_t began_us, int64_t ended_us, const AccountRead& read,
                   ReadMode mode) {
  ++reads_;
  if (!read.account.has_value())
    return fail_(absl::StrCat("account ", account, " was opened and is not found"));
  AccountFacts& facts = accounts_[account];
  Sums shown{read.account->totals.debits_posted, read.account->totals.credits_posted};
  Sums least;
  Sums most;
  for (BodyId name : facts.bodies) {
    const Body& body = ids_[name.id].bodies[name.body];
    bool known = body.acknowledged.has_value();
    Sums effect = EffectOn(account, body.body, known ? body.acknowledged->moved : body.moved_max);
    bool committed = known && body.acknowledged->state == TransactionState::kCommitted;
    // A plan may have been carried out, or not.
    const bool planned = body.body.transfers.front().kind == TransferKind::kPlan;
    if (committed && !planned && body.acknowledged->at_us <= began_us) {
      least.debits += effect.debits;
      least.credits += effect.credits;
    }
    if (body.sent_us < ended_us && (committed || !known)) {
      most.debits += effect.debits;
      most.credits += effect.credits;
    }
  }
  if (shown.debits < least.debits || shown.credits < least.credits) {
    fail_(absl::StrCat("a strong read of ", account, " (shard ",
                       ShardOfAccount(cluster_.ledger(), account, cluster_.shards()).value,
                       ") misses a transfer that was acknowledged before it began at ", began_us,
                       " us; it shows ", Shown(shown), ", due are ", Shown(least),
                       "; the newest: ", NewestOn(facts, began_us)));
  }
  if (shown.debits > most.debits || shown.credits > most.credits) {
    fail_(absl::StrCat("a strong read of ", account, " shows more than was ever sent"));
  }
  for (const PastRead& past : facts.reads) {
    if (past.ended_us > began_us) continue;
    if (shown.debits < past.sums.debits || shown.credits < past.sums.credits) {
      fail_(absl::StrCat("a strong read of ", account, " shows less than one that had ended before"));
    }
  }
  facts.reads.push_back({began_us, ended_us, shown, mode});
}

void History::ReadTransaction(BodyId name, const absl::StatusOr<TransferRead>& read) {
  ++reads_;
  const Id& id = ids_[name.id];
  Body& body = ids_[name.id].bodies[name.body];
  if (read.ok() && read->result.state == TransactionState::kCommitted &&
      IsMadeOf(read->transaction, body.body) && !body.seen_committed_us.has_value()) {
    body.seen_committed_us = cluster_.scheduler().now_us();
  }
  bool final = body.acknowledged.has_value() && body.acknowledged->state != TransactionState::kConflict;
  if (!final || !body.acknowledged->recorded) return;
  if (!read.ok()) {
    if (read.status().code() == absl::StatusCode::kNotFound) {
      fail_(absl::StrCat("transaction ", id.id, " was acknowledged and is not found"));
    }
    return;
  }
  if (read->result.state != body.acknowledged->state) {
    fail_(absl::StrCat("transaction ", id.id, " was acknowledged as ",
                       ToAbsl(StateName(body.acknowledged->state)), " and is read as ",
                       ToAbsl(StateName(read->result.state))));
  }
}

std::string History::Shown(const Sums& sums) {
  return absl::StrCat("debits ", ShowAmount(sums.debits), " credits ", ShowAmount(sums.credits));
}

std::string History::NewestOn(const AccountFacts& facts, int64_t before_us) const {
  std::string text;
  int named = 0;
  for (auto name = facts.bodies.rbegin(); name != facts.bodies.rend() && named < 5; ++name) {
    const Body& body = ids_[name->id].bodies[name->body];
    if (!body.acknowledged.has_value() || body.acknowledged->at_us > before_us) continue;
    ++named;
    absl::StrAppend(&text, ids_[name->id].id, " (", name->id, ", ",
                    ToAbsl(StateName(body.acknowledged->state)), " at ", body.acknowledged->at_us, " us)");
    for (const Transfer& t : body.body.transfers) {
      absl::StrAppend(&text, " ", t.debit_account, "->", t.credit_account, ":", ShowAmount(t.amount));
    }
    text += "; ";
  }
  return text;
}

ShardMachine& History::BooksOf(uint32_t machine, ShardId shard) {
  while (!cluster_.counts(machine) || !cluster_.hosts(machine, shard))
    machine = 1 + machine % cluster_.size();
  return cluster_.node(machine)->machine(shard);
}

std::optional<Decision> History::DecisionOf(uint32_t machine, const Id& id, const Body& body,
                                            const JournalFold& fold) {
  LedgerKey key{cluster_.ledger(), id.id};
  ShardId home = ShardOfTransaction(key.ledger, key.id, cluster_.shards());
  for (const TransactionRecord& record : BooksOf(machine, home).FindTransaction(key)) {
    const Transaction* made = fold.BodyOf(record.of);
    if (record.of.digest == body.digest || (made != nullptr && IsMadeOf(*made, body.body)))
      return record.decision;
  }
  return std::nullopt;
}

void History::CheckOutcome(const Id& id, const Body& body, const std::optional<Decision>& decision) {
  if (!body.acknowledged.has_value()) return;
  auto kind = decision.has_value() ? std::optional(decision->kind) : std::nullopt;
  bool holds = true;
  switch (body.acknowledged->state) {
    case TransactionState::kCommitted:
      holds = kind == DecisionKind::kCommitted && decision->committed_at == body.acknowledged->committed_at;
      break;
    case TransactionState::kRefused:
      holds = kind == DecisionKind::kRefused && decision->refusal == body.acknowledged->refusal;
      if (!body.acknowledged->recorded) holds = kind != DecisionKind::kCommitted;
      break;
    case TransactionState::kConflict:
      holds = kind != DecisionKind::kCommitted && kind != DecisionKind::kRefused;
      break;
    case TransactionState::kInDoubt:
    case TransactionState::kContended:
    case TransactionState::kUnavailable:
    case TransactionState::kOverloaded:
    case TransactionState::kInvalid:
    case TransactionState::kCancelled:
      break;
  }
  if (!holds) {
    const Transfer& first = body.body.transfers.front();
    fail_(absl::StrCat("transaction ", id.id, " (", body.body.transfers.size(),
                       " transfers, the first of kind ", static_cast<int>(first.kind),
                       ") was acknowledged as ", ToAbsl(StateName(body.acknowledged->state)), " ",
                       ToAbsl(OutcomeCode(body.acknowledged->refusal)), ", but the record says ",
                       kind.has_value() ? static_cast<int>(*kind) : 0, ": ", PostRequest(body.body).body));
  }
}

void History::CheckFinal(uint32_t machine, const JournalFold& fold) {
  std::map<std::string, Sums> expected;
  for (const Id& id : ids_) {
    int effects = 0;
    std::optional<DecisionKind> outcome;
    for (const Body& body : id.bodies) {
      std::optional<Decision> decision = DecisionOf(machine, id, body, fold);
      CheckOutcome(id, body, decision);
      if (decision.has_value() &&
          (decision->kind == DecisionKind::kCommitted || decision->kind == DecisionKind::kRefused))
        outcome = decision->kind;
      const bool early =
          body.acknowledged.has_value() && body.acknowledged->refusal == Outcome::kDatedBeforePayment;
      if (early && !IsDatedBeforeItsPayment(body.body.transfers.front(), fold))
        fail_(absl::StrCat("refund ", id.id, " is not dated before its payment, as it was told"));
      if (!decision.has_value() || decision->kind != DecisionKind::kCommitted) continue;
      ++effects;
      if (body.body.transfers.front().kind == TransferKind::kPlan) {
        const auto plan = fold.plans().all().find(id.id);
        if (plan == fold.plans().all().end() || plan->second.ended_by.value_or(Carried{}).moved.posted == 0)
          continue;
      }
      for (const std::string& account : AccountsOf(body.body)) {
        const Sums effect = EffectOn(account, body.body, decision->amount);
        expected[account].debits += effect.debits;
        expected[account].credits += effect.credits;
      }
    }
    if (effects > 1) fail_(absl::StrCat("two bodies of transaction ", id.id, " committed"));
    CheckCancellation(id, outcome);
  }
  for (const auto& [name, facts] : accounts_) {
    ShardId shard = ShardOfAccount(cluster_.ledger(), name, cluster_.shards());
    const Account* account = BooksOf(machine, shard).FindAccount({cluster_.ledger(), name});
    if (account == nullptr) {
      fail_(absl::StrCat("account ", name, " is missing on dc", machine));
      continue;
    }
    const Sums& sums = expected[name];
    const Totals& totals = account->totals;
    if (totals.debits_posted != sums.debits || totals.credits_posted != sums.credits) {
      fail_(absl::StrCat("account ", name, " on dc", machine, " holds ",
                         Shown({totals.debits_posted, totals.credits_posted}),
                         ", but what committed sums up to ", Shown(sums)));
    }
    if (AnythingInDoubt(*account)) {
      const std::vector<InDoubt> doubts = BooksOf(machine, shard).InDoubtOn({cluster_.ledger(), name});
      fail_(absl::StrCat("account ", name, " on dc", machine, " has reservations when all is settled, of ",
                         doubts.empty() ? "nothing in doubt" : doubts.front().vote.of.key.id));
    }
  }
  CheckClearing(machine);
}

void History::CheckClearing(uint32_t machine) {
  // transactions.md rule 16: with nothing in flight the two sides of each pair agree.
  std::map<std::pair<uint32_t, uint32_t>, Totals> sides;
  for (uint32_t s = 0; s < cluster_.shards(); ++s) {
    for (const ClearingTotals& row : BooksOf(machine, ShardId{s}).Clearing()) {
      sides[{s, row.counterpart.value}] = row.totals;  // one asset is in use
    }
  }
  for (const auto& [pair, totals] : sides) {
    const Totals& other = sides[{pair.second, pair.first}];
    const bool posted =
        totals.credits_posted == other.debits_posted && totals.debits_posted == other.credits_posted;
    const bool pending =
        totals.credits_pending == other.debits_pending && totals.debits_pending == other.credits_pending;
    if (!posted || !pending) {
      fail_(absl::StrCat("clearing of shards ", pair.first, " and ", pair.second, " does not pair off on dc",
                         machine));
    }
  }
}

}  // namespace paxledger::sim
