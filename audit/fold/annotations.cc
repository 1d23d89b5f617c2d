#include "audit/fold/annotations.h"

#include <algorithm>
#include <string>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/json/json_document.h"

namespace paxledger::audit {

std::optional<Annotation> ReadAnnotation(std::string_view metadata) {
  constexpr size_t kFieldsBytesMax = 3000;
  constexpr uint64_t kChecksumsMax = 8;
  ByteReader in(metadata);
  if (in.U8() != 1) return std::nullopt;
  const Annotation annotation{in.Bytes(), in.Bytes(), in.Varint(), in.Bytes()};
  in.Bytes();  // the caller
  in.Bytes();  // the person
  in.Raw(sizeof(uint64_t) * std::min(annotation.version - 1, kChecksumsMax));
  JsonDocument json;
  if (!in.AtEnd() || annotation.version == 0 || annotation.fields.size() > kFieldsBytesMax ||
      !json.Parse(annotation.fields).ok() || !json.root().is_object())
    return std::nullopt;
  return annotation;
}

std::optional<Annotation> CheckAnnotation(const Command& command, uint32_t shards, const Place& place,
                                          Findings& findings) {
  constexpr size_t kHashDigits = 40;
  const std::optional<Annotation> annotation = ReadAnnotation(command.metadata);
  if (!annotation.has_value()) {
    findings.Add(Check::kJournalWhole, place, KeyOf(command.ledger, command.id),
                 "a record of annotations cannot be read");
    return std::nullopt;
  }
  const std::string key = KeyOf(annotation->ledger, annotation->transaction);
  if (command.id != Sha256(key).hex().substr(0, kHashDigits) ||
      place.shard != ShardOfTransaction(annotation->ledger, annotation->transaction, shards))
    findings.Add(
        Check::kTotalsEqualFold, place, key,
        absl::StrCat("the annotations of transaction ", NameOfKey(key), " are stored in the wrong place"));
  const uint64_t version = command.kind == CommandKind::kOpenAccount ? 1 : command.version + 1;
  if (annotation->version != version)
    findings.Add(Check::kTotalsEqualFold, place, key,
                 absl::StrCat("the annotations of transaction ", NameOfKey(key), " have the wrong version"),
                 absl::StrCat(version), absl::StrCat(annotation->version));
  return annotation;
}

}  // namespace paxledger::audit
