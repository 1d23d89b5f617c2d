#include "files/formats/spool.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <tuple>

#include "base/bytes.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kPieceBytes = 16 << 10;

std::string TemporaryFolder() {
  const char* folder = std::getenv("TMPDIR");
  return folder == nullptr || *folder == '\0' ? "/tmp" : folder;
}

}  // namespace

absl::StatusOr<Spool> Spool::OfFile(const std::string& path) {
  const std::unique_ptr<FILE, int (*)(FILE*)> file(
      path == "-" ? stdin : std::fopen(path.c_str(), "rb"),
      [](FILE* open) { return open == stdin ? 0 : std::fclose(open); });
  const auto failure = [&](std::string_view why) { return Unreadable("cannot read '", path, "': ", why); };
  struct stat before{}, after{};
  if (file == nullptr || fstat(fileno(file.get()), &before) != 0) return failure(std::strerror(errno));
  if (S_ISDIR(before.st_mode)) return failure("it is a folder; name a file in it");
  Spool copy;
  copy.spills_ = true;
  std::string piece(kPieceBytes, '\0');
  for (size_t read = kPieceBytes; read == kPieceBytes;) {
    if (std::max(copy.size(), static_cast<uint64_t>(before.st_size)) > kFileBytesMax)
      return failure("it is larger than 4 GiB; split it");
    read = std::fread(piece.data(), 1, piece.size(), file.get());
    copy.Append({piece.data(), read});
    if (!copy.status().ok()) return copy.status();
  }
  if (std::ferror(file.get()) != 0 || fstat(fileno(file.get()), &after) != 0)
    return failure(std::strerror(errno));
  const auto version = [](const struct stat& of) {
    return std::tuple(of.st_size, of.st_mtim.tv_sec, of.st_mtim.tv_nsec);
  };
  if (S_ISREG(before.st_mode) && version(before) != version(after))
    return failure("it changed while it was being read; try again");
  return copy;
}

Spool Spool::Another() const {
  Spool another;
  another.status_ = status_;
  another.spills_ = spills_;
  return another;
}

void Spool::Fail() const {
  status_->Update(Unreadable("cannot use a temporary file in ", TemporaryFolder(), ": ", std::strerror(errno),
                             "; set TMPDIR to use another folder"));
}

void Spool::Append(std::string_view bytes) {
  if (const uint64_t most = spills_ ? 4 * kFileBytesMax : kBytesInMemoryMax; size() + bytes.size() > most)
    status_->Update(Unreadable("the file's content is larger than ", most >> 20, " MiB; split it"));
  if (!status_->ok()) return;
  tail_.append(bytes);
  if (spills_ && tail_.size() >= kPieceBytes) Flush();
}

void Spool::Flush() {
  if (file_ == nullptr) {
    std::string name = TemporaryFolder() + "/paxledger-XXXXXX";
    const int descriptor = mkstemp(name.data());
    if (descriptor < 0) return Fail();
    unlink(name.c_str());
    file_.reset(fdopen(descriptor, "w+b"));
  }
  if (file_ == nullptr || std::fwrite(tail_.data(), tail_.size(), 1, file_.get()) != 1 ||
      std::fflush(file_.get()) != 0)
    return Fail();
  written_ += tail_.size();
  tail_.clear();
}

void Spool::AppendItem(std::string_view item) {
  std::string length;
  ByteWriter(&length).U32(static_cast<uint32_t>(item.size()));
  Append(length);
  Append(item);
}

std::string Spool::Read(uint64_t offset, size_t bytes) const {
  if (offset >= size() || !status_->ok()) return "";
  if (offset >= written_) return tail_.substr(offset - written_, bytes);
  std::string out(std::min<uint64_t>(bytes, written_ - offset), '\0');
  if (pread(fileno(file_.get()), out.data(), out.size(), static_cast<off_t>(offset)) != std::ssize(out)) {
    Fail();
    return "";
  }
  out.append(tail_, 0, bytes - out.size());
  return out;
}

std::string Spool::ItemAt(uint64_t offset) const {
  return Read(offset + 4, ByteReader(Read(offset, 4)).U32());
}

std::string_view SpoolReader::Peek(size_t bytes) {
  if (buffer_.size() - at_ < bytes && offset_ + buffer_.size() - at_ < spool_.size()) {
    buffer_ = spool_.Read(offset_, bytes + kPieceBytes);
    at_ = 0;
  }
  return std::string_view(buffer_).substr(at_);
}

std::string_view SpoolReader::Take(size_t bytes) {
  const std::string_view taken = std::string_view(buffer_).substr(at_, bytes);
  at_ += taken.size();
  offset_ += taken.size();
  return taken;
}

std::optional<std::string_view> SpoolReader::NextItem() {
  const size_t bytes = size_t{4} + ByteReader(Peek(4)).U32();
  if (Peek(bytes).size() < bytes) return std::nullopt;
  return Take(bytes).substr(4);
}

std::optional<std::string_view> SpoolReader::NextLine() {
  for (size_t wanted = 1;;) {
    const std::string_view text = Peek(wanted);
    if (text.empty()) return std::nullopt;
    const auto end = static_cast<size_t>(
        std::ranges::find_if(text, [](char c) { return c == '\n' || c == '\r'; }) - text.begin());
    if (end + 1 < text.size() || text.size() < wanted || end > kRecordBytesMax)
      return Take(end + (text.substr(end, 2) == "\r\n" ? 2 : 1)).substr(0, end);
    wanted = 2 * text.size();
  }
}

}  // namespace paxledger::files
