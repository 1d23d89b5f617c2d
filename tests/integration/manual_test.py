#!/usr/bin/env python3
"""Runs the commands of the README, the concepts and the guides, and compares their output with the page. See manual_pages.py.

usage: manual_test.py [Class.test...], as unittest
"""
import re
import unittest

from manual_pages import BIN, ROOT, run, steps_of

TUTORIALS = [ROOT / "docs/guides" / name for name in ("wallet.md", "marketplace.md", "card-payments.md")]


class Manual(unittest.TestCase):
    def check(self, page):
        output, differences = run(page.read_text(encoding="utf-8"))
        self.assertEqual(differences, [], output)
        return output

    def check_all(self, pages):
        with_commands = [page for page in sorted(pages) if steps_of(page.read_text(encoding="utf-8"))]
        self.assertTrue(with_commands)
        for page in with_commands:
            with self.subTest(page.name):
                self.check(page)

    def test_readme(self):
        output = self.check(ROOT / "README.md")
        survivor, lost = re.search(r"^dc(\d) took over from dc(\d)$", output, re.M).groups()
        self.assertNotEqual(survivor, lost)
        self.assertRegex(output, rf"https://127\.0\.0\.1:710{lost} +NO")

    def test_tutorials(self):
        self.check_all(TUTORIALS)

    def test_concepts(self):
        self.check_all(ROOT.glob("docs/concepts/*.md"))

    def test_task_guides(self):
        self.check_all(set(ROOT.glob("docs/guides/*.md")) - set(TUTORIALS) | {ROOT / "docs/reference/proof-formats.md"})

    def test_archive_page(self):
        self.check(ROOT / "docs/operating/archive.md")

    def test_clients_are_built_as_the_guide_says(self):
        """The `bash` blocks need the real build tools, an installed library and npm's cache. The C++ example pays 1.00."""
        page = (ROOT / "docs/guides/clients.md").read_text(encoding="utf-8")
        page = page.replace("```bash", "```sh").replace("npm install PATH/", "npm install $PWD/")
        before = f"""```sh
rm tools/cmake && hash -r
mkdir api tests && cp {ROOT}/api/openapi.yaml api && ln -s {ROOT}/tests/npm tests/npm
cmake --install {BIN.parent} --prefix installed
export CMAKE_PREFIX_PATH=$PWD/installed npm_config_offline=true
echo '{{}}' > package.json
```
"""
        after = """```sh
node --input-type=module --eval 'import { Client } from "paxledger"; console.log(typeof Client)'
#> function
ledgerctl account statement hello-alice | grep -c 'hello-bank  *1\\.00 '
#> 1
```
"""
        output, differences = run(before + page + after)
        self.assertEqual(differences, [], output)

    def test_a_wrong_page_is_noticed(self):
        _, differences = run("```sh\necho one\n#> o…\necho two\n#> one\ntrue  # exits with 1\nfalse  # exits with 1\n```\n")
        self.assertEqual(differences, ["FAILED (0): expected exit code 1", "not printed: one"])
        self.assertEqual(run("```sh\nfalse\n```\n")[1], ["FAILED (1): false", "the shell ended after 0 of 1 steps"])


if __name__ == "__main__":
    unittest.main()
