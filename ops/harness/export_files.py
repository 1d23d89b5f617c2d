"""Reads the files of `ledgerctl export run`, as docs/reference/warehouse-schema.md describes them."""
import json
import os
import pathlib
import re
import shutil
import subprocess

from local_cluster import ROOT

TOOLS = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "paxledger/duckdb/bin"
DUCKDB = shutil.which("duckdb", path=str(TOOLS)) or shutil.which("duckdb")


def manifests(folder):
    """Of the windows that no restore has undone."""
    valid = []
    for path in sorted(pathlib.Path(folder).glob("manifests/*.json")):
        manifest = json.loads(path.read_text(encoding="utf-8"))
        if manifest["keeps_through"] is not None:
            valid = [one for one in valid if one["window_number"] <= manifest["keeps_through"]]
        valid.append(manifest)
    return valid


def files(folder, table=None):
    return [os.path.join(folder, file["name"]) for manifest in manifests(folder) for file in manifest["files"] if table in (None, file["table"])]


def text_of(*paths):
    return subprocess.run(["zstd", "-dc", *paths], capture_output=True, check=True).stdout.decode() if paths else ""


def rows(folder, table):
    return [json.loads(line) for line in text_of(*files(folder, table)).split("\n")[:-1]]


def duckdb(folder, query):
    """Runs the manual's recipe in the export's folder, and returns the rows of `query`."""
    recipe = pathlib.Path(ROOT, "ops/package/warehouse-duckdb.sql").read_text(encoding="utf-8")
    done = subprocess.run([DUCKDB, "-bail", "-json"], input=f"{recipe}\n{query};", cwd=folder, capture_output=True, encoding="utf-8", check=False)
    assert done.returncode == 0, done.stderr
    return json.loads(re.sub(r"^\[\{\]", "[]", done.stdout) or "[]")
