#include "object_store/aws_credentials.h"

#include <arpa/inet.h>

#include <algorithm>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "object_store/aws_config.h"
#include "object_store/credential_process.h"
#include "object_store/curl_client.h"
#include "object_store/limits.h"

namespace paxledger::object_store {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kRenewEarlyUs = 300 * kSecondUs;
constexpr int64_t kRereadUs = 300 * kSecondUs;  // for credentials without an expiry time
constexpr int64_t kRenewPauseUs = 5 * kSecondUs;
constexpr char kContainerUrl[] = "AWS_CONTAINER_CREDENTIALS_FULL_URI";

using Fetched = absl::StatusOr<AwsCredentials>;

Fetched Checked(AwsCredentials credentials, const std::string& source) {
  if (AreUsable(credentials)) return credentials;
  return absl::InvalidArgumentError(absl::StrCat(
      source, " must have an access key id and a secret access key, without control characters"));
}

Fetched FromEnvironment() {
  return Checked({EnvironmentValue("AWS_ACCESS_KEY_ID"), EnvironmentValue("AWS_SECRET_ACCESS_KEY"),
                  EnvironmentValue("AWS_SESSION_TOKEN")},
                 "the environment");
}

/// Token files are rotated in place, so each request reads them again.
absl::StatusOr<std::string> ReadToken(const std::string& path) {
  const absl::StatusOr<std::string> text = ReadCredentialFile(path);
  if (!text.ok()) return absl::InvalidArgumentError(text.status().message());
  return std::string(absl::StripAsciiWhitespace(*text));
}

/// Returns the body of a successful response.
absl::StatusOr<std::string> Ask(CurlRequest request, const std::string& ca_file, const std::string& server) {
  request.response_bytes_max = kCredentialBytesMax;
  request.seconds_max = kCredentialSecondsMax;
  absl::StatusOr<CurlResponse> response = CurlClient(ca_file).Send(request, server);
  if (!response.ok()) return response.status();
  if (response->status == 200) return std::move(response->body);
  const std::string code = ParseErrorCode(response->body);
  const std::string text =
      absl::StrCat(server, " returned ", response->status, code.empty() ? "" : " ", code);
  if (IsTransient(response->status, code)) return absl::UnavailableError(text);
  return absl::PermissionDeniedError(absl::StrCat(text, ": check the role and the token"));
}

Fetched FromContainer(const StsOptions& sts) {
  CurlRequest request{.url = EnvironmentValue(kContainerUrl), .bypass_proxy = true};
  if (request.url.empty())
    return absl::InvalidArgumentError(absl::StrCat(
        "container credentials need the full URL in ", kContainerUrl,
        "; AWS_CONTAINER_CREDENTIALS_RELATIVE_URI is not used. See docs/operating/object-stores.md"));
  if (absl::Status allowed = CheckContainerUrl(request.url); !allowed.ok()) return allowed;
  absl::StatusOr<std::string> token = EnvironmentValue("AWS_CONTAINER_AUTHORIZATION_TOKEN");
  if (const std::string file = EnvironmentValue("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"); !file.empty())
    token = ReadToken(file);
  if (!token.ok()) return token.status();
  if (token->find_first_of("\r\n") != std::string::npos)
    return absl::InvalidArgumentError("the container's authorization token must be a single line");
  if (!token->empty()) request.headers.push_back("Authorization: " + *token);
  const absl::StatusOr<std::string> body = Ask(std::move(request), sts.ca_file, kContainerUrl);
  if (!body.ok()) return body.status();
  if (std::optional<AwsCredentials> credentials = ParseContainerCredentials(*body))
    return *std::move(credentials);
  return absl::UnavailableError(absl::StrCat(kContainerUrl, " returned a response without credentials"));
}

Fetched FromProcess(const std::string& command) {
  const absl::StatusOr<std::string> output = RunCredentialProcess(command);
  if (!output.ok()) return output.status();
  if (std::optional<AwsCredentials> credentials = ParseProcessCredentials(*output))
    return *std::move(credentials);
  return absl::PermissionDeniedError(
      "credential_process must print JSON with \"Version\": 1, AccessKeyId and SecretAccessKey, and may add "
      "SessionToken and an RFC 3339 Expiration");
}

struct Role {
  std::string arn;
  std::string session_name;
  std::string seconds{};
  std::string external_id{};
};

/// Calls STS. `request` has what proves the caller's identity; `form` has any parameters that do.
Fetched CallSts(const StsOptions& sts, const std::string& action, const Role& role, std::string form,
                CurlRequest request) {
  absl::StrAppend(&form, form.empty() ? "" : "&", "Action=", action,
                  "&Version=2011-06-15&RoleArn=", PercentEncoded(role.arn), "&RoleSessionName=",
                  PercentEncoded(FirstNonEmpty({role.session_name, "paxledger-backup"})));
  if (!role.seconds.empty()) absl::StrAppend(&form, "&DurationSeconds=", PercentEncoded(role.seconds));
  request.method = "POST";
  request.url = sts.endpoint.ends_with('/') ? sts.endpoint : sts.endpoint + "/";
  request.headers.emplace_back("Content-Type: application/x-www-form-urlencoded");
  request.body = form;
  const std::string server = absl::StrCat(action, " at ", sts.endpoint);
  const absl::StatusOr<std::string> body = Ask(std::move(request), sts.ca_file, server);
  if (!body.ok()) return body.status();
  if (std::optional<AwsCredentials> credentials = ParseStsCredentials(*body, action))
    return *std::move(credentials);
  return absl::UnavailableError(absl::StrCat(server, " returned a response without credentials"));
}

Fetched FromWebIdentity(const StsOptions& sts, const Role& role, const std::string& token_file) {
  if (role.arn.empty())
    return absl::InvalidArgumentError("a web identity token needs a role: set AWS_ROLE_ARN or role_arn");
  const absl::StatusOr<std::string> token = ReadToken(token_file);
  if (!token.ok()) return token.status();
  return CallSts(sts, "AssumeRoleWithWebIdentity", role, "WebIdentityToken=" + PercentEncoded(*token), {});
}

Fetched AssumeRole(const StsOptions& sts, const Role& role, const Fetched& caller) {
  if (!caller.ok()) return caller;
  CurlRequest request{.sign_for = sts.region + ":sts", .key_id = caller->key_id, .secret = caller->secret};
  if (!caller->session.empty()) request.headers.push_back("x-amz-security-token: " + caller->session);
  return CallSts(sts, "AssumeRole", role,
                 role.external_id.empty() ? "" : "ExternalId=" + PercentEncoded(role.external_id),
                 std::move(request));
}

/// The keys that a profile has or prints, without its role. kNotFound: it has none.
Fetched OwnKeys(const AwsConfig& config, const std::string& profile) {
  const auto setting = [&](const char* key) { return config.Setting(profile, key); };
  if (!setting("aws_access_key_id").empty())
    return Checked(
        {setting("aws_access_key_id"), setting("aws_secret_access_key"), setting("aws_session_token")},
        "profile " + profile);
  if (!setting("credential_process").empty()) return FromProcess(setting("credential_process"));
  if (!setting("sso_session").empty() || !setting("sso_start_url").empty())
    return absl::InvalidArgumentError(
        absl::StrCat("profile ", profile,
                     " uses IAM Identity Center (SSO), which needs a profile with credential_process"));
  return absl::NotFoundError("");
}

/// kNotFound: the profile names no source of credentials.
Fetched FromProfile(const StsOptions& sts, const AwsConfig& config, const std::string& profile, int depth) {
  const auto setting = [&](const char* key) { return config.Setting(profile, key); };
  const Role role{setting("role_arn"), setting("role_session_name"), setting("duration_seconds"),
                  setting("external_id")};
  if (!setting("web_identity_token_file").empty())
    return FromWebIdentity(sts, role, setting("web_identity_token_file"));
  const std::string source = setting("source_profile");
  const std::string kind = setting("credential_source");
  // As in the AWS tools, the keys of a source profile come before its role.
  if (role.arn.empty() || (source.empty() && kind.empty()) ||
      (depth > 1 && !setting("aws_access_key_id").empty()))
    return OwnKeys(config, profile);
  if (kind == "Environment") return AssumeRole(sts, role, FromEnvironment());
  if (kind == "EcsContainer") return AssumeRole(sts, role, FromContainer(sts));
  if (!kind.empty())
    return absl::InvalidArgumentError(
        absl::StrCat("credential_source = ", kind, " in profile ", profile,
                     " is not supported: use Environment, EcsContainer or credential_process"));
  if (depth == kProfileChainMax)
    return absl::InvalidArgumentError(absl::StrCat(
        "the source_profile settings form a loop, or a chain of more than ", kProfileChainMax, " profiles"));
  const Fetched caller =
      source == profile ? OwnKeys(config, profile) : FromProfile(sts, config, source, depth + 1);
  if (absl::IsNotFound(caller.status()))
    return absl::InvalidArgumentError(
        absl::StrCat("source_profile ", source, " has no credentials in ", config.files()));
  return AssumeRole(sts, role, caller);
}

}  // namespace

absl::StatusOr<AwsCredentials> FetchCredentials(const StsOptions& sts) {
  if (!EnvironmentValue("AWS_ACCESS_KEY_ID").empty() && !EnvironmentValue("AWS_SECRET_ACCESS_KEY").empty())
    return FromEnvironment();
  const AwsConfig config;
  // A misspelt profile must not fall through to another identity.
  if (config.profile() != "default" && !config.HasProfile(config.profile()))
    return absl::InvalidArgumentError(absl::StrCat("no credentials for the object store: AWS_PROFILE is ",
                                                   config.profile(), ", which is not in ", config.files()));
  Fetched of_profile = FromProfile(sts, config, config.profile(), 1);
  if (!absl::IsNotFound(of_profile.status())) return of_profile;
  if (const std::string token_file = EnvironmentValue("AWS_WEB_IDENTITY_TOKEN_FILE"); !token_file.empty())
    return FromWebIdentity(sts,
                           {config.Option("AWS_ROLE_ARN", "role_arn"),
                            config.Option("AWS_ROLE_SESSION_NAME", "role_session_name")},
                           token_file);
  if (!EnvironmentValue(kContainerUrl).empty() ||
      !EnvironmentValue("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI").empty())
    return FromContainer(sts);
  return absl::InvalidArgumentError(absl::StrCat(
      "no credentials for the object store: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or configure "
      "the "
      "profile ",
      config.profile(), " in ", config.files(), ". For roles, see docs/operating/object-stores.md"));
}

absl::Status CheckContainerUrl(const std::string& url) {
  const std::string host = HostOfUrl(url);
  if (!host.empty() && url.starts_with("https://")) return absl::OkStatus();
  if (url.starts_with("http://")) {
    in_addr address{};
    const bool loopback = host == "localhost" || host == "[::1]" ||
                          (host.starts_with("127.") && ::inet_pton(AF_INET, host.c_str(), &address) == 1);
    // The agents of Amazon ECS and of EKS Pod Identity.
    if (loopback || host == "169.254.170.2" || host == "169.254.170.23" || host == "[fd00:ec2::23]")
      return absl::OkStatus();
  }
  return absl::InvalidArgumentError(
      absl::StrCat(kContainerUrl,
                   " must be an https URL, or an http URL of a loopback address or of the ECS or EKS agent"));
}

absl::Status CredentialCache::Renew() {
  absl::StatusOr<AwsCredentials> fetched = source_();
  renew_at_us_ = clock_.MonotonicMicros() + kRenewPauseUs;
  if (!fetched.ok()) return fetched.status();
  credentials_ = *std::move(fetched);
  const int64_t left_us = credentials_->expires_us - clock_.WallMicros();
  const int64_t wait_us =
      credentials_->expires_us == 0 ? kRereadUs : std::max({left_us - kRenewEarlyUs, left_us / 2, kSecondUs});
  // Capped, so that the sum cannot overflow.
  renew_at_us_ = clock_.MonotonicMicros() + std::min(wait_us, 86'400 * kSecondUs);
  return absl::OkStatus();
}

absl::StatusOr<AwsCredentials> CredentialCache::Get() {
  const auto valid = [this] {
    return credentials_.has_value() &&
           (credentials_->expires_us == 0 || clock_.WallMicros() < credentials_->expires_us);
  };
  if (valid() && clock_.MonotonicMicros() < renew_at_us_) return *credentials_;
  if (absl::Status renewed = Renew(); !renewed.ok() && !valid()) return renewed;
  return *credentials_;
}

absl::StatusOr<bool> CredentialCache::Replace() {
  if (clock_.MonotonicMicros() < replace_at_us_) return false;
  const std::optional<AwsCredentials> rejected = credentials_;
  absl::Status renewed = Renew();
  if (absl::IsUnavailable(renewed)) return renewed;
  replace_at_us_ = clock_.MonotonicMicros() + kRenewPauseUs;
  return credentials_ != rejected;
}

}  // namespace paxledger::object_store
