#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"
#include "cluster/directory_command.h"
#include "cluster/rollout/release_plan.h"

namespace paxledger {

/// What a body wishes of the directory; of no use where `errors` is not empty. `request` and `if_version` may be missing.
struct ParsedWish {
  DirectoryCommand command;
  std::vector<FieldError> errors;
};

/// `{"data_centre":…,"peer_address":…}` adds the node `name`, `{"state":…}` sets its state, addresses alone set those.
ParsedWish ParseNodeWish(JsonValue value, std::string_view name);
/// `{"peer_address":…}`, all of it optional.
ParsedWish ParseReplacement(JsonValue value, std::string_view name);
/// `{}`: what the body of a call holds that says everything by its path.
std::vector<FieldError> ParseNothing(JsonValue value);
/// `{"level":N}`, and `"without":[NAME,…]` for nodes that are away.
ParsedWish ParseLevelWish(JsonValue value);
/// `{"pin":NAME}`, `{"unpin":NAME}` or `{"unpin":""}`.
ParsedWish ParseShardWish(JsonValue value, ShardId shard);
/// `{"moves":[{"shard":N,"to":NAME},…]}`.
ParsedWish ParseRebalance(JsonValue value);

/// Fills `setting` but for name and author. The command is left without its change, which must be planned.
ParsedWish ParseSettingWish(JsonValue value, SettingWish* setting);
/// `{"why":…}`, optional.
ParsedWish ParseUndo(JsonValue value, UndoChange undo);
/// `{"passed":…,"summary":…}`.
ParsedWish ParseDrill(JsonValue value, Authorship by);
/// `{"age_seconds":…,"trouble":…}`, the second optional.
std::vector<FieldError> ParseBackupReport(JsonValue value, int64_t* age_s, std::string* trouble,
                                          bool* history_changed = nullptr);

}  // namespace paxledger
