#!/usr/bin/env python3
"""Old names of time zones, on a machine that has no files for them."""
import json
import os
import pathlib
import shutil
import unittest
import unittest.mock

from cluster import Cluster

ZONES = pathlib.Path("/usr/share/zoneinfo")


class OldZoneNames(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=1))
        self.zones = pathlib.Path(self.cluster.folder, "zones")
        (self.zones / "Asia").mkdir(parents=True)
        for name in ("Asia/Kolkata", "Asia/Tokyo"):
            shutil.copy(ZONES / name, self.zones / name)
        (self.zones / "tzdata.zi").write_text("# version 2025b\nL Asia/Kolkata Asia/Calcutta\nL Asia/Calcutta India\nL Loop Loop\n", encoding="ascii")
        self.enterContext(unittest.mock.patch.dict(os.environ, TZDIR=str(self.zones)))
        self.start()

    def start(self):
        self.cluster.start()
        self.cluster.wait_ready()

    def change(self, **fields):
        return self.cluster.call("dc1", "PATCH", "/v1/ledgers/main", fields)

    def test_a_ledger_and_an_import_follow_the_links(self):
        for name in ("Asia/Calcutta", "India"):
            status, ledger = self.change(time_zone=name)
            self.assertEqual((status, ledger.get("time_zone")), (200, name), ledger)
        self.assertEqual(self.change(day_ends="18:30")[0], 200)
        self.assertEqual(self.change(time_zone="Loop")[0], 400)

        self.assertEqual(self.change(time_zone="UTC", day_ends="24:00")[0], 200)
        for account in ("payer", "shop"):
            self.cluster.open_account(account)
        file = pathlib.Path(self.cluster.folder, "sales.csv")
        for number, zone in enumerate(("Asia/Calcutta", "{zone}")):
            file.write_text(f"id,amount,time,zone\nsale-{number},1.00,2026-03-02 05:00,Calcutta\n", encoding="ascii")
            self.cluster.ledgerctl("import", file, "--id", "{id}", "--debit", "payer", "--credit", "shop", "--amount", "{amount}",
                                   "--asset", "USD/2", "--date", "{time}", "--time-zone", zone)
            self.assertIn("2026-03-01", json.dumps(self.cluster.call("dc1", "GET", f"/v1/ledgers/main/transfers/sale-{number}")[1]))

    def test_a_missing_zone_is_a_lasting_error_that_names_the_package(self):
        self.assertEqual(self.change(time_zone="Asia/Tokyo")[0], 200)
        self.cluster.stop("dc1")
        (self.zones / "Asia/Tokyo").unlink()
        self.start()
        status, problem = self.change(day_ends="15:00")
        self.assertEqual((status, problem["retryable"]), (400, False), problem)
        self.assertRegex(problem["detail"], "Asia/Tokyo .*tzdata-legacy")

        shutil.copy(ZONES / "Asia/Tokyo", self.zones / "Asia")
        self.assertEqual(self.change(day_ends="15:00")[0], 200)


if __name__ == "__main__":
    unittest.main()
