#include "api/v1/imports/import_preview.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/str_join.h"
#include "api/v1/common/errands.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/json/json_string.h"
#include "base/level.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"
#include "files/cells/asked_options.h"
#include "files/cells/text.h"
#include "files/payments/imported_transfers.h"
#include "files/payments/posting.h"
#include "files/profiles/profile.h"
#include "files/rows/reader.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

// The whole answer is in memory, here and in a browser. docs/guides/files.md names these too.
constexpr uint64_t kRowsMax = 20'000;
constexpr size_t kAnswerBytesMax = 32 << 20;
constexpr size_t kNameBytesMax = 255;

using Doubts = files::PaymentList::Doubts;

struct PreviewRequest {
  std::string ledger, name, bytes;
  files::Mapping mapping;
  Doubts doubts = Doubts::kLeave;
  LedgerDays days = LedgerDays::kOfUtc;
};

/// Of the query; takes the body, which is the file.
PreviewRequest ParsePreview(Call& call, std::vector<FieldError>* errors) {
  const auto text = [&](std::string_view name, const char* otherwise) {
    return call.Parameter(name) == nullptr ? otherwise : *call.Parameter(name);
  };
  const auto demand = [&](bool holds, std::string_view name, std::string_view reason) {
    if (!holds) errors->push_back(WrongParameter(name, reason));
  };
  const absl::StatusOr<files::Mapping> mapping = files::Mapping::Parse(text("mapping", ""));
  demand(mapping.ok(), "mapping", ToStd(mapping.status().message()));
  PreviewRequest request{call.ledger, text("name", ""), std::move(call.body),
                         mapping.value_or(files::Mapping())};
  demand(request.name.size() <= kNameBytesMax && files::IsUtf8(request.name), "name",
         "must be up to 255 bytes of UTF-8");
  const std::string doubtful = text("take_doubtful", "false");
  demand(files::Listed(doubtful, "true false"), "take_doubtful", "must be true or false");
  if (doubtful == "true") request.doubts = Doubts::kTake;
  if (const std::string* requested = call.Parameter("ready")) {
    const auto ready = std::ranges::find(files::BuiltInProfiles(), *requested, &files::BuiltInProfile::name);
    const bool known = ready != files::BuiltInProfiles().end();
    demand(known, "ready", "must be the name of a built-in mapping, such as paypal");
    if (known) request.mapping.Propose(*files::Mapping::Parse(ready->text));
  }
  return request;
}

absl::Status Recall(const std::string& ledger, audit::Archive& archive, files::PaymentList* list) {
  if (!list->days().has_value()) return absl::OkStatus();
  const std::pair<files::Day, files::Day> days = files::DaysToRecall(*list);
  absl::Status status;
  JsonDocument json;
  const auto recall = [&](const audit::Card& card) {
    if (card.last_day < days.first || card.first_day > days.second) return true;
    const absl::StatusOr<std::string> record = archive.Load(card);
    status = record.status();
    if (!status.ok()) return false;
    std::string_view marks, digest;
    const bool parsed = json.Parse(*record).ok();
    if (parsed) {
      const JsonValue root = json.root();
      for (auto at = root.begin(); at != root.end(); ++at) {
        const std::string_view name = (*at).text();
        ++at;
        if (name == "marks") marks = (*at).text();
        if (name == "digest") digest = (*at).text();
      }
    }
    if (!parsed || !files::RecallRecord(marks, digest, list))
      status = absl::DataLossError("the duplicate-detection marks of an earlier import cannot be read");
    return status.ok();
  };
  const absl::Status walked = archive.Walk(CollectionOfMarks(ledger, list->series()), recall);
  return walked.ok() ? status : walked;
}

/// See files::AskAboutImportWithoutProfile.
absl::StatusOr<bool> OverlapsImportWithoutProfile(const std::string& ledger, audit::Archive& archive,
                                                  const files::File& file, const files::PaymentList& list) {
  if (!file.source_from_header || file.rejects || !list.days().has_value()) return false;
  bool found = false;
  const absl::Status walked =
      archive.Walk(CollectionOfMarks(ledger, list.SeriesOf("")), [&](const audit::Card& card) {
        found = card.last_day >= list.days()->first && card.first_day <= list.days()->second;
        return !found;
      });
  return walked.ok() ? absl::StatusOr<bool>(found) : walked;
}

std::string_view NameOf(files::Standing standing) {
  switch (standing) {
    case files::Standing::kPayment:
      return "payment";
    case files::Standing::kSkipped:
      return "skipped";
    case files::Standing::kRefused:
      return "refused";
    case files::Standing::kDoubtful:
      break;
  }
  return "in_doubt";
}

/// So that no client has to know what a spreadsheet takes for a formula.
void AppendAsCsvField(const std::string& cell, std::string* out) {
  std::string field;
  AppendCsvField(&field, cell);
  AppendJsonString(out, field);
}

void AppendRow(std::string* out, const PreviewRequest& request, const files::File& file,
               const files::Payment& payment) {
  using files::Part;
  JsonFields to(out);
  to.Number("row", payment.number).Number("line", payment.line).Text("standing", NameOf(payment.standing));
  if (payment.standing != files::Standing::kPayment) to.Text("code", payment.cause).Text("why", payment.why);
  if (payment.standing == files::Standing::kSkipped) return;
  const files::Reject reject = files::RejectOf(file, payment, Part::kPayment, payment.cause, payment.why);
  to.List("reject", files::RejectCells(file, reject), AppendAsCsvField);
  if (payment.standing == files::Standing::kRefused) return;
  if (file.Has(files::kDate)) to.Text("day", files::DayText(payment.day));
  const std::string_view asset = file.mapping.Get("asset");
  for (const Part part : {Part::kPayment, Part::kFee}) {
    const TransferFields transfer = TransferOf(payment, part, asset);
    if (transfer.amount == 0) continue;
    JsonFields one(to.Value(part == Part::kFee ? "fee" : "payment"));
    AppendImportedTransfer(one.Value("transfer"), payment, part, {.asset = asset, .days = request.days});
    one.Text("again_id", files::AgainId(transfer.id));
  }
}

/// Why no row of the file may be posted as it is read; as `files::Inspect` says such things.
absl::Status CheckComplete(const files::File& file) {
  uint64_t rows = 0;
  file.ForEachRecord([&](files::Record&, uint64_t, size_t) { return ++rows <= kRowsMax; });
  if (rows > kRowsMax)
    return files::Unreadable("the file has more than ", kRowsMax, " rows. Split it, or use ledgerctl import");
  std::string lacking;
  for (const std::string_view option : files::LackingOptions(file))
    lacking += files::Cat(lacking.empty() ? "--" : ", --", option);
  if (!lacking.empty())
    return files::AskFor(absl::StrJoin(files::LackingOptions(file), " ", absl::StreamFormatter()), lacking,
                         " must be specified; the mapping is only a proposal");
  const absl::Status asset = AssetScale(file.given.Get("asset")).status();
  return asset.ok() ? asset : files::AskFor("asset", "--asset: ", asset.message());
}

/// Of a settled list. Errors: as above
absl::StatusOr<std::string> RenderRows(const PreviewRequest& request, const files::File& file,
                                       const files::PaymentList& list) {
  if (!list.checks().objection.empty() && request.doubts == Doubts::kLeave)
    return files::AskFor("take-doubtful", list.checks().objection);
  std::string rows = "[";
  absl::Status status;
  list.ForEach(files::PaymentList::Order::kOfFile, [&](files::Payment payment) {
    SettleTime(&payment, request.days);
    if (payment.cause == "no_fee_account") status = files::AskFor("fee-account", payment.why);
    if (rows.size() > 1) rows.push_back(',');
    AppendRow(&rows, request, file, payment);
    if (rows.size() > kAnswerBytesMax)
      status = files::Unreadable("the file's rows total more than ", kAnswerBytesMax >> 20,
                                 " MiB. Split the file, or use ledgerctl import");
    return status.ok();
  });
  status.Update(file.table.spool().status());
  if (!status.ok()) return status;
  rows.push_back(']');
  return rows;
}

void AddStatus(JsonFields& to, const absl::Status& status) {
  to.Text("status", status.ok() ? "ready" : absl::IsInvalidArgument(status) ? "asks" : "unreadable");
  to.TextIfAny("why", ToStd(status.message()));
  if (absl::IsInvalidArgument(status)) to.TextList("asked_options", files::AskedOptions(status));
}

/// Errors: those of the archive. What is wrong with the file is part of the answer.
absl::Status AddPreview(JsonFields& to, const PreviewRequest& request, const files::File& file,
                        audit::Archive& archive) {
  to.TextList("reading", files::Describe(file)).Text("mapping", file.mapping.Text());
  to.TextList("columns", file.header).TextList("lacking", files::LackingOptions(file));
  if (const absl::Status complete = CheckComplete(file); !complete.ok()) {
    AddStatus(to, complete);
    return absl::OkStatus();
  }
  files::PaymentList list(file);
  if (absl::Status recalled = Recall(request.ledger, archive, &list); !recalled.ok()) return recalled;
  const absl::StatusOr<bool> overlaps = OverlapsImportWithoutProfile(request.ledger, archive, file, list);
  if (!overlaps.ok()) return overlaps.status();
  if (*overlaps) {
    AddStatus(to, files::AskAboutImportWithoutProfile(file));
    return absl::OkStatus();
  }
  list.Settle(request.doubts);
  const absl::StatusOr<std::string> rows = RenderRows(request, file, list);
  AddStatus(to, rows.status());
  to.TextList("findings", list.checks().findings)
      .List("checks", list.checks().results, files::AppendCheckJson);
  if (!rows.ok()) return absl::OkStatus();
  std::vector<std::string> records;
  list.ForNewMarks([&](std::string_view marks) {
    records.push_back(files::MarksRecord(list, marks));
    return true;
  });
  JsonFields plan(to.Value("plan"));
  plan.Text("asset", file.mapping.Get("asset")).Text("series", list.series());
  plan.List("marks", records, [](const std::string& record, std::string* out) { out->append(record); });
  plan.Flag("ids_count_rows", file.roles[files::kId].counts_rows()).Flag("given_back", file.rejects);
  plan.List("reject_columns", files::RejectsNames(file), AppendAsCsvField).Json("rows", *rows);
  return absl::OkStatus();
}

absl::StatusOr<HttpResponse> Preview(PreviewRequest request, audit::Archive& archive) {
  const files::Spool bytes(std::move(request.bytes));
  const absl::StatusOr<files::File> file =
      files::Inspect(request.name, bytes, request.mapping, files::Purpose::kImport);
  HttpResponse response;
  {
    JsonFields to(&response.body);
    if (!file.ok()) {
      AddStatus(to, file.status());
    } else if (absl::Status added = AddPreview(to, request, *file, archive); !added.ok()) {
      return added;
    }
  }
  return response;
}

}  // namespace

Task<HttpResponse> PostImportPreview(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  PreviewRequest request = ParsePreview(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (context.node.IsActive(Feature::kCorrections)) {
    RulesRequest read{call.ledger};
    const absl::StatusOr<LedgerRules> rules =
        co_await context.node.Ask(&AccountingService::ChangeRules, std::move(read), call.deadline);
    if (!rules.ok()) co_return ReadProblem(rules.status(), ApiCode::kLedgerNotFound, call.path);
    const Calendar& calendar = rules->calendar;
    if ((!calendar.zone.empty() && calendar.zone != "UTC") || calendar.ends_minute != 0)
      request.days = LedgerDays::kOwn;
  }
  Errand preview = [request = std::move(request)](audit::Archive& archive) mutable {
    return Preview(std::move(request), archive);
  };
  HttpResponse response = co_await RunErrand(context, call, std::move(preview));
  co_return response;
}

}  // namespace paxledger
