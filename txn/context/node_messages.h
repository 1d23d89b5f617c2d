#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/service_policy.h"
#include "txn/context/node.rpc.h"
#include "txn/context/node_calls.h"
#include "txn/shard/command.h"
#include "txn/shard/limits.h"

namespace paxledger {

// What a gateway and a node that hosts a shard say to each other about it (ADR 0008).

/// Asks a host for the vote on a try: as it is recorded, at once, and again after every entry that says something of it, until
/// the watch is ended or limits::kVoteWatchUs have passed.
struct WatchTry {
  uint64_t watch = 0;  // chosen by the gateway
  ShardId shard;
  Try of;
};

struct EndWatch {
  uint64_t watch = 0;
};

struct ToldVote {
  enum class Why : uint8_t {
    kAsked = 0,    // what the host knew when the watch came
    kApplied = 1,  // an entry was applied
    kRefused = 2,  // the node does not host the shard, or has too much to do
  };
  uint64_t watch = 0;
  Why why = Why::kAsked;
  std::optional<Vote> vote;  // of `of` only the attempt; nullopt: nothing is known
};

/// Like WatchTry, for several tries on one shard. EndWatch ends it too. From level 13 on.
struct WatchTries {
  uint64_t watch = 0;
  ShardId shard;
  std::vector<Try> tries;  // 1 to limits::kTriesAskedMax
};

/// The votes on the tries of a WatchTries that were known when it arrived, or that one entry produced.
struct ToldVotes {
  uint64_t watch = 0;
  ToldVote::Why why = ToldVote::Why::kAsked;
  std::string votes;  // see watch_lists.h
};

/// The response type of a request type. NodeCall, QuestionBody and AnswerBody are generated from node.proto.
template <class Kind>
using AnswerTo = NodeCall<Kind>::Response;

/// Awaits `body`, which answers a question of this kind.
template <class Kind>
Task<absl::StatusOr<AnswerTo<Kind>>> AnswerOf(Task<absl::StatusOr<AnswerBody>> body) {
  absl::StatusOr<AnswerBody> answer = co_await std::move(body);
  if (!answer.ok()) co_return answer.status();
  co_return std::get<AnswerTo<Kind>>(*std::move(answer));
}

struct Question {
  uint64_t call = 0;  // chosen by the gateway
  int64_t within_us = 0;
  QuestionBody body;
  int64_t sent_us = 0;  // by the gateway's wall clock; 0: not known
  ShardId read_shard{};
  LogIndex read_index{};  // that an earlier barrier of the same request returned for that shard; 0: none
};

/// As the services in node.proto have it.
const MethodPolicy& PolicyOf(const QuestionBody& question);

struct NodeReply {
  uint64_t call = 0;
  absl::StatusOr<AnswerBody> body;
  LogIndex barrier_index{};  // of a barrier of `read_shard` that began after the question arrived; 0: none
};

using NodeMessage = std::variant<WatchTry, EndWatch, ToldVote, Question, NodeReply, WatchTries, ToldVotes>;

/// Adds `message` to a frame that is empty or was made by earlier calls.
/// Format:  docs/formats.md#node-messages
void AppendNodeMessage(const NodeMessage& message, std::string* frame);
/// Checks every bound but whether shards, keys and hosts fit together. A frame holds what many requests ask for, and one of them may
/// break a bound that its client chose: it is left out, and counted in `left_out`, and the others are heard. So is one of a
/// newer release. `calls_left_out` gets the questions among them, so that nobody waits for their answers.
/// Errors: kInvalidArgument  not a frame of a known version; without `left_out`, or a message in it breaks a bound
absl::StatusOr<std::vector<NodeMessage>> DecodeNodeMessages(std::string_view frame,
                                                            size_t* left_out = nullptr,
                                                            std::vector<uint64_t>* calls_left_out = nullptr);

}  // namespace paxledger
