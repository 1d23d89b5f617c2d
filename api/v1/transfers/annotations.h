#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"
#include "txn/shard/annotation_record.h"

/// `with_annotations`, on reads and lists of transfers and transactions.
namespace paxledger {

/// The annotations that a response shows.
struct ShownAnnotations {
  std::string ledger;
  std::map<std::string, AnnotationRecord> by_id;

  /// Adds those of `read`, if it has an entry, to the JSON object at the end of `object`.
  void AddTo(std::string* object, const TransferRead& read) const;
};

/// Reads the annotations of those of `reads` that are booked and belong to the call's ledger.
Task<absl::StatusOr<ShownAnnotations>> ReadShownAnnotations(ApiContext& context, const Call& call,
                                                            std::vector<const TransferRead*> reads);

/// Adds the annotations of `read` to the JSON object in `body`, if the call asks for them. Returns the problem if that fails.
/// Without the parameter it does not wait.
Task<std::optional<HttpResponse>> AddRequestedAnnotations(ApiContext& context, const Call& call,
                                                          const TransferRead& read, std::string* body);

}  // namespace paxledger
