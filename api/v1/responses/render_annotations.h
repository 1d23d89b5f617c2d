#pragma once

#include <string>

#include "api/http/wire/message.h"
#include "base/json/json_fields.h"
#include "services/auth/scopes.h"
#include "txn/shard/annotation_record.h"

namespace paxledger {

/// The body of the annotations resource. A caller who may not read transfers gets only the version.
HttpResponse RenderAnnotations(const AnnotationRecord& record, Scopes may);
/// Adds `annotations` and `annotations_version` to the JSON object at the end of `object`.
void AddAnnotations(std::string* object, const AnnotationRecord& record);
/// The fields of an `annotated` event.
void AddAnnotatedEvent(JsonFields& to, const AnnotationRecord& record);

}  // namespace paxledger
