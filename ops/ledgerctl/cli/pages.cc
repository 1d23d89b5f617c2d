#include "ops/ledgerctl/cli/pages.h"

#include <algorithm>
#include <utility>

#include "absl/status/statusor.h"
#include "clients/cpp/src/upload_time.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

absl::Status ForEachListed(Client& client, const std::string& path_and_query,
                           absl::FunctionRef<bool(const boost::json::object&)> each,
                           std::string first_query) {
  for (std::string rest = std::move(first_query);;) {
    const absl::StatusOr<boost::json::object> page =
        ReadObject(client.Call({.target = path_and_query + rest, .server_deadline = absl::Seconds(20)}));
    if (!page.ok() || !std::ranges::all_of(JsonObjects(*page, "data"), each) || !JsonTrue(*page, "has_more"))
      return page.status();
    rest = "&cursor=" + UrlEncode(JsonText(*page, "next_cursor"));
  }
}

absl::Status PostRecord(Client& client, std::string path, std::string json) {
  ClientRequest request{.method = HttpMethod::kPost,
                        .target = std::move(path),
                        .body = std::move(json),
                        .server_deadline = absl::Seconds(20)};
  request.timeout += UploadTime(request.body.size());
  return AnswerStatus(client.Call(std::move(request)));
}

}  // namespace paxledger
