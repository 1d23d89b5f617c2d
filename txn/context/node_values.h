#pragma once

#include <string>

#include "base/bytes.h"
#include "txn/context/audit_requests.h"
#include "txn/context/read_requests.h"
#include "txn/shard/command.h"

/// Values in the canonical encoding that stand in messages between nodes.
/// Format:  docs/formats.md#node-messages
namespace paxledger::node_values {

template <class Value>
std::string Encoded(void (*write)(ByteWriter&, const Value&), const Value& value) {
  std::string bytes;
  ByteWriter out(&bytes);
  write(out, value);
  return bytes;
}

/// False: `bytes` are not one value.
template <class Value>
bool Decoded(const std::string& bytes, Value (*read)(ByteReader&), Value* value) {
  ByteReader in(bytes);
  *value = read(in);
  return in.AtEnd();
}

void WriteKey(ByteWriter& out, const LedgerKey& key);
LedgerKey ReadKey(ByteReader& in);
void WriteTry(ByteWriter& out, const Try& of);
Try ReadTry(ByteReader& in);
void WriteBlocker(ByteWriter& out, const Blocker& blocker);
Blocker ReadBlocker(ByteReader& in);
Transaction ReadBody(ByteReader& in);
void WriteLineKey(ByteWriter& out, const LineKey& key);
LineKey ReadLineKey(ByteReader& in);
/// Of a list of transfers: the beginning names none, and an open hold stands by its own id.
LineKey ReadPlace(ByteReader& in);
void WriteLine(ByteWriter& out, const StatementLine& line);
StatementLine ReadLine(ByteReader& in);
void WriteAssetBalances(ByteWriter& out, const AssetBalances& balances);
AssetBalances ReadAssetBalances(ByteReader& in);
void WriteTreeRequest(ByteWriter& out, const TreeRequest& request);
TreeRequest ReadTreeRequest(ByteReader& in);
void WriteTreeRead(ByteWriter& out, const TreeRead& read);
TreeRead ReadTreeRead(ByteReader& in);

}  // namespace paxledger::node_values
