#include "warehouse/usage/counting.h"

#include "base/bytes.h"

namespace paxledger::warehouse {

Usage& Usage::operator+=(const Usage& other) {
  transactions += other.transactions;
  legs += other.legs;
  declines += other.declines;
  new_accounts += other.new_accounts;
  journal_bytes += other.journal_bytes;
  return *this;
}

Date UtcDay(LogTime at) { return Calendar().DateOf(at); }

IdStep CountId(const IdState& before, const IdEvent& event) {
  using enum IdEvent::Kind;
  using enum IdState::Phase;
  const bool is_finish = event.kind == kCommitted || event.kind == kDeclined || event.kind == kAbandoned;
  const bool is_rival = before.phase != kUnused && before.digest != event.digest;
  const bool is_news = is_finish ? event.attempt == before.attempt : event.attempt > before.attempt;
  if (before.phase == kFinal || is_rival || !is_news) return {before};

  const Date day = UtcDay(event.at);
  IdStep step{is_finish ? before : IdState{kIdle, event.digest, event.attempt, day, event.legs, event.bytes}};
  IdState& state = step.state;
  if (before.phase == kCountedAsDecline)
    step.undone = {before.day, {.declines = -1, .journal_bytes = -int64_t{before.bytes}}};
  switch (event.kind) {
    case kExecuted:
    case kCommitted:
      step.added = {day, {.transactions = 1, .legs = state.legs, .journal_bytes = state.bytes}};
      state = {kFinal};
      break;
    case kNotExecuted:
    case kDeclined:
      step.added = {day, {.declines = 1, .journal_bytes = state.bytes}};
      state.phase = kCountedAsDecline;
      if (is_finish) state = {kFinal};
      break;
    case kPrepared:
      state.phase = kInDoubt;
      break;
    case kResolved:
    case kAbandoned:
      state.phase = kIdle;
      break;
  }
  return step;
}

std::string EncodeIdState(const IdState& state) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(static_cast<uint8_t>(state.phase));
  if (state.phase == IdState::Phase::kFinal) return bytes;
  out.U64(state.digest);
  out.U32(state.attempt);
  WriteDate(out, state.day);
  out.U32(state.legs);
  out.U32(state.bytes);
  return bytes;
}

std::optional<IdState> DecodeIdState(std::string_view bytes) {
  if (bytes.empty()) return IdState{};
  ByteReader in(bytes);
  IdState state{static_cast<IdState::Phase>(in.U8())};
  if (state.phase != IdState::Phase::kFinal)
    state = {state.phase, in.U64(), in.U32(), ReadDate(in), in.U32(), in.U32()};
  if (!in.AtEnd() || state.phase > IdState::Phase::kFinal) return std::nullopt;
  return state;
}

}  // namespace paxledger::warehouse
