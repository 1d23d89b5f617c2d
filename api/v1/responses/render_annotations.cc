#include "api/v1/responses/render_annotations.h"

#include "api/http/wire/problem.h"

namespace paxledger {
namespace {

void AddAnnotationAuthor(JsonFields& to, const Author& author) {
  if (!author.caller.empty())
    JsonFields(to.Value("author")).Text("caller", author.caller).TextIfAny("person", author.person);
}

void AddAnnotationFields(JsonFields& to, const AnnotationRecord& record) {
  to.Json("annotations", record.annotations).Number("annotations_version", record.version);
}

}  // namespace

HttpResponse RenderAnnotations(const AnnotationRecord& record, Scopes may) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("transaction_id", record.transaction.id).Number("version", record.version);
    if (may.Has(Scope::kTransfersRead))
      AddAnnotationAuthor(to.Json("annotations", record.annotations), record.author);
  }
  return response;
}

void AddAnnotations(std::string* object, const AnnotationRecord& record) {
  std::string members;
  {
    JsonFields to(&members);
    AddAnnotationFields(to, record);
  }
  AddMembers(object, members);
}

void AddAnnotatedEvent(JsonFields& to, const AnnotationRecord& record) {
  AddAnnotationFields(to.Text("transaction_id", record.transaction.id), record);
  AddAnnotationAuthor(to, record.author);
}

}  // namespace paxledger
