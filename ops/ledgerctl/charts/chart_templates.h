#pragma once

#include <span>
#include <string_view>

namespace paxledger {

/// A chart of accounts to start from, as YAML. `$ASSET` stands for the asset.
struct ChartTemplate {
  std::string_view name;
  std::string_view classes;
};

/// The first one is the default.
std::span<const ChartTemplate> ChartTemplates();

}  // namespace paxledger
