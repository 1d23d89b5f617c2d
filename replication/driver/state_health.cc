#include "replication/driver/state_health.h"

#include <utility>

#include "base/check.h"

namespace paxledger {

StateHealth::StateHealth(Record record) {
  if (record == Record::kInstalling) rows_ = Rows::kGone;
  if (record == Record::kWrong) standing_ = Standing::kWrong;
  copied_ = record == Record::kCopied;
}

bool StateHealth::Damage() {
  if (rows_ != Rows::kHere) return false;
  rows_ = Rows::kDamaged;
  return true;
}

void StateHealth::Remove() {
  if (rows_ != Rows::kReplaying) rows_ = Rows::kGone;
}

void StateHealth::Replay() {
  Check(rows_ == Rows::kGone, "a state is made from the journal where no peer gives one");
  rows_ = Rows::kReplaying;
}

void StateHealth::Receive() {
  Check(rows_ == Rows::kGone, "a peer's state takes the place of rows that were removed");
  rows_ = Rows::kHere;
  copied_ = true;
  if (wrong()) standing_ = Standing::kOnTrial;
}

void StateHealth::Remake() {
  Check(rows_ == Rows::kReplaying, "a journal is replayed into an empty state");
  rows_ = Rows::kHere;
  copied_ = false;
  if (wrong()) standing_ = Standing::kOnTrial;
}

bool StateHealth::Doubt() {
  switch (standing_) {
    case Standing::kSound:
      return Stand(Standing::kInDoubt);
    case Standing::kResting:
      return Stand(Standing::kOnTrial);
    case Standing::kInDoubt:
    case Standing::kOnTrial:
    case Standing::kWrong:
      return false;
  }
  return false;
}

bool StateHealth::FindWrong() {
  Check(HasRows(), "only a state that is here is found to be wrong");
  return Stand(Standing::kWrong);
}

bool StateHealth::Confirm() {
  Check(HasRows(), "only a state that is here is confirmed");
  const bool was_copied = std::exchange(copied_, false);
  return Stand(IsTrusted() ? Standing::kSound : Standing::kResting) || was_copied;
}

bool StateHealth::Trust() {
  Check(HasRows(), "only a state that is here is trusted");
  // Found to be wrong and yet equal to all who are left: as good as theirs, and no witness of its own.
  if (wrong()) copied_ = true;
  return Stand(Standing::kSound);
}

bool StateHealth::Stand(Standing standing) { return std::exchange(standing_, standing) != standing; }

}  // namespace paxledger
