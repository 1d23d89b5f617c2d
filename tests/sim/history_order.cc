// Turns what clients were told into the input of the serializability checker.
#include <algorithm>

#include "absl/strings/str_cat.h"
#include "tests/sim/history.h"

namespace paxledger::sim {

const History::Body* History::Find(const Transaction& recorded) const {
  auto at = by_name_.find(recorded.id);
  if (at == by_name_.end()) return nullptr;
  const Digest digest = TransactionDigest(recorded);
  for (const Body& body : ids_[at->second].bodies) {
    if (body.digest == digest || IsMadeOf(recorded, body.body)) return &body;
  }
  return nullptr;
}

int64_t History::PlannedAt(const Transaction& payment) {
  auto plan = by_name_.find(payment.transfers.front().extras->plan);
  if (plan != by_name_.end()) return ids_[plan->second].bodies.front().sent_us;
  fail_(absl::StrCat("transaction ", payment.id, " has an effect and nobody planned it"));
  return 0;
}

SerialVerdict History::CheckOrder(const JournalFold& fold) {
  SerialHistory serial;
  AddCommitted(fold, &serial);
  AddDeclines(fold, &serial);
  AddChanges(fold, &serial);
  for (auto& [account, effects] : serial.effects)
    std::ranges::sort(effects, {}, &SerialHistory::Effect::done);
  for (const auto& [account, facts] : accounts_) {
    for (const PastRead& read : facts.reads) {
      const bool snapshot = read.mode == ReadMode::kSnapshot;
      serial.reads.push_back(
          {serial.operations.size(), account, read.sums.debits, read.sums.credits, snapshot});
      serial.operations.push_back({absl::StrCat(snapshot ? "a snapshot of " : "a read of ", account, " (",
                                                read.began_us, "..", read.ended_us, " us)"),
                                   read.began_us, read.ended_us});
    }
  }
  AddCuts(fold, &serial);
  return CheckSerializable(serial);
}

void History::AddCommitted(const JournalFold& fold, SerialHistory* serial) {
  std::map<JournalFold::BodyNo, size_t> operations;
  for (const auto& [number, transaction] : fold.committed()) {
    SerialHistory::Operation operation{transaction.id, 0, std::nullopt, transaction.at.value};
    if (transaction.id.starts_with("plan:")) {
      operation.invoked_us = PlannedAt(fold.BodyOf(number));
    } else if (!transaction.id.starts_with('!')) {  // else a hold expired
      const Body* body = Find(fold.BodyOf(number));
      if (body == nullptr) {
        fail_(absl::StrCat("transaction ", transaction.id, " has an effect and nobody asked for it"));
        continue;
      }
      if (body->requests > 0 && body->told_nothing == body->requests) {
        fail_(absl::StrCat("transaction ", transaction.id,
                           " has an effect, though all who asked for it were told that nothing happened"));
      }
      operation.invoked_us = body->sent_us;
      operation.responded_us = body->seen_committed_us;
      if (body->acknowledged.has_value()) {
        operation.responded_us =
            std::min(body->acknowledged->at_us, operation.responded_us.value_or(INT64_MAX));
        if (body->acknowledged->state != TransactionState::kCommitted) {
          fail_(absl::StrCat("transaction ", transaction.id, " was acknowledged as ",
                             ToAbsl(StateName(body->acknowledged->state)), " and has an effect"));
        }
      }
    }
    operations[number] = serial->operations.size();
    serial->operations.push_back(std::move(operation));
  }
  for (const auto& [account, effects] : fold.effects()) {
    std::vector<SerialHistory::Effect>& to = serial->effects[account];
    for (const JournalFold::Effect& effect : effects) {
      auto operation = operations.find(effect.of);
      if (operation == operations.end()) continue;
      to.push_back({operation->second, effect.voted, effect.done, effect.sums.debits, effect.sums.credits});
    }
  }
}

// A decline tells its client what the account held at the vote, as a read would.
void History::AddDeclines(const JournalFold& fold, SerialHistory* serial) const {
  for (const JournalFold::Refusal& refusal : fold.Refusals()) {
    const Body* body = Find(*refusal.body);
    if (refusal.account.empty() || body == nullptr) continue;
    serial->effects[refusal.account].push_back(
        {serial->operations.size(), refusal.voted, refusal.voted, 0, 0});
    std::optional<int64_t> told_us;
    if (body->acknowledged.has_value()) told_us = body->acknowledged->at_us;
    serial->operations.push_back({absl::StrCat("the decline of ", body->body.id), body->sent_us, told_us});
  }
}

void History::AddCuts(const JournalFold& fold, SerialHistory* serial) const {
  if (cuts_.empty()) return;
  std::map<LogTime, Amount> posted{{LogTime{}, 0}};  // up to each commit time
  for (const auto& [account, effects] : fold.effects()) {
    for (const JournalFold::Effect& effect : effects)
      posted[fold.committed().at(effect.of).at] += effect.sums.debits;
  }
  Amount total = 0;
  for (auto& [at, amount] : posted) amount = total += amount;
  for (const PastCut& cut : cuts_) {
    const std::string name = absl::StrCat("a trial balance (", cut.began_us, "..", cut.ended_us, " us)");
    const Amount due = std::prev(posted.upper_bound(cut.at))->second;
    if (cut.sums.debits != due || cut.sums.credits != due)
      fail_(
          absl::StrCat(name, " shows ", Shown(cut.sums), "; committed by its time were ", Shown({due, due})));
    serial->cuts.push_back({serial->operations.size(), cut.at.value});
    serial->operations.push_back({name, cut.began_us, cut.ended_us});
  }
}

// Whoever asks for something after an account is known to have new settings meets them (transactions.md rule 14).
void History::AddChanges(const JournalFold& fold, SerialHistory* serial) const {
  for (const auto& [account, facts] : accounts_) {
    const SettingsFold* settings = fold.SettingsOfAccount(account);
    if (facts.changes.empty() || settings == nullptr) continue;
    std::vector<SerialHistory::Effect>& effects = serial->effects[account];
    for (const SettingsFold::Era& era : settings->eras()) {
      auto told = facts.changes.find(era.version);
      if (told == facts.changes.end() || !era.certain || era.version == 1) continue;
      effects.push_back({serial->operations.size(), era.from, era.from, 0, 0});
      serial->operations.push_back(
          {absl::StrCat("version ", era.version, " of account ", account), 0, told->second});
    }
  }
}

}  // namespace paxledger::sim
