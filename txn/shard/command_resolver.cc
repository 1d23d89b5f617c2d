#include "txn/shard/command_resolver.h"

#include "txn/shard/placement.h"

namespace paxledger {
namespace {

bool HasBody(const CommandView& command) {
  return command.kind == CommandKind::kExecute || command.kind == CommandKind::kPrepare;
}

size_t CountAccounts(std::span<const CommandView> commands) {
  size_t count = 0;
  for (const CommandView& command : commands) {
    if (!HasBody(command)) continue;
    for (const TransferView& transfer : command.body.transfers) count += 2 + transfer.conditions.size();
  }
  return count;
}

}  // namespace

std::string_view CommandResolver::KeyOf(std::string_view ledger, std::string_view id) {
  const size_t size = ledger.size() + 1 + id.size();
  ByteCursor out(keys_.Room(size));
  out.Raw(ledger);
  out.U8(0);
  out.Raw(id);
  return keys_.Commit(size);
}

void CommandResolver::AddAccount(std::string_view ledger, std::string_view id) {
  ResolvedAccount& account = accounts_.emplace_back();
  account.shard = ShardOfAccount(ledger, id, state_.shards);
  account.key.bytes = KeyOf(ledger, id);
  if (account.shard != state_.shard) return;
  account.key = account.key.bytes;
  state_.accounts.Prefetch(account.key.hash);
}

void CommandResolver::AddCommand(const CommandView& command) {
  ResolvedCommand& resolved = commands_.emplace_back(ResolvedCommand{command, {}, false, {}});
  if (command.kind == CommandKind::kClose) return;
  resolved.key = KeyOf(command.ledger, command.id);
  if (command.kind > CommandKind::kFinish) {
    resolved.is_home = ShardOfAccount(command.ledger, command.id, state_.shards) == state_.shard;
    return;
  }
  resolved.is_home = ShardOfTransaction(command.ledger, command.id, state_.shards) == state_.shard;
  state_.ids.Prefetch(resolved.key);
  if (!HasBody(command)) {
    if (const TryTable::OfId* tries = state_.tries.Find(resolved.key.bytes))
      PrefetchObject(finished_.emplace_back(tries->front()));
    return;
  }
  const size_t first = accounts_.size();
  for (const TransferView& transfer : command.body.transfers) {
    for (const ConditionView& condition : transfer.conditions) AddAccount(command.ledger, condition.account);
    AddAccount(DebitLedger(transfer, command.ledger), transfer.debit_account);
    AddAccount(CreditLedger(transfer, command.ledger), transfer.credit_account);
  }
  resolved.accounts = std::span(accounts_).subspan(first);
}

// Each loop reads only what the one before has prefetched.
std::span<const ResolvedCommand> CommandResolver::Resolve(std::span<const CommandView> commands) {
  keys_.Clear();
  commands_.clear();
  finished_.clear();
  accounts_.clear();
  accounts_.reserve(CountAccounts(commands));  // the commands point into it
  for (const CommandView& command : commands) AddCommand(command);
  for (ResolvedAccount& account : accounts_) {
    if (account.shard == state_.shard) account.guess = state_.accounts.Guess(account.key.hash);
  }
  for (const OpenTry* finished : finished_) {
    for (const ReservedLeg& leg : finished->legs) PrefetchObject(leg.account);
  }
  for (const ResolvedAccount& account : accounts_) {
    if (account.guess != nullptr) __builtin_prefetch(account.guess->key.data());
  }
  return commands_;
}

}  // namespace paxledger
