"""The JSON of a report follows its schema, and a browser draws its page."""

import json
import os
import pathlib
import shutil
import struct
import subprocess
import sys
import tempfile
import unittest
import zlib

import jsonschema

ROOT = pathlib.Path(__file__).resolve().parents[3]
SAMPLE = sys.argv.pop(1)


def lines_of_picture(png: bytes) -> tuple[int, set[bytes]]:
    """The height of a PNG, and its different lines as they are filtered: those of one colour are all the same."""
    data, at, width, height, depth = b"", 8, 0, 0, 0
    while at < len(png):
        size, kind = struct.unpack(">I4s", png[at : at + 8])
        part = png[at + 8 : at + 8 + size]
        if kind == b"IHDR":
            width, height, bits, colour = struct.unpack(">IIBB", part[:10])
            depth = {0: 1, 2: 3, 6: 4}[colour] * bits // 8
        elif kind == b"IDAT":
            data += part
        at += 12 + size
    data = zlib.decompress(data)
    line = 1 + width * depth
    return height, {data[i * line + 1 : (i + 1) * line] for i in range(height)}


class ReportPage(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        subprocess.run([SAMPLE, cls.folder.name], check=True)

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def test_json_follows_its_schema(self):
        schema = json.loads((ROOT / "docs/audit-report.schema.json").read_text())
        validator = jsonschema.Draft202012Validator(schema)
        validator.check_schema(schema)
        report = json.loads(pathlib.Path(self.folder.name, "report.json").read_text())
        validator.validate(report)
        report["verdict"] = "perhaps"
        self.assertFalse(validator.is_valid(report))

    def test_a_browser_draws_the_page(self):
        browser = shutil.which("chromium")
        if browser is None:
            self.skipTest("chromium is not installed: ops/install-packages")
        picture = pathlib.Path(os.environ.get("REPORT_PICTURE", self.folder.name + "/page.png"))
        command = [browser, "--headless", "--disable-gpu", "--hide-scrollbars", "--window-size=1200,3600"]
        command += ["--force-color-profile=srgb", f"--user-data-dir={self.folder.name}/profile"]
        if os.geteuid() == 0:
            command.append("--no-sandbox")  # it refuses to run as root otherwise; the page is our own
        command += [f"--screenshot={picture}", pathlib.Path(self.folder.name, "report.html").as_uri()]
        run = subprocess.run(command, capture_output=True, text=True, timeout=240)
        if not picture.exists():
            self.skipTest("chromium cannot run as this user: " + run.stderr.strip()[-400:])
        height, lines = lines_of_picture(picture.read_bytes())
        self.assertEqual(height, 3600)
        self.assertGreater(len(lines), 1000, "the page is blank, or most of it")


if __name__ == "__main__":
    unittest.main()
