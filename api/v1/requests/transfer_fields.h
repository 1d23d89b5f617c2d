#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "api/v1/requests/body_fields.h"
#include "base/json/json_document.h"
#include "ledger/transfer.h"

namespace paxledger {

enum class TransferPlace : uint8_t {
  kAlone,          // a transaction of its own, whose id it has
  kInTransaction,  // one of several, whose ids follow from the transaction's
};

/// Reads a transfer as openapi.yaml shapes it. `ledger`: of the path; an account that is there needs no ledger of its own.
void ReadTransfer(JsonValue value, const BodyPath& path, std::string_view ledger, TransferPlace place,
                  Transfer* out, std::vector<FieldError>* errors);

}  // namespace paxledger
