// Every call that writes, with any body: the answer is JSON or a binary audit page, and no fault of the server, and a node is handed only what a log takes.
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "api/http/routing/router.h"
#include "api/v1/common/routes.h"
#include "base/check.h"
#include "base/json/json_document.h"
#include "base/system_clock.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"
#include "txn/shard/command.h"

namespace paxledger {
namespace {

std::vector<const RouteSpec*> Writes() {
  std::vector<const RouteSpec*> writes;
  for (const RouteSpec& route : Routes()) {
    if (route.method != "GET") writes.push_back(&route);
  }
  return writes;
}

/// `input`: the call, what its path names and whether it is a dry run, then the body.
void Write(std::string_view input) {
  static const std::vector<const RouteSpec*> writes = Writes();
  static constexpr const char* kIds[] = {"alice", "hold-1", "pay-1~0", "dc1", "1"};
  const RouteSpec& route = *writes[static_cast<unsigned char>(input[0]) % writes.size()];
  const auto choice = static_cast<unsigned char>(input[1]);
  std::string target = absl::StrReplaceAll(
      ToAbsl(route.pattern), {{"{ledger}", "main"}, {"{id}", kIds[choice / 2 % std::size(kIds)]}});
  if (choice % 2 == 1 && route.Knows("dry_run")) target += "?dry_run=true";

  SystemClock clock;
  FakeService service;
  HandlerDoor door(service, clock);
  const HttpResponse response = door.Ask(
      HandlerDoor::Request(std::string(route.method), std::move(target), std::string(input.substr(2))));
  Check(response.status >= 200 && response.status < 500, "no body makes the server fail");
  const bool is_audit_page = response.status == 200 && response.content_type == "application/octet-stream";
  Check(response.body.empty() || is_audit_page || JsonDocument().Parse(response.body).ok(),
        absl::StrCat("the response of ", ToAbsl(route.pattern), " is JSON: ", response.body));
  for (const Transaction& body : service.executed_transactions()) {
    const Try of{{body.ledger, body.id}, TransactionDigest(body), 1};
    Check(DecodeTxnCommand(EncodeTxnCommand(ExecuteCommand{of, body, {}})).ok(),
          "a log takes what a door lets in");
  }
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  if (size >= 2) paxledger::Write({reinterpret_cast<const char*>(data), size});
  return 0;
}
