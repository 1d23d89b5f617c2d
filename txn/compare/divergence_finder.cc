#include "txn/compare/divergence_finder.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "base/text/decimal.h"
#include "txn/compare/digest_verdict.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/entry_row.h"
#include "txn/write/body_reader.h"

namespace paxledger {
namespace {

constexpr size_t kIndexesAsked = 64;
constexpr size_t kKeysNamedMax = 16;

std::string KeyText(std::string_view ledger, std::string_view id) {
  return std::string(ClientsName(ledger)).append("/").append(id);
}

bool IsNamed(const std::vector<DifferingKey>& keys, std::string_view key) {
  return std::any_of(keys.begin(), keys.end(), [&](const DifferingKey& one) { return one.key == key; });
}

void AddKey(std::string key, std::vector<DifferingKey>* keys) {
  if (!IsNamed(*keys, key) && keys->size() < kKeysNamedMax) keys->push_back({std::move(key), {}, {}});
}

/// Accounts of the shard, or transactions where the command names none.
struct TouchedKeys {
  ShardId shard;
  uint32_t shards;
  std::vector<DifferingKey>* keys;

  void operator()(const ExecuteCommand& c) const { AddAccounts(c.body); }
  void operator()(const PrepareCommand& c) const { AddAccounts(c.body); }
  void operator()(const ResolveCommand& c) const { AddKey(KeyText(c.of.key.ledger, c.of.key.id), keys); }
  void operator()(const FinishCommand& c) const { AddKey(KeyText(c.of.key.ledger, c.of.key.id), keys); }
  void operator()(const CloseCommand&) const {}
  void operator()(const SetRulesCommand& c) const { AddKey(KeyText(c.ledger, ""), keys); }
  void operator()(const OpenAccountCommand& c) const { AddKey(KeyText(c.key.ledger, c.key.id), keys); }
  void operator()(const ChangeAccountCommand& c) const { AddKey(KeyText(c.key.ledger, c.key.id), keys); }
  void operator()(const FenceCommand& c) const { AddKey(KeyText(c.account.ledger, c.account.id), keys); }

  void AddAccounts(const Transaction& body) const {
    for (const Transfer& transfer : body.transfers) {
      for (const LedgerKey& key : {DebitKey(body, transfer), CreditKey(body, transfer)}) {
        if (ShardOfAccount(key.ledger, key.id, shards) == shard) AddKey(KeyText(key.ledger, key.id), keys);
      }
    }
  }
};

std::vector<DifferingKey> TouchedBy(NodeContext& node, ShardId shard, LogIndex index) {
  std::vector<DifferingKey> keys;
  const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(node.replica().ReadEntry(shard, index));
  if (!entry.ok()) return keys;
  for (const Command& command : entry->envelope().commands) {
    if (command.machine != MachineId::kTxn) continue;
    absl::StatusOr<TxnCommand> decoded = DecodeTxnCommand(command.bytes);
    if (decoded.ok()) std::visit(TouchedKeys{shard, node.shards(), &keys}, *decoded);
  }
  return keys;
}

/// What a posting is of, the same on every replica that made it: command `command` of the entry at `body_at`, a transfer, a side.
struct PostingName {
  LogIndex body_at;
  uint32_t command;
  uint32_t transfer;
  Side side;
  friend auto operator<=>(const PostingName&, const PostingName&) = default;
};
using PostingsByName = std::map<PostingName, const Posting*>;

PostingsByName ByName(const EntryRow& row) {
  PostingsByName postings;
  for (const Posting& posting : row.postings) {
    const PostedTransaction& of = row.transactions[posting.transaction];
    postings.emplace(PostingName{of.body_at, of.command, posting.transfer, posting.side}, &posting);
  }
  return postings;
}

std::string TotalsText(const PostingsByName& postings, const PostingName& name) {
  auto posting = postings.find(name);
  if (posting == postings.end()) return "nothing posted";
  std::string text = "debits ";
  AppendAmount(&text, posting->second->debits_posted);
  text.append(", credits ");
  AppendAmount(&text, posting->second->credits_posted);
  return text;
}

/// Empty: the journal does not say.
std::string AccountOf(BodyReader& bodies, const PostingName& name) {
  absl::StatusOr<const TransactionView*> body = bodies.Read(name.body_at, name.command);
  if (!body.ok() || name.transfer >= (*body)->transfers.size()) return {};
  const TransferView& transfer = (*body)->transfers[name.transfer];
  if (name.side == Side::kDebit)
    return KeyText(DebitLedger(transfer, (*body)->ledger), transfer.debit_account);
  return KeyText(CreditLedger(transfer, (*body)->ledger), transfer.credit_account);
}

/// Both rows follow from the same journal, but one of the two may have posted what the other refused.
std::vector<DifferingKey> DifferingAccounts(NodeContext& node, ShardId shard, const EntryRow& here,
                                            const EntryRow& there) {
  const PostingsByName own = ByName(here);
  const PostingsByName others = ByName(there);
  PostingsByName all = own;
  all.insert(others.begin(), others.end());
  std::vector<DifferingKey> keys;
  BodyReader bodies(node, shard);
  for (const auto& [name, posting] : all) {
    if (keys.size() == kKeysNamedMax) break;
    std::string totals_here = TotalsText(own, name);
    std::string totals_there = TotalsText(others, name);
    if (totals_here == totals_there) continue;
    std::string key = AccountOf(bodies, name);
    if (key.empty() || IsNamed(keys, key)) continue;
    keys.push_back({std::move(key), std::move(totals_here), std::move(totals_there)});
  }
  return keys;
}

/// Narrows `within` by what the peer says of the indexes that were asked for. An index that one of the two has forgotten lies before
/// all that they remember.
void Narrow(const ShardMachine& machine, const std::vector<LogIndex>& asked, const DigestsAnswer& answer,
            DivergedWithin* within) {
  for (size_t i = 0; i < std::min(asked.size(), answer.said.size()); ++i) {
    std::optional<DigestsAtIndex> here = machine.DigestsAt(asked[i]);
    const std::optional<DigestsAtIndex>& there = answer.said[i].at;
    bool differs = here.has_value() && there.has_value() &&
                   (here->state != there->state || here->journal != there->journal);
    if (differs) {
      within->differs = asked[i];
      return;
    }
    within->agreed = asked[i];
  }
}

}  // namespace

Task<DivergencePlace> FindDivergence(NodeContext& node, DivergedWithin within, Deadline deadline) {
  const ShardId shard = within.shard;
  while (within.differs > Next(within.agreed)) {
    std::vector<LogIndex> asked = IndexesBetween(within.agreed, within.differs, kIndexesAsked);
    DigestsQuestion question;
    for (LogIndex index : asked) question.points.push_back({shard, index});
    absl::StatusOr<DigestsAnswer> answer =
        co_await node.remote().AskAt(within.peer, std::move(question), deadline);
    if (!answer.ok() || !node.replica().Serves(shard)) co_return DivergencePlace{within.differs, {}};
    Narrow(node.machine(shard), asked, *answer, &within);
  }
  DivergencePlace place{within.differs, {}};
  absl::StatusOr<PostedAnswer> answer =
      co_await node.remote().AskAt(within.peer, PostedQuestion{shard, place.first}, deadline);
  if (!node.replica().Serves(shard)) co_return place;
  absl::StatusOr<std::string> own = node.machine(shard).ReadEntryRow(place.first);
  if (answer.ok() && own.ok() && !own->empty()) {
    absl::StatusOr<EntryRow> here = DecodeEntryRow(place.first, *own);
    absl::StatusOr<EntryRow> there = DecodeEntryRow(place.first, answer->row);
    if (here.ok() && there.ok()) place.keys = DifferingAccounts(node, shard, *here, *there);
  }
  if (place.keys.empty()) place.keys = TouchedBy(node, shard, place.first);
  co_return place;
}

}  // namespace paxledger
