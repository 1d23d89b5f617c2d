#include "audit/jobs/archive.h"

#include <zstd.h>

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/limits.h"
#include "cluster/limits.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger::audit {
namespace {

constexpr char kBook[] = "!records";
constexpr size_t kRowsAtOnce = 32;  // 128 KiB, so that payments pass between
constexpr uint64_t kDocumentBytesMax = 1 << 30;
constexpr int kAttemptsMax = 3;
constexpr int kRivalsMax = 16;

absl::Status Stopped() { return absl::CancelledError("the server is shutting down"); }
absl::Status Damaged() {
  return absl::DataLossError(
      "a stored record cannot be read: it is damaged, or was written by a newer release");
}

std::string Hashed(std::string_view bytes) { return Sha256(bytes).hex().substr(0, 40); }
std::string CollectionPrefix(std::string_view collection) {
  return absl::StrCat("s:", Hashed(collection), ":");
}
std::string PlaceOn(std::string_view collection, uint64_t number) {
  return absl::StrFormat("%s%016x", CollectionPrefix(collection), ~number);
}

OpenAccountRequest RowOf(std::string id, std::string bytes) {
  OpenAccountRequest row{{kBook, std::move(id)}, {}};
  row.spec.asset = EntryAsset(LedgerPlacement::kSpread);
  row.spec.metadata = std::move(bytes);
  Check(row.spec.metadata.size() <= limits::kMetadataBytesMax, "a record fits an account");
  return row;
}

std::string Encode(const Card& card, uint64_t number) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(1);
  out.Bytes(std::string_view(card.who).substr(0, limits::kRemarkBytesMax));
  out.I64(card.first_day);
  out.I64(card.last_day);
  out.Bytes(card.note);
  out.I64(card.at_us);
  out.Bytes(card.digest);
  out.Varint(card.parts);
  out.Varint(number);
  return bytes;
}

absl::StatusOr<Card> Decode(const Account& row) {
  ByteReader in(row.spec.metadata);
  if (in.U8() != 1) return Damaged();
  Card card{std::string(in.Bytes()), in.I64(),    in.I64(),   std::string(in.Bytes()), in.I64(),
            std::string(in.Bytes()), in.Varint(), in.Varint()};
  if (!in.AtEnd()) return Damaged();
  return card;
}

}  // namespace

absl::StatusOr<std::string> CompressDocument(std::string_view document) {
  std::string packed(ZSTD_compressBound(document.size()), '\0');
  const size_t size =
      ZSTD_compress(packed.data(), packed.size(), document.data(), document.size(), ZSTD_CLEVEL_DEFAULT);
  if (ZSTD_isError(size) != 0) return absl::ResourceExhaustedError(ZSTD_getErrorName(size));
  packed.resize(size);
  return packed;
}

absl::StatusOr<std::string> DecompressDocument(std::string_view packed) {
  const uint64_t size = ZSTD_getFrameContentSize(packed.data(), packed.size());
  if (size > kDocumentBytesMax) return Damaged();
  std::string document(size, '\0');
  if (ZSTD_decompress(document.data(), size, packed.data(), packed.size()) != size) return Damaged();
  return document;
}

Deadline Archive::Soon() const { return {clock_.MonotonicMicros() + limits::kRequestTimeoutDefaultUs}; }

absl::Status Archive::Write(const std::vector<OpenAccountRequest>& rows) {
  for (int attempt = 1;; ++attempt) {
    const auto results = run_.Await<std::vector<OpenAccountResult>>(
        [&](auto done) { service_.OpenAccounts(rows, Soon(), std::move(done)); });
    if (!results.has_value()) return Stopped();
    absl::Status status;
    for (const OpenAccountResult& result : *results) {
      if (result.failure.ok() && result.status == OpenStatus::kExistsWithOtherFields)
        return absl::AlreadyExistsError("the id belongs to another record");
      status.Update(result.failure);
    }
    if (status.ok() || attempt == kAttemptsMax) return status;
    run_.Pause(absl::Milliseconds(200));
  }
}

absl::Status Archive::List(const std::string& prefix, std::string after,
                           absl::FunctionRef<bool(const AccountRow&)> each) {
  while (true) {
    const auto answer = run_.Await<absl::StatusOr<AccountPage>>([&](auto done) {
      service_.ListAccounts(kBook, prefix, after, kRowsAtOnce, ReadMode::kStrong, Soon(), std::move(done));
    });
    if (!answer.has_value()) return Stopped();
    const absl::StatusOr<AccountPage>& page = *answer;
    if (!page.ok() || !std::ranges::all_of(page->accounts, each) || !page->has_more) return page.status();
    after = page->accounts.back().key.id;
  }
}

absl::Status Archive::Store(std::string_view document, Card* card) {
  const absl::StatusOr<std::string> compressed = CompressDocument(document);
  if (!compressed.ok()) return compressed.status();
  const std::string& packed = *compressed;
  card->at_us = clock_.WallMicros();
  card->digest = Hashed(packed);
  card->parts = (packed.size() + limits::kMetadataBytesMax - 1) / limits::kMetadataBytesMax;
  std::vector<OpenAccountRequest> rows;
  for (size_t part = 0; part < card->parts; ++part) {
    rows.push_back(RowOf(absl::StrFormat("d:%s:%08x", card->digest, part),
                         packed.substr(part * limits::kMetadataBytesMax, limits::kMetadataBytesMax)));
    if (rows.size() < kRowsAtOnce && part + 1 < card->parts) continue;
    if (absl::Status written = Write(std::exchange(rows, {})); !written.ok()) return written;
  }
  return absl::OkStatus();
}

absl::StatusOr<std::string> Archive::Load(const Card& card) {
  std::string packed;
  absl::Status listed = List(absl::StrCat("d:", card.digest, ":"), "", [&](const AccountRow& row) {
    packed += row.account.spec.metadata;
    return true;
  });
  if (!listed.ok()) return listed;
  if (Hashed(packed) != card.digest) return Damaged();
  return DecompressDocument(packed);
}

absl::Status Archive::Name(std::string_view name, const Card& card) {
  return Write({RowOf("n:" + Hashed(name), Encode(card, 0))});
}

absl::StatusOr<Card> Archive::Find(std::string_view name) {
  const auto read = run_.Await<absl::StatusOr<AccountRead>>([&](auto done) {
    service_.ReadAccount({kBook, "n:" + Hashed(name)}, ReadMode::kStrong, LogTime{}, Soon(), std::move(done));
  });
  if (!read.has_value()) return Stopped();
  if (!read->ok()) return read->status();
  if (!(*read)->account.has_value()) return absl::NotFoundError("no record is stored under this id");
  return Decode(*(*read)->account);
}

absl::Status Archive::Append(std::string_view collection, const Card& card, std::optional<uint64_t> behind) {
  for (int rivals = 0; rivals < kRivalsMax; ++rivals) {
    Card newest;
    absl::Status status = Walk(collection, [&](const Card& found) {
      newest = found;
      return false;
    });
    if (!status.ok() || (newest.digest == card.digest && newest.note == card.note)) return status;
    if (behind.value_or(newest.number) != newest.number) break;
    status = Write({RowOf(PlaceOn(collection, newest.number + 1), Encode(card, newest.number + 1))});
    if (!absl::IsAlreadyExists(status)) return status;
  }
  return absl::AbortedError(
      "another request wrote at the same time, so this attempt was not saved; send it again");
}

absl::Status Archive::Walk(std::string_view collection, absl::FunctionRef<bool(const Card&)> each,
                           uint64_t below) {
  absl::Status status;
  status.Update(List(CollectionPrefix(collection), PlaceOn(collection, below), [&](const AccountRow& row) {
    const absl::StatusOr<Card> card = Decode(row.account);
    status = card.status();
    return card.ok() && each(*card);
  }));
  return status;
}

}  // namespace paxledger::audit
