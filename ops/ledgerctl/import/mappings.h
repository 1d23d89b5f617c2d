#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "files/cells/mapping.h"
#include "files/formats/spool.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

/// The reader's options, --mapping and --save-mapping, then `own` and the flags of the connection.
std::vector<Flag> WithReadingFlags(files::Purpose purpose, const std::vector<Flag>& own);

/// What the command line says, over what its --mapping does.
/// Errors: kInvalidArgument; those of the cluster
[[nodiscard]] absl::StatusOr<files::Mapping> ReadMapping(const Arguments& arguments, files::Purpose purpose);
/// A file where the name has a slash; else of the user's folder, the cluster, or the ready ones.
[[nodiscard]] absl::StatusOr<files::Mapping> FindMapping(const Arguments& arguments, const std::string& name);
/// Where --save-mapping is given.
[[nodiscard]] absl::Status SaveMapping(const Arguments& arguments, const std::string& text);
std::string MappingFolder();

/// Errors: kFailedPrecondition
[[nodiscard]] absl::Status WriteSpool(const std::string& path, const files::Spool& bytes);
/// Says it. A question that an option answers is wrong usage.
ExitCode ReportReading(std::string_view name, const absl::Status& status);

}  // namespace paxledger
