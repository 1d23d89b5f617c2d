#include "tests/files/any_file.h"

#include <unicode/unistr.h>
#include <zip.h>

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "absl/status/statusor.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/planted.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/cells/zone.h"
#include "files/payments/import_claims.h"
#include "files/payments/payment.h"
#include "files/profiles/profile.h"
#include "files/rows/reader.h"
#include "files/rows/rejects.h"

namespace paxledger::files {
namespace {

std::string_view Begin(const uint8_t* data, size_t size) {
#ifdef PAXLEDGER_PLANTED_BUGS
  if (const char* name = std::getenv("PAXLEDGER_PLANTED")) planted_bug = name;
#endif
  return {reinterpret_cast<const char*>(data), size};
}

std::string RowsOf(std::string_view format, const std::string& bytes) {
  Mapping mapping = *Mapping::Parse("asset = EUR/2\ndebit = a\ncredit = b\nfee-account = c\nintraday = yes");
  if (!format.empty()) mapping.Propose("format", format);
  absl::StatusOr<File> file = Inspect("", Spool(bytes), mapping, Purpose::kImport);
  // As a user who accepts the proposal. Only then are the other columns checked.
  if (file.ok() && file->table.statements.empty() && file->Proposed(kAmount))
    file = Inspect("", Spool(bytes), file->mapping, Purpose::kImport);
  Check(IsUtf8(ToStd(file.status().message())), "a message is UTF-8");
  if (!file.ok()) return "refused";
  const auto lines =
      static_cast<uint64_t>(1 + std::ranges::count(bytes, '\n') + std::ranges::count(bytes, '\r'));
  std::string rows;
  const Balances balances = Read(*file, [&](const Row& row) {
    const bool exotic = !file->table.encoding.name.starts_with("UTF");  // its line ends may be other bytes
    Check(exotic || row.record.line <= lines, "a place is in the file");
    Check(format != "camt" || !row.record.cells[0].empty(), "every row of an entry has its amount");
    const Payment payment = MakePayment(*file, row);
    Check(IsUtf8(RejectLine(*file, {row.position, 1, payment.id, payment.cause, payment.why, "", ""})),
          "a row is UTF-8");
    rows += Cat(payment.id, " ", payment.cause, "\n");
    return true;
  });
  ImportedClaims earlier;
  earlier.Recall(ImportedClaims::Encode(balances), balances);
  for (const std::string& finding : earlier.Check(*file, balances).findings)
    Check(IsUtf8(finding), "a finding is UTF-8");
  return rows;
}

void CheckAnyClaims(std::string_view bytes) {
  ImportedClaims().Recall(bytes, Balances());
  std::vector<Claims> statements;
  for (ByteReader in(bytes); in.ok() && statements.size() < 8;) {
    Claims& claims = statements.emplace_back(ReadClaims(in));
    claims.file = statements.size() / 2;
    claims.moved = Number();
    std::string written;
    ByteWriter out(&written);
    WriteClaims(out, claims);
    ByteReader again(written);
    const Claims read = ReadClaims(again);
    Check(again.ok() && read.last_day == claims.last_day && read.closing == claims.closing,
          "claims are read as they were written");
  }
  for (const Failure& failure : CheckClaims(statements))
    Check(std::max(failure.statement, failure.other) < statements.size(), "a failure names a statement");
}

}  // namespace

std::string WorkbookOf(std::string_view rows, std::string_view properties) {
  const std::pair<const char*, std::string> parts[] = {
      {"xl/workbook.xml", Cat("<workbook><workbookPr ", properties,
                              "/><sheets><sheet name='May' r:id='a'/></sheets></workbook>")},
      {"xl/_rels/workbook.xml.rels",
       "<Relationships><Relationship Id='a' Target='/xl/a'/><Relationship Type='x/styles' Target='b'/>"
       "<Relationship Type='x/sharedStrings' Target='c'/></Relationships>"},
      {"xl/a", Cat("<worksheet><sheetData>", rows, "</sheetData></worksheet>")},
      {"xl/b",
       "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='00000'/></numFmts>"
       "<cellXfs><xf/><xf numFmtId='14'/><xf numFmtId='164'/></cellXfs></styleSheet>"},
      {"xl/c", "<sst><si><r><t>da</t></r><r><t>te</t></r><rPh><t>sound</t></rPh></si></sst>"}};
  zip_source_t* buffer = zip_source_buffer_create(nullptr, 0, 0, nullptr);
  zip_source_keep(buffer);
  zip_t* zip = zip_open_from_source(buffer, ZIP_TRUNCATE, nullptr);
  for (const auto& [name, text] : parts) {
    const zip_int64_t index = zip_file_add(zip, name, zip_source_buffer(zip, text.data(), text.size(), 0), 0);
    if (text.size() < 1 << 16)
      zip_set_file_compression(zip, static_cast<zip_uint64_t>(index), ZIP_CM_STORE, 0);
  }
  Check(zip_close(zip) == 0 && zip_source_open(buffer) == 0, "a ZIP is written to memory");
  std::string bytes(rows.size() + 4096, '\0');
  bytes.resize(static_cast<size_t>(zip_source_read(buffer, bytes.data(), bytes.size())));
  zip_source_free(buffer);
  return bytes;
}

void CheckAnyFile(std::string_view format, const uint8_t* data, size_t size) {
  const std::string bytes(Begin(data, size));
  const std::string rows = RowsOf(format, format == "xlsx" ? WorkbookOf(bytes) : bytes);
  if (rows == "refused" || format == "xlsx" || !IsUtf8(bytes) || bytes.find('\0') != std::string::npos ||
      bytes.starts_with("\xEF\xBB\xBF"))
    return;
  const icu::UnicodeString wide = icu::UnicodeString::fromUTF8("\xEF\xBB\xBF" + bytes);
  Check(RowsOf(format, {reinterpret_cast<const char*>(wide.getBuffer()),
                        2 * static_cast<size_t>(wide.length())}) == rows,
        "UTF-16 gives the same rows");
  // The first line of a table may name its separator.
  if (!format.empty() && size < 8192 && Checksum64(bytes) % 8 == 0)
    Check(RowsOf(format, std::string((16 << 10) - 1 - Checksum64(bytes) / 8 % size, ' ') + "\n" + bytes) ==
              rows,
          "where a piece ends does not matter");
}

void CheckAnyCell(const uint8_t* data, size_t size) {
  const std::string_view text = Begin(data, size);
  CheckAnyClaims(text);
  if (const absl::StatusOr<Mapping> mapping = Mapping::Parse(text);
      mapping.ok() && size < kMappingBytesMax / 2)
    Check(Mapping::Parse(mapping->Text()).value_or(Mapping()).values() == mapping->values(),
          "a mapping is read as it was written");
  if (!IsUtf8(text)) return;
  if (const absl::StatusOr<Profile> profile = Profile::Parse(Mapping::Parse(text).value_or(Mapping()));
      profile.ok()) {
    const Cells header = {"a", "B", "Date", "Amount", "Currency"};
    for (const Layout& layout : profile->layouts())
      Check(IsUtf8(profile->Resolve(layout, header).Text()), "a profile gives UTF-8");
    Check(profile->Recognise({}) == nullptr, "no layout fits an empty header");
  }
  Check(IsSameAccount(text, text), "a bank account is the same as itself");
  Check(Patterns(Cat(text, ",*")).Match("a"), "a * matches any text");
  const std::optional<absl::TimeZone> zone = ParseZoneCell(text);
  Check(!zone.has_value() || std::abs(zone->At(absl::UnixEpoch()).offset) < 86'400,
        "an offset is less than a day");
  if (const absl::StatusOr<Template> parsed = Template::Parse(text, {"a", "B"}); parsed.ok())
    Check(IsUtf8(parsed->Render({"ä", ""}, 1)), "a template gives UTF-8");
  if (const std::optional<AmountCell> cell = ParseAmountCell(text)) {
    Check(Number::Parse(cell->any().Text()) == cell->any(), "a number is read as it was written");
    Check(!cell->open() || cell->with_dot->Shifted(3) == cell->with_comma ||
              cell->with_comma->Shifted(3) == cell->with_dot,
          "two readings differ by a thousand");
  }
  const DayCell cell = ParseDayCell(text).value_or(DayCell());
  for (const std::optional<Day>& day : cell.by_order)
    Check(!day.has_value() || ParseIsoDay(DayText(*day)) == day, "a day is read as it was written");
}

}  // namespace paxledger::files
