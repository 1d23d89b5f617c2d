#pragma once

#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"

/// How a request's result is delivered.
namespace paxledger {

/// Takes an answer, once.
template <class T>
using Done = absl::AnyInvocable<void(T)>;
template <class T>
using DoneOr = Done<absl::StatusOr<T>>;

}  // namespace paxledger
