#pragma once

#include <string>

#include "base/text/arguments.h"
#include "clients/cpp/client.h"

/// The consistency of account reads.
namespace paxledger {

/// Has every acknowledged write, and never delays a payment.
inline constexpr char kSnapshotParameter[] = "consistency=snapshot";

/// "&consistency=local" for --local, "&consistency=snapshot" for --snapshot, and otherwise empty.
std::string ConsistencyQuery(const Arguments& arguments);

/// As `Client::Call`. A server that rejects `consistency=snapshot` is asked for a strong read, which also has every acknowledged write.
ClientAnswer CallRead(Client& client, ClientRequest request);

}  // namespace paxledger
