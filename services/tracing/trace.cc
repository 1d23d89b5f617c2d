#include "services/tracing/trace.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/text/fields.h"
#include "txn/context/write_requests.h"

namespace paxledger {
namespace {

std::string_view OutcomeName(const TransactionResult& result) {
  switch (result.state) {
    case TransactionState::kCommitted:
      return "committed";
    case TransactionState::kRefused:
      return "refused";
    case TransactionState::kConflict:
      return "conflict";
    case TransactionState::kInDoubt:
      return "in_doubt";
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
  return "";
}

}  // namespace

std::string SpanIdText(uint64_t span) {
  std::string text;
  AppendHex(&text, span, 16);
  return text;
}

std::string ShardsText(const std::vector<ShardId>& shards) {
  return absl::StrJoin(shards, ",",
                       [](std::string* out, ShardId shard) { absl::StrAppend(out, shard.value); });
}

uint64_t MixedId(uint64_t number) {
  return std::max<uint64_t>(PlacementHash64({reinterpret_cast<const char*>(&number), sizeof(number)}), 1);
}

std::string TraceParent::trace_id() const { return SpanIdText(trace_high) + SpanIdText(trace_low); }

std::string TraceParent::Text() const {
  std::string text;
  text.reserve(kBytes);
  text.append("00-");
  AppendHex(&text, trace_high, 16);
  AppendHex(&text, trace_low, 16);
  text.push_back('-');
  AppendHex(&text, span, 16);
  text.push_back('-');
  AppendHex(&text, flags, 2);
  return text;
}

std::optional<TraceParent> TraceParent::Parse(std::string_view text) {
  if (text.size() < kBytes || text[2] != '-' || text[35] != '-' || text[52] != '-') return std::nullopt;
  // A later version may say more, behind a dash.
  if (text.size() > kBytes && (text.starts_with("00") || text[kBytes] != '-')) return std::nullopt;
  const std::optional<uint64_t> version = ParseHex(text.substr(0, 2));
  const std::optional<uint64_t> high = ParseHex(text.substr(3, 16));
  const std::optional<uint64_t> low = ParseHex(text.substr(19, 16));
  const std::optional<uint64_t> parent = ParseHex(text.substr(36, 16));
  const std::optional<uint64_t> bits = ParseHex(text.substr(53, 2));
  if (!version.has_value() || !high.has_value() || !low.has_value() || !parent.has_value() ||
      !bits.has_value())
    return std::nullopt;
  if (*version == 0xFF || (*high == 0 && *low == 0) || *parent == 0) return std::nullopt;
  return TraceParent{*high, *low, *parent, static_cast<uint8_t>(*bits)};
}

std::string CleanTracestate(std::string_view header) {
  constexpr size_t kMembersMax = 32;
  constexpr size_t kBytesMax = 512;
  std::string kept;
  size_t members = 0;
  bool full = false;
  for (absl::string_view member : absl::StrSplit(ToAbsl(header), ',', absl::SkipWhitespace())) {
    member = absl::StripAsciiWhitespace(member);
    const size_t equals = member.find('=');
    const bool well_formed = equals != 0 && equals < member.size() - 1 && equals == member.rfind('=') &&
                             std::ranges::all_of(member, absl::ascii_isprint);
    if (!well_formed || ++members > kMembersMax) return "";
    full = full || kept.size() + (kept.empty() ? 0 : 1) + member.size() > kBytesMax;
    if (!full) absl::StrAppend(&kept, kept.empty() ? "" : ",", member);
  }
  return kept;
}

void NoteHandover(Trace* trace) {
  if (trace != nullptr && trace->exports) trace->handed_us = trace->clock->MonotonicMicros();
}

void NoteTries(Trace* trace, std::string_view transaction_id, const TransactionResult& result) {
  if (trace == nullptr) return;
  trace->in_doubt = result.state == TransactionState::kInDoubt;
  // Most requests are neither sampled nor in trouble, and nothing is copied for them.
  const bool decided =
      result.state == TransactionState::kCommitted || result.state == TransactionState::kRefused;
  const bool sampled = trace->exports && trace->own.sampled();
  if (decided && !sampled && trace->clock->MonotonicMicros() - trace->began_us < Trace::kSlowUs / 2) return;
  trace->transaction = transaction_id;
  trace->outcome = OutcomeName(result);
  trace->shards = result.shards;
  trace->times = result.times;
}

void NoteBatch(Trace* trace, const std::vector<TransactionResult>& results) {
  if (trace == nullptr) return;
  trace->items = results.size();
  trace->in_doubt = std::ranges::any_of(
      results, [](const TransactionResult& result) { return result.state == TransactionState::kInDoubt; });
}

}  // namespace paxledger
