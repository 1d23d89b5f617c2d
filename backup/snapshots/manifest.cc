#include "backup/snapshots/manifest.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "base/check.h"

namespace paxledger::backup {
namespace {

constexpr std::string_view kManifestLine = "paxledger snapshot 1\n";
constexpr size_t kDigestBytes = 32;

Digest ReadDigest(ByteReader& in) { return Digest::FromRaw(in.Raw(kDigestBytes)); }

bool IsDataFileName(std::string_view name) {
  if (name == "FORMAT") return true;
  if (!name.starts_with("db/")) return false;
  name.remove_prefix(3);
  const auto allowed = [](char c) {
    return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '.' || c == '-';
  };
  return !name.empty() && name.front() != '.' && std::ranges::all_of(name, allowed);
}

Digest ManifestMac(const Identity& key, const Digest& body) {
  const std::string text = absl::StrCat(ToAbsl(kManifestLine), ToAbsl(body.view()));
  Digest mac;
  Check(HMAC(EVP_sha256(), key.key.data(), static_cast<int>(key.key.size()),
             reinterpret_cast<const unsigned char*>(text.data()), text.size(), mac.bytes.data(),
             nullptr) != nullptr,
        "HMAC-SHA-256 works");
  return mac;
}

bool IsAuthentic(std::string_view macs, std::string_view body, std::span<const Identity> identities) {
  const Digest hash = Sha256(body);
  for (const Identity& identity : identities) {
    const Digest mac = ManifestMac(identity, hash);
    for (size_t at = 0; at + kDigestBytes <= macs.size(); at += kDigestBytes) {
      if (CRYPTO_memcmp(macs.data() + at, mac.bytes.data(), kDigestBytes) == 0) return true;
    }
  }
  return false;
}

}  // namespace

uint64_t SnapshotFile::bytes() const {
  uint64_t sum = 0;
  for (const SnapshotChunk& chunk : chunks) sum += chunk.bytes;
  return sum;
}

void WritePosition(ByteWriter& out, const JournalPosition& position) {
  out.Varint(position.shards.size());
  for (const Mark& mark : position.shards) {
    out.Varint(mark.index.value);
    out.Raw(mark.chain.view());
    out.Raw(mark.chain_before.view());
    out.I64(mark.clock_us);
  }
  out.Varint(position.slices.size());
  for (const auto& [writer, number] : position.slices) {
    out.Bytes(writer);
    out.Varint(number);
  }
}

JournalPosition ReadPosition(ByteReader& in) {
  JournalPosition position;
  for (uint64_t n = in.Varint(); n > 0 && in.ok(); --n)
    position.shards.push_back({LogIndex{in.Varint()}, ReadDigest(in), ReadDigest(in), in.I64()});
  for (uint64_t n = in.Varint(); n > 0 && in.ok(); --n) {
    uint64_t& number = position.slices[std::string(in.Bytes())];
    number = in.Varint();
    if (number == 0) in.Fail();
  }
  return position;
}

void WriteSnapshotFiles(ByteWriter& out, const std::vector<SnapshotFile>& files) {
  out.Varint(files.size());
  for (const SnapshotFile& file : files) {
    out.Bytes(file.name);
    out.Varint(file.chunks.size());
    for (const SnapshotChunk& chunk : file.chunks) {
      out.Varint(chunk.bytes);
      out.U64(chunk.checksum);
      out.Raw(chunk.object.view());
    }
  }
}

std::vector<SnapshotFile> ReadSnapshotFiles(ByteReader& in) {
  std::vector<SnapshotFile> files;
  for (uint64_t n = in.Varint(); n > 0 && in.ok(); --n) {
    SnapshotFile file{std::string(in.Bytes()), {}};
    if (!IsDataFileName(file.name) || (!files.empty() && file.name <= files.back().name)) in.Fail();
    for (uint64_t chunks = in.Varint(); chunks > 0 && in.ok(); --chunks) {
      file.chunks.push_back({in.Varint(), in.U64(), ReadDigest(in)});
      if (file.chunks.back().bytes == 0 || file.chunks.back().bytes > kChunkBytesMax) in.Fail();
    }
    files.push_back(std::move(file));
  }
  return files;
}

std::string EncodeManifest(const SnapshotManifest& manifest) {
  Check(manifest.contents.states.size() == manifest.position.shards.size(), "each shard has a state digest");
  std::string bytes;
  ByteWriter out(&bytes);
  out.Bytes(manifest.cluster_id);
  out.I64(manifest.created_at_us);
  WritePosition(out, manifest.position);
  for (const Digest& state : manifest.contents.states) out.Raw(state.view());
  out.Varint(manifest.contents.archive_objects.size());
  for (const std::string& name : manifest.contents.archive_objects) out.Bytes(name);
  WriteSnapshotFiles(out, manifest.files);
  return bytes;
}

absl::StatusOr<SnapshotManifest> DecodeManifest(std::string_view bytes) {
  ByteReader in(bytes);
  SnapshotManifest manifest;
  manifest.cluster_id = in.Bytes();
  manifest.created_at_us = in.I64();
  manifest.position = ReadPosition(in);
  for (size_t n = manifest.position.shards.size(); n > 0; --n)
    manifest.contents.states.push_back(ReadDigest(in));
  for (uint64_t n = in.Varint(); n > 0 && in.ok(); --n)
    manifest.contents.archive_objects.emplace_back(in.Bytes());
  manifest.files = ReadSnapshotFiles(in);
  if (!in.AtEnd()) return absl::DataLossError("the snapshot's manifest is malformed");
  return manifest;
}

std::string EncryptManifest(const SnapshotManifest& manifest, std::span<const Identity> keys) {
  const std::string body = EncodeManifest(manifest);
  const Digest hash = Sha256(body);
  std::vector<Recipient> recipients;
  std::string macs;
  for (const Identity& key : keys) {
    recipients.push_back(key.recipient());
    macs.append(ManifestMac(key, hash).view());
  }
  std::string plain;
  ByteWriter out(&plain);
  out.Bytes(macs);
  out.Raw(body);
  return absl::StrCat(ToAbsl(kManifestLine), Encrypt(plain, recipients));
}

absl::StatusOr<SnapshotManifest> DecryptManifest(std::string_view object,
                                                 std::span<const Identity> identities) {
  if (!object.starts_with(kManifestLine))
    return absl::DataLossError("the snapshot's manifest is damaged, or was written by a later release");
  const absl::StatusOr<std::string> plain = Decrypt(object.substr(kManifestLine.size()), identities);
  if (!plain.ok()) return plain.status();
  ByteReader in(*plain);
  const std::string_view macs = in.Bytes();
  const std::string_view body = in.Raw(in.remaining());
  if (!in.ok() || !IsAuthentic(macs, body, identities))
    return absl::DataLossError("the snapshot's manifest was not written with the backup's private key");
  return DecodeManifest(body);
}

}  // namespace paxledger::backup
