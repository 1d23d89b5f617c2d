// The patterns of a chart of accounts: `:` separates segments, `*` matches one, and a final `**` matches any number.

export function matchesPattern(pattern: string, id: string): boolean {
  const [wanted, segments] = [pattern.split(":"), id.split(":")];
  const isOpenEnded = wanted.at(-1) === "**";
  if (isOpenEnded) wanted.pop();
  if (isOpenEnded ? segments.length < wanted.length : segments.length !== wanted.length) return false;
  return wanted.every((segment, index) => segment === "*" || segment === segments[index]);
}

/** What every id that matches starts with. */
export function prefixOfPattern(pattern: string): string {
  return pattern.replace(/:?\*\*$/, "").split("*")[0] ?? "";
}
