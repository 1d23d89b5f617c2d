"""The examples of clients/, built as their users build them. What is built stays beside the programs until a source changes."""
import fcntl
import glob
import hashlib
import os
import shutil
import subprocess

from cluster import BIN, ROOT

CLIENTS = os.path.join(ROOT, "clients")
PACKAGE = os.path.join(CLIENTS, "typescript")
QUICKTYPE = os.path.join(ROOT, "tests", "npm", "generator", "node_modules", ".bin", "quicktype")
FOLDER = os.path.join(os.path.dirname(BIN), "client-examples")
TSC = [os.path.join(PACKAGE, "node_modules", ".bin", "tsc"), "--strict", "--target", "es2022", "--module", "nodenext", "--skipLibCheck",
       "--types", "node", "--typeRoots", os.path.join(PACKAGE, "node_modules", "@types")]


def run(folder, *words, **variables):
    environment = {**os.environ, "npm_config_update_notifier": "false", **variables}
    done = subprocess.run(words, cwd=folder, env=environment, capture_output=True, text=True, timeout=600, check=False)
    assert done.returncode == 0, f"{' '.join(words)} (has ops/install-packages run?):\n{done.stdout}\n{done.stderr}"
    return done.stdout


def generate(folder, *arguments):
    """Types of all schemas of the contract, by quicktype."""
    with open(os.path.join(folder, "contract.json"), "w", encoding="utf-8") as file:
        file.write(run(ROOT, os.path.join(CLIENTS, "json_schema.py")))
    run(folder, QUICKTYPE, "--quiet", "--src-lang", "schema", "contract.json", *arguments)


def build_typescript(folder):
    """The package is packed and installed; the example and its tests are compiled against that."""
    run(PACKAGE, "npm", "pack", "--pack-destination", folder)
    with open(os.path.join(folder, "package.json"), "w", encoding="utf-8") as file:
        file.write('{"type": "module"}\n')
    run(folder, "npm", "install", "--offline", "--no-audit", *glob.glob(os.path.join(folder, "*.tgz")))
    sources = [shutil.copy(path, folder) for part in ("example", "test") for path in glob.glob(os.path.join(PACKAGE, part, "*.ts"))]
    run(folder, *TSC, *sources)


def build_go(folder):
    for name in ("go.mod", "pay.go"):
        shutil.copy(os.path.join(CLIENTS, "go", name), folder)
    generate(folder, "--package", "main", "--out", "types.go")
    # Go's own packages come compiled for gcc. Without it they are compiled anew, which takes a while.
    cgo = "1" if shutil.which("gcc") else "0"
    run(folder, "go", "vet", CGO_ENABLED=cgo)
    run(folder, "go", "build", "-buildvcs=false", "-o", "pay", CGO_ENABLED=cgo)


def examples():
    """By language, the words that start its example."""
    digest = hashlib.sha256()
    patterns = ("api/openapi.yaml", "tests/npm/generator/*.json", "tests/integration/client_programs.py", "clients/*.py", "clients/go/*",
                "clients/typescript/*.json", "clients/typescript/[est]*/*.ts")
    for path in sorted(path for pattern in patterns for path in glob.glob(os.path.join(ROOT, pattern))):
        if not path.endswith("contract.ts"):  # it is made
            with open(path, "rb") as file:
                digest.update(file.read())
    mark = os.path.join(FOLDER, digest.hexdigest())
    with open(FOLDER + ".lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(mark):
            shutil.rmtree(FOLDER, ignore_errors=True)
            for name, build in (("typescript", build_typescript), ("go", build_go)):
                os.makedirs(os.path.join(FOLDER, name))
                build(os.path.join(FOLDER, name))
            os.mkdir(mark)
    return {"C++": [os.path.join(BIN, "client_example")], "TypeScript": ["node", os.path.join(FOLDER, "typescript", "pay.js")],
            "Go": [os.path.join(FOLDER, "go", "pay")]}
