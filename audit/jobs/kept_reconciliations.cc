#include "audit/jobs/kept_reconciliations.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "audit/jobs/limits.h"
#include "audit/reconcile/register_files.h"
#include "audit/reconcile/retention.h"
#include "base/bytes.h"
#include "base/text/fields.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

constexpr std::string_view kAll = "reconciliations";
constexpr int kDecisionBits = 32;  // of a decision's number, for its place on its card
constexpr std::string_view kErasedReason = "(erased)";

std::string NameOf(std::string_view id) { return files::Cat("reconciliation/", id); }
std::string CollectionOf(std::string_view kind, const LedgerKey& account) {
  return files::Cat(kind, "/", account.ledger, "/", account.id);
}
absl::Status OfLaterRelease() {
  return absl::DataLossError("a stored reconciliation cannot be read: it was written by a newer release");
}

absl::Status ExpiredError(const Upload& upload) {
  std::string message = "the retention time of this statement ended at ";
  AppendTime(&message, upload.expires_at_us);
  return absl::OutOfRangeError(
      message + ", and its text is erased. To see the result again, upload the statement again");
}

struct Note {
  KeptJob kept;
  std::string register_part;  // the digest of that document; empty: there is none
  DayRange settled;
  std::string claims_part;  // likewise
};

Note NoteOf(const Card& card) {
  Note note;
  ByteReader in(card.note);
  note.kept.job.id = in.Bytes();
  note.kept.job.created_at_us = in.I64();
  note.kept.job.ended_at_us = card.at_us;
  note.kept.job.state = JobState::kDone;
  note.kept.request = Digest::FromRaw(in.Bytes());
  note.kept.period = {card.first_day, card.last_day};
  note.kept.number = card.number;
  in.Bytes();  // the balances, for older releases
  in.Bytes();
  if (in.remaining() > 0) note.kept.job.expires_at_us = in.I64();
  if (in.remaining() == 0) return note;
  note.register_part = in.Bytes();
  note.settled = {in.I64(), in.I64()};
  note.kept.open_items = in.Varint();
  if (in.remaining() == 0) return note;
  note.claims_part = in.Bytes();
  note.kept.decisions_seen = in.Varint();
  return note;
}

bool HasFileInRegister(const Worksheet& sheet) {
  return sheet.state.exists && !sheet.state.is_alone && sheet.state.file != 0;
}

/// Replaces the names of lines by their ids, and returns the days of all lines that the decisions name.
absl::StatusOr<DayRange> ResolveNames(const Worksheet& sheet, std::vector<LineDecision>* decisions) {
  absl::flat_hash_map<std::string_view, const MoneyLine*> theirs;
  absl::flat_hash_map<std::string_view, const MoneyLine*> ours;
  for (const MoneyLine& line : sheet.there) theirs[line.name] = &line;
  for (const MoneyLine& line : sheet.here) ours[line.id] = &line;
  DayRange days;
  for (LineDecision& decision : *decisions) {
    for (std::string& name : decision.there) {
      if (name.empty() || !theirs.contains(name))
        return files::Question("the statement has no line ", files::Quoted(name));
      days.Add(theirs.at(name)->day);
      name = theirs.at(name)->id;
    }
    for (const std::string& transfer : decision.here) {
      if (!ours.contains(transfer))
        return files::Question("this reconciliation has no transfer ", files::Quoted(transfer));
      days.Add(ours.at(transfer)->day);
    }
  }
  return days;
}

}  // namespace

absl::Status KeptReconciliations::StoreEncrypted(std::string_view document, Upload* upload) {
  absl::StatusOr<std::string> bytes = CompressDocument(document);
  if (bytes.ok()) bytes = cipher_.Encrypt(*upload, *bytes);
  if (!bytes.ok()) return bytes.status();
  Card card;
  absl::Status stored = archive_.Store(*bytes, &card);
  upload->document = card.digest;
  return stored;
}

absl::StatusOr<std::optional<std::string>> KeptReconciliations::LoadEncrypted(const Upload& upload) {
  if (cipher_.HasExpired(upload)) return std::nullopt;
  const absl::StatusOr<std::string> encrypted = archive_.Load({.digest = upload.document});
  if (!encrypted.ok()) return encrypted.status();
  const absl::StatusOr<std::optional<std::string>> decrypted = cipher_.Decrypt(upload, *encrypted);
  if (!decrypted.ok()) return decrypted.status();
  const std::optional<std::string>& packed = *decrypted;
  if (!packed.has_value()) return std::nullopt;
  absl::StatusOr<std::string> document = DecompressDocument(*packed);
  if (!document.ok()) return document.status();
  return std::optional(*std::move(document));
}

absl::Status KeptReconciliations::StoreWorksheet(const Worksheet& sheet, Card* card) {
  if (sheet.uploads.empty()) return archive_.Store(EncodeWorksheet(sheet), card);
  Worksheet bare = sheet;
  const StatementText text = TakeText(&bare);
  absl::Status status;
  if (bare.own_upload != 0)
    status = StoreEncrypted(EncodeStatementText(text), &bare.uploads[bare.own_upload - 1]);
  return status.ok() ? archive_.Store(EncodeWorksheet(bare), card) : status;
}

absl::Status KeptReconciliations::StoreDecisions(const Worksheet& sheet, std::vector<LineDecision> decisions,
                                                 Card* card) {
  if (sheet.own_upload != 0) {
    // A reason may quote the statement. The decisions themselves must outlast it.
    Upload upload = sheet.uploads[sheet.own_upload - 1];
    if (absl::Status stored = StoreEncrypted(EncodeDecisions(decisions), &upload); !stored.ok())
      return stored;
    ByteWriter note(&card->note);
    note.Bytes(upload.id);
    note.I64(upload.expires_at_us);
    note.Bytes(upload.document);
    for (LineDecision& decision : decisions) {
      if (!decision.why.empty()) decision.why = kErasedReason;
    }
  }
  return archive_.Store(EncodeDecisions(decisions), card);
}

absl::StatusOr<std::vector<LineDecision>> KeptReconciliations::LoadDecisions(const Card& card) {
  absl::StatusOr<std::optional<std::string>> with_reasons = std::nullopt;
  if (!card.note.empty()) {
    ByteReader note(card.note);
    with_reasons = LoadEncrypted({std::string(note.Bytes()), note.I64(), std::string(note.Bytes())});
  }
  if (!with_reasons.ok()) return with_reasons.status();
  const std::optional<std::string>& whole = *with_reasons;
  const absl::StatusOr<std::string> bytes = whole.has_value() ? *whole : archive_.Load(card);
  if (!bytes.ok()) return bytes.status();
  std::optional<std::vector<LineDecision>> decisions = DecodeDecisions(*bytes);
  if (!decisions.has_value()) return OfLaterRelease();
  return *std::move(decisions);
}

absl::Status KeptReconciliations::Keep(const KeptJob& kept, std::string who, const Worksheet& sheet,
                                       std::optional<uint64_t> behind) {
  Card part;
  if (absl::Status stored = archive_.Store(EncodeRegisterPart(sheet), &part); !stored.ok()) return stored;
  Card claims;
  if (absl::Status stored = archive_.Store(EncodeClaimsPart(sheet), &claims); !stored.ok()) return stored;
  Card card{std::move(who), sheet.first_day, sheet.last_day};
  ByteWriter out(&card.note);
  out.Bytes(kept.job.id);
  out.I64(kept.job.created_at_us);
  out.Bytes(kept.request.view());
  out.Bytes(sheet.opening);
  out.Bytes(sheet.closing);
  out.I64(sheet.own_upload == 0 ? 0 : sheet.uploads[sheet.own_upload - 1].expires_at_us);
  out.Bytes(part.digest);
  const DayRange settled = SettledDays(sheet);
  out.I64(settled.first);
  out.I64(settled.last);
  out.Varint(kept.open_items.value_or(0));
  out.Bytes(claims.digest);
  out.Varint(sheet.state.decisions_seen);
  absl::Status status = StoreWorksheet(sheet, &card);
  if (status.ok() && behind.has_value())
    status = archive_.Append(CollectionOf("statements", {sheet.ledger, sheet.account}), card, behind);
  if (status.ok()) status = archive_.Name(NameOf(kept.job.id), card);
  return status.ok() ? archive_.Append(kAll, card) : status;
}

absl::StatusOr<KeptJob> KeptReconciliations::Find(std::string_view id) {
  const absl::StatusOr<Card> card = archive_.Find(NameOf(id));
  if (!card.ok()) return card.status();
  return NoteOf(*card).kept;
}

absl::StatusOr<std::vector<Upload>> KeptReconciliations::ListUploads(std::string_view ledger) {
  std::vector<Card> unexpired;
  absl::Status walked = archive_.Walk(kAll, [&](const Card& card) {
    const JobView job = NoteOf(card).kept.job;
    if (job.expires_at_us != 0 && !cipher_.HasExpired({job.id, job.expires_at_us})) unexpired.push_back(card);
    return true;
  });
  if (!walked.ok()) return walked;
  std::vector<Upload> uploads;
  for (const Card& card : unexpired) {
    const absl::StatusOr<std::string> bytes = archive_.Load(card);
    if (!bytes.ok()) return bytes.status();
    const std::optional<Worksheet> sheet = DecodeWorksheet(*bytes);
    if (!sheet.has_value()) return OfLaterRelease();
    if (sheet->ledger == ledger && sheet->own_upload != 0)
      uploads.push_back(sheet->uploads[sheet->own_upload - 1]);
  }
  return uploads;
}

absl::StatusOr<std::vector<JobView>> KeptReconciliations::List() {
  std::vector<JobView> jobs;
  absl::Status walked = archive_.Walk(kAll, [&](const Card& card) {
    jobs.push_back(NoteOf(card).kept.job);
    return jobs.size() < limits::kJobsKept;
  });
  if (!walked.ok()) return walked;
  return jobs;
}

absl::StatusOr<std::vector<KeptJob>> KeptReconciliations::ListOf(const LedgerKey& account, uint64_t below,
                                                                 size_t limit) {
  std::vector<KeptJob> jobs;
  const auto add = [&](const Card& card) {
    jobs.push_back(NoteOf(card).kept);
    return jobs.size() < limit;
  };
  if (absl::Status walked = archive_.Walk(CollectionOf("statements", account), add, below); !walked.ok())
    return walked;
  return jobs;
}

absl::StatusOr<Worksheet> KeptReconciliations::LoadUnexpired(std::string_view id) {
  const absl::StatusOr<Card> card = archive_.Find(NameOf(id));
  absl::StatusOr<Worksheet> sheet = card.ok() ? LoadWorksheet(*card, IfExpired::kFail) : card.status();
  if (!sheet.ok()) return sheet;
  const LedgerKey account{sheet->ledger, sheet->account};
  const absl::StatusOr<std::vector<KeptJob>> newest =
      sheet->state.exists && !sheet->state.is_alone ? ListOf(account, UINT64_MAX, 1) : std::vector<KeptJob>();
  if (!newest.ok()) return newest.status();
  if (!newest->empty() && newest->front().job.id != id) sheet->superseded_by = newest->front().job.id;
  OfAccount stored(*this, account);
  const absl::StatusOr<bool> has_changed =
      newest->empty() || !sheet->superseded_by.empty() ? false : stored.HasDecisionsAfter(newest->front());
  if (!has_changed.ok()) return has_changed.status();
  if (*has_changed) {
    absl::StatusOr<Current> current = stored.Review({});
    if (!current.ok()) return current.status();
    if (current->id == id) return std::move(current->sheet);
    sheet->superseded_by = current->id;
  }
  if (absl::Status decided = AddDecisions(&*sheet); !decided.ok()) return decided;
  return sheet;
}

absl::StatusOr<uint64_t> KeptReconciliations::FileOf(std::string_view id, const LedgerKey& account) {
  const absl::StatusOr<Card> card = archive_.Find(NameOf(id));
  const absl::StatusOr<Worksheet> sheet =
      card.ok() ? LoadWorksheet(*card, IfExpired::kOmitText) : card.status();
  if (!sheet.ok() && !absl::IsNotFound(sheet.status())) return sheet.status();
  if (sheet.ok() && LedgerKey{sheet->ledger, sheet->account} == account && HasFileInRegister(*sheet))
    return sheet->state.file;
  return files::Question(
      "--replaces must name a reconciliation that added a file to this account's register, not ",
      files::Quoted(id), ". A run with --again adds none, but its `follows` names the run before it");
}

absl::StatusOr<Worksheet> KeptReconciliations::LoadWorksheet(const Card& card, IfExpired if_expired) {
  const absl::StatusOr<std::string> bytes = archive_.Load(card);
  if (!bytes.ok()) return bytes.status();
  std::optional<Worksheet> sheet = DecodeWorksheet(*bytes);
  if (!sheet.has_value()) return OfLaterRelease();
  if (!only_ledger_.empty() && sheet->ledger != only_ledger_)
    return absl::NotFoundError("no record is stored under this id");
  if (const Note note = NoteOf(card); !note.register_part.empty()) {
    const absl::StatusOr<std::string> part = archive_.Load({.digest = note.register_part});
    if (!part.ok()) return part.status();
    if (!DecodeRegisterPart(*part, &*sheet)) return OfLaterRelease();
    const absl::StatusOr<std::string> claims =
        note.claims_part.empty() ? "" : archive_.Load({.digest = note.claims_part});
    if (!claims.ok()) return claims.status();
    if (!note.claims_part.empty() && !DecodeClaimsPart(*claims, &*sheet)) return OfLaterRelease();
  }
  for (size_t upload = 1; upload <= sheet->uploads.size(); ++upload) {
    const absl::StatusOr<std::optional<std::string>> loaded = LoadEncrypted(sheet->uploads[upload - 1]);
    if (!loaded.ok()) return loaded.status();
    const std::optional<std::string>& document = *loaded;
    if (document.has_value()) {
      const std::optional<StatementText> text = DecodeStatementText(*document);
      if (!text.has_value() || !RestoreText(upload, *text, &*sheet)) return OfLaterRelease();
    } else if (upload == sheet->own_upload && if_expired == IfExpired::kFail) {
      return ExpiredError(sheet->uploads[upload - 1]);
    }
  }
  return *std::move(sheet);
}

absl::StatusOr<Worksheet> KeptReconciliations::OfAccount::LoadNewest() {
  cards_.clear();
  absl::Status walked = all_.archive_.Walk(CollectionOf("statements", account_), [this](const Card& card) {
    cards_.push_back(card);
    return true;
  });
  if (!walked.ok()) return walked;
  if (cards_.empty()) return Worksheet();
  // Without a register, the open items are in the worksheet that reaches furthest.
  const auto is_chained = [](const Card& card) { return NoteOf(card).register_part.empty(); };
  const Card& card = *std::ranges::max_element(cards_.begin(), std::ranges::find_if_not(cards_, is_chained),
                                               {}, &Card::last_day);
  absl::StatusOr<Worksheet> sheet = all_.LoadWorksheet(card, IfExpired::kOmitText);
  if (!sheet.ok()) return sheet;
  sheet->follows = NoteOf(card).kept.job.id;
  if (absl::Status completed = is_chained(card) ? all_.AddDecisions(&*sheet) : RecoverClaims(&*sheet);
      !completed.ok())
    return completed;
  return sheet;
}

// During an upgrade, a node of an earlier release may have written the newest worksheet.
absl::Status KeptReconciliations::OfAccount::RecoverClaims(Worksheet* newest) {
  const auto card =
      std::ranges::find_if(cards_, [](const Card& one) { return !NoteOf(one).claims_part.empty(); });
  if (card == cards_.begin() || card == cards_.end() || card->number < newest->state.first_entry)
    return absl::OkStatus();
  absl::StatusOr<Worksheet> earlier = all_.LoadWorksheet(*card, IfExpired::kOmitText);
  if (earlier.ok()) InheritClaims(std::move(earlier->state.claims), newest);
  return earlier.status();
}

absl::StatusOr<bool> KeptReconciliations::OfAccount::HasDecisionsAfter(const KeptJob& kept) {
  const absl::StatusOr<Decisions> decisions = ReadDecisions(kept.decisions_seen, DayRange());
  if (!decisions.ok()) return decisions.status();
  return decisions->newest > kept.decisions_seen;
}

absl::StatusOr<KeptReconciliations::Current> KeptReconciliations::OfAccount::Review(
    const ReviewOptions& options) {
  absl::StatusOr<Worksheet> sheet = LoadNewest();
  if (!sheet.ok()) return sheet.status();
  if (cards_.empty()) return absl::NotFoundError("no statement of this account has been reconciled yet");
  Current current{
      std::exchange(sheet->follows, cards_.size() > 1 && cards_[1].number >= sheet->state.first_entry
                                        ? NoteOf(cards_[1]).kept.job.id
                                        : ""),
      {}};
  if (sheet->state.exists) sheet = ReviewRegister(*sheet, options, *this);
  if (absl::Status decided = sheet.ok() && sheet->state.exists ? all_.AddDecisions(&*sheet) : sheet.status();
      !decided.ok())
    return decided;
  current.sheet = *std::move(sheet);
  return current;
}

absl::Status KeptReconciliations::OfAccount::ForEachEarlier(uint64_t first_entry, DayRange days,
                                                            absl::FunctionRef<void(const Worksheet&)> visit) {
  for (size_t i = 1; i < cards_.size() && cards_[i].number >= first_entry; ++i) {
    if (!NoteOf(cards_[i]).settled.Overlaps(days)) continue;
    const absl::StatusOr<Worksheet> sheet = all_.LoadWorksheet(cards_[i], IfExpired::kOmitText);
    if (!sheet.ok()) return sheet.status();
    visit(*sheet);
  }
  return absl::OkStatus();
}

absl::StatusOr<RegisterStore::Decisions> KeptReconciliations::OfAccount::ReadDecisions(uint64_t after,
                                                                                       DayRange days) {
  Decisions found;
  std::vector<Card> cards;
  absl::Status walked = all_.archive_.Walk(CollectionOf("decisions", account_), [&](const Card& card) {
    found.newest = std::max(found.newest, ((card.number + 1) << kDecisionBits) - 1);
    if (card.number <= after >> kDecisionBits || days.empty()) return false;
    if (days.Overlaps({card.first_day, card.last_day})) cards.push_back(card);
    return true;
  });
  if (!walked.ok()) return walked;
  std::ranges::reverse(cards);
  for (const Card& card : cards) {
    absl::StatusOr<std::vector<LineDecision>> some = all_.LoadDecisions(card);
    if (!some.ok()) return some.status();
    uint64_t number = card.number << kDecisionBits;
    for (LineDecision& decision : *some) {
      if (files::Listed(decision.action, "reopen withdraw")) {
        found.undone.Add(card.first_day);
        found.undone.Add(card.last_day);
      }
      found.list.emplace_back(std::move(decision)).number = number++;
    }
  }
  return found;
}

absl::StatusOr<Worksheet> KeptReconciliations::OfAccount::LoadCurrent(DayRange days) {
  absl::StatusOr<Worksheet> newest = LoadNewest();
  if (!newest.ok() || !newest->state.exists) return newest;
  Register current(*this, *newest);
  absl::Status status = current.CatchUp();
  if (status.ok()) status = current.Load(days);
  if (!status.ok()) return status;
  return std::move(current.sheet());
}

absl::Status KeptReconciliations::AddDecisions(Worksheet* sheet) {
  absl::StatusOr<RegisterStore::Decisions> decisions =
      OfAccount(*this, {sheet->ledger, sheet->account}).ReadDecisions(0, sheet->Days());
  if (!decisions.ok()) return decisions.status();
  decisions_seen_ = decisions->newest >> kDecisionBits;
  AddReasons(decisions->list, sheet);
  std::erase_if(decisions->list,
                [&](const LineDecision& decision) { return decision.number <= sheet->state.decisions_seen; });
  ApplyDecisions(decisions->list, sheet);
  for (const LineDecision& decision : decisions->list) {
    if (decision.action == "withdraw" && !sheet->state.is_alone &&
        std::ranges::count(decision.there, files::Cat(sheet->state.file)) > 0)
      sheet->findings.push_back(
          files::Cat(decision.who,
                     " withdrew this statement, so later reconciliations do not include it: ", decision.why));
  }
  return absl::OkStatus();
}

absl::Status KeptReconciliations::CheckAgainstRegister(const Worksheet& sheet,
                                                       const std::vector<LineDecision>& decisions,
                                                       DayRange days) {
  if (sheet.superseded_by.empty()) return absl::OkStatus();
  const bool reopens = std::ranges::count(decisions, "reopen", &LineDecision::action) > 0;
  absl::StatusOr<Worksheet> current =
      OfAccount(*this, {sheet.ledger, sheet.account}).LoadCurrent(reopens ? days : DayRange());
  if (!current.ok() || ApplyDecisions(decisions, &*current) == 0) return current.status();
  return files::Question(
      "no decision was recorded, because a later statement has changed these items. Decide in the account's "
      "newest reconciliation");
}

absl::Status KeptReconciliations::Decide(std::string_view id, std::vector<LineDecision> decisions) {
  absl::StatusOr<Worksheet> sheet = LoadUnexpired(id);
  const bool releases =
      decisions.size() == 1 && decisions.front().action == "withdraw" && decisions.front().releases;
  absl::StatusOr<DayRange> days = sheet.ok() ? ResolveNames(*sheet, &decisions) : sheet.status();
  if (!days.ok()) return days.status();
  const uint64_t behind = decisions_seen_;
  if (std::ranges::count(decisions, "withdraw", &LineDecision::action) > 0) {
    if (decisions.size() > 1 || !days->empty())
      return files::Question("`withdraw` must be the only decision, and takes no lines or transfers");
    if (!HasFileInRegister(*sheet)) return files::Question("this statement is not in the account's register");
    decisions.front().there = {files::Cat(sheet->state.file)};
    if (releases) decisions.front().there.emplace_back(kRelease);
    days = sheet->Days();
  } else if (ApplyDecisions(decisions, &*sheet) > 0) {
    return files::Question(
        "no decision was recorded, because at least one does not apply. The lines must be in this "
        "reconciliation; `match` needs open items with equal sums, `explain` needs open items, `reject` "
        "needs a proposal or a differing pair, and `reopen` needs items that are matched or explained");
  } else if (absl::Status current = CheckAgainstRegister(*sheet, decisions, *days); !current.ok()) {
    return current;
  }
  Card card{.first_day = days->first, .last_day = days->last};
  const absl::Status stored = StoreDecisions(*sheet, std::move(decisions), &card);
  return stored.ok()
             ? archive_.Append(CollectionOf("decisions", {sheet->ledger, sheet->account}), card, behind)
             : stored;
}

}  // namespace paxledger::audit
