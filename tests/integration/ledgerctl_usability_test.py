#!/usr/bin/env python3
"""ledgerctl as a new user meets it: help, suggestions, the documented verbs, metadata, durations, and the reason for a decline."""
import json
import os
import pathlib
import re
import shlex
import sys
import unittest

from cluster import ROOT, Cluster, program
from scripted_api import ANYTHING, ScriptedApi, in_turn, problem

sys.path.insert(0, os.path.join(ROOT, "ops", "package"))
from command_reference import reference  # noqa: E402
from describe import commands_of, section  # noqa: E402

PAYMENT = "--debit a --credit b --amount 1 --id t"
FORBIDDEN = problem(403, "forbidden")
# This command would keep polling a server that rejects it.
SHORTENED = {"audit watch": ("--times", "1")}


class Help(unittest.TestCase):
    def setUp(self):
        self.commands = commands_of(program("ledgerctl"))

    def test_the_reference_is_current_and_cited_pages_exist(self):
        page = pathlib.Path(ROOT, "docs/reference/ledgerctl-commands.md").read_text(encoding="utf-8")
        self.assertTrue(page == reference(self.commands),
                        "run: ops/package/command_reference.py build/release/bin/ledgerctl > docs/reference/ledgerctl-commands.md")
        self.assertEqual([path for path in re.findall(r"docs/[\w/.-]+\w", page) if not pathlib.Path(ROOT, path).exists()], [])

    def test_every_example_is_accepted(self):
        """Each example gets past all checks of its command line. The server permits only the reads that those checks need."""
        def read(path):
            legs = [{"id": f"sale-1~{number}", "asset": "USD/2", "debit_account": "alice"} for number in range(2)]
            return (200, {**ANYTHING, "transfers": legs}) if re.search(r"/(accounts|transfers|transactions)/", path) else FORBIDDEN

        api = self.enterContext(ScriptedApi())
        for name in ("march.csv", "orders.csv", "balances.csv"):
            api.file(name, "id,account,date,amount\n1,7,2026-03-31,10.50\n")
        api.file("my-bank", "amount = {amount}\n")
        api.file("ids.txt", "pay-1\n")
        api.file("recipients.txt", re.search(r"age1\w+", api.run("backup key --out backup.key").stdout)[0])
        store = pathlib.Path(api.folder, "store")
        store.mkdir()
        for command in self.commands:
            examples = section(command.text, "Examples").splitlines()
            self.assertTrue(examples or command.verbs, f"{command.name} has no example")
            for example in examples:
                with self.subTest(example):
                    words = shlex.split(example.partition(" > ")[0].replace("/mnt/backup", str(store)))
                    self.assertLessEqual(set(command.name.split()), set(words))
                    if command.words in SHORTENED:
                        flag, value = SHORTENED[command.words]
                        at = words.index(flag) if flag in words else len(words)
                        words[at:at + 2] = flag, value
                    done = api.run(words[1:], in_turn(FORBIDDEN), read)
                    self.assertIn(done.returncode, (0, 1, 3, 4, 5), done.stderr)


class CommandLine(unittest.TestCase):
    def setUp(self):
        self.api = self.enterContext(ScriptedApi())

    def sent(self, words):
        done = self.api.run(words)
        self.assertEqual(done.returncode, 0, f"{words}: {done.stderr}")
        return self.api.requests

    def body(self, words):
        return json.loads(self.sent(words)[-1].split(" ", 2)[2])

    def rejected(self, words):
        done = self.api.run(words)
        self.assertEqual((done.returncode, [request for request in self.api.requests if not request.startswith("GET")]), (2, []), words)
        return done.stderr

    def test_every_way_to_ask_for_help_finds_the_page(self):
        for usage, ways in {"transfer refund ID": ("-h transfer refund", "help transfer refund", "transfer reverse p --rest --help",
                                                   "--json transfer --amount 1 refund --help"),
                            "audit decide ID accept": ("audit decide r accept --help", "audit decide accept --help"),
                            "audit proof verify": ("proof verify --help",), "transfer COMMAND": ("transfer post --help",),
                            "backup COMMAND": ("backup help", "backup -h"), "COMMAND": ("help", "-h")}.items():
            for words in ways:
                done = self.api.run(words)
                self.assertEqual((done.returncode, self.api.requests), (0, []), words)
                self.assertIn(f"Usage: ledgerctl {usage} ", done.stdout)
        self.assertEqual(self.body("transfer void h --reference -h"), {"reference": "-h"})
        self.assertIn("/accounts/-h", self.sent("account get -h")[0])

    def test_a_typing_mistake_gets_a_suggestion(self):
        for words, meant in (("acount get a", "'account'"), ("--json transfers list", "'transfer'"), ("backup ver", "'verify'"),
                             ("transfer captuer h --amount 1", "'capture'"), ("audit reconsile f --account a", "'reconcile'"),
                             ("cluster upgrade nxt", "'next'"), ("transfer refund p --amuont 1", "--amount")):
            self.assertIn(f"Did you mean {meant}?", self.rejected(words))
        for words in ("", "xyzzy", "transfer", "transfer xyzzy", "--ledger", "--amount 1 transfer create", ["transfer create"], [""]):
            self.assertRegex(self.rejected(words), r"\.\nCommands: ")

    def test_global_flags_go_anywhere(self):
        expected = self.sent("account get a --ledger audit --json")
        for words in ("--ledger audit --json account get a", "--ledger=audit account --json get a", "account --ledger audit get a"):
            self.assertEqual(self.sent(words), expected)
        self.assertIn("twice", self.rejected("--ledger a account get a --ledger b"))
        self.assertIn("needs a value", self.rejected("account get a --ledger"))
        self.assertIn("--json is not a flag", self.rejected("audit --json export --format hledger"))

    def test_old_verbs_do_the_same_as_the_documented_ones(self):
        for new, old, rest in (("account create", "account open", "a --asset USD/2"), ("transfer create", "transfer post", PAYMENT),
                               ("transfer capture", "transfer post", "h --amount 1 --id t"), ("transfer refund", "transfer reverse", "p"),
                               ("transaction create", "transfer transaction", "a,b,1 b,c,2 --id t --timeout 1h --subject s --personal {}"),
                               ("transaction refund", "transaction reverse", "x 0=1 --id t"),
                               ("keys create", "keys make", "k --scopes payer --certificate-name n"), ("keys get", "keys show", "k"),
                               ("keys block", "keys refuse", "i sub s"), ("keys blocked", "keys refused", ""),
                               ("subject erase", "subject forget", "s"), ("webhook get", "webhook show", "w"),
                               ("approval get", "approval show", "a"),
                               ("mapping get", "mapping show", "stripe"), ("mapping create", "mapping share", "stripe")):
            results = []
            for verb in (new, old):
                done = self.api.run(f"{verb} {rest} --json")
                self.assertNotEqual(done.returncode, 2, done.stderr)
                results.append((done.returncode, done.stdout, self.api.requests))
            self.assertEqual(*results)

    def test_create_and_capture_cannot_be_confused(self):
        for words in ("transfer create h", f"transfer create h {PAYMENT}", f"transfer capture {PAYMENT}", "transfer capture h --debit a",
                      "transfer capture", "transfer create"):
            self.assertNotIn("post", self.rejected(words))

    def test_durations_may_have_days(self):
        for text, seconds in (("7d", 604800), ("1d12h", 129600), ("0.5d", 43200), ("365d", 31536000), ("168h", 604800), ("90", 90)):
            self.assertEqual(self.body(f"transfer hold {PAYMENT} --timeout {text}")["timeout_seconds"], seconds)
        for text in ("d", "0d", "-1d", "1d-1h", "1d2", "1dd", "7days", "1h1d", "366d", "9" * 30 + "d", "nan"):
            self.assertIn("--timeout", self.rejected(f"transfer hold {PAYMENT} --timeout {text}"))
        for text, seconds in (("2d", 172800), ("0", 0), ("60", 60)):
            self.assertEqual(self.body(f"keys rotate k --certificate-name n --overlap {text}")["overlap_seconds"], seconds)

    def test_metadata_is_pairs_or_json(self):
        self.assertEqual(self.body("transfer void h --metadata a=1,b=x,y,c="), {"metadata": {"a": "1", "b": "x,y", "c": ""}})
        exact = '{"n":123456789012345678901234567890}'
        self.assertIn(exact, self.sent(f"transfer void h --metadata {exact}")[-1])
        for text in ("", "order", "=1", "a=1,a=2", "{", "[1]", '{},"amount":"9"'):
            self.assertIn("--metadata", self.rejected(f"transfer create {PAYMENT} --metadata={text}"))

    def test_a_key_that_cannot_read_is_told_both_accounts(self):
        done = self.api.run(f"transfer create {PAYMENT} --asset USD/2", in_turn(problem(422, "account_frozen")), lambda _: FORBIDDEN)
        self.assertEqual(done.returncode, 1)
        self.assertIn("at fault is a or b\n", done.stderr)


class OnACluster(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster())
        self.cluster.start()
        self.cluster.wait_ready()
        self.ctl("account create bank --asset USD/2")
        self.ctl("account create ann --asset USD/2 --limit debits_must_not_exceed_credits")

    def ctl(self, line, code=0):
        done = self.cluster.ledgerctl(*line.split(), check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def test_every_write_stores_its_metadata(self):
        for write in ("ledger create shop", "account create --asset USD/2 bob", "transfer create --debit bank --credit ann --amount 9 --id pay",
                      "transfer hold --debit ann --credit bob --amount 5 --timeout 7d --id hold",
                      "transfer capture hold --amount 1 --keep-rest --id part", "transfer void hold --id rest",
                      "transfer refund pay --amount 1 --id back", "transaction create bank,ann,1 ann,bob,1 --id sale",
                      "transaction refund sale --id undone"):
            noun, *_, name = write.split()
            self.ctl(f"{write} --metadata of={name}")
            stored = json.loads(self.ctl(f"{noun} get {name} --json").stdout)
            for record in stored.get("transfers", [stored]):
                self.assertEqual(record["metadata"], {"of": name}, write)

    def test_a_decline_names_the_account_at_fault(self):
        for line in ("account create cold --asset USD/2", "account freeze cold --side credits",
                     "account create gone --asset USD/2", "account close gone", "account create yen --asset JPY/0",
                     "account create full --asset USD/2 --limit credits_must_not_exceed_debits",
                     "transfer create --debit bank --credit ann --amount 5 --id pay", "transaction create bank,ann,5 cold,bank,1 --id sale",
                     "transfer create --debit ann --credit bank --amount 10"):
            self.ctl(line)
        for line, said in (("transfer create --debit ann --credit bank --amount 1", "at fault is ann"),
                           ("transfer create --debit ann --credit bank --amount 1 --dry-run", "at fault is ann"),
                           ("transfer create --debit nobody --credit bank --amount 1 --asset USD/2", "at fault is nobody"),
                           ("transfer create --debit bank --credit nobody --amount 1", "at fault is nobody"),
                           ("transfer create --debit bank --credit full --amount 1", "at fault is full"),
                           ("transfer create --debit bank --credit cold --amount 1", ": account cold is frozen for credits"),
                           ("transfer create --debit bank --credit gone --amount 1", ": account gone is closed"),
                           ("transfer create --debit bank --credit yen --amount 1", "account yen is in JPY/0"),
                           ("transaction create cold,bank,1 ann,bank,1", "at fault is ann"),
                           ("transfer refund pay", "at fault is ann"), ("transaction refund sale 1=0", "at fault is ann"),
                           ("transaction refund sale 0=0", ": account cold is frozen for credits")):
            with self.subTest(line):
                self.assertIn(said + "\n", self.ctl(line, code=1).stderr)
        self.assertIn("nobody", self.ctl("transfer create --debit nobody --credit bank --amount 1", code=1).stderr)

    def test_a_replayed_decline_does_not_call_an_unfrozen_account_frozen(self):
        for line in ("transfer hold --debit bank --credit ann --amount 5 --id held", "account freeze ann --side credits"):
            self.ctl(line)
        capture = "transfer capture held --id late"
        self.assertIn("account ann is frozen for credits\n", self.ctl(capture, code=1).stderr)
        self.ctl("account unfreeze ann")
        self.assertIn("at fault is bank or ann\n", self.ctl(capture, code=1).stderr)


if __name__ == "__main__":
    unittest.main()
