#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace paxledger {

/// The ledger as its documentation says it is (openapi.yaml; transactions.md rules 8, 12, 13, 15), on plain maps, one transaction after the
/// other. Shares no code with `ledger/` or `txn/`: what both agree on was written twice.
class LedgerModel {
 public:
  __extension__ using Money = __int128;  // signed, so that a balance below zero needs no care

  struct Account {
    std::string asset;
    std::string limit = "none";  // "debits", "credits": which must not exceed the others
    Money overdraft = 0;
    bool debits_frozen = false, credits_frozen = false, closed = false;
    Money debits = 0, credits = 0, debits_held = 0, credits_held = 0;
    Money Balance() const { return credits - debits; }
    Money Available() const { return credits - debits - debits_held; }
  };
  struct Step {
    std::string kind;  // "move", "hold", "post", "void", "expire", "reverse"
    std::string debit, credit, of;
    Money amount = 0;  // "post": 0 is all that is held
    bool up_to = false, keeps_rest = false;
    int64_t timeout = 0;
    std::string condition_on;  // its available balance must be...
    Money at_least = 0;        // ...this
  };
  struct Answer {
    std::string code;  // "committed", "not_yet", or why it was refused
    size_t step = 0;
    Money moved = 0;  // where the steps do not say it
  };

  std::map<std::string, Account> accounts;

  /// `id` is new.
  Answer Run(const std::string& id, const std::vector<Step>& steps, int64_t now) {
    const std::map<std::string, Account> before = accounts;
    Money moved = 0;
    for (size_t i = 0; i < steps.size(); ++i) {
      std::string code = Apply(steps[i], now, &moved);
      if (code == "committed") continue;
      accounts = before;
      return {code, i, 0};
    }
    for (size_t i = 0; i < steps.size(); ++i) {
      const std::string name = steps.size() == 1 ? id : id + "~" + std::to_string(i);
      Remember(name, steps[i], now, moved);
    }
    return {"committed", 0, moved};
  }

  bool IsOverdue(const std::string& hold, int64_t now) const {
    const Past& past = past_.at(hold);
    return past.state == "held" && past.expires != 0 && now >= past.expires;
  }

 private:
  struct Past {
    std::string kind, state;  // of a hold: "held", "ended", "expired"
    Money left = 0;
    int64_t expires = 0;
    bool reversed = false;
    bool posted = false;  // at least in part
  };

  static bool Within(const Account& a) {
    if (a.limit == "debits") return a.debits + a.debits_held <= a.credits + a.overdraft;
    if (a.limit == "credits") return a.credits + a.credits_held <= a.debits + a.overdraft;
    return true;
  }

  std::string Apply(const Step& step, int64_t now, Money* moved) {
    if (step.kind == "post" || step.kind == "void" || step.kind == "expire") return Resolve(step, now, moved);
    if (step.debit == step.credit) return "same_account";
    if (accounts.count(step.debit) == 0) return "debit_account_not_found";
    if (accounts.count(step.credit) == 0) return "credit_account_not_found";
    Account& debit = accounts[step.debit];
    Account& credit = accounts[step.credit];
    if (debit.asset != credit.asset) return "asset_mismatch";
    if (debit.closed || credit.closed) return "account_closed";
    if (debit.debits_frozen || credit.credits_frozen) return "account_frozen";
    if (!step.condition_on.empty()) {
      auto on = accounts.find(step.condition_on);
      if (on == accounts.end() || on->second.Available() < step.at_least) return "condition_failed";
    }
    Money amount = step.amount;
    if (step.up_to) {
      for (const Account* a : {&debit, &credit}) {
        const std::string side = a == &debit ? "debits" : "credits";
        if (a->limit != side) continue;
        const Money room = side == "debits" ? a->credits + a->overdraft - a->debits - a->debits_held
                                            : a->debits + a->overdraft - a->credits - a->credits_held;
        if (room < amount) amount = room;
      }
      if (amount <= 0) return "insufficient_funds";
      *moved = amount;
    }
    (step.kind == "hold" ? debit.debits_held : debit.debits) += amount;
    (step.kind == "hold" ? credit.credits_held : credit.credits) += amount;
    if (!Within(debit)) return "insufficient_funds";
    if (!Within(credit)) return "credit_limit_exceeded";
    if (step.kind == "reverse" && past_[step.of].reversed) return "already_reversed";
    return "committed";
  }

  std::string Resolve(const Step& step, int64_t now, Money* moved) {
    Account& debit = accounts[step.debit];
    Account& credit = accounts[step.credit];
    if (step.kind == "post" && (debit.debits_frozen || credit.credits_frozen)) return "account_frozen";
    auto found = past_.find(step.of);
    if (found == past_.end() || found->second.kind != "hold") return "not_pending";
    Past& hold = found->second;
    if (hold.state == "expired") return "pending_expired";
    if (hold.state != "held") return "already_resolved";
    const bool over = hold.expires != 0 && now >= hold.expires;
    if (step.kind == "expire" && !over) return "not_yet";
    if (step.kind != "expire" && over) return "pending_expired";
    if (step.amount > hold.left) return "amount_exceeds_pending";
    const Money posted = step.kind != "post" ? 0 : step.amount == 0 ? hold.left : step.amount;
    const Money released = step.keeps_rest ? posted : hold.left;
    debit.debits_held -= released;
    credit.credits_held -= released;
    debit.debits += posted;
    credit.credits += posted;
    *moved = posted;
    return "committed";
  }

  void Remember(const std::string& name, const Step& step, int64_t now, Money moved) {
    Past& mine = past_[name];
    mine.kind = step.kind;
    mine.left = step.amount;
    if (step.kind == "hold") mine.state = "held";
    if (step.kind == "hold" && step.timeout != 0) mine.expires = now + step.timeout;
    if (step.of.empty()) return;
    Past& of = past_[step.of];
    if (step.kind == "reverse") {
      of.reversed = true;
      return;
    }
    of.posted = of.posted || moved != 0;
    of.left -= step.keeps_rest ? moved : of.left;
    if (of.left == 0) of.state = step.kind == "expire" && !of.posted ? "expired" : "ended";
  }

  std::map<std::string, Past> past_;
};

}  // namespace paxledger
