#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/fold/journal_format.h"

namespace paxledger::audit {

// How the auditor asks a replica about its indexes.
// Format: docs/internals/formats.md#index-probes

enum class AuditedIndex : char { kDays = 1, kSearch = 2, kTransfers = 4 };
enum class SearchCollection : char { kTransfers = 0, kDeclined = 1, kScheduled = 2, kAccounts = 3 };

struct ListedLedger {
  Rules rules;
  bool has_days = false;
  bool has_search = false;
  uint64_t declined = 0;  // documents of declined transfers
};

/// The indexes that one replica has.
struct IndexList {
  PageHead head;
  bool is_current = false;     // the replica has posted all that was acknowledged before the request
  bool has_transfers = false;  // its transfer index is complete
  bool has_more = false;
  std::map<std::string, bool> reachable;  // by the data centres of the shard's members
  std::map<std::string, ListedLedger, std::less<>> ledgers;
};

/// A range of an index.
struct Probe {
  std::string begin;  // an account, a collection, or the first word
  std::string end{};
  uint64_t from = 0;  // days or documents
  uint64_t to = 0;
};

struct ProbeRequest {
  AuditedIndex index = AuditedIndex::kDays;
  std::string ledger;
  LogIndex as_of;
  int64_t since_us = 0;  // only rows that were committed after this...
  int64_t cut_us = 0;    // ...and up to this
  std::string resume{};  // within the first probe
  std::vector<Probe> probes{};
};

struct PostedPair {
  Amount debits = 0;
  Amount credits = 0;
  friend bool operator==(const PostedPair&, const PostedPair&) = default;
};

struct ProbeResult {
  uint64_t rows = 0;
  uint64_t checksum = 0;
  PostedPair opening{};  // of the last day of the range
  PostedPair closing{};
  friend bool operator==(const ProbeResult&, const ProbeResult&) = default;
};

/// The results of the first probes of a request.
struct ProbePage {
  PageHead head;
  Rules rules;
  std::string resume;  // if not empty, the last result is only a part
  std::vector<ProbeResult> results;
};

std::string EncodeProbeRequest(const ProbeRequest& request);
/// Errors: kDataLoss  not a page of a known version
absl::StatusOr<IndexList> ReadIndexList(std::string_view bytes);
absl::StatusOr<ProbePage> ReadProbePage(AuditedIndex index, std::string_view bytes);

/// The sentence that ends a finding about an index of the replica with this head.
std::string RebuildAdvice(std::string_view index, std::string_view ledger, const PageHead& head);

}  // namespace paxledger::audit
