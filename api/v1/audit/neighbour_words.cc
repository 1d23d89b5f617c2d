#include "api/v1/audit/neighbour_words.h"

#include <algorithm>
#include <array>
#include <utility>

#include "api/http/wire/limits.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;

/// By their numbers on the wire, from 1.
constexpr std::array kRoutes = {RouteId::kListAuditReports,   RouteId::kReadAuditReport,
                                RouteId::kPostAuditReport,    RouteId::kListReconciliations,
                                RouteId::kReadReconciliation, RouteId::kPostReconciliation};
constexpr std::array<std::string_view, 4> kTypes = {"application/json", "application/problem+json",
                                                    "text/csv", "text/html"};

template <class T, size_t n>
uint8_t NumberOf(const std::array<T, n>& names, const T& name) {
  const auto at = std::find(names.begin(), names.end(), name);
  return at == names.end() ? 0 : static_cast<uint8_t>(at - names.begin() + 1);
}

bool IsOfLedgersReports(const Call& call) {
  return !call.ledger.empty() &&
         NumberOf(kRoutes, call.route) <= NumberOf(kRoutes, RouteId::kPostAuditReport);
}

}  // namespace

std::string EncodeNeighbourQuestion(const NeighbourQuestion& question) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  out.U8(NumberOf(kRoutes, question.call.route));
  out.Bytes(question.call.id);
  out.Bytes(question.call.path);
  out.Bytes(question.call.accept);
  out.Raw(question.body.view());
  out.Varint(question.offset);
  if (IsOfLedgersReports(question.call)) out.Bytes(question.call.ledger);  // from level 9 on
  return bytes;
}

std::optional<NeighbourQuestion> DecodeNeighbourQuestion(std::string_view bytes) {
  ByteReader in(bytes);
  const uint8_t version = in.U8();
  const uint8_t route = in.U8();
  NeighbourQuestion question;
  question.call.id = in.Bytes();
  question.call.path = in.Bytes();
  question.call.accept = in.Bytes();
  question.body = Digest::FromRaw(in.Raw(sizeof(question.body.bytes)));
  question.offset = in.Varint();
  if (in.remaining() > 0) question.call.ledger = in.Bytes();
  if (!in.AtEnd() || version != kVersion || route == 0 || route > kRoutes.size()) return std::nullopt;
  question.call.route = kRoutes[route - size_t{1}];
  return question;
}

std::string EncodeNeighbourPiece(const HttpResponse& response, uint64_t offset) {
  const std::string_view body = response.body;
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  out.U16(static_cast<uint16_t>(response.status));
  out.U8(NumberOf(kTypes, response.content_type));
  out.Bytes(response.headers);
  out.Varint(body.size());
  out.Bytes(body.substr(std::min<uint64_t>(offset, body.size()), limits::kNeighbourPieceBytes));
  return bytes;
}

std::optional<NeighbourPiece> DecodeNeighbourPiece(std::string_view bytes) {
  ByteReader in(bytes);
  const uint8_t version = in.U8();
  NeighbourPiece piece;
  piece.response.status = in.U16();
  const uint8_t type = in.U8();
  piece.response.headers = in.Bytes();
  piece.total = in.Varint();
  piece.response.body = in.Bytes();
  if (!in.AtEnd() || version != kVersion || type == 0 || type > kTypes.size()) return std::nullopt;
  piece.response.content_type = kTypes[type - size_t{1}];
  return piece;
}

}  // namespace paxledger
