"""Checks the manual and the messages: their links, their vocabulary, where each subject belongs, and the names that they take from the product."""
import collections
import functools
import pathlib
import re
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]
PRIVATE_WORDS = re.compile(
    r"\b(doors?|the books|refus\w+|laps(e|es|ed)|follow-ups?|four.eyes|errands?|deeds?|wish(es)?|shelf|shelves|custody|strands?|anew|mend(s|ed)?)\b",
    re.I)

# "Refused" and "lapsed" are values in the API, so messages can name them.
PRIVATE_IN_MESSAGES = re.compile(
    r"\b(doors?(?!\.key)|the books(?!-)|refus(es?|als?)|four eyes|errands?|wish(es)?|custody|anew|taken back|for ever)\b", re.I)
FIXED_TEXTS = {
    "paxledger door", "paxledger door key id",  # inputs of cryptographic functions
    "Earliest expiry in each certificate file, by door, such as https or peers_ca",  # names a label
    "block|refuse ISSUER CLAIM VALUE",  # names an earlier verb
}

UPGRADE_PAGES = [ROOT / "docs/releases.md", ROOT / "docs/operating/upgrades.md"]
GUIDE_WORDS_MAX, INTRODUCTION_WORDS_MAX = 44_000, 200
SENTENCE_WORDS_MIN = 12  # shorter sentences, such as "The examples run on the development cluster", may repeat


def sources():
    """The product's C++ files, except for the list of foreign words that the file reader recognises."""
    listed = subprocess.check_output(["git", "ls-files", "*.cc", "*.h", ":!tests", ":!files/cells/words.cc"], cwd=ROOT, text=True)
    return [ROOT / name for name in listed.splitlines()]


def messages(source):
    """The strings of a C++ file that have several words. Assertions are for developers, and are left out."""
    tokens = re.finditer(r'''//.*|\bCheck\((?s:.*?)\);|'(?:\\.|[^'\\])'|R"\((?P<raw>(?s:.*?))\)"|"(?P<plain>(?:\\.|[^"\\\n])*)"''',
                         re.sub(r'"\n *"', "", source.read_text(encoding="utf-8")))
    return [text for token in tokens if " " in (text := token["raw"] or token["plain"] or "")]


def tracked(*patterns):
    return subprocess.check_output(["git", "ls-files", "--cached", "--others", "--exclude-standard", *patterns], cwd=ROOT, text=True).splitlines()


@functools.cache
def pages():
    return [ROOT / name for name in tracked("*.md") if (ROOT / name).exists()]


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def user_pages():
    """The pages that describe today's product."""
    return [page for page in pages() if page == ROOT / "README.md" or
            (page.is_relative_to(ROOT / "docs") and not page.is_relative_to(ROOT / "docs/internals") and page not in UPGRADE_PAGES)]


def written_pages():
    return [page for page in user_pages() if page.name not in ("ledgerctl-commands.md", "sdk-methods.md")]


def guides():
    return sorted(ROOT.glob("docs/guides/*.md"))


def without_blocks(page):
    return re.sub(r"^( *)```.*?^\1```$", "", read(page), flags=re.S | re.M)


def prose(page):
    return re.sub(r"`[^`]*`", "", without_blocks(page))


def anchors(page):
    """As GitHub derives them from the headings."""
    found = set()
    for heading in re.findall(r"^#+ (.*)$", without_blocks(page), re.M):
        plain = name = re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
        repeats = 0
        while name in found:
            repeats += 1
            name = f"{plain}-{repeats}"
        found.add(name)
    return found


def links(page):
    """The links within the repository: as written, the file, and the anchor."""
    for link in re.findall(r"\]\(([^)\s]+)\)", prose(page)):
        if not re.match(r"https?://|mailto:", link):
            path, _, anchor = link.partition("#")
            yield link, (page.parent / path).resolve() if path else page, anchor


def history():
    """Matches a numbered format level, a mention of earlier releases, and the version or commit of one."""
    current = re.search(r"project\(paxledger VERSION ([\d.]+)", read("CMakeLists.txt"))[1]
    names = {*re.findall(r"\b[0-9a-f]{7}\b", "".join(map(read, UPGRADE_PAGES))), *re.findall(r"^## (\d+\.\d+\.\d+)", read(UPGRADE_PAGES[0]), re.M)}
    return re.compile("|".join([r"\blevels?\s+\d+", r"\b(earlier|older)\s+(releases?|names?|manifest)\b|\b(the|its)\s+old\s+name\b",
                                *(rf"\b{re.escape(name)}\b" for name in names - {current})]), re.I)


def ledgerctl_flags():
    """By command, such as "transfer create", the flags that its help names. A command has those of its subcommands too."""
    flags = collections.defaultdict(set)
    _, *parts = re.split(r"^#+ ledgerctl ?(.*)$", read("docs/reference/ledgerctl-commands.md"), flags=re.M)
    for command, text in zip(parts[::2], parts[1::2]):
        words = command.split()
        for length in range(1, len(words) + 1) or [0]:
            flags[" ".join(words[:length])].update(re.findall(r"--[a-z][\w-]*", text))
    return dict(flags)


def ledgerctl_faults(text, flags):
    """The commands and flags in code font or in a block that ledgerctl does not have."""
    for command, rest in re.findall(r"(?<![\w/\[-])ledgerctl(?! help)((?: [a-z][a-z-]*\b)+)([^`|;#$()\n]*)", text.replace("\\\n", "")):
        words = command.split()
        known = next((" ".join(words[:length]) for length in (3, 2, 1) if " ".join(words[:length]) in flags), None)
        if known is None or (known != command.strip() and any(other.startswith(known + " ") for other in flags)):
            yield "ledgerctl" + command
        else:
            yield from (f"ledgerctl {known} {flag}" for flag in re.findall(r"--[a-z][\w-]*", rest) if flag not in flags[known] | flags[""])


def code_of(page):
    blocks = [block for _, block in re.findall(r"^( *)```(?:sh|bash)\n(.*?)^\1```$", read(page), re.S | re.M)]
    return "\n".join([re.sub(r"# .*", "", block) for block in blocks] + re.findall(r"`([^`]*)`", without_blocks(page)))


class ManualText(unittest.TestCase):
    def none_of(self, faults):
        self.assertEqual(len(faults), 0, "".join(f"\n{page.relative_to(ROOT)}: {what}" for page, what in faults))

    def test_every_link_leads_to_a_file_and_a_heading(self):
        headings = {page: anchors(page) for page in pages()}
        self.none_of([(page, link) for page in headings for link, target, anchor in links(page)
                      if not target.exists() or (anchor and anchor not in headings.get(target, ()))])

    def test_every_page_is_reached_from_the_readme(self):
        reached = [ROOT / "README.md"]
        for page in reached:
            reached += {target for _, target, _ in links(page) if target.suffix == ".md" and target.exists()} - set(reached)
        self.none_of([(page, "no link leads here") for page in pages() if page.is_relative_to(ROOT / "docs") and page not in reached])

    def test_private_words_appear_only_in_code_font(self):
        self.none_of([(page, word[0]) for page in pages() if not page.is_relative_to(ROOT / "docs/internals")
                      for word in PRIVATE_WORDS.finditer(re.sub(r"\]\([^)]*\)", "", prose(page)))])

    def test_messages_use_no_private_words(self):
        self.none_of([(source, message) for source in sources() for message in messages(source)
                      if PRIVATE_IN_MESSAGES.search(re.sub(r"`[^`]*`", "", message)) and message not in FIXED_TEXTS])

    def test_pages_that_messages_name_exist(self):
        self.none_of([(source, page + anchor) for source in sources() for message in messages(source)
                      for page, anchor in re.findall(r"(docs/[\w/-]+\.md)(#[\w-]+)?", message)
                      if not (ROOT / page).exists() or (anchor and anchor[1:] not in anchors(ROOT / page))])

    def test_earlier_releases_appear_only_on_the_upgrade_pages(self):
        pattern = history()
        self.none_of([(page, found[0]) for page in [*user_pages(), ROOT / "api/openapi.yaml"] for found in pattern.finditer(read(page))])
        # A reference page may describe a metric, an error or a field whose subject is the format level.
        self.none_of([(page, "format level") for page in user_pages()
                      if page.parent.name != "reference" and page.name != "glossary.md" and re.search(r"format\s+level", read(page), re.I)])

    def test_rule_numbers_appear_only_in_internals(self):
        self.none_of([(page, found) for page in user_pages() if page.name != "reconciliation.md"  # which numbers its own matching rules
                      for found in re.findall(r"\brules?\s+\d+", prose(page), re.I)])

    def test_runbook_entries_have_no_links(self):
        """The console shows the entries, and would show a link as its Markdown."""
        self.assertEqual(re.findall(r"\]\([^)]*\)", read("docs/operating/runbook.md").split("\n## ", 1)[1]), [])

    def test_no_sentence_is_on_two_pages(self):
        places = collections.defaultdict(set)
        for page in written_pages():
            for sentence in re.split(r"(?<=[.:])\s|\n\n|\|", re.sub(r"\]\([^)]*\)|<!--.*-->|[*\[]", "", without_blocks(page))):
                if len(sentence.split()) >= SENTENCE_WORDS_MIN:
                    places[" ".join(sentence.split())].add(page)
        self.none_of([(page, sentence) for sentence, found in places.items() if len(found) > 1 for page in sorted(found)])

    def test_the_guides_are_short_and_begin_with_a_call(self):
        self.assertLessEqual(sum(len(read(page).split()) for page in guides()), GUIDE_WORDS_MAX)
        self.none_of([(page, f"{words} words before the first block") for page in guides() if page.name != "console.md"
                      if (words := len(read(page).split("```")[0].split())) > INTRODUCTION_WORDS_MAX])

    def test_commands_in_guides_are_in_blocks_that_a_test_runs(self):
        """manual_test.py runs every `sh` block. The manual_*_test.py files run the `bash` blocks of these three pages."""
        self.none_of([(page, line) for page in guides() if page.name not in ("clients.md", "migration.md", "warehouse.md")
                      for line in re.findall(r"^ *```(?!sh\n)\w+\n *((?:ledgerctl|ledgerd|api|curl) .*)", read(page), re.M)])

    def test_ledgerctl_has_the_commands_and_flags_of_the_manual(self):
        flags = ledgerctl_flags()
        self.assertEqual(list(ledgerctl_faults("ledgerctl transfer sned\nledgerctl transfer get x --json --rest", flags)),
                         ["ledgerctl transfer sned", "ledgerctl transfer get --rest"])
        self.none_of([(page, fault) for page in written_pages() for fault in ledgerctl_faults(code_of(page), flags)])

    def test_the_guides_list_every_scope_and_event_type(self):
        scopes = re.findall(r'\{k\w+, "(\w+:\w+)"', read("services/auth/scopes.cc"))
        self.assertEqual(set(re.findall(r"`([a-z]+:[a-z]+)`", read("docs/guides/access.md"))), set(scopes))
        types = re.search(r"^    EventType:.*?enum: \[(.*?)\]", read("api/openapi.yaml"), re.S | re.M)[1]
        listed = re.findall(r"^\| (`.*?) \|", read("docs/guides/events.md"), re.M)
        self.assertEqual(set(re.findall(r"\w+", " ".join(listed))), set(re.findall(r"\w+", types)))

    def test_the_readme_has_only_figures_of_the_benchmarks(self):
        figures = re.findall(r"\d[\d,.]*\d", read("README.md").split("## Performance\n")[1].split("\n## ")[0])
        self.assertTrue(figures)
        self.assertEqual(set(figures) - set(re.findall(r"\d[\d,.]*\d", read("docs/reference/benchmarks.md"))), set())

    def test_the_maps_of_the_source_match_the_tree(self):
        files = tracked()
        tops = {name.split("/")[0] for name in files if re.fullmatch(r"[^/]+/README\.md", name)} - {"docs"}
        self.assertEqual(set(re.findall(r"^\| \[`(\w+)/`\]", read("ARCHITECTURE.md"), re.M)), tops)
        faults = []
        for page in [ROOT / "ARCHITECTURE.md", *(page for page in pages() if page.name == "README.md" and not page.is_relative_to(ROOT / "docs"))]:
            faults += [(page, f"{name} does not exist") for name in re.findall(r"`([\w/]+\.(?:h|cc|py|proto))`", without_blocks(page))
                       if not any(f"/{file}".endswith(f"/{name}") for file in files)]
        for top in tops - {"console"}:
            page = ROOT / top / "README.md"
            folders = {name.split("/")[1] for name in files if name.startswith(top + "/") and name.count("/") > 1}
            faults += [(page, f"{folder}/ is not mentioned") for folder in folders if folder + "/" not in read(page)]
        self.none_of(faults)


if __name__ == "__main__":
    unittest.main()
