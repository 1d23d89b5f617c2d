import type { Problem } from "../door/problem";
import { problemText } from "../words/problems";

/** Why a request was not accepted, with the account that caused it if the ledger names one. */
export function declineText(problem: Problem): string {
  if (problem.code === "approval_decided") return "The approval request for it was declined or has expired. You can request it again.";
  return problem.account ? `${problemText(problem)} The account is ${problem.account}.` : problemText(problem);
}
