import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { asProblem, type Problem } from "../door/problem";
import { signIn } from "../door/session";
import { Notice } from "../parts/notice";
import { problemText } from "../words/problems";

export function SignIn() {
  const field = useRef<HTMLInputElement>(null);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<Problem>();
  useLayoutEffect(() => field.current?.focus(), []);

  const submit = (event: Event) => {
    event.preventDefault();
    if (busy) return;
    setBusy(true);
    setProblem(undefined);
    signIn(field.current?.value.trim() ?? "")
      .catch((thrown) => setProblem(asProblem(thrown)))
      .finally(() => setBusy(false));
  };
  return (
    <form class="stack" onSubmit={submit}>
      <div class="field">
        <label for="secret">API key or access token</label>
        <input id="secret" ref={field} type="password" autocomplete="current-password" required aria-describedby="secret-hint" />
        <p id="secret-hint" class="hint">
          The console exchanges it for a 15-minute session token, and never stores it.
        </p>
      </div>
      {problem && (
        <Notice tone="bad">
          {problem.status === 401 ? "Invalid API key or token. It may be mistyped, revoked or expired." : problemText(problem)}
        </Notice>
      )}
      <button class="primary" aria-disabled={busy}>
        {busy ? "Signing in …" : "Sign in"}
      </button>
    </form>
  );
}
