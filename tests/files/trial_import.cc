#include "tests/files/trial_import.h"

#include "absl/status/statusor.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/payments/payment_list.h"
#include "files/payments/posting.h"
#include "files/profiles/profile.h"
#include "files/rows/reader.h"

namespace paxledger::files {

std::string TrialImport::Text() const {
  return problem.empty() ? Cat(payments, " rows, balance ", balance.Text(), ", fees ", fees.Text()) : problem;
}

TrialImport TryImport(const std::string& bytes, std::string_view options, std::string_view profile) {
  absl::StatusOr<Mapping> mapping = Mapping::Parse(options);
  if (!mapping.ok()) return {std::string(mapping.status().message())};
  for (const BuiltInProfile& built_in : BuiltInProfiles()) {
    if (built_in.name == profile) mapping->Propose(Mapping::Parse(built_in.text).value());
  }
  mapping->Propose(Mapping::Parse("asset = EUR/2\ndebit = outside\ncredit = provider").value());
  const absl::StatusOr<File> file = Inspect("", Spool(bytes), *mapping, Purpose::kImport);
  if (!file.ok()) return {std::string(file.status().message())};
  if (!LackingOptions(*file).empty()) return {Cat("--", LackingOptions(*file).front(), " must be given")};
  PaymentList list(*file);
  list.Settle(PaymentList::Doubts::kLeave);
  TrialImport result;
  const uint32_t scale = AssetScale(file->mapping.Get("asset")).value();
  list.ForEach(PaymentList::Order::kOfFile, [&](const Payment& payment) {
    if (payment.standing == Standing::kPayment) {
      ++result.payments;
      result.balance += Number(payment.amount - payment.fee, scale);
      result.fees += Number(payment.fee, scale);
      result.ids.push_back(payment.id);
      result.times_us.push_back(payment.at_us);
    } else if (payment.standing != Standing::kSkipped && result.problem.empty()) {
      result.problem = payment.why;
    }
    return true;
  });
  if (result.problem.empty() && !list.checks().findings.empty())
    result.problem = list.checks().findings.front();
  return result;
}

}  // namespace paxledger::files
