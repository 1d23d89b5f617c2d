// Bodies with thousands of items. Their parsing takes an API thread as long as hundreds of other requests.
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "api/http/wire/limits.h"
#include "api/v1/common/handlers.h"
#include "base/async/work_thread.h"
#include "base/metrics/turn_meter.h"

namespace paxledger {
namespace {

template <class Item>
using BatchParser = ParsedBatch<Item> (*)(JsonValue root, std::string_view ledger);

template <class Item>
ReadBatch<Item> ReadWith(JsonDocument& json, std::string_view body, std::string_view ledger,
                         BatchParser<Item> parse) {
  TurnPart part("parse");
  ReadBatch<Item> read;
  read.malformed = json.Parse(body);
  if (read.malformed.ok()) read.batch = parse(json.root(), ledger);
  return read;
}

template <class Item>
Task<std::optional<ReadBatch<Item>>> Read(ApiContext& context, std::string body, std::string ledger,
                                          BatchParser<Item> parse) {
  if (context.aside == nullptr || body.size() <= limits::kParsedBytesPerTurn)
    co_return ReadWith(context.json, body, ledger, parse);
  Answer<ReadBatch<Item>> answer(context.queue);
  context.aside->Post(
      [body = std::move(body), ledger = std::move(ledger), parse, done = answer.Callback()]() mutable {
        JsonDocument json;
        done(ReadWith(json, body, ledger, parse));
      });
  std::optional<ReadBatch<Item>> read = co_await answer;
  co_return read;
}

}  // namespace

Task<std::optional<ReadBatch<Transaction>>> ReadTransfers(ApiContext& context, std::string body,
                                                          std::string ledger) {
  return Read<Transaction>(context, std::move(body), std::move(ledger), &ParseTransfers);
}

Task<std::optional<ReadBatch<FollowUpRequest>>> ReadHoldItems(ApiContext& context, std::string body,
                                                              std::string ledger) {
  return Read<FollowUpRequest>(context, std::move(body), std::move(ledger), &ParseHolds);
}

Task<std::optional<ReadBatch<OpenAccountRequest>>> ReadAccounts(ApiContext& context, std::string body,
                                                                std::string ledger) {
  return Read<OpenAccountRequest>(context, std::move(body), std::move(ledger), &ParseAccounts);
}

}  // namespace paxledger
