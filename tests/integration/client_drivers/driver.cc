// See README.md.
#include <boost/json.hpp>
#include <cstdlib>
#include <iostream>
#include <span>
#include <string>
#include <variant>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "api/client.h"

namespace {

std::string Variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape) the test fails then, as it should
  const std::span<char*> words(argv, static_cast<size_t>(argc));
  int count = 0;
  int seconds = 0;
  if (argc != 5 || !absl::SimpleAtoi(words[3], &count) || !absl::SimpleAtoi(words[4], &seconds)) return 2;
  auto client = paxledger::Client::Create({.endpoints = absl::StrSplit(Variable("PAXLEDGER_ENDPOINTS"), ','),
                                           .ca_file = Variable("PAXLEDGER_CA"),
                                           .api_key = Variable("PAXLEDGER_API_KEY")});
  if (!client.ok()) return 2;
  boost::json::array transfers;
  for (int n = 0; n < count; ++n) {
    transfers.emplace_back(boost::json::object{{"id", absl::StrCat(words[2], "-", n)},
                                               {"debit_account", "bank"},
                                               {"credit_account", words[2]},
                                               {"amount", "1"}});
  }
  const paxledger::ClientAnswer answer =
      (*client)->Call({.method = paxledger::HttpMethod::kPost,
                       .target = "/v1/ledgers/main/transfers/batch",
                       .body = boost::json::serialize(boost::json::object{{"transfers", transfers}}),
                       .timeout = absl::Seconds(seconds)});
  const paxledger::CallOutcome outcome = paxledger::CallOutcomeOf(answer);
  if (std::holds_alternative<paxledger::outcome::Unknown>(outcome)) {
    for (int n = 0; n < count; ++n) std::cout << "in_doubt\n";
    return 0;
  }
  if (!std::holds_alternative<paxledger::outcome::Done>(outcome)) return 1;
  const boost::json::value results = boost::json::parse(answer.body);
  for (const boost::json::value& item : results.at("data").as_array())
    std::cout << item.at("status").as_string().c_str() << '\n';
  return 0;
}
