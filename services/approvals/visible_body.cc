#include "services/approvals/visible_body.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

#include "base/json/json_fields.h"
#include "base/json/json_member.h"

namespace paxledger {
namespace {

// Fields that say nothing about other legs. A field that is not listed, such as a new one, is hidden.
constexpr std::string_view kSharedFields[] = {
    "id",           "code",          "reference",       "metadata",       "effective_at",  "effective_date",
    "concerns",     "pending",       "timeout_seconds", "notice_seconds", "force",         "rest",
    "final",        "over_capture",  "over_refund",     "recorded",       "asset",         "amount_mode",
    "debit_ledger", "debit_account", "credit_ledger",   "credit_account", "platform_keys", "advice"};

/// Copies the parts of one body that its reader may see.
class BodyFilter {
 public:
  explicit BodyFilter(const Permit& reader) : reader_(reader) {}

  bool has_hidden() const { return has_hidden_; }

  void AppendKey(JsonValue key, std::string* out) {
    JsonFields to(out);
    for (auto at = key.begin(); at != key.end(); ++at) {
      const std::string_view name = (*at).text();
      const JsonValue value = *++at;
      if (name == "ledgers" && value.is_array()) {
        to.List(name, Select(value, [this](JsonValue pattern) { return Overlaps(pattern.text()); }),
                [](JsonValue pattern, std::string* list) { list->append(pattern.raw()); });
      } else {
        to.Json(name, value.raw());
      }
    }
  }

  /// The body of a request about one transfer, or a leg of a new transaction.
  void AppendTransfer(JsonValue transfer, std::string* out) {
    JsonFields to(out);
    CopyFields(transfer, to, [&](std::string_view name) {
      return IsShared(name) || name == "amount" || (name == "sources" && Covers(transfer, "debit_ledger"));
    });
  }

  /// The amounts of a capture or refund are hidden, because they are those of all legs, or name legs.
  void AppendTransaction(JsonValue transaction, std::string* out) {
    JsonFields to(out);
    const std::optional<JsonValue> all = JsonMember(transaction, "transfers");
    if (!all.has_value() || !all->is_array()) return CopyFields(transaction, to, IsShared);
    const std::vector<JsonValue> legs = Select(
        *all, [this](JsonValue leg) { return Covers(leg, "debit_ledger") || Covers(leg, "credit_ledger"); });
    // The other fields are defaults for the legs. One that every visible leg overrides describes only hidden legs.
    for (auto at = transaction.begin(); at != transaction.end(); ++at) {
      const std::string_view name = (*at).text();
      const JsonValue value = *++at;
      const auto inherits = [name](JsonValue leg) { return !JsonMember(leg, name).has_value(); };
      if (name == "transfers") {
        to.List(name, legs, [this](JsonValue leg, std::string* list) { AppendTransfer(leg, list); });
      } else if (Show(IsShared(name) && std::ranges::any_of(legs, inherits))) {
        to.Json(name, value.raw());
      }
    }
  }

 private:
  static bool IsShared(std::string_view name) { return std::ranges::count(kSharedFields, name) != 0; }

  /// Returns its argument, and remembers if something is left out.
  bool Show(bool is_visible) {  // tidy:allow(bool) it is what is recorded
    has_hidden_ = has_hidden_ || !is_visible;
    return is_visible;
  }

  template <class IsVisible>
  std::vector<JsonValue> Select(JsonValue list, IsVisible is_visible) {
    std::vector<JsonValue> selected;
    for (const JsonValue item : list) {
      if (Show(is_visible(item))) selected.push_back(item);
    }
    return selected;
  }

  template <class IsVisible>
  void CopyFields(JsonValue object, JsonFields& to, IsVisible is_visible) {
    for (auto at = object.begin(); at != object.end(); ++at) {
      const std::string_view name = (*at).text();
      const JsonValue value = *++at;
      if (Show(is_visible(name))) to.Json(name, value.raw());
    }
  }

  /// A side that names no ledger is in the request's ledger, which the reader does not have.
  bool Covers(JsonValue leg, std::string_view side) const {
    const std::string_view ledger = JsonMemberText(leg, side);
    return !ledger.empty() && reader_.Covers(ledger);
  }

  bool Overlaps(std::string_view pattern) const {
    const std::vector<std::string> granted{std::string(pattern)};
    return reader_.Covers(pattern) ||
           std::ranges::any_of(reader_.principal->ledgers,
                               [&](const std::string& own) { return LedgersCover(granted, own); });
  }

  const Permit& reader_;
  bool has_hidden_ = false;
};

}  // namespace

VisibleBody VisibleBodyOf(const WaitingRequest& request, const Permit& reader) {
  const bool is_about_key = request.ledger.empty();
  if (is_about_key ? reader.covers_all() : reader.Covers(request.ledger)) return {request.body};
  JsonDocument body;
  if (!body.ParseRecord(request.body).ok() || !body.root().is_object()) return {"{}", true};
  VisibleBody visible;
  BodyFilter filter(reader);
  if (is_about_key) {
    filter.AppendKey(body.root(), &visible.json);
  } else if (request.pattern.starts_with("/v1/ledgers/{ledger}/transfers")) {
    filter.AppendTransfer(body.root(), &visible.json);
  } else {
    filter.AppendTransaction(body.root(), &visible.json);
  }
  visible.is_partly_hidden = filter.has_hidden();
  return visible;
}

}  // namespace paxledger
