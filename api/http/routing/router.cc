#include "api/http/routing/router.h"

#include <algorithm>
#include <optional>

#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/text/dot_segments.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

/// A segment may be escaped where it need not be.
bool IsSegment(std::string_view given, std::string_view wanted) {
  if (given.find('%') == std::string_view::npos) return given == wanted;
  std::string decoded;
  return PercentDecode(given, &decoded) && decoded == wanted;
}

/// Takes the segment up to the next '/' off a path that begins with one.
std::string_view TakeSegment(std::string_view* path) {
  path->remove_prefix(1);
  const std::string_view segment = path->substr(0, path->find('/'));
  path->remove_prefix(segment.size());
  return segment;
}

struct PathParameters {
  std::string_view ledger;
  std::string_view id;
};

bool MatchPattern(std::string_view pattern, std::string_view path, PathParameters* parameters) {
  while (!pattern.empty() && !path.empty()) {
    const std::string_view wanted = TakeSegment(&pattern);
    const std::string_view given = TakeSegment(&path);
    if (wanted == "{ledger}") {
      parameters->ledger = given;
    } else if (wanted == "{id}") {
      parameters->id = given;
    } else if (!IsSegment(given, wanted)) {
      return false;
    }
    if (given.empty() && !wanted.empty()) return false;
  }
  return pattern.empty() && path.empty();
}

}  // namespace

bool RouteSpec::Knows(std::string_view parameter) const {
  for (absl::string_view known : absl::StrSplit(ToAbsl(query), ' ', absl::SkipEmpty())) {
    if (!ToStd(known).ends_with(".*")) {
      if (known.substr(0, known.find('=')) == ToAbsl(parameter)) return true;
      continue;
    }
    known.remove_suffix(1);
    if (parameter.size() > known.size() && parameter.starts_with(ToStd(known))) return true;
  }
  return false;
}

RouteMatch MatchRoute(std::span<const RouteSpec> routes, std::string_view method, std::string_view path) {
  RouteMatch match;
  if (path.empty() || path.front() != '/') return match;
  const std::string_view wanted = method == "HEAD" ? std::string_view("GET") : method;
  for (const RouteSpec& route : routes) {
    PathParameters parameters;
    if (!MatchPattern(route.pattern, path, &parameters) && !MatchPattern(route.alias, path, &parameters))
      continue;
    if (route.method != wanted) {
      if (match.allow.find(route.method) != std::string::npos) continue;
      match.allow.append(match.allow.empty() ? "" : ", ").append(route.method);
      if (route.method == "GET") match.allow.append(", HEAD");
      continue;
    }
    if (!PercentDecode(parameters.ledger, &match.ledger) || !PercentDecode(parameters.id, &match.id))
      return {};
    UnescapeDotSegment(&match.ledger);
    UnescapeDotSegment(&match.id);
    match.route = &route;
    match.allow.clear();
    return match;
  }
  return match;
}

bool PercentDecode(std::string_view text, std::string* out) {
  out->clear();
  out->reserve(text.size());
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      out->push_back(text[i]);
      continue;
    }
    std::string hex(text.substr(i + 1, 2));
    for (char& c : hex) c = c >= 'A' && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c;
    std::optional<uint64_t> value = ParseHex(hex);
    if (hex.size() != 2 || !value.has_value()) return false;
    out->push_back(static_cast<char>(*value));
    i += 2;
  }
  return true;
}

namespace {

/// A '+' is a space, as forms write it. Whoever wrote a space as %20 meant no other by it.
bool DecodeQueryText(std::string_view text, std::string* out) {
  if (text.find('+') == std::string_view::npos || text.find("%20") != std::string_view::npos)
    return PercentDecode(text, out);
  std::string spaced(text);
  std::replace(spaced.begin(), spaced.end(), '+', ' ');
  return PercentDecode(spaced, out);
}

}  // namespace

bool ParseQuery(std::string_view query, std::vector<QueryParameter>* out) {
  while (!query.empty()) {
    const std::string_view part = query.substr(0, query.find('&'));
    query.remove_prefix(part.size() < query.size() ? part.size() + 1 : part.size());
    if (part.empty()) continue;
    const size_t equals = part.find('=');
    QueryParameter parameter;
    if (!DecodeQueryText(part.substr(0, equals), &parameter.name)) return false;
    if (equals != std::string_view::npos && !DecodeQueryText(part.substr(equals + 1), &parameter.value))
      return false;
    out->push_back(std::move(parameter));
  }
  return true;
}

void UseDottedNames(const RouteSpec& route, std::vector<QueryParameter>* query) {
  for (QueryParameter& parameter : *query) {
    const size_t open = parameter.name.find_first_of(".[");
    if (open == std::string::npos || parameter.name[open] != '[' || !parameter.name.ends_with(']')) continue;
    std::string dotted = parameter.name.substr(0, parameter.name.size() - 1);
    dotted[open] = '.';
    if (!route.Knows(dotted)) continue;
    parameter.name = std::move(dotted);
    parameter.had_brackets = true;
  }
}

void DropDefaults(const RouteSpec& route, std::vector<QueryParameter>* query) {
  for (const absl::string_view known : absl::StrSplit(ToAbsl(route.query), ' ')) {
    const size_t equals = known.find('=');
    if (equals == absl::string_view::npos) continue;
    std::erase_if(*query, [&](const QueryParameter& given) {
      return given.name == ToStd(known.substr(0, equals)) && given.value == ToStd(known.substr(equals + 1));
    });
  }
}

}  // namespace paxledger
