import type { ComponentChildren } from "preact";

/** `good`: proven, done. `wait`: waiting or unknown. `bad`: a person is needed. */
export type Tone = "good" | "wait" | "bad";

/** A message that screen readers announce, immediately if it is `bad` or `urgent`. */
export function Notice({ tone, urgent, children }: { tone?: Tone; urgent?: boolean; children: ComponentChildren }) {
  return (
    <div class={`notice ${tone ?? ""}`} role={urgent || tone === "bad" ? "alert" : "status"}>
      {children}
    </div>
  );
}

/** A state in a word or two. */
export function Badge({ tone, children }: { tone?: Tone; children: ComponentChildren }) {
  return <span class={`badge ${tone ?? ""}`}>{children}</span>;
}
