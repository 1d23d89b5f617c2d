import type { ComponentType } from "preact";
import { pages as developers } from "../developers/pages";
import { may, reaches } from "../api/session";
import { pages as finance } from "../finance/pages";
import { pages as operations } from "../operations/pages";
import { pages as support } from "../support/pages";
import type { Page, PageProps } from "./page";

export const GROUPS = [
  { title: "Payments", pages: support },
  { title: "Finance", pages: finance },
  { title: "Operations", pages: operations },
  { title: "Developers", pages: developers },
];

export const PAGES: Page[] = GROUPS.flatMap((group) => group.pages);

export function isAllowed(page: Page): boolean {
  return may(...page.needs) && (page.needsAlso?.() ?? true) && (!page.allLedgers || reaches("*"));
}

const loaded = new Map<Page, ComponentType<PageProps>>();

export function viewOf(page: Page): ComponentType<PageProps> | undefined {
  return typeof page.load === "function" ? loaded.get(page) : page.load.default;
}

export async function loadPage(page: Page): Promise<void> {
  if (typeof page.load === "function") loaded.set(page, (await page.load()).default);
}

export function loadAllPages(): void {
  // One that fails says so when it is opened.
  void Promise.allSettled(PAGES.map(loadPage)).then(() => (document.documentElement.dataset.loaded = "all"));
}
