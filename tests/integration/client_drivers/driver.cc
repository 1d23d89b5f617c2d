// See README.md.
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <boost/json.hpp>
#include <cstdlib>
#include <iostream>
#include <map>
#include <span>
#include <string>
#include <variant>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "api/client.h"

namespace {

std::string Variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

int Audit(paxledger::Client& client) {
  const std::string reports = "/v1/ledgers/main/audit/reports";
  const paxledger::ClientAnswer begun = client.Call({.method = paxledger::HttpMethod::kPost,
                                                     .target = reports,
                                                     .body = "{}",
                                                     .repeat = paxledger::Repeat::kNever});
  const absl::StatusOr<std::string> job = paxledger::WaitForJob(
      client, reports + "/" + boost::json::parse(begun.body).at("id").as_string().c_str());
  if (!job.ok()) {
    std::cerr << job.status().message() << '\n';
    return 1;
  }
  const paxledger::ClientAnswer report = client.Call(
      {.target = reports + "/" + boost::json::parse(*job).at("result").at("report").as_string().c_str()});
  std::cout << boost::json::parse(report.body).at("verdict").as_string().c_str() << '\n';
  return 0;
}

int Order(paxledger::Client& client, const std::string& id) {
  using paxledger::HttpMethod;
  const auto call = [&](HttpMethod method, const std::string& path, const char* body,
                        const char* if_match = "") {
    return boost::json::parse(
        client
            .Call({.method = method,
                   .target = absl::StrReplaceAll("/v1/ledgers/main" + path, {{"$ID", id}}),
                   .body = absl::StrReplaceAll(body, {{"$ID", id}}),
                   .if_match = if_match})
            .body);
  };
  const auto text = [](const boost::json::value& of, const char* name) {
    return of.at(name).as_string().c_str();
  };
  call(HttpMethod::kPost, "/transactions", R"({"id":"$ID","pending":true,"transfers":[
      {"name":"sale","sources":[{"account":"$ID","overdraft":true},{"account":"bank","unlimited":true}],"credit_account":"shop","amount":"900"},
      {"name":"fee","debit_account":"shop","credit_account":"fees","share":{"of":"sale","rate":"1/3","round":"down","max":"400"}}]})");
  call(HttpMethod::kPost, "/transactions/$ID/adjust", R"({"id":"$ID:more","transfers":{"sale":"1500"}})");
  call(HttpMethod::kPost, "/transactions/$ID/capture", "{}");
  call(HttpMethod::kPost, "/transactions/$ID/refund", R"({"id":"$ID:refund","rest":true})");
  call(HttpMethod::kPost, "/transactions/$ID/refund",
       R"({"id":"$ID:chargeback","amount":"300","force":true,"over_refund":true})");
  const std::string annotations = "/transactions/$ID/annotations";
  call(HttpMethod::kPatch, annotations, R"({"annotations":{"case":"$ID","old":"x"}})", R"("0")");
  std::cout << text(call(HttpMethod::kPatch, annotations, R"({"annotations":{"old":"y"}})", R"("0")"), "code")
            << '\n';
  call(HttpMethod::kPatch, annotations, R"({"annotations":{"old":null}})");
  const boost::json::value shown = call(HttpMethod::kGet, "/transactions/$ID?with_annotations=true", "");
  for (const boost::json::value& leg : shown.at("transfers").as_array())
    std::cout << text(leg, "name") << ' ' << text(leg, "captured") << ' ' << text(leg, "refunded") << '\n';
  for (const auto& member : shown.at("annotations").as_object())
    std::cout << shown.at("annotations_version").as_int64() << ' ' << member.key_c_str() << '\n';
  const boost::json::value found = call(HttpMethod::kGet, "/transactions?annotations.case=$ID", "");
  for (const boost::json::value& one : found.at("data").as_array()) std::cout << text(one, "id") << '\n';
  const boost::json::value sheet =
      call(HttpMethod::kGet, "/reports/balance-sheet?in=EUR/2&rate=USD/2:0.5", "");
  std::cout << text(sheet, "in") << ' ' << text(sheet.at("rates").at(0), "rate") << '\n';
  call(HttpMethod::kPost, "/transactions",
       R"({"id":"$ID:cart","customer":{"pays":["lamp","rug"],"receives":["coupon"]},"transfers":[
      {"name":"lamp","debit_account":"bank","credit_account":"shop","amount":"600"},
      {"name":"rug","debit_account":"bank","credit_account":"shop","amount":"400"},
      {"name":"coupon","debit_account":"fees","credit_account":"bank","share":{"of":["lamp","rug"],"amount":"100"}}]})");
  const boost::json::value refund =
      call(HttpMethod::kPost, "/transactions/$ID:cart/refund", R"({"id":"$ID:rug","only":["rug"]})");
  for (const boost::json::value& leg : refund.at("transfers").as_array())
    std::cout << text(leg, "customer") << ' ' << text(leg, "amount") << '\n';
  return 0;
}

int Advice(paxledger::Client& client, const std::string& account) {
  const auto call = [&](paxledger::HttpMethod method, const std::string& path, const char* body) {
    return boost::json::parse(client
                                  .Call({.method = method,
                                         .target = "/v1/ledgers/main" + path,
                                         .body = absl::StrReplaceAll(body, {{"$ID", account}})})
                                  .body);
  };
  const auto text = [](const boost::json::value& of, const char* pointer) {
    return of.at_pointer(pointer).as_string().c_str();
  };
  const boost::json::value late =
      call(paxledger::HttpMethod::kPost, "/holds/batch",
           R"({"holds":[{"id":"$ID-late","capture":"$ID-hold","amount":"1500","advice":true}]})");
  const boost::json::value read = call(paxledger::HttpMethod::kGet, "/transfers/" + account + "-late", "");
  std::cout << text(late, "/data/0/status") << ' ' << read.at("advice") << ' ' << text(read, "/author/caller")
            << '\n';
  const boost::json::value changed =
      call(paxledger::HttpMethod::kPatch, "/accounts/" + account, R"({"overdraft":"100","force":true})");
  std::cout << text(changed, "/balances/overdraft_used") << ' ' << text(changed, "/balances/overdraft_left")
            << '\n';
  const boost::json::value items = call(paxledger::HttpMethod::kPost, "/transfers/batch", R"({"transfers":[
      {"id":"$ID-small","debit_account":"$ID","credit_account":"shop","amount":"5","force":true},
      {"id":"$ID-large","debit_account":"$ID","credit_account":"shop","amount":"9000","advice":true}]})");
  std::cout << text(items, "/data/0/status") << ' ' << text(items, "/data/1/status") << ' '
            << text(items, "/data/1/code") << '\n';
  return 0;
}

int Send(paxledger::Client& client, const std::string& method, const char* target, const char* body) {
  using paxledger::HttpMethod;
  const std::map<std::string, HttpMethod> methods{{"GET", HttpMethod::kGet},
                                                  {"POST", HttpMethod::kPost},
                                                  {"PUT", HttpMethod::kPut},
                                                  {"PATCH", HttpMethod::kPatch}};
  const paxledger::ClientAnswer answer =
      client.Call({.method = methods.at(method), .target = target, .body = body});
  constexpr std::array kOutcomes{"done", "declined", "rejected", "unknown", "not_done"};
  std::cout << kOutcomes.at(paxledger::CallOutcomeOf(answer).index()) << ' ' << answer.http_status << ' '
            << answer.body << '\n';
  return 0;
}

/// No payment is repeated, so one that meets another process on its connection fails.
int PayInChildren(paxledger::Client& client, const char* account) {
  const auto pay = [&](int n) {
    const boost::json::object transfer{{"id", absl::StrCat(getpid(), "-", n)},
                                       {"debit_account", "bank"},
                                       {"credit_account", account},
                                       {"amount", "1"}};
    return client
               .Call({.method = paxledger::HttpMethod::kPost,
                      .target = "/v1/ledgers/main/transfers",
                      .body = boost::json::serialize(transfer),
                      .repeat = paxledger::Repeat::kNever,
                      .prefer = 0})
               .http_status == 201;
  };
  bool is_paid = pay(0);
  for (int child = 0; child < 4; ++child) {
    if (fork() == 0) break;
  }
  for (int n = 1; n <= 20; ++n) is_paid = is_paid && pay(n);
  for (int status = 0; wait(&status) > 0;) is_paid = is_paid && status == 0;
  return is_paid ? 0 : 1;
}

int PayTogether(paxledger::Client& client, const char* account, int count) {
  int left = count;
  for (int n = 1; n <= count; ++n) {
    const boost::json::object transfer{{"id", absl::StrCat(account, "-", n)},
                                       {"debit_account", n % 10 == 0 ? "missing" : "bank"},
                                       {"credit_account", account},
                                       {"amount", absl::StrCat(n)}};
    client.Send(
        {.method = paxledger::HttpMethod::kPost,
         .target = "/v1/ledgers/main/transfers",
         .body = boost::json::serialize(transfer),
         .timeout = absl::Seconds(8)},
        [&, n](const paxledger::ClientAnswer& answer) {
          std::string outcome = "unknown";
          if (!std::holds_alternative<paxledger::outcome::Unknown>(paxledger::CallOutcomeOf(answer)))
            outcome =
                boost::json::parse(answer.body).at(answer.http_status < 300 ? "amount" : "code").as_string();
          std::cout << n << ' ' << outcome << '\n';
          if (--left == 0) client.Stop();
        });
  }
  client.Run();
  return 0;
}

}  // namespace

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape) the test fails then, as it should
  const std::span<char*> words(argv, static_cast<size_t>(argc));
  const std::string command = argc < 2 ? "" : words[1];
  auto client = paxledger::Client::Create({.endpoints = absl::StrSplit(Variable("PAXLEDGER_ENDPOINTS"), ','),
                                           .ca_file = Variable("PAXLEDGER_CA"),
                                           .api_key = Variable("PAXLEDGER_API_KEY"),
                                           .combine = command == "combine"});
  if (!client.ok()) return 2;
  if (command == "combine") return PayTogether(**client, words[2], std::stoi(words[3]));
  if (command == "audit") return Audit(**client);
  if (command == "order") return Order(**client, words.back());
  if (command == "advice") return Advice(**client, words.back());
  if (command == "send") return Send(**client, words[2], words[3], words[4]);
  if (command == "fork") return PayInChildren(**client, words.back());
  int count = 0;
  int seconds = 0;
  if (argc != 5 || !absl::SimpleAtoi(words[3], &count) || !absl::SimpleAtoi(words[4], &seconds)) return 2;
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
