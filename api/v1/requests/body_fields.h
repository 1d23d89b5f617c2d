#pragma once

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"
#include "ledger/account.h"

namespace paxledger {

/// Where a value stands in a body; written out as a JSON Pointer (RFC 6901) only where something is wrong.
struct BodyPath {
  const BodyPath* parent = nullptr;
  std::string_view name;
  std::optional<size_t> index;

  std::string Pointer() const;
};

/// Reads the members of one object, and notes what is wrong with them. Each reader leaves `out` alone where the value is wrong.
class BodyFields {
 public:
  /// Both must outlive it.
  BodyFields(const BodyPath* path, std::vector<FieldError>* errors) : path_(path), errors_(errors) {}
  /// For the members of the body itself.
  explicit BodyFields(std::vector<FieldError>* errors) : BodyFields(nullptr, errors) {}

  void Wrong(std::string_view name, std::string_view reason) { Add(ApiCode::kInvalidField, name, reason); }
  /// Reported only if nothing else is wrong, since a misspelt name would otherwise give two errors.
  void Missing(std::string_view name, std::string_view reason = "is missing") {
    if (errors_->empty()) Wrong(name, reason);
  }
  void Unknown(std::string_view name) { Add(ApiCode::kUnknownField, name, "is not a field of this request"); }

  void Id(std::string_view name, JsonValue value, std::string* out);
  /// Of an account or a transaction.
  void LongId(std::string_view name, JsonValue value, std::string* out);
  void Asset(std::string_view name, JsonValue value, std::string* out);
  /// More than 0.
  void PositiveAmount(std::string_view name, JsonValue value, Amount* out);
  void AmountOrZero(std::string_view name, JsonValue value, Amount* out);
  void Flag(std::string_view name, JsonValue value, bool* out);
  void Integer(std::string_view name, JsonValue value, uint64_t least, uint64_t most, uint64_t* out);
  void Choice(std::string_view name, JsonValue value, std::initializer_list<std::string_view> allowed,
              std::string* out);
  /// One or more.
  void Choices(std::string_view name, JsonValue value, std::initializer_list<std::string_view> allowed,
               std::vector<std::string>* out);
  /// null is as good as none.
  void Text(std::string_view name, JsonValue value, size_t characters_max, std::string* out);
  /// The object as it was written; empty: null, or one without members.
  void Metadata(JsonValue value, std::string* out);

  const BodyPath* path() const { return path_; }
  std::vector<FieldError>* errors() const { return errors_; }

 private:
  void Add(ApiCode code, std::string_view name, std::string_view reason);

  const BodyPath* path_;
  std::vector<FieldError>* errors_;
};

inline constexpr std::string_view kReadOnlyField = "is read-only";

/// Notes that the value at `path` is no object.
void NotAnObject(const BodyPath& path, std::vector<FieldError>* errors);

// Of accounts.
void ReadLimitRule(BodyFields& fields, JsonValue value, LimitRule* out);
void ReadFrozen(BodyFields& fields, JsonValue value, Frozen* out);

}  // namespace paxledger
