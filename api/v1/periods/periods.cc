// Closed periods and their reports (corrections.md rules 8 and 9).
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/extras_fields.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/sha256_stream.h"
#include "base/text/fields.h"
#include "txn/context/node_values.h"
#include "txn/days/period_report.h"

namespace paxledger {
namespace {

constexpr int64_t kPageUs = 20'000'000;

std::string PathOf(const Call& call, Date through) {
  return absl::StrCat("/v1/ledgers/", call.ledger, "/periods/", DateText(through));
}

void AppendClosing(const Call& call, Date through, std::string* out) {
  JsonFields(out).Text("ledger", call.ledger).Text("through", DateText(through)).Text("status", "closing");
}

HttpResponse RenderPeriod(const ApiContext& context, const ClosedPeriod& period) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddPeriod(to, period);
    if (const audit::SigningKey* key = context.signing_key) {
      const std::string text =
          absl::StrCat("paxledger period 1\ncluster ", context.cluster_id, "\nledger ", period.ledger,
                       "\nthrough ", DateText(period.through), "\nreport ", period.report.hex(), "\n");
      JsonFields(to.Value("signature"))
          .Text("data_centre", context.data_centre)
          .Text("text", text)
          .Text("value", ToHex(key->Sign(text)))
          .Text("public_key", key->public_key().pem());
    }
  }
  return response;
}

HttpResponse RenderClosed(const ApiContext& context, const Call& call, Date through,
                          const CloseResult& result) {
  HttpResponse response;
  Problem problem{KindOf(Outcome::kPeriodClosed), "", call.path, {}};
  switch (result.state) {
    case CloseResult::State::kClosed:
      response = RenderPeriod(context, result.period);
      response.status = result.replayed ? 200 : 201;
      if (result.replayed) response.AddHeader("Idempotent-Replayed", "true");
      break;
    case CloseResult::State::kClosing:
      response.status = call.dry_run ? 200 : 202;
      AppendClosing(call, through, &response.body);
      break;
    case CloseResult::State::kNotOver:
      AppendTime(&problem.detail.append("the day ends at "), result.period.ends_at.value);
      return ProblemAt(
          ApiCode::kPeriodNotOver, call.path,
          problem.detail + " by this node's clock; this request closed nothing. Retry after that time");
    case CloseResult::State::kWithinClosed:
      problem.detail = absl::StrCat("the ledger is already closed through ", DateText(result.period.through),
                                    "; nothing was changed");
      JsonFields(&problem.figures)
          .Text("closed_through", DateText(result.period.through))
          .Text("first_open", DateText(Next(result.period.through)));
      return RenderProblem(problem);
  }
  if (call.dry_run) {
    MarkDryRun(&response.body);
  } else {
    response.AddLocation(PathOf(call, through));
  }
  return response;
}

/// Made anew for each reader. Its end is given only where the whole has the hash that the journal recorded.
class ReportStream : public BodyStream {
 public:
  ReportStream(ApiContext& context, Slots::Slot slot, ClosedPeriod period, DaysPage first)
      : context_(context),
        slot_(std::move(slot)),
        period_(std::move(period)),
        page_(std::move(first)),
        piece_(PeriodReport::Head(period_)) {}

  bool whole() const override { return whole_; }

  Task<std::optional<std::string>> Next() override {
    while (!over_) {
      piece_.append(report_.Lines(std::exchange(page_.accounts, {})));
      over_ = !page_.has_more;
      if (over_) piece_.append(PeriodReport::Tail());
      hash_.Add(piece_);
      if (over_) whole_ = hash_.End() == period_.report;
      if (over_ && !whole_) break;
      if (!piece_.empty()) co_return std::exchange(piece_, {});
      DaysRequest request = PeriodReport::RequestOf(period_);
      request.after = page_.next;
      absl::StatusOr<DaysPage> page = co_await context_.node.Ask(
          &AccountingService::ReadDays, request, Deadline{context_.clock.MonotonicMicros() + kPageUs});
      over_ = !page.ok();
      if (page.ok()) page_ = *std::move(page);
    }
    co_return std::nullopt;
  }

 private:
  ApiContext& context_;
  Slots::Slot slot_;
  const ClosedPeriod period_;
  DaysPage page_;
  std::string piece_;
  PeriodReport report_;
  Sha256Stream hash_;
  bool over_ = false;
  bool whole_ = false;
};

Task<HttpResponse> SendReport(ApiContext& context, Call call, ClosedPeriod period) {
  Slots::Slot slot = context.exports.Take(ClaimantOf(call));
  if (slot == nullptr)
    co_return ProblemAt(ApiCode::kOverloaded, call.path,
                        "too many reports and exports are in progress. Retry later");
  absl::StatusOr<DaysPage> first =
      co_await context.node.Ask(&AccountingService::ReadDays, PeriodReport::RequestOf(period), call.deadline);
  if (!first.ok()) co_return ReadProblem(first.status(), ApiCode::kPeriodNotFound, call.path);
  HttpResponse response;
  response.stream =
      std::make_shared<ReportStream>(context, std::move(slot), std::move(period), *std::move(first));
  co_return response;
}

}  // namespace

Task<HttpResponse> PostPeriod(ApiContext& context, Call call) {
  ClosePeriodBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  const std::optional<Date>& through = body.through;
  const CloseRequest request{call.ledger, *through, call.dry_run};
  const absl::StatusOr<CloseResult> result =
      co_await context.node.Ask(&AccountingService::ClosePeriod, request, call.deadline);
  if (!result.ok()) co_return ReadProblem(result.status(), ApiCode::kLedgerNotFound, call.path);
  co_return RenderClosed(context, call, request.through, *result);
}

Task<HttpResponse> GetPeriods(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  PeriodsRequest request{call.ledger, kDateMax, ReadLimit(call, &errors)};
  const std::string place = ResumeQuery(call, &errors);
  if (!place.empty() && !node_values::Decoded(place, ReadDate, &request.through))
    errors.push_back(WrongCursor());
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const absl::StatusOr<PeriodsPage> page =
      co_await context.node.Ask(&AccountingService::ListPeriods, request, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kLedgerNotFound, call.path);
  std::vector<std::string> items;
  if (const std::optional<Date> closing = page->closing) AppendClosing(call, *closing, &items.emplace_back());
  for (const ClosedPeriod& period : page->periods) {
    JsonFields to(&items.emplace_back());
    AddPeriod(to, period);
  }
  std::string next;
  ByteWriter out(&next);
  if (page->has_more) WriteDate(out, Date{page->periods.back().through.value - 1});
  HttpResponse response;
  JsonFields(&response.body)
      .List("data", items, [](const std::string& item, std::string* list) { list->append(item); })
      .Flag("has_more", page->has_more)
      .TextOrNull("next_cursor", page->has_more ? KeptCursor(call, next) : std::string());
  co_return response;
}

Task<HttpResponse> GetPeriod(ApiContext& context, Call call) {
  const std::optional<Date> named = ParseDate(call.id);
  if (!named.has_value())
    co_return ProblemAt(ApiCode::kPeriodNotFound, call.path,
                        "a period is identified by its last day, such as 2026-03-31");
  const Date through = *named;
  const absl::StatusOr<PeriodsPage> page = co_await context.node.Ask(
      &AccountingService::ListPeriods, PeriodsRequest{call.ledger, through}, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kLedgerNotFound, call.path);
  HttpResponse response;
  if (page->closing == through) {
    if (call.route == RouteId::kPeriodReport)
      co_return ProblemAt(
          ApiCode::kUnavailable, call.path,
          "the period is being closed and has no report yet. Repeat the POST request to finish closing it");
    AppendClosing(call, through, &response.body);
  } else if (page->periods.empty() || page->periods.front().through != through) {
    response = ProblemAt(ApiCode::kPeriodNotFound, call.path);
  } else if (call.route == RouteId::kPeriodReport) {
    response = co_await SendReport(context, std::move(call), page->periods.front());
  } else {
    response = RenderPeriod(context, page->periods.front());
  }
  co_return response;
}

}  // namespace paxledger
