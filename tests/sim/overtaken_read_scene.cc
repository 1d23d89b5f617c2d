// transactions.md rule 10b: the interleaving in which a read would show a transfer without one that took effect before it.
#include <optional>
#include <string>
#include <utility>

#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {
namespace {

constexpr ShardId kAhead{0};
constexpr ShardId kBehind{1};
constexpr Amount kT = 10;
constexpr Amount kX = 5;

enum class Overtaker : uint8_t { kPosted, kStillReserved };

class OvertakenRead {
 public:
  explicit OvertakenRead(uint64_t seed)
      : cluster_(seed, 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {}, kLevelMax) {
    cluster_.Fund(alice_, 100);
    for (const std::string& account : {bob_, carol_, dave_}) cluster_.Fund(account, 0);
    Check(cluster_.RunUntil([&] { return cluster_.Settled(); }, absl::Seconds(5)), "the accounts are funded");
  }

  /// T pays from Alice to Bob, and its second vote is slow. While a read of Alice waits for it, X takes from her, and then another read finds
  /// nothing of T on Bob. So X is before T, although T's second vote gets an earlier time. Returns the debits that the first read shows.
  Amount Play(ReadMode mode, Overtaker overtaker) {
    HandTo(cluster_, {kAhead}, CloseCommand{LogTime{cluster_.clock(2).WallMicros() + 2'000'000}});
    const PrepareCommand t = Prepare("t", bob_, kT);
    HandTo(cluster_, {kAhead}, t);
    const uint64_t doubtful = cluster_.Metric(3, "paxledger_reads_doubtful_total");
    std::optional<absl::StatusOr<AccountRead>> read;
    cluster_.node(3).ReadAccount({"main", alice_}, mode, LogTime{}, cluster_.In(3, absl::Seconds(50)),
                                 [&](absl::StatusOr<AccountRead> done) { read = std::move(done); });
    Check(cluster_.RunUntil([&] { return cluster_.Metric(3, "paxledger_reads_doubtful_total") > doubtful; }),
          "the read meets T");
    for (const uint32_t peer : {1U, 2U}) cluster_.network().Cut(3, peer);
    if (overtaker == Overtaker::kPosted) {
      const TransactionResult x = cluster_.Pay(2, IdAt(kAhead, "x"), alice_, dave_, kX);
      Check(x.state == TransactionState::kCommitted, "X is posted");
    } else {
      HandTo(cluster_, {kAhead, kBehind}, Prepare("x", carol_, kX));
    }
    Check(cluster_.Balance(2, bob_) == 0, "T has not taken effect after X");
    HandTo(cluster_, {kBehind}, t);
    Check(!read.has_value(), "the read still waits");
    cluster_.network().HealAll();
    Check(cluster_.RunUntil([&] { return read.has_value(); }), "the read ends");
    const AccountRead shown = read.value_or(absl::UnknownError("none")).value_or(AccountRead{});
    return shown.account.value_or(Account{}).totals.debits_posted;
  }
  bool Hit(const char* mark) { return cluster_.Hits(mark) > 0; }

 private:
  PrepareCommand Prepare(const std::string& id, const std::string& to, Amount amount) {
    return PrepareOf(Payment(IdAt(kBehind, id), alice_, to, amount), 1,
                     cluster_.clock(2).WallMicros() + 60'000'000);
  }

  ShellCluster cluster_;
  const std::string alice_ = AccountOn(kAhead);
  const std::string dave_ = AccountOn(kAhead, 1);
  const std::string bob_ = AccountOn(kBehind);
  const std::string carol_ = AccountOn(kBehind, 1);
};

}  // namespace

void PlayOvertakenRead(uint64_t seed) {
  // A snapshot goes by commit times, which shows that the interleaving is reached.
  const Amount snapshot = OvertakenRead(seed).Play(ReadMode::kSnapshot, Overtaker::kPosted);
  Check(snapshot == kT, "a snapshot shows T without X");
  for (const Overtaker overtaker : {Overtaker::kPosted, Overtaker::kStillReserved}) {
    OvertakenRead scene(seed);
    const Amount strong = scene.Play(ReadMode::kStrong, overtaker);
    Check(strong == kT + kX, "a strong read that shows T also shows X, which took effect before it");
    const char* step =
        overtaker == Overtaker::kPosted ? "txn.read_overtaken" : "txn.read_met_new_reservation";
    Check(scene.Hit("txn.read_checked_again") && scene.Hit(step),
          "the step of rule 10b for this case noticed X");
  }
}

}  // namespace paxledger::sim
