#include "audit/jobs/kept_reconciliations.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "audit/jobs/limits.h"
#include "audit/reconcile/retention.h"
#include "base/bytes.h"
#include "base/text/fields.h"
#include "files/cells/day.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

constexpr std::string_view kAll = "reconciliations";
constexpr std::string_view kErasedReason = "(erased)";

std::string NameOf(std::string_view id) { return files::Cat("reconciliation/", id); }
std::string CollectionOf(std::string_view kind, const Worksheet& sheet) {
  return files::Cat(kind, "/", sheet.ledger, "/", sheet.account);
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
  std::string opening, closing;
};

Note NoteOf(const Card& card) {
  Note note;
  ByteReader in(card.note);
  note.kept.job.id = in.Bytes();
  note.kept.job.created_at_us = in.I64();
  note.kept.job.ended_at_us = card.at_us;
  note.kept.job.state = JobState::kDone;
  note.kept.request = Digest::FromRaw(in.Bytes());
  note.opening = in.Bytes();
  note.closing = in.Bytes();
  if (in.remaining() > 0) note.kept.job.expires_at_us = in.I64();
  return note;
}

/// With the days of all its lines.
Card CardOfLines(const Worksheet& sheet) {
  Card card{.first_day = sheet.first_day, .last_day = sheet.last_day};
  for (const std::vector<MoneyLine>* side : {&sheet.here, &sheet.there}) {
    for (const MoneyLine& line : *side) {
      card.first_day = std::min(card.first_day, line.day);
      card.last_day = std::max(card.last_day, line.day);
    }
  }
  return card;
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
                                       Chain chain) {
  Card card{std::move(who), sheet.first_day, sheet.last_day};
  ByteWriter out(&card.note);
  out.Bytes(kept.job.id);
  out.I64(kept.job.created_at_us);
  out.Bytes(kept.request.view());
  out.Bytes(sheet.opening);
  out.Bytes(sheet.closing);
  if (sheet.own_upload != 0) out.I64(sheet.uploads[sheet.own_upload - 1].expires_at_us);
  absl::Status status = StoreWorksheet(sheet, &card);
  if (status.ok()) status = archive_.Name(NameOf(kept.job.id), card);
  if (status.ok() && chain == Chain::kJoins)
    status = archive_.Append(CollectionOf("statements", sheet), card);
  return status.ok() ? archive_.Append(kAll, card) : status;
}

absl::StatusOr<KeptJob> KeptReconciliations::Find(std::string_view id) {
  const absl::StatusOr<Card> card = archive_.Find(NameOf(id));
  if (!card.ok()) return card.status();
  return NoteOf(*card).kept;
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

absl::StatusOr<Worksheet> KeptReconciliations::Load(std::string_view id) {
  return LoadWorksheet(id, IfExpired::kOmitText);
}

absl::StatusOr<Worksheet> KeptReconciliations::LoadUnexpired(std::string_view id) {
  return LoadWorksheet(id, IfExpired::kFail);
}

absl::StatusOr<Worksheet> KeptReconciliations::LoadWorksheet(std::string_view id, IfExpired if_expired) {
  const absl::StatusOr<Card> card = archive_.Find(NameOf(id));
  const absl::StatusOr<std::string> bytes = card.ok() ? archive_.Load(*card) : card.status();
  if (!bytes.ok()) return bytes.status();
  std::optional<Worksheet> sheet = DecodeWorksheet(*bytes);
  if (!sheet.has_value()) return OfLaterRelease();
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
  if (absl::Status decided = AddDecisions(&*sheet); !decided.ok()) return decided;
  return *std::move(sheet);
}

absl::Status KeptReconciliations::FindBefore(Worksheet* sheet) {
  Card chosen;
  std::pair<int64_t, bool> best{-1, false};
  std::set<std::pair<int64_t, std::string>> begun;
  std::map<Digest, Card> first_of_request;
  absl::Status walked = archive_.Walk(CollectionOf("statements", *sheet), [&](const Card& card) {
    const Note note = NoteOf(card);
    first_of_request[note.kept.request] = card;
    const bool replaced = !begun.emplace(card.first_day, note.opening).second;
    const bool adjoins = Adjoins(*sheet, note.opening, note.closing, card.last_day);
    const std::pair worth(std::min(card.last_day, sheet->first_day), adjoins);
    if (!replaced && (card.first_day < sheet->first_day || adjoins) && worth > best)
      std::tie(best, chosen, sheet->follows) = std::tie(worth, card, note.kept.job.id);
    return true;
  });
  for (const auto& [request, card] : first_of_request) {
    if (card.number < chosen.number || card.first_day >= chosen.first_day) continue;
    sheet->findings.push_back(files::Cat("the statement from ", files::DayText(card.first_day),
                                         " was reconciled after later statements, so their results lack the "
                                         "items that it left open: reconcile those again, oldest first"));
    break;
  }
  return walked;
}

absl::Status KeptReconciliations::CheckNext(Worksheet* sheet) {
  std::optional<Card> first;  // of several attempts the newest, which comes first
  absl::Status walked = archive_.Walk(CollectionOf("statements", *sheet), [&](const Card& card) {
    if (card.first_day > sheet->last_day && (!first.has_value() || card.first_day < first->first_day))
      first = card;
    return true;
  });
  if (!walked.ok() || !first.has_value()) return walked;
  const absl::StatusOr<Worksheet> next = Load(NoteOf(*first).kept.job.id);
  if (next.ok()) HoldAgainstNext(*next, sheet);
  return next.status();
}

absl::StatusOr<std::vector<LineDecision>> KeptReconciliations::FindDecisions(const Worksheet& sheet) {
  const Card lines = CardOfLines(sheet);
  std::vector<Card> cards;
  decisions_seen_ = 0;
  absl::Status walked = archive_.Walk(CollectionOf("decisions", sheet), [&](const Card& card) {
    decisions_seen_ = std::max(decisions_seen_, card.number);
    if (card.first_day <= lines.last_day && card.last_day >= lines.first_day) cards.push_back(card);
    return true;
  });
  std::ranges::reverse(cards);
  std::vector<LineDecision> all;
  for (const Card& card : cards) {
    const absl::StatusOr<std::vector<LineDecision>> some = LoadDecisions(card);
    if (!some.ok()) return some.status();
    all.insert(all.end(), some->begin(), some->end());
  }
  if (!walked.ok()) return walked;
  return all;
}

absl::Status KeptReconciliations::AddDecisions(Worksheet* sheet) {
  const absl::StatusOr<std::vector<LineDecision>> decisions = FindDecisions(*sheet);
  if (decisions.ok() && !decisions->empty()) ApplyDecisions(*decisions, sheet);
  return decisions.status();
}

absl::Status KeptReconciliations::Decide(std::string_view id, std::vector<LineDecision> decisions) {
  absl::StatusOr<Worksheet> sheet = LoadUnexpired(id);
  if (!sheet.ok()) return sheet.status();
  absl::flat_hash_map<std::string, std::string> ids;
  for (const MoneyLine& line : sheet->there) ids[line.name] = line.id;
  for (LineDecision& decision : decisions) {
    for (std::string& name : decision.there) {
      if (!ids.contains(name)) return files::Question("the statement has no line ", files::Quoted(name));
      name = ids[name];
    }
  }
  absl::flat_hash_set<std::string_view> ours;
  for (const MoneyLine& line : sheet->here) ours.insert(line.id);
  for (const LineDecision& decision : decisions) {
    for (const std::string& transfer : decision.here) {
      if (!ours.contains(transfer))
        return files::Question("this reconciliation has no transfer ", files::Quoted(transfer));
    }
  }
  if (ApplyDecisions(decisions, &*sheet) > 0)
    return files::Question(
        "no decision was recorded, because at least one does not apply. The lines must be in this "
        "reconciliation; `match` needs open items with equal sums, `explain` needs open items, `reject` "
        "needs a proposal or a differing pair, and `reopen` needs items that were decided before");
  Card card = CardOfLines(*sheet);
  const absl::Status stored = StoreDecisions(*sheet, std::move(decisions), &card);
  return stored.ok() ? archive_.Append(CollectionOf("decisions", *sheet), card, decisions_seen_) : stored;
}

}  // namespace paxledger::audit
