#pragma once

#include <string>

#include "absl/status/status.h"
#include "services/privacy/key_store.h"

namespace paxledger {

/// Encrypts a key store again under a new key file, if the operator has created the file `PREFIX.rotate`.
/// Also completes a rotation that was interrupted. Call it before the store is opened.
///
/// A complete copy is first built in `FOLDER/rotation`, with the key file `KEY_FILE.rotated`. Renaming the
/// request to `PREFIX.rotating` commits it; then the copy replaces the store file by file. A failure before
/// the commit is logged, and leaves the old store and the request as they were.
/// Errors: a committed rotation could not be completed, so the store must not be opened
[[nodiscard]] absl::Status RotateMasterKeyIfRequested(const KeyStorePaths& store, const std::string& prefix);

}  // namespace paxledger
