#include "txn/orders/originals.h"

#include <optional>
#include <set>
#include <string>

#include "base/text/fields.h"
#include "ledger/payments/standby_legs.h"

namespace paxledger {
namespace {

// Each request names an earlier transfer, but a declined one can name any, so a chain of declines has no natural bound.
constexpr int kChainMax = 8;

const Transfer* FindTransfer(const Transaction& transaction, const std::string& id) {
  const size_t tilde = id.find('~');
  const std::optional<uint64_t> number = tilde == std::string::npos ? 0 : ParseUint64(id.substr(tilde + 1));
  return number.has_value() && *number < transaction.transfers.size() ? &transaction.transfers[*number]
                                                                      : nullptr;
}

}  // namespace

void Originals::Collect(const Transaction& transaction, std::vector<Original>& originals,
                        std::vector<Wanted>* wanted) {
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    const std::string_view followed = FollowedId(transaction.transfers[i]);
    if (followed.empty()) continue;
    originals.resize(transaction.transfers.size());
    wanted->push_back({{transaction.ledger, std::string(followed)}, &originals[i]});
  }
}

void Originals::Collect(TransferRead& read, std::vector<Wanted>* wanted) {
  Collect(read.transaction, read.originals, wanted);
}

void Originals::Collect(FollowUpResult& result, std::vector<Wanted>* wanted) {
  Collect(result.transaction, result.originals, wanted);
}

void Originals::Collect(TransferPage& page, std::vector<Wanted>* wanted) {
  for (TransferRead* read : TransactionsOf(page.transfers)) Collect(*read, wanted);
}

void Originals::Collect(SearchPage& page, std::vector<Wanted>* wanted) {
  for (TransferRead* read : TransactionsOf(page.transfers)) Collect(*read, wanted);
}

void Originals::Collect(std::vector<TransferRead>& reads, std::vector<Wanted>* wanted) {
  for (TransferRead& read : reads) Collect(read, wanted);
}

void Originals::Collect(EventsPage& page, std::vector<Wanted>* wanted) {
  for (CommittedEvent& event : page.events) Collect(event.transaction, event.originals, wanted);
}

void Originals::Collect(StatementPage& page, std::vector<Wanted>* wanted) {
  for (StatementLine& line : page.lines) {
    if (!line.follows.empty())
      wanted->push_back({{line.ledger, line.follows}, &line.original.Edit(), &line.type});
  }
}

Task<absl::Status> Originals::Find(std::vector<Wanted> wanted, Deadline deadline) {
  for (int step = 0; step < kChainMax && !wanted.empty(); ++step) {
    std::vector<LedgerKey> keys;
    keys.reserve(wanted.size());
    for (const Wanted& one : wanted)
      keys.push_back({one.followed.ledger, std::string(TransactionPart(one.followed.id))});
    std::vector<Wanted> further;
    std::set<LedgerKey> seen;
    absl::Status failure;
    const auto visit = [&](size_t i, absl::StatusOr<TransferRead>& read) {
      if (!absl::IsNotFound(read.status())) failure.Update(read.status());
      if (!read.ok()) return;
      if (seen.insert(keys[i]).second) AddStandbyLegs(&*read);
      const Transfer* transfer = FindTransfer(read->transaction, wanted[i].followed.id);
      if (transfer == nullptr) return;
      if (wanted[i].type != nullptr) *wanted[i].type = TypeOfPostingAfter(*transfer);
      Original& original = *wanted[i].original;
      if (FollowedId(*transfer).empty()) {
        original = {transfer->id, transfer->reference, transfer->code, transfer->metadata,
                    original.latest_code};
      } else {
        if (original.latest_code.empty()) original.latest_code = transfer->code;
        further.push_back({{keys[i].ledger, std::string(FollowedId(*transfer))}, wanted[i].original});
      }
    };
    co_await reader_.ForEach(keys, deadline, visit);
    if (!failure.ok()) co_return failure;
    wanted = std::move(further);
  }
  co_return absl::OkStatus();
}

}  // namespace paxledger
