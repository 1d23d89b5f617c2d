// Lists and searches of transfers and of transactions.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "api/v1/accounts/days.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/large_pages.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/cursors.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_orders.h"
#include "api/v1/transfers/annotations.h"
#include "base/text/fields.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/payout_leg.h"
#include "ledger/transfer_type.h"
#include "services/runtime/gather.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

/// What a cursor keeps besides the place in the list of transfers. It stands before that, separated by a dot.
struct ListForm {
  bool related = false;
  std::string
      last;  // "{ledger} {id}" of the last transaction of the page before, whose other legs may follow
  bool with_annotations = false;

  std::string Wrap(const std::string& cursor) const {
    if (cursor.empty() || (!related && !with_annotations && last.empty())) return cursor;
    const std::string flags = absl::StrCat((related ? 1 : 0) + (with_annotations ? 2 : 0));
    return absl::StrCat(absl::WebSafeBase64Escape(flags + last), ".", cursor);
  }
};

/// Takes those parts out of the call's query.
ListForm TakeListForm(Call& call, std::vector<FieldError>* errors) {
  const std::optional<bool> related = ReadFlagParameter(call, "related", errors);
  const std::optional<bool> annotations = ReadFlagParameter(call, "with_annotations", errors);
  std::erase_if(call.query, [](const QueryParameter& one) {
    return one.name == "related" || one.name == "with_annotations";
  });
  const auto cursor = std::ranges::find(call.query, "cursor", &QueryParameter::name);
  const size_t dot = cursor == call.query.end() ? std::string::npos : cursor->value.find('.');
  if (dot == std::string::npos) return {related.value_or(false), "", annotations.value_or(false)};
  std::string kept;
  if (!absl::WebSafeBase64Unescape(cursor->value.substr(0, dot), &kept) || kept.empty()) {
    errors->push_back(WrongCursor());
    return {};
  }
  cursor->value.erase(0, dot + 1);
  const char flags = kept.front();
  return {related.value_or(flags == '1' || flags == '3'), kept.substr(1),
          annotations.value_or(flags == '2' || flags == '3')};
}

struct FoundPage {
  std::vector<ListedTransfer> transfers;
  std::string next_cursor;             // empty: there is no more
  SearchRequest query;                 // with the filters
  std::optional<LogTime> searched_to;  // of a search
  ShownAnnotations annotations{};
};
using FoundOrProblem = std::variant<FoundPage, HttpResponse>;

/// The transactions that follow an order with captures. Its refunds are indexed only under those captures, so the page is cut from all
/// that is related to it. Its place has no edition, and counts the related transactions that are older.
Task<absl::StatusOr<SearchPage>> ListFollowers(ApiContext& context, const Call& call, SearchRequest query) {
  const std::string order = std::exchange(query.filters.follows, {});
  const RelatedRequest request{call.ledger, {order}, query};
  absl::StatusOr<RelatedPage> related =
      co_await context.node.Ask(&HistoryService::ReadRelated, request, call.deadline);
  if (!related.ok()) co_return related.status();
  const auto matches = [&](const Transfer& leg) { return related->matches.contains(leg.id); };
  SearchPage page;
  const uint64_t below = query.place.below.empty() ? UINT64_MAX : query.place.below.front();
  for (size_t i = std::min<uint64_t>(below, related->transactions.size()); i-- > 0;) {
    TransferRead& read = related->transactions[i];
    if (FollowedTransaction(read.transaction) != order ||
        std::ranges::none_of(read.transaction.transfers, matches))
      continue;
    page.has_more = page.transfers.size() == query.limit;
    if (page.has_more) break;
    page.next.below = {i};
    page.searched_to = read.result.committed_at;
    page.transfers.emplace_back(std::make_shared<TransferRead>(std::move(read)), 0);
  }
  co_return page;
}

bool HasCapturesOrStandby(const TransferRead& order) {
  for (size_t i = 0; i < order.follow_ups.size(); ++i) {
    const Transfer& leg = order.transaction.transfers[i];
    if (IsStandby(leg) ||
        (leg.kind == TransferKind::kHold && order.follow_ups[i].value_or(FollowUp{}).posted != 0))
      return true;
  }
  return false;
}

Task<FoundOrProblem> SearchTransfers(ApiContext& context, Call& call) {
  if (std::optional<HttpResponse> refused = RequireFeature(Feature::kCorrections, context, call))
    co_return *std::move(refused);
  std::vector<FieldError> errors;
  SearchRequest request = ReadSearchQuery(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (std::optional<HttpResponse> refused = request.filters.annotations.empty()
                                                ? std::nullopt
                                                : RequireFeature(Feature::kAnnotations, context, call))
    co_return *std::move(refused);
  absl::StatusOr<SearchPage> page;
  bool by_index = true;
  if (IsLongId(request.filters.follows)) {
    const bool whole = call.route == RouteId::kListTransactions;
    const LedgerKey key{call.ledger, request.filters.follows};
    const absl::StatusOr<TransferRead> followed =
        co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), call.deadline);
    if (!followed.ok() && !absl::IsNotFound(followed.status()))
      co_return SearchProblem(followed.status(), call);
    if (whole && followed.ok() && HasCapturesOrStandby(*followed) &&
        request.collection == Collection::kTransfers && request.place.edition == 0) {
      page = co_await ListFollowers(context, call, request);
      by_index = absl::IsInvalidArgument(page.status());  // it has too many
    }
    if (followed.ok() && followed->transaction.transfers.size() > 1 &&
        (whole || PayoutLegOf(followed->transaction).has_value()))
      std::swap(request.filters.follows, request.filters.follows_legs_of);
  }
  if (by_index) page = co_await context.node.Ask(&HistoryService::Search, request, call.deadline);
  if (!page.ok()) co_return SearchProblem(page.status(), call);
  if (page->transfers.empty() && !page->has_more) {
    if (std::optional<HttpResponse> rejected = RejectPlaceholder(call, "annotations"))
      co_return *std::move(rejected);
  }
  co_return FoundPage{std::move(page->transfers), page->has_more ? SearchCursor(call, page->next) : "",
                      request, page->has_more ? page->searched_to : LogTime{}};
}

Task<FoundOrProblem> ListByFilters(ApiContext& context, Call& call) {
  TransfersQuery query = ReadTransfersQuery(call);
  if (!query.errors.empty()) co_return RenderFieldErrors(std::move(query.errors), call.path);
  TransferListRequest& request = query.request;
  absl::StatusOr<TransferPage> page =
      co_await context.node.Ask(&HistoryService::ListTransfers, request, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kAccountNotFound, call.path);
  request.after = page->next;
  FoundPage found{
      std::move(page->transfers), page->has_more ? EncodeTransfersCursor(request) : "", {}, std::nullopt};
  found.query.filters.account = request.account;
  found.query.filters.code = request.code;
  found.query.filters.reference = request.reference;
  found.query.status = request.status;
  co_return found;
}

/// Keeps one entry for each transaction. The rest of the previous page's last one can be anywhere on this page.
void KeepTransactions(ListForm* form, std::vector<ListedTransfer>* transfers) {
  std::vector<ListedTransfer> kept;
  std::set<std::string> seen = {form->last};
  for (ListedTransfer& listed : *transfers) {
    std::string name = absl::StrCat(listed.of->transaction.ledger, " ", listed.of->transaction.id);
    if (seen.insert(name).second) kept.push_back(std::move(listed));
    form->last = std::move(name);
  }
  *transfers = std::move(kept);
}

/// A source that was first drawn later is listed only among the open holds. Its leg is related to the first booked leg of its share.
void AppendStandbyLegs(std::string_view owner, std::vector<ListedTransfer>* page) {
  std::vector<ListedTransfer> standby;
  for (const ListedTransfer& listed : *page) {
    const Transaction& order = listed.of->transaction;
    if (order.ledger != owner || !IsStandby(order.transfers.back())) continue;
    const OrderTerms terms = TermsOfOrder(order);
    const auto share = std::ranges::find(terms.shares, listed.transfer, &OrderTerms::Share::booked_leg);
    if (share == terms.shares.end()) continue;
    for (const OrderTerms::Part& part : share->parts) {
      if (part.leg < terms.booked) continue;
      const auto used =
          std::ranges::find(order.transfers, terms.standby[part.leg - terms.booked].id, &Transfer::id);
      if (used != order.transfers.end())
        standby.emplace_back(listed.of, static_cast<size_t>(used - order.transfers.begin()));
    }
  }
  page->insert(page->end(), standby.begin(), standby.end());
}

/// The filter `follows` in a list of transactions, where it also takes the id of an order.
bool PassesFollows(const SearchFilters& filters, const Transaction& transaction, const Transfer& leg) {
  const std::string followed = filters.follows + filters.follows_legs_of;
  return followed.empty() || FollowedTransaction(transaction) == followed || leg.extras->plan == followed ||
         FollowedId(leg) == followed || FollowedId(leg).starts_with(followed + "~");
}

/// Also reads the whole order if one of its refunds covers a capture that the request does not reach. That capture may be on another page.
Task<absl::StatusOr<RelatedPage>> ReadWithOtherCaptures(ApiContext& context, const Call& call,
                                                        RelatedRequest request) {
  absl::StatusOr<RelatedPage> related =
      co_await context.node.Ask(&HistoryService::ReadRelated, request, call.deadline);
  if (!related.ok() || call.route != RouteId::kListTransactions) co_return related;
  std::set<std::string, std::less<>> known(request.transactions.begin(), request.transactions.end());
  const size_t asked = request.transactions.size();
  const auto follows_unknown = [&known](const Transfer& leg) {
    return !FollowedId(leg).empty() && !known.contains(TransactionPart(FollowedId(leg)));
  };
  for (const TransferRead& read : related->transactions) {
    known.insert(read.transaction.id);
    const std::string order(FollowedTransaction(read.transaction));
    if (std::ranges::any_of(read.transaction.transfers, follows_unknown) && known.insert(order).second)
      request.transactions.push_back(order);
  }
  if (request.transactions.size() == asked) co_return related;
  related = co_await context.node.Ask(&HistoryService::ReadRelated, request, call.deadline);
  co_return related;
}

/// One refund can follow several results of a list of transactions. It belongs to the page of the first one.
class PageAssignment {
 public:
  /// Legs that `ledger` cannot see do not count.
  void AddResult(const Transaction& result, std::string_view ledger, bool is_on_page) {
    for (const Transfer& leg : result.transfers) {
      if (IsVisibleIn(ledger, result.ledger, leg)) is_on_page_[leg.id] = is_on_page;
    }
  }

  /// Call it in commit order, for what is no result itself. False: it belongs to another page.
  bool AddFollower(const Transaction& follower) {
    std::optional<bool> first;
    for (const Transfer& leg : follower.transfers) {
      const auto followed = is_on_page_.find(FollowedId(leg));
      if (followed == is_on_page_.end()) continue;
      is_on_page_[leg.id] = followed->second;
      first = first.value_or(followed->second);
    }
    return first.value_or(true);
  }

 private:
  std::map<std::string, bool, std::less<>> is_on_page_;  // by leg: where the result is that it descends from
};

/// Appends what follows up the page's entries of the ledger `owner`.
/// What the query finds itself is left to its own place, together with what follows it.
Task<absl::Status> AppendRelated(ApiContext& context, const Call& call, std::string owner, FoundPage* page) {
  const bool whole = call.route == RouteId::kListTransactions;
  const bool lists_open_holds = !page->searched_to.has_value() && page->query.status == FollowUpStatus::kHeld;
  if (!whole && !lists_open_holds) AppendStandbyLegs(owner, &page->transfers);
  std::set<std::string, std::less<>> reached;
  const auto reach = [&](const ListedTransfer& listed) {
    const size_t end = whole ? listed.of->transaction.transfers.size() : listed.transfer + 1;
    for (size_t n = whole ? 0 : listed.transfer; n < end; ++n) {
      const Transfer& leg = listed.of->transaction.transfers[n];
      if (IsVisibleIn(call.ledger, owner, leg)) reached.insert(leg.id);
    }
  };
  std::set<std::string> ids;
  for (const ListedTransfer& listed : page->transfers) {
    if (listed.of->transaction.ledger != owner || listed.of->result.state != TransactionState::kCommitted)
      continue;
    ids.insert(listed.of->transaction.id);
    reach(listed);
  }
  if (ids.empty()) co_return absl::OkStatus();
  page->query.ledger = call.ledger;
  SearchRequest query = page->query;
  if (whole) query.filters.follows = query.filters.follows_legs_of = "";
  const RelatedRequest request{owner, {ids.begin(), ids.end()}, std::move(query)};
  absl::StatusOr<RelatedPage> related = co_await ReadWithOtherCaptures(context, call, request);
  if (!related.ok()) co_return related.status();
  PageAssignment pages;
  for (TransferRead& found : related->transactions) {
    const auto read = std::make_shared<TransferRead>(std::move(found));
    const std::vector<Transfer>& transfers = read->transaction.transfers;
    // What the query finds is listed at its own place.
    const auto matches = [&](const Transfer& one) {
      return related->matches.contains(one.id) && IsVisibleIn(call.ledger, owner, one) &&
             (!whole || PassesFollows(page->query.filters, read->transaction, one));
    };
    if (whole && std::ranges::any_of(transfers, matches)) {
      pages.AddResult(read->transaction, call.ledger, ids.contains(read->transaction.id));
      continue;
    }
    bool is_wanted = !whole || pages.AddFollower(read->transaction);
    for (size_t n = 0; n < transfers.size(); ++n) {
      const Transfer& one = transfers[n];
      const bool follows = reached.contains(FollowedId(one)) || reached.contains(one.extras->plan);
      if (!follows || matches(one) || reached.contains(one.id)) continue;
      if (IsVisibleIn(call.ledger, owner, one)) reached.insert(one.id);
      if (std::exchange(is_wanted, !whole)) page->transfers.emplace_back(read, n);
    }
  }
  co_return absl::OkStatus();
}

/// Reads the ledger's own transactions again, with their totals.
Task<absl::Status> ReadTotals(ApiContext& context, const Call& call, std::vector<ListedTransfer>* entries) {
  std::vector<TransferRead*> own;
  for (ListedTransfer& listed : *entries) {
    if (listed.of->transaction.ledger == call.ledger &&
        listed.of->result.state == TransactionState::kCommitted)
      own.push_back(listed.of.get());
  }
  for (size_t first = 0; first < own.size(); first += limits::kBegunPerTurn) {
    const auto ask = [&](size_t i, auto done) {
      context.service.ReadOrder({call.ledger, own[first + i]->transaction.id}, call.deadline,
                                std::move(done));
    };
    auto reads = co_await Gather<absl::StatusOr<TransferRead>>(
        context.queue, std::min(limits::kBegunPerTurn, own.size() - first), ask);
    if (!reads.ok()) co_return reads.status();
    for (size_t i = 0; i < reads->size(); ++i) {
      if (!(*reads)[i].ok()) co_return (*reads)[i].status();
      *own[first + i] = *std::move((*reads)[i]);
    }
  }
  co_return absl::OkStatus();
}

Task<absl::Status> ReadPageAnnotations(ApiContext& context, const Call& call, FoundPage* page) {
  std::vector<const TransferRead*> reads;
  for (const ListedTransfer& listed : page->transfers) reads.push_back(listed.of.get());
  absl::StatusOr<ShownAnnotations> shown = co_await ReadShownAnnotations(context, call, std::move(reads));
  if (!shown.ok()) co_return shown.status();
  page->annotations = *std::move(shown);
  co_return absl::OkStatus();
}

void AppendEntry(const Call& call, const ListedTransfer& listed, std::string* out) {
  const TransferRead& read = *listed.of;
  if (call.route != RouteId::kListTransactions)
    return AppendTransfer(out, read, listed.transfer, call.permit.scopes());
  AppendTransaction(out, read.transaction.id, read, call.permit.scopes());
  AddOrderFields(out, read);
}

HttpResponse RenderFound(const Call& call, const ListForm& form, FoundPage page) {
  for (TransferRead* read : TransactionsOf(page.transfers)) {
    NameAssets(read->result, &read->transaction);
    if (call.route == RouteId::kListTransactions) KeepVisible(call.ledger, read);
    ShowIn(call.ledger, &read->transaction);
  }
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.List("data", page.transfers, [&](const ListedTransfer& listed, std::string* out) {
      AppendEntry(call, listed, out);
      page.annotations.AddTo(out, *listed.of);
    });
    to.Flag("has_more", !page.next_cursor.empty()).TextOrNull("next_cursor", form.Wrap(page.next_cursor));
    if (page.searched_to.has_value()) AddTime(to, "searched_to", page.searched_to->value);
  }
  return response;
}

}  // namespace

Task<HttpResponse> GetTransfers(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  ListForm form = TakeListForm(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (std::optional<HttpResponse> refused =
          form.related ? RequireFeature(Feature::kCorrections, context, call) : std::nullopt)
    co_return *std::move(refused);
  if (std::optional<HttpResponse> refused =
          form.with_annotations ? RequireFeature(Feature::kAnnotations, context, call) : std::nullopt)
    co_return *std::move(refused);
  Task<FoundOrProblem> finding =
      IsSearch(call) ? SearchTransfers(context, call) : ListByFilters(context, call);
  FoundOrProblem found = co_await std::move(finding);
  if (HttpResponse* problem = std::get_if<HttpResponse>(&found)) co_return std::move(*problem);
  FoundPage& page = std::get<FoundPage>(found);
  const bool whole = call.route == RouteId::kListTransactions;
  if (whole) KeepTransactions(&form, &page.transfers);
  absl::Status read;
  std::set<std::string> owners;
  for (const ListedTransfer& listed : page.transfers) owners.insert(listed.of->transaction.ledger);
  for (const std::string& owner : owners) {
    if (form.related && read.ok()) read = co_await AppendRelated(context, call, owner, &page);
  }
  if (whole && read.ok()) read = co_await ReadTotals(context, call, &page.transfers);
  if (read.ok() && (form.with_annotations || !page.query.filters.annotations.empty()))
    read = co_await ReadPageAnnotations(context, call, &page);
  if (!read.ok()) co_return SearchProblem(read, call);
  size_t legs = 0;
  for (const ListedTransfer& listed : page.transfers) legs += listed.of->transaction.transfers.size();
  auto render = [call, form, page = std::move(page)]() mutable {
    return RenderFound(call, form, std::move(page));
  };
  HttpResponse response = co_await RenderLargePage(context, call, legs, std::move(render));
  co_return response;
}

}  // namespace paxledger
