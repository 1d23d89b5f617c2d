#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "api/v1/requests/body_fields.h"
#include "base/json/json_document.h"
#include "ledger/transfer.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// Reads a transfer that is a transaction of its own. `ledger`: of the path; an account that is there needs no ledger of its own.
void ReadTransfer(JsonValue value, const BodyPath& path, std::string_view ledger, Transfer* out,
                  std::vector<FieldError>* errors);

/// Where a leg of a transaction is read to.
struct LegOutput {
  Transfer* transfer = nullptr;
  std::vector<FundingSource>* sources = nullptr;
  std::optional<JsonValue>* share = nullptr;  // it names other legs, so the caller reads it
};
/// Reads a leg of a transaction. It takes from `shared` what it does not set itself.
void ReadLeg(JsonValue value, const BodyPath& path, std::string_view ledger, const Transfer& shared,
             LegOutput out, std::vector<FieldError>* errors);

/// Reads a field that a transaction shares with its legs. False: the name is another.
bool ReadSharedField(BodyFields& fields, std::string_view name, JsonValue value, Transfer* out);
void ReadTimeoutSeconds(BodyFields& fields, JsonValue value, int64_t* out_us);

}  // namespace paxledger
