"""Checks that the generated reference pages are current, and that ops/reference/generate notices when they are not."""
import contextlib
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]


def generate(root, *flags):
    done = subprocess.run([sys.executable, ROOT / "ops/reference/generate", "--root", root, *flags], capture_output=True, text=True, check=False)
    return done.returncode, done.stderr


@contextlib.contextmanager
def edited_tree(path, old, new):
    """A view of the source tree with one edit. Only the reference pages and the edited file are copies."""
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        shutil.copytree(ROOT / "docs/reference", root / "docs/reference")
        top = path.split("/")[0]
        if top != "docs":
            shutil.copytree(ROOT / top, root / top, copy_function=lambda source, target: pathlib.Path(target).symlink_to(source))
        for entry in ROOT.iterdir():
            if not (root / entry.name).exists():
                (root / entry.name).symlink_to(entry)
        (root / path).unlink()
        (root / path).write_text((ROOT / path).read_text(encoding="utf-8").replace(old, new, 1), encoding="utf-8")
        yield root


class ReferencePages(unittest.TestCase):
    def assert_check_fails(self, root, message):
        status, output = generate(root, "--check")
        self.assertEqual(status, 1)
        self.assertIn(message, output)

    def test_the_pages_are_current(self):
        self.assertEqual(generate(ROOT, "--check"), (0, ""))

    def test_a_stale_page_fails_until_it_is_generated(self):
        with edited_tree("cluster/settings.proto", "preset: ", "preset: 1") as root:
            self.assert_check_fails(root, "configuration.md: the page is stale")
            self.assertEqual(generate(root), (0, ""))
            self.assertEqual(generate(root, "--check"), (0, ""))

    def test_each_kind_of_mismatch_fails(self):
        for path, old, new, message in (
            ("api/http/wire/problem.cc", '"contended", 503', '"contended", 429', "errors.md: the page is stale"),
            ("base/limits.h", "kShardsMax = ", "kShardsMax = 2 * ", "limits.md: the page is stale"),
            ("cluster/node_config.proto", "string genesis", "bool extra = 99; string genesis", "`extra` has no description"),
            ("docs/reference/errors.md", "### `internal`", "### `internal`\n\n## Other", "`internal` has no description"),
            ("base/metrics/metric_catalog.cc", '{"quorum"', '// {"quorum"', "`paxledger_quorum` is not in the source"),
            ("docs/reference/limits.md", "| Nodes |", "| Shards |", "`Shards` has 2 entries"),
            ("api/http/wire/problem.cc", '"contended", 503', '"contended", kBusy', "update ops/reference/source.py"),
        ):
            with self.subTest(message), edited_tree(path, old, new) as root:
                self.assert_check_fails(root, message)


if __name__ == "__main__":
    unittest.main()
