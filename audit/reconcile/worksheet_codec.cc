// Format: docs/internals/formats.md#records
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "audit/reconcile/retention.h"
#include "audit/reconcile/worksheet.h"
#include "base/bytes.h"
#include "base/planted.h"

namespace paxledger::audit {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kVersionWithUploads = 2;

template <class Value>
auto ClaimsFieldsOf(Value& v) {
  using Type = std::remove_const_t<Value>;
  if constexpr (std::is_same_v<Type, files::AccountFingerprint>) {
    return std::tie(v.number, v.endings);
  } else if constexpr (std::is_same_v<Type, KnownAccount>) {
    return std::tie(v.label, v.fingerprint, v.is_keyed, v.chain, v.is_listed);
  } else if constexpr (std::is_same_v<Type, FileFault>) {
    return std::tie(v.check, v.message, v.other, v.is_only_strict);
  } else if constexpr (std::is_same_v<Type, files::CheckableClaims>) {
    return std::tie(v.account, v.rows, v.balance, v.has_earlier_balance, v.has_unusable_balance);
  } else if constexpr (std::is_same_v<Type, FileRecord>) {
    return std::tie(v.file, v.token, v.id, v.chain, v.has_period, v.statements, v.faults, v.checkable);
  } else if constexpr (std::is_same_v<Type, files::CheckResult>) {
    return std::tie(v.check, v.status, v.reason);
  } else if constexpr (std::is_same_v<Type, LastOptions>) {
    return std::tie(v.tolerance, v.days_apart, v.days_before, v.through, v.group_by, v.time_zone,
                    v.unseen_account, v.is_strict, v.lists_accounts, v.shows_proof);
  } else {
    return std::tie(v.files, v.accounts, v.chain_days, v.checks, v.first_due_day, v.last_due_day,
                    v.covered_through, v.files_read, v.fields_key, v.options);
  }
}

template <class Value>
auto FieldsOf(Value& v) {
  using Type = std::remove_const_t<Value>;
  if constexpr (std::is_same_v<Type, MoneyLine>) {
    return std::tie(v.reference, v.flow, v.amount, v.day, v.id, v.carried, v.value_day, v.line, v.name,
                    v.end_to_end_id, v.bank_id, v.batch_id, v.text);
  } else if constexpr (std::is_same_v<Type, LineGroup>) {
    return std::tie(v.kind, v.rule, v.here, v.there);
  } else if constexpr (std::is_same_v<Type, LineDecision>) {
    return std::tie(v.action, v.here, v.there, v.who, v.why, v.at_us);
  } else if constexpr (std::is_same_v<Type, Upload>) {
    return std::tie(v.id, v.expires_at_us, v.document);
  } else if constexpr (std::is_same_v<Type, LineText>) {
    return std::tie(v.reference, v.end_to_end_id, v.bank_id, v.batch_id, v.text);
  } else if constexpr (std::is_same_v<Type, StatementText>) {
    return std::tie(v.mapping, v.reading, v.skipped, v.findings, v.lines);
  } else if constexpr (std::is_same_v<Type, WideAmount>) {
    return std::tie(v.high, v.low);
  } else if constexpr (std::is_same_v<Type, DayRange>) {
    return std::tie(v.first, v.last);
  } else if constexpr (requires { v.second; }) {
    return std::tie(v.first, v.second);
  } else if constexpr (std::is_same_v<Type, RegisteredLine>) {
    return std::tie(v.kind, v.import_key, v.committed_at_us, v.is_always_due, v.was_settled, v.file,
                    v.balance, v.is_in_other_files, v.rejected);
  } else if constexpr (std::is_same_v<Type, RegisteredStatement>) {
    return std::tie(v.opening, v.closing, v.file, v.period, v.days, v.has_balances);
  } else if constexpr (std::is_same_v<Type, SettledTotals>) {
    return std::tie(v.explained, v.tolerated, v.timing);
  } else if constexpr (std::is_same_v<Type, LedgerPosition>) {
    return std::tie(v.days, v.read_at_us, v.resume_at_us, v.earliest_day, v.opened_at_us, v.reading);
  } else if constexpr (std::is_same_v<Type, RegisterState>) {
    return std::tie(v.elsewhere, v.bank_balance, v.ledger_balance, v.brought_forward, v.proof_day,
                    v.statements, v.bank_days, v.ledger, v.file, v.first_entry, v.decisions_seen, v.until_day,
                    v.transit_days, v.exists, v.is_alone, v.is_opposite, v.has_balances);
  } else if constexpr (!std::is_same_v<Type, Worksheet>) {
    return ClaimsFieldsOf(v);
  } else {
    return std::tie(v.ledger, v.account, v.asset, v.first_day, v.last_day, v.since_day, v.read_at_us,
                    v.opening, v.closing, v.follows, v.mapping, v.reading, v.skipped, v.findings, v.here,
                    v.there, v.groups);
  }
}

template <class Value>
void Write(ByteWriter& out, const Value& value) {
  if constexpr (std::is_same_v<Value, std::string>) {
    out.Bytes(value);
  } else if constexpr (std::is_same_v<Value, Uint128>) {
    out.U128(value);
  } else if constexpr (std::is_same_v<Value, files::Claims>) {
    files::WriteClaims(out, value);
  } else if constexpr (std::is_scalar_v<Value>) {
    out.Varint(static_cast<uint64_t>(value));
  } else if constexpr (requires { value.size(); }) {
    out.Varint(value.size());
    for (const auto& item : value) Write(out, item);
  } else {
    std::apply([&](const auto&... fields) { (Write(out, fields), ...); }, FieldsOf(value));
  }
}

template <class Value>
void Read(ByteReader& in, Value& value) {
  if constexpr (std::is_same_v<Value, std::string>) {
    value = in.Bytes();
  } else if constexpr (std::is_same_v<Value, Uint128>) {
    value = in.U128();
  } else if constexpr (std::is_same_v<Value, files::Claims>) {
    value = files::ReadClaims(in);
  } else if constexpr (std::is_scalar_v<Value>) {
    value = static_cast<Value>(in.Varint());
  } else if constexpr (requires { value.size(); }) {
    for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) Read(in, value.emplace_back());
  } else {
    std::apply([&](auto&... fields) { (Read(in, fields), ...); }, FieldsOf(value));
  }
}

template <class Value>
std::string Encode(const Value& value) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  Write(out, value);
  return bytes;
}

template <class Value>
std::optional<Value> Decode(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kVersion) return std::nullopt;
  Value value;
  Read(in, value);
  return in.AtEnd() ? std::optional(std::move(value)) : std::nullopt;
}

void ForEachRegisterField(auto& sheet, const auto& visit) {
  visit(sheet.state);
  for (auto& line : sheet.here) visit(line.registered);
  for (auto& line : sheet.there) visit(line.registered);
  for (auto& group : sheet.groups) {
    visit(group.decision);
    visit(group.is_hidden);
  }
}

void ForEachClaimsField(auto& sheet, const auto& visit) {
  const auto visit_all = [&visit](auto&... fields) { (visit(fields), ...); };
  visit(sheet.state.claims);
  for (auto& line : sheet.here) visit_all(line.registered.fields, line.registered.fields_key);
  for (auto& line : sheet.there)
    visit_all(line.registered.fields, line.registered.sources, line.registered.chain);
  for (auto& group : sheet.groups)
    visit_all(group.settings_version, group.fee_account, group.fees_declined, group.is_ambiguous);
}

bool HasKnownChecks(const RegisterClaims& claims) {
  const auto is_known = [](const auto& one) { return one.check <= files::CheckName::kCurrent; };
  const auto has_status = [](const files::CheckResult& one) {
    return one.status <= files::CheckResult::Status::kNotPossible;
  };
  return std::ranges::all_of(claims.checks, is_known) && std::ranges::all_of(claims.checks, has_status) &&
         std::ranges::all_of(claims.files, [&](const FileRecord& file) {
           return std::ranges::all_of(file.faults, is_known);
         });
}

std::optional<Worksheet> DecodeWithUploads(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kVersionWithUploads) return Decode<Worksheet>(bytes);
  Worksheet sheet;
  Read(in, sheet);
  Read(in, sheet.uploads);
  Read(in, sheet.own_upload);
  for (MoneyLine& line : sheet.there) {
    Read(in, line.upload);
    Read(in, line.upload_line);
    if (line.upload > sheet.uploads.size()) return std::nullopt;
    line.text_erased = line.upload != 0;
  }
  if (!in.AtEnd() || sheet.uploads.empty() || sheet.own_upload > sheet.uploads.size()) return std::nullopt;
  return sheet;
}

}  // namespace

std::string EncodeWorksheet(const Worksheet& sheet) {
  std::string bytes = Encode(sheet);
  if (sheet.uploads.empty()) return bytes;
  bytes.front() = kVersionWithUploads;
  ByteWriter out(&bytes);
  Write(out, sheet.uploads);
  Write(out, sheet.own_upload);
  for (const MoneyLine& line : sheet.there) {
    Write(out, line.upload);
    Write(out, line.upload_line);
  }
  return bytes;
}

std::optional<Worksheet> DecodeWorksheet(std::string_view bytes) {
  std::optional<Worksheet> sheet = DecodeWithUploads(bytes);
  if (!sheet.has_value()) return std::nullopt;
  const auto within = [](const std::vector<size_t>& lines, size_t size) {
    return lines.empty() || std::ranges::max(lines) < size || Bug("files.any_line_in_group");
  };
  for (const LineGroup& group : sheet->groups) {
    if (!within(group.here, sheet->here.size()) || !within(group.there, sheet->there.size()))
      return std::nullopt;
  }
  return sheet;
}

std::string EncodeRegisterPart(const Worksheet& sheet) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  ForEachRegisterField(sheet, [&out](const auto& field) { Write(out, field); });
  return bytes;
}

bool DecodeRegisterPart(std::string_view bytes, Worksheet* sheet) {
  ByteReader in(bytes);
  if (in.U8() != kVersion) return false;
  ForEachRegisterField(*sheet, [&in](auto& field) { Read(in, field); });
  return in.AtEnd();
}

std::string EncodeClaimsPart(const Worksheet& sheet) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  ForEachClaimsField(sheet, [&out](const auto& field) { Write(out, field); });
  return bytes;
}

bool DecodeClaimsPart(std::string_view bytes, Worksheet* sheet) {
  ByteReader in(bytes);
  if (in.U8() != kVersion) return false;
  ForEachClaimsField(*sheet, [&in](auto& field) { Read(in, field); });
  return in.AtEnd() && HasKnownChecks(sheet->state.claims);
}

std::string EncodeStatementText(const StatementText& text) { return Encode(text); }

std::optional<StatementText> DecodeStatementText(std::string_view bytes) {
  return Decode<StatementText>(bytes);
}

std::string EncodeDecisions(const std::vector<LineDecision>& decisions) { return Encode(decisions); }

std::optional<std::vector<LineDecision>> DecodeDecisions(std::string_view bytes) {
  return Decode<std::vector<LineDecision>>(bytes);
}

}  // namespace paxledger::audit
