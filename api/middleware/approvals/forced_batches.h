#pragma once

#include <optional>
#include <string_view>

#include "api/v1/common/handlers.h"
#include "api/v1/requests/parse.h"

/// A batch with forced transfers or advices gets one entry in the access journal, and cannot avoid an approval. It is checked after its
/// handler has parsed it, because a batch is too large to parse twice.
namespace paxledger {

/// False: the body has neither `force` nor `advice`, in any spelling.
bool MayBeForced(std::string_view body);
/// For the access journal. It is empty if the body is not forced, or may have personal data, which could be guessed from it.
Digest DigestIfForced(const Call& call);

/// Makes the items invalid that need approval. After a problem, nothing of the batch may run.
Task<std::optional<HttpResponse>> SuperviseBatch(ApiContext& context, const Call& call, Digest body,
                                                 ParsedBatch<Transaction>* batch);
/// Also gives the other items their ceilings.
Task<std::optional<HttpResponse>> SuperviseBatch(ApiContext& context, const Call& call, Digest body,
                                                 ParsedBatch<FollowUpRequest>* batch);

}  // namespace paxledger
