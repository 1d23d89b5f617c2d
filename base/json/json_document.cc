#include "base/json/json_document.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "base/json/json_string.h"
#include "base/limits.h"
#include "base/text/utf8.h"

namespace paxledger {

namespace {

bool IsDigit(char c) { return c >= '0' && c <= '9'; }

void AppendUtf8(std::string* out, uint32_t point) {
  if (point < 0x80) {
    out->push_back(static_cast<char>(point));
  } else if (point < 0x800) {
    out->push_back(static_cast<char>(0xC0 | (point >> 6)));
    out->push_back(static_cast<char>(0x80 | (point & 0x3F)));
  } else if (point < 0x10000) {
    out->push_back(static_cast<char>(0xE0 | (point >> 12)));
    out->push_back(static_cast<char>(0x80 | ((point >> 6) & 0x3F)));
    out->push_back(static_cast<char>(0x80 | (point & 0x3F)));
  } else {
    out->push_back(static_cast<char>(0xF0 | (point >> 18)));
    out->push_back(static_cast<char>(0x80 | ((point >> 12) & 0x3F)));
    out->push_back(static_cast<char>(0x80 | ((point >> 6) & 0x3F)));
    out->push_back(static_cast<char>(0x80 | (point & 0x3F)));
  }
}

}  // namespace

/// One pass over the text; fills a document.
class JsonParser {
 public:
  JsonParser(JsonDocument& document, std::string_view text) : document_(document), text_(text) {}

  absl::Status Run() {
    SkipSpace();
    if (!Value(0)) return Error();
    SkipSpace();
    if (at_ != text_.size()) {
      Fail("something follows the JSON text");
      return Error();
    }
    return absl::OkStatus();
  }

 private:
  using Node = JsonDocument::Node;

  absl::Status Error() const {
    return absl::InvalidArgumentError(absl::StrCat(problem_, " (at byte ", at_, ")"));
  }
  bool Fail(const char* problem) {
    problem_ = problem;
    return false;
  }
  bool AtEnd() const { return at_ >= text_.size(); }
  char Peek() const { return AtEnd() ? '\0' : text_[at_]; }
  void SkipSpace() {
    while (!AtEnd()) {
      const char c = text_[at_];
      if (c > ' ' || (c != ' ' && c != '\n' && c != '\r' && c != '\t')) return;
      ++at_;
    }
  }
  bool Take(char c) {
    if (Peek() != c || AtEnd()) return false;
    ++at_;
    return true;
  }

  [[gnu::always_inline]] bool AddNode(JsonKind kind, uint32_t* index) {
    if (document_.nodes_.size() >= limits::kJsonNodesMax) return Fail("too many JSON values");
    *index = static_cast<uint32_t>(document_.nodes_.size());
    document_.nodes_.push_back(Node{static_cast<uint32_t>(at_), 0, 0, kind});
    return true;
  }
  void EndNode(uint32_t index) { document_.nodes_[index].end = static_cast<uint32_t>(at_); }

  bool Value(size_t depth) {
    switch (Peek()) {
      case '{':
        return Object(depth + 1);
      case '[':
        return Array(depth + 1);
      case '"':
        return String();
      case 't':
        return Word("true", JsonKind::kTrue);
      case 'f':
        return Word("false", JsonKind::kFalse);
      case 'n':
        return Word("null", JsonKind::kNull);
      default:
        break;
    }
    if (Peek() == '-' || IsDigit(Peek())) return Number();
    return Fail(AtEnd() ? "unexpected end of input: expected a JSON value" : "expected a JSON value");
  }

  bool Word(std::string_view word, JsonKind kind) {
    if (text_.substr(at_, word.size()) != word) return Fail("expected a JSON value");
    uint32_t index = 0;
    if (!AddNode(kind, &index)) return false;
    at_ += word.size();
    EndNode(index);
    return true;
  }

  bool Digits() {
    if (!IsDigit(Peek())) return Fail("a digit is missing");
    while (IsDigit(Peek())) ++at_;
    return true;
  }

  bool Number() {
    uint32_t index = 0;
    if (!AddNode(JsonKind::kNumber, &index)) return false;
    (void)Take('-');
    if (!Take('0') && !Digits()) return false;
    if (IsDigit(Peek())) return Fail("a number has a leading zero");
    if (Take('.') && !Digits()) return false;
    if (Peek() == 'e' || Peek() == 'E') {
      ++at_;
      if (Peek() == '+' || Peek() == '-') ++at_;
      if (!Digits()) return false;
    }
    EndNode(index);
    return true;
  }

  bool String() {
    uint32_t index = 0;
    if (!AddNode(JsonKind::kString, &index)) return false;
    ++at_;
    const size_t content = at_;
    while (true) {
      at_ = SkipPlainJson(text_, at_);
      if (AtEnd()) return Fail("unterminated string");
      const uint8_t c = static_cast<uint8_t>(text_[at_]);
      if (c == '"') break;
      if (c == '\\') return EscapedString(index, content);
      if (c < 0x20) return Fail("unescaped control character in a string");
      const size_t length = Utf8Sequence(text_.substr(at_, 4));
      if (length == 0) return Fail("invalid UTF-8");
      at_ += length;
    }
    ++at_;
    EndNode(index);
    return true;
  }

  /// The rest of a string from its first escape on.
  bool EscapedString(uint32_t index, size_t content) {
    std::string& pool = document_.pool_;
    // A decoded string is shorter than its source: nothing in the pool will ever move.
    if (pool.capacity() < text_.size()) pool.reserve(text_.size());
    const size_t offset = pool.size();
    pool.append(text_.substr(content, at_ - content));
    while (Peek() != '"' || AtEnd()) {
      if (AtEnd()) return Fail("unterminated string");
      const uint8_t c = static_cast<uint8_t>(text_[at_]);
      if (c == '\\') {
        if (!Escape(&pool)) return false;
        continue;
      }
      if (c < 0x20) return Fail("unescaped control character in a string");
      const size_t length = Utf8Sequence(text_.substr(at_, 4));
      if (length == 0) return Fail("invalid UTF-8");
      pool.append(text_.substr(at_, length));
      at_ += length;
    }
    ++at_;
    EndNode(index);
    document_.decoded_.emplace_back(static_cast<uint32_t>(offset),
                                    static_cast<uint32_t>(pool.size() - offset));
    document_.nodes_[index].link = static_cast<uint32_t>(document_.decoded_.size());
    return true;
  }

  bool Hex4(uint32_t* value) {
    *value = 0;
    for (int i = 0; i < 4; ++i) {
      const char c = Peek();
      uint32_t digit = 0;
      if (IsDigit(c)) {
        digit = static_cast<uint32_t>(c - '0');
      } else if (c >= 'a' && c <= 'f') {
        digit = static_cast<uint32_t>(c - 'a' + 10);
      } else if (c >= 'A' && c <= 'F') {
        digit = static_cast<uint32_t>(c - 'A' + 10);
      } else {
        return Fail("\\u needs four hexadecimal digits");
      }
      *value = *value * 16 + digit;
      ++at_;
    }
    return true;
  }

  bool UnicodeEscape(std::string* out) {
    uint32_t point = 0;
    if (!Hex4(&point)) return false;
    if (point >= 0xDC00 && point <= 0xDFFF) return Fail("incomplete surrogate pair");
    if (point >= 0xD800 && point <= 0xDBFF) {
      uint32_t low = 0;
      if (!Take('\\') || !Take('u')) return Fail("incomplete surrogate pair");
      if (!Hex4(&low)) return false;
      if (low < 0xDC00 || low > 0xDFFF) return Fail("incomplete surrogate pair");
      point = 0x10000 + ((point - 0xD800) << 10) + (low - 0xDC00);
    }
    AppendUtf8(out, point);
    return true;
  }

  bool Escape(std::string* out) {
    ++at_;
    const char c = Peek();
    if (AtEnd()) return Fail("unterminated string");
    ++at_;
    switch (c) {
      case '"':
      case '\\':
      case '/':
        out->push_back(c);
        return true;
      case 'b':
        out->push_back('\b');
        return true;
      case 'f':
        out->push_back('\f');
        return true;
      case 'n':
        out->push_back('\n');
        return true;
      case 'r':
        out->push_back('\r');
        return true;
      case 't':
        out->push_back('\t');
        return true;
      case 'u':
        return UnicodeEscape(out);
      default:
        return Fail("invalid escape sequence");
    }
  }

  bool Array(size_t depth) {
    if (depth > document_.depth_max_) return Fail("the JSON is nested too deeply");
    uint32_t index = 0;
    if (!AddNode(JsonKind::kArray, &index)) return false;
    ++at_;
    SkipSpace();
    if (!Take(']')) {
      while (true) {
        if (!Value(depth)) return false;
        SkipSpace();
        if (Take(']')) break;
        if (!Take(',')) return Fail("an array needs ',' or ']' here");
        SkipSpace();
      }
    }
    EndContainer(index);
    return true;
  }

  bool Object(size_t depth) {
    if (depth > document_.depth_max_) return Fail("the JSON is nested too deeply");
    uint32_t index = 0;
    if (!AddNode(JsonKind::kObject, &index)) return false;
    const size_t names = names_.size();
    ++at_;
    SkipSpace();
    if (!Take('}')) {
      while (true) {
        if (Peek() != '"') return Fail("an object needs a member name here");
        const auto name = static_cast<uint32_t>(document_.nodes_.size());
        if (!String()) return false;
        names_.push_back(document_.ValueAt(name).text());
        SkipSpace();
        if (!Take(':')) return Fail("a member needs ':' here");
        SkipSpace();
        if (!Value(depth)) return false;
        SkipSpace();
        if (Take('}')) break;
        if (!Take(',')) return Fail("an object needs ',' or '}' here");
        SkipSpace();
      }
    }
    if (!NamesDiffer(names)) return Fail("an object has a duplicate key");
    names_.resize(names);
    EndContainer(index);
    return true;
  }

  void EndContainer(uint32_t index) {
    EndNode(index);
    document_.nodes_[index].link = static_cast<uint32_t>(document_.nodes_.size());
  }

  /// Of the names from `first` on.
  bool NamesDiffer(size_t first) {
    constexpr size_t kPairwiseMax = 16;
    const auto begin = names_.begin() + static_cast<std::ptrdiff_t>(first);
    if (names_.size() - first <= kPairwiseMax) {
      for (auto a = begin; a != names_.end(); ++a) {
        if (std::find(begin, a, *a) != a) return false;
      }
      return true;
    }
    std::sort(begin, names_.end());
    return std::adjacent_find(begin, names_.end()) == names_.end();
  }

  JsonDocument& document_;
  std::string_view text_;
  size_t at_ = 0;
  const char* problem_ = "";
  std::vector<std::string_view> names_;  // of the objects that are open
};

absl::Status JsonDocument::Parse(std::string_view text, size_t depth_max) {
  depth_max_ = depth_max;
  text_ = text;
  nodes_.clear();
  pool_.clear();
  decoded_.clear();
  if (text.size() > UINT32_MAX) return absl::InvalidArgumentError("the text is too long");
  return JsonParser(*this, text).Run();
}

JsonValue JsonDocument::ValueAt(uint32_t index) const { return JsonValue(this, index); }

JsonValue JsonDocument::root() const {
  Check(!nodes_.empty(), "a JSON document is read after it was parsed");
  return ValueAt(0);
}

std::string_view JsonValue::Decoded() const {
  const auto [offset, length] = document_->decoded_[node().link - 1];
  return std::string_view(document_->pool_).substr(offset, length);
}

}  // namespace paxledger
