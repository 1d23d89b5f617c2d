#include "files/formats/zip.h"

#include <zip.h>

#include <algorithm>

#include "files/cells/bounds.h"
#include "files/cells/text.h"

namespace paxledger::files {

struct Zip::Source {
  explicit Source(const Spool& of) : bytes(of) {}

  static zip_int64_t Serve(void* self, void* data, zip_uint64_t length, zip_source_cmd_t command) {
    Source& source = *static_cast<Source*>(self);
    if (command == ZIP_SOURCE_SUPPORTS) return ZIP_SOURCE_SUPPORTS_SEEKABLE;
    if (command == ZIP_SOURCE_TELL) return static_cast<zip_int64_t>(source.offset);
    if (command == ZIP_SOURCE_ERROR) return zip_error_to_data(&source.error, data, length);
    if (command == ZIP_SOURCE_READ) {
      const size_t read = source.bytes.Read(source.offset, length).copy(static_cast<char*>(data), length);
      source.offset += read;
      return static_cast<zip_int64_t>(read);
    }
    if (command == ZIP_SOURCE_SEEK) {
      const zip_int64_t to =
          zip_source_seek_compute_offset(source.offset, source.bytes.size(), data, length, &source.error);
      if (to < 0) return to;
      source.offset = static_cast<uint64_t>(to);
    }
    if (command == ZIP_SOURCE_STAT) {
      static_cast<zip_stat_t*>(data)->size = source.bytes.size();
      static_cast<zip_stat_t*>(data)->valid |= ZIP_STAT_SIZE;
    }
    return 0;
  }

  const Spool& bytes;
  uint64_t offset = 0;
  zip_error_t error{};
  std::unique_ptr<zip_t, void (*)(zip_t*)> archive{nullptr, zip_discard};
};

absl::StatusOr<Zip> Zip::Open(const Spool& bytes) {
  Zip zip;
  zip.source_ = std::make_shared<Source>(bytes);
  zip_source_t* source = zip_source_function_create(Source::Serve, zip.source_.get(), nullptr);
  zip_t* archive = zip_open_from_source(source, ZIP_RDONLY, nullptr);
  if (archive == nullptr) {
    zip_source_free(source);
    return Unreadable("this is not a complete workbook (XLSX) or ZIP file: it is damaged or truncated");
  }
  zip.source_->archive.reset(archive);
  const auto count = static_cast<zip_uint64_t>(zip_get_num_entries(archive, 0));
  if (count > kZipNamesMax) return Unreadable("the ZIP file contains more than ", kZipNamesMax, " files");
  for (zip_uint64_t i = 0; i < count; ++i) {
    const char* name = zip_get_name(archive, i, 0);
    zip.names_.emplace_back(name == nullptr ? "" : name);
  }
  return zip;
}

absl::StatusOr<Spool> Zip::Extract(std::string_view name) {
  const uint64_t most = std::clamp<uint64_t>(200 * source_->bytes.size(), 10 << 20, kFileBytesMax);
  if (const auto count = std::ranges::count(names_, name); count != 1)
    return Unreadable("the workbook is damaged: it has ", Quoted(name), " ", count, " times");
  const auto index = static_cast<zip_uint64_t>(std::ranges::find(names_, name) - names_.begin());
  const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> file(
      zip_fopen_index(source_->archive.get(), index, 0), zip_fclose);
  if (file == nullptr) return Unreadable(name, ": ", zip_strerror(source_->archive.get()));
  Spool out = source_->bytes.Another();
  std::string piece(16 << 10, '\0');
  while (const zip_int64_t read = zip_fread(file.get(), piece.data(), piece.size())) {
    if (read < 0) return Unreadable("the workbook is damaged: ", name, ": ", zip_file_strerror(file.get()));
    extracted_ += static_cast<uint64_t>(read);
    if (extracted_ > most)
      return Unreadable("it unpacks to more than 200 times its size, or to more than 4 GiB: save it as CSV");
    out.Append({piece.data(), static_cast<size_t>(read)});
    if (!out.status().ok()) return out.status();
  }
  return out;
}

}  // namespace paxledger::files
