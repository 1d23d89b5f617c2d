#pragma once

#include <cstddef>

/// Bounds on what an object store and the sources of its credentials may send.
namespace paxledger::object_store {

/// A downloaded object. A writer's objects have at most about 64 MiB.
inline constexpr size_t kObjectBytesMax = size_t{1} << 30;
/// Any other response of the store, such as a page of a listing.
inline constexpr size_t kStoreResponseBytesMax = size_t{16} << 20;
/// The config file, the credentials file, a token file, and what a source of credentials returns.
inline constexpr size_t kCredentialBytesMax = size_t{1} << 20;
/// How long a source of credentials may take.
inline constexpr int kCredentialSecondsMax = 60;
/// Profiles in a chain of `source_profile` settings.
inline constexpr int kProfileChainMax = 5;
/// The value of AWS_MAX_ATTEMPTS.
inline constexpr int kStoreAttemptsMax = 100;

}  // namespace paxledger::object_store
