#include "object_store/aws_config.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "object_store/curl_client.h"
#include "object_store/limits.h"

namespace paxledger::object_store {
namespace {

std::string Lookup(const IniSections& sections, const std::string& section, const std::string& key) {
  const auto values = sections.find(section);
  if (values == sections.end()) return "";
  const auto value = values->second.find(key);
  return value == values->second.end() ? "" : value->second;
}

IniSections LoadIni(const char* variable, const char* name, std::string* files) {
  std::string path = FirstNonEmpty({EnvironmentValue(variable), absl::StrCat("~/.aws/", name)});
  if (absl::StartsWith(path, "~/")) path.replace(0, 1, EnvironmentValue("HOME"));
  const absl::StatusOr<std::string> text = ReadCredentialFile(path);
  absl::StrAppend(files, files->empty() ? "" : " or ", path);
  if (text.ok()) return ParseIni(*text);
  if (!absl::IsNotFound(text.status())) absl::StrAppend(files, " (", text.status().message(), ")");
  return {};
}

}  // namespace

IniSections ParseIni(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  IniSections sections;
  std::map<std::string, std::string>* section = nullptr;
  std::string parent;  // the last key, if it had no value
  size_t parent_indent = 0;
  for (const absl::string_view raw : absl::StrSplit(ToAbsl(text), '\n')) {
    const absl::string_view line = absl::StripAsciiWhitespace(raw);
    if (line.empty() || line.front() == '#' || line.front() == ';') continue;
    if (line.front() == '[') {
      std::string name(line.substr(1, line.find(']') - 1));
      absl::RemoveExtraAsciiWhitespace(&name);
      section = &sections[name];
      parent.clear();
      continue;
    }
    const size_t equals = line.find('=');
    if (section == nullptr || equals == absl::string_view::npos) continue;
    const std::string key = absl::AsciiStrToLower(absl::StripAsciiWhitespace(line.substr(0, equals)));
    const std::string value(absl::StripAsciiWhitespace(line.substr(equals + 1)));
    const size_t indent = raw.find_first_not_of(" \t");
    if (!parent.empty() && indent > parent_indent) {
      (*section)[absl::StrCat(parent, ".", key)] = value;
      continue;
    }
    (*section)[key] = value;
    parent = value.empty() ? key : "";
    parent_indent = indent;
  }
  return sections;
}

std::string EnvironmentValue(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

std::string FirstNonEmpty(std::initializer_list<std::string> values) {
  for (const std::string& value : values) {
    if (!value.empty()) return value;
  }
  return "";
}

absl::StatusOr<std::string> ReadCredentialFile(const std::string& path) {
  std::string text(kCredentialBytesMax + 1, '\0');
  std::ifstream file(path, std::ios::binary);
  if (file) file.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (!file.is_open() || file.bad()) {
    const int error = errno;
    return absl::Status(error == ENOENT ? absl::StatusCode::kNotFound : absl::StatusCode::kInvalidArgument,
                        absl::StrCat("cannot read ", path, ": ", std::strerror(error)));
  }
  text.resize(static_cast<size_t>(file.gcount()));
  if (text.size() > kCredentialBytesMax)
    return absl::InvalidArgumentError(absl::StrCat(path, " has more than ", kCredentialBytesMax, " bytes"));
  return text;
}

AwsConfig::AwsConfig() : profile_(FirstNonEmpty({EnvironmentValue("AWS_PROFILE"), "default"})) {
  credentials_ = LoadIni("AWS_SHARED_CREDENTIALS_FILE", "credentials", &files_);
  config_ = LoadIni("AWS_CONFIG_FILE", "config", &files_);
}

bool AwsConfig::HasProfile(const std::string& profile) const {
  return credentials_.contains(profile) || config_.contains("profile " + profile) ||
         (profile == "default" && config_.contains(profile));
}

std::string AwsConfig::Setting(const std::string& profile, const std::string& key) const {
  return FirstNonEmpty({Lookup(credentials_, profile, key), Lookup(config_, "profile " + profile, key),
                        profile == "default" ? Lookup(config_, profile, key) : ""});
}

std::string AwsConfig::Option(const char* variable, const std::string& key) const {
  return FirstNonEmpty({EnvironmentValue(variable), Setting(profile_, key)});
}

std::string AwsConfig::Endpoint(const std::string& service) const {
  if (absl::EqualsIgnoreCase(Option("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "ignore_configured_endpoint_urls"),
                             "true"))
    return "";
  return FirstNonEmpty(
      {EnvironmentValue(absl::StrCat("AWS_ENDPOINT_URL_", absl::AsciiStrToUpper(service)).c_str()),
       EnvironmentValue("AWS_ENDPOINT_URL"),
       Lookup(config_, "services " + Setting(profile_, "services"), service + ".endpoint_url"),
       Setting(profile_, "endpoint_url")});
}

std::string AmazonEndpoint(const std::string& service, const std::string& region) {
  return absl::StrCat("https://", service, ".", region, ".amazonaws.com",
                      absl::StartsWith(region, "cn-") ? ".cn" : "");
}

absl::StatusOr<std::string> BucketUrl(std::string endpoint, const std::string& region,
                                      const std::string& bucket, const std::string& addressing) {
  if (addressing != "auto" && addressing != "path" && addressing != "virtual")
    return absl::InvalidArgumentError(
        absl::StrCat("the addressing style is ", addressing, "; use path, virtual or auto"));
  const bool fits_host_name =
      bucket.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") == std::string::npos;
  // Amazon's wildcard certificate does not cover a bucket with a dot in its name.
  const bool in_host = addressing == "virtual" || (addressing == "auto" && endpoint.empty() &&
                                                   fits_host_name && !absl::StrContains(bucket, '.'));
  if (endpoint.empty()) endpoint = AmazonEndpoint("s3", region);
  while (absl::EndsWith(endpoint, "/")) endpoint.pop_back();
  if (!absl::StartsWith(endpoint, "https://") && !absl::StartsWith(endpoint, "http://"))
    return absl::InvalidArgumentError(absl::StrCat("endpoint=", endpoint, " does not begin with https://"));
  if (!in_host) return absl::StrCat(endpoint, "/", PercentEncoded(bucket));
  if (!fits_host_name)
    return absl::InvalidArgumentError(
        absl::StrCat("the bucket ", bucket, " cannot be part of a host name; use addressing=path"));
  return endpoint.insert(endpoint.find("//") + 2, bucket + ".");
}

}  // namespace paxledger::object_store
