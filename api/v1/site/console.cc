#include "api/v1/site/console.h"

#include <algorithm>
#include <string>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "api/middleware/authentication/admission.h"
#include "base/bytes.h"
#include "cluster/settings.h"

namespace paxledger {
namespace {

/// A policy can name hosts and IPv4 addresses only. Any other character could begin a directive of its own.
bool FitsPolicy(std::string_view address) {
  return !address.empty() && std::ranges::all_of(address, [](char c) {
    return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '.' || c == '-' || c == ':';
  });
}

std::string Policy(const FleetView& fleet, std::span<const ConsoleSignIn> sign_ins) {
  std::string policy =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'";
  for (const NodeEntry& node : fleet.directory.nodes) {
    if (node.state != NodeState::kGone && FitsPolicy(node.https_address))
      absl::StrAppend(&policy, " https://", node.https_address);
  }
  for (const ConsoleSignIn& sign_in : sign_ins) {
    for (const std::string& origin : sign_in.origins) absl::StrAppend(&policy, " ", origin);
  }
  return policy.append(
      "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'");
}

/// Leaves no character that means something in HTML or in a query string.
std::string PercentEncoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    absl::StrAppend(&encoded,
                    absl::ascii_isalnum(byte) ? std::string(1, c) : absl::StrFormat("%%%02X", byte));
  }
  return encoded;
}

/// console/src/api/single-sign-on.ts reads these.
std::string SignInTags(std::span<const ConsoleSignIn> sign_ins) {
  std::string tags;
  for (const ConsoleSignIn& one : sign_ins) {
    absl::StrAppend(&tags, R"(<meta name="sign-in" content="name=)", PercentEncoded(one.name),
                    "&amp;issuer=", PercentEncoded(one.issuer),
                    "&amp;client_id=", PercentEncoded(one.client_id),
                    "&amp;scope=", PercentEncoded(one.scope),
                    "&amp;parameters=", PercentEncoded(one.parameters), "\" />\n");
  }
  return tags;
}

/// Whether gzip is named, and not with the weight 0 (RFC 9110, 12.5.3).
bool TakesGzip(std::string_view accept_encoding) {
  for (const absl::string_view part : absl::StrSplit(ToAbsl(accept_encoding), ',')) {
    const size_t semicolon = part.find(';');
    if (!absl::EqualsIgnoreCase(absl::StripAsciiWhitespace(part.substr(0, semicolon)), "gzip")) continue;
    if (semicolon == absl::string_view::npos) return true;
    return part.find_first_of("123456789", semicolon) != absl::string_view::npos;
  }
  return false;
}

}  // namespace

std::optional<HttpResponse> ConsolePage(const FleetView& fleet, std::span<const ConsoleSignIn> sign_ins) {
  if (ConsoleIndex().empty()) return std::nullopt;
  HttpResponse response;
  response.content_type = "text/html; charset=utf-8";
  response.AddHeader("Vary", "Accept");
  response.AddHeader("Content-Security-Policy", Policy(fleet, sign_ins));
  response.AddHeader("X-Content-Type-Options", "nosniff");
  response.body = ConsoleIndex();
  response.body.insert(response.body.find("</head>"), SignInTags(sign_ins));
  return response;
}

Task<HttpResponse> GetConsoleAsset(ApiContext& /*context*/, Call call) {
  const std::span<const ConsoleAsset> assets = ConsoleAssets();
  const auto asset = std::ranges::find(assets, std::string_view(call.id), &ConsoleAsset::name);
  if (asset == assets.end()) co_return ProblemAt(ApiCode::kNotFound, call.path);
  const bool packs = TakesGzip(call.accept_encoding);
  HttpResponse response;
  response.content_type = asset->media_type;
  response.AddHeader("Cache-Control", "public, max-age=31536000, immutable");
  response.AddHeader("Vary", "Accept-Encoding");
  response.AddHeader("X-Content-Type-Options", "nosniff");
  if (packs) response.AddHeader("Content-Encoding", "gzip");
  response.body = packs ? asset->gzipped : asset->bytes;
  co_return response;
}

}  // namespace paxledger
