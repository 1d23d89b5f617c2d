// What a client is told of the API servers: whatever it is, its seed keeps its place and can still be asked.
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/check.h"
#include "clients/cpp/src/door_list.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::optional<DoorNews> news = ParseDoorNews({reinterpret_cast<const char*>(data), size});
  if (!news.has_value()) return 0;
  DoorList list({"a"}, "");
  Check(list.Learn(*news).size() + 1 == list.size(), "each new door is named");
  Check(list.url(0) == "a" && list.RankOf(0) != DoorList::Rank::kGone, "a seed is never given up");
  return 0;
}
