#!/usr/bin/env python3
"""Lists what each package of a release needs at run time, and the libraries that the console has built in, as tab-separated values.

usage: ops/package/dependencies.py FOLDER    (written by ops/package/release)
"""
from __future__ import annotations

import email
import json
import pathlib
import subprocess
import sys
import tarfile
import zipfile
from xml.etree import ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[2]


def of_debian(path: pathlib.Path) -> list[str]:
    depends = subprocess.run(["dpkg-deb", "--field", str(path), "Depends"], check=True, capture_output=True, text=True).stdout
    return [one.strip() for one in depends.split(",")]


def of_console() -> list[str]:
    packages = json.loads((ROOT / "console/package-lock.json").read_text(encoding="utf-8"))["packages"]
    return [f"{name.rpartition('node_modules/')[2]} {package['version']}" for name, package in packages.items() if name and not package.get("dev")]


def of_wheel(path: pathlib.Path) -> list[str]:
    with zipfile.ZipFile(path) as wheel:
        (name,) = [name for name in wheel.namelist() if name.endswith(".dist-info/METADATA")]
        return email.message_from_bytes(wheel.read(name)).get_all("Requires-Dist", [])


def text_in_archive(path: pathlib.Path, name: str) -> str:
    with tarfile.open(path) as archive:
        member = archive.extractfile(name)
        return "" if member is None else member.read().decode()


def of_npm(path: pathlib.Path) -> list[str]:
    package = json.loads(text_in_archive(path, "package/package.json"))
    return [f"{name} {version}" for name, version in package.get("dependencies", {}).items()]


def of_go(path: pathlib.Path) -> list[str]:
    lines = text_in_archive(path, path.name.removesuffix(".tar.gz") + "/go.mod").splitlines()
    return [line.removeprefix("require").strip() for line in lines if " v" in line]


def of_maven(path: pathlib.Path) -> list[str]:
    project = ElementTree.parse(path).getroot()
    properties = {"${" + one.tag.partition("}")[2] + "}": one.text for one in project.findall("{*}properties/*")}
    found = []
    for dependency in project.findall("{*}dependencies/{*}dependency"):
        group, artifact, version = (dependency.findtext("{*}" + name, "") for name in ("groupId", "artifactId", "version"))
        found.append(f"{group}:{artifact} {properties.get(version, version)}")
    return found


def main(folder: pathlib.Path) -> None:
    print("package\tkind\tdependency")
    for pattern, read in (("*.deb", of_debian), ("*.whl", of_wheel), ("*.tgz", of_npm), ("*-go-*.tar.gz", of_go), ("*.pom", of_maven)):
        for path in sorted(folder.glob(pattern)):
            rows = [("needs", one) for one in read(path)]
            if path.match("paxledger_*.deb"):
                rows += [("contains", one) for one in of_console()]
            for kind, dependency in rows or [("needs", "nothing")]:
                print(path.name, kind, dependency, sep="\t")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]))
