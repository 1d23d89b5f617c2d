// Exports of books that change while they are read: every page is asked for while transfers go on and accounts are opened.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "api/http/wire/limits.h"
#include "audit/jobs/limits.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

constexpr int64_t kNowUs = 1'767'225'600'000'000;
constexpr char kExport[] = "/v1/ledgers/main/export?format=";

class SetClock : public Clock {
 public:
  int64_t WallMicros() override { return now_us; }
  int64_t MonotonicMicros() override { return now_us; }
  int64_t now_us = kNowUs;
};

/// A ledger in memory. Answers at once; each page that is read takes `page_us`, and meanwhile money moves.
class MovingBooks : public FakeService {
 public:
  explicit MovingBooks(SetClock& clock) : clock_(clock) {}

  void Open(const std::string& id, int64_t at_us) {
    Account& account = accounts_[id];
    account.spec.asset = "USD/2";
    account.opened_at = LogTime{at_us};
  }
  void Pay(const std::string& id, const std::string& debit, const std::string& credit, int64_t at_us) {
    AddLine(debit, credit, Side::kDebit, id, at_us);
    AddLine(credit, debit, Side::kCredit, id, at_us);
  }

  void ReadTrialBalance(std::string, std::optional<LogTime> at, Deadline,
                        absl::AnyInvocable<void(absl::StatusOr<TrialBalance>)> done) override {
    // The clocks of the shards trail that of the wall.
    closed_ = std::max(closed_, at.value_or(LogTime{kNowUs - 1'000'000}));
    done(TrialBalance{at.value_or(closed_), {}});
  }
  void ReadAccount(LedgerKey key, ReadMode, LogTime, Deadline,
                   absl::AnyInvocable<void(absl::StatusOr<AccountRead>)> done) override {
    AccountRead read;
    if (accounts_.contains(key.id)) read.account = accounts_[key.id];
    done(std::move(read));
  }
  void ListAccounts(std::string ledger, std::string, std::string after, size_t limit, ReadMode, Deadline,
                    absl::AnyInvocable<void(absl::StatusOr<AccountPage>)> done) override {
    Move();
    AccountPage page;
    for (auto at = accounts_.upper_bound(after); at != accounts_.end(); ++at) {
      if (page.accounts.size() == limit) {
        page.has_more = true;
        break;
      }
      page.accounts.push_back({LedgerKey{ledger, at->first}, at->second});
    }
    done(std::move(page));
  }
  void ReadStatement(StatementRequest request, ReadMode, LogTime, Deadline,
                     absl::AnyInvocable<void(absl::StatusOr<StatementPage>)> done) override {
    Move();
    ++statement_pages;
    StatementPage page;
    page.closed_until = closed_;
    const std::vector<StatementLine>& lines = lines_[request.account.id];
    for (size_t i = 0; i < lines.size(); ++i) {
      const bool newest_first = request.order == LineOrder::kNewestFirst;
      const StatementLine& line = lines[newest_first ? lines.size() - 1 - i : i];
      const LineKey& key = line.line.key;
      if (key.committed_at < request.from || key.committed_at > std::min(request.until, closed_)) continue;
      if (request.after.has_value() && key <= *request.after) continue;
      if (page.lines.size() == request.limit) {
        page.has_more = true;
        break;
      }
      page.lines.push_back(line);
    }
    done(std::move(page));
  }

  int64_t page_us = 0;
  size_t statement_pages = 0;

 private:
  void AddLine(const std::string& account, const std::string& other, Side side, const std::string& id,
               int64_t at_us) {
    Totals& totals = accounts_[account].totals;
    (side == Side::kDebit ? totals.debits_posted : totals.credits_posted) += 5;
    StatementLine line;
    line.line.key = {LogTime{at_us}, id, 0};
    line.line.side = side;
    line.line.amount = 5;
    line.line.debits_after = totals.debits_posted;
    line.line.credits_after = totals.credits_posted;
    line.transfer_id = id;
    line.counterpart = other;
    lines_[account].push_back(std::move(line));
  }
  /// Of what is there already, and by whom nobody knew before.
  void Move() {
    clock_.now_us += page_us;
    const std::string id = absl::StrFormat("late-%05d", moves_++);
    Open(id, kNowUs + moves_);
    if (accounts_.size() > 1) Pay(id, accounts_.begin()->first, id, kNowUs + moves_);
  }

  SetClock& clock_;
  std::map<std::string, Account> accounts_;
  std::map<std::string, std::vector<StatementLine>> lines_;  // by account, oldest first
  LogTime closed_;
  int moves_ = 0;
};

class ExportsTest : public testing::Test {
 protected:
  std::shared_ptr<BodyStream> Begin(const std::string& query) {
    HttpResponse response = door_.Ask(HandlerDoor::Request("GET", absl::StrCat(kExport, query)));
    EXPECT_EQ(response.status, 200) << response.body;
    return response.stream;
  }
  /// To its end.
  std::string Read(const std::string& query) {
    std::shared_ptr<BodyStream> stream = Begin(query);
    std::string whole;
    while (std::optional<std::string> piece = door_.Next(*stream)) whole += *piece;
    EXPECT_TRUE(stream->whole());
    return whole;
  }

  SetClock clock_;
  MovingBooks books_{clock_};
  HandlerDoor door_{books_, clock_};
};

size_t Count(std::string_view text, std::string_view word) {
  size_t count = 0;
  for (size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) ++count;
  return count;
}

TEST_F(ExportsTest, HoldEveryTransferOnceInItsOrderWhilePagesGoBy) {
  constexpr int kTransfers = 2500;  // no multiple of a page
  books_.Open("alice", 1);
  books_.Open("bob", 1);
  for (int i = 0; i < kTransfers; ++i) books_.Pay(absl::StrFormat("t-%05d", i), "alice", "bob", 10 + i / 7);
  for (const char* query : {"hledger", "beancount", "hledger&account=alice", "camt.053&account=bob"}) {
    SCOPED_TRACE(query);
    const std::string text = Read(query);
    size_t at = 0;
    for (int i = 0; i < kTransfers; ++i) {
      const size_t next = text.find(absl::StrFormat("t-%05d", i), at);
      ASSERT_NE(next, std::string::npos) << i;
      at = next;
    }
    EXPECT_EQ(Count(text, "(t-") + Count(text, "transfer: \"t-") + Count(text, "<AddtlTxInf>t-"),
              size_t{kTransfers});
    EXPECT_EQ(Count(text, "late-"), 0u);
  }
}

TEST_F(ExportsTest, GoOnBehindAccountsThatWereOpenedLater) {
  books_.Open("alice", 1);
  for (int i = 0; i < 600; ++i) books_.Open(absl::StrCat("b-", i), kNowUs);  // more than two pages
  books_.Open("carol", 1);
  books_.Pay("pay-1", "carol", "alice", 10);
  const std::string text = Read("hledger");
  EXPECT_THAT(text, HasSubstr("account main:carol\n"));
  EXPECT_THAT(text, HasSubstr("(pay-1)"));
  EXPECT_EQ(Count(text, "main:b-"), 0u);
}

TEST_F(ExportsTest, AreBoundedWhereManyBeginAtOnce) {
  std::vector<HandlerDoor::Awaited> exports;
  for (size_t i = 0; i <= limits::kExportsMax; ++i)
    exports.push_back(door_.Send(HandlerDoor::Request("GET", absl::StrCat(kExport, "hledger"))));
  for (size_t i = 0; i < limits::kExportsMax; ++i) EXPECT_EQ(door_.Await(exports[i]).status, 200) << i;
  EXPECT_EQ(door_.Await(exports.back()).status, 429);
  exports.clear();
  EXPECT_NE(Begin("hledger"), nullptr) << "those that ended make room";
}

TEST_F(ExportsTest, StreamsOfEventsAreBoundedSoToo) {
  HttpRequest request = HandlerDoor::Request("GET", "/v1/ledgers/main/events");
  request.accept = "text/event-stream";
  door_.context().event_streams.set_limit(8);
  std::vector<HandlerDoor::Awaited> streams;
  for (size_t i = 0; i <= 8; ++i) streams.push_back(door_.Send(request));
  for (size_t i = 0; i < 8; ++i) EXPECT_EQ(door_.Await(streams[i]).status, 200) << i;
  EXPECT_EQ(door_.Await(streams.back()).status, 429);
}

TEST_F(ExportsTest, MayBeginBehindTheNewestTransfer) {
  books_.Open("alice", 1);
  books_.Open("bob", 1);
  books_.Pay("pay-1", "alice", "bob", 10);
  const std::string text = Read("hledger&from=2026-01-01T00:00:00Z");
  EXPECT_THAT(text, HasSubstr("brought forward"));
  EXPECT_EQ(Count(text, "pay-1"), 0u);
}

TEST_F(ExportsTest, SendWhatIsThere) {
  books_.Open("bank", 1);
  books_.Open("shop", 1);
  // Of the lines of the shop nothing is written: the bank's tell of them.
  for (int i = 0; i < 50'000; ++i) books_.Pay(absl::StrFormat("t-%05d", i), "bank", "shop", 10 + i);
  books_.page_us = 100'000;
  for (const char* query : {"hledger", "camt.053&account=shop"}) {
    SCOPED_TRACE(query);
    std::shared_ptr<BodyStream> stream = Begin(query);
    size_t pages = books_.statement_pages;
    std::optional<std::string> piece = door_.Next(*stream);
    EXPECT_GT(piece.value_or("").size(), 1u);
    EXPECT_EQ(books_.statement_pages, pages) << "the head is there before any page";
    while (piece.has_value()) {
      pages = books_.statement_pages;
      piece = door_.Next(*stream);
      EXPECT_LE(books_.statement_pages - pages, 6u) << "in half a second";
    }
    EXPECT_TRUE(stream->whole());
  }
}

}  // namespace
}  // namespace paxledger
