#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/http/routing/route_id.gen.h"
#include "api/http/wire/message.h"
#include "base/async/task.h"
#include "base/priority.h"
#include "services/auth/auth.h"

namespace paxledger {

struct ApiContext;
struct Call;
using Handler = Task<HttpResponse> (*)(ApiContext& context, Call call);

/// What sets a route apart; see RouteSpec::Is.
enum RouteTrait : uint8_t {
  kPosts = 1,        // it becomes entries of journals: refused while too many are under way
  kBatch = 2,        // of many independent items, each with an answer of its own
  kMayLackBody = 4,  // the path says it all: a body may add to it
  kTakesFile = 8,    // its body is a file of any type
  kMayNeedApproval = 16,
};

/// One call: who may make it, what it knows, and what does it. It is generated from api/openapi.yaml.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the fields are in the order of the route table
struct RouteSpec {
  RouteId id;
  std::string_view method;
  std::string_view pattern;  // segments in braces are parameters
  Scope scope;
  Handler handler;
  /// Its query parameters, separated by spaces: `name`, `name=default`, or `name.*` for an object.
  std::string_view query = {};
  int traits = 0;
  /// A second path, with the standard name. `pattern` remains the route's identity: approvals, cursors and the access journal store it.
  std::string_view alias = {};
  WorkClass priority = WorkClass::kBulk;
  uint32_t level = 1;  // the format level that the cluster needs for it

  bool Is(RouteTrait trait) const { return (traits & trait) != 0; }
  bool Knows(std::string_view parameter) const;
};

/// Where a request leads.
struct RouteMatch {
  const RouteSpec* route = nullptr;  // nullptr: no such path, or not with this method
  std::string ledger;                // the path's parameters, decoded
  std::string id;
  std::string allow;  // methods of the path, where only the method is wrong; empty: no such path
};

/// `path`: without the query. HEAD is answered as GET.
RouteMatch MatchRoute(std::span<const RouteSpec> routes, std::string_view method, std::string_view path);

/// Decodes %XX. False: a bad escape.
bool PercentDecode(std::string_view text, std::string* out);

struct QueryParameter {
  std::string name;
  std::string value;          // decoded; may be any bytes
  bool had_brackets = false;  // it was sent as `object[field]`
};

/// Splits "a=1&b=2". A '+' is a space, as in forms, but for text that also has %20: who writes that means '+' by it. False: a bad escape.
bool ParseQuery(std::string_view query, std::vector<QueryParameter>* out);

/// Renames each `object[field]` of the route to `object.field`, so that handlers and cursors see only one form.
void UseDottedNames(const RouteSpec& route, std::vector<QueryParameter>* query);

/// Removes each parameter that has its documented default, so that no handler can tell it from an omitted one.
void DropDefaults(const RouteSpec& route, std::vector<QueryParameter>* query);

}  // namespace paxledger
