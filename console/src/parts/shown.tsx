import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useCell } from "../api/cell";
import { mutations, importUnsettled } from "../api/mutations";
import type { Problem } from "../api/problem";
import { type Read, useNow } from "../api/read";
import { place, setQuery } from "../frame/router";
import { spanText } from "../words/days";
import { problemText } from "../words/problems";
import { Headline } from "./headline";
import { Notice } from "./notice";

/** Shows nothing for 0.2 s, so that a quick response causes no flicker. */
export function Loading({ doing }: { doing: string }) {
  const [stage, setStage] = useState(0);
  useEffect(() => {
    const timers = [200, 3000].map((ms, index) => setTimeout(() => setStage(index + 1), ms));
    return () => timers.forEach(clearTimeout);
  }, []);
  return (
    <p class="loading lesser" role="status">
      {["", `${doing} …`, `Still ${doing.charAt(0).toLowerCase()}${doing.slice(1)} …`][stage]}
    </p>
  );
}

/** A duration that updates itself. Screen readers do not announce each update. */
export function Span({ since, until }: { since?: number; until?: number }) {
  const now = useNow();
  return <span aria-live="off">{spanText((until ?? now) - (since ?? now))}</span>;
}

function Failure({ read, problem, doing, afterChange }: { read: Read<unknown>; problem: Problem; doing: string; afterChange?: boolean }) {
  const what = /^(?:Loading|Calculating) (.+)/.exec(doing)?.[1] ?? "the data";
  // Next to the status of a mutation, "nothing was changed" would be mistaken for its outcome.
  const importing = useCell(importUnsettled);
  const changed = Object.keys(useCell(mutations)).length > 0 || importing || afterChange;
  return (
    <Notice tone={problem.passes ? "wait" : "bad"}>
      {read.at ? <>This data is <Span since={read.at} /> old.</> : `Unable to load ${what}.${changed ? "" : " Nothing was changed."}`} {problemText(problem)}{" "}
      {read.nextTry ? (
        <>Retrying in <Span until={read.nextTry} />.</>
      ) : place.value.query.cursor ? (
        <button type="button" class="link" onClick={() => setQuery({})}>First page</button>
      ) : (
        <button type="button" class="link" onClick={read.again}>Try again</button>
      )}
    </Notice>
  );
}

interface Props<T> {
  read: Read<T>;
  /** "Loading accounts" */
  doing: string;
  /** The page's headline is among the children, so a failure needs one of its own. */
  whole?: boolean;
  /** The read follows a write that did not use `useMutation`. */
  afterChange?: boolean;
  children: (data: T) => ComponentChildren;
}

/** The result of a read; or that it is loading, failed, or is old. */
export function Shown<T>({ read, doing, whole, afterChange, children }: Props<T>) {
  return (
    <>
      {read.problem && whole && !read.at && <Headline title="Unable to load this page." />}
      {read.problem && <Failure read={read} problem={read.problem} doing={doing} afterChange={afterChange} />}
      {read.at ? children(read.data as T) : !read.problem && <Loading doing={doing} />}
    </>
  );
}
