#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "base/text/fields.h"

/// What goes first under overload. API servers and clients must agree on it (docs/operating/overload.md).
namespace paxledger {

/// The most important first. The numbers stand in `Admission-Level`.
enum class WorkClass : uint8_t {
  kFollowUp = 0,  // it ends what was admitted before
  kPayment = 1,
  kRead = 2,
  kBulk = 3,
  kBackground = 4,
  kVital = 5,  // is never shed, and has no rank
};

inline constexpr int kLots = 128;  // of each class
inline constexpr int kRanks = 5 * kLots;
inline constexpr int kLastRank = kRanks - 1;
/// A longer body is not read before its request is judged, so no lot can be drawn from it.
inline constexpr size_t kDrawnBodyBytesMax = 64 << 10;

inline int FirstRankOf(WorkClass work) { return static_cast<int>(work) * kLots; }
/// `mark`: what is the same in each attempt of a request, so that a retry has no better chance, and no worse.
inline int RankOf(WorkClass work, std::string_view mark) {
  return FirstRankOf(work) + static_cast<int>(PlacementHash64(mark) % kLots);
}

struct AdmissionLevel {
  int rank = kLastRank;  // the last that is admitted
  int64_t ttl_s = 2;
  bool of_door = false;  // this API server alone is full
  friend bool operator==(const AdmissionLevel&, const AdmissionLevel&) = default;
};

/// "1.42;ttl=2"
inline std::string FormatAdmissionLevel(const AdmissionLevel& level) {
  return absl::StrCat(level.rank / kLots, ".", level.rank % kLots, ";ttl=", level.ttl_s,
                      level.of_door ? ";door" : "");
}

/// nullopt: it is none, or would hold for more than a minute.
inline std::optional<AdmissionLevel> ParseAdmissionLevel(std::string_view text) {
  constexpr std::string_view kTtl = ";ttl=";
  constexpr std::string_view kServerSuffix = ";door";
  const bool of_door = text.ends_with(kServerSuffix);
  if (of_door) text.remove_suffix(kServerSuffix.size());
  const size_t dot = text.find('.');
  const size_t ttl = text.find(kTtl);
  if (ttl == std::string_view::npos || dot > ttl) return std::nullopt;
  const uint64_t work = ParseUint64(text.substr(0, dot)).value_or(UINT64_MAX);
  const uint64_t lot = ParseUint64(text.substr(dot + 1, ttl - dot - 1)).value_or(UINT64_MAX);
  const uint64_t ttl_s = ParseUint64(text.substr(ttl + kTtl.size())).value_or(UINT64_MAX);
  if (work >= kRanks / kLots || lot >= kLots || ttl_s > 60) return std::nullopt;
  return AdmissionLevel{static_cast<int>(work * kLots + lot), static_cast<int64_t>(ttl_s), of_door};
}

}  // namespace paxledger
