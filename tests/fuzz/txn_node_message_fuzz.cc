// The decoder of messages between nodes about transactions must refuse any bytes without a fault, and give back what it accepts.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/check.h"
#include "txn/context/node_messages.h"
#include "txn/context/watch_lists.h"

namespace paxledger {
namespace {

std::string EncodeVotesAgain(std::string_view list) {
  std::string again;
  ReadVoteList(list, [&](uint32_t position, const Vote& vote) { AppendListedVote(position, vote, &again); });
  return again;
}

/// A short run rarely builds a frame around a packed list, so the input is also read as one.
void CheckPackedLists(std::string_view bytes) {
  const std::string votes = EncodeVotesAgain(bytes);
  Check(IsVoteList(votes) && EncodeVotesAgain(votes) == votes, "the votes that were read have one encoding");

  ByteReader in(bytes);
  const std::vector<Try> tries = ReadTryList(in);
  if (!in.ok()) return;
  std::string encoded;
  ByteWriter out(&encoded);
  WriteTryList(out, tries);
  ByteReader again(encoded);
  Check(ReadTryList(again) == tries && again.AtEnd(), "a list of tries survives a round trip");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  CheckPackedLists({reinterpret_cast<const char*>(data), size});
  absl::StatusOr<std::vector<NodeMessage>> messages =
      DecodeNodeMessages({reinterpret_cast<const char*>(data), size});
  if (!messages.ok()) return 0;
  std::string frame;
  for (const NodeMessage& message : *messages) AppendNodeMessage(message, &frame);
  if (messages->empty()) return 0;
  absl::StatusOr<std::vector<NodeMessage>> again = DecodeNodeMessages(frame);
  Check(again.ok(), "what was encoded decodes");
  Check(again->size() == messages->size(), "no message is lost");
  std::string twice;
  for (const NodeMessage& message : *again) AppendNodeMessage(message, &twice);
  Check(frame == twice, "a message has one encoding");
  return 0;
}
