// Posts a payment for each line "DEBIT CREDIT AMOUNT [ID]" of its input, and prints its id and what became of it.
// usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY [PAXLEDGER_LEDGER=main] pay [SECONDS FOR EACH]
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <cstdlib>
#include <iostream>
#include <random>
#include <sstream>
#include <string>
#include <variant>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "api/client.h"

namespace {

std::string MakeId() {
  std::random_device random;
  return absl::StrFormat("%08x%08x%08x%08x", random(), random(), random(), random());
}

/// A text member of a JSON object; empty where there is none.
std::string Member(const std::string& json, const char* name) {
  boost::json::error_code error;
  const boost::json::value document = boost::json::parse(json, error);
  const boost::json::value* member = document.is_object() ? document.get_object().if_contains(name) : nullptr;
  return member != nullptr && member->is_string() ? std::string(member->get_string()) : std::string();
}

std::string Outcome(const paxledger::ClientAnswer& answer) {
  namespace outcome = paxledger::outcome;
  const paxledger::CallOutcome result = paxledger::CallOutcomeOf(answer);
  if (std::holds_alternative<outcome::Done>(result)) return Member(answer.body, "status");
  if (std::holds_alternative<outcome::NotDone>(result)) return "not_done";
  if (std::holds_alternative<outcome::Unknown>(result)) return "unknown";  // give the line again with its id
  const auto* declined = std::get_if<outcome::Declined>(&result);
  std::cerr << (declined != nullptr ? "declined: " : "rejected: ") << Member(answer.body, "detail") << '\n';
  return "refused " + Member(answer.body, "code");
}

}  // namespace

int main(int argc, char** argv) {
  const char* endpoints = std::getenv("PAXLEDGER_ENDPOINTS");
  const char* ca = std::getenv("PAXLEDGER_CA");
  const char* key = std::getenv("PAXLEDGER_API_KEY");
  const char* proxy = std::getenv("PAXLEDGER_PROXY");
  const char* ledger = std::getenv("PAXLEDGER_LEDGER");
  const std::string target = absl::StrFormat("/v1/ledgers/%s/transfers", ledger == nullptr ? "main" : ledger);
  int seconds = 30;
  if (endpoints == nullptr || ca == nullptr || key == nullptr ||
      (argc > 1 && !absl::SimpleAtoi(argv[1], &seconds))) {
    std::cerr << "usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY pay [SECONDS]\n";
    return 2;
  }
  auto client = paxledger::Client::Create({.endpoints = absl::StrSplit(endpoints, ','),
                                           .ca_file = ca,
                                           .api_key = key,
                                           .proxy = proxy == nullptr ? "" : proxy});
  if (!client.ok()) {
    std::cerr << client.status().message() << '\n';
    return 2;
  }
  for (std::string line; std::getline(std::cin, line);) {
    std::string debit;
    std::string credit;
    std::string amount;  // as text, so that nothing rounds it
    std::string id;
    std::istringstream(line) >> debit >> credit >> amount >> id;
    if (id.empty()) id = MakeId();  // before the first attempt: it is what makes a retry safe
    const boost::json::object transfer{
        {"id", id}, {"debit_account", debit}, {"credit_account", credit}, {"amount", amount}};
    const paxledger::ClientAnswer answer = (*client)->Call({.method = paxledger::HttpMethod::kPost,
                                                            .target = target,
                                                            .body = boost::json::serialize(transfer),
                                                            .timeout = absl::Seconds(seconds)});
    if (!answer.failure.ok()) std::cerr << answer.failure.message() << '\n';
    std::cout << id << ' ' << Outcome(answer) << '\n' << std::flush;
  }
  return 0;
}
