// Any bytes as a stored record of annotations, and as two patches that a zero byte separates.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/requests/annotation_patch.h"
#include "api/v1/responses/render_annotations.h"
#include "audit/fold/annotations.h"
#include "audit/fold/indexes/search_words.h"
#include "base/check.h"
#include "txn/index/search/words.h"
#include "txn/shard/annotation_record.h"

namespace paxledger {
namespace {

void CheckStoredRecord(std::string_view bytes) {
  const std::optional<audit::Annotation> audited = audit::ReadAnnotation(bytes);
  const std::optional<AnnotationRecord> record = DecodeAnnotationRecord(bytes);
  if (!record.has_value()) return;
  Check(EncodeAnnotationRecord(*record) == bytes, "a record has one encoding");
  Check(audited.has_value() && audited->fields == record->annotations && audited->version == record->version,
        "the auditor reads what a node reads");
  DocumentWords finder;
  const std::span<const std::string_view> words = finder.OfAnnotations(record->annotations);
  Check(std::ranges::equal(words, audit::AnnotationWords(record->annotations)),
        "the auditor expects the words that a node indexes");
}

void ApplyPatchBody(std::string_view body, AnnotationRecord* record) {
  JsonDocument json;
  if (!json.Parse(body).ok()) return;
  std::vector<FieldError> errors;
  const std::string patch = ParseAnnotationPatch(json.root(), &errors);
  if (!errors.empty()) return;
  const std::optional<std::string> merged = ApplyAnnotationPatch(record->annotations, patch, &errors);
  if (!merged.has_value()) return;
  Check(ApplyAnnotationPatch(*merged, patch, &errors) == merged, "a retry of a patch changes nothing");
  *record = NextAnnotationRecord(*record, *merged, {"key", ""});
  const std::string bytes = EncodeAnnotationRecord(*record);
  Check(DecodeAnnotationRecord(bytes) == *record, "a node reads what the API accepted");
  CheckStoredRecord(bytes);
  const std::string shown = RenderAnnotations(*record, Scopes::All()).body;
  Check(json.Parse(shown).ok() && shown.find_first_of("\r\n") == std::string::npos,
        "a response is one line of JSON");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  paxledger::CheckStoredRecord(bytes);
  paxledger::AnnotationRecord record{{"main", "t"}};
  const size_t zero = bytes.find('\0');
  for (const std::string_view part : {bytes.substr(0, zero), bytes.substr(zero + 1)}) {
    paxledger::ApplyPatchBody(part, &record);
    paxledger::ApplyPatchBody(std::string(R"({"annotations":{"a":)").append(part).append("}}"), &record);
  }
  return 0;
}
