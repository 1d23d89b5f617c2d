#!/usr/bin/env python3
"""ops/version and ops/package/release, in a copy of the checkout. package_test.py covers what the Debian packages contain."""
import pathlib
import re
import shutil
import subprocess
import tarfile
import tempfile
import unittest
import zipfile

from cluster import ROOT

VERSION = re.search(r"project\(paxledger VERSION (\S+)", pathlib.Path(ROOT, "CMakeLists.txt").read_text(encoding="utf-8"))[1]
# Takes the place of ops/package/build, which compiles the server twice.
BUILD = f"""#!/bin/sh
set -e
echo "$*" >build-arguments
for name in paxledger libpaxledger-dev; do
  mkdir -p build/package/$name/DEBIAN
  printf '%s\\n' "Package: $name" "Version: {VERSION}" "Architecture: amd64" "Maintainer: test" "Description: test" \\
    "Depends: libc6 (>= 2.36), tzdata" >build/package/$name/DEBIAN/control
  dpkg-deb --build build/package/$name build/package
done
"""


class Release(unittest.TestCase):
    def setUp(self):
        self.checkout = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="paxledger-release-")))
        self.files = subprocess.check_output(["git", "ls-files", ":!tests", ":!*.png", ":!*.svg"], cwd=ROOT, text=True).splitlines()
        for name in self.files:
            (self.checkout / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(pathlib.Path(ROOT, name), self.checkout / name)

    def run_in_checkout(self, *words, code=0, folder="."):
        done = subprocess.run(words, cwd=self.checkout / folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def test_a_new_version_leaves_the_old_one_in_no_package_or_command(self):
        project = self.checkout / "CMakeLists.txt"
        project.write_text(project.read_text().replace(f"VERSION {VERSION}", "VERSION 12.34.5"))
        self.assertIn("Chart.yaml does not say 12.34.5", self.run_in_checkout("ops/package/release", code=1))
        self.run_in_checkout("ops/version")
        self.assertEqual(self.run_in_checkout("ops/version", "--check", code=1), "docs/releases.md has no section 12.34.5: write its release notes\n")
        self.assertIn("find_package(paxledger 12.34 ", (self.checkout / "clients/cpp/CMakeLists.txt").read_text())
        # Prose may say what a release did, and a lock file has the versions of other packages.
        old = re.compile(rf"(?i)(?:paxledger\S*|version\W+|--program |release \[){re.escape(VERSION)}\b".encode())
        self.assertEqual([name for name in self.files if name != "docs/releases.md" and not name.endswith("package-lock.json")
                          and old.search((self.checkout / name).read_bytes())], [])

    def test_one_command_writes_all_packages_with_checksums_and_dependencies(self):
        (self.checkout / "ops/install-packages").write_text("#!/bin/sh\n")
        (self.checkout / "ops/package/build").write_text(BUILD)
        self.run_in_checkout("git", "init")
        self.run_in_checkout("git", "add", "api/openapi.yaml", "clients")
        (self.checkout / "clients/typescript/node_modules").symlink_to(pathlib.Path(ROOT, "clients/typescript/node_modules"))
        for stale in ("build/dist/stale.deb", "clients/typescript/dist/stale.js", "clients/python/src/paxledger/stale.py", "clients/go/stale.go"):
            (self.checkout / stale).parent.mkdir(parents=True, exist_ok=True)
            (self.checkout / stale).touch()
        self.assertIn("run ops/package/build", self.run_in_checkout("ops/package/release", "--no-build", code=1))
        self.run_in_checkout("ops/package/release", "--no-test")
        self.assertEqual((self.checkout / "build-arguments").read_text(), "--no-test\n")

        dist = self.checkout / "build/dist"
        manual = pathlib.Path(ROOT, "docs/operating/install.md").read_text(encoding="utf-8")
        documented = re.findall(r"`(\S+)`", "".join(re.findall(r"^\| [^|]*", manual.split("\n## Build all packages\n")[1].split("\n## ")[0], re.M)))
        self.assertCountEqual([path.name for path in dist.iterdir()], documented)
        checked = self.run_in_checkout("sha256sum", "--check", "SHA256SUMS", folder=dist).splitlines()
        self.assertCountEqual(checked, [f"{name}: OK" for name in documented if name != "SHA256SUMS"])

        stem = f"paxledger-{VERSION}"
        contents = {f"{stem}-py3-none-any.whl": "paxledger/py.typed", f"{stem}.jar": "io/paxledger/Client.class",
                    f"{stem}.tgz": "package/dist/cjs/index.js", f"paxledger-go-{VERSION}.tar.gz": f"paxledger-go-{VERSION}/go.mod"}
        for name, wanted in contents.items():
            is_zip = name.endswith((".whl", ".jar"))
            with (zipfile.ZipFile if is_zip else tarfile.open)(dist / name) as archive:
                members = archive.namelist() if is_zip else archive.getnames()
            self.assertIn(wanted, members)
            self.assertEqual([member for member in members if "stale" in member or "node_modules" in member], [])

        dependencies = (dist / "DEPENDENCIES.tsv").read_text()
        for row in (r"paxledger_\S+deb\tneeds\tlibc6 \(>= 2\.36\)", r"paxledger_\S+deb\tcontains\tpreact \d", r"\S+whl\tneeds\thttpx",
                    r"\S+tgz\tneeds\tnothing", r"\S+pom\tneeds\t\S+jackson-databind \d", r"paxledger-go\S+\tneeds\tnothing"):
            self.assertRegex(dependencies, "\n" + row)


if __name__ == "__main__":
    unittest.main()
