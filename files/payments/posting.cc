#include "files/payments/posting.h"

#include <algorithm>

#include "absl/strings/escaping.h"
#include "base/json/json_fields.h"
#include "files/cells/asked_options.h"
#include "files/cells/text.h"

namespace paxledger::files {

std::vector<std::string_view> LackingOptions(const File& file) {
  std::vector<std::string_view> lacking;
  for (const std::string_view needed : {"debit", "credit", "asset"}) {
    if (file.given.Get(needed).empty()) lacking.push_back(needed);
  }
  if (file.Proposed(kAmount) && file.table.statements.empty() && !file.rejects)
    lacking.emplace_back("amount");
  return lacking;
}

std::pair<Day, Day> DaysToRecall(const PaymentList& list) {
  constexpr Day kMovedDays = 7;  // by which a bank may move an entry
  const auto near = [](Day day) { return std::clamp<Day>(day, 0, *MakeDay(9999, 12, 31)); };
  return {near(list.days()->first - kMovedDays), near(list.days()->second + kMovedDays)};
}

bool RecallRecord(std::string_view marks_base64, std::string_view digest, PaymentList* list) {
  std::string marks;
  const bool sound = absl::Base64Unescape(ToAbsl(marks_base64), &marks) && list->Recall(marks);
  // What came with or after this file's first import is left out, so that running it again decides the same.
  if (digest == list->digest()) list->Forget();
  return sound;
}

std::string MarksRecord(const PaymentList& list, std::string_view marks) {
  std::string record;
  JsonFields(&record)
      .Text("digest", list.digest())
      .Text("first_day", DayText(list.days()->first))
      .Text("last_day", DayText(list.days()->second))
      .Text("marks", absl::Base64Escape(ToAbsl(marks)));
  return record;
}

Reject RejectOf(const File& file, const Payment& payment, Part part, std::string code, std::string why) {
  Reject reject{payment.position, payment.number, payment.id,    std::move(code),
                std::move(why),   payment.id,     payment.fee_id};
  // There it is the id that has to be mended, or the cell that it is made of may be.
  const bool given_back = !RejectCell(file, file.RecordAt(payment.position), kRejectId).empty();
  if (!given_back && part == Part::kPayment &&
      Listed(reject.code, "invalid_id id_twice idempotency_conflict malformed_row"))
    reject.next_id = reject.next_fee_id = "";
  return reject;
}

absl::Status AskAboutImportWithoutProfile(const File& file) {
  return AskFor(
      "amount source",
      "an earlier import into these accounts covered some of these days without a profile, so the same "
      "payments would get new ids; nothing was booked. Use the flags of that import, including --amount. "
      "If this file has only other payments, add --source ",
      file.mapping.Get("source"));
}

std::string AgainId(std::string_view id) { return SuffixedId(id, ".again"); }

}  // namespace paxledger::files
