#include "ops/ledgerctl/charts/chart_file.h"

#include <yaml.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "base/bytes.h"
#include "base/json/json_document.h"
#include "base/text/fields.h"
#include "files/formats/encoding.h"

namespace paxledger {
namespace {

constexpr size_t kChartDepthMax = 8;

absl::Status WrongAtLine(size_t line, std::string_view reason) {
  return absl::InvalidArgumentError(absl::StrCat("line ", line, ": ", ToAbsl(reason)));
}

/// The field decides the type, so that `match: 1200` and `name: No` stay text.
boost::json::value ValueOfField(std::string_view field, std::string_view text) {
  const std::string lower = absl::AsciiStrToLower(ToAbsl(text));
  if (field == "type" || field == "limit" || field == "normal_side") return boost::json::string(lower);
  if (field == "asset") return boost::json::string(absl::AsciiStrToUpper(lower));
  const bool is_switch = field == "strict" || field == "pays_refunds";
  if (is_switch && (lower == "true" || lower == "yes" || lower == "on")) return true;
  if (is_switch && (lower == "false" || lower == "no" || lower == "off")) return false;
  if (const std::optional<uint64_t> hours = ParseUint64(text);
      hours.has_value() && field == "clears_within_hours")
    return *hours;
  return boost::json::string(text.data(), text.size());
}

/// Takes the parts of a document in order.
class ChartBuilder {
 public:
  /// `text`: nullopt is null. Where a field's name is due, it is that name.
  absl::Status Scalar(size_t line, std::optional<std::string_view> text) {
    if (ExpectsName()) return Name(line, text.value_or(""));
    const std::string_view field =
        open_.empty() ? std::string_view() : open_.back().field.value_or(std::string_view());
    return Add(line, text.has_value() ? ValueOfField(field, *text) : boost::json::value());
  }

  /// `empty`: an object or an array.
  absl::Status Open(size_t line, boost::json::value empty) {
    if (ExpectsName()) return WrongAtLine(line, "the name of a field was expected");
    if (open_.size() == kChartDepthMax) return WrongAtLine(line, "this is nested more deeply than a chart");
    return Add(line, std::move(empty));
  }

  void Close() { open_.pop_back(); }

  absl::StatusOr<ChartFile> Finish() && {
    if (!root_.is_object())
      return absl::InvalidArgumentError(
          "the file contains no chart. `ledgerctl chart init` prints an example");
    return ChartFile{boost::json::serialize(root_), std::move(lines_)};
  }

 private:
  struct Container {
    boost::json::value* value;  // stays put, because only the innermost container grows
    std::string pointer;
    std::optional<std::string_view> field{};  // whose value is due
  };

  bool ExpectsName() const {
    return !open_.empty() && open_.back().value->is_object() && !open_.back().field.has_value();
  }

  absl::Status Name(size_t line, std::string_view text) {
    if (text.size() > kNameBytesMax) return WrongAtLine(line, "no field has such a long name");
    name_ = absl::StrReplaceAll(absl::AsciiStrToLower(ToAbsl(text)), {{"-", "_"}, {" ", "_"}});
    const auto [at, is_new] = lines_.emplace(PointerOfField(), line);
    if (!is_new)
      return WrongAtLine(line, absl::StrCat(name_, " was already given in line ", at->second,
                                            ". Is a dash missing before a class?"));
    open_.back().field = name_;
    return absl::OkStatus();
  }

  std::string PointerOfField() const {
    return open_.back().pointer + "/" + absl::StrReplaceAll(name_, {{"~", "~0"}, {"/", "~1"}});
  }

  absl::Status Add(size_t line, boost::json::value value) {
    if (++values_ > kValuesMax) return WrongAtLine(line, "the file has more values than a chart can have");
    Container added{&root_, ""};
    if (open_.empty()) {
      if (!root_.is_null())
        return value.is_null() ? absl::OkStatus() : WrongAtLine(line, "the file has more than one document");
    } else if (boost::json::array* list = open_.back().value->if_array()) {
      added.pointer = absl::StrCat(open_.back().pointer, "/", list->size());
      added.value = &list->emplace_back(nullptr);
    } else {
      added = {&open_.back().value->get_object()[name_], PointerOfField()};
      open_.back().field.reset();
    }
    *added.value = std::move(value);
    lines_.emplace(added.pointer, line);
    if (added.value->is_structured()) open_.push_back(std::move(added));
    return absl::OkStatus();
  }

  static constexpr size_t kNameBytesMax = 200;
  static constexpr size_t kValuesMax = 100'000;
  boost::json::value root_;
  std::vector<Container> open_;
  std::string name_;
  std::map<std::string, size_t> lines_;
  size_t values_ = 0;
};

/// libyaml reads JSON too, except for escaped surrogate pairs.
class JsonChartReader {
 public:
  JsonChartReader(std::string_view text, ChartBuilder* builder) : counted_(text.data()), builder_(builder) {}

  absl::Status Read(JsonValue value) {
    const char* begin = value.raw().data();
    line_ += static_cast<size_t>(std::count(std::exchange(counted_, begin), begin, '\n'));
    if (!value.is_object() && !value.is_array())
      return builder_->Scalar(line_,
                              value.kind() == JsonKind::kNull ? std::nullopt : std::optional(value.text()));
    absl::Status status = builder_->Open(
        line_, value.is_object() ? boost::json::value(boost::json::object()) : boost::json::array());
    for (auto at = value.begin(); status.ok() && at != value.end(); ++at) status = Read(*at);
    if (status.ok()) builder_->Close();
    return status;
  }

 private:
  const char* counted_;
  size_t line_ = 1;
  ChartBuilder* builder_;
};

constexpr char kAliasAdvice[] =
    "write a pattern that starts with * in quotes. YAML aliases are not supported";

absl::Status YamlSyntaxError(const yaml_parser_t& parser, std::string_view text) {
  const std::string_view problem = parser.problem == nullptr ? "out of memory" : parser.problem;
  const std::string_view context = parser.context == nullptr ? "" : parser.context;
  if (parser.error == YAML_READER_ERROR)
    return WrongAtLine(
        static_cast<size_t>(std::ranges::count(text.substr(0, parser.problem_offset), '\n')) + 1, problem);
  const size_t line = parser.problem_mark.line + 1;
  if (context.ends_with("an alias")) return WrongAtLine(line, kAliasAdvice);
  if (problem.find("cannot start any token") != std::string_view::npos ||
      problem.find("tab character") != std::string_view::npos)
    return WrongAtLine(line,
                       "indent with spaces, not tabs, and write a value that starts with a symbol in quotes");
  if (context.empty())
    return WrongAtLine(
        line, absl::StrCat(ToAbsl(problem), ". Check the indentation, and quote a value that has a colon"));
  return WrongAtLine(line, absl::StrCat(ToAbsl(problem), " ", ToAbsl(context), " that starts in line ",
                                        parser.context_mark.line + 1));
}

absl::Status ReadYamlEvent(const yaml_event_t& event, ChartBuilder* builder) {
  const size_t line = event.start_mark.line + 1;
  if (event.type == YAML_ALIAS_EVENT) return WrongAtLine(line, kAliasAdvice);
  if (event.type == YAML_MAPPING_START_EVENT) return builder->Open(line, boost::json::object());
  if (event.type == YAML_SEQUENCE_START_EVENT) return builder->Open(line, boost::json::array());
  if (event.type == YAML_MAPPING_END_EVENT || event.type == YAML_SEQUENCE_END_EVENT) builder->Close();
  if (event.type != YAML_SCALAR_EVENT) return absl::OkStatus();
  const std::string_view text(reinterpret_cast<const char*>(event.data.scalar.value),
                              event.data.scalar.length);
  const bool is_null =
      event.data.scalar.style == YAML_PLAIN_SCALAR_STYLE && (text.empty() || text == "~" || text == "null");
  return builder->Scalar(line, is_null ? std::nullopt : std::optional(text));
}

absl::Status ReadYamlChart(std::string_view text, ChartBuilder* builder) {
  yaml_parser_t parser;
  if (yaml_parser_initialize(&parser) == 0) return absl::ResourceExhaustedError("out of memory");
  const absl::Cleanup delete_parser = [&parser] { yaml_parser_delete(&parser); };
  yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());
  for (;;) {
    yaml_event_t event;
    if (yaml_parser_parse(&parser, &event) == 0) return YamlSyntaxError(parser, text);
    const absl::Cleanup delete_event = [&event] { yaml_event_delete(&event); };
    absl::Status status = ReadYamlEvent(event, builder);
    if (!status.ok() || event.type == YAML_STREAM_END_EVENT) return status;
  }
}

}  // namespace

size_t ChartFile::LineOf(std::string_view pointer) const {
  for (;; pointer = pointer.substr(0, pointer.rfind('/'))) {
    if (const auto found = lines.find(std::string(pointer)); found != lines.end()) return found->second;
    if (pointer.find('/') == std::string_view::npos) return 1;
  }
}

absl::StatusOr<ChartFile> ParseChartFile(std::string_view bytes) {
  if (bytes.size() > kChartFileBytesMax)
    return absl::InvalidArgumentError("a chart file can have at most 4 MiB");
  const absl::StatusOr<files::DecodedText> decoded = files::Decode(files::Spool(std::string(bytes)), "");
  if (!decoded.ok()) return absl::InvalidArgumentError(decoded.status().message());
  const std::string text = decoded->text.Read(0, decoded->text.size());
  if (!decoded->encoding.Doubt(text).ok())
    return absl::InvalidArgumentError("the encoding is ambiguous: save the file as UTF-8");
  ChartBuilder builder;
  JsonDocument json;
  absl::Status read = json.Parse(text).ok() ? JsonChartReader(text, &builder).Read(json.root())
                                            : ReadYamlChart(text, &builder);
  if (!read.ok()) return read;
  return std::move(builder).Finish();
}

}  // namespace paxledger
