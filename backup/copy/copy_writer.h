#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/copy/copied_transaction.h"
#include "backup/resend/resend_tally.h"

namespace paxledger::backup {

/// Where the personal data of the source is read.
struct PersonalSource {
  Client* client = nullptr;  // null: only the subjects are copied
  std::string ledger{};
};

/// Writes to the copy, in batches or with many requests at once. Nobody else writes there, so an id that exists was sent by an earlier run.
/// A request that the cluster declines is added to the tally. Errors: those of `AnswerStatus`. Borrows the clients and the tally.
class CopyWriter {
 public:
  CopyWriter(Client& client, std::string ledger, Calendar calendar, PersonalSource personal,
             ResendTally& tally)
      : client_(client),
        ledger_(std::move(ledger)),
        calendar_(std::move(calendar)),
        personal_(std::move(personal)),
        tally_(tally) {}

  // These two may only queue the request. `Flush` sends the rest.
  [[nodiscard]] absl::Status OpenAccount(const std::string& id, AccountSpec spec);
  /// It must not depend on another one in the queue. `what` names it in the tally.
  [[nodiscard]] absl::Status Queue(std::string what, ClientRequest request);
  [[nodiscard]] absl::Status Flush();

  /// `in_order`: results of `CopyRules`. Their accounts must be open.
  [[nodiscard]] absl::Status Book(const std::vector<RecordedTransaction>& in_order);
  /// Sends all, and returns their responses in the same order.
  std::vector<ClientAnswer> CallAll(std::vector<ClientRequest> requests);
  /// Adds the personal data of an account or transfer of the source to the body that has its `subject`, or removes a subject that was
  /// erased, and erases it in the copy too.
  [[nodiscard]] absl::Status AddPersonalData(const std::string& path, boost::json::object* body);

  /// The accounts and transfers that were copied without their personal data.
  uint64_t without_personal_data() const { return without_personal_data_; }
  /// The ids that have annotations in the source, and no transaction in the copy.
  uint64_t without_annotations() const { return without_annotations_; }

 private:
  struct Item {
    std::string what;
    ClientRequest request;
  };

  absl::StatusOr<ClientRequest> RequestWithPersonalData(const Transaction& transaction,
                                                        const std::vector<std::string>& original);
  absl::Status BookWave(const std::vector<const RecordedTransaction*>& wave);
  absl::Status ChooseRequests(const std::vector<const RecordedTransaction*>& wave, int days_late,
                              std::vector<Item>* items);
  /// Returns those that did not succeed in the batch.
  std::vector<Item> SendBatch(std::string_view list, std::vector<Item> items, uint64_t* done);
  absl::Status SendEach(std::vector<Item> items, uint64_t* done);

  Client& client_;
  const std::string ledger_;
  const Calendar calendar_;
  const PersonalSource personal_;
  ResendTally& tally_;
  std::vector<Item> accounts_;
  std::vector<Item> queue_;
  uint64_t without_personal_data_ = 0;
  uint64_t without_annotations_ = 0;
};

}  // namespace paxledger::backup
