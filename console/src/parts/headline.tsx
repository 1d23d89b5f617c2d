import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { arrival } from "../frame/router";
import type { Tone } from "./notice";

interface Props {
  /** The answer to the question with which the person came. */
  title: ComponentChildren;
  /** What the page is about, in small above the answer. */
  about?: ComponentChildren;
  tone?: Tone;
  /** The sentence below. */
  children?: ComponentChildren;
}

/** Each page has one. It names the tab, and takes the focus when the page is new. */
export function Headline({ title, about, tone, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    document.title = `${heading.current?.textContent} · PaxLedger`;
    if (arrival.headline) heading.current?.focus({ preventScroll: true });
    arrival.headline = false;
  });
  return (
    <div class="headline">
      {about && <p class="about">{about}</p>}
      <h1 ref={heading} tabIndex={-1} class={tone}>
        {title}
      </h1>
      {children && <p class="lead">{children}</p>}
    </div>
  );
}
