#include "ops/ledgerctl/cli/consistency.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"

namespace paxledger {

std::string ConsistencyQuery(const Arguments& arguments) {
  if (arguments.Given("local")) return "&consistency=local";
  return arguments.Given("snapshot") ? absl::StrCat("&", kSnapshotParameter) : "";
}

ClientAnswer CallRead(Client& client, ClientRequest request) {
  ClientAnswer answer = client.Call(request);
  if (answer.http_status != 400 ||
      absl::StrReplaceAll({{kSnapshotParameter, "consistency=strong"}}, &request.target) == 0)
    return answer;
  return client.Call(std::move(request));
}

}  // namespace paxledger
