#include "base/text/csv.h"

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/text/characters.h"

namespace paxledger {
namespace {

constexpr char kMark = '\'';
constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
constexpr std::string_view kSplitAt = ",;\t|\r\n";  // by one program or another

constexpr bool BeginsFormula(char32_t c) {
  return c == '=' || c == '+' || c == '-' || c == '@' || c == 0xFF1D || c == 0xFF0B || c == 0xFF0D ||
         c == 0xFF20 || c == 0xFE66 || c == 0xFE62 || c == 0xFE63 || c == 0xFE6B;
}

enum class Place : uint8_t { kCell, kPart };  // a part follows a separator

/// Whether a mark belongs here. It is the same behind marks that stand here already: what is written and what is read are told apart by
/// nothing else.
bool WantsMark(std::string_view text, Place place) {
  while (true) {
    const Character first = FirstCharacter(text);
    if (first.bytes == 0) return false;
    if (BeginsFormula(first.code)) return true;
    if (first.code == '\t' || first.code == '\r' || first.code == '\n') return place == Place::kCell;
    if (first.code != kMark && first.code != '"' && !IsBlank(first.code)) return false;
    text.remove_prefix(first.bytes);
  }
}

/// `each` gets every part of the text with the separator at its end, and says what becomes of it.
template <class Each>
std::string RewriteParts(std::string_view text, Each each) {
  std::string out;
  out.reserve(text.size() + 2);
  for (Place place = Place::kCell; !text.empty(); place = Place::kPart) {
    const size_t end = text.find_first_of(kSplitAt);
    const std::string_view part = text.substr(0, end == std::string_view::npos ? end : end + 1);
    each(part, place, &out);
    text.remove_prefix(part.size());
  }
  return out;
}

std::string Marked(std::string_view text) {
  return RewriteParts(text, [](std::string_view part, Place place, std::string* out) {
    if (WantsMark(part, place)) out->push_back(kMark);
    out->append(part);
  });
}

}  // namespace

void UnmarkCsvField(std::string* text) {
  if (text->find(kMark) == std::string::npos) return;
  *text = RewriteParts(*text, [](std::string_view part, Place place, std::string* out) {
    if (part.front() == kMark && WantsMark(part.substr(1), place)) part.remove_prefix(1);
    out->append(part);
  });
}

CsvReader::CsvReader(std::string_view text, char delimiter, CsvBounds bounds)
    : text_(text), delimiter_(delimiter), bounds_(bounds) {
  if (text_.starts_with(kByteOrderMark)) at_ = kByteOrderMark.size();
}

bool CsvReader::Next(std::vector<std::string>* fields) {
  while (at_ < text_.size() && (text_[at_] == '\n' || text_[at_] == '\r')) {
    if (text_[at_] == '\n') ++line_;
    ++at_;
  }
  if (at_ >= text_.size() || !status_.ok()) return false;
  record_line_ = line_;
  size_t count = 0;
  bool more = true;
  while (more) {
    if (count == bounds_.fields) {
      Fail(absl::StrCat("more than ", bounds_.fields, " fields"));
      return false;
    }
    if (count == fields->size()) fields->emplace_back();
    more = ReadField(&(*fields)[count++]);
  }
  fields->resize(count);
  return status_.ok();
}

/// True where another field of the record follows.
bool CsvReader::ReadField(std::string* field) {
  field->clear();
  if (at_ < text_.size() && text_[at_] == '"') {
    ReadQuoted(field);
  } else {
    const char ends[] = {delimiter_, '\n', '\r'};
    size_t end = text_.find_first_of(std::string_view(ends, sizeof(ends)), at_);
    if (end == std::string_view::npos) end = text_.size();
    field->assign(text_, at_, end - at_);
    at_ = end;
  }
  UnmarkCsvField(field);
  if (status_.ok() && field->size() > bounds_.field_bytes)
    Fail(absl::StrCat("a field is longer than ", bounds_.field_bytes, " bytes"));
  if (at_ >= text_.size() || !status_.ok()) return false;
  const char c = text_[at_];
  if (c != delimiter_ && c != '\n' && c != '\r') {
    Fail("text follows a closing quote");
    return false;
  }
  ++at_;
  if (c == delimiter_) return true;
  if (c == '\r' && at_ < text_.size() && text_[at_] == '\n') ++at_;
  ++line_;
  return false;
}

void CsvReader::ReadQuoted(std::string* field) {
  ++at_;
  while (true) {
    const size_t quote = text_.find('"', at_);
    if (quote == std::string_view::npos) {
      Fail("a closing quote is missing");
      at_ = text_.size();
      return;
    }
    for (size_t i = at_; i < quote; ++i) {
      if (text_[i] == '\n') ++line_;
    }
    field->append(text_, at_, quote - at_);
    at_ = quote + 1;
    if (at_ >= text_.size() || text_[at_] != '"') return;
    field->push_back('"');
    ++at_;
  }
}

void CsvReader::Fail(std::string_view what) {
  status_ = absl::InvalidArgumentError(absl::StrCat("line ", record_line_, ": ", ToAbsl(what)));
}

void AppendCsvField(std::string* out, std::string_view text) {
  const std::string marked = Marked(text);
  if (marked.find_first_of(",;\t\"\r\n") == std::string::npos && !marked.starts_with(kByteOrderMark)) {
    out->append(marked);
    return;
  }
  out->push_back('"');
  for (const char c : marked) {
    if (c == '"') out->push_back('"');
    out->push_back(c);
  }
  out->push_back('"');
}

}  // namespace paxledger
