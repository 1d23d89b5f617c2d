#pragma once

#include <string>
#include <string_view>

namespace paxledger {

/// `patch` merged into `target` (JSON Merge Patch, RFC 7396): members of `patch` replace those of `target`, a null removes one, and
/// objects are merged in turn. What is not touched stays as it was written, and in its place; a patch that changes nothing, whatever
/// its spelling, gives `target` back byte for byte.
/// Both are JSON texts within the bounds of json.h; an empty `target` is an object without members.
///     MergePatch(R"({"tier":"gold","vip":true})", R"({"tier":"silver","vip":null})") == R"({"tier":"silver"})"
std::string MergePatch(std::string_view target, std::string_view patch);

}  // namespace paxledger
