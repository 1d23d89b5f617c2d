// Rows of a shard's state as a damaged disk, or a peer's snapshot, may hold them: a start on them recovers or says so, and whoever reads
// statements and events gets an answer or an error. Of a sound state, one row has some bytes replaced.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint32_t kShards = 2;
constexpr ShardId kHere{0};
constexpr std::array kTables = {Table::kState, Table::kTables, Table::kQueues, Table::kHistory};

/// The first of `stem`0, `stem`1, … whose home is the shard.
std::string IdHere(const std::string& stem) {
  for (int i = 0;; ++i) {
    std::string id = stem + std::to_string(i);
    if (ShardOfTransaction("main", id, kShards) == kHere) return id;
  }
}

/// Holds rows of each kind: accounts, tries in doubt, holds open and resolved, statements, ids, words, events.
struct SoundState {
  explicit SoundState(uint32_t level) {
    shard.level = level;
    shard.Apply({Open(payer, Unlimited()), Open(shop, Limited())});
    Transaction paid = Pay(IdHere("paid"), payer, shop, 500);
    paid.transfers[0].code = "invoice";
    paid.transfers[0].reference = "inv-77";
    shard.Say(Execute(paid));
    const std::string voided = IdHere("voided");
    for (const std::string& id : {IdHere("open"), voided}) {
      Transaction hold = Pay(id, payer, shop, 60);
      hold.transfers[0].kind = TransferKind::kHold;
      hold.transfers[0].timeout_us = 1'000'000'000;
      shard.Say(Execute(hold));
    }
    Transaction release = Pay(IdHere("release"), payer, shop, 0);
    release.transfers[0].kind = TransferKind::kVoid;
    release.transfers[0].of = voided;
    shard.Say(Execute(release));
    const std::string elsewhere = AccountOn(ShardId{1}, kShards, "elsewhere");
    const Transaction away = Pay(IdHere("away"), shop, elsewhere, 7);
    const Vote vote = shard.Say(Prepare(away, kShards));
    shard.Apply({Finish(away, DecisionKind::kCommitted, vote.at)});
    Transaction in_doubt = Pay(IdHere("in-doubt"), payer, elsewhere, 8);
    in_doubt.transfers[0].kind = TransferKind::kHold;
    in_doubt.transfers[0].code = "invoice";
    shard.Say(Prepare(in_doubt, kShards));
    AddCorrections(paid);
    shard.CheckpointNow();
    // From level 14, enough changed accounts for a block of the account log.
    shard.Say(Execute(Pay(IdHere("logged"), payer, shop, 1)));
    shard.Say(Execute(Pay(IdHere("logged-too"), payer, AccountOn(kHere, kShards, "limited"), 1)));
    shard.CheckpointNow();
    Check(shard.machine->in_doubt() == 1, "the others are decided");
  }
  /// Rules, limits on spending, a refund in part, a plan, and a refusal with its figures.
  void AddCorrections(const Transaction& paid) {
    LedgerRules rules;
    rules.version = 1;
    rules.search.refused = true;
    AccountSpec careful = Unlimited();
    careful.extras.Edit().spending.day = 10;
    const std::string limited = AccountOn(kHere, kShards, "limited");
    shard.Apply({SetRulesCommand{"main", rules}, Open(limited, careful)});
    shard.Say(Execute(Pay(IdHere("within"), limited, shop, 7)));
    shard.Say(Execute(Pay(IdHere("beyond"), limited, shop, 7)));
    Transaction part = Pay(IdHere("part"), shop, payer, 20);
    part.transfers[0].kind = TransferKind::kReverse;
    part.transfers[0].of = paid.id;
    part.transfers[0].extras.Edit().paid = 500;
    shard.Say(Execute(part));
    Transaction plan = Pay(IdHere("plan"), payer, shop, 5);
    plan.transfers[0].kind = TransferKind::kPlan;
    plan.transfers[0].extras.Edit().execute_on = Date{3};
    shard.Say(Execute(plan));
  }
  const std::string payer = AccountOn(kHere, kShards, "payer");
  const std::string shop = AccountOn(kHere, kShards, "shop");
  TestShard shard{kHere, kShards, 24};
};

struct Damaged {
  bool leaves_accounts = false;  // a damaged account stops the process when it is read
};

/// `input`: which row, how many of its bytes stay, how many are taken out behind them, and what stands there instead.
Damaged Damage(std::string_view input, MemoryEngine& engine) {
  auto number = [input](size_t i) { return static_cast<size_t>(static_cast<unsigned char>(input[i])); };
  size_t rows = 0;
  for (Table table : kTables) rows += engine.rows(table).size();
  size_t wanted = number(0) % rows;
  for (Table table : kTables) {
    for (auto& [key, value] : engine.rows(table)) {
      if (wanted-- != 0) continue;
      const size_t kept = std::min(number(1), value.size());
      value.replace(kept, std::min(number(2), value.size() - kept), input.substr(3));
      return {table != Table::kState &&
              (table != Table::kHistory || KindOfRow(key) != TableRow::kAccountBlock)};
    }
  }
  return {};
}

void Recover(std::string_view input) {
  static SoundState* const newest = new SoundState(TestLevel());
  static SoundState* const unconverted = new SoundState(LevelOf(Feature::kAccess));
  // A quarter of the inputs get the layout without a history table, which an upgraded node still reads.
  SoundState* const sound = static_cast<unsigned char>(input[0]) < 192 ? newest : unconverted;
  MemoryEngine engine;
  for (Table table : kTables) engine.rows(table) = sound->shard.engine.rows(table);
  const Damaged damaged = Damage(input, engine);
  ShardMachine machine({kHere, kShards, "cluster"}, engine, sound->shard);
  const std::unique_ptr<RowsCheck> check = machine.CheckRows();
  for (const auto& [key, value] : engine.rows(Table::kState)) check->Add(Table::kState, key, value);
  while (check->wants_rows()) check->Reread(engine);
  if (!machine.Recover().ok() || !damaged.leaves_accounts) return;
  (void)machine.outbox().Read(machine.outbox().head(), 100);
  StatementRange range{LogTime{0}, machine.clock(), LineOrder::kOldestFirst, {}, 100};
  std::optional<StatementScan> scan = machine.ScanStatement({"main", sound->payer}, std::move(range));
  Check(scan.has_value(), "its account is sound");
  (void)machine.StepStatement(*scan, 1000);
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  if (size >= 3) paxledger::Recover({reinterpret_cast<const char*>(data), size});
  return 0;
}
