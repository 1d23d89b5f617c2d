#include "files/formats/xml.h"

#include <expat.h>

#include <algorithm>
#include <memory>

#include "files/cells/bounds.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

std::string_view Local(std::string_view name) {
  const size_t prefix = name.rfind(':') + 1;
  return name.substr(prefix);
}

class XmlWalk {
 public:
  explicit XmlWalk(OnElement each) : each_(each) {
    XML_SetUserData(parser_.get(), this);
    XML_SetElementHandler(
        parser_.get(),
        [](void* self, const char* name, const char** attributes) { Of(self).Begin(name, attributes); },
        [](void* self, const char*) { Of(self).End(); });
    XML_SetCharacterDataHandler(parser_.get(), [](void* self, const char* text, int bytes) {
      Of(self).Add({text, static_cast<size_t>(bytes)});
    });
    XML_SetStartDoctypeDeclHandler(parser_.get(), [](void* self, const char*, const char*, const char*, int) {
      Of(self).Refuse("a DOCTYPE is not allowed in a statement; the file may be a web page (HTML)");
    });
  }

  absl::Status Run(const Spool& text) {
    SpoolReader reader(text);
    lines_above_ = static_cast<uint64_t>(
        std::ranges::count(reader.Take(reader.Peek().find_first_not_of(" \t\r\n")), '\n'));
    for (bool last = false; !last && status_.ok();) {
      const std::string_view piece = reader.Take(reader.Peek().size());
      last = piece.empty();
      since_element_ += piece.size();
      if (since_element_ > kRecordBytesMax) Refuse("more than 1 MiB without an element");
      if (XML_Parse(parser_.get(), piece.data(), static_cast<int>(piece.size()), last) != XML_STATUS_OK)
        Refuse(last ? "the XML is truncated"
                    : Cat("the XML is malformed: ", XML_ErrorString(XML_GetErrorCode(parser_.get()))));
    }
    return status_;
  }

 private:
  static XmlWalk& Of(void* self) { return *static_cast<XmlWalk*>(self); }
#if XML_MAJOR_VERSION * 100 + XML_MINOR_VERSION >= 209
  uint64_t line() const { return lines_above_ + XML_GetCurrentLineNumber64(parser_.get()); }
#else
  uint64_t line() const { return lines_above_ + XML_GetCurrentLineNumber(parser_.get()); }
#endif
  void Stop(const absl::Status& why) {
    status_.Update(why);
    XML_StopParser(parser_.get(), XML_FALSE);
  }
  void Refuse(std::string_view why) { Stop(Unreadable("line ", line(), ": ", why)); }

  void Begin(std::string_view name, const char** attributes) {
    if (open_.size() == kDepthMax || name.size() > 256)
      return Refuse(
          Cat("elements are nested more than ", kDepthMax, " deep, or a name is longer than 256 bytes"));
    since_element_ = 0;
    if (!open_.empty()) open_.back().text.clear();
    path_.append("/").append(Local(name));
    XmlElement& element = open_.emplace_back();
    element.line = line();
    for (; *attributes != nullptr; attributes += 2)
      element.attributes.emplace_back(Local(attributes[0]), attributes[1]);
  }
  void Add(std::string_view text) {
    if (open_.back().text.append(text).size() > kFieldBytesMax)
      Refuse("an element's text is larger than 64 KiB");
  }
  void End() {
    if (!status_.ok()) return;
    open_.back().path = path_;
    if (const absl::Status taken = each_(open_.back()); !taken.ok()) return Stop(taken);
    open_.pop_back();
    path_.resize(path_.rfind('/'));
  }

  OnElement each_;
  std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser_{XML_ParserCreate("UTF-8"), XML_ParserFree};
  std::vector<XmlElement> open_;
  std::string path_;
  uint64_t lines_above_ = 0;
  size_t since_element_ = 0;
  absl::Status status_;
};

}  // namespace

std::string_view XmlElement::Attribute(std::string_view name) const {
  for (const auto& [called, value] : attributes) {
    if (called == name) return value;
  }
  return {};
}

absl::Status ReadXml(const Spool& text, OnElement each) { return XmlWalk(each).Run(text); }

}  // namespace paxledger::files
