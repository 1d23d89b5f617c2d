import { useErrorBoundary, useLayoutEffect, useRef, useState } from "preact/hooks";
import { get } from "../api/calls";
import { useCell } from "../api/cell";
import { listLedgers } from "../api/lists";
import { useRead } from "../api/read";
import { reaches, session, signOut, userName } from "../api/session";
import type { Schemas } from "../api/types";
import { Dialog } from "../parts/dialog";
import { Headline } from "../parts/headline";
import { Notice } from "../parts/notice";
import { Loading, Shown } from "../parts/shown";
import { knownZone, timeText, zoneText } from "../words/days";
import { Head } from "./head";
import { Help } from "./help";
import { GlobalNotices } from "./global-notices";
import type { Page, PageProps } from "./page";
import { GROUPS, isAllowed, loadPage, PAGES, viewOf } from "./pages";
import { go, href, place, type Place } from "./router";
import { SignIn } from "./sign-in";

function Menu({ ledger, current }: { ledger: string; current?: string }) {
  const groups = GROUPS.map(({ title, pages }) => ({ title, pages: pages.filter((page) => !page.under && isAllowed(page)) }));
  const menu = useRef<HTMLElement>(null);
  // On a narrow screen the menu is one row that scrolls sideways.
  useLayoutEffect(() => {
    const link = menu.current?.querySelector<HTMLElement>("[aria-current]");
    if (link) menu.current?.scrollTo(link.offsetLeft - (menu.current.clientWidth - link.offsetWidth) / 2, 0);
  }, [current]);
  return (
    <nav ref={menu} class="menu" aria-label="Main">
      {groups.filter(({ pages }) => pages.length > 0).map(({ title, pages }) => (
        <div key={title}>
          <p>{title}</p>
          <ul aria-label={title}>
            {pages.map((page) => (
              <li key={page.name}>
                <a href={href(ledger, page.name)} aria-current={page.name === current ? "page" : undefined}>
                  {page.title}
                </a>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </nav>
  );
}

function View({ page, ...props }: PageProps & { page: Page }) {
  const [fault] = useErrorBoundary() as [unknown, unknown];
  const [loading, setLoading] = useState<"done" | "failed">();
  const Drawn = viewOf(page);
  useLayoutEffect(() => {
    if (!Drawn) loadPage(page).then(() => setLoading("done"), () => setLoading("failed"));
  }, [page]);
  if (fault || loading === "failed")
    return <Headline tone="bad" title="Unable to display this page.">Reload the page. If this data centre is down, open the console at another one. {fault instanceof Error && fault.message}</Headline>;
  return Drawn ? <Drawn {...props} /> : <Loading doing="Loading the page" />;
}

function Content({ at, page }: { at: Place; page?: Page }) {
  const { ledger, id, query } = at;
  const rules = useRead((signal) => get("/v1/ledgers/{ledger}", { ledger }, { signal }), [ledger]);
  const zone = knownZone(query.zone ?? rules.data?.time_zone);
  if (!page) return <Headline title="Page not found.">Choose a page from the menu.</Headline>;
  if (!isAllowed(page)) return <Headline title="You do not have permission to view this page.">Ask your administrator for access, or sign in with a different key.</Headline>;
  if (rules.problem?.code === "ledger_deleted" && !page.cluster)
    return <Headline title={`${ledger} is deleted.`}>Its data can no longer be read here. An operator can undo a deletion for 30 days. Choose another ledger at the top of the page.</Headline>;
  if (!rules.data && !page.cluster) return <Shown read={rules} doing={`Loading ${ledger}`} whole>{() => null}</Shown>;
  return (
    <>
      {rules.data?.sandbox && !page.cluster && <Notice tone="wait">{ledger} is a sandbox. No real money moves.</Notice>}
      {rules.data?.status === "suspended" && !page.cluster && (
        <Notice tone="wait">{ledger} is suspended. You can read it, but it accepts no payments or changes until an operator resumes it.</Notice>
      )}
      <View key={JSON.stringify([ledger, page.name, id])} page={page} ledger={ledger} id={id} query={query} zone={zone} rules={rules.data} />
      <p class="print-only lesser">
        PaxLedger, ledger {ledger}. Opened {timeText(Date.now(), zone)} by {userName()}. Times in {zoneText(zone)}.
      </p>
    </>
  );
}

async function firstLedger(caller: Schemas["Caller"]): Promise<string | undefined> {
  return reaches("main") ? "main" : (caller.ledgers.find((name) => !name.endsWith("*")) ?? (await listLedgers()).find(({ status }) => status !== "deleted")?.id);
}

/** Leads from an address without a page to the first that the role has. */
function Start({ at, caller }: { at: Place; caller: Schemas["Caller"] }) {
  const page = PAGES.find((one) => !one.under && isAllowed(one));
  const ledger = useRead(async () => at.ledger || firstLedger(caller), [at.ledger]);
  useLayoutEffect(() => {
    if (page && ledger.data) go(href(ledger.data, page.name), "replace");
  }, [page, ledger.data]);
  if (page && ledger.data) return null;
  return (
    <main class="alone">
      <Shown read={ledger} doing="Loading your ledgers" whole>
        {() => (
          <Headline title={page ? "You do not have access to any existing ledger." : "Your role does not have access to the console."}>
            The console supports the reader, corrector, auditor, operator and admin roles.{" "}
            <button type="button" class="link" onClick={signOut}>
              Sign out
            </button>
          </Headline>
        )}
      </Shown>
    </main>
  );
}

export function Console() {
  const at = useCell(place);
  const signedIn = useCell(session);
  if (!signedIn)
    return (
      <main class="alone">
        <p class="brand">PaxLedger</p>
        <Headline title="Sign in" />
        <SignIn />
      </main>
    );
  const { caller, ended } = signedIn;
  const page = PAGES.find(({ name }) => name === at.page);
  const current = page?.under ?? page?.name;
  return (
    <div key={caller.name}>
      {at.ledger && at.page ? (
        <div class="frame">
          <button type="button" class="skip" onClick={() => document.querySelector<HTMLElement>("main h1")?.focus()}>
            Skip to content
          </button>
          <Head at={at} stays={current ?? ""} />
          <Menu ledger={at.ledger} current={current} />
          <main>
            <GlobalNotices />
            <Content at={at} page={page} />
          </main>
        </div>
      ) : (
        <Start at={at} caller={caller} />
      )}
      <Help />
      {ended && (
        <Dialog title="Your session has ended. Sign in to continue where you left off." onClose={signOut}>
          <SignIn />
        </Dialog>
      )}
    </div>
  );
}
