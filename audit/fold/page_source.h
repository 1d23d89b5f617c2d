#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/fold/journal_format.h"
#include "base/strong_id.h"

namespace paxledger::audit {

/// A page that is wanted of a data centre.
struct PageWish {
  PagePart part = PagePart::kJournal;
  ShardId shard;
  LogIndex from;      // kJournal
  std::string after;  // kAccounts: the ledger key that the page follows; sums of classes: their ledger
  std::string data_centre{};  // whose replica must respond; empty: the source's own
  std::string probes{};       // kIndexProbes
};

/// Where the pages of docs/formats.md#audit-pages come from: the HTTPS door of a data centre, or a node itself.
class PageSource {
 public:
  virtual ~PageSource() = default;
  /// One page for each wish, in their order. May wait; tries again what may be tried again.
  /// Errors of a page: kUnimplemented  the source keeps no sums of classes, or is too old to show its indexes
  virtual std::vector<absl::StatusOr<std::string>> Read(const std::vector<PageWish>& wishes) = 0;
  /// Lets a moment pass, since what was answered is not what was asked for yet.
  virtual void Pause() = 0;
  /// Whether it is a running cluster. A backup has no indexes.
  virtual bool has_indexes() const { return false; }
};

}  // namespace paxledger::audit
