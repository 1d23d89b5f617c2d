#pragma once

#include <string>

#include "api/v1/common/handlers.h"

namespace paxledger {

/// Reads the body as `ledgerctl import` reads a file, and says what that would post. Writes nothing.
Task<HttpResponse> PostImportPreview(ApiContext& context, Call call);

/// Where the archive has the marks of one source's rows.
inline std::string ShelfOfMarks(const std::string& ledger, const std::string& series) {
  return "marks/" + ledger + "/" + series;
}

}  // namespace paxledger
