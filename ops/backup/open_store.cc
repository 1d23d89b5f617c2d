#include <boost/property_tree/ini_parser.hpp>
#include <boost/property_tree/ptree.hpp>
#include <boost/url.hpp>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <map>
#include <utility>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "ops/backup/folder_store.h"
#include "ops/backup/s3_store.h"
#include "ops/backup/store.h"

namespace paxledger::backup {
namespace {

std::string Environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

std::string FirstOf(std::string a, std::string b) { return a.empty() ? std::move(b) : std::move(a); }

/// Keys as the tools of such stores look for them.
absl::Status FindKeys(S3Options* options) {
  options->key_id = Environment("AWS_ACCESS_KEY_ID");
  options->secret = Environment("AWS_SECRET_ACCESS_KEY");
  options->session = Environment("AWS_SESSION_TOKEN");
  if (!options->key_id.empty() && !options->secret.empty()) return absl::OkStatus();
  const std::string path =
      FirstOf(Environment("AWS_SHARED_CREDENTIALS_FILE"), Environment("HOME") + "/.aws/credentials");
  const std::string profile = FirstOf(Environment("AWS_PROFILE"), "default");
  std::string why;
  try {
    boost::property_tree::ptree file;
    boost::property_tree::read_ini(path, file);
    if (const auto keys = file.get_child_optional(boost::property_tree::ptree::path_type(profile, '\0'))) {
      options->key_id = keys->get<std::string>("aws_access_key_id", "");
      options->secret = keys->get<std::string>("aws_secret_access_key", "");
      options->session = keys->get<std::string>("aws_session_token", "");
    }
  } catch (const std::exception& fault) {
    options->key_id.clear();
    why = fault.what();
  }
  if (!options->key_id.empty() && !options->secret.empty()) return absl::OkStatus();
  return absl::InvalidArgumentError(
      absl::StrCat("no credentials for the object store: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or "
                   "write them to ",
                   path, " under [", profile, "]", why.empty() ? "" : "; that file cannot be read: ", why));
}

absl::StatusOr<std::unique_ptr<Store>> OpenS3(std::string_view text) {
  const auto url = boost::urls::parse_uri({text.data(), text.size()});
  if (!url.has_value())
    return absl::InvalidArgumentError(
        absl::StrCat(ToAbsl(text), " is not a valid URL; use s3://bucket/prefix?endpoint=https://…"));
  S3Options options;
  options.bucket = url->host();
  options.prefix = url->path();
  while (absl::StartsWith(options.prefix, "/")) options.prefix.erase(0, 1);
  while (absl::EndsWith(options.prefix, "/")) options.prefix.pop_back();
  if (!options.prefix.empty()) options.prefix += "/";
  if (options.bucket.empty())
    return absl::InvalidArgumentError("the URL has no bucket; use s3://bucket/prefix");
  std::map<std::string, std::string*> known = {
      {"endpoint", &options.endpoint}, {"region", &options.region}, {"ca", &options.ca_file}};
  for (const auto& parameter : url->params()) {
    const auto found = known.find(parameter.key);
    if (found == known.end()) {
      return absl::InvalidArgumentError(absl::StrCat("the store's URL has the unknown parameter ",
                                                     parameter.key,
                                                     "=; the valid parameters are endpoint, region and ca"));
    }
    *found->second = parameter.value;
  }
  options.region = FirstOf(options.region, FirstOf(Environment("AWS_REGION"),
                                                   FirstOf(Environment("AWS_DEFAULT_REGION"), "us-east-1")));
  options.endpoint = FirstOf(options.endpoint, absl::StrCat("https://s3.", options.region, ".amazonaws.com"));
  while (absl::EndsWith(options.endpoint, "/")) options.endpoint.pop_back();
  if (!absl::StartsWith(options.endpoint, "https://") && !absl::StartsWith(options.endpoint, "http://"))
    return absl::InvalidArgumentError(
        absl::StrCat("endpoint=", options.endpoint, " does not begin with https://"));
  if (absl::Status found = FindKeys(&options); !found.ok()) return found;
  return std::make_unique<S3Store>(std::move(options));
}

absl::StatusOr<std::unique_ptr<Store>> OpenFolder(absl::string_view path) {
  absl::ConsumePrefix(&path, "//");
  if (!absl::StartsWith(path, "/"))
    return absl::InvalidArgumentError("the folder must be an absolute path, such as file:/mnt/backup");
  std::error_code error;
  if (!std::filesystem::is_directory(std::string(path), error))
    return absl::InvalidArgumentError(
        absl::StrCat("there is no folder ", path, ": create it, or mount its disk"));
  return std::make_unique<FolderStore>(std::string(path));
}

}  // namespace

absl::StatusOr<std::unique_ptr<Store>> OpenStore(std::string_view url) {
  absl::string_view path = ToAbsl(url);
  if (absl::ConsumePrefix(&path, "file:")) return OpenFolder(path);
  if (absl::StartsWith(path, "s3://")) return OpenS3(url);
  if (absl::StartsWith(path, "/")) return OpenFolder(path);
  return absl::InvalidArgumentError(
      absl::StrCat("\"", path, "\" is neither file:/path nor s3://bucket/prefix"));
}

}  // namespace paxledger::backup
