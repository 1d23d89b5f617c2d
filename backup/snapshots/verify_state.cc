#include "backup/snapshots/verify_state.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "backup/snapshots/local_file.h"
#include "base/durable_file.h"
#include "cluster/json_document.h"

namespace paxledger::backup {
namespace {

constexpr uint8_t kProgressVersion = 1;
constexpr size_t kProgressChecksumBytes = 8;
constexpr char kGenerationPrefix[] = "commit-";
constexpr mode_t kPrivateFolderMode = 0700;
constexpr mode_t kPrivateFileMode = 0600;

absl::Status RemoveFolder(const std::string& path) {
  std::error_code error;
  std::filesystem::remove_all(path, error);
  return error ? absl::InternalError(absl::StrCat("cannot remove ", path, ": ", error.message()))
               : absl::OkStatus();
}

}  // namespace

std::string EncodeProgress(const VerifyProgress& progress) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kProgressVersion);
  out.Varint(progress.ranges.size());
  for (const VerifiedRange& range : progress.ranges) {
    WritePosition(out, range.end);
    out.Varint(range.bytes);
  }
  out.Varint(progress.next_range);
  out.Varint(progress.pass_end);
  out.Raw(progress.last_chunk.view());
  out.Bytes(progress.snapshot);
  WriteSnapshotFiles(out, progress.files);
  out.U8(progress.snapshot_is_current ? 1 : 0);
  out.U64(Checksum64(bytes));
  return bytes;
}

absl::StatusOr<VerifyProgress> DecodeProgress(std::string_view bytes) {
  const std::string_view body =
      bytes.substr(0, bytes.size() - std::min(bytes.size(), kProgressChecksumBytes));
  ByteReader in(body);
  if (ByteReader(bytes.substr(body.size())).U64() != Checksum64(body) || in.U8() != kProgressVersion)
    in.Fail();
  VerifyProgress progress;
  for (uint64_t n = in.Varint(); n > 0 && in.ok(); --n)
    progress.ranges.push_back({ReadPosition(in), in.Varint()});
  progress.next_range = in.Varint();
  progress.pass_end = in.Varint();
  progress.last_chunk = Digest::FromRaw(in.Raw(sizeof(Digest)));
  progress.snapshot = in.Bytes();
  progress.files = ReadSnapshotFiles(in);
  progress.snapshot_is_current = in.U8() != 0;
  if (!in.AtEnd() || progress.next_range > progress.pass_end || progress.pass_end > progress.ranges.size())
    return absl::DataLossError("the progress file is damaged, or was written by a later release");
  return progress;
}

absl::StatusOr<std::unique_ptr<VerifyState>> VerifyState::Open(const std::string& folder,
                                                               const std::string& cluster_id) {
  const std::string path = absl::StrCat(folder, "/", cluster_id);
  for (const std::string& needed : {folder, path}) {
    if (absl::Status made = MakeFolder(needed, kPrivateFolderMode); !made.ok()) return made;
  }
  const int lock = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock < 0) return absl::InternalError(absl::StrCat("cannot open ", path, ": ", std::strerror(errno)));
  std::unique_ptr<VerifyState> state(new VerifyState(path, lock));
  state->locked_ = ::flock(lock, LOCK_EX | LOCK_NB) == 0;
  if (!state->locked_) return absl::InternalError(absl::StrCat("another command is using ", path));
  if (absl::Status loaded = state->Load(); !loaded.ok()) return loaded;
  return state;
}

VerifyState::~VerifyState() {
  if (locked_) RemoveFolder(work_path()).IgnoreError();
  ::close(lock_);
}

std::string VerifyState::GenerationPath(uint64_t generation) const {
  return absl::StrCat(path_, "/", kGenerationPrefix, generation);
}

absl::Status VerifyState::Load() {
  std::vector<uint64_t> generations;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path_, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    absl::string_view number = name;
    uint64_t generation = 0;
    if (absl::ConsumePrefix(&number, kGenerationPrefix) && absl::SimpleAtoi(number, &generation))
      generations.push_back(generation);
  }
  if (error) return absl::InternalError(absl::StrCat("cannot list ", path_, ": ", error.message()));
  if (generations.empty()) return RemoveFolder(audit_folder());
  generation_ = std::ranges::max(generations);
  for (const uint64_t generation : generations) {
    if (generation == generation_) continue;
    if (absl::Status removed = RemoveFolder(GenerationPath(generation)); !removed.ok()) return removed;
  }
  const absl::StatusOr<std::string> bytes = ReadTextFile(GenerationPath(generation_) + "/progress");
  absl::StatusOr<VerifyProgress> progress = bytes.ok() ? DecodeProgress(*bytes) : bytes.status();
  if (!progress.ok())
    return absl::InternalError(
        absl::StrCat(progress.status().message(), ": delete ", path_, " to verify from the first entry"));
  progress_ = *std::move(progress);
  return absl::OkStatus();
}

absl::StatusOr<std::string> VerifyState::BeginWork() {
  std::string data_dir = work_path() + "/data";
  absl::Status status = RemoveFolder(work_path());
  if (status.ok()) status = MakeFolder(work_path(), kPrivateFolderMode);
  if (status.ok() && generation_ > 0) status = CloneDataFiles(committed_data_dir(), data_dir);
  if (!status.ok()) return status;
  return data_dir;
}

absl::Status VerifyState::Commit() {
  absl::Status status = SyncFolder(work_path() + "/data/db");
  if (status.ok())
    status = ReplaceFile(work_path() + "/progress", EncodeProgress(progress_), kPrivateFileMode);
  if (status.ok()) status = MoveFile(work_path(), GenerationPath(generation_ + 1));
  if (!status.ok()) return status;
  return RemoveFolder(GenerationPath(generation_++));
}

absl::Status VerifyState::SaveProgress() const {
  return ReplaceFile(GenerationPath(generation_) + "/progress", EncodeProgress(progress_), kPrivateFileMode);
}

}  // namespace paxledger::backup
