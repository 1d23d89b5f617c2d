#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/v1/requests/parse.h"

/// The items of a batch that was parsed.
namespace paxledger {

/// The position in the request of each of the `count` items that are not `invalid`.
inline std::vector<size_t> PlacesOf(size_t count, const std::vector<InvalidItem>& invalid) {
  std::vector<size_t> places;
  auto bad = invalid.begin();
  for (size_t place = 0; places.size() < count; ++place) {
    if (bad != invalid.end() && bad->index == place) {
      ++bad;
    } else {
      places.push_back(place);
    }
  }
  return places;
}

/// Makes each item invalid that has an error, which then points to it. `array` is the name of the request's array.
template <class Item>
void RejectItems(std::string_view array, std::vector<std::optional<FieldError>> errors,
                 ParsedBatch<Item>* batch) {
  const std::vector<size_t> places = PlacesOf(batch->items.size(), batch->invalid);
  std::vector<Item> items = std::exchange(batch->items, {});
  for (size_t i = 0; i < items.size(); ++i) {
    std::optional<FieldError>& error = errors[i];
    if (!error.has_value()) {
      batch->items.push_back(std::move(items[i]));
      continue;
    }
    error->name = "/" + std::string(array) + "/" + std::to_string(places[i]);
    batch->invalid.push_back(
        {places[i], items[i].id.empty() ? std::nullopt : std::optional(items[i].id), {*std::move(error)}});
  }
  std::ranges::sort(batch->invalid, {}, &InvalidItem::index);
}

}  // namespace paxledger
