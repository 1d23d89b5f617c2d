#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/wire/limits.h"
#include "api/http/wire/message.h"
#include "api/middleware/authentication/admission.h"
#include "base/digest.h"

namespace paxledger {

/// What one API server asks another of a job: the call without its key, which was checked already.
/// Format:  docs/internals/formats.md#neighbour-messages
struct NeighbourQuestion {
  Call call;  // route, id, path and accept
  Digest body;
  uint64_t offset = 0;  // into the body of the answer
};
std::string EncodeNeighbourQuestion(const NeighbourQuestion& question);
/// nullopt: not the encoding of a question about a job.
std::optional<NeighbourQuestion> DecodeNeighbourQuestion(std::string_view bytes);

/// A piece of an answer.
struct NeighbourPiece {
  HttpResponse response;  // its body from the question's offset on, limits::kNeighbourPieceBytes at most
  uint64_t total = 0;     // bytes of the whole body
};
std::string EncodeNeighbourPiece(const HttpResponse& response, uint64_t offset);
std::optional<NeighbourPiece> DecodeNeighbourPiece(std::string_view bytes);

}  // namespace paxledger
