#include "txn/context/node_messages.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "absl/strings/ascii.h"
#include "base/bytes.h"
#include "base/limits.h"
#include "base/wire_message.h"
#include "ledger/account_pattern.h"
#include "ledger/encoding.h"
#include "ledger/formats/extras_encoding.h"
#include "ledger/formats/settlement_encoding.h"
#include "ledger/limits.h"
#include "replication/core/limits.h"
#include "txn/context/node.pb.h"
#include "txn/context/node_values.h"
#include "txn/context/watch_lists.h"
#include "txn/shard/command_view.h"
#include "txn/shard/limits.h"
#include "txn/shard/tables/follow_up_table.h"

namespace paxledger {
namespace {

namespace wire = txn_wire;
using namespace node_values;
using wire_message::FromWire;
using wire_message::ReadAll;
using wire_message::ToWire;

constexpr uint32_t kVersion = 1;
constexpr size_t kReasonBytesMax = 256;
constexpr size_t kTokenBytesMax = 8 << 10;
constexpr size_t kAssetsMax = 1 << 16;

bool IsPrintable(const std::string& text, size_t bytes_max) {
  return text.size() <= bytes_max &&
         std::all_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) > ' '; });
}
bool IsPartOfId(const std::string& text) { return IsPrintable(text, limits::kLongIdBytesMax); }
bool IsLedger(const std::string& text) { return !text.empty() && IsPrintable(text, limits::kLedgerBytesMax); }
bool IsPartOfLedger(const std::string& text) { return IsPrintable(text, limits::kLedgerBytesMax); }

/// Of a host's answer: it goes into a header of HTTP as it is.
bool IsToken(const std::string& text) {
  return text.size() <= kTokenBytesMax && std::all_of(text.begin(), text.end(), [](char c) {
           return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '-' || c == '_';
         });
}

bool IsPatternOrEmpty(const std::string& text) { return text.empty() || IsAccountPattern(text); }

bool IsPageSize(size_t items) { return items > 0 && items <= limits::kPageItemsMax; }

bool IsSearchHitId(const std::string& id) {
  return IsPrintable(id, limits::kTransactionIdBytesMax + 1 + limits::kLedgerBytesMax);
}

bool NamesBothLedgers(const FollowUp& hold) {
  return hold.debit_account.find('\0') != std::string::npos &&
         hold.credit_account.find('\0') != std::string::npos;
}

// A caller that asks for the next page must get further.
bool MakesProgress(const OutboxPage& page) {
  return page.from <= page.next && (!page.has_more || page.from < page.next);
}
bool MakesProgress(const HoldsPage& page) { return !page.has_more || !page.holds.empty(); }

template <class Message>
void WriteFailure(const absl::Status& status, Message* wire) {
  wire->set_failure(static_cast<uint32_t>(status.code()));
  wire->set_reason(std::string(ToStd(status.message()).substr(0, kReasonBytesMax)));
  wire->set_cause(static_cast<uint32_t>(CauseOf(status)));
}

template <class Message>
absl::Status ReadFailure(const Message& wire) {
  const bool known = wire.failure() <= static_cast<uint32_t>(absl::StatusCode::kUnauthenticated);
  const std::string_view reason = std::string_view(wire.reason()).substr(0, kReasonBytesMax);
  const bool is_of_older_node = wire.cause() == 0 && reason.starts_with(kArchiveUnavailableText);
  return WithCause(
      {known ? static_cast<absl::StatusCode>(wire.failure()) : absl::StatusCode::kUnknown, ToAbsl(reason)},
      is_of_older_node ? Cause::kArchiveUnavailable : static_cast<Cause>(wire.cause()));
}

// --- values: how each kind stands in a field, and whether what came is one ------------------------------------------

template <class Value>
struct Form {
  void (*write)(ByteWriter&, const Value&) = nullptr;
  Value (*read)(ByteReader&) = nullptr;
};
/// Of what stands in its canonical encoding.
template <class Value>
constexpr Form<Value> kForm;
template <>
constexpr Form<LedgerKey> kForm<LedgerKey> = {WriteKey, ReadKey};
template <>
constexpr Form<Try> kForm<Try> = {WriteTry, ReadTry};
template <>
constexpr Form<std::vector<Try>> kForm<std::vector<Try>> = {WriteTryList, ReadTryList};
template <>
constexpr Form<Blocker> kForm<Blocker> = {WriteBlocker, ReadBlocker};
template <>
constexpr Form<Decision> kForm<Decision> = {WriteDecision, ReadDecision};
template <>
constexpr Form<AccountSpec> kForm<AccountSpec> = {WriteAccountSpec, ReadAccountSpec};
template <>
constexpr Form<Account> kForm<Account> = {WriteAccount, ReadAccount};
template <>
constexpr Form<AccountSettings> kForm<AccountSettings> = {WriteSettings, ReadSettings};
template <>
constexpr Form<Transaction> kForm<Transaction> = {WriteTransaction, ReadBody};
template <>
constexpr Form<FollowUp> kForm<FollowUp> = {WriteFollowUp, ReadFollowUp};
template <>
constexpr Form<LineKey> kForm<LineKey> = {WriteLineKey, ReadLineKey};
template <>
constexpr Form<StatementLine> kForm<StatementLine> = {WriteLine, ReadLine};
template <>
constexpr Form<AssetBalances> kForm<AssetBalances> = {WriteAssetBalances, ReadAssetBalances};
template <>
constexpr Form<TreeRequest> kForm<TreeRequest> = {WriteTreeRequest, ReadTreeRequest};
template <>
constexpr Form<TreeRead> kForm<TreeRead> = {WriteTreeRead, ReadTreeRead};
template <>
constexpr Form<LedgerRules> kForm<LedgerRules> = {WriteLedgerRules, ReadLedgerRules};
template <>
constexpr Form<RefusalFigures> kForm<RefusalFigures> = {WriteRefusalFigures, ReadRefusalFigures};
template <>
constexpr Form<SpendingOrigin> kForm<SpendingOrigin> = {WriteSpendingOrigin, ReadSpendingOrigin};
template <>
constexpr Form<Notice> kForm<Notice> = {WriteNotice, ReadNotice};
template <>
constexpr Form<SettlementFigures> kForm<SettlementFigures> = {WriteSettlementFigures, ReadSettlementFigures};
template <>
constexpr Form<Chart> kForm<Chart> = {WriteChart, ReadChart};
template <>
constexpr Form<GroupTotals> kForm<GroupTotals> = {WriteGroupTotals, ReadGroupTotals};
template <>
constexpr Form<WideAmount> kForm<WideAmount> = {WriteWideAmount, ReadWideAmount};

constexpr NewLimit Last(const NewLimit*) { return NewLimit::kForced; }
constexpr Side Last(const Side*) { return Side::kCredit; }
constexpr Collection Last(const Collection*) { return Collection::kAccounts; }
constexpr VoteKind Last(const VoteKind*) { return VoteKind::kFinished; }
constexpr Freshness Last(const Freshness*) { return Freshness::kBarrier; }
constexpr ReadMode Last(const ReadMode*) { return ReadMode::kSnapshot; }
constexpr LineOrder Last(const LineOrder*) { return LineOrder::kNewestFirst; }
constexpr LookupKind Last(const LookupKind*) { return LookupKind::kOpenHoldsOfAccount; }
constexpr OpenStatus Last(const OpenStatus*) { return OpenStatus::kRequirementNotMet; }
constexpr ChangeStatus Last(const ChangeStatus*) { return ChangeStatus::kInDoubt; }
constexpr TransactionState Last(const TransactionState*) { return TransactionState::kCancelled; }
constexpr ToldVote::Why Last(const ToldVote::Why*) { return ToldVote::Why::kRefused; }
constexpr EventsRequest::Start Last(const EventsRequest::Start*) { return EventsRequest::Start::kPositions; }
constexpr OutboxQuestion::Step Last(const OutboxQuestion::Step*) { return OutboxQuestion::Step::kTake; }
constexpr OutboxQuestion::IfAhead Last(const OutboxQuestion::IfAhead*) {
  return OutboxQuestion::IfAhead::kSkip;
}
constexpr AuditPageRequest::Part Last(const AuditPageRequest::Part*) {
  return AuditPageRequest::Part::kRebuildIndex;
}
constexpr Grouping Last(const Grouping*) { return Grouping::kAccount; }
constexpr BalancesTime Last(const BalancesTime*) { return BalancesTime::kDay; }

template <class Value>
  requires(kForm<Value>.write != nullptr)
std::string ToWire(const Value& value) {
  return Encoded(kForm<Value>.write, value);
}
std::string ToWire(const Digest& digest) { return std::string(digest.view()); }
std::string ToWire(Amount amount) {
  std::string bytes;
  ByteWriter out(&bytes);
  if (amount != 0) WriteAmount(out, amount);
  return bytes;
}
template <class Value>
std::string ToWire(const std::optional<Value>& value) {
  return value.has_value() ? ToWire(*value) : std::string();
}
template <class Value>
std::string ToWire(const Boxed<Value>& value) {
  return value.any() ? ToWire(*value) : std::string();
}

template <class Value>
  requires(kForm<Value>.read != nullptr)
bool FromWire(const std::string& from, Value* to) {
  return Decoded(from, kForm<Value>.read, to);
}
template <class Enum>
  requires std::is_enum_v<Enum>
bool FromWire(uint32_t from, Enum* to) {
  *to = static_cast<Enum>(from);
  return from <= static_cast<uint32_t>(Last(to));
}
bool FromWire(int64_t from, LogTime* to) {
  to->value = from;
  return from >= 0 && from <= kLogTimeMaxUs;
}
bool FromWire(uint32_t from, Outcome* to) {
  if (from > UINT8_MAX) return false;
  std::optional<Outcome> known = OutcomeFromNumber(static_cast<uint8_t>(from));
  *to = known.value_or(Outcome::kCommitted);
  return known.has_value();
}
bool FromWire(const std::string& from, Digest* to) {
  if (from.size() != sizeof(Digest)) return false;
  *to = Digest::FromRaw(from);
  return true;
}
bool FromWire(const std::string& from, Amount* to) {
  return from.empty() || (Decoded(from, ReadAmount, to) && *to != 0);
}
template <class Value>
bool FromWire(const std::string& from, std::optional<Value>* to) {
  return from.empty() || FromWire(from, &to->emplace());
}
template <class Value>
bool FromWire(const std::string& from, Boxed<Value>* to) {
  return from.empty() || FromWire(from, &to->Edit());
}
bool FromWire(int32_t from, Date* to) {
  to->value = from;
  return *to >= kDateMin && *to <= kDateMax;
}
template <class Value>
bool FromWire(const std::string& from, Value* to, Value (*read)(ByteReader&)) {
  return Decoded(from, read, to);
}

// --- messages: each is described once, for both directions ----------------------------------------------------------

/// Writes `m` into `w`, or reads it from there: false where it breaks a bound.
template <bool kWrites>
struct Messages {
  template <class Message>
  using Wire = wire_message::Wire<kWrites, Message>;
  template <class Value>
  using Of = wire_message::Of<kWrites, Value>;

// Generated: Body, HasBody, and Both for each message of node.proto that is not marked `custom`.
#include "base/status/cause.h"
#include "txn/context/node.codec.inc"
#include "txn/shard/archive/history_block.h"

  static bool Both(Wire<wire::Vote>& w, Of<std::optional<Vote>>& m) {
    if constexpr (kWrites) {
      if (!m.has_value()) return true;
    } else {
      if (w.kind() == 0) return true;
      m.emplace();
    }
    Of<Vote>& vote = *m;
    return FIELD(kind, vote.kind) && FIELD(attempt, vote.of.attempt) && FIELD(at, vote.at) &&
           FIELD(refusal, vote.refusal) && FIELD(transfer, vote.transfer) && FIELD(amount, vote.amount) &&
           FIELD(made_by, vote.made_by) && FIELD(figures, vote.figures) && FIELD(expansion, vote.expansion) &&
           LIST(blockers, vote.blockers, limits::kBlockersNamedMax) &&
           (vote.kind == VoteKind::kFinished ? FIELD(finished, vote.finished) : w.finished().empty()) &&
           vote.of.attempt > 0 && vote.transfer <= limits::kDerivedTransfersMax;
  }

  static bool Both(Wire<wire::OpenResult>& w, Of<OpenAccountResult>& m) {
    if constexpr (kWrites) {
      WriteFailure(m.failure, &w);
    } else if (w.failure() != 0) {
      m.failure = ReadFailure(w);
    }
    if (!m.failure.ok()) return true;
    if (!FIELD(status, m.status)) return false;
    // The chart rejected the request, so there is no account.
    if (m.status == OpenStatus::kWithoutClass || m.status == OpenStatus::kRequirementNotMet)
      return FIELD(unmet_requirements, m.unmet_requirements);
    return FIELD(account, m.account);
  }

  static bool Both(Wire<wire::TransactionAnswer>& w, Of<TransferRead>& m) {
    Of<TransactionResult>& result = m.result;
    const bool no_body = kWrites ? m.transaction.transfers.empty() : w.body().empty();
    return (no_body || FIELD(body, m.transaction)) && FIELD(state, result.state) &&
           FIELD(refusal, result.refusal) && FIELD(transfer, result.transfer) &&
           FIELD(committed_at, result.committed_at) && LIST(shards, result.shards, limits::kShardsMax) &&
           FIELD(replayed, result.replayed) && FIELD(recovery_token, result.recovery_token) &&
           LIST(assets, result.assets, limits::kDerivedTransfersMax) && FIELD(moved, result.moved) &&
           FIELD(figures, result.figures) &&
           (result.assets.empty() || result.assets.size() == m.transaction.transfers.size()) &&
           std::all_of(result.assets.begin(), result.assets.end(), IsPartOfId) &&
           IsToken(result.recovery_token);
  }

  static bool Both(Wire<wire::StatementQuestion>& w, Of<StatementQuestion>& m) {
    Of<StatementRequest>& request = m.request;
    const bool read = FIELD(account, request.account) && FIELD(from, request.from) &&
                      FIELD(until, request.until) && FIELD(order, request.order) &&
                      FIELD(behind, request.after) && FIELD(with_metadata, request.with_metadata) &&
                      FIELD(limit, request.limit) && FIELD(mode, m.mode) && FIELD(after, m.after);
    if constexpr (kWrites) {  // without a beginning or an end they are beyond what a clock ever says
      w.set_from(std::min(request.from.value, kLogTimeMaxUs));
      w.set_until(std::min(request.until.value, kLogTimeMaxUs));
    }
    return read && IsPageSize(request.limit);
  }
  static bool Both(Wire<wire::StatementAnswer>& w, Of<StatementPage>& m) {
    return FIELD(spec, m.spec) && LIST(lines, m.lines, limits::kPageItemsMax) &&
           FIELD(has_more, m.has_more) && FIELD(closed_until, m.closed_until) &&
           FIELD(staleness_us, m.staleness_us) && (!m.has_more || !m.lines.empty()) && Ledgers(w, m.lines) &&
           Follows(w, m.lines) && Metadata(w, m.lines) && Names(w, m.lines) && Concerns(w, m.lines) &&
           SettlementIds(w, m.lines);
  }

  /// Beside the lines, since releases before level 7 take no more bytes in one.
  static bool Ledgers(Wire<wire::StatementAnswer>& w, Of<std::vector<StatementLine>>& lines) {
    if constexpr (kWrites) {
      for (const StatementLine& line : lines) w.add_ledgers(line.ledger);
      return true;
    } else {
      if (w.ledgers().empty()) return true;
      if (static_cast<size_t>(w.ledgers_size()) != lines.size()) return false;
      for (size_t i = 0; i < lines.size(); ++i) lines[i].ledger = w.ledgers(static_cast<int>(i));
      return std::ranges::all_of(w.ledgers(), IsPartOfLedger);
    }
  }

  static bool Metadata(Wire<wire::StatementAnswer>& w, Of<std::vector<StatementLine>>& lines) {
    if constexpr (kWrites) {
      if (std::ranges::all_of(lines, &std::string::empty, &StatementLine::metadata)) return true;
      for (const StatementLine& line : lines) w.add_metadata(line.metadata);
    } else {
      if (static_cast<size_t>(w.metadata_size()) > lines.size()) return false;
      for (int i = 0; i < w.metadata_size(); ++i) lines[static_cast<size_t>(i)].metadata = w.metadata(i);
    }
    return true;
  }

  static bool Names(Wire<wire::StatementAnswer>& w, Of<std::vector<StatementLine>>& lines) {
    if constexpr (kWrites) {
      if (std::ranges::all_of(lines, &std::string::empty, &StatementLine::name)) return true;
      for (const StatementLine& line : lines) w.add_names(line.name);
    } else {
      if (static_cast<size_t>(w.names_size()) > lines.size()) return false;
      for (int i = 0; i < w.names_size(); ++i) lines[static_cast<size_t>(i)].name = w.names(i);
    }
    return true;
  }

  static bool SettlementIds(Wire<wire::StatementAnswer>& w, Of<std::vector<StatementLine>>& lines) {
    if constexpr (kWrites) {
      const auto has_none = [](const StatementLine& line) {
        return line.settlement.empty() && line.of_settlement.empty();
      };
      if (std::ranges::all_of(lines, has_none)) return true;
      for (const StatementLine& line : lines) {
        w.add_settlements(line.settlement);
        w.add_of_settlements(line.of_settlement);
      }
    } else {
      if (static_cast<size_t>(w.settlements_size()) > lines.size() ||
          w.of_settlements_size() != w.settlements_size())
        return false;
      for (int i = 0; i < w.settlements_size(); ++i) {
        lines[static_cast<size_t>(i)].settlement = w.settlements(i);
        lines[static_cast<size_t>(i)].of_settlement = w.of_settlements(i);
      }
    }
    return true;
  }

  static bool Follows(Wire<wire::StatementAnswer>& w, Of<std::vector<StatementLine>>& lines) {
    if constexpr (kWrites) {
      for (const StatementLine& line : lines) w.add_follows(line.follows);
      return true;
    } else {
      if (w.follows().empty()) return true;
      if (static_cast<size_t>(w.follows_size()) != lines.size()) return false;
      for (size_t i = 0; i < lines.size(); ++i) lines[i].follows = w.follows(static_cast<int>(i));
      return std::ranges::all_of(w.follows(), IsSearchHitId);
    }
  }

  static bool Concerns(Wire<wire::StatementAnswer>& w, Of<std::vector<StatementLine>>& lines) {
    if constexpr (kWrites) {
      for (const StatementLine& line : lines) {
        std::string bytes;
        ByteWriter out(&bytes);
        if (line.concerns.has_value()) WriteDate(out, *line.concerns);
        w.add_concerns(bytes);
      }
    } else if (!w.concerns().empty()) {
      if (static_cast<size_t>(w.concerns_size()) != lines.size()) return false;
      for (size_t i = 0; i < lines.size(); ++i) {
        const std::string& bytes = w.concerns(static_cast<int>(i));
        if (!bytes.empty() && !Decoded(bytes, ReadDate, &lines[i].concerns.emplace())) return false;
      }
    }
    return true;
  }

  static bool Both(Wire<wire::OutboxEvent>& w, Of<CommittedEvent>& m) {
    return MESSAGE(at, m.at) && FIELD(committed_at, m.committed_at) && FIELD(notice, m.notice) &&
           FIELD(moved, m.moved) && FIELD(ordered_at, m.ordered_at) && FIELD(ledger, m.ledger) &&
           IsPartOfLedger(m.ledger) && (m.notice->type > EventType::kRefused || FIELD(body, m.transaction));
  }

  static bool Both(Wire<wire::LookupQuestion>& w, Of<LookupQuestion>& m) {
    Of<TransferIndex::Range>& range = m.range;
    return FIELD(shard, m.shard) && FIELD(ledger, range.ledger) && FIELD(kind, range.kind) &&
           FIELD(value, range.value) && FIELD(after, range.after, ReadPlace) && FIELD(limit, range.limit) &&
           !range.ledger.empty() && IsPartOfLedger(range.ledger) && range.kind >= LookupKind::kCode &&
           range.value.size() <= limits::kReferenceBytesMax &&
           // One more than a page, to see whether there is more.
           range.limit > 0 && range.limit <= limits::kPageItemsMax + 1;
  }
  static bool Both(Wire<wire::LookupAnswer>& w, Of<LookupAnswer>& m) {
    return LIST(places, m.places, limits::kPageItemsMax + 1, ReadPlace) &&
           FIELD(is_local_ledger, m.is_local_ledger);
  }

  static bool Both(Wire<wire::ShardDigests>& w, Of<ShardDigests>& m) {
    const bool known = FIELD(applied, m.applied) && FIELD(clock, m.clock) && FIELD(copied, m.copied);
    if constexpr (!kWrites) {
      if (w.index() != 0) m.at.emplace();
    }
    return known && (!m.at.has_value() || (FIELD(index, m.at->index) && FIELD(journal, m.at->journal) &&
                                           FIELD(state, m.at->state)));
  }

  static bool Both(Wire<wire::DayLinesQuestion>& w, Of<DayLinesRequest>& m) {
    if constexpr (!kWrites) {
      if (!w.line().empty()) m.after.emplace();
    }
    return FIELD(ledger, m.ledger) && FIELD(account, m.account) && FIELD(from, m.from) &&
           FIELD(through, m.through) && FIELD(cut, m.cut) && FIELD(limit, m.limit) &&
           (!m.after.has_value() ||
            (FIELD(line, m.after->key) && FIELD(date, m.after->date) && MESSAGE(totals, m.after->totals))) &&
           IsLedger(m.ledger) && IsPartOfId(m.account) && IsPageSize(m.limit);
  }

  static bool Both(Wire<wire::Question>& w, Of<Question>& m) {
    return FIELD(call, m.call) && FIELD(within_us, m.within_us) && FIELD(sent_us, m.sent_us) &&
           FIELD(read_shard, m.read_shard.value) && FIELD(read_index, m.read_index.value) && m.sent_us >= 0 &&
           Body(w, m.body) && m.within_us >= 0 && m.within_us <= limits::kRequestTimeoutMaxUs;
  }

  static bool Both(Wire<wire::Answer>& w, Of<NodeReply>& m) {
    FIELD(call, m.call);
    FIELD(barrier_index, m.barrier_index.value);
    if constexpr (kWrites) {
      if (m.body.ok()) return Body(w, *m.body);
      WriteFailure(m.body.status(), &w);
      return true;
    } else {
      if (w.failure() == 0) return Body(w, m.body.emplace());
      m.body = ReadFailure(w);
      return !HasBody(w);
    }
  }

  static bool Both(Wire<wire::Item>& w, Of<NodeMessage>& body) {
    int kinds = 0;
    KIND(watch, WatchTry)
    KIND(end_watch, EndWatch)
    KIND(told, ToldVote)
    KIND(question, Question)
    KIND(answer, NodeReply)
    KIND(watch_tries, WatchTries)
    KIND(told_votes, ToldVotes)
    return kWrites || kinds == 1;
  }
};

}  // namespace

const MethodPolicy& PolicyOf(const QuestionBody& question) {
  // The variant is generated in the order of these fields.
  static const std::vector<MethodPolicy> policies = [] {
    std::vector<MethodPolicy> all;
    const google::protobuf::Descriptor& kinds = *wire::Question::descriptor();
    for (int i = 0; i < kinds.field_count(); ++i) {
      if (const auto* kind = kinds.field(i)->message_type()) all.push_back(PolicyOf(*kind));
    }
    return all;
  }();
  return policies.at(question.index());
}

void AppendNodeMessage(const NodeMessage& message, std::string* frame) {
  // A frame grows by appending: Protobuf joins the fields of messages that stand one after the other.
  wire::NodeMessage one;
  if (frame->empty()) one.set_version(kVersion);
  Messages<true>::Both(*one.add_items(), message);
  one.AppendToString(frame);
}

absl::StatusOr<std::vector<NodeMessage>> DecodeNodeMessages(std::string_view frame, size_t* left_out,
                                                            std::vector<uint64_t>* calls_left_out) {
  wire::NodeMessage from;
  bool parsed = frame.size() <= limits::kFrameBytesMax &&
                from.ParseFromArray(frame.data(), static_cast<int>(frame.size()));
  if (!parsed || from.version() != kVersion)
    return absl::InvalidArgumentError("not a message between nodes of a known version");
  std::vector<NodeMessage> messages;
  messages.reserve(static_cast<size_t>(from.items_size()));
  for (const wire::Item& item : from.items()) {
    if (Messages<false>::Both(item, messages.emplace_back())) continue;
    if (left_out == nullptr) return absl::InvalidArgumentError("a message between nodes breaks its format");
    messages.pop_back();
    ++*left_out;
    if (calls_left_out != nullptr && item.has_question()) calls_left_out->push_back(item.question().call());
  }
  return messages;
}

}  // namespace paxledger
