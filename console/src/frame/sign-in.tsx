import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Cell, useCell } from "../api/cell";
import { asProblem, Problem } from "../api/problem";
import { signIn } from "../api/session";
import { beginSignIn, finishSignIn, isReturning, type Provider, providers } from "../api/single-sign-on";
import { Notice } from "../parts/notice";
import { Text } from "../parts/text";
import { problemText } from "../words/problems";
import { go } from "./router";

/** The status of a single sign-on. */
const attempt = new Cell<{ isBusy?: boolean; failure?: string }>({});

function fail(thrown: unknown): void {
  if (thrown instanceof Problem) return attempt.set({ failure: thrown.status === 401 ? `The ledger rejected the provider's token: ${thrown.detail}` : problemText(thrown) });
  const isSilent = thrown instanceof TypeError || (thrown instanceof DOMException && thrown.name === "TimeoutError");
  attempt.set({ failure: isSilent ? "The identity provider did not respond." : thrown instanceof Error ? thrown.message : String(thrown) });
}

/** Completes a single sign-on, if the browser has just come back from the provider. */
export function resumeSingleSignOn(): void {
  if (!isReturning()) return;
  attempt.set({ isBusy: true });
  const finish = async () => {
    const { accessToken, hash, ...signOn } = await finishSignIn();
    if (hash) go(hash, "replace");
    await signIn(accessToken, signOn);
    attempt.set({});
  };
  finish().catch(fail);
}

function SingleSignOn({ listed }: { listed: Provider[] }) {
  const { isBusy, failure } = useCell(attempt);
  const begin = (provider: Provider) => {
    attempt.set({});
    beginSignIn(provider).catch(fail);
  };
  if (isBusy) return <p role="status">Signing in …</p>;
  return (
    <div class="stack single-sign-on">
      {listed.map((provider) => (
        <button key={provider.name} type="button" class="primary" onClick={() => begin(provider)}>
          Sign in with single sign-on{listed.length > 1 && ` (${provider.name})`}
        </button>
      ))}
      {failure && <Notice tone="bad"><strong>Single sign-on failed.</strong> <Text>{failure}</Text></Notice>}
    </div>
  );
}

export function SignIn() {
  const listed = providers();
  return (
    <>
      {listed.length > 0 && <SingleSignOn listed={listed} />}
      <KeyForm isOnly={listed.length === 0} />
    </>
  );
}

function KeyForm({ isOnly }: { isOnly: boolean }) {
  const field = useRef<HTMLInputElement>(null);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<Problem>();
  useLayoutEffect(() => (isOnly ? field.current?.focus() : undefined), []);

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
      <button class={isOnly ? "primary" : undefined} aria-disabled={busy}>
        {busy ? "Signing in …" : isOnly ? "Sign in" : "Sign in with this key"}
      </button>
    </form>
  );
}
