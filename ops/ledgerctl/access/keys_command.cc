#include <fcntl.h>
#include <openssl/rand.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "absl/time/clock.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/durable_file.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "services/auth/key_forms.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl keys";
constexpr char kKeys[] = "/v1/access/keys";
constexpr char kRefused[] = "/v1/access/refused-tokens";
constexpr char kHelp[] = R"(Manage API keys and block JWTs.

Usage: ledgerctl keys COMMAND [flags]

Keys are valid in all data centres. See docs/guides/access.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or the item was not found
  2  the command line is wrong
  3  the outcome is not known: run the same command again
  4  no node could process the request
)";

std::vector<Flag> KeysFlags() {
  return WithConnectionFlags(
      {{"scopes", "WHAT,...", "",
        "scopes, or roles: reader, payer, opener, corrector, auditor, operator, admin (required)"},
       {"ledgers", "NAME,...", "", "the ledgers that the key may use, such as main,shop-* (default: all)"},
       {"person", "WHO", "", "the key's owner, for approvals (default: the key's name)"},
       {"expires", "TIME", "", "when the key expires, such as 2030-01-31T00:00:00Z, or never"},
       {"test", "", "", "allow the key in sandbox ledgers only"},
       {"rate", "N", "", "the rate limit, in items per second"},
       {"burst", "N", "", "the most items that the key may send at once; needs --rate"},
       {"overlap", "DURATION", "", "how long the old credential stays valid; 0 ends it now (default: 1d)"},
       {"key-file", "FILE", "", "the file with the secret; created if missing"},
       {"certificate-sha256", "DIGITS", "", "the SHA-256 fingerprint of a client certificate"},
       {"certificate-name", "NAME", "", "a subject alternative name in certificates from the client CA"},
       {"until", "TIME", "", "when the block ends (default: never)"},
       {"max", "N", "0", "show at most this many; 0 shows all"},
       kAllFlag});
}

/// Eight digits by which a scanner tells a key from what only looks like one.
std::string Checksum(std::string_view text) { return Sha256(text).hex().substr(0, 8); }

/// What the file holds; where it is not there a new one, which is durable in it before the cluster hears of it.
absl::StatusOr<std::string> SecretIn(const std::string& path, std::string_view prefix) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (file >= 0) {
    ::close(file);
    Digest random;
    Check(RAND_bytes(random.bytes.data(), sizeof(random.bytes)) == 1, "the machine gives random numbers");
    const std::string secret = std::string(prefix) + random.hex();
    absl::Status written = ReplaceFile(path, absl::StrCat(secret, Checksum(secret), "\n"), 0600);
    if (!written.ok()) return written;
  } else if (errno != EEXIST) {
    return absl::FailedPreconditionError(absl::StrCat("cannot write ", path, ": ", std::strerror(errno)));
  }
  absl::StatusOr<std::string> secret = ReadFile(path);
  if (!secret.ok()) return secret;
  absl::StripAsciiWhitespace(&*secret);
  const size_t checked = prefix.size() + 2 * sizeof(Digest::bytes);
  if (secret->size() > checked && secret->starts_with(prefix) &&
      secret->substr(checked) == Checksum(secret->substr(0, checked)))
    return secret;
  return absl::FailedPreconditionError(
      absl::StrCat(path, " already exists, but does not contain a valid key that starts with ",
                   ToAbsl(prefix), ". Pass a different --key-file"));
}

/// A number of seconds, which may be 0, or a duration.
absl::StatusOr<uint64_t> OverlapSeconds(const Arguments& arguments) {
  if (absl::StatusOr<uint64_t> seconds = arguments.GetNumber("overlap", 0, UINT32_MAX); seconds.ok())
    return seconds;
  const absl::StatusOr<absl::Duration> overlap = arguments.GetDuration("overlap");
  if (!overlap.ok()) return overlap.status();
  return static_cast<uint64_t>(absl::ToInt64Seconds(absl::Ceil(*overlap, absl::Seconds(1))));
}

/// What the flags say of a new key or a rotation, but for a secret.
/// Errors: kInvalidArgument
absl::StatusOr<boost::json::object> FieldsOf(const Arguments& arguments) {
  boost::json::object body;
  for (const char* flag : {"scopes", "ledgers"}) {
    if (!arguments.Given(flag)) continue;
    boost::json::array& list = body[flag].emplace_array();
    for (const absl::string_view word : absl::StrSplit(arguments.Get(flag), ','))
      list.emplace_back(ToStd(word));
  }
  for (const auto& [flag, member] : {std::pair("person", "person"), std::pair("expires", "expires_at"),
                                     std::pair("certificate-sha256", "certificate_sha256"),
                                     std::pair("certificate-name", "certificate_name")}) {
    if (arguments.Given(flag)) body[member] = arguments.Get(flag);
  }
  for (const auto& [flag, member] :
       {std::pair("rate", "rate"), std::pair("burst", "burst"), std::pair("overlap", "overlap_seconds")}) {
    if (!arguments.Given(flag)) continue;
    const absl::StatusOr<uint64_t> number = std::string_view(flag) == "overlap"
                                                ? OverlapSeconds(arguments)
                                                : arguments.GetNumber(flag, 0, UINT32_MAX);
    if (!number.ok()) return number.status();
    body[member] = *number;
  }
  if (arguments.Get("expires") == "never") body["expires_at"] = nullptr;
  if (arguments.Given("test")) body["test"] = true;
  if (arguments.Given("key-file") + arguments.Given("certificate-sha256") +
          arguments.Given("certificate-name") !=
      1)
    return absl::InvalidArgumentError(
        "one of --key-file, --certificate-sha256 and --certificate-name is needed");
  return body;
}

std::string Joined(const boost::json::object& object, std::string_view name) {
  std::vector<std::string> words;
  for (const boost::json::value& word : JsonArray(object, name)) {
    if (word.is_string()) words.emplace_back(word.get_string());
  }
  return absl::StrJoin(words, ",");
}

/// Of a key, the caller, or a refusal.
void PrintRecord(const boost::json::object& record) {
  const char* title = record.contains("name") ? "name" : "issuer";
  TextTable table({title, JsonText(record, title)});
  for (const char* name : {"person", "source", "proof", "status", "scopes", "ledgers", "expires_at", "rate",
                           "burst", "made_at", "made_by", "revoked_at", "claim", "value", "until"}) {
    const boost::json::value* value = record.if_contains(name);
    if (value == nullptr || value->is_null()) continue;
    table.Add({name, value->is_array()    ? Joined(record, name)
                     : value->is_number() ? absl::StrCat(JsonInteger(record, name))
                                          : JsonText(record, name)});
  }
  WriteTable(table);
  if (!record.contains("proofs")) return;
  TextTable proofs({"credential", "kind", "hint", "created at", "ends at", "last used (hour)"});
  for (const boost::json::object& proof : JsonObjects(record, "proofs")) {
    proofs.Add({absl::StrCat(JsonInteger(proof, "number")), JsonText(proof, "kind"), JsonText(proof, "hint"),
                JsonText(proof, "made_at"), JsonText(proof, "ends_at"), JsonText(proof, "last_used_hour")});
  }
  WriteTable(proofs);
}

ExitCode Ask(const Arguments& arguments, Client& client, ClientRequest request) {
  const ClientAnswer answer = client.Call(std::move(request));
  const absl::StatusOr<boost::json::object> record = ReadObject(answer);
  if (!record.ok()) return ReportFailure(kName, record.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    PrintRecord(*record);
  }
  return ExitCode::kOk;
}

/// Until the endpoints that answer know it, so that a script's next command does not meet one that has yet to hear.
void AwaitSecret(const Arguments& arguments, std::string secret) {
  absl::StatusOr<ClientOptions> options = ReadClientOptions(arguments, 1);
  if (!options.ok()) return;
  options->api_key = std::move(secret);
  const size_t doors = options->endpoints.size();
  const absl::StatusOr<std::unique_ptr<Client>> client = Client::Create(*std::move(options));
  const absl::Time until = absl::Now() + absl::Seconds(3);
  for (size_t door = 0; client.ok() && door < doors && absl::Now() < until;) {
    const ClientAnswer answer =
        (*client)->Call({.target = "/v1/access/self", .timeout = absl::Seconds(1), .only = door});
    if (answer.http_status == 401) {
      (*client)->After(absl::Milliseconds(250), [&client] { (*client)->Stop(); });
      (*client)->Run();
    } else {
      ++door;
    }
  }
}

ExitCode MakeOrRotate(const Arguments& arguments, Client& client) {
  const std::string& name = arguments.positional()[1];
  const bool makes = arguments.positional()[0] != "rotate";
  absl::StatusOr<boost::json::object> body = FieldsOf(arguments);
  absl::Status wrong = body.status();
  if (makes && !arguments.Given("scopes")) wrong.Update(absl::InvalidArgumentError("--scopes is needed"));
  if (!wrong.ok()) return ReportUsage(kName, wrong);
  bool is_test = arguments.Given("test");
  const std::string path = absl::StrCat(kKeys, "/", UrlEncode(name));
  if (makes) {
    (*body)["name"] = name;
  } else {
    const absl::StatusOr<boost::json::object> key = ReadObject(client.Call({.target = path}));
    if (!key.ok()) return ReportFailure(kName, key.status());
    is_test = JsonTrue(*key, "test");
  }
  absl::StatusOr<std::string> secret = std::string();
  if (arguments.Given("key-file")) {
    secret = SecretIn(arguments.Get("key-file"), is_test ? kTestKeyPrefix : kLiveKeyPrefix);
    if (!secret.ok()) return ReportFailure(kName, secret.status());
    (*body)["sha256"] = Sha256(*secret).hex();
  }
  const ExitCode code = Ask(arguments, client,
                            {.method = HttpMethod::kPost,
                             .target = makes ? kKeys : path + "/rotate",
                             .body = boost::json::serialize(*body)});
  if (code == ExitCode::kOk && !secret->empty()) AwaitSecret(arguments, *std::move(secret));
  return code;
}

ExitCode List(const Arguments& arguments, Client& client) {
  TextTable table({"key", "person", "status", "scopes", "ledgers", "expires at", "last used (hour)"});
  return ShowList(
      kName, arguments, client, {kKeys}, &table, [&](const boost::json::object& key, const auto&) {
        std::string used;
        for (const boost::json::object& proof : JsonObjects(key, "proofs"))
          used = std::max(used, JsonText(proof, "last_used_hour"));
        table.Add({JsonText(key, "name"), JsonText(key, "person"), JsonText(key, "status"),
                   Joined(key, "scopes"), Joined(key, "ledgers"), JsonText(key, "expires_at"), used});
      });
}

ExitCode ListRefused(const Arguments& arguments, Client& client) {
  TextTable table({"issuer", "claim", "value", "until"});
  return ShowList(kName, arguments, client, {kRefused}, &table,
                  [&](const boost::json::object& row, const auto&) {
                    table.Add({JsonText(row, "issuer"), JsonText(row, "claim"), JsonText(row, "value"),
                               JsonText(row, "until")});
                  });
}

ExitCode Self(const Arguments& arguments, Client& client) {
  return Ask(arguments, client, {.target = "/v1/access/self"});
}

ExitCode Refuse(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  boost::json::object body{{"issuer", given[1]}, {"claim", given[2]}, {"value", given[3]}};
  if (arguments.Given("until")) body["until"] = arguments.Get("until");
  return Ask(arguments, client,
             {.method = HttpMethod::kPost, .target = kRefused, .body = boost::json::serialize(body)});
}

ExitCode ShowOrRevoke(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  return Ask(arguments, client,
             {.method = given[0] == "revoke" ? HttpMethod::kDelete : HttpMethod::kGet,
              .target = absl::StrCat(kKeys, "/", UrlEncode(given[1]))});
}

}  // namespace

CliCommand KeysCommand() {
  const std::string proof = " key-file certificate-sha256 certificate-name";
  return {kName,
          kHelp,
          KeysFlags(),
          kExitCodes,
          {
              // --ledger alone looks like a restriction, but would make a key for all ledgers.
              {"create|make NAME",
               "scopes ledgers person expires test rate burst" + proof,
               MakeOrRotate,
               {Needs("burst", "rate"), Needs("ledger", "ledgers")}},
              {"rotate NAME", "overlap expires" + proof, MakeOrRotate},
              {"list", "max all", List, {kAllOrMax}},
              {"get|show NAME", "", ShowOrRevoke},
              {"revoke NAME", "", ShowOrRevoke},
              {"self", "", Self},
              {"block|refuse ISSUER CLAIM VALUE", "until", Refuse},
              {"blocked|refused", "max all", ListRefused, {kAllOrMax}},
          }};
}

}  // namespace paxledger
