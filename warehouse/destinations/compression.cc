#include "warehouse/destinations/compression.h"

#include <zlib.h>
#include <zstd.h>

#include <limits>
#include <memory>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "absl/strings/str_cat.h"

namespace paxledger::warehouse {
namespace {

constexpr size_t kLineBytesMax = 1 << 20;        // far above the limits of a transfer
constexpr int kGzipWindowBits = MAX_WBITS + 16;  // 16 chooses the gzip format
constexpr int kGzipMemoryLevel = 8;
constexpr uInt kPieceBytes = 64 << 10;

using PieceVisitor = std::function<absl::Status(std::string_view)>;

absl::StatusOr<std::string> CompressZstd(std::string_view text) {
  const std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> context(ZSTD_createCCtx(), ZSTD_freeCCtx);
  ZSTD_CCtx_setParameter(context.get(), ZSTD_c_compressionLevel, 1);
  std::string compressed;
  std::vector<char> piece(ZSTD_CStreamOutSize());
  ZSTD_inBuffer in{text.data(), text.size(), 0};
  for (size_t left = 1; left != 0;) {
    ZSTD_outBuffer out{piece.data(), piece.size(), 0};
    left = ZSTD_compressStream2(context.get(), &out, &in, ZSTD_e_end);
    if (ZSTD_isError(left) != 0)
      return absl::InternalError(absl::StrCat("compression failed: ", ZSTD_getErrorName(left)));
    compressed.append(piece.data(), out.pos);
  }
  return compressed;
}

absl::Status ReadZstd(std::string_view compressed, const PieceVisitor& visit) {
  const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
  std::vector<char> piece(ZSTD_DStreamOutSize());
  ZSTD_inBuffer in{compressed.data(), compressed.size(), 0};
  for (size_t left = 1; left != 0 || in.pos < in.size;) {
    ZSTD_outBuffer out{piece.data(), piece.size(), 0};
    left = ZSTD_decompressStream(context.get(), &out, &in);
    const bool is_cut = left != 0 && in.pos == in.size && out.pos == 0;
    if (ZSTD_isError(left) != 0 || is_cut) return absl::DataLossError("it is not a complete Zstandard file");
    if (absl::Status visited = visit({piece.data(), out.pos}); !visited.ok()) return visited;
  }
  return absl::OkStatus();
}

/// Calls `step`, which deflates or inflates, until the stream has ended with the last byte of `input`.
absl::Status RunZlib(z_stream& stream, std::string_view input, const std::function<int()>& step,
                     const PieceVisitor& visit) {
  if (input.size() > std::numeric_limits<uInt>::max())
    return absl::FailedPreconditionError("a gzip file is limited to 4 GiB: lower --window-size");
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(input.data()));
  stream.avail_in = static_cast<uInt>(input.size());
  std::vector<char> piece(kPieceBytes);
  int result = Z_OK;
  while (result == Z_OK) {
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = kPieceBytes;
    result = step();
    if (absl::Status visited = visit({piece.data(), kPieceBytes - stream.avail_out}); !visited.ok())
      return visited;
  }
  return result == Z_STREAM_END && stream.avail_in == 0
             ? absl::OkStatus()
             : absl::DataLossError("it is not a complete gzip file");
}

absl::StatusOr<std::string> CompressGzip(std::string_view text) {
  z_stream stream{};
  if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, kGzipWindowBits, kGzipMemoryLevel,
                   Z_DEFAULT_STRATEGY) != Z_OK)
    return absl::InternalError("zlib cannot start");
  const absl::Cleanup end = [&stream] { deflateEnd(&stream); };
  std::string compressed;
  const auto keep = [&compressed](std::string_view piece) {
    compressed.append(piece);
    return absl::OkStatus();
  };
  if (absl::Status done = RunZlib(
          stream, text, [&stream] { return deflate(&stream, Z_FINISH); }, keep);
      !done.ok())
    return done;
  return compressed;
}

absl::Status ReadGzip(std::string_view compressed, const PieceVisitor& visit) {
  z_stream stream{};
  if (inflateInit2(&stream, kGzipWindowBits) != Z_OK) return absl::InternalError("zlib cannot start");
  const absl::Cleanup end = [&stream] { inflateEnd(&stream); };
  return RunZlib(stream, compressed, [&stream] { return inflate(&stream, Z_NO_FLUSH); }, visit);
}

}  // namespace

absl::StatusOr<std::string> Compress(std::string_view text, Compression compression) {
  return compression == Compression::kGzip ? CompressGzip(text) : CompressZstd(text);
}

absl::Status ForEachLine(std::string_view compressed, const LineVisitor& visit) {
  std::string text;
  const auto split = [&](std::string_view piece) {
    text.append(piece);
    size_t begin = 0;
    for (size_t end = text.find('\n'); end != std::string::npos;
         begin = end + 1, end = text.find('\n', begin)) {
      if (absl::Status visited = visit(std::string_view(text).substr(begin, end - begin)); !visited.ok())
        return visited;
    }
    text.erase(0, begin);
    return text.size() > kLineBytesMax ? absl::DataLossError("it has a line that is too long to be a row")
                                       : absl::OkStatus();
  };
  absl::Status read =
      compressed.starts_with("\x1f\x8b") ? ReadGzip(compressed, split) : ReadZstd(compressed, split);
  return !read.ok() || text.empty() ? read : absl::DataLossError("its last line is incomplete");
}

}  // namespace paxledger::warehouse
