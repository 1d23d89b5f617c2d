#include "ops/ledgerctl/import/mappings.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <utility>

#include "base/text/fields.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/formats/encoding.h"
#include "files/profiles/profile.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/help_files.h"

namespace paxledger {
namespace {

std::string PathOf(const std::string& name) {
  return files::Holds(name, "/") ? name : files::Cat(MappingFolder(), "/", name);
}

absl::StatusOr<std::string> TextOfFile(const std::string& path) {
  const absl::StatusOr<files::Spool> bytes = files::Spool::OfFile(path);
  const absl::StatusOr<files::DecodedText> decoded = bytes.ok() ? files::Decode(*bytes, "") : bytes.status();
  if (!decoded.ok()) return decoded.status();
  if (!decoded->encoding.doubts.empty())
    return files::Question("the file's encoding is ambiguous: save it as UTF-8");
  return decoded->text.Read(0, files::kMappingBytesMax + 1);
}

absl::StatusOr<std::string> TextOf(const Arguments& arguments, const std::string& name) {
  if (std::error_code ignored; files::Holds(name, "/") || std::filesystem::exists(PathOf(name), ignored))
    return TextOfFile(PathOf(name));
  std::optional<std::string> shared;
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  const absl::Status asked =
      !client.ok() ? client.status()
                   : ForEachListed(**client, "/v1/mappings?limit=100", [&](const boost::json::object& kept) {
                       if (JsonText(JsonObject(kept, "record"), "name") == name)
                         shared = JsonText(JsonObject(kept, "record"), "text");
                       return !shared.has_value();
                     });
  if (shared.has_value()) return *shared;
  for (const auto& [ready, text] : files::BuiltInProfiles()) {
    if (ready != files::Folded(name)) continue;
    if (!asked.ok())
      Complain("the cluster's shared mappings cannot be read (%s); using the built-in mapping\n",
               asked.message());
    return std::string(text);
  }
  return asked.ok()
             ? files::Question(
                   "no mapping has this name: see `ledgerctl mapping list`. To use a file, write ./", name)
             : asked;
}

}  // namespace

std::string MappingFolder() {
  const char *configuration = std::getenv("XDG_CONFIG_HOME"), *home = std::getenv("HOME");
  if (configuration != nullptr && *configuration != '\0')
    return files::Cat(configuration, "/paxledger/mappings");
  return files::Cat(home == nullptr ? "." : home, "/.config/paxledger/mappings");
}

std::vector<Flag> WithReadingFlags(files::Purpose purpose, const std::vector<Flag>& own) {
  std::vector<Flag> flags = own;
  flags.push_back({"mapping", "NAME", "",
                   "use saved values for the flags below, unless you give them; a name with a / is a file",
                   Flag::Content::kTextOrPath});
  flags.push_back({"save-mapping", "NAME", "", "save the flags below, and what was detected, under this name",
                   Flag::Content::kTextOrPath});
  for (const files::Option& option : files::OptionsFor(purpose))
    flags.push_back({option.name, option.name == "format" ? "NAME" : option.value, "",
                     ReadingFlagHelp(option.name).empty() ? option.help : ReadingFlagHelp(option.name)});
  return WithConnectionFlags(std::move(flags));
}

absl::StatusOr<files::Mapping> FindMapping(const Arguments& arguments, const std::string& name) {
  const absl::StatusOr<std::string> text = TextOf(arguments, name);
  absl::StatusOr<files::Mapping> mapping = text.ok() ? files::Mapping::Parse(*text) : text.status();
  if (const absl::Status sections =
          mapping.ok() ? files::Profile::Parse(*mapping).status() : absl::OkStatus();
      !sections.ok())
    mapping = sections;
  if (!mapping.ok())
    return absl::Status(mapping.status().code(),
                        files::Cat("mapping ", name, ": ", mapping.status().message()));
  return mapping;
}

absl::StatusOr<files::Mapping> ReadMapping(const Arguments& arguments, files::Purpose purpose) {
  absl::StatusOr<files::Mapping> mapping =
      arguments.Given("mapping") ? FindMapping(arguments, arguments.Get("mapping")) : files::Mapping();
  for (const files::Option& option : files::OptionsFor(purpose)) {
    if (!mapping.ok() || !arguments.Given(option.name)) continue;
    if (absl::Status set =
            mapping->Set(option.name, option.value.empty() ? "yes" : arguments.Get(option.name));
        !set.ok())
      return set;
  }
  return mapping;
}

absl::Status SaveMapping(const Arguments& arguments, const std::string& text) {
  if (!arguments.Given("save-mapping")) return absl::OkStatus();
  const std::string& name = arguments.Get("save-mapping");
  if (!files::Holds(name, "/")) {
    if (!IsId(name))
      return files::Question(
          "--save-mapping: a name must have 1 to 64 characters from A-Z a-z 0-9 . _ : @ -");
    std::error_code ignored;  // writing says it
    std::filesystem::create_directories(MappingFolder(), ignored);
  }
  absl::StatusOr<files::Mapping> mapping = files::Mapping::Parse(text);
  if (!mapping.ok() || !mapping->Has("closing-balance")) return WriteSpool(PathOf(name), files::Spool(text));
  mapping->Forget("closing-balance");  // it is of one file
  return WriteSpool(PathOf(name), files::Spool(mapping->Text()));
}

absl::Status WriteSpool(const std::string& path, const files::Spool& bytes) {
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  for (files::SpoolReader reader(bytes); !reader.Peek().empty();) file << reader.Take(SIZE_MAX);
  return file.flush() ? bytes.status()
                      : files::Unreadable("cannot write '", path, "': ", std::strerror(errno));
}

ExitCode ReportReading(std::string_view name, const absl::Status& status) {
  return absl::IsInvalidArgument(status) ? ReportUsage(name, status) : ReportFailure(name, status);
}

}  // namespace paxledger
