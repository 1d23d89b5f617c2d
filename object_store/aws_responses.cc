#include "object_store/aws_responses.h"

#include <algorithm>
#include <boost/json.hpp>
#include <boost/property_tree/ptree.hpp>
#include <boost/property_tree/xml_parser.hpp>
#include <exception>
#include <sstream>
#include <string_view>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/time/time.h"

namespace paxledger::object_store {
namespace {

using Xml = boost::property_tree::ptree;

constexpr size_t kErrorCodeBytesMax = 64;
constexpr int kXmlDepthMax = 32;

/// The XML parser recurses, so deep nesting must not reach it.
bool IsShallow(std::string_view text) {
  int depth = 0;
  for (size_t at = text.find('<'); at != std::string_view::npos; at = text.find('<', at + 1)) {
    const size_t end = text.find('>', at);
    if (end == std::string_view::npos) return false;
    const std::string_view tag = text.substr(at + 1, end - at - 1);
    at = end;
    if (tag.starts_with('!') || tag.starts_with('?')) continue;
    if (tag.starts_with('/')) {
      depth = std::max(depth - 1, 0);
    } else if (!tag.ends_with('/') && ++depth > kXmlDepthMax) {
      return false;
    }
  }
  return true;
}

/// Empty where it is none.
Xml ReadXml(const std::string& text) {
  Xml xml;
  if (!IsShallow(text)) return xml;
  try {
    std::istringstream in(text);
    boost::property_tree::read_xml(in, xml);
  } catch (const std::exception&) {
    return {};
  }
  return xml;
}

std::string XmlText(const Xml& xml, const std::string& path) {
  const auto child = xml.get_child_optional(path);
  return child.has_value() ? child->data() : "";
}

std::optional<int64_t> ParseTimestamp(const std::string& text) {
  absl::Time time;
  if (!absl::ParseTime(absl::RFC3339_full, text, &time, nullptr)) return std::nullopt;
  return absl::ToUnixMicros(time);
}

std::optional<AwsCredentials> WithExpiry(AwsCredentials credentials, const std::string& expiration) {
  if (!AreUsable(credentials)) return std::nullopt;
  if (expiration.empty()) return credentials;
  const std::optional<int64_t> expires_us = ParseTimestamp(expiration);
  if (!expires_us.has_value()) return std::nullopt;
  credentials.expires_us = std::max<int64_t>(*expires_us, 1);
  return credentials;
}

boost::json::object ReadJsonObject(const std::string& json) {
  boost::system::error_code error;
  boost::json::value value = boost::json::parse(json, error);
  return value.is_object() ? std::move(value.get_object()) : boost::json::object();
}

std::optional<AwsCredentials> CredentialsOf(const boost::json::object& object, const char* token_key) {
  const auto text = [&object](const char* key) {
    const boost::json::value* value = object.if_contains(key);
    if (value == nullptr || !value->is_string()) return std::string();
    return std::string(value->get_string().data(), value->get_string().size());
  };
  return WithExpiry({text("AccessKeyId"), text("SecretAccessKey"), text(token_key)}, text("Expiration"));
}

}  // namespace

bool AreUsable(const AwsCredentials& credentials) {
  const std::string all = absl::StrCat(credentials.key_id, credentials.secret, credentials.session);
  return !credentials.key_id.empty() && !credentials.secret.empty() &&
         std::none_of(all.begin(), all.end(), [](unsigned char c) { return absl::ascii_iscntrl(c); });
}

std::optional<AwsCredentials> ParseProcessCredentials(const std::string& json) {
  const boost::json::object object = ReadJsonObject(json);
  const boost::json::value* version = object.if_contains("Version");
  if (version == nullptr || !version->is_int64() || version->get_int64() != 1) return std::nullopt;
  return CredentialsOf(object, "SessionToken");
}

std::optional<AwsCredentials> ParseContainerCredentials(const std::string& json) {
  return CredentialsOf(ReadJsonObject(json), "Token");
}

std::optional<AwsCredentials> ParseStsCredentials(const std::string& xml, const std::string& action) {
  const Xml document = ReadXml(xml);
  const auto text = [&](const char* key) {
    const std::string path = absl::StrCat(action, "Response.", action, "Result.Credentials.", key);
    return std::string(absl::StripAsciiWhitespace(XmlText(document, path)));
  };
  return WithExpiry({text("AccessKeyId"), text("SecretAccessKey"), text("SessionToken")}, text("Expiration"));
}

std::string ParseErrorCode(const std::string& xml) {
  const Xml document = ReadXml(xml);
  std::string code = XmlText(document, "Error.Code") + XmlText(document, "ErrorResponse.Error.Code");
  const bool plain =
      code.size() <= kErrorCodeBytesMax &&
      std::all_of(code.begin(), code.end(), [](unsigned char c) { return absl::ascii_isgraph(c); });
  if (!plain) code.clear();
  return code;
}

bool IsTransient(long http_status, const std::string& code) {
  if (http_status == 501 || code == "NotImplemented") return false;
  if (http_status >= 500 || http_status == 408 || http_status == 429) return true;
  // BadDigest, IncompleteBody and XAmzContentSHA256Mismatch mean that an upload was damaged on its way.
  for (const char* transient :
       {"BadDigest", "ConditionalRequestConflict", "IDPCommunicationError", "IncompleteBody", "InternalError",
        "OperationAborted", "RequestLimitExceeded", "RequestTimeout", "SlowDown", "Throttling",
        "ThrottlingException", "XAmzContentSHA256Mismatch"}) {
    if (code == transient) return true;
  }
  return false;
}

std::optional<ListingPage> ParseListing(const std::string& xml) {
  const Xml document = ReadXml(xml);
  ListingPage page;
  auto list = document.get_child_optional("ListVersionsResult");
  page.has_versions = list.has_value();
  if (!page.has_versions) list = document.get_child_optional("ListBucketResult");
  if (!list.has_value()) return std::nullopt;
  for (const auto& [tag, child] : *list) {
    if (tag == "CommonPrefixes") page.common_prefixes.push_back(XmlText(child, "Prefix"));
    if (tag != (page.has_versions ? "Version" : "Contents")) continue;
    ListingPage::Entry& entry = page.entries.emplace_back();
    entry.key = XmlText(child, "Key");
    if (!absl::SimpleAtoi(XmlText(child, "Size"), &entry.bytes)) return std::nullopt;
    if (!page.has_versions) continue;
    if (XmlText(child, "IsLatest") != "true") entry.version = XmlText(child, "VersionId");
    entry.stored_us = ParseTimestamp(XmlText(child, "LastModified")).value_or(0);
  }
  if (XmlText(*list, "IsTruncated") != "true") return page;
  page.next = XmlText(*list, page.has_versions ? "NextKeyMarker" : "NextContinuationToken");
  page.next_version = XmlText(*list, "NextVersionIdMarker");
  // Ending the listing here would make the remaining objects look lost.
  if (page.next.empty()) return std::nullopt;
  return page;
}

}  // namespace paxledger::object_store
