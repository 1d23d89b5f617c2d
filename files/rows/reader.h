#pragma once

#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "files/rows/balances.h"

namespace paxledger::files {

/// Finds from the whole file how it is read, as far as `mapping` does not say it. Never guesses. The option `asset` says what the amounts must be of.
/// Errors: kInvalidArgument     an option decides; the message names the place and the option
///         kFailedPrecondition  the file cannot be read; the message names the place and the cause
[[nodiscard]] absl::StatusOr<File> Inspect(std::string name, const Spool& bytes, Mapping mapping,
                                           Purpose purpose);

/// Replaces the sections of a profile by the options that they give this file. Any other mapping is returned as it is.
/// Errors: as for Inspect
[[nodiscard]] absl::StatusOr<Mapping> ResolveProfile(const Spool& bytes, Mapping mapping, Purpose purpose);

/// The names of the columns; empty if the file has no header.
/// Errors: as for Inspect
[[nodiscard]] absl::StatusOr<Cells> ReadHeader(const Spool& bytes, Mapping mapping, Purpose purpose);

/// Gives every row that is not blank to `each`, until that says false. Decides nothing; constant memory. Ask the spool's `status` afterwards.
Balances Read(const File& file, absl::FunctionRef<bool(const Row&)> each);

/// What `Inspect` found, in lines for people.
std::vector<std::string> Describe(const File& file);

}  // namespace paxledger::files
