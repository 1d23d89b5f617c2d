#!/usr/bin/env python3
"""Lists the parts of our programs as SPDX 2.3 (JSON): each Debian package whose library a program loads, or whose headers went into it,
the C++ standard library that the package includes, and each package of npm that is in the console.

usage: parts.py --version VERSION PROGRAM... > paxledger.spdx.json
"""
from __future__ import annotations

import argparse
import datetime
import hashlib
import json
import os
import platform
import re
import subprocess

# Whose code is compiled in, without a library of their own.
HEADERS = ["/usr/include/boost/version.hpp", "/usr/include/absl/base/config.h"]
CONSOLE_LOCK = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "console", "package-lock.json")


def run(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def packages_of(programs: list[str]) -> set[str]:
    libraries = {os.path.realpath(path) for program in programs for path in re.findall(r"=> (/\S+)", run("ldd", program))}
    # Debian 12 names some files by where they were before /lib became /usr/lib. So some of these paths are in no package.
    paths = sorted({*HEADERS, *libraries, *(library.removeprefix("/usr") for library in libraries)})
    done = subprocess.run(["dpkg-query", "--search", *paths], capture_output=True, text=True, check=False)
    return set(re.findall(r"^([^\s:]+)(?::\w+)?: /", done.stdout, re.M))


def describe(package: str) -> dict[str, object]:
    said = run("dpkg-query", "--show", "--showformat", "${Version}\t${source:Package}\t${Homepage}\n", package)
    version, source, homepage = said.splitlines()[0].split("\t")
    system = platform.freedesktop_os_release()
    distribution = f"{system['ID']}-{system.get('VERSION_ID', 'unstable')}"
    return {
        "SPDXID": "SPDXRef-" + re.sub(r"[^A-Za-z0-9.-]", "-", package),
        "name": package,
        "versionInfo": version,
        "supplier": f"Organization: {system['ID'].title()}",
        "downloadLocation": homepage or "NOASSERTION",
        "filesAnalyzed": False,
        "licenseConcluded": "NOASSERTION",
        "licenseDeclared": "NOASSERTION",
        "copyrightText": "NOASSERTION",
        "externalRefs": [{"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl",
                          "referenceLocator": f"pkg:deb/{system['ID']}/{source}@{version.replace('+', '%2B')}?distro={distribution}"}],
    }


def standard_library(version: str) -> dict[str, object]:
    return {"SPDXID": "SPDXRef-bundled-libstdcxx", "name": "libstdc++", "versionInfo": version, "supplier": "NOASSERTION",
            "downloadLocation": "https://gcc.gnu.org/", "filesAnalyzed": False, "licenseConcluded": "NOASSERTION",
            "licenseDeclared": "GPL-3.0-or-later WITH GCC-exception-3.1", "copyrightText": "NOASSERTION"}


def console_parts() -> list[dict[str, object]]:
    with open(CONSOLE_LOCK, encoding="utf-8") as file:
        locked = json.load(file)["packages"]
    return [{
        "SPDXID": "SPDXRef-npm-" + re.sub(r"[^A-Za-z0-9.-]", "-", name),
        "name": name,
        "versionInfo": package["version"],
        "supplier": "NOASSERTION",
        "downloadLocation": "NOASSERTION",
        "filesAnalyzed": False,
        "licenseConcluded": "NOASSERTION",
        "licenseDeclared": package.get("license", "NOASSERTION"),
        "copyrightText": "NOASSERTION",
        "externalRefs": [{"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl",
                          "referenceLocator": f"pkg:npm/{name}@{package['version']}"}],
    } for name in sorted(locked[""]["dependencies"]) for package in [locked[f"node_modules/{name}"]]]


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--version", required=True)
    parser.add_argument("programs", nargs="+")
    options = parser.parse_args()
    parts = [describe(package) for package in sorted(packages_of(options.programs))] + console_parts()
    parts.append(standard_library(run("g++", "-dumpfullversion").strip()))
    digest = hashlib.sha256(json.dumps(parts).encode()).hexdigest()
    own = {"SPDXID": "SPDXRef-paxledger", "name": "paxledger", "versionInfo": options.version, "supplier": "NOASSERTION",
           "downloadLocation": "NOASSERTION", "filesAnalyzed": False, "licenseConcluded": "Apache-2.0", "licenseDeclared": "Apache-2.0",
           "copyrightText": "NOASSERTION"}
    # The time of the release where the build says it, so that the same build gives the same file.
    epoch = int(os.environ.get("SOURCE_DATE_EPOCH", datetime.datetime.now(datetime.timezone.utc).timestamp()))
    print(json.dumps({
        "spdxVersion": "SPDX-2.3",
        "dataLicense": "CC0-1.0",
        "SPDXID": "SPDXRef-DOCUMENT",
        "name": f"paxledger-{options.version}",
        "documentNamespace": f"https://spdx.org/spdxdocs/paxledger-{options.version}-{digest}",
        "creationInfo": {"created": datetime.datetime.fromtimestamp(epoch, datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ"),
                         "creators": ["Tool: paxledger-parts"]},
        "packages": [own, *parts],
        "relationships": [{"spdxElementId": "SPDXRef-DOCUMENT", "relationshipType": "DESCRIBES", "relatedSpdxElement": "SPDXRef-paxledger"},
                          *({"spdxElementId": "SPDXRef-paxledger", "relationshipType": "DEPENDS_ON", "relatedSpdxElement": part["SPDXID"]}
                            for part in parts)],
    }, indent=1))


if __name__ == "__main__":
    main()
