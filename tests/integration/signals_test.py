#!/usr/bin/env python3
"""What a terminal, a shell or a service manager may do to a node: nothing but SIGKILL ends one that serves without a drain."""
import os
import resource
import signal
import subprocess
import time
import unittest

from cluster import Cluster, program, until
from payers import Payers, open_accounts

ENDS = ("SIGTERM", "SIGINT", "SIGQUIT", "SIGPWR", "SIGXCPU")
HARMLESS = ("SIGHUP", "SIGUSR1", "SIGUSR2", "SIGALRM", "SIGVTALRM", "SIGPROF", "SIGPOLL", "SIGPIPE", "SIGXFSZ", "SIGTTIN",
            "SIGTTOU", "SIGRTMIN", "SIGRTMAX")


def number(name):
    return getattr(signal, name)


class Serving(unittest.TestCase):
    """One data centre of three is signalled under load."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster()
        cls.cluster.start()
        cls.cluster.wait_ready()
        open_accounts(cls.cluster)

    @classmethod
    def tearDownClass(cls):
        cls.cluster.__exit__()

    def signal(self, *names):
        for name in names:
            self.cluster.processes["dc1"].send_signal(number(name))

    def test_goes_on_after_what_asks_for_no_end(self):
        payers = Payers(self.cluster, ["dc1"], 2, "on")
        for name in HARMLESS:
            with self.subTest(name):
                self.signal(name)
                time.sleep(0.1)
                self.assertIsNone(self.cluster.processes["dc1"].poll(), name)
        payers.stop()
        self.assertEqual(payers.others, [])
        self.assertIn("signal=SIGUSR1", self.cluster.log("dc1"))

    def test_a_hang_up_reads_the_log_level_again(self):
        before = len(self.cluster.log("dc1"))

        def said(words):
            return until(lambda: words in self.cluster.log("dc1")[before:], 5, words)

        self.cluster.write_config("dc1", log_level="warn")
        self.signal("SIGHUP")
        said("signal=SIGHUP")
        time.sleep(0.3)
        self.signal("SIGUSR1")  # worth no line now
        self.cluster.write_config("dc1", log_level="nonsense")
        self.signal("SIGHUP")
        said("keeps its previous configuration")
        self.cluster.write_config("dc1")
        self.signal("SIGHUP")
        time.sleep(0.3)
        self.signal("SIGUSR2")
        said("signal=SIGUSR2")
        self.assertNotIn("signal=SIGUSR1", self.cluster.log("dc1")[before:])

    def test_drains_whoever_asks_for_an_end(self):
        for name in ENDS:
            with self.subTest(name):
                self.cluster.wait_ready("dc1")
                before = len(self.cluster.log("dc1"))
                self.signal(name)
                until(lambda: "draining" in self.cluster.log("dc1")[before:], 5, f"{name} is heard")
                self.signal(name, "SIGHUP", "SIGINT", "SIGTERM")  # whoever is impatient changes nothing
                self.assertEqual(self.cluster.end_of("dc1"), 0)
                said = self.cluster.log("dc1")[before:]
                self.assertIn(f"draining signal={name}", said)
                self.assertIn("ledgerd: stopped", said)
                self.cluster.start("dc1")
        self.cluster.wait_ready("dc1")


class Starting(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster()
        self.addCleanup(self.cluster.__exit__)

    def start(self, command, **streams):
        return subprocess.Popen(["sh", "-c", command, "sh", program("ledgerd"), "run", "--config",
                                 self.cluster.config_path("dc1")], **streams)

    def test_an_end_while_it_looks_for_its_cluster(self):
        """A node that joins asks for minutes where nobody answers."""
        self.cluster.prepare("dc1-b", "dc1")
        for name in ENDS:
            with self.subTest(name):
                self.cluster.start("dc1-b")
                until(lambda: "is not responding" in self.cluster.log("dc1-b"), 20, "it asks")
                self.cluster.processes["dc1-b"].send_signal(signal.SIGHUP)
                time.sleep(0.2)
                self.assertIsNone(self.cluster.processes["dc1-b"].poll())
                self.cluster.processes["dc1-b"].send_signal(number(name))
                self.assertEqual(self.cluster.end_of("dc1-b", 5), 0)
                os.remove(self.cluster.log_path("dc1-b"))

    def test_no_file_of_the_engine_takes_the_place_of_a_closed_stream(self):
        """The log would be written into it."""
        process = self.start('exec "$@" <&- >&- 2>&-')
        self.cluster.processes["dc1"] = process
        until(lambda: os.path.exists(os.path.join(self.cluster.data_dir("dc1"), "db", "CURRENT")), 20, "the engine is open")
        time.sleep(1)
        for stream in range(3):
            self.assertEqual(os.readlink(f"/proc/{process.pid}/fd/{stream}"), "/dev/null")
        self.assertEqual(self.cluster.stop("dc1")[0], 0)

    def test_a_log_that_nobody_reads_stops_nothing(self):
        self.cluster.write_config("dc1", log_level="debug")
        for closes in (False, True):
            with self.subTest(closes=closes):
                read, write = os.pipe()
                process = self.start('exec "$@"', stdin=subprocess.DEVNULL, stdout=write, stderr=write)
                self.cluster.processes["dc1"] = process
                if closes:
                    os.close(read)
                else:
                    os.set_blocking(write, False)
                    fill(write)
                    os.set_blocking(write, True)
                self.cluster.start("dc2", "dc3")
                self.cluster.wait_ready()
                for _ in range(200):  # each is a line that finds no room
                    process.send_signal(signal.SIGUSR1)
                    time.sleep(0.002)
                self.assertEqual(self.cluster.call("dc1", "GET", "/readyz")[0], 200)
                for name in ("dc2", "dc3"):
                    self.cluster.stop(name)
                self.assertEqual(self.cluster.stop("dc1")[0], 0)
                os.close(write)
                if not closes:
                    os.close(read)


def fill(pipe):
    try:
        while True:
            os.write(pipe, b"x" * 4096)
    except BlockingIOError:
        pass


class Refusals(unittest.TestCase):
    """What the machine refuses at the start ends it with a clear line and code."""

    def setUp(self):
        self.cluster = Cluster()
        self.addCleanup(self.cluster.__exit__)

    def ends(self, code, *words, limit=None):
        """dc1 ends by itself, perhaps since `limit`, a resource and how much there is of it, does not let it go on."""
        with open(self.cluster.log_path("dc1"), "wb") as log:
            process = subprocess.Popen([program("ledgerd"), "run", "--config", self.cluster.config_path("dc1")],
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                       preexec_fn=lambda: limit and resource.setrlimit(limit[0], (limit[1], limit[1])))
        self.cluster.processes["dc1"] = process
        self.assertEqual(process.wait(timeout=20), code, self.cluster.log("dc1"))
        last = self.cluster.log("dc1").strip().split("\n")[-1]
        self.assertRegex(last, "ERROR +ledgerd: ")
        for word in words:
            self.assertIn(word, last)

    def test_data_directories_that_cannot_be(self):
        folder = self.cluster.folder
        with open(os.path.join(folder, "file"), "w", encoding="ascii") as file:
            file.write("not a directory\n")
        for path, word in (("file", "file"), ("file/below", "below"), ("no/parent", "no/parent"), ("/proc/ledger", "/proc/ledger")):
            with self.subTest(path):
                self.cluster.write_config("dc1", data_dir=path)
                self.ends(71, word)

    def test_addresses_that_cannot_be(self):
        good = self.cluster.config("dc1")
        for door in ("https", "peers"):
            for address, code in (("192.0.2.1:7", 69), ("nowhere.invalid:7", 78), (f"[::1]:{self.cluster.https['dc2']}", None)):
                with self.subTest((door, address)):
                    self.cluster.write_config("dc1", **{door: {**good[door], "listen": address}})
                    if code is not None:
                        self.ends(code, address.rsplit(":", 1)[0])

    def test_a_limit_of_the_size_of_files(self):
        """SIGXFSZ would end it without a word."""
        self.ends(71, "File too large", limit=(resource.RLIMIT_FSIZE, 1_000_000))

    def test_both_doors_at_one_port(self):
        good = self.cluster.config("dc1")
        self.cluster.write_config("dc1", https={**good["https"], "listen": f"127.0.0.1:{self.cluster.peers['dc1']}"})
        self.ends(69, str(self.cluster.peers["dc1"]))


if __name__ == "__main__":
    unittest.main()
