"""The SDKs, installed from their packages in empty projects, with their examples and client_drivers/.

What is built stays beside the programs until a source changes.
"""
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
DRIVERS = os.path.join(ROOT, "tests", "integration", "client_drivers")
FOLDER = os.path.join(os.path.dirname(BIN), "client-examples")
TSC = [os.path.join(PACKAGE, "node_modules", ".bin", "tsc"), "--strict", "--target", "es2022", "--module", "nodenext", "--skipLibCheck",
       "--types", "node", "--typeRoots", os.path.join(PACKAGE, "node_modules", "@types")]
JACKSON = [f"/usr/share/java/jackson-{part}.jar" for part in ("core", "databind", "annotations")]
# Go's own packages come compiled for gcc. Without it they are compiled anew, which takes a while.
GO_SETTINGS = {"CGO_ENABLED": "1" if shutil.which("gcc") else "0", "GOFLAGS": "-buildvcs=false", "GOPROXY": "off"}
PYTHON = os.path.join(FOLDER, "python", "venv", "bin", "python")
# The short programs of the tests start sooner with these flags.
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", ":".join([f"{FOLDER}/java", f"{FOLDER}/java/paxledger.jar", *JACKSON])]
IGNORED = shutil.ignore_patterns("__pycache__", "build", "target", "*.egg-info", ".mypy_cache")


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


def copy_sdk(language, folder):
    """Building a package leaves files in its folder."""
    return shutil.copytree(os.path.join(CLIENTS, language), os.path.join(folder, "clients", language), ignore=IGNORED)


def new_venv(folder):
    """It sees Debian's httpx and xxhash, because the tests do not use PyPI."""
    run(folder, "/usr/bin/python3", "-m", "venv", "--system-site-packages", "--without-pip", "venv")
    return [os.path.join(folder, "venv", "bin", "python"), "-m", "pip", "install", "--no-index", "--no-build-isolation"]


def build_typescript(folder):
    run(PACKAGE, "npm", "pack", "--pack-destination", folder)
    with open(os.path.join(folder, "package.json"), "w", encoding="utf-8") as file:
        file.write('{"type": "module"}\n')
    run(folder, "npm", "install", "--offline", "--no-audit", *glob.glob(os.path.join(folder, "*.tgz")))
    sources = [path for part in (f"{PACKAGE}/example", f"{PACKAGE}/test", DRIVERS) for path in glob.glob(os.path.join(part, "*.ts"))]
    run(folder, *TSC, *(shutil.copy(path, folder) for path in sources))


def build_python(folder):
    run(copy_sdk("python", folder), "/usr/bin/python3", "-m", "build", "--wheel", "--no-isolation", "--outdir", folder)
    run(folder, *new_venv(folder), *glob.glob(os.path.join(folder, "*.whl")))
    shutil.rmtree(os.path.join(folder, "clients"))


def build_go(folder):
    run(folder, "go", "mod", "init", "project")
    run(folder, "go", "mod", "edit", "-require=paxledger@v0.0.0", f"-replace=paxledger={CLIENTS}/go")
    for name, source in (("pay", f"{CLIENTS}/go/examples/pay/main.go"), ("marketplace", f"{CLIENTS}/go/examples/marketplace/main.go"),
                         ("driver", f"{DRIVERS}/driver.go")):
        run(folder, "go", "build", "-o", name, shutil.copy(source, os.path.join(folder, name + ".go")), **GO_SETTINGS)


def build_java(folder):
    sdk = copy_sdk("java", folder)
    with open(os.path.join(sdk, "settings.xml"), "w", encoding="utf-8") as file:  # Debian's libraries stand in for Maven Central
        file.write(f"<settings><localRepository>{sdk}/repository</localRepository><mirrors><mirror><id>debian</id><mirrorOf>*</mirrorOf>"
                   "<url>file:///usr/share/maven-repo</url></mirror></mirrors></settings>")
    run(sdk, "mvn", "--quiet", "--batch-mode", "--settings", "settings.xml", "-Djackson.version=2.x", "package")
    (jar,) = glob.glob(os.path.join(sdk, "target", "*.jar"))
    shutil.move(jar, os.path.join(folder, "paxledger.jar"))
    shutil.rmtree(os.path.join(folder, "clients"))
    run(folder, "javac", *JAVA[-2:], "-d", ".", f"{DRIVERS}/Driver.java", *glob.glob(f"{CLIENTS}/java/examples/*.java"))


def install():
    digest = hashlib.sha256()
    sources = run(ROOT, "git", "ls-files", "--cached", "--others", "--exclude-standard", "api/openapi.yaml", "clients", DRIVERS, __file__)
    for path in sorted(set(sources.splitlines())):
        if os.path.exists(os.path.join(ROOT, path)):
            with open(os.path.join(ROOT, path), "rb") as file:
                digest.update(file.read())
    mark = os.path.join(FOLDER, digest.hexdigest())
    with open(FOLDER + ".lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(mark):
            shutil.rmtree(FOLDER, ignore_errors=True)
            for name, build in (("typescript", build_typescript), ("python", build_python), ("go", build_go), ("java", build_java)):
                os.makedirs(os.path.join(FOLDER, name))
                build(os.path.join(FOLDER, name))
            os.mkdir(mark)


def examples():
    """By client, the words that start its example `pay`."""
    install()
    return {"C++": [os.path.join(BIN, "client_example")], "TypeScript": ["node", f"{FOLDER}/typescript/pay.js"],
            "Python": [PYTHON, f"{CLIENTS}/python/examples/pay.py"], "asyncio": [PYTHON, f"{CLIENTS}/python/examples/pay_async.py"],
            "Go": [f"{FOLDER}/go/pay"], "Java": [*JAVA, "Pay"]}


def drivers():
    """By client, the words that start its driver."""
    install()
    return {"C++": [os.path.join(BIN, "client_driver")], "TypeScript": ["node", f"{FOLDER}/typescript/driver.js"],
            "Python": [PYTHON, f"{DRIVERS}/driver.py"], "asyncio": [PYTHON, f"{DRIVERS}/driver.py", "--async"],
            "Go": [f"{FOLDER}/go/driver"], "Java": [*JAVA, "Driver"]}
