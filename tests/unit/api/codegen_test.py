#!/usr/bin/env python3
"""The generator rejects an OpenAPI document from which it would make an unprotected route or an unchecked field."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

import yaml

GENERATOR = pathlib.Path(__file__).resolve().parents[3] / "api/codegen/generate.py"
ROUTE = {"handler": "PostThing", "scope": "ledgers:write", "priority": "bulk"}


def document(route=ROUTE, field=None, closed=True, **more):
    schema = {"x-struct": "ThingBody", "additionalProperties": not closed, "properties": {"size": field or {"type": "integer", "maximum": 9}}}
    operation = {"operationId": "postThing", "x-route": route, "requestBody": {"content": {"application/json": {"schema": schema}}}, **more}
    return {"paths": {"/v1/things": {"post": operation}}}


class Codegen(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def generate(self, contents):
        (self.folder / "api.yaml").write_text(yaml.safe_dump(contents))
        return subprocess.run([sys.executable, "-B", GENERATOR, self.folder / "api.yaml", self.folder], capture_output=True, text=True, check=False)

    def test_mistakes_stop_the_build(self):
        for contents, words in ((document({"handler": "PostThing", "priority": "bulk"}), "give either a scope"),
                                (document(security=[]), "give either a scope"),
                                (document(ROUTE | {"levle": 7}), "x-route needs handler and priority"),
                                (document(field={"type": "string", "pattern": "^a$", "maxLength": 1}), "ThingBody.size: the generator cannot check"),
                                (document(closed=False), "additionalProperties: false")):
            done = self.generate(contents)
            self.assertEqual(done.returncode, 1, words)
            self.assertIn(words, done.stderr)

    def test_a_new_description_rewrites_no_file(self):
        def times():
            return {path: path.stat().st_mtime_ns for path in self.folder.rglob("*.gen.*")}
        self.assertEqual(self.generate(document()).returncode, 0)
        before = times()
        self.assertEqual(len(before), 5)
        self.assertEqual(self.generate(document(description="More words")).returncode, 0)
        self.assertEqual(times(), before)


if __name__ == "__main__":
    unittest.main()
