#include "clients/cpp/src/door_list.h"

#include <algorithm>
#include <utility>

#include "base/json/json_document.h"
#include "base/limits.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

constexpr int64_t kSamplesApartUs = 200'000;
constexpr int64_t kFirstChoiceUs = 2'000'000;
constexpr int64_t kAsNearUs = 1'000;

std::optional<JsonValue> Member(JsonValue object, std::string_view name) {
  if (!object.is_object()) return std::nullopt;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const bool wanted = (*at).text() == name;
    ++at;
    if (wanted) return *at;
  }
  return std::nullopt;
}

std::string Text(JsonValue object, std::string_view name) {
  const std::optional<JsonValue> value = Member(object, name);
  return value.has_value() ? std::string(value->text()) : "";
}

}  // namespace

std::optional<DoorNews> ParseDoorNews(std::string_view json) {
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  const std::optional<uint64_t> version = ParseUint64(Text(document.root(), "version"));
  const std::optional<JsonValue> doors = Member(document.root(), "data");
  DoorNews news{Text(document.root(), "books"), version.value_or(0), {}};
  // The id goes into a header.
  if (!IsId(news.books) || !version.has_value() || !doors.has_value()) return std::nullopt;
  for (JsonValue door : *doors) {
    if (news.doors.size() == limits::kDoorsMax) return std::nullopt;
    news.doors.push_back({ParseUint64(Text(door, "number")).value_or(0), Text(door, "data_centre"),
                          Text(door, "url"), Text(door, "state") == "active"});
  }
  return news;
}

DoorList::DoorList(const std::vector<std::string>& seeds, std::string data_centre)
    : data_centre_(std::move(data_centre)) {
  for (const std::string& url : seeds) doors_.push_back({.url = url, .seed = true});
}

std::vector<size_t> DoorList::Learn(const DoorNews& news) {
  if (!IsBehind(news.version) || (!books_.empty() && news.books != books_)) return {};
  books_ = news.books;
  version_ = news.version;
  whole_ = std::ranges::none_of(news.doors,
                                [](const DoorNews::Door& door) { return door.active && door.url.empty(); });
  for (const DoorNews::Door& door : news.doors) {
    const bool known = door.url.empty() || std::ranges::find(doors_, door.url, &Known::url) != doors_.end();
    if (!known && doors_.size() < limits::kDoorsMax) doors_.push_back({.url = door.url});
  }
  std::vector<size_t> fresh;
  for (size_t i = 0; i < doors_.size(); ++i) {
    Known& known = doors_[i];
    const std::optional<DoorNews::Door> before = std::exchange(known.listed, std::nullopt);
    for (const DoorNews::Door& door : news.doors) {
      if (door.url == known.url && (door.active || !known.listed.has_value())) known.listed = door;
    }
    if (known.listed.has_value() &&
        (before.has_value() ? before->number != known.listed->number : !known.seed))
      fresh.push_back(i);
  }
  return fresh;
}

DoorList::Rank DoorList::RankOf(size_t i) const {
  const Known& door = doors_[i];
  if (!door.listed.has_value()) {
    if (!door.seed) return Rank::kGone;
    return whole_ ? Rank::kLastResort : Rank::kNear;
  }
  if (!door.listed->active) return Rank::kLastResort;
  const bool near = data_centre_.empty() ? door.near : door.listed->data_centre == data_centre_;
  return near ? Rank::kNear : Rank::kFar;
}

bool DoorList::TakeSample(size_t i, int64_t now_us) {
  Known& door = doors_[i];
  if (!data_centre_.empty() || !door.listed.has_value() || !door.listed->active) return false;
  // Just before the choice, so that it is made on fresh times.
  if (!choose_at_us_.has_value()) choose_at_us_ = now_us + kFirstChoiceUs;
  if (door.samples >= kSamples || now_us < std::max(door.sample_at_us, *choose_at_us_ - kFirstChoiceUs))
    return false;
  ++door.samples;
  door.sample_at_us = now_us + kSamplesApartUs;
  return true;
}

void DoorList::NoteTime(size_t i, int64_t took_us) {
  doors_[i].best_us = std::min(doors_[i].best_us, took_us);
}

void DoorList::Choose(int64_t now_us) {
  if (!choose_at_us_.has_value() || now_us < *choose_at_us_) return;
  choose_at_us_ = now_us + kChoiceUs;
  const int64_t best_us = std::ranges::min_element(doors_, {}, &Known::best_us)->best_us;
  for (Known& door : doors_) {
    // One that was away is as near as it was.
    if (door.best_us != INT64_MAX) door.near = door.best_us - best_us <= std::max(kAsNearUs, best_us / 2);
    door.best_us = INT64_MAX;
    door.samples = 0;
  }
}

}  // namespace paxledger
