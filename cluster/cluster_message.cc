#include "cluster/cluster_message.h"

#include <utility>

#include "absl/status/status.h"
#include "base/bytes.h"
#include "base/limits.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
// Of a directory, which grows by one with each change: after a larger one no true one would ever be heard again.
constexpr uint64_t kVersionMax = uint64_t{1} << 48;
enum class Kind : uint8_t {
  kHave = 1,
  kAsk = 2,
  kNews = 3,
  kPropose = 4,
  kDone = 5,
  kHost = 6,
  kAskCounts = 7,
  kCounts = 8,
  kAskLoad = 9,
  kLoad = 10
};

struct Writer {
  ByteWriter& out;
  void Begin(Kind kind) const { out.U8(static_cast<uint8_t>(kind)); }
  void operator()(const HaveDirectory& have) const {
    Begin(Kind::kHave);
    out.Varint(have.version);
  }
  void operator()(const AskDirectory&) const { Begin(Kind::kAsk); }
  void operator()(const DirectoryNews& news) const {
    Begin(Kind::kNews);
    out.Bytes(EncodeDirectory(news.directory));
  }
  void operator()(const ProposeCommand& propose) const {
    Begin(Kind::kPropose);
    out.U64(propose.ticket);
    out.Bytes(EncodeDirectoryCommand(propose.command));
  }
  void operator()(const CommandDone& done) const {
    Begin(Kind::kDone);
    out.U64(done.ticket);
    out.U8(done.result.has_value() ? static_cast<uint8_t>(done.result->outcome) : 0);
    if (!done.result.has_value()) return;
    out.U16(done.result->number.value);
    out.Varint(done.result->version);
    out.Bytes(EncodeDirectory(done.directory));
  }
  void operator()(const HostShard& host) const {
    Begin(Kind::kHost);
    out.U32(host.shard.value);
    out.Varint(host.version);
  }
  void operator()(const AskCounts& ask, Kind kind = Kind::kAskCounts) const {
    Begin(kind);
    out.Varint(ask.version);
    out.U8(ask.step);
  }
  void operator()(const ToldCounts& told) const {
    (*this)(told.of, Kind::kCounts);
    out.U64(told.counts.process);
    out.Varint(told.counts.divergences);
    out.U8(told.counts.disturbed ? 1 : 0);
    for (const PaymentCounts::Sum& sum : told.counts.by_percent) {
      out.Varint(sum.payments);
      out.Varint(sum.took_us);
    }
    out.Varint(told.counts.unlucky.size());
    for (uint64_t lot : told.counts.unlucky) out.U64(lot);
  }
  void operator()(const AskLoad& ask) const {
    Begin(Kind::kAskLoad);
    out.Varint(ask.ticket);
  }
  void operator()(const ToldLoad& told) const {
    Begin(Kind::kLoad);
    out.Varint(told.ticket);
    out.U8(told.has_disk_space ? 1 : 0);
    out.Varint(told.samples.size());
    for (const LoadSample& sample : told.samples) {
      out.Varint(sample.shard.value);
      out.Varint(sample.minute);
      out.Varint(sample.commands);
    }
  }
};

Directory ReadDirectory(ByteReader& in) {
  absl::StatusOr<Directory> directory = DecodeDirectory(in.Bytes());
  if (directory.ok() && directory->version <= kVersionMax) return *std::move(directory);
  in.Fail();
  return {};
}

ProposeCommand ReadPropose(ByteReader& in) {
  ProposeCommand propose{.ticket = in.U64(), .command = {}};
  absl::StatusOr<DirectoryCommand> command = DecodeDirectoryCommand(in.Bytes());
  if (command.ok()) {
    propose.command = *std::move(command);
  } else {
    in.Fail();
  }
  return propose;
}

CommandDone ReadDone(ByteReader& in) {
  CommandDone done{.ticket = in.U64(), .result = {}, .directory = {}};
  uint8_t outcome = in.U8();
  if (outcome == 0) return done;
  if (outcome > static_cast<uint8_t>(kLastDirectoryOutcome)) in.Fail();
  DirectoryResult& result = done.result.emplace();
  result.outcome = static_cast<DirectoryOutcome>(outcome);
  result.number = ReplicaId{in.U16()};
  result.version = in.Varint();
  done.directory = ReadDirectory(in);
  return done;
}

PaymentCounts ReadCounts(ByteReader& in) {
  PaymentCounts counts{.process = in.U64(), .divergences = in.Varint()};
  const uint8_t disturbed = in.U8();
  counts.disturbed = disturbed == 1;
  for (PaymentCounts::Sum& sum : counts.by_percent) sum = {in.Varint(), in.Varint()};
  const uint64_t unlucky = in.Varint();
  if (disturbed > 1 || unlucky > PaymentCounts::kUnluckyMax) in.Fail();
  for (uint64_t i = 0; i < unlucky && in.ok(); ++i) counts.unlucky.push_back(in.U64());
  return counts;
}

ToldLoad ReadToldLoad(ByteReader& in) {
  constexpr uint64_t kCommandsMax = uint64_t{1} << 40;  // so that sums of samples cannot overflow
  ToldLoad told{.ticket = in.Varint()};
  const uint8_t has_disk_space = in.U8();
  told.has_disk_space = has_disk_space == 1;
  const uint64_t samples = in.Varint();
  if (has_disk_space > 1 || samples > limits::kShardsMax * kLoadMinutes) in.Fail();
  for (uint64_t i = 0; i < samples && in.ok(); ++i) {
    const uint64_t shard = in.Varint();
    told.samples.push_back({ShardId{static_cast<uint32_t>(shard)}, in.Varint(), in.Varint()});
    if (shard >= limits::kShardsMax || told.samples.back().commands > kCommandsMax) in.Fail();
  }
  return told;
}

}  // namespace

std::string EncodeClusterMessage(const ClusterMessage& message) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  std::visit(Writer{out}, message);
  return bytes;
}

absl::StatusOr<ClusterMessage> DecodeClusterMessage(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kVersion) return absl::InvalidArgumentError("not a cluster message of a known version");
  uint8_t kind = in.U8();
  if (kind < 1 || kind > 10) return absl::InvalidArgumentError("not a cluster message of a known kind");
  ClusterMessage message;
  switch (static_cast<Kind>(kind)) {
    case Kind::kHave:
      message = HaveDirectory{in.Varint()};
      break;
    case Kind::kAsk:
      message = AskDirectory{};
      break;
    case Kind::kNews:
      message = DirectoryNews{ReadDirectory(in)};
      break;
    case Kind::kPropose:
      message = ReadPropose(in);
      break;
    case Kind::kDone:
      message = ReadDone(in);
      break;
    case Kind::kAskCounts:
      message = AskCounts{in.Varint(), in.U8()};
      break;
    case Kind::kCounts:
      message = ToldCounts{{in.Varint(), in.U8()}, ReadCounts(in)};
      break;
    case Kind::kAskLoad:
      message = AskLoad{in.Varint()};
      break;
    case Kind::kLoad:
      message = ReadToldLoad(in);
      break;
    case Kind::kHost: {
      ShardId shard{in.U32()};
      if (shard.value >= limits::kShardsMax) in.Fail();
      message = HostShard{shard, in.Varint()};
      break;
    }
  }
  if (!in.AtEnd()) return absl::InvalidArgumentError("malformed cluster message");
  return message;
}

}  // namespace paxledger
