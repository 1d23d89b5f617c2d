#!/usr/bin/env python3
"""A Java program that constructs a response record of the last release still compiles. See clients/generator/added_fields.py."""
import io
import pathlib
import re
import subprocess
import tarfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
RELEASE, FOLDER = "77e3273b", "clients/java/src/generated/java/io/paxledger/model"


def constructors(sources):
    """Each as its record's name and its parameters."""
    records = (re.sub(r'@JsonProperty\("[^"]*"\) ', "", text) for text in sources if "public record " in text)
    return {(name, " ".join(parameters.split())) for text in records for name, parameters in re.findall(r"public (?:record )?(\w+)\(([^)]*)\)", text)}


class JavaRecords(unittest.TestCase):
    def test_every_released_constructor_remains(self):
        archive = subprocess.run(["git", "archive", RELEASE, FOLDER], cwd=ROOT, capture_output=True, check=False)
        if archive.returncode != 0:
            self.skipTest(f"this checkout does not have the commit {RELEASE}")
        with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            released = constructors(files.extractfile(member).read().decode() for member in files if member.isfile())
        self.assertGreater(len(released), 100)
        self.assertEqual(released - constructors(path.read_text(encoding="utf-8") for path in (ROOT / FOLDER).iterdir()), set())


if __name__ == "__main__":
    unittest.main()
