#include "files/payments/payment.h"

#include <algorithm>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/json/json_fields.h"
#include "base/limits.h"
#include "base/text/decimal.h"
#include "base/text/fields.h"
#include "base/text/utf8.h"
#include "files/cells/text.h"
#include "files/rows/rejects.h"
#include "files/rows/row_outcome.h"

namespace paxledger::files {
namespace {

constexpr size_t kTextBytesKept = 1500;

template <class Self, class Each>
void ForFields(Self& p, Each each) {
  [&](auto&... fields) { (each(fields), ...); }(
      p.standing, p.cause, p.why, p.position, p.number, p.line, p.id, p.debit, p.credit, p.amount, p.fee_id,
      p.fee_account, p.fee, p.at_us, p.reference, p.code, p.metadata, p.subject, p.personal, p.counted,
      p.distinct, p.whole_day, p.day, p.kin, p.says, p.bank, p.batch, p.balance, p.time_form, p.time_fault,
      p.has_zone);
}

/// A row of zero moves nothing, but it may be the only row of an account whose balance is zero.
std::string AccountOfZeroRow(const File& file, const Row& row, Role role) {
  const bool is_whole = std::ranges::none_of(file.roles[role].columns(), [&](size_t column) {
    return row.record.cells[column].empty() || !Damage(row.record.cells[column]).empty();
  });
  return is_whole && IsLongId(row.texts[role]) ? row.texts[role] : "";
}

void AddBankFacts(const Row& row, JsonFields& to) {
  to.TextIfAny("value_date", row.value_day.has_value() ? DayText(*row.value_day) : "")
      .TextIfAny("end_to_end_id", row.texts[kEndToEndId])
      .TextIfAny("bank_id", row.texts[kBankId])
      .TextIfAny("batch_id", row.texts[kBatch]);
}

void AddWords(const File& file, const Row& row, JsonFields& to) {
  to.TextIfAny("counterparty", row.texts[kCounterparty])
      .TextIfAny("text", file.Has(kText) ? Clipped(row.texts[kText], kTextBytesKept) : "");
}

/// Empty where `add` adds nothing.
template <class Add>
std::string ObjectOf(Add add) {
  std::string json;
  {
    JsonFields to(&json);
    add(to);
  }
  return json == "{}" ? "" : json;
}

std::string EndToEndId(const Row& row) {
  return Key(row.texts[kEndToEndId]) == "notprovided" ? "" : row.texts[kEndToEndId];
}

std::string PersonalOf(const File& file, const Row& row) {
  return ObjectOf(
      [&](JsonFields& to) { AddWords(file, row, to.TextIfAny("reference", row.texts[kReference])); });
}

/// After the id was made: a row has the same one with and without a subject, so that it is never paid twice.
void TakeOutPersonal(const Row& row, Payment* payment) {
  payment->subject = row.texts[kSubject];
  payment->reference = EndToEndId(row);
  payment->metadata = ObjectOf([&](JsonFields& to) { AddBankFacts(row, to); });
}

/// Cause and why; empty: the ledger can be asked.
std::pair<std::string, std::string> Fault(const File& file, const Row& row, const Payment& payment) {
  if (payment.fee != 0 && !file.Has(kFeeAccount))
    return {"no_fee_account", file.Has(kFee) ? file.Cite(row.record, kFee) + " is a fee: add --fee-account"
                                             : file.Cite(row.record, kNet) +
                                                   " differs from the amount by a fee: add --fee-account"};
  for (Role role : {kId, kDebit, kCredit, kFeeAccount, kSubject}) {
    if (!file.Has(role) || (role == kFeeAccount && payment.fee == 0)) continue;
    if (std::string fault = FaultOfId(file, row, role); !fault.empty()) return {"invalid_id", fault};
  }
  if (!HasUpTo(limits::kReferenceCharactersMax, payment.reference))
    return {"invalid_field",
            Cat(file.Cite(row.record, kReference), " has more than ", limits::kReferenceCharactersMax,
                " characters; use --text for longer values")};
  if (!HasUpTo(limits::kCodeCharactersMax, payment.code))
    return {"invalid_field",
            Cat(file.Cite(row.record, kCode), " has more than ", limits::kCodeCharactersMax, " characters")};
  if (payment.metadata.size() > limits::kMetadataBytesMax)
    return {"invalid_field", Cat(file.Place(row.record), ": the row's text fields total more than ",
                                 limits::kMetadataBytesMax, " bytes")};
  if (payment.personal.size() > limits::kPersonalBytesMax)
    return {"invalid_field", Cat(file.Place(row.record), ": the row's personal data is larger than ",
                                 limits::kPersonalBytesMax, " bytes")};
  return {};
}

void Identify(const File& file, const Row& row, Payment* payment) {
  std::string said;
  ByteWriter out(&said);
  const auto add = [&](const auto&... texts) { (out.Bytes(texts), ...); };
  const auto begin_with = [&](const Number& amount) {
    said.clear();
    add("1", file.mapping.Get("source"), payment->debit, payment->credit, DayText(payment->day),
        amount.Text(0), file.Code());
  };
  payment->counted = payment->id.empty();
  const std::optional<Number> total = Number::Parse(row.record.batch_total);
  if (payment->counted && total.has_value() && total->Abs() != row.amount.Abs()) {
    begin_with(file.turned ? -*total : *total);
    payment->batch = ReadBigEndian64(Sha256(said).view());
  }
  begin_with(row.amount);
  payment->kin = ReadBigEndian64(Sha256(payment->counted ? said : payment->id).view());
  const bool time_counts = row.time_form == TimeForm::kPlain || !payment->counted;
  add(Cat(time_counts ? payment->at_us : payment->day * kDayMicros), row.fee.Text(0), payment->reference,
      payment->code, payment->metadata);
  const Digest digest = Sha256(said);
  payment->says = ReadBigEndian64(digest.view());
  if (payment->counted) payment->id = "f-" + Base32(digest.view(), 26);
  const std::string& bank_id = row.texts[kBankId];
  if (payment->counted && !bank_id.empty() && SmallNumber(bank_id).value_or(INT32_MAX) >= 100'000)
    payment->bank = ReadBigEndian64(Sha256(bank_id).view());
  if (row.balance.has_value()) payment->balance = ReadBigEndian32(Sha256(row.balance->Text(0)).view());
  payment->distinct = (row.at_us.has_value() && time_counts) || payment->bank != 0;
}

}  // namespace

std::string Payment::Encode() const {
  std::string bytes;
  ByteWriter out(&bytes);
  ForFields(*this, [&]<class Field>(const Field& field) {
    if constexpr (std::is_same_v<Field, std::string>) {
      out.Bytes(field);
    } else {
      out.Raw({reinterpret_cast<const char*>(&field), sizeof(field)});  // no other process reads it
    }
  });
  return bytes;
}

Payment Payment::Decode(std::string_view bytes) {
  Payment payment;
  ByteReader in(bytes);
  ForFields(payment, [&]<class Field>(Field& field) {
    if constexpr (std::is_same_v<Field, std::string>) {
      field = in.Bytes();
    } else {
      in.Raw(sizeof(field)).copy(reinterpret_cast<char*>(&field), sizeof(field));
    }
  });
  return payment;
}

std::string SuffixedId(std::string_view id, std::string_view suffix) {
  return id.size() + suffix.size() <= limits::kIdBytesMax ? Cat(id, suffix)
                                                          : Cat(Base32(Sha256(id).view(), 26), suffix);
}

std::string FaultOfId(const File& file, const Row& row, Role role) {
  const std::string& text = row.texts[role];
  if (role == kSubject ? IsId(text) : IsLongId(text)) return "";
  const std::vector<size_t>& columns = file.roles[role].columns();
  const size_t bytes_max = role == kSubject ? limits::kIdBytesMax : limits::kLongIdBytesMax;
  return Cat(file.Cite(row.record, role), " is not a valid id: an id has 1 to ", bytes_max,
             " characters from A-Z a-z 0-9 . _ : @ -",
             columns.empty() || role == kSubject
                 ? ""
                 : Cat("; {", file.header[columns.front()], "|id} converts a name to a new, valid id"));
}

Payment MakePayment(const File& file, const Row& row) {
  Payment payment;
  std::tie(payment.standing, payment.cause, payment.why) = std::tie(row.standing, row.code, row.why);
  std::tie(payment.position, payment.number, payment.line) =
      std::tie(row.position, row.number, row.record.line);
  const std::string_view kept_id = RejectCell(file, row.record, kRejectId);
  payment.id = kept_id.empty() ? row.texts[kId] : kept_id;
  payment.fee_id = RejectCell(file, row.record, kRejectFeeId);
  if (row.code == "zero") {
    payment.debit = AccountOfZeroRow(file, row, kDebit);
    payment.credit = AccountOfZeroRow(file, row, kCredit);
  }
  if (row.standing == Standing::kSkipped || row.standing == Standing::kRefused) return payment;
  const uint32_t scale = AssetScale(file.mapping.Get("asset")).value_or(0);
  const auto units = [&](const Number& number) {
    return static_cast<Int128>(*number.MinorUnits(scale)) * number.sign();
  };
  payment.amount = units(row.amount);
  payment.fee = -units(row.fee);
  payment.debit = row.texts[kDebit];
  payment.credit = row.texts[kCredit];
  payment.fee_account = row.texts[kFeeAccount];
  payment.day = row.day.value_or(0);
  payment.at_us = row.at_us.value_or(payment.day * kDayMicros);
  payment.whole_day = row.day.has_value() && !row.at_us.has_value();
  payment.time_form = row.time_form;
  payment.time_fault = row.time_fault;
  payment.has_zone = !file.mapping.Get("time-zone").empty();
  payment.reference = row.texts[kReference].empty() ? EndToEndId(row) : row.texts[kReference];
  payment.code = row.texts[kCode];
  payment.metadata = ObjectOf([&](JsonFields& to) {
    AddBankFacts(row, to);
    AddWords(file, row, to);
  });
  if (file.Has(kSubject)) payment.personal = PersonalOf(file, row);
  if (const auto fault = Fault(file, row, payment); !fault.first.empty()) {
    payment.standing = Standing::kRefused;
    std::tie(payment.cause, payment.why) = fault;
    return payment;
  }
  Identify(file, row, &payment);
  if (file.Has(kSubject)) TakeOutPersonal(row, &payment);
  if (RejectCell(file, row.record, kRejectCode) == "in_doubt") {
    payment.standing = Standing::kDoubtful;
    payment.cause = "in_doubt";
    payment.why = RejectCell(file, row.record, kRejectWhy);
  }
  return payment;
}

}  // namespace paxledger::files
