#include "txn/shard/id_store/run_filter.h"

#include <cstring>

#include "base/check.h"

namespace paxledger {
namespace {

constexpr uint64_t kBitsPerPointer = 20;
constexpr uint32_t kHalvingsMax = 24;  // by then, any filter is one line

void AddBits(const RunFilter::Line& bits, RunFilter::Line* line) {
  for (size_t i = 0; i < bits.words.size(); ++i) line->words[i] |= bits.words[i];
}

}  // namespace

RunFilter::Probe::Probe(uint64_t fingerprint) {
  constexpr uint64_t kMultiplier = 0x9e3779b97f4a7c15U;
  const uint64_t first = fingerprint * kMultiplier;
  position = first >> 32;
  const uint64_t second = (first ^ position) * kMultiplier;
  for (size_t i = 0; i < bits.words.size(); ++i) bits.words[i] = uint64_t{1} << (second >> (58 - 6 * i) & 63);
}

size_t RunFilter::StoredBytes(uint64_t pointers) {
  return (pointers * kBitsPerPointer / (8 * sizeof(Line)) + 1) * sizeof(Line);
}

std::string RunFilter::Build(std::span<const IdPointer> pointers) {
  std::vector<Line> lines(StoredBytes(pointers.size()) / sizeof(Line));
  for (const IdPointer& pointer : pointers) {
    const Probe probe(pointer.fingerprint);
    AddBits(probe.bits, &lines[probe.position * lines.size() >> 32]);
  }
  return {reinterpret_cast<const char*>(lines.data()), lines.size() * sizeof(Line)};
}

RunFilter::RunFilter(std::string_view stored, StateMemory* memory)
    : lines_(stored.size() / sizeof(Line)), stored_lines_(lines_.size()), memory_(memory) {
  Check(!stored.empty() && stored.size() % sizeof(Line) == 0, "a stored filter has whole lines");
  std::memcpy(lines_.data(), stored.data(), stored.size());
  if (memory_ == nullptr) return;
  Register();
  // Each checkpoint adds a filter, so borrowed memory is returned soon after the accounts need it.
  while (memory_->run_filter_bytes > memory_->filters.capacity() + memory_->accounts.unused() &&
         memory_->run_filters.begin()->first < kHalvingsMax)
    memory_->run_filters.begin()->second->Halve();
}

RunFilter::~RunFilter() {
  if (memory_ != nullptr) Unregister();
}

void RunFilter::Halve() {
  Unregister();
  std::vector<Line> halved((lines_.size() + 1) / 2);
  for (size_t i = 0; i < lines_.size(); ++i) AddBits(lines_[i], &halved[i / 2]);
  lines_.swap(halved);
  ++halvings_;
  Register();
}

void RunFilter::Register() {
  registered_ = memory_->run_filters.emplace(halvings_, this);
  memory_->run_filter_bytes += lines_.size() * sizeof(Line);
  memory_->filters.Take(lines_.size() * sizeof(Line));
}

void RunFilter::Unregister() {
  memory_->run_filters.erase(registered_);
  memory_->run_filter_bytes -= lines_.size() * sizeof(Line);
  memory_->filters.GiveBack(lines_.size() * sizeof(Line));
}

}  // namespace paxledger
