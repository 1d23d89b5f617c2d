import { useState } from "preact/hooks";
import { request } from "../door/calls";
import { useDeed } from "../door/deeds";
import { may } from "../door/session";
import type { Schemas } from "../door/types";
import { href } from "../frame/router";
import { DeedNews } from "../parts/deed";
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
  const deed = useDeed<Schemas["Period"]>("close", ledger);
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
    deed.run({ what: `Close ${periodName(day)}`, whether: `${periodName(day)} is closed`, request: sent });
    ask(undefined);
  };
  return (
    <>
      <DeedNews
        deed={deed}
        done={(period) => <>{periodName(period.through)} is closed. <a href={href(ledger, "period", period.through)}>Show its report</a></>}
      />
      {through && (
        <div class="actions no-print">
          {may("periods:close") ? (
            <button type="button" class="primary" aria-disabled={deed.busy} onClick={() => deed.busy || ask(through)}>
              Close {periodName(through)}
            </button>
          ) : (
            <span class="lesser">You can read {periodName(through)}, not close it.</span>
          )}
        </div>
      )}
      {asked && (
        <Dialog title={`Close ${periodName(asked)} for ever`} onClose={() => ask(undefined)}>
          <form class="stack" onSubmit={(event) => close(event, asked)}>
            <p>
              This closes {daysText(closedThrough && addDays(closedThrough, 1), asked)} in {ledger}. Nothing can be dated into them afterwards, and
              there is no way back: corrections go to {dayText(addDays(asked, 1))} or later.
            </p>
            <Field label={`Type “${periodName(asked)}”`} value={typed} onInput={setTyped} wrong={tried && !namesPeriod(typed, asked) && "That is not its name."} />
            <div class="actions">
              <button class="primary">Close it for ever</button>
              <button type="button" onClick={() => ask(undefined)}>Leave it open</button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
