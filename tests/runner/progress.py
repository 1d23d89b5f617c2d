"""Remembers which tests have passed, and on which programs, so that an interrupted run can be continued."""
import functools
import hashlib
import os
import re
import subprocess

from catalog import Test

# What compiled tests read from the checkout.
DATA_OF_PROGRAMS = ("tests/traces", "tests/files/samples")
PASSED = re.compile(r" *\d+/\d+ Test +#(\d+): (\S+).* Passed +([\d.]+) sec")


def digest_of_files(paths: list[str]) -> str:
    digest = hashlib.sha256()
    for path in sorted(filter(os.path.isfile, paths)):
        with open(path, "rb") as file:
            digest.update(path.encode() + hashlib.file_digest(file, "sha256").digest())
    return digest.hexdigest()


class Fingerprints:
    """What a test's result depends on: its programs, the switches in its environment, and the files that it may read."""

    def __init__(self, root: str, build: str) -> None:
        self.root, self.build = root, build
        self.of_target = functools.cache(self._of_target)
        self.of_checkout = functools.cache(self._of_checkout)

    def of(self, test: Test) -> str:
        switches = sorted(f"{name}={value}" for name, value in os.environ.items() if name.startswith("PAXLEDGER_"))
        files = self.of_checkout(() if test.is_script else DATA_OF_PROGRAMS)
        parts = [*map(self.of_target, sorted(test.targets)), files, *switches, test.command]
        return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:24]

    def _of_target(self, target: str) -> str:
        return digest_of_files([os.path.join(self.build, "bin", target + suffix) for suffix in ("", ".so")])

    def _of_checkout(self, folders: tuple[str, ...]) -> str:
        listed = subprocess.run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", *folders], cwd=self.root,
                                capture_output=True, text=True, check=False)
        if listed.returncode != 0:
            return os.urandom(16).hex()  # without git, the files are not known, so no pass counts later
        return digest_of_files([os.path.join(self.root, path) for path in listed.stdout.split("\0")])


class PassedTests:
    """One line for each pass: the fingerprint, the seconds and the name. A line is written at once, so it survives a killed run."""

    def __init__(self, path: str) -> None:
        self.path = path

    def read(self) -> dict[tuple[str, str], float]:
        """The seconds, by name and fingerprint."""
        if not os.path.exists(self.path):
            return {}
        with open(self.path, encoding="utf-8") as file:
            rows = [line.removesuffix("\n").split(" ", 2) for line in file if line.endswith("\n")]
        return {(row[2], row[0]): float(row[1]) for row in rows if len(row) == 3}

    def add(self, name: str, fingerprint: str, seconds: float) -> None:
        with open(self.path, "a", encoding="utf-8") as file:
            file.write(f"{fingerprint} {seconds} {name}\n")

    def forget(self, names: set[str]) -> None:
        """For tests that run again: a pass must not outlive a later failure."""
        kept = {key: seconds for key, seconds in self.read().items() if key[0] not in names}
        with open(self.path + ".new", "w", encoding="utf-8") as file:
            file.writelines(f"{fingerprint} {seconds} {name}\n" for (name, fingerprint), seconds in kept.items())
        os.replace(self.path + ".new", self.path)


def passed_in(line: str, running: dict[int, Test]) -> tuple[Test, float] | None:
    """The test that a line of ctest's output reports as passed, and its seconds."""
    match = PASSED.match(line)
    if match is None or (test := running.get(int(match[1]))) is None:
        return None
    # ctest cuts long names, and pads short ones with dots.
    return (test, float(match[3])) if test.name.startswith(match[2].rstrip(".")) else None
