"""How a node serves the console: to whom, under which policy, and what may be kept."""
import gzip
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest

from cluster import ROOT, Cluster, check_answer, until

BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"
PACKED_BYTES_MAX = 300_000


class ConsoleDoorTest(unittest.TestCase):
    def get(self, name, path, method="GET", **headers):
        connection = self.cluster.connect(name)
        try:
            connection.request(method, path, headers={key.replace("_", "-"): value for key, value in headers.items()})
            answer = connection.getresponse()
            body = answer.read()
        finally:
            connection.close()
        check_answer(method, path, answer.status, answer.getheader("Content-Type"), body, answer.getheaders())
        return answer.status, answer.headers, body

    def test_every_node_serves_it_without_a_key(self):
        with Cluster(shards=2) as self.cluster:
            doors = [f"https://127.0.0.1:{port}" for port in self.cluster.https.values()]
            for name, port in self.cluster.https.items():
                https = self.cluster.config(name)["https"] | {"advertise": f"127.0.0.1:{port}"}
                self.cluster.write_config(name, https=https)
            self.cluster.start()
            self.cluster.wait_ready()
            for name in self.cluster.names:
                self.check_page(name, doors)
            self.check_others_get_the_text()
            self.check_assets()
            self.check_unknown_assets()

    def test_wrong_settings_for_single_sign_on_are_named(self):
        issuer = {"name": "staff", "issuer": "https://127.0.0.1:1/realm", "audience": "ledger", "key_set_file": "missing.json", "rights": ["reader"],
                  "console_client_id": "console"}
        with Cluster(names=("dc1",)) as cluster:
            for field, value in [("console_origins", ["https://127.0.0.1; script-src *"]), ("console_scope", "reader"),
                                 ("issuer", "http://127.0.0.1:1"), ("console_client_id", "")]:
                cluster.write_config("dc1", issuers=[issuer | {"console_parameters": "a=b", field: value}])
                done = cluster.run("ledgerd", "run", "--config", cluster.config_path("dc1"), check=False)
                self.assertNotEqual(done.returncode, 0)
                self.assertIn(f"issuers[0].{field}", done.stderr)

    def check_page(self, name, doors):
        def policy():
            return self.get(name, "/", Accept=BROWSER)[1]["Content-Security-Policy"] or ""
        status, headers, page = self.get(name, "/", Accept=BROWSER)
        self.assertEqual((status, headers["Content-Type"]), (200, "text/html; charset=utf-8"), page)
        self.assertEqual((headers["Vary"], headers.get_all("Cache-Control")), ("Accept", ["no-store"]))
        self.assertNotRegex(page.decode(), r"<style|style=|<script(?![^>]* src=\"\./assets/)|https?://")
        until(lambda: all(door in policy() for door in doors), 30, f"{name} knows all doors")
        self.assertEqual(policy(), "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
                                   f"connect-src 'self' {' '.join(doors)}; base-uri 'none'; form-action 'none'; "
                                   "frame-ancestors 'none'; require-trusted-types-for 'script'")

    def check_others_get_the_text(self):
        for accept in ({}, {"Accept": "*/*"}, {"Accept": "application/json"}):
            status, headers, text = self.get("dc2", "/", **accept)
            self.assertEqual((status, headers["Content-Type"], headers["Vary"]), (200, "text/plain; charset=utf-8", "Accept"))
            self.assertIn(b"This is data centre dc2.", text)
            self.assertNotIn(b"console", text)

    def check_assets(self):
        wanted = set(re.findall(r'"\./assets/([^"]+)"', self.get("dc1", "/", Accept=BROWSER)[2].decode()))
        self.assertLessEqual({".js", ".css"}, {os.path.splitext(name)[1] for name in wanted})
        packed_bytes = {}
        while wanted:
            name = wanted.pop()
            status, headers, plain = self.get("dc1", "/assets/" + name)
            self.assertEqual((status, headers["Content-Encoding"], headers["X-Content-Type-Options"]), (200, None, "nosniff"), name)
            self.assertEqual(headers.get_all("Cache-Control"), ["public, max-age=31536000, immutable"])
            _, headers, packed = self.get("dc3", "/assets/" + name, Accept_Encoding="br, GZIP;q=0.5")
            self.assertEqual((headers["Content-Encoding"], headers["Vary"], gzip.decompress(packed)), ("gzip", "Accept-Encoding", plain))
            self.assertEqual(self.get("dc1", "/assets/" + name, Accept_Encoding="gzip;q=0.0, br")[2], plain)
            self.assertEqual(self.get("dc1", "/assets/" + name, "HEAD", Accept_Encoding="gzip")[1]["Content-Length"], str(len(packed)))
            packed_bytes[name] = len(packed)
            wanted |= set(re.findall(r"(?:assets|\.)/([\w.-]+-[\w-]{8}\.(?:js|css|svg))", plain.decode())) - packed_bytes.keys()
        self.assertLess(sum(packed_bytes.values()), PACKED_BYTES_MAX, packed_bytes)

    def check_unknown_assets(self):
        for path in ("/assets/none.js", "/assets/", "/assets/..%2Findex.html", "/assets/a/b.js"):
            status, headers, body = self.get("dc1", path, Accept=BROWSER, Accept_Encoding="gzip")
            self.assertEqual((status, json.loads(body)["code"], headers.get_all("Cache-Control")), (404, "not_found", ["no-store"]), path)

    def test_a_build_without_node_goes_on_and_says_so(self):
        with tempfile.TemporaryDirectory() as out:
            done = subprocess.run([sys.executable, os.path.join(ROOT, "api", "console_to_cc.py"), ROOT, out],
                                  env={"PATH": out}, capture_output=True, text=True, check=True)
            self.assertIn("no console", done.stderr)
            subprocess.run(["g++", "-std=c++23", "-fsyntax-only", "-Wall", "-Wpedantic", "-Werror", "-Wno-cpp", "-I", ROOT,
                            os.path.join(out, "console_files.cc")], check=True)


if __name__ == "__main__":
    unittest.main()
