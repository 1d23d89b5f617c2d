#include "audit/fold/indexes/index_pages.h"

#include "absl/strings/str_cat.h"
#include "audit/fold/saved.h"

namespace paxledger::audit {

namespace {

Rules ReadNestedRules(ByteReader& in) {
  const std::string_view bytes = in.Bytes();
  if (bytes.empty()) return {};
  ByteReader nested(bytes);
  Rules rules = ReadRules(nested, bytes);
  if (!nested.AtEnd()) in.Fail();
  return rules;
}

}  // namespace

std::string EncodeProbeRequest(const ProbeRequest& request) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(static_cast<uint8_t>(request.index));
  out.Bytes(request.ledger);
  out.Varint(request.as_of.value);
  out.I64(request.since_us);
  out.I64(request.cut_us);
  out.Bytes(request.resume);
  for (const Probe& probe : request.probes) {
    out.Bytes(probe.begin);
    out.Bytes(probe.end);
    out.Varint(probe.from);
    out.Varint(probe.to);
  }
  return bytes;
}

absl::StatusOr<IndexList> ReadIndexList(std::string_view bytes) {
  ByteReader in(bytes);
  IndexList list{ReadPageHead(in, PagePart::kIndexList), in.U8() != 0, in.U8() != 0, in.U8() != 0, {}, {}};
  for (uint64_t left = ReadCount(in); left > 0; --left) {
    const std::string name(in.Bytes());
    list.reachable[name] = in.U8() != 0;
  }
  while (in.ok() && in.remaining() > 0) {
    const std::string name(in.Bytes());
    list.ledgers[name] = {ReadNestedRules(in), in.U8() != 0, in.U8() != 0, in.Varint()};
  }
  if (!in.AtEnd() || (list.has_more && list.ledgers.empty()))
    return absl::DataLossError("a list of indexes cannot be read");
  return list;
}

absl::StatusOr<ProbePage> ReadProbePage(AuditedIndex index, std::string_view bytes) {
  ByteReader in(bytes);
  ProbePage page{ReadPageHead(in, PagePart::kIndexProbes), ReadNestedRules(in), std::string(in.Bytes()), {}};
  while (in.ok() && in.remaining() > 0) {
    ProbeResult& result = page.results.emplace_back(ProbeResult{in.Varint(), in.U64()});
    if (index != AuditedIndex::kDays) continue;
    result.opening = {in.U128(), in.U128()};
    result.closing = {in.U128(), in.U128()};
  }
  if (!in.AtEnd() || page.results.empty())
    return absl::DataLossError("a page of index checksums cannot be read");
  return page;
}

std::string RebuildAdvice(std::string_view index, std::string_view ledger, const PageHead& head) {
  return absl::StrCat(". Run: ledgerctl audit reindex --index ", ToAbsl(index), " --data-centre ",
                      head.data_centre, " --shard ", head.shard.value, ledger.empty() ? "" : " --ledger ",
                      ToAbsl(ClientsName(ledger)));
}

}  // namespace paxledger::audit
