#include "api/v1/requests/extras_fields.h"

#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

bool IsNull(JsonValue value) { return value.kind() == JsonKind::kNull; }

void ReadRequested(BodyFields& fields, std::string_view name, JsonValue value, ExtrasChange::Wish* out) {
  std::optional<Amount>& amount = out->emplace();
  if (!IsNull(value)) fields.AmountOrZero(name, value, &amount.emplace(0));
}

void ReadSpending(BodyFields& fields, JsonValue value, ExtrasChange* out) {
  if (IsNull(value)) {
    for (ExtrasChange::Wish* request : {&out->payment, &out->day, &out->month}) request->emplace();
    return;
  }
  if (!value.is_object())
    return fields.Wrong("spending", R"(must be an object such as {"day":"100000"}, or null)");
  const BodyPath path{fields.path(), "spending", std::nullopt};
  BodyFields limits(&path, fields.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "payment" || name == "day" || name == "month") {
      ReadRequested(limits, name, *at,
                    name == "payment" ? &out->payment : (name == "day" ? &out->day : &out->month));
    } else {
      limits.Unknown(name);
    }
  }
}

void ReadExtra(BodyFields& fields, std::string_view name, JsonValue value, std::optional<Date>* out) {
  ReadDateField(fields, name, value, out);
}

void ReadExtra(BodyFields& fields, std::string_view name, JsonValue value, int64_t* out_us) {
  uint64_t seconds = 0;
  fields.Integer(name, value, 1, limits::kHoldTimeoutMaxUs / 1'000'000, &seconds);
  *out_us = static_cast<int64_t>(seconds) * 1'000'000;
}

void ReadExtra(BodyFields& fields, std::string_view name, JsonValue value, bool* out) {
  fields.Flag(name, value, out);
}

void ReadExtra(BodyFields& fields, std::string_view name, JsonValue value, std::optional<Amount>* out) {
  if (!IsNull(value)) fields.AmountOrZero(name, value, &out->emplace(0));
}

}  // namespace

std::optional<Date> ParseDate(std::string_view text) {
  constexpr size_t kDateBytes = 10;
  const std::optional<int64_t> begin_us =
      text.size() == kDateBytes ? ParseTime(std::string(text) + "T00:00:00Z") : std::nullopt;
  if (!begin_us.has_value()) return std::nullopt;
  return Date{static_cast<int32_t>(*begin_us / kDayUs)};
}

void ReadDateField(BodyFields& fields, std::string_view name, JsonValue value, std::optional<Date>* out) {
  if (IsNull(value)) return;
  const std::optional<Date> date = value.is_string() ? ParseDate(value.text()) : std::nullopt;
  if (!date.has_value()) return fields.Wrong(name, kNoDate);
  *out = date;
}

void ReadEffectiveAt(BodyFields& fields, JsonValue value, int64_t* out_us) {
  if (IsNull(value)) return;
  const std::optional<int64_t> at = value.is_string() ? ParseTime(value.text()) : std::nullopt;
  // 0 means "none" in the journal.
  if (!at.has_value() || *at == 0) {
    return fields.Wrong("effective_at",
                        "must be a time such as \"2026-01-31T12:00:00Z\" or \"2026-01-31T14:00:00+02:00\"");
  }
  *out_us = *at;
}

bool ReadPersonalField(BodyFields& fields, std::string_view name, JsonValue value, Personal* out) {
  if (name != "subject" && name != "personal") return false;
  if (IsNull(value)) return true;
  if (name == "subject") {
    fields.Id(name, value, &out->subject);
  } else if (!value.is_object()) {
    fields.Wrong(name, "must be an object");
  } else if (value.raw().size() > limits::kPersonalBytesMax) {
    fields.Wrong(name, absl::StrCat("must have at most ", limits::kPersonalBytesMax, " bytes"));
  } else if (value.begin() != value.end()) {
    out->clear = value.raw();
  }
  return true;
}

void CheckPersonal(BodyFields& fields, const Personal& personal) {
  if (!personal.clear.empty() && personal.subject.empty() && fields.errors()->empty())
    fields.Wrong("subject",
                 "is missing: specify the id (not the name) of the person that `personal` describes");
}

bool ReadTransferExtra(BodyFields& fields, std::string_view name, JsonValue value, Transfer* out) {
  bool known = false;
  ForEachRequestField([&](std::string_view field, auto member) {
    if (field != name) return;
    known = true;
    ReadExtra(fields, name, value, &(out->extras.Edit().*member));
  });
  return known || ReadPersonalField(fields, name, value, &out->extras.Edit().personal);
}

bool ExtrasChange::any() const {
  return payment.has_value() || day.has_value() || month.has_value() || low_balance.has_value() ||
         personal.has_value();
}

void ExtrasChange::ApplyTo(AccountExtras* extras) const {
  SpendingLimits& spending = extras->spending;
  spending = {payment.value_or(spending.payment), day.value_or(spending.day), month.value_or(spending.month)};
  extras->low_balance = low_balance.value_or(extras->low_balance);
  if (!personal.has_value()) return;
  if (names_subject) extras->personal.subject = personal->subject;
  if (!names_text && !personal->subject.empty()) return;  // a text cannot stay without a subject
  extras->personal.sealed = personal->sealed;
  extras->personal.clear = personal->clear;
}

bool ReadAccountExtra(BodyFields& fields, std::string_view name, JsonValue value, ExtrasChange* out) {
  if (name == "spending") {
    ReadSpending(fields, value, out);
  } else if (name == "low_balance") {
    ReadRequested(fields, name, value, &out->low_balance);
  } else if (name == "subject" || name == "personal") {
    (name == "subject" ? out->names_subject : out->names_text) = true;
    ReadPersonalField(fields, name, value,
                      out->personal.has_value() ? &*out->personal : &out->personal.emplace());
  } else {
    return false;
  }
  return true;
}

}  // namespace paxledger
