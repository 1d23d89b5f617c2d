#include "txn/shard/tables/closed_period.h"

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "ledger/encoding.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr size_t kLedgerDigits = 40;

}  // namespace

std::string PeriodsPrefix(std::string_view ledger) {
  return Sha256(ledger).hex().substr(0, kLedgerDigits) + ":";
}

std::string PeriodId(std::string_view ledger, Date through) {
  return absl::StrCat(PeriodsPrefix(ledger), absl::Hex(kDateMax.value - through.value, absl::kZeroPad8));
}

AccountSpec EntryOf(const ClosedPeriod& period) {
  AccountSpec entry;
  entry.asset = "LEDGER/0";
  ByteWriter out(&entry.metadata);
  out.U8(kVersion);
  out.Bytes(period.ledger);
  WriteDate(out, period.from);
  WriteDate(out, period.through);
  out.I64(period.ends_at.value);
  out.I64(period.cut.value);
  out.Raw(period.report.view());
  return entry;
}

std::optional<ClosedPeriod> PeriodIn(std::string_view metadata) {
  ByteReader in(metadata);
  if (in.U8() != kVersion) in.Fail();
  ClosedPeriod period;
  period.ledger = ReadLedger(in);
  period.from = ReadDate(in);
  period.through = ReadDate(in);
  period.ends_at = LogTime{in.I64()};
  period.cut = LogTime{in.I64()};
  period.report = Digest::FromRaw(in.Raw(sizeof(Digest)));
  if (!in.AtEnd()) return std::nullopt;
  return period;
}

}  // namespace paxledger
