import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { asProblem, type Problem } from "../api/problem";
import { problemText } from "../words/problems";

export function Copy({ text, children }: { text: string | (() => string); children: ComponentChildren }) {
  const [said, setSaid] = useState("");
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(typeof text === "string" ? text : text());
      setSaid("Copied.");
    } catch {
      setSaid("Your browser blocked access to the clipboard.");
    }
    setTimeout(() => setSaid(""), 3000);
  };
  return (
    <span class="no-print">
      <button type="button" class="link" onClick={() => void copy()}>
        {children}
      </button>{" "}
      <span class="lesser" role="status">
        {said}
      </span>
    </span>
  );
}

export function saveFile(name: string, file: Blob): void {
  const link = document.createElement("a");
  // Without its type: were it opened instead of saved, it could not run as a page of this origin.
  link.href = URL.createObjectURL(new Blob([file], { type: "application/octet-stream" }));
  link.download = name.replace(/[^\w.@-]+/g, "_");
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

interface DownloadProps {
  name: string;
  /** `getFile`, which sends the token as a link cannot, or `csvFile`. */
  file: () => Promise<Blob> | Blob;
  primary?: boolean;
  children: ComponentChildren;
}

/** Saves a file once all of it is here, so that none is ever cut short. */
export function Download({ name, file, primary, children }: DownloadProps) {
  const [state, setState] = useState<"busy" | Problem>();
  const download = async () => {
    if (state === "busy") return;
    setState("busy");
    try {
      saveFile(name, await file());
      setState(undefined);
    } catch (thrown) {
      setState(asProblem(thrown));
    }
  };
  return (
    <span class="no-print">
      <button type="button" class={primary ? "primary" : undefined} aria-disabled={state === "busy"} onClick={() => void download()}>
        {children}
      </button>{" "}
      <span class={state === "busy" ? "lesser" : "bad"} role="status">
        {state === "busy" ? "Downloading …" : state && `Download failed. ${problemText(state)}`}
      </span>
    </span>
  );
}
