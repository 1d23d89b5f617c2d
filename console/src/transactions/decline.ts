import type { Problem } from "../api/problem";
import { problemText } from "../words/problems";

/** Why a request was not accepted, with the account that caused it if the ledger names one. */
export function declineText(problem: Problem): string {
  if (problem.code === "approval_decided") return "An earlier approval request for the same change was declined or has expired. Send the form once more to start a new request.";
  return problem.account ? `${problemText(problem)} The account is ${problem.account}.` : problemText(problem);
}
