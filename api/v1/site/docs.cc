#include "api/v1/site/docs.h"

#include "api/v1/common/handlers.h"

namespace paxledger {

Task<HttpResponse> GetDocs(ApiContext&, Call) {
  HttpResponse response;
  response.content_type = "text/html; charset=utf-8";
  response.AddHeader("Content-Security-Policy", ReferencePagePolicy());
  response.body = ReferencePage();
  co_return response;
}

}  // namespace paxledger
