#include "api/v1/requests/annotation_patch.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/merge_patch.h"
#include "ledger/limits.h"

namespace paxledger {

std::string ParseAnnotationPatch(JsonValue body, std::vector<FieldError>* errors) {
  // Enough to remove all fields and to set as many new ones.
  constexpr size_t kPatchBytesMax = 8 << 10;
  const BodyPath top;
  if (!body.is_object()) {
    NotAnObject(top, errors);
    return "";
  }
  BodyFields fields(&top, errors);
  std::string patch;
  for (auto at = body.begin(); at != body.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue value = *++at;
    if (name == "transaction_id" || name == "version" || name == "author") {
      fields.Wrong(name, kReadOnlyField);
    } else if (name != "annotations") {
      fields.Unknown(name);
    } else if (!value.is_object() && value.kind() != JsonKind::kNull) {
      fields.Wrong(name, "must be an object, or null to remove all annotations");
    } else if (value.raw().size() > kPatchBytesMax) {
      fields.Wrong(name, absl::StrCat("must have at most ", kPatchBytesMax, " bytes"));
    } else {
      patch = value.raw();
    }
  }
  if (patch.empty()) fields.Missing("annotations");
  // An event stream needs each event on one line. In valid JSON, a line break is only white space.
  std::erase_if(patch, [](char c) { return c == '\n' || c == '\r'; });
  return patch;
}

std::optional<std::string> ApplyAnnotationPatch(std::string_view current, std::string_view patch,
                                                std::vector<FieldError>* errors) {
  std::string merged = patch == "null" ? "{}" : MergePatch(current, patch);
  if (merged.size() <= limits::kAnnotationsBytesMax) return merged;
  const BodyPath top;
  BodyFields(&top, errors)
      .Wrong("annotations", absl::StrCat("would exceed ", limits::kAnnotationsBytesMax,
                                         " bytes after merging with the existing annotations; nothing was "
                                         "changed. Set fields to null to remove them"));
  return std::nullopt;
}

}  // namespace paxledger
