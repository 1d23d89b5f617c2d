#include "cluster/settings.h"

#include <algorithm>
#include <functional>

#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"
#include "base/check.h"
#include "base/digest.h"
#include "cluster/settings.pb.h"

namespace paxledger {
namespace {

std::vector<SettingSpec> ReadSchema() {
  std::vector<SettingSpec> specs;
  const google::protobuf::Descriptor& schema = *cluster::SettingSchema::descriptor();
  for (int i = 0; i < schema.field_count(); ++i) {
    Check(schema.field(i)->number() == i + 1, "settings are numbered in their order");
    const cluster::SettingRule& rule = schema.field(i)->options().GetExtension(cluster::rule);
    specs.push_back({static_cast<Setting>(i + 1), rule.name(), rule.help(), rule.unit(), rule.least(),
                     rule.most(), rule.preset(), rule.of_requests()});
  }
  return specs;
}

}  // namespace

std::optional<int64_t> SettingSpec::Read(std::string_view text) const {
  const std::string word = absl::AsciiStrToLower(ToAbsl(text));
  if (unit == "switch" && (word == "on" || word == "true")) return 1;
  if (unit == "switch" && (word == "off" || word == "false")) return 0;
  int64_t number = 0;
  if (!absl::SimpleAtoi(word, &number) || number < least || number > most) return std::nullopt;
  return number;
}

std::span<const SettingSpec> SettingSpecs() {
  static const std::vector<SettingSpec> specs = ReadSchema();
  return specs;
}

const SettingSpec* FindSetting(std::string_view name) {
  const auto at = std::ranges::find(SettingSpecs(), name, &SettingSpec::name);
  return at == SettingSpecs().end() ? nullptr : &*at;
}

uint64_t LotOf(uint64_t release, std::string_view ledger, std::string_view account) {
  std::string key;
  ByteWriter out(&key);
  out.Varint(release);
  out.Bytes(ledger);
  out.Raw(account);
  return Checksum64(key);
}

Settings::Settings(const std::vector<SettingValue>& values, const SettingChange* release,
                   const NodeEntry& self)
    : values_(Select(values, self)) {
  if (release == nullptr || release->step == 0) return;
  std::vector<SettingValue> after = values;
  PutValue(release->key, release->value, after);
  released_ = Select(after, self);
  release_ = release->version;
  for (const ReleaseStep& step : std::span(release->steps).first(release->step)) {
    percent_ = std::max(percent_, step.percent);
    if (step.data_centre == self.data_centre || step.node == self.name) values_ = released_;
  }
}

std::vector<Settings::Value> Settings::Select(const std::vector<SettingValue>& values,
                                              const NodeEntry& self) {
  std::vector<Value> selected;
  for (const auto& [key, text] : values) {
    if (key.name == kProgramOfNode || (!key.node.empty() && key.node != self.name)) continue;
    if (!key.data_centre.empty() && key.data_centre != self.data_centre) continue;
    const SettingSpec* spec = FindSetting(key.name);
    const std::optional<int64_t> number = spec == nullptr ? std::nullopt : spec->Read(text);
    if (spec != nullptr && number.has_value()) {
      const int narrowness =
          (key.node.empty() ? 0 : 4) + (key.ledger.empty() ? 0 : 2) + (key.data_centre.empty() ? 0 : 1);
      selected.push_back({spec->id, key.ledger, narrowness, *number});
    } else if (std::ranges::find(ignored_, key.name) == ignored_.end()) {
      ignored_.push_back(key.name);
    }
  }
  std::ranges::sort(selected, std::greater(), &Value::narrowness);
  return selected;
}

int64_t Settings::Of(Setting setting, std::string_view ledger, std::string_view account) const {
  const bool drawn = percent_ > 0 && !account.empty() && LotOf(release_, ledger, account) % 100 < percent_;
  for (const Value& value : drawn ? released_ : values_) {
    if (value.id == setting && (value.ledger.empty() || value.ledger == ledger)) return value.number;
  }
  return SettingSpecs()[static_cast<size_t>(setting) - 1].preset;
}

}  // namespace paxledger
