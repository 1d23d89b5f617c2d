// Controls and the marks that turn the direction of writing. Joiners are left: scripts and emoji need them.
const UNSEEN = /([\p{Cc}\p{Bidi_Control}\u200b\u2028\u2029\ufeff])/u;

function signOf(unseen: string): string {
  return unseen === "\n" ? "↵" : `U+${unseen.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}`;
}

/** Users' text in one line, for titles and the clipboard. */
export function oneLine(text: string): string {
  return text.split(UNSEEN).map((part, index) => (index % 2 ? `[${signOf(part)}]` : part)).join("");
}

/** Text that a user wrote. It cannot reorder or break the text beside it, and what would be invisible is shown by its number. */
export function Text({ children }: { children: string | null | undefined }) {
  return <bdi class="text">{(children ?? "").split(UNSEEN).map((part, index) => (index % 2 ? <span class="unseen">{signOf(part)}</span> : part))}</bdi>;
}
