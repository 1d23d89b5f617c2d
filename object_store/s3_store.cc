#include "object_store/s3_store.h"

#include <openssl/evp.h>

#include <algorithm>
#include <chrono>
#include <random>
#include <thread>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "base/check.h"
#include "base/digest.h"
#include "object_store/limits.h"

namespace paxledger::object_store {
namespace {

/// The backups of early releases overwrote this one name, so its newest version is the valid one.
bool IsRewritten(std::string_view name) { return name.substr(name.rfind('/') + 1) == "newest.json"; }

constexpr int64_t kFirstPauseMillis = 100;
constexpr int64_t kLongestPauseMillis = 20'000;
// A store that has never responded more likely has a wrong address than a short outage.
constexpr int kAttemptsToFirstResponse = 6;
// Each denied request may raise an alarm in the store's audit log.
constexpr int64_t kDeniedDeletePauseUs = 3'600'000'000;

std::string Md5(std::string_view bytes) {
  std::string digest(16, '\0');
  Check(EVP_Digest(bytes.data(), bytes.size(), reinterpret_cast<unsigned char*>(digest.data()), nullptr,
                   EVP_md5(), nullptr) == 1,
        "MD5 works");
  return digest;
}

/// Exponential backoff. The random part keeps the nodes of a restore from retrying in step.
void PauseAfter(int attempt) {
  const int64_t longest = std::min(kFirstPauseMillis << std::min(attempt - 1, 16), kLongestPauseMillis);
  std::random_device random;
  const std::chrono::milliseconds pause(std::uniform_int_distribution<int64_t>(longest / 2, longest)(random));
  std::this_thread::sleep_for(pause);  // tidy:allow(sleep) backoff
}

bool RejectsCredentials(long http_status, const std::string& code) {
  if (code == "InvalidObjectState") return false;
  return http_status == 401 || http_status == 403 || code == "ExpiredToken" || code == "InvalidToken" ||
         code == "InvalidTokenId" || code == "TokenRefreshRequired";
}

absl::Status StatusOf(const CurlResponse& response, const std::string& code, const std::string& url,
                      std::string_view method) {
  const long http = response.status;
  if (http / 100 == 2) {
    // Otherwise the maintenance page of a proxy would pass for a damaged object.
    if (!absl::StartsWithIgnoreCase(response.content_type, "text/html") ||
        !absl::StartsWith(absl::StripLeadingAsciiWhitespace(response.body), "<"))
      return absl::OkStatus();
    return absl::UnavailableError(
        absl::StrCat(url, " returned a web page: check the endpoint and any proxy"));
  }
  const std::string said = absl::StrCat(url, " returned ", http, code.empty() ? "" : " ", code);
  if (IsTransient(http, code)) return absl::UnavailableError(said);
  if (code == "RequestTimeTooSkewed")
    return absl::PermissionDeniedError(absl::StrCat(said, ": the clock of this machine is wrong"));
  if (code == "InvalidObjectState")
    return absl::PermissionDeniedError(
        absl::StrCat(said,
                     ": the object is in offline storage, such as Glacier. Restore it, and remove the "
                     "lifecycle rule that moved it"));
  if (code == "NoSuchBucket")
    return absl::PermissionDeniedError(absl::StrCat(said, ": create the bucket first"));
  if (code == "NoSuchKey" || code == "NoSuchVersion") return absl::NotFoundError(said);
  // Only the store itself can say that an object is missing.
  if (http == 404)
    return absl::UnavailableError(
        absl::StrCat(said, ", which is not from S3: check the endpoint and any proxy"));
  if (http == 301 || http == 307 || code == "AuthorizationHeaderMalformed")
    return absl::PermissionDeniedError(
        absl::StrCat(said, ": the bucket is in another region; set region= in the store's URL"));
  if (code.starts_with("KMS."))
    return absl::PermissionDeniedError(
        absl::StrCat(said, ": check that the KMS key exists in the bucket's region and is enabled"));
  if (code == "AccessDenied" && method == "PUT")
    return absl::PermissionDeniedError(absl::StrCat(
        said,
        ": the credentials lack permission for the bucket or its KMS key, or the bucket's policy requires "
        "another kind of server-side encryption; set sse= and kms_key_id= in the store's URL to match it"));
  if (code == "AccessDenied")
    return absl::PermissionDeniedError(absl::StrCat(said,
                                                    ": the credentials lack permission for the bucket or its "
                                                    "KMS key, or the bucket's policy denies the request"));
  if (RejectsCredentials(http, code))
    return absl::PermissionDeniedError(
        absl::StrCat(said, ": the credentials are wrong or lack permission, or they have expired"));
  return absl::PermissionDeniedError(said);
}

/// Adds the folder that a key below `prefix` is in. Returns false if the key is directly in `prefix`.
bool AddFolderOf(const std::string& key, const std::string& prefix, FolderListing* listing) {
  const size_t slash = key.find('/', prefix.size());
  if (slash == std::string::npos) return false;
  const size_t start = prefix.rfind('/') + 1;
  std::string folder = key.substr(start, slash - start);
  if (!folder.empty() && (listing->folders.empty() || listing->folders.back() != folder))
    listing->folders.push_back(std::move(folder));
  return true;
}

}  // namespace

struct S3Store::Request {
  const char* method;
  std::string path;
  std::map<std::string, std::string> query{};
  std::string_view body{};
  std::string range{};  // of bytes; empty: all
};

struct S3Store::Reply {
  absl::Status status;
  long http_status = 0;
  std::string code{};  // of an error
  std::string body{};
  ListingPage page{};  // if the request was for the bucket
};

/// Names to list, without the store's prefix.
struct S3Store::Range {
  std::string prefix;
  std::string after{};
  std::string last{};  // empty: no end
  size_t objects_max = kAllObjects;
  bool one_level = true;
};

S3Store::S3Store(S3Options options)
    : options_(std::move(options)),
      client_(options_.ca_file),
      credentials_(options_.credentials, clock_),
      lists_versions_(options_.original_versions) {}

absl::Status S3Store::CheckSettings() {
  const absl::StatusOr<AwsCredentials> credentials = credentials_.Get();
  return absl::IsInvalidArgument(credentials.status()) ? credentials.status() : absl::OkStatus();
}

S3Store::Reply S3Store::SendOnce(const Request& request) {
  const absl::StatusOr<AwsCredentials> credentials = credentials_.Get();
  // The settings were right at the start, so a writer must wait for them to be right again.
  if (absl::IsInvalidArgument(credentials.status()))
    return {absl::PermissionDeniedError(credentials.status().message())};
  if (!credentials.ok()) return {credentials.status()};
  const std::string place = absl::StrCat(options_.bucket_url, "/",
                                         absl::StrReplaceAll(PercentEncoded(request.path), {{"%2F", "/"}}));
  CurlRequest http{.method = request.method,
                   .url = place,
                   .body = request.body,
                   .range = request.range,
                   .sign_for = options_.region + ":s3",
                   .key_id = credentials->key_id,
                   .secret = credentials->secret,
                   .response_bytes_max = request.path.empty() ? kStoreResponseBytesMax : kObjectBytesMax};
  for (const auto& [name, value] : request.query)
    absl::StrAppend(&http.url, http.url.size() == place.size() ? "?" : "&", name, "=", PercentEncoded(value));
  http.headers.push_back("x-amz-content-sha256: " + Sha256(request.body).hex());
  if (!credentials->session.empty()) http.headers.push_back("x-amz-security-token: " + credentials->session);
  if (http.method == "PUT") {
    // With Object Lock, an upload must have this header or a checksum algorithm. More stores know this one.
    http.headers.push_back("Content-MD5: " + absl::Base64Escape(Md5(request.body)));
    if (conditional_puts_) http.headers.emplace_back("If-None-Match: *");
    // S3 rejects a download that has these headers.
    if (!options_.encryption.empty())
      http.headers.push_back("x-amz-server-side-encryption: " + options_.encryption);
    if (!options_.kms_key_id.empty())
      http.headers.push_back("x-amz-server-side-encryption-aws-kms-key-id: " + options_.kms_key_id);
  }
  absl::StatusOr<CurlResponse> response = client_.Send(http, options_.bucket_url);
  if (!response.ok()) return {response.status()};
  has_responded_ = true;
  Reply reply{absl::OkStatus(), response->status};
  if (response->status / 100 != 2) reply.code = ParseErrorCode(response->body);
  reply.status = StatusOf(*response, reply.code, place, http.method);
  if (!request.path.empty() && reply.status.ok()) reply.body = std::move(response->body);
  if (!request.path.empty() || !reply.status.ok()) return reply;
  std::optional<ListingPage> page = ParseListing(response->body);
  if (!page.has_value())
    return {
        absl::UnavailableError(absl::StrCat(place, " returned a response that is not an object listing"))};
  reply.page = *std::move(page);
  return reply;
}

S3Store::Reply S3Store::Send(const Request& request) {
  bool replaced = false;
  for (int attempt = 1;; ++attempt) {
    Reply reply = SendOnce(request);
    if (reply.status.ok()) credentials_.NoteAccepted();
    if (RejectsCredentials(reply.http_status, reply.code) && !replaced) {
      const absl::StatusOr<bool> different = credentials_.Replace();
      if (!different.ok()) reply.status = different.status();
      replaced = different.value_or(false);
      if (replaced) continue;
    }
    if (!absl::IsUnavailable(reply.status)) return reply;
    if (attempt >= options_.attempts || (!has_responded_ && attempt >= kAttemptsToFirstResponse)) {
      reply.status = absl::UnavailableError(
          absl::StrCat("the store is unavailable: ", reply.status.message(), " (attempts: ", attempt, ")"));
      return reply;
    }
    PauseAfter(attempt);
  }
}

absl::Status S3Store::Put(const std::string& name, std::string_view bytes) {
  const Request request{.method = "PUT", .path = options_.prefix + name, .body = bytes};
  Reply reply = Send(request);
  if (conditional_puts_ && (reply.http_status == 501 || reply.code == "NotImplemented")) {
    conditional_puts_ = false;
    reply = Send(request);
  }
  if (reply.status.ok() || absl::IsUnavailable(reply.status) || reply.http_status == 0) return reply.status;
  // An attempt whose response was lost may have stored the object. Stores reject the next one with 412, or
  // in their own way if they forbid overwriting.
  const Reply stored = Send({.method = "GET", .path = request.path});
  if (stored.status.ok() && stored.body == bytes) return absl::OkStatus();
  if (absl::IsUnavailable(stored.status)) return stored.status;
  if (!stored.status.ok() && reply.http_status != 412) return reply.status;
  return absl::AlreadyExistsError(
      absl::StrCat(name, " already exists with different content, and was not overwritten"));
}

absl::StatusOr<std::string> S3Store::Download(const std::string& name, std::string range) {
  Request request{.method = "GET", .path = options_.prefix + name, .range = std::move(range)};
  if (const auto version = versions_.find(name); version != versions_.end())
    request.query["versionId"] = version->second;
  Reply reply = Send(request);
  if (reply.http_status == 416) return std::string();  // an empty object has no first byte
  if (reply.code == "NoSuchVersion") versions_.erase(name);
  if (reply.http_status == 403 && reply.code != "InvalidObjectState" && !request.query.empty())
    return absl::PermissionDeniedError(absl::StrCat(
        reply.status.message(),
        ". The object was deleted or overwritten; reading the original needs s3:GetObjectVersion"));
  if (!reply.status.ok()) return reply.status;
  return std::move(reply.body);
}

absl::StatusOr<std::string> S3Store::Get(const std::string& name) { return Download(name, ""); }

absl::StatusOr<std::string> S3Store::GetStart(const std::string& name, size_t bytes) {
  return Download(name, absl::StrCat("0-", bytes - 1));
}

absl::StatusOr<std::string> S3Store::GetRange(const std::string& name, uint64_t offset, size_t bytes) {
  absl::StatusOr<std::string> part = Download(name, absl::StrCat(offset, "-", offset + bytes - 1));
  // A server may ignore the range, and send the whole object.
  if (part.ok() && part->size() > bytes) return part->substr(std::min<size_t>(offset, part->size()), bytes);
  return part;
}

absl::Status S3Store::Remove(const std::string& name) {
  if (clock_.MonotonicMicros() < next_delete_us_)
    return absl::PermissionDeniedError("the store does not allow deleting");
  const Reply reply = Send({.method = "DELETE", .path = options_.prefix + name});
  if (absl::IsPermissionDenied(reply.status) && reply.http_status != 0)
    next_delete_us_ = clock_.MonotonicMicros() + kDeniedDeletePauseUs;
  return absl::IsNotFound(reply.status) ? absl::OkStatus() : reply.status;
}

absl::StatusOr<ListingPage> S3Store::ReadPage(const Range& range, const ListingPage* previous) {
  Request request{.method = "GET", .path = "", .query = {{"prefix", options_.prefix + range.prefix}}};
  if (range.one_level) request.query["delimiter"] = "/";
  // One more than is wanted shows that the last name has no further versions.
  if (range.objects_max != kAllObjects && previous == nullptr)
    request.query["max-keys"] = absl::StrCat(range.objects_max + 1);
  const std::string after = range.after.empty() ? "" : options_.prefix + range.after;
  absl::Status denied = absl::OkStatus();
  if (lists_versions_) {
    Request versions = request;
    versions.query["versions"] = "";
    if (previous != nullptr || !after.empty())
      versions.query["key-marker"] = previous != nullptr ? previous->next : after;
    if (previous != nullptr && !previous->next_version.empty())
      versions.query["version-id-marker"] = previous->next_version;
    Reply reply = Send(versions);
    if (reply.page.has_versions) return std::move(reply.page);
    denied =
        reply.status.ok() ? absl::PermissionDeniedError("the store returned a plain listing") : reply.status;
    if (absl::IsUnavailable(denied) || reply.http_status == 0 || previous != nullptr) return denied;
    if (options_.as_of_us.has_value())
      return absl::PermissionDeniedError(absl::StrCat(
          "as_of= needs a listing of object versions (s3:ListBucketVersions): ", denied.message()));
  }
  request.query["list-type"] = "2";
  if (previous != nullptr) request.query["continuation-token"] = previous->next;
  if (previous == nullptr && !after.empty()) request.query["start-after"] = after;
  Reply reply = Send(request);
  if (!reply.status.ok()) return reply.status;
  if (!denied.ok()) {
    lists_versions_ = false;
    listing_warning_ =
        "object versions could not be listed. If the bucket has versioning, deleted objects may still exist: "
        "allow s3:ListBucketVersions and s3:GetObjectVersion to read them";
  }
  return std::move(reply.page);
}

bool S3Store::AddEntry(const Range& range, const ListingPage::Entry& entry, FolderListing* listing) {
  const std::string prefix = options_.prefix + range.prefix;
  if (!entry.key.starts_with(prefix)) return true;
  std::string name = entry.key.substr(options_.prefix.size());
  if (!range.last.empty() && name > range.last) return false;
  if (name <= range.after || entry.stored_us > options_.as_of_us.value_or(INT64_MAX)) return true;
  if (range.one_level && AddFolderOf(entry.key, prefix, listing)) return true;
  std::vector<StoredObject>& objects = listing->objects;
  // Versions come newest first, so each replaces the one before.
  if (!objects.empty() && objects.back().name == name) {
    if (IsRewritten(name)) return true;
    objects.pop_back();
  }
  if (objects.size() == range.objects_max) return false;
  if (entry.version.empty()) {
    versions_.erase(name);
  } else {
    versions_[name] = entry.version;
  }
  objects.push_back({std::move(name), entry.bytes});
  return true;
}

absl::StatusOr<FolderListing> S3Store::Scan(const Range& range) {
  FolderListing listing;
  const std::string prefix = options_.prefix + range.prefix;
  absl::StatusOr<ListingPage> page = ReadPage(range, nullptr);
  for (;;) {
    if (!page.ok()) return page.status();
    for (const std::string& folder : page->common_prefixes) {
      if (folder.starts_with(prefix)) AddFolderOf(folder, prefix, &listing);
    }
    const bool in_range =
        std::all_of(page->entries.begin(), page->entries.end(),
                    [&](const ListingPage::Entry& entry) { return AddEntry(range, entry, &listing); });
    if (!in_range || page->next.empty()) break;
    // Earlier releases stored a version of one name every second, and only the newest matters.
    if (page->has_versions && !listing.objects.empty() && IsRewritten(listing.objects.back().name)) {
      const std::string key = options_.prefix + listing.objects.back().name;
      if (page->next.starts_with(key)) {
        page->next = key;
        page->next_version.clear();
      }
    }
    absl::StatusOr<ListingPage> next = ReadPage(range, &*page);
    if (next.ok() && next->next == page->next && next->next_version == page->next_version)
      return absl::UnavailableError(
          absl::StrCat(options_.bucket_url, " returned the same page of a listing twice"));
    page = std::move(next);
  }
  std::sort(listing.folders.begin(), listing.folders.end());
  listing.folders.erase(std::unique(listing.folders.begin(), listing.folders.end()), listing.folders.end());
  return listing;
}

absl::StatusOr<std::vector<StoredObject>> S3Store::List(const std::string& prefix) {
  absl::StatusOr<FolderListing> listing = Scan({.prefix = prefix, .one_level = false});
  if (!listing.ok()) return listing.status();
  return std::move(listing->objects);
}

absl::StatusOr<FolderListing> S3Store::ListFolder(const std::string& folder, size_t objects_max) {
  return Scan({.prefix = folder, .objects_max = objects_max});
}

absl::StatusOr<std::vector<StoredObject>> S3Store::Find(const std::vector<std::string>& names) {
  if (names.empty()) return std::vector<StoredObject>{};
  const std::string& first = names.front();
  const std::string& last = names.back();
  Range range{
      .prefix = {first.begin(), std::mismatch(first.begin(), first.end(), last.begin(), last.end()).first},
      .last = last};
  // A listing starts after its marker. Without its last character, the first name sorts just before itself.
  if (first.size() > range.prefix.size() + 1) range.after = first.substr(0, first.size() - 1);
  absl::StatusOr<FolderListing> listing = Scan(range);
  if (!listing.ok()) return listing.status();
  std::erase_if(listing->objects, [&](const StoredObject& object) {
    return !std::binary_search(names.begin(), names.end(), object.name);
  });
  return std::move(listing->objects);
}

}  // namespace paxledger::object_store
