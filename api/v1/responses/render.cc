#include "api/v1/responses/render.h"

#include "api/v1/responses/render_extras.h"
#include "base/check.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

std::string_view SideName(Side side) {
  switch (side) {
    case Side::kDebit:
      return "debit";
    case Side::kCredit:
      return "credit";
  }
  return "";
}

std::string_view LimitName(LimitRule limit) {
  switch (limit) {
    case LimitRule::kNone:
      return "none";
    case LimitRule::kDebitsMustNotExceedCredits:
      return "debits_must_not_exceed_credits";
    case LimitRule::kCreditsMustNotExceedDebits:
      return "credits_must_not_exceed_debits";
  }
  return "";
}

std::string_view FrozenName(Frozen frozen) {
  switch (frozen) {
    case Frozen::kNone:
      return "none";
    case Frozen::kDebits:
      return "debits";
    case Frozen::kCredits:
      return "credits";
    case Frozen::kBoth:
      return "both";
  }
  return "";
}

void AddSigned(JsonFields& to, std::string_view name, const SignedAmount& amount) {
  std::string* out = to.Value(name);
  out->push_back('"');
  amount.AppendTo(out);
  out->push_back('"');
}

Amount Beyond(Amount amount, Amount bound) { return amount > bound ? amount - bound : 0; }

/// Only of an account that has one. What is left counts as `available` does.
void AddOverdraft(JsonFields& to, const Account& account) {
  if (account.spec.limit == LimitRule::kNone || account.spec.overdraft == 0) return;
  const Totals& totals = account.totals;
  const bool of_debits = account.spec.limit == LimitRule::kDebitsMustNotExceedCredits;
  const Amount spent = of_debits ? totals.debits_posted : totals.credits_posted;
  const Amount earned = of_debits ? totals.credits_posted : totals.debits_posted;
  const Amount reserved = of_debits ? totals.debits_pending + ReservedInDoubt(account, Side::kDebit)
                                    : totals.credits_pending + ReservedInDoubt(account, Side::kCredit);
  const Amount used = Beyond(spent, earned);
  to.Amount("overdraft_used", used);
  to.Amount("overdraft_left",
            Beyond(Beyond(account.spec.overdraft, used), Beyond(reserved, Beyond(earned, spent))));
}

void AddSpec(JsonFields& to, const AccountSpec& spec) {
  to.Text("asset", spec.asset).Text("normal_side", SideName(spec.normal_side));
  to.Text("limit", LimitName(spec.limit)).Amount("overdraft", spec.overdraft);
  AddMetadata(to, spec.metadata);
}

}  // namespace

void AddMetadata(JsonFields& to, std::string_view metadata) {
  to.Json("metadata", metadata.empty() ? "{}" : metadata);
}

void AppendBalances(std::string* out, const Account& account) {
  const Totals& totals = account.totals;
  const bool credit_side = account.spec.normal_side == Side::kCredit;
  SignedAmount balance(credit_side ? totals.credits_posted : totals.debits_posted);
  balance -= credit_side ? totals.debits_posted : totals.credits_posted;
  SignedAmount available = balance;
  available -= credit_side ? totals.debits_pending : totals.credits_pending;
  available -= ReservedInDoubt(account, credit_side ? Side::kDebit : Side::kCredit);

  JsonFields to(out);
  AddTotals(to, totals);
  AddSigned(to, "balance", balance);
  AddSigned(to, "available", available);
  AddOverdraft(to, account);
}

void AddTotals(JsonFields& to, const Totals& totals) {
  to.Amount("debits_posted", totals.debits_posted).Amount("credits_posted", totals.credits_posted);
  to.Amount("debits_pending", totals.debits_pending).Amount("credits_pending", totals.credits_pending);
}

void AppendAccountReceipt(std::string* out, std::string_view id, const Account& account,
                          const AccountSpec* said) {
  JsonFields to(out);
  to.Text("id", id);
  if (said != nullptr) {
    AddSpec(to, *said);
    AddAccountExtras(to, *said->extras, {}, {});
  }
  to.Number("version", account.version);
}

void AppendAccount(std::string* out, std::string_view id, const Account& account, LogTime now) {
  JsonFields to(out);
  to.Text("id", id);
  AddSpec(to, account.spec);
  to.Text("frozen", FrozenName(account.frozen)).Text("status", account.closed ? "closed" : "open");
  AppendBalances(to.Value("balances"), account);
  to.Number("version", account.version);
  AddTime(to, "created_at", account.opened_at.value);
  if (account.spec.extras.any()) AddAccountExtras(to, *account.spec.extras, *account.windows, now);
}

void AddPostedTotals(JsonFields& to, Side normal_side, Amount debits, Amount credits) {
  const bool credit_side = normal_side == Side::kCredit;
  SignedAmount balance(credit_side ? credits : debits);
  balance -= credit_side ? debits : credits;
  to.Amount("debits_posted", debits).Amount("credits_posted", credits);
  AddSigned(to, "balance", balance);
}

void MarkDryRun(std::string* object) {
  Check(object->ends_with('}'), "an object is marked once it is written");
  object->pop_back();
  object->append(",\"dry_run\":true}");
}

HttpResponse RenderAccountPage(const AccountPage& page, std::string_view next_cursor) {
  HttpResponse response;
  response.body.reserve(64 + 512 * page.accounts.size());
  {
    JsonFields to(&response.body);
    to.List("data", page.accounts,
            [](const AccountRow& row, std::string* out) { AppendAccount(out, row.key.id, row.account); });
    to.Flag("has_more", page.has_more)
        .TextOrNull("next_cursor", page.has_more ? next_cursor : std::string_view());
  }
  return response;
}

HttpResponse RenderTrialBalanceAccounts(std::string_view ledger, LogTime at, const AccountPage& page,
                                        std::string_view next_cursor) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddTime(to.Text("ledger", ledger), "at", at.value);
    to.List("data", page.accounts, [](const AccountRow& row, std::string* out) {
      const AccountSpec& spec = row.account.spec;
      JsonFields line(out);
      line.Text("account", row.key.id)
          .Text("asset", spec.asset)
          .Text("normal_side", SideName(spec.normal_side));
      AddPostedTotals(line, spec.normal_side, row.account.totals.debits_posted,
                      row.account.totals.credits_posted);
    });
    to.Flag("has_more", page.has_more)
        .TextOrNull("next_cursor", page.has_more ? next_cursor : std::string_view());
  }
  return response;
}

}  // namespace paxledger
