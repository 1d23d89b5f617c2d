#include <string>
#include <variant>

#include "base/limits.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"
#include "ledger/encoding.h"
#include "txn/context/node.pb.h"
#include "txn/context/node_messages.h"
#include "txn/context/watch_lists.h"
#include "txn/shard/archive/history_block.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

const Try kTry{{"main", "pay-1"}, Sha256("body"), 7};

Vote VoteOf(VoteKind kind) {
  Vote vote;
  vote.kind = kind;
  vote.of = kTry;
  return vote;
}

template <class Message>
Message Again(Message message) {
  std::string frame;
  AppendNodeMessage(std::move(message), &frame);
  absl::StatusOr<std::vector<NodeMessage>> messages = DecodeNodeMessages(frame);
  EXPECT_TRUE(messages.ok()) << messages.status();
  EXPECT_EQ(messages->size(), 1u);
  return std::get<Message>(std::move(messages->front()));
}

template <class Body>
Body Asked(Body body) {
  Question question = Again(Question{5, 1'000'000, std::move(body)});
  EXPECT_EQ(question.call, 5u);
  EXPECT_EQ(question.within_us, 1'000'000);
  return std::get<Body>(std::move(question.body));
}

template <class Body>
Body Answered(Body body) {
  NodeReply answer = Again(NodeReply{6, AnswerBody(std::move(body))});
  EXPECT_EQ(answer.call, 6u);
  EXPECT_TRUE(answer.body.ok()) << answer.body.status();
  return std::get<Body>(*std::move(answer.body));
}

Account SomeAccount() {
  Account account;
  account.spec.asset = "USD/2";
  account.spec.limit = LimitRule::kDebitsMustNotExceedCredits;
  account.spec.metadata = "{\"tier\":\"gold\"}";
  account.totals.credits_posted = (Amount{1} << 100) + 3;
  account.debits_in_doubt = 4;
  account.opened_at = LogTime{99};
  return account;
}

Transaction SomeTransaction() {
  Transfer transfer;
  transfer.id = "pay-1";
  transfer.debit_account = "alice";
  transfer.credit_account = "bob";
  transfer.amount = 5;
  return Transaction{"main", "pay-1", {transfer}};
}

TEST(NodeMessages, GiveBackWatches) {
  WatchTry watch = Again(WatchTry{UINT64_MAX, ShardId{9}, kTry});
  EXPECT_EQ(watch.watch, UINT64_MAX);
  EXPECT_EQ(watch.shard, ShardId{9});
  EXPECT_EQ(watch.of, kTry);
  EXPECT_EQ(Again(EndWatch{17}).watch, 17u);
}

TEST(NodeMessages, GiveBackVotesOfEveryKind) {
  ToldVote nothing = Again(ToldVote{3, ToldVote::Why::kAsked, std::nullopt});
  EXPECT_FALSE(nothing.vote.has_value());
  Vote blocked = VoteOf(VoteKind::kBlocked);
  blocked.made_by = ReplicaId{65535};
  blocked.blockers.push_back(
      {Try{{"main", "other"}, Sha256("other"), 2}, {ShardId{1}, ShardId{1023}}, 12345});
  ToldVote told = Again(ToldVote{3, ToldVote::Why::kApplied, blocked});
  EXPECT_EQ(told.why, ToldVote::Why::kApplied);
  EXPECT_EQ(told.vote->made_by, ReplicaId{65535});
  EXPECT_EQ(told.vote->kind, VoteKind::kBlocked);
  EXPECT_EQ(told.vote->of.attempt, 7u);
  ASSERT_EQ(told.vote->blockers.size(), 1u);
  EXPECT_EQ(told.vote->blockers[0].of, blocked.blockers[0].of);
  EXPECT_EQ(told.vote->blockers[0].participants, blocked.blockers[0].participants);
  EXPECT_EQ(told.vote->blockers[0].deadline_us, 12345);

  Vote refused = VoteOf(VoteKind::kRefused);
  refused.refusal = Outcome::kAmountOverflow;
  refused.transfer = 999;
  ToldVote refusal = Again(ToldVote{3, ToldVote::Why::kApplied, refused});
  EXPECT_EQ(refusal.vote->refusal, Outcome::kAmountOverflow);
  EXPECT_EQ(refusal.vote->transfer, 999u);

  Vote finished = VoteOf(VoteKind::kFinished);
  finished.finished = {DecisionKind::kCommitted, Outcome::kCommitted, 0, LogTime{1'700'000'000'000'000}};
  EXPECT_EQ(Again(ToldVote{3, ToldVote::Why::kAsked, finished}).vote->finished, finished.finished);
  Vote prepared = VoteOf(VoteKind::kPrepared);
  prepared.at = LogTime{55};
  EXPECT_EQ(Again(ToldVote{3, ToldVote::Why::kApplied, prepared}).vote->at, LogTime{55});
}

TEST(NodeMessages, GiveBackQuestions) {
  VotesQuestion votes = Asked(VotesQuestion{ShardId{2}, {kTry, kTry}, Freshness::kApplied, LogTime{8}});
  EXPECT_EQ(votes.tries, std::vector<Try>({kTry, kTry}));
  EXPECT_EQ(votes.freshness, Freshness::kApplied);
  EXPECT_EQ(votes.raise_to, LogTime{8});
  AssetsQuestion assets = Asked(AssetsQuestion{ShardId{2}, {{"main", "alice"}}, Freshness::kBarrier});
  EXPECT_EQ(assets.accounts, std::vector<LedgerKey>({{"main", "alice"}}));
  OpenQuestion open = Asked(OpenQuestion{{{LedgerKey{"main", "alice"}, SomeAccount().spec}}});
  ASSERT_EQ(open.requests.size(), 1u);
  EXPECT_EQ(open.requests[0].spec, SomeAccount().spec);
  AccountQuestion account = Asked(AccountQuestion{{"main", "alice"}, ReadMode::kLocal, LogTime{4}});
  EXPECT_EQ(account.mode, ReadMode::kLocal);
  EXPECT_EQ(account.after, LogTime{4});
  EXPECT_EQ(Asked(TransactionQuestion{{"main", "pay-1"}, "token"}).recovery_token, "token");
  ListQuestion list = Asked(ListQuestion{{ShardId{0}, ShardId{5}}, "main", "a", "", 1000, ReadMode::kStrong});
  EXPECT_EQ(list.shards, std::vector<ShardId>({ShardId{0}, ShardId{5}}));
  EXPECT_EQ(list.prefix, "a");
  EXPECT_EQ(list.limit, 1000u);
}

TEST(NodeMessages, GiveBackDigests) {
  DigestsQuestion question = Asked(DigestsQuestion{{{ShardId{3}, LogIndex{7}}, {ShardId{4}, LogIndex{8}}}});
  ASSERT_EQ(question.points.size(), 2u);
  EXPECT_EQ(question.points[1].shard, ShardId{4});
  EXPECT_EQ(question.points[1].index, LogIndex{8});
  DigestsAtIndex at{LogIndex{7}, Sha256("journal"), Sha256("state")};
  DigestsAnswer answer = Answered(DigestsAnswer{{{LogIndex{9}, LogTime{5}, at}, {}}});
  ASSERT_EQ(answer.said.size(), 2u);
  EXPECT_EQ(answer.said[0].applied, LogIndex{9});
  EXPECT_EQ(answer.said[0].clock, LogTime{5});
  EXPECT_EQ(answer.said[0].at->state, at.state);
  EXPECT_EQ(answer.said[0].at->journal, at.journal);
  EXPECT_FALSE(answer.said[1].at.has_value());
}

TEST(NodeMessages, GiveBackAnswers) {
  Vote prepared = VoteOf(VoteKind::kPrepared);
  prepared.at = LogTime{55};
  VotesAnswer votes = Answered(VotesAnswer{{std::nullopt, prepared}});
  ASSERT_EQ(votes.votes.size(), 2u);
  EXPECT_FALSE(votes.votes[0].has_value());
  EXPECT_EQ(votes.votes[1]->at, LogTime{55});
  EXPECT_EQ(Answered(AssetsAnswer{{"", "USD/2"}}).assets, std::vector<std::string>({"", "USD/2"}));

  std::vector<OpenAccountResult> results(2);
  results[0].status = OpenStatus::kExists;
  results[0].account = SomeAccount();
  results[1].failure = absl::ResourceExhaustedError("full");
  results = Answered(results);
  ASSERT_EQ(results.size(), 2u);
  EXPECT_EQ(results[0].status, OpenStatus::kExists);
  EXPECT_EQ(results[0].account.totals, SomeAccount().totals);
  EXPECT_EQ(results[1].failure, absl::ResourceExhaustedError("full"));

  AccountRead none = Answered(AccountRead{std::nullopt, LogTime{3}, 0});
  EXPECT_FALSE(none.account.has_value());
  AccountRead read = Answered(AccountRead{SomeAccount(), LogTime{3}, 17});
  EXPECT_EQ(read.account->spec, SomeAccount().spec);
  EXPECT_EQ(read.account->debits_in_doubt, Amount{4});
  EXPECT_EQ(read.staleness_us, 17);

  TransferRead transfer{SomeTransaction(), {}, {}};
  transfer.result.state = TransactionState::kCommitted;
  transfer.result.committed_at = LogTime{88};
  transfer.result.shards = {ShardId{3}};
  transfer.result.replayed = true;
  transfer.result.assets = {"USD/2"};
  TransferRead again = Answered(transfer);
  EXPECT_EQ(again.transaction, transfer.transaction);
  EXPECT_EQ(again.result.state, TransactionState::kCommitted);
  EXPECT_EQ(again.result.shards, transfer.result.shards);
  EXPECT_EQ(again.result.assets, transfer.result.assets);

  AccountPage page{{AccountRow{{"main", "alice"}, SomeAccount()}}, true, 9};
  page = Answered(page);
  ASSERT_EQ(page.accounts.size(), 1u);
  EXPECT_EQ(page.accounts[0].key.id, "alice");
  EXPECT_TRUE(page.has_more);
}

TEST(NodeMessages, GiveBackFailures) {
  NodeReply answer = Again(NodeReply{6, absl::NotFoundError("no such transaction")});
  EXPECT_EQ(answer.body.status(), absl::NotFoundError("no such transaction"));
}

TEST(NodeMessages, SeveralStandInOneFrameInOrder) {
  std::string frame;
  for (uint64_t i = 0; i < 5; ++i) AppendNodeMessage(EndWatch{i}, &frame);
  absl::StatusOr<std::vector<NodeMessage>> messages = DecodeNodeMessages(frame);
  ASSERT_TRUE(messages.ok());
  ASSERT_EQ(messages->size(), 5u);
  for (uint64_t i = 0; i < 5; ++i) EXPECT_EQ(std::get<EndWatch>((*messages)[i]).watch, i);
}

TEST(NodeMessages, GiveBackTheBasisOfSettlements) {
  const SettlementsQuestion question =
      Asked(SettlementsQuestion{ShardId{2}, {{{"main", "alice"}, LogTime{9}, LogTime{4}}}});
  ASSERT_EQ(question.cuts.size(), 1u);
  EXPECT_EQ(question.cuts[0].account, (LedgerKey{"main", "alice"}));
  EXPECT_EQ(question.cuts[0].until, LogTime{9});
  EXPECT_EQ(question.cuts[0].reserve_after, LogTime{4});
  const SettlementFigures figures{"week-1", LogTime{3}, WideAmount{} - Amount{7}, 5, 6, 0, {{"week-0", 8}}};
  const SettlementsAnswer answer = Answered(SettlementsAnswer{{SettlementBasis{figures, 10, 11}}});
  ASSERT_EQ(answer.bases.size(), 1u);
  EXPECT_TRUE(answer.bases[0].figures == figures);
  EXPECT_TRUE(answer.bases[0].recent_credits == 10 && answer.bases[0].available == 11);
}

TEST(NodeMessages, GiveBackStatementsAndOutboxes) {
  StatementQuestion whole =
      Asked(StatementQuestion{{{"main", "alice"}, {}, {}, {}, {}, 7}, ReadMode::kLocal, LogTime{3}});
  EXPECT_EQ(whole.request.account, (LedgerKey{"main", "alice"}));
  EXPECT_FALSE(whole.request.after.has_value());
  EXPECT_EQ(whole.request.limit, 7u);
  EXPECT_EQ(whole.mode, ReadMode::kLocal);
  EXPECT_EQ(whole.after, LogTime{3});
  LineKey key{LogTime{5}, "pay-1", 999};
  StatementRequest request{{"main", "alice"},       LogTime{1}, LogTime{INT64_MAX},
                           LineOrder::kNewestFirst, key,        1000};
  StatementQuestion rest = Asked(StatementQuestion{request, ReadMode::kStrong, LogTime{}});
  EXPECT_EQ(rest.request.from, LogTime{1});
  EXPECT_GT(rest.request.until, LogTime{1'800'000'000'000'000});
  EXPECT_EQ(rest.request.order, LineOrder::kNewestFirst);
  EXPECT_EQ(rest.request.after, key);

  StatementLine line{
      {key, Side::kCredit, 5, 6, (Amount{1} << 100), {}, 0, {}}, "pay-1~999", "bob", "other", 77, "code", ""};
  StatementPage page = Answered(StatementPage{SomeAccount().spec, {line}, true, LogTime{9}, 4});
  EXPECT_EQ(page.spec, SomeAccount().spec);
  ASSERT_EQ(page.lines.size(), 1u);
  EXPECT_EQ(page.lines[0].line.key, key);
  EXPECT_EQ(page.lines[0].line.side, Side::kCredit);
  EXPECT_TRUE(page.lines[0].line.amount == 5 && page.lines[0].line.debits_after == 6);
  EXPECT_TRUE(page.lines[0].line.credits_after == Amount{1} << 100);
  EXPECT_EQ(page.lines[0].transfer_id, "pay-1~999");
  EXPECT_EQ(page.lines[0].counterpart, "bob");
  EXPECT_EQ(page.lines[0].counterpart_ledger, "other");
  EXPECT_EQ(page.lines[0].effective_at_us, 77);
  EXPECT_EQ(page.lines[0].code, "code");
  EXPECT_TRUE(page.has_more);
  EXPECT_EQ(page.closed_until, LogTime{9});

  OutboxQuestion outbox =
      Asked(OutboxQuestion{ShardId{3}, "main", EventsRequest::Start::kNewest, {LogIndex{8}, 2}, 64});
  EXPECT_EQ(outbox.shard, ShardId{3});
  EXPECT_EQ(outbox.start, EventsRequest::Start::kNewest);
  EXPECT_EQ(outbox.from, (QueuePosition{LogIndex{8}, 2}));
  EXPECT_EQ(outbox.limit, 64u);
  CommittedEvent event{{}, {LogIndex{8}, 3}, LogTime{55}, SomeTransaction(), 7, {}};
  OutboxPage told = Answered(OutboxPage{{event}, {LogIndex{8}, 2}, {LogIndex{8}, 4}, true});
  ASSERT_EQ(told.events.size(), 1u);
  EXPECT_EQ(told.events[0].at, event.at);
  EXPECT_EQ(told.events[0].committed_at, LogTime{55});
  EXPECT_EQ(told.events[0].transaction, SomeTransaction());
  EXPECT_TRUE(told.events[0].moved == 7);
  EXPECT_EQ(told.from, (QueuePosition{LogIndex{8}, 2}));
  EXPECT_EQ(told.next, (QueuePosition{LogIndex{8}, 4}));
  EXPECT_TRUE(told.has_more);
  std::string frame;
  AppendNodeMessage(NodeReply{6, AnswerBody(OutboxPage{{}, {LogIndex{8}, 2}, {LogIndex{8}, 2}, true})},
                    &frame);
  EXPECT_FALSE(DecodeNodeMessages(frame).ok()) << "who asks again would ask for ever";
}

TEST(NodeMessages, GiveBackFollowUpsChangesAndLookups) {
  ChangeAccountRequest change{{"main", "alice"}, 3, {LimitRule::kNone, 9, "{}", Frozen::kBoth, true}};
  ChangeAccountRequest asked = Asked(change);
  EXPECT_EQ(asked.key, change.key);
  EXPECT_EQ(asked.version, 3u);
  EXPECT_EQ(asked.settings, change.settings);
  ChangeAccountResult changed =
      Answered(ChangeAccountResult{ChangeStatus::kRefused, Outcome::kAccountNotEmpty, SomeAccount()});
  EXPECT_EQ(changed.status, ChangeStatus::kRefused);
  EXPECT_EQ(changed.refusal, Outcome::kAccountNotEmpty);
  EXPECT_EQ(changed.account.spec, SomeAccount().spec);

  EXPECT_EQ(Asked(FollowUpsQuestion{ShardId{2}, {{"main", "t~9"}}}).transfers,
            std::vector<LedgerKey>({{"main", "t~9"}}));
  FollowUp hold{FollowUpStatus::kHeld, 9, 5, 4, LogTime{77}, "", "", "part"};
  AppendLedgerKey(&hold.debit_account, "main", "a");
  AppendLedgerKey(&hold.credit_account, "main", "b");
  FollowUpsAnswer became = Answered(FollowUpsAnswer{{std::nullopt, hold}});
  ASSERT_EQ(became.follow_ups.size(), 2u);
  EXPECT_FALSE(became.follow_ups[0].has_value());
  EXPECT_EQ(became.follow_ups[1], hold);
  hold.credit_account = "main:b";
  std::string frame;
  AppendNodeMessage(NodeReply{6, AnswerBody(FollowUpsAnswer{{hold}})}, &frame);
  EXPECT_FALSE(DecodeNodeMessages(frame).ok()) << "an account that is not a ledger key";

  EXPECT_EQ(Asked(TryOutQuestion{ShardId{2}, "bytes"}).command, "bytes");
  Vote prepared = VoteOf(VoteKind::kPrepared);
  prepared.amount = 12;
  EXPECT_TRUE(Answered(TryOutAnswer{prepared}).vote->amount == 12);
  EXPECT_FALSE(Answered(TryOutAnswer{}).vote.has_value());

  LookupQuestion lookup{ShardId{2}, {"main", LookupKind::kCode, "rent", {LogTime{5}, "pay-1", 2}, 1001}};
  TransferIndex::Range range = Asked(lookup).range;
  EXPECT_EQ(range.kind, LookupKind::kCode);
  EXPECT_EQ(range.value, "rent");
  EXPECT_EQ(range.after, lookup.range.after);
  EXPECT_EQ(range.limit, 1001u);
  EXPECT_EQ(Answered(LookupAnswer{{lookup.range.after}}).places, std::vector<LineKey>({lookup.range.after}));
}

TEST(NodeMessages, GiveBackTrees) {
  TreeRequest head = Asked(TreeRequest{ShardId{3}, 5, 9, {}, {}});
  EXPECT_EQ(head.shard, ShardId{3});
  EXPECT_EQ(head.from, 5u);
  EXPECT_EQ(head.to, 9u);
  EXPECT_TRUE(head.debit_account.id.empty());
  const LineKey line{LogTime{5}, "pay-1", 2};
  TreeRequest proof = Asked(TreeRequest{ShardId{3}, 0, 0, {"main", "alice"}, line});
  EXPECT_EQ(proof.debit_account, (LedgerKey{"main", "alice"}));
  EXPECT_EQ(proof.transfer, line);
  const merkle::Path path = {Sha256("a"), Sha256("b")};
  TreeRead read = Answered(TreeRead{{12, Sha256("root")}, LogIndex{7}, LogTime{8}, 3, path});
  EXPECT_EQ(read.tree, (merkle::Tree{12, Sha256("root")}));
  EXPECT_EQ(read.index, LogIndex{7});
  EXPECT_EQ(read.at, LogTime{8});
  EXPECT_EQ(read.leaf, 3u);
  EXPECT_EQ(read.path, path);
}

// While a cluster is upgraded, nodes of two versions talk to each other.
TEST(NodeMessages, TheirBytesStayAsTheyAre) {
  std::string frame;
  Vote refused = VoteOf(VoteKind::kRefused);
  refused.refusal = Outcome::kAmountOverflow;
  refused.blockers.push_back({kTry, {ShardId{1}, ShardId{2}}, 12345});
  StatementRequest statement;
  statement.account = {"main", "alice"};
  TransferRead read{SomeTransaction(), {}, {}};
  read.result.shards = {ShardId{1}};
  read.result.moved = 3;
  AppendNodeMessage(WatchTry{1, ShardId{9}, kTry}, &frame);
  AppendNodeMessage(ToldVote{3, ToldVote::Why::kApplied, refused}, &frame);
  const auto ask = [&](auto body) { AppendNodeMessage(Question{5, 1'000, std::move(body)}, &frame); };
  const auto say = [&](auto body) { AppendNodeMessage(NodeReply{5, AnswerBody(std::move(body))}, &frame); };
  ask(VotesQuestion{ShardId{2}, {kTry}, Freshness::kBarrier, LogTime{8}});
  ask(OpenQuestion{{{LedgerKey{"main", "alice"}, SomeAccount().spec}}});
  ask(StatementQuestion{statement, ReadMode::kLocal, LogTime{4}});
  ask(OutboxQuestion{ShardId{2}, "main", EventsRequest::Start::kPositions, {LogIndex{7}, 1}, 50});
  ask(DigestsQuestion{{{ShardId{3}, LogIndex{8}}}});
  say(AccountRead{SomeAccount(), LogTime{5}, 6});
  say(std::vector<OpenAccountResult>{{.failure = absl::UnavailableError("full"), .status = {}, .account = {}},
                                     {absl::OkStatus(), OpenStatus::kExists, SomeAccount()}});
  say(read);
  say(DigestsAnswer{
      {{LogIndex{9}, LogTime{8}, DigestsAtIndex{LogIndex{8}, Sha256("j"), Sha256("s")}, true}}});
  AppendNodeMessage(NodeReply{6, absl::AbortedError("moved")}, &frame);
  EXPECT_EQ(Sha256(frame).hex(), "52a13d4e32a89b06fe1892d8dfa41cd63e1c0c65885d922fb0c0d36e62e4f233");
}

/// Decoding the frame and encoding it again must give the same bytes.
std::string DigestAfterRoundTrip(const std::string& frame) {
  std::string again;
  for (const NodeMessage& message : DecodeNodeMessages(frame).value_or(std::vector<NodeMessage>()))
    AppendNodeMessage(message, &again);
  EXPECT_TRUE(again == frame);
  return Sha256(frame).hex();
}

// The digests in the next two tests come from the hand-written codecs that the generated ones replaced.
TEST(NodeMessages, TheBytesOfTheOtherRequestsStayAsTheyAre) {
  std::string frame;
  const auto ask = [&](auto body) { AppendNodeMessage(Question{5, 1'000, std::move(body), 77}, &frame); };
  const LedgerKey key{"main", "alice"};
  const ShardId shard{2};
  OutboxQuestion outbox{shard, "main", EventsRequest::Start::kPositions, {LogIndex{7}, 1}, 50};
  outbox.filter.types = 3;
  outbox.filter.account = "bob";
  outbox.filter.cross_ledger = true;
  outbox.step = OutboxQuestion::Step::kLook;
  outbox.after = LogTime{4};
  outbox.until = LogTime{5};
  outbox.if_ahead = OutboxQuestion::IfAhead::kSkip;
  ChangeAccountRequest change;
  change.key = key;
  change.version = 3;
  LookupQuestion lookup;
  lookup.shard = shard;
  lookup.range.ledger = "main";
  lookup.range.kind = LookupKind::kCode;
  lookup.range.value = "fee";
  lookup.range.limit = 9;
  ask(outbox);
  ask(change);
  ask(lookup);
  ask(AssetsQuestion{shard, {key}, Freshness::kBarrier});
  ask(AccountQuestion{key, ReadMode::kSnapshot, LogTime{4}});
  ask(TransactionQuestion{key, "token"});
  ask(ListQuestion{{shard}, "main", "a", "ab", 7, ReadMode::kLocal});
  ask(FollowUpsQuestion{shard, {key}});
  ask(TryOutQuestion{shard, "command"});
  ask(TrialBalanceQuestion{shard, "main", LogTime{4}, true, true});
  ask(AuditPageRequest{AuditPageRequest::Part::kAccounts, shard, LogIndex{3}, "after", 7});
  ask(PostedQuestion{shard, LogIndex{3}});
  ask(TreeRequest{shard, 3, 4, {}, {}});
  ask(RulesQuestion{shard, "main", LedgerRules{}});
  ask(DaysQuestion{shard, "main", Date{3}, Date{4}, LogTime{5}, {"alice"}});
  ask(DayLinesRequest{"main", "alice", Date{3}, Date{4}, LogTime{5}, std::nullopt, 6});
  ask(SearchQuestion{shard, "main", Collection::kPlans, {{"a", "b"}}, 5, 6});
  ask(HoldsRequest{"main", "alice", {"shop", "hold-1"}, 6, ReadMode::kLocal});
  AppendNodeMessage(EndWatch{3}, &frame);
  EXPECT_EQ(DigestAfterRoundTrip(frame), "3f2ea7ae257c8bf3562c7bb458a57aa7df9ba91cf1d5ad2807acd07b5930e44f");
}

TEST(NodeMessages, TheBytesOfTheOtherResponsesStayAsTheyAre) {
  std::string frame;
  const auto say = [&](auto body) { AppendNodeMessage(NodeReply{5, AnswerBody(std::move(body))}, &frame); };
  const AssetBalances sums{"USD/2", 3, 70, 70, 20, 20};
  StatementPage statement;
  statement.spec = SomeAccount().spec;
  statement.closed_until = LogTime{4};
  ChangeAccountResult changed;
  changed.account = SomeAccount();
  changed.open_plan = LedgerKey{"main", "plan-1"};
  say(changed);
  say(statement);
  say(VotesAnswer{{VoteOf(VoteKind::kPrepared), std::nullopt}});
  say(AssetsAnswer{{"USD/2", ""}});
  say(AccountPage{{{{"main", "alice"}, SomeAccount()}}, true, 6});
  say(OutboxPage{{}, {LogIndex{7}, 1}, {LogIndex{8}, 2}, true, LogTime{3}, LogTime{4}, 5, true});
  say(FollowUpsAnswer{{std::nullopt}});
  say(TryOutAnswer{VoteOf(VoteKind::kPrepared)});
  say(LookupAnswer{{LineKey{LogTime{3}, "pay-1", 1}}});
  say(TrialBalance{LogTime{3}, {sums}});
  say(AuditPage{"page"});
  say(PostedAnswer{"row"});
  say(TreeRead{});
  say(KeptRules{LedgerRules{}, LogTime{3}});
  say(DaysAnswer{2, LogTime{3}, {{"alice", "USD/2", Side::kCredit, {4, 5}, {6, 7}}}, {sums}});
  say(DayLinesAnswer{2, statement});
  say(SearchAnswer{2, {{3, "pay-1", 4, LogTime{5}}}, 6, LogTime{7}});
  say(HoldsPage{{SomeAccount(), LogTime{5}, 6}, {}, false});
  EXPECT_EQ(DigestAfterRoundTrip(frame), "2da7679156bbb3f00901faa783dc49f7e02c488e58854521c0edd467c26271c5");
}

TEST(NodeMessages, TheBytesOfASegmentCheckStayAsTheyAre) {
  std::string frame;
  AppendNodeMessage(Question{5, 1'000, SegmentQuestion{ShardId{2}, "record"}, 77}, &frame);
  AppendNodeMessage(NodeReply{5, AnswerBody(SegmentAnswer{"defect"})}, &frame);
  EXPECT_EQ(DigestAfterRoundTrip(frame), "010c6c3d14686cb382e1298489bb02f3e9ad59fd80b0a1321536b020e9d23d0e");
}

TEST(NodeMessages, TheBytesOfListWatchesStayAsTheyAre) {
  Vote prepared = VoteOf(VoteKind::kPrepared);
  prepared.made_by = ReplicaId{4};
  prepared.expansion = 0xee;
  prepared.at = LogTime{0x55};
  prepared.amount = 0x0102;
  Vote declined = VoteOf(VoteKind::kRefused);
  declined.refusal = Outcome::kInsufficientFunds;
  declined.transfer = 3;
  Vote finished = VoteOf(VoteKind::kFinished);
  finished.finished = {DecisionKind::kCommitted, Outcome::kCommitted, 0, LogTime{0x66}};
  Vote blocked = VoteOf(VoteKind::kBlocked);
  blocked.blockers.push_back({kTry, {ShardId{1}}, 12345});
  std::string votes;
  uint32_t position = 0;
  for (const Vote& vote : {prepared, declined, finished, blocked}) AppendListedVote(position++, vote, &votes);

  std::string frame;
  AppendNodeMessage(WatchTries{5, ShardId{9}, {kTry}}, &frame);
  AppendNodeMessage(ToldVotes{5, ToldVote::Why::kApplied, votes}, &frame);
  const std::string watch = "080112353233080510091a2d01046d61696e057061792d31" + kTry.digest.hex() + "07";
  const std::string told = std::string("12263a24080510011a1e") + "0001070401ee55020201" + "0102070000020b03" +
                           "02070700000166" + "0303070000";
  EXPECT_EQ(ToHex(frame), watch + told);
  EXPECT_EQ(DigestAfterRoundTrip(frame), Sha256(frame).hex());
}

TEST(NodeMessages, AListOfVotesKeepsWhatDecidesATry) {
  Vote prepared = VoteOf(VoteKind::kPrepared);
  prepared.made_by = ReplicaId{65535};
  prepared.at = LogTime{1'700'000'000'000'000};
  prepared.amount = Amount{1} << 100;
  prepared.expansion = ~Uint128{0};
  Vote declined = VoteOf(VoteKind::kRefused);
  declined.refusal = Outcome::kInsufficientFunds;
  declined.transfer = 999;
  declined.figures.Edit().at = LogTime{8};
  declined.figures.Edit().left = 3;
  const auto listed = [](const Vote& vote) {
    std::string list;
    AppendListedVote(limits::kTriesAskedMax - 1, vote, &list);
    Vote read;
    EXPECT_TRUE(ReadVoteList(Again(ToldVotes{1, ToldVote::Why::kAsked, list}).votes,
                             [&](uint32_t position, const Vote& one) {
                               EXPECT_EQ(position, limits::kTriesAskedMax - 1);
                               read = one;
                             }));
    EXPECT_EQ(read.kind, vote.kind);
    EXPECT_EQ(read.of.attempt, vote.of.attempt);
    EXPECT_EQ(read.made_by, vote.made_by);
    return read;
  };
  for (const Vote& vote : {prepared, declined}) {
    Vote finished = VoteOf(VoteKind::kFinished);
    finished.finished = Decide({{ShardId{0}, vote}, {ShardId{1}, vote}});
    EXPECT_EQ(Decide({{ShardId{0}, listed(vote)}, {ShardId{1}, vote}}), finished.finished);
    EXPECT_EQ(listed(finished).finished, finished.finished);
  }
}

TEST(NodeMessages, TheListsOfWatchesAreBounded) {
  const auto accepted = [](const NodeMessage& message) {
    std::string frame;
    AppendNodeMessage(message, &frame);
    return DecodeNodeMessages(frame).ok();
  };
  const auto votes = [](size_t count, uint32_t position) {
    ToldVotes told;
    for (size_t i = 0; i < count; ++i) AppendListedVote(position, VoteOf(VoteKind::kPrepared), &told.votes);
    return told;
  };
  constexpr uint32_t kMost = limits::kTriesAskedMax;
  EXPECT_TRUE(accepted(WatchTries{1, {}, std::vector(kMost, kTry)}));
  EXPECT_FALSE(accepted(WatchTries{1, {}, std::vector(kMost + 1, kTry)}));
  EXPECT_FALSE(accepted(WatchTries{1, {}, {}}));
  EXPECT_TRUE(accepted(votes(0, 0)));
  EXPECT_TRUE(accepted(votes(kMost, kMost - 1)));
  EXPECT_FALSE(accepted(votes(kMost + 1, 0)));
  EXPECT_FALSE(accepted(votes(1, kMost)));
  ToldVotes cut = votes(1, 0);
  cut.votes.pop_back();
  EXPECT_FALSE(accepted(cut));
}

TEST(NodeMessages, EachKindOfBoundInTheProtoIsChecked) {
  const auto accepted = [](NodeMessage message) {
    std::string frame;
    AppendNodeMessage(message, &frame);
    return DecodeNodeMessages(frame).ok();
  };
  const auto list = [](std::string ledger, uint32_t limit) {
    return Question{5, 1, ListQuestion{{}, std::move(ledger), "", "", limit, ReadMode::kStrong}};
  };
  EXPECT_TRUE(accepted(list("main", limits::kPageItemsMax)));
  EXPECT_FALSE(accepted(list("main", limits::kPageItemsMax + 1)));
  EXPECT_FALSE(accepted(list("", 1)));
  for (const size_t more : {0u, 1u}) {
    EXPECT_EQ(
        accepted(Question{5, 1, VotesQuestion{{}, std::vector(limits::kTriesAskedMax + more, kTry), {}, {}}}),
        more == 0);
    EXPECT_EQ(accepted(Question{5, 1, TransactionQuestion{kTry.key, std::string((8 << 10) + more, 'a')}}),
              more == 0);
  }
  EXPECT_FALSE(accepted(NodeReply{5, AnswerBody(AssetsAnswer{{"USD/2", "US D"}})}));
  EXPECT_FALSE(accepted(NodeReply{5, AnswerBody(HoldsPage{{}, {}, true})}));
}

TEST(NodeMessages, WhatBreaksABoundIsRefused) {
  auto refused = [](auto change) {
    std::string frame;
    AppendNodeMessage(WatchTry{1, ShardId{9}, kTry}, &frame);
    Vote vote = VoteOf(VoteKind::kPrepared);
    AppendNodeMessage(ToldVote{1, ToldVote::Why::kAsked, vote}, &frame);
    AppendNodeMessage(Question{1, 5, AccountQuestion{{"main", "alice"}, ReadMode::kStrong, LogTime{}}},
                      &frame);
    txn_wire::NodeMessage message;
    EXPECT_TRUE(message.ParseFromString(frame));
    EXPECT_TRUE(DecodeNodeMessages(frame).ok());
    change(message);
    return DecodeNodeMessages(message.SerializeAsString()).status().code() ==
           absl::StatusCode::kInvalidArgument;
  };
  using Message = txn_wire::NodeMessage;
  EXPECT_TRUE(refused([](Message& m) { m.set_version(2); }));
  EXPECT_TRUE(refused([](Message& m) { m.add_items(); })) << "an item of no kind";
  EXPECT_TRUE(refused([](Message& m) { m.mutable_items(0)->mutable_end_watch(); })) << "of two kinds";
  EXPECT_TRUE(
      refused([](Message& m) { m.mutable_items(0)->mutable_watch()->set_shard(limits::kShardsMax); }));
  EXPECT_TRUE(refused([](Message& m) { m.mutable_items(0)->mutable_watch()->mutable_of()->push_back('x'); }));
  auto vote = [](Message& m) { return m.mutable_items(1)->mutable_told()->mutable_vote(); };
  EXPECT_TRUE(refused([&](Message& m) { vote(m)->set_kind(8); }));
  EXPECT_TRUE(refused([&](Message& m) { vote(m)->set_attempt(0); }));
  EXPECT_TRUE(refused([&](Message& m) { vote(m)->set_at(-1); }));
  EXPECT_TRUE(refused([&](Message& m) { vote(m)->set_refusal(200); }));
  EXPECT_TRUE(refused([&](Message& m) { vote(m)->set_finished("x"); }));
  EXPECT_TRUE(refused([](Message& m) { m.mutable_items(1)->mutable_told()->set_why(3); }));
  auto question = [](Message& m) { return m.mutable_items(2)->mutable_question(); };
  EXPECT_TRUE(refused([&](Message& m) { question(m)->set_within_us(limits::kRequestTimeoutMaxUs + 1); }));
  EXPECT_TRUE(refused([&](Message& m) { question(m)->clear_account(); }));
  EXPECT_TRUE(refused([&](Message& m) { question(m)->mutable_account()->set_mode(3); }));
  EXPECT_TRUE(refused([&](Message& m) { question(m)->mutable_account()->set_key("alice"); }));
}

// A consistency token that a client made up may name any time, and what it asks travels with what others ask.
TEST(NodeMessages, OneThatBreaksABoundTakesNoOtherWithIt) {
  std::string frame;
  AppendNodeMessage(EndWatch{1}, &frame);
  AppendNodeMessage(Question{5, 1, AccountQuestion{{"main", "alice"}, ReadMode::kLocal, LogTime{INT64_MAX}}},
                    &frame);
  AppendNodeMessage(EndWatch{2}, &frame);
  size_t left_out = 0;
  absl::StatusOr<std::vector<NodeMessage>> messages = DecodeNodeMessages(frame, &left_out);
  ASSERT_TRUE(messages.ok()) << messages.status();
  EXPECT_EQ(left_out, 1u);
  ASSERT_EQ(messages->size(), 2u);
  EXPECT_EQ(std::get<EndWatch>((*messages)[1]).watch, 2u);
  EXPECT_FALSE(DecodeNodeMessages(frame).ok());
}

TEST(NodeMessages, ATokenIsNothingButAToken) {
  TransferRead read{SomeTransaction(), {}, {}};
  read.result.recovery_token = "AQRtYWlu-_9";
  EXPECT_EQ(Answered(read).result.recovery_token, read.result.recovery_token);
  read.result.recovery_token = "x\r\nSet-Cookie: y";  // it stands in a header of the answer to the client
  std::string frame;
  AppendNodeMessage(NodeReply{5, AnswerBody(read)}, &frame);
  EXPECT_FALSE(DecodeNodeMessages(frame).ok());
}

TEST(NodeMessages, AFailureKeepsItsCause) {
  const auto sent = [](const absl::Status& failure) {
    return CauseOf(Again(NodeReply{6, failure}).body.status());
  };
  EXPECT_EQ(sent(WithContext("reworded", ArchiveUnavailable("no bucket"))), Cause::kArchiveUnavailable);
  EXPECT_EQ(sent(absl::UnavailableError("no quorum")), Cause::kNone);
  // As an older node sends it.
  EXPECT_EQ(sent(absl::UnavailableError("archived history is unavailable: no bucket")),
            Cause::kArchiveUnavailable);
}

}  // namespace
}  // namespace paxledger
