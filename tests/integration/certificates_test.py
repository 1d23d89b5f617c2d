"""Certificates are renewed while a cluster runs."""
import os
import subprocess
import unittest

from cluster import ROOT, Cluster, until


class CertificatesTest(unittest.TestCase):
    def shown(self, connection):
        connection.connect()
        return connection.sock.getpeercert()["serialNumber"]

    def test_renewed_ones_are_taken_over_and_broken_ones_are_not(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            cluster.open_account("alice")
            old = cluster.connect("dc1")
            before = self.shown(old)
            path = os.path.join(cluster.certificates, "dc1.pem")
            with open(path, encoding="ascii") as file:
                text = file.read()

            with open(path, "w", encoding="ascii") as file:
                file.write(text[:200])
            until(lambda: cluster.metric("dc1", "paxledger_certificates_unread") == 1, 10, "the half file is noticed")
            self.assertEqual(self.shown(cluster.connect("dc1")), before)

            os.remove(path)
            subprocess.run([os.path.join(ROOT, "ops", "certificates"), cluster.certificates, cluster.genesis], check=True)
            until(lambda: self.shown(cluster.connect("dc1")) != before, 10, "the new certificate is shown")
            until(lambda: cluster.metric("dc1", "paxledger_certificates_unread") == 0, 10, "all is well again")
            self.assertEqual(cluster.call("dc1", "GET", "/v1/ledgers/main/accounts/alice", connection=old)[0], 200)
            until(lambda: cluster.log("dc1").count("the certificate was renewed") == 2, 10, "for clients and for peers")

            # Peers that start now meet the new one.
            cluster.kill("dc2")
            cluster.start("dc2")
            cluster.wait_ready("dc2")
            self.assertEqual(cluster.ledgerctl("audit", "quick", check=False).returncode, 0)


if __name__ == "__main__":
    unittest.main()
