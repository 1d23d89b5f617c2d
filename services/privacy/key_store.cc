#include "services/privacy/key_store.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/durable_file.h"
#include "base/log.h"

namespace paxledger {
namespace {

constexpr std::string_view kKeyFileHead = "paxledger master 1\n";
constexpr std::string_view kBucketHead = "paxledger bucket 1\n";
constexpr size_t kStoreIdBytes = 16;
constexpr size_t kKeyFileBytes =
    kKeyFileHead.size() + kStoreIdBytes + kBuckets * sizeof(SecretKey) + sizeof(Digest);
constexpr char kNext[] = ".next";
constexpr size_t kBucketsPerCheck = 32;  // each can cost a round trip to a file server

absl::Status Failed(absl::string_view what, const std::string& path) {
  const std::string text = absl::StrCat("cannot ", what, " ", path, ": ", std::strerror(errno));
  return errno == ENOENT ? absl::NotFoundError(text) : absl::InternalError(text);
}

absl::StatusOr<std::string> ReadFile(const std::string& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return Failed("open", path);
  std::string bytes;
  char piece[16 << 10];
  ssize_t size = 0;
  while ((size = ::read(fd, piece, sizeof(piece))) > 0) bytes.append(piece, static_cast<size_t>(size));
  absl::Status status = size < 0 ? Failed("read", path) : absl::OkStatus();
  ::close(fd);
  if (!status.ok()) return status;
  return bytes;
}

bool Exists(const std::string& path) { return ::access(path.c_str(), F_OK) == 0; }

size_t CountTombstones(const KeyEntries& entries) {
  return static_cast<size_t>(
      std::ranges::count_if(entries, [](const KeyEntry& entry) { return !entry.key.has_value(); }));
}

}  // namespace

KeyStore::~KeyStore() {
  if (lock_ >= 0) ::close(lock_);
}

std::string KeyStore::PathOf(Bucket bucket) const {
  return absl::StrFormat("%s/%03x", paths_.folder, bucket);
}

std::string KeyStore::HeadOf(Bucket bucket) const {
  std::string head = std::string(kBucketHead) + id_;
  ByteWriter(&head).U16(bucket);
  return head;
}

std::optional<KeyEntries> KeyStore::Open(Bucket bucket, std::string_view file) const {
  const std::string head = HeadOf(bucket);
  if (!file.starts_with(head)) return std::nullopt;
  const std::optional<std::string> clear = Decipher(bucket_keys_[bucket], head, file.substr(head.size()));
  return clear.has_value() ? DecodeKeyEntries(*clear) : std::nullopt;
}

void KeyStore::Note(Bucket bucket, const KeyEntries& entries) {
  digests_[bucket] = entries.empty() ? 0 : ReadBigEndian64(Sha256(EncodeKeyEntries(entries)).view());
  for (const KeyEntry& entry : entries) {
    if (!entry.key.has_value()) tombstones_.insert(entry.subject);
  }
}

// --- the key file ---------------------------------------------------------------------------------------------------

// Two stores with one key file would each write the other's keys away.
absl::Status KeyStore::Lock() {
  const std::string path = paths_.key_file + ".lock";
  if (lock_ < 0) lock_ = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (lock_ < 0) return absl::InvalidArgumentError(Failed("create", path).message());
  if (::flock(lock_, LOCK_EX | LOCK_NB) == 0) return absl::OkStatus();
  return absl::InvalidArgumentError(
      absl::StrCat(paths_.key_file, " is in use: each node and each mirror needs a key file of its own"));
}

absl::Status KeyStore::ReadKeyFile() {
  const absl::StatusOr<std::string> file = ReadFile(paths_.key_file);
  if (!file.ok()) return file.status();
  ByteReader in(*file);
  const std::string_view head = in.Raw(kKeyFileHead.size());
  id_ = in.Raw(kStoreIdBytes);
  for (SecretKey& key : bucket_keys_) key = ArrayOf<SecretKey>(in.Raw(sizeof(key)));
  const Digest sum = Digest::FromRaw(in.Raw(sizeof(Digest)));
  if (!in.AtEnd() || head != kKeyFileHead ||
      sum != Sha256(std::string_view(*file).substr(0, kKeyFileBytes - sizeof(Digest))))
    return absl::InvalidArgumentError(
        absl::StrCat(paths_.key_file, " is damaged, or is not a key file that this release can read"));
  // Whoever put it there may have died before this.
  return SyncFolder(FolderOf(paths_.key_file));
}

std::string KeyStore::EncodeKeyFile() const {
  std::string bytes = std::string(kKeyFileHead) + id_;
  for (const SecretKey& key : bucket_keys_) bytes.append(BytesIn(key));
  bytes.append(Sha256(bytes).view());
  return bytes;
}

absl::Status KeyStore::WriteKeyFile() {
  const std::string bytes = EncodeKeyFile();
  // Where the name is a link, what it leads to is overwritten below, and so holds no old key either.
  const int old = ::open(paths_.key_file.c_str(), O_WRONLY | O_CLOEXEC);
  absl::Status written = ReplaceFile(paths_.key_file, bytes, 0600);
  if (old < 0) return written;
  const std::string zeros(kKeyFileBytes, '\0');
  if (written.ok() && (::write(old, zeros.data(), zeros.size()) < 0 || ::fsync(old) != 0))
    Log(LogLevel::kWarn, "keys", "cannot overwrite the disk blocks of the previous key file")
        .With("file", paths_.key_file);
  ::close(old);
  return written;
}

absl::Status KeyStore::RecoverKeyFileFrom(KeyStore& other) {
  const std::lock_guard lock(mutex_);
  if (loaded_ || !absl::IsNotFound(ReadFile(paths_.key_file).status())) return absl::OkStatus();
  if (absl::Status locked = Lock(); !locked.ok()) return locked;
  {
    const std::lock_guard other_lock(other.mutex_);
    if (absl::Status loaded = other.Load(); !loaded.ok()) return loaded;
    id_ = other.id_;
    bucket_keys_ = other.bucket_keys_;
  }
  for (Bucket bucket = 0; bucket < kBuckets; ++bucket) {
    const absl::StatusOr<std::string> file = ReadFile(PathOf(bucket));
    if (!file.ok()) continue;
    if (!file->starts_with(HeadOf(bucket))) break;
    absl::Status written = WriteKeyFile();
    if (written.ok())
      Log(LogLevel::kInfo, "keys", "recreated a key file that was moved during a restore")
          .With("file", paths_.key_file);
    return written;
  }
  return absl::OkStatus();
}

void KeyStore::CheckFiles() {
  const std::lock_guard lock(mutex_);
  if (!loaded_) return;
  loaded_ = ReadFile(paths_.key_file).value_or("") == EncodeKeyFile();
  for (size_t seen = 0, checked = 0; loaded_ && seen < kBuckets && checked < kBucketsPerCheck; ++seen) {
    next_to_check_ = static_cast<Bucket>((next_to_check_ + 1) % kBuckets);
    if (digests_[next_to_check_] == 0) continue;
    ++checked;
    loaded_ = Exists(PathOf(next_to_check_));
  }
}

// --- starting -------------------------------------------------------------------------------------------------------

absl::Status KeyStore::Load() {
  if (loaded_) return absl::OkStatus();
  if (absl::Status locked = Lock(); !locked.ok()) return locked;
  bucket_keys_.assign(kBuckets, {});
  digests_.assign(kBuckets, 0);
  tombstones_.clear();
  has_folder_ = false;
  absl::Status read = ReadKeyFile();
  if (!read.ok() && !absl::IsNotFound(read)) return read;

  std::vector<Bucket> there;
  for (Bucket bucket = 0; bucket < kBuckets; ++bucket) {
    if (Exists(PathOf(bucket)) || Exists(PathOf(bucket) + kNext)) there.push_back(bucket);
  }
  // A wrong path in a configuration must not cost the keys.
  const auto is_whole = [this](Bucket bucket) { return Exists(PathOf(bucket)); };
  const auto is_ours = [this](Bucket bucket) {
    return ReadFile(PathOf(bucket)).value_or("").starts_with(HeadOf(bucket));
  };
  if (std::ranges::any_of(there, is_whole) && (!read.ok() || std::ranges::none_of(there, is_ours))) {
    return absl::InvalidArgumentError(absl::StrCat(
        paths_.key_file, read.ok() ? " is not" : " is missing; it should be", " the key file of ",
        paths_.folder,
        ". Specify the correct key file, or remove that folder so that it is restored from the other nodes"));
  }
  if (!read.ok()) {
    id_ = BytesIn(NewSecretKey()).substr(0, kStoreIdBytes);
    std::ranges::generate(bucket_keys_, NewSecretKey);
    if (absl::Status written = WriteKeyFile(); !written.ok()) return written;
  }
  for (const Bucket bucket : there) {
    if (absl::Status recovered = Recover(bucket); !recovered.ok()) return recovered;
  }
  absl::Status synced = there.empty() ? absl::OkStatus() : SyncFolder(paths_.folder);
  loaded_ = synced.ok();
  return synced;
}

absl::Status KeyStore::Recover(Bucket bucket) {
  const std::string path = PathOf(bucket);
  const std::string next = path + kNext;
  absl::StatusOr<std::string> file = ReadFile(next);
  if (file.ok() && Open(bucket, *file).has_value()) {
    // It is whole, and the key file has its key.
    absl::Status moved = WriteSynced(path + ".new", *file, 0600);
    if (moved.ok()) moved = MoveFile(path + ".new", path);
    if (!moved.ok()) return moved;
  }
  if (!file.ok() && !absl::IsNotFound(file.status())) return file.status();
  if (file.ok() && ::unlink(next.c_str()) != 0) return Failed("remove", next);
  file = ReadFile(path);
  if (!file.ok()) return absl::IsNotFound(file.status()) ? absl::OkStatus() : file.status();
  if (const std::optional<KeyEntries> entries = Open(bucket, *file)) {
    Note(bucket, *entries);
    return absl::OkStatus();
  }
  Log(LogLevel::kWarn, "keys",
      "a key store file is damaged or out of date; it was set aside, and its keys will be fetched again")
      .With("file", path);
  return MoveFile(path, path + ".unread");
}

// --- buckets --------------------------------------------------------------------------------------------------------

absl::StatusOr<KeyEntries> KeyStore::Read(Bucket bucket) {
  if (digests_[bucket] == 0) return KeyEntries();
  std::optional<KeyEntries> entries = Open(bucket, ReadFile(PathOf(bucket)).value_or(""));
  if (entries.has_value()) return *std::move(entries);
  loaded_ = false;
  return absl::InternalError(absl::StrCat(PathOf(bucket), " cannot be read"));
}

// The key file decides: after a crash, a bucket is whichever of its two files opens.
absl::Status KeyStore::Write(std::span<const Change> changes) {
  absl::Status done = has_folder_ ? absl::OkStatus() : MakeFolder(paths_.folder, 0700);
  has_folder_ = done.ok();
  bool has_new_keys = false;
  for (const Change& change : changes) {
    if (!done.ok()) return done;
    if (change.new_key.has_value()) bucket_keys_[change.bucket] = *change.new_key;
    has_new_keys |= change.new_key.has_value();
    const std::string head = HeadOf(change.bucket);
    done = WriteSynced(PathOf(change.bucket) + kNext,
                       head + Encipher(bucket_keys_[change.bucket], head, EncodeKeyEntries(change.entries)),
                       0600);
  }
  if (done.ok() && has_new_keys) done = SyncFolder(paths_.folder);
  if (done.ok() && has_new_keys) done = WriteKeyFile();
  if (!done.ok()) return done;
  for (const Change& change : changes) {
    const std::string path = PathOf(change.bucket);
    if (std::rename((path + kNext).c_str(), path.c_str()) != 0) return Failed("replace", path);
    Note(change.bucket, change.entries);
  }
  return SyncFolder(paths_.folder);
}

absl::Status KeyStore::Keep(KeyEntries entries) {
  const std::lock_guard lock(mutex_);
  if (absl::Status loaded = Load(); !loaded.ok()) return loaded;
  std::erase_if(entries, [this](const KeyEntry& entry) { return tombstones_.contains(entry.subject); });
  Settle(&entries);
  std::vector<Change> changes;
  for (auto at = entries.begin(); at != entries.end();) {
    const Bucket bucket = BucketOf(at->subject);
    const absl::StatusOr<KeyEntries> before = Read(bucket);
    if (!before.ok()) return before.status();
    Change change{bucket, *before, std::nullopt};
    for (; at != entries.end() && BucketOf(at->subject) == bucket; ++at) change.entries.push_back(*at);
    Settle(&change.entries);
    // Also where the key is not here now: a copy of a folder that this key file served before may have it.
    if (CountTombstones(change.entries) != CountTombstones(*before)) change.new_key = NewSecretKey();
    if (change.entries != *before) changes.push_back(std::move(change));
  }
  if (changes.empty()) return absl::OkStatus();
  absl::Status written = Write(changes);
  loaded_ = written.ok();
  return written;
}

absl::StatusOr<KeyEntries> KeyStore::Find(std::vector<SubjectId> subjects) {
  const std::lock_guard lock(mutex_);
  if (absl::Status loaded = Load(); !loaded.ok()) return loaded;
  std::ranges::sort(subjects);
  KeyEntries found;
  for (size_t i = 0; i < subjects.size(); ++i) {
    if (i > 0 && BucketOf(subjects[i - 1]) == BucketOf(subjects[i])) continue;
    const absl::StatusOr<KeyEntries> entries = Read(BucketOf(subjects[i]));
    if (!entries.ok()) return entries.status();
    for (const KeyEntry& entry : *entries) {
      if (std::ranges::binary_search(subjects, entry.subject)) found.push_back(entry);
    }
  }
  return found;
}

absl::StatusOr<KeyEntries> KeyStore::List(std::span<const Bucket> buckets, std::optional<SubjectId> after,
                                          size_t enough) {
  const std::lock_guard lock(mutex_);
  if (absl::Status loaded = Load(); !loaded.ok()) return loaded;
  KeyEntries found;
  for (const Bucket bucket : buckets) {
    if (after.has_value() && bucket < BucketOf(*after)) continue;
    const absl::StatusOr<KeyEntries> entries = Read(bucket);
    if (!entries.ok()) return entries.status();
    for (const KeyEntry& entry : *entries) {
      if (!found.empty() && found.size() >= enough && found.back().subject != entry.subject) return found;
      if (entry.subject > after) found.push_back(entry);
    }
  }
  return found;
}

absl::StatusOr<BucketDigests> KeyStore::Digests() {
  const std::lock_guard lock(mutex_);
  if (absl::Status loaded = Load(); !loaded.ok()) return loaded;
  return digests_;
}

absl::StatusOr<std::vector<SubjectId>> KeyStore::Tombstones(std::optional<SubjectId> after, size_t count) {
  const std::lock_guard lock(mutex_);
  if (absl::Status loaded = Load(); !loaded.ok()) return loaded;
  std::vector<SubjectId> found;
  auto at = after.has_value() ? tombstones_.upper_bound(*after) : tombstones_.begin();
  for (; at != tombstones_.end() && found.size() < count; ++at) found.push_back(*at);
  return found;
}

}  // namespace paxledger
