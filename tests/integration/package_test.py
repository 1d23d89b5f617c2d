"""What is installed: programs, what runs them as a service, and a client library that others build against."""
import json
import os
import re
import socket
import subprocess
import tempfile
import unittest

from cluster import BIN, ROOT, Cluster, by_size, until

BUILD = os.path.dirname(BIN)
UNITS = ("paxledger.service", "paxledger@.service", "paxledger-backup.service", "paxledger-export@.service")

PROGRAM = r"""
#include <cstdio>
#include "api/client.h"

int main(int, char** argv) {
  auto client = paxledger::Client::Create({.endpoints = {argv[1]}, .ca_file = argv[2], .api_key = argv[3]});
  if (!client.ok()) return 2;
  const paxledger::ClientAnswer answer = (*client)->Call(
      {.method = paxledger::HttpMethod::kPost,
       .target = "/v1/ledgers/main/transfers",
       .body = R"({"id": "from-outside", "debit_account": "alice", "credit_account": "bob", "amount": "5"})"});
  std::puts(answer.body.c_str());
  return answer.http_status == 201 ? 0 : 1;
}
"""


class PackageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.prefix = os.path.join(folder.name, "usr")
        subprocess.run(["cmake", "--install", BUILD, "--prefix", cls.prefix, "--strip"], check=True, stdout=subprocess.DEVNULL)

    def installed(self, *path):
        return os.path.join(self.prefix, *path)

    def test_programs_run_and_hold_no_path_of_the_build(self):
        with open(os.path.join(ROOT, "CMakeLists.txt"), encoding="utf-8") as file:
            version = re.escape(re.search(r"project\(paxledger VERSION (\S+)", file.read())[1])
        for name in ("ledgerd", "ledgerctl"):
            said = subprocess.run([self.installed("bin", name), "--version"], capture_output=True, text=True, check=True).stdout
            self.assertRegex(said, rf"^{name} {version} \((commit [0-9a-f]+(\+changes)?, )?format level \d+\)\n$")
        # The root counts wherever it begins a path, but not inside other words: /work is in base/work_thread.cc, /repo in every /reports.
        below = [re.escape(path.encode()) for path in (BUILD, *(os.path.join(ROOT, entry) for entry in os.listdir(ROOT)))]
        root = rb"""(?<![^\0\s"'=:;])%s(?![^\0\s"':;/])""" % re.escape(ROOT.encode())
        any_path = re.compile(b"(?:%s)[ -~]{0,80}" % b"|".join([*below, root]))
        for planted in (ROOT, f"\0{ROOT}\0", f'"{ROOT}/gone.cc"', f"-I{ROOT}/base", BUILD):
            self.assertRegex(planted.encode(), any_path)
        for folder, _, names in os.walk(self.prefix):
            for name in names:
                with open(os.path.join(folder, name), "rb") as file:
                    self.assertEqual(any_path.findall(file.read())[:5], [], os.path.join(folder, name))

    def test_the_chart_and_its_manifest_are_installed(self):
        for name in ("chart", "kubernetes.yaml"):
            subprocess.run(["diff", "--recursive", "--exclude=__pycache__", os.path.join(ROOT, "ops", "package", name),
                            self.installed("share", "paxledger", name)], check=True)

    def test_units_are_sound(self):
        units = []
        for name in UNITS:
            path = self.installed("lib", "systemd", "system", name)
            with open(path, encoding="utf-8") as file:
                self.assertIn(f"ExecStart={self.prefix}/bin/", file.read())
            units.append(path)
        done = subprocess.run(["systemd-analyze", "verify", "--man=no", *units], capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_the_two_units_of_a_node_differ_only_in_their_folders(self):
        def settings(name):
            with open(self.installed("lib", "systemd", "system", name), encoding="utf-8") as file:
                return "".join(line for line in file if not line.startswith("#"))

        self.assertEqual(re.sub("(-nodes/|/| )%i", "", settings("paxledger@.service")), settings("paxledger.service"))

    def test_installations_at_the_same_time_keep_their_own_prefixes(self):
        with tempfile.TemporaryDirectory() as folder:
            prefixes = [os.path.join(folder, f"prefix-{number}") for number in range(8)]
            running = [subprocess.Popen(["cmake", "--install", BUILD, "--prefix", prefix, "--component", "server"], stdout=subprocess.DEVNULL)
                       for prefix in prefixes]
            self.assertEqual([process.wait() for process in running], [0] * len(prefixes))
            for prefix in prefixes:
                for name in UNITS:
                    with open(os.path.join(prefix, "lib", "systemd", "system", name), encoding="utf-8") as file:
                        self.assertIn(f"ExecStart={prefix}/bin/", file.read())

    def test_texts_have_every_command(self):
        with open(self.installed("share", "man", "man1", "ledgerctl.1"), encoding="utf-8") as file:
            page = file.read()
        for heading in ("LEDGERCTL AUDIT RUN", "LEDGERCTL BACKUP VERIFY", "LEDGERCTL TRANSFER"):
            self.assertIn(heading, page)
        completion = self.installed("share", "bash-completion", "completions", "ledgerctl")
        for words, expected in ((["ledgerctl", "au"], "audit"), (["ledgerctl", "backup", "ver"], "verify"),
                                (["ledgerctl", "backup", "run", "--rec"], "--recipient"), (["ledgerctl", "account", "cr"], "create"),
                                (["ledgerctl", "--ledger", "audit", "transfer", "capture", "h", "--k"], "--keep-rest"),
                                (["ledgerctl", "transfer", "void", "h", "--am"], "")):
            script = f'source "$0"; COMP_WORDS=({" ".join(words)}); COMP_CWORD={len(words) - 1}; _ledgerctl; echo "${{COMPREPLY[*]}}"'
            done = subprocess.run(["bash", "-c", script, completion], capture_output=True, text=True, check=True)
            self.assertEqual(done.stdout.strip(), expected, done.stderr)

    def test_a_program_outside_posts_a_transfer(self):
        self.build_and_pay("find_package(paxledger 0.9 REQUIRED)")
        if by_size(False, True):  # it compiles the library
            head = subprocess.run(["git", "-C", ROOT, "rev-parse", "HEAD"], capture_output=True, text=True, check=True).stdout.strip()
            self.build_and_pay(f"include(FetchContent)\nFetchContent_Declare(paxledger GIT_REPOSITORY {ROOT} GIT_TAG {head})\n"
                               "FetchContent_MakeAvailable(paxledger)")

    def build_and_pay(self, finding):
        with tempfile.TemporaryDirectory() as folder, Cluster() as cluster:
            with open(os.path.join(folder, "main.cc"), "w", encoding="utf-8") as file:
                file.write(PROGRAM)
            with open(os.path.join(folder, "CMakeLists.txt"), "w", encoding="utf-8") as file:
                file.write(f"cmake_minimum_required(VERSION 3.25)\nproject(outside CXX)\n{finding}\n"
                           "add_executable(outside main.cc)\ntarget_link_libraries(outside PRIVATE paxledger::client)\n")
            build = os.path.join(folder, "build")
            for command in (["cmake", "-S", folder, "-B", build, f"-DCMAKE_PREFIX_PATH={self.prefix}"],
                            ["cmake", "--build", build, "--target", "outside", "--parallel", "2"]):
                done = subprocess.run(command, capture_output=True, text=True, check=False)
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            cluster.start()
            cluster.wait_ready()
            for account in ("alice", "bob"):
                cluster.open_account(account)
            with open(cluster.key_file, encoding="utf-8") as file:
                key = file.read().strip()
            done = subprocess.run([os.path.join(build, "outside"), f"https://127.0.0.1:{cluster.https['dc1']}", cluster.ca, key],
                                  capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            self.assertEqual(json.loads(done.stdout)["id"], "from-outside")
            self.assertEqual(cluster.balance("dc2", "bob"), 5)


class ServiceTest(unittest.TestCase):
    def test_the_service_manager_hears_how_it_is(self):
        with Cluster(names=("dc1",)) as cluster, socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            path = os.path.join(cluster.folder, "notify")
            manager.bind(path)
            manager.settimeout(20)
            cluster.environment["dc1"] = {"NOTIFY_SOCKET": path, "WATCHDOG_USEC": "3000000"}
            cluster.start()
            self.assertEqual(manager.recv(4096), b"READY=1")
            cluster.wait_ready()
            for _ in range(3):
                self.assertEqual(manager.recv(4096), b"WATCHDOG=1")
            self.assertEqual(cluster.stop("dc1")[0], 0)
            said = []
            until(lambda: said.append(manager.recv(4096)) or said[-1] == b"STOPPING=1", 10, "it says that it stops")


if __name__ == "__main__":
    unittest.main()
