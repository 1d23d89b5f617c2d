#pragma once

#include <charconv>
#include <concepts>
#include <exception>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/json/json_string.h"
#include "base/text/decimal.h"

namespace paxledger {

/// `[…]`; `write(item, out)` appends one item.
template <class Items, class Write>
void AppendJsonArray(std::string* out, const Items& items, Write write) {
  out->push_back('[');
  bool first = true;
  for (const auto& item : items) {
    if (!first) out->push_back(',');
    first = false;
    write(item, out);
  }
  out->push_back(']');
}

/// A JSON object at the end of a text, which is whole when its writer is gone.
/// Example: JsonFields(&out).Text("id", id).Number("version", 3);
class JsonFields {
 public:
  explicit JsonFields(std::string* out) : out_(*out) { out_.push_back('{'); }
  /// Where there is no memory for a long text, whoever wrote it hears of that, and the process lives.
  ~JsonFields() noexcept(false) {  // NOLINT(performance-noexcept-destructor)
    if (std::uncaught_exceptions() == exceptions_) out_.push_back('}');
  }
  JsonFields(const JsonFields&) = delete;
  JsonFields& operator=(const JsonFields&) = delete;

  /// Where the value of `name` is to be appended.
  std::string* Value(std::string_view name) {
    if (out_.back() != '{') out_.push_back(',');
    AppendJsonString(&out_, name);
    out_.push_back(':');
    return &out_;
  }
  JsonFields& Text(std::string_view name, std::string_view text) {
    AppendJsonString(Value(name), text);
    return *this;
  }
  /// Null where there is none.
  JsonFields& TextOrNull(std::string_view name, std::string_view text) {
    return text.empty() ? Json(name, "null") : Text(name, text);
  }
  /// Left out where there is none.
  JsonFields& TextIfAny(std::string_view name, std::string_view text) {
    return text.empty() ? *this : Text(name, text);
  }
  template <std::integral Integer>
  JsonFields& Number(std::string_view name, Integer number) {
    char digits[20];
    const auto [end, error] = std::to_chars(digits, digits + sizeof(digits), number);
    (void)error;
    return Json(name, {digits, static_cast<size_t>(end - digits)});
  }
  JsonFields& Flag(std::string_view name, bool flag) {  // tidy:allow(bool) it is what is written
    return Json(name, flag ? "true" : "false");
  }
  /// As a string: it may have more digits than programs read of a number.
  JsonFields& Amount(std::string_view name, Uint128 amount) {
    std::string* out = Value(name);
    out->push_back('"');
    AppendAmount(out, amount);
    out->push_back('"');
    return *this;
  }
  /// What is JSON already.
  JsonFields& Json(std::string_view name, std::string_view json) {
    Value(name)->append(json);
    return *this;
  }
  template <class Items, class Write>
  JsonFields& List(std::string_view name, const Items& items, Write write) {
    AppendJsonArray(Value(name), items, write);
    return *this;
  }
  template <class Texts>
  JsonFields& TextList(std::string_view name, const Texts& texts) {
    return List(name, texts, [](const auto& text, std::string* out) { AppendJsonString(out, text); });
  }
  /// Of shards, nodes and the like.
  template <class Ids>
  JsonFields& IdList(std::string_view name, const Ids& ids) {
    return List(name, ids, [](const auto& id, std::string* out) { out->append(std::to_string(id.value)); });
  }

 private:
  std::string& out_;
  const int exceptions_ = std::uncaught_exceptions();
};

}  // namespace paxledger
