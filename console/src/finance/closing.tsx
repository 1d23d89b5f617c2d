import { useState } from "preact/hooks";
import { request } from "../api/calls";
import { renewable, useMutation } from "../api/mutations";
import { readApprovalPolicy } from "../api/lists";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { MutationStatus } from "../parts/mutation-status";
import { Dialog } from "../parts/dialog";
import { Field } from "../parts/fields";
import { addDays, dayText } from "../words/days";
import { daysText, namesPeriod, periodName } from "./periods";

interface Props {
  ledger: string;
  /** Undefined: there is nothing to close. */
  through?: string;
  closedThrough?: string | null;
}

export function Closing({ ledger, through, closedThrough }: Props) {
  const mutation = useMutation<Schemas["Period"]>("close", ledger);
  const closes = may("periods:close");
  const needsTwo = useRead(async (signal) => (closes ? readApprovalPolicy(ledger, signal) : undefined), [ledger, closes]).data?.periods;
  // The day is fixed when the question is put, whatever the page reads meanwhile.
  const [asked, setAsked] = useState<string>();
  const [typed, setTyped] = useState("");
  const [tried, setTried] = useState(false);
  const ask = (day: string | undefined) => {
    setAsked(day);
    setTyped("");
    setTried(false);
  };
  const close = (event: Event, day: string) => {
    event.preventDefault();
    if (!namesPeriod(typed, day)) return setTried(true);
    const sent = request("post", "/v1/ledgers/{ledger}/periods", { ledger }, { through: day });
    mutation.run({ what: `Close ${periodName(day)}`, whether: `${periodName(day)} is closed`, ...renewable(sent) });
    ask(undefined);
  };
  return (
    <>
      <MutationStatus
        mutation={mutation}
        done={(period) => <>{periodName(period.through)} is closed. <a href={href(ledger, "period", period.through)}>View report</a></>}
      />
      {through && (
        <div class="actions no-print">
          {closes ? (
            <button type="button" class="primary next" aria-disabled={mutation.busy} onClick={() => mutation.busy || ask(through)}>
              Close {periodName(through)}
            </button>
          ) : (
            <span class="lesser">You do not have permission to close {periodName(through)}.</span>
          )}
        </div>
      )}
      {asked && (
        <Dialog title={`Close ${periodName(asked)} permanently?`} onClose={() => ask(undefined)}>
          <form class="stack" onSubmit={(event) => close(event, asked)}>
            <p>
              This closes {daysText(closedThrough && addDays(closedThrough, 1), asked)} in {ledger}. You cannot undo this, and no transfer can be
              dated in a closed period. Corrections must be dated {dayText(addDays(asked, 1))} or later.{needsTwo && " The period stays open until a second person approves."}
            </p>
            <Field label={`Type “${periodName(asked)}” to confirm`} value={typed} onInput={setTyped} wrong={tried && !namesPeriod(typed, asked) && "The text does not match the period name."} />
            <div class="actions">
              <button class="primary">{needsTwo ? "Request approval" : "Close period"}</button>
              <button type="button" onClick={() => ask(undefined)}>Cancel</button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
