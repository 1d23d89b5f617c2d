#!/usr/bin/env python3
"""`ledgerd setup`, and the pages of the manual that use it.

usage: setup_test.py [Class.test...], as unittest
"""
import hashlib
import json
import pathlib
import re
import shutil
import ssl
import stat
import subprocess
import tempfile
import unittest

from cluster import program, until
from key_files import subject_keys
from manual_pages import steps_of
from servers import HOSTS, SERVICE_USER, Servers, section

USAGE, DATA, UNREACHABLE, CONFIGURATION = 64, 65, 68, 78
THREE = "dc1=db1.example,dc2=db2.example,dc3=db3.example"
CREATE = section("operating/production.md", "Create the cluster")
RESTORE = section("operating/restore.md", "Restore the cluster")
WHILE_CLOSED = """source paxledger-restored/env.sh
ledgerctl cluster settings
#> access.closed …
ledgerctl audit run
ledgerctl backup run --once --to file:/mnt/backup --recipient backup.pub
ledgerctl cluster set access.closed= --at-once"""
SEVERAL = section("operating/production.md", "Run several nodes on each server")
BACK_UP = """
ledgerctl backup key --out backup.key > backup.pub
mkdir /mnt/backup
ledgerctl backup run --to file:/mnt/backup --recipient backup.pub --once
chown -R paxledger: /mnt/backup
"""


def snapshot(folder):
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def changed(before, after):
    return sorted(name for name in before.keys() | after.keys() if before.get(name) != after.get(name))


def read_json(path):
    return json.loads(path.read_text(encoding="utf-8"))


class Files(unittest.TestCase):
    """No node runs here, and `ledgerd` has no `ssh` on its PATH."""

    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="paxledger-")))
        self.folder = self.work / "paxledger-setup"

    def setup(self, line, code=0):
        done = subprocess.run([pathlib.Path(program("ledgerd")).absolute(), "setup", *line.split()], cwd=self.work, env={"PATH": str(self.work)},
                              umask=0, capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(done.returncode, code, (line, done.stdout, done.stderr))
        return done.stdout + done.stderr

    def bash(self, script):
        return subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=self.work, capture_output=True, text=True, check=True).stdout

    def follow(self, heading):
        self.bash("".join(commands for commands, _ in steps_of(section("operating/certificates.md", heading))))

    def is_valid(self, certificate, name, purpose="sslserver", ca="paxledger-setup/ca.pem"):
        kind = "-verify_ip" if re.fullmatch(r"[\d.]+|.*:.*", name) else "-verify_hostname"
        return subprocess.run(["openssl", "verify", "-x509_strict", "-CAfile", ca, "-purpose", purpose, kind, name, self.folder / certificate],
                              cwd=self.work, capture_output=True, check=False).returncode == 0

    def check_certificates(self, node, host, **flags):
        peer = f"{node}.{read_json(self.folder / 'genesis.json')['cluster_id']}"
        self.assertTrue(self.is_valid(f"{node}/peer.pem", peer, **flags))
        self.assertTrue(self.is_valid(f"{node}/peer.pem", peer, "sslclient", **flags))
        self.assertTrue(self.is_valid(f"{node}/https.pem", host, **flags))
        self.assertFalse(self.is_valid(f"{node}/https.pem", host, "sslclient", **flags))
        for use in ("peer", "https"):
            ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(self.folder / node / f"{use}.pem", self.folder / node / f"{use}.key")

    def test_five_data_centres_with_every_kind_of_host(self):
        longest = "d" * 32
        output = self.setup(f"create --https-names pay.example --nodes dc1=DB1.example,dc2=192.0.2.2,dc1=[2001:db8::1],dc3=2001:DB8:0::3,"
                            f"dc4=db4.example,{longest}=db5.example")
        nodes = {"dc1-a": ("db1.example", "0.0.0.0"), "dc1-b": ("[2001:db8::1]", "[::]"), "dc2": ("192.0.2.2", "0.0.0.0"),
                 "dc3": ("[2001:db8::3]", "[::]"), "dc4": ("db4.example", "0.0.0.0"), longest: ("db5.example", "0.0.0.0")}
        files = snapshot(self.folder)
        self.assertEqual({node["name"]: node["peer_address"] for node in json.loads(files["genesis.json"])["nodes"]},
                         {node: f"{host}:7201" for node, (host, _) in nodes.items()})
        for node, (host, listen) in nodes.items():
            self.check_certificates(node, host.strip("[]"))
            self.assertTrue(self.is_valid(f"{node}/https.pem", "pay.example"))
            self.assertEqual(self.is_valid(f"{node}/https.pem", "db4.example"), node == "dc4")
            config = json.loads(files[f"{node}/ledgerd.json"])
            self.assertEqual((config["https"]["advertise"], config["https"]["listen"], config["peers"]["listen"]),
                             (f"{host}:7101", f"{listen}:7101", f"{listen}:7201"))
            self.assertEqual(config["api_keys"][0]["sha256"], hashlib.sha256(files["operator.key"].strip()).hexdigest())
            self.assertEqual(files[f"{node}/signing-secret.key"], files["signing-secret.key"])
            self.assertEqual(self.bash(f"openssl pkey -in paxledger-setup/{node}/signing.key -pubout").encode(),
                             files[f"{config['data_centre']}.signing.pem"])
        self.assertEqual(len({files[f"{node}/signing.key"] for node in nodes}), 5)
        self.assertEqual(len({files[f"{node}/{use}.key"] for node in nodes for use in ("peer", "https")}), 12)
        self.assertEqual([name for name in files if files[name] in (files["ca.key"], files["operator.key"]) and "/" in name], [])
        for path in [self.folder, *self.folder.rglob("*")]:
            self.assertEqual(stat.S_IMODE(path.stat().st_mode), 0o700 if path.is_dir() or path.name == "env.sh" else 0o600, path)
        self.assertNotIn(files["operator.key"].decode().strip(), output)

    def test_a_second_run_only_adds_what_is_missing(self):
        self.setup(f"create --nodes {THREE}")
        before = snapshot(self.folder)
        self.setup(f"create --nodes {THREE}")
        for other in (f"{THREE} --shards 5", THREE.replace("db3", "db9")):
            self.assertIn("Nothing was changed", self.setup(f"create --nodes {other}", CONFIGURATION))
        self.assertEqual(changed(before, snapshot(self.folder)), [])
        for name in ("dc3/ledgerd.json", "dc3/https.pem", "operator.key"):
            (self.folder / name).unlink()
        self.setup(f"create --nodes {THREE}")
        self.assertEqual(changed(before, snapshot(self.folder)), ["dc3/https.pem", "operator.key"])
        self.assertFalse((self.folder / "operator.key").exists(), "no node would accept a new one")
        (self.folder / "dc2/signing.key").unlink()
        self.assertIn("dc2/signing.key is missing", self.setup(f"create --nodes {THREE}", CONFIGURATION))

    def test_renewal_keeps_keys_names_and_external_certificates(self):
        self.setup(f"create --nodes {THREE} --days 1 --https-names pay.example,192.0.2.9")
        self.bash("cd paxledger-setup/dc3 && openssl req -x509 -new -key https.key -subj /CN=db3.example -out https.pem")
        before = snapshot(self.folder)
        self.assertIn("dc3/https.pem: kept", self.setup("renew --only dc1,dc3"))
        self.assertEqual(changed(before, snapshot(self.folder)), ["dc1/https.pem", "dc1/peer.pem", "dc3/peer.pem"])
        self.check_certificates("dc1", "db1.example")
        self.assertTrue(self.is_valid("dc1/https.pem", "192.0.2.9"))
        self.bash(f"openssl x509 -in paxledger-setup/dc1/peer.pem -checkend {360 * 86400}")
        self.setup("renew --https-names *.pay.example")
        self.assertEqual([self.is_valid("dc2/https.pem", name) for name in ("db2.example", "eu.pay.example", "192.0.2.9")], [True, True, False])

    def test_a_new_ca_takes_over(self):
        self.setup(f"create --nodes {THREE}")
        self.follow("Create another CA")
        (self.work / "new-ca.key").rename(self.folder / "ca.key")
        self.setup("renew")
        self.check_certificates("dc2", "db2.example", ca="new-ca.pem")

    def test_an_own_ca_without_its_key(self):
        self.bash("mkdir -m 700 paxledger-setup && openssl req -x509 -newkey rsa:2048 -nodes -keyout my-ca.key -subj /CN=Ours -days 30 "
                  "-addext keyUsage=critical,keyCertSign -out paxledger-setup/ca.pem")
        self.assertRegex(self.setup(f"create --nodes {THREE}"), r"dc1/peer.pem: not issued.* dc1\.[0-9a-f]{32}")
        self.assertIn("ca.key", self.setup("renew", CONFIGURATION))
        self.assertIn("dc1/peer.pem is missing", self.setup("deploy", CONFIGURATION))
        self.follow("Use your own CA")
        self.check_certificates("dc1", "db1.example")
        shutil.copy(self.work / "my-ca.key", self.folder / "ca.key")
        self.setup(f"create --nodes {THREE}")
        self.check_certificates("dc2", "db2.example")
        self.assertEqual(*(self.bash(f"openssl x509 -noout -enddate -in paxledger-setup/{name}") for name in ("ca.pem", "dc2/peer.pem")))

    def test_added_nodes_follow_the_existing_ones(self):
        self.setup(f"create --local --nodes {THREE} --peer-port 9000")
        path = self.folder / "dc1/ledgerd.json"
        path.write_text(json.dumps({**read_json(path), "api_threads": 3, "key_mirror_dir": "/mnt/m", "key_mirror_key_file": "/mnt/k/key"}))
        (self.folder / "dc1/master.key").write_text("belongs to dc1 alone")
        before = snapshot(self.folder)
        self.assertIn("cluster add-node dc1-b --dc dc1 --peer '[2001:db8::4]:9000'", self.setup("add-node dc1-b --dc dc1 --host 2001:db8::4"))
        self.assertIn("ledgerctl cluster grow", self.setup("add-node dc4 --dc dc4 --host db5.example"))
        files = snapshot(self.folder)
        self.assertEqual([name for name in changed(before, files) if name in before], ["env.sh"])
        self.check_certificates("dc1-b", "2001:db8::4")
        self.assertFalse(self.is_valid("dc1-b/https.pem", "db1.example"))
        self.assertEqual([files[f"{node}/signing.key"] == files["dc1/signing.key"] for node in ("dc1-b", "dc4")], [True, False])
        config = json.loads(files["dc1-b/ledgerd.json"])
        self.assertEqual((config["api_threads"], config.get("key_mirror_dir"), files.get("dc1-b/master.key")), (3, None, None))
        self.setup("add-node dc4 --dc dc4 --host db5.example")
        for clash in ("dc4 --dc dc4 --host db6.example", "dc4 --dc dc1 --host db5.example", "dc5 --dc dc5 --host db5.example"):
            self.assertIn("already exists", self.setup(f"add-node {clash}", CONFIGURATION))
        self.assertEqual(changed(files, snapshot(self.folder)), [])

    def config(self, node):
        return read_json(self.folder / node / "ledgerd.json")

    def test_only_a_new_folder_gets_96_shards(self):
        self.assertIn("96 shards", self.setup(f"create --folder new --nodes {THREE}"))
        self.setup(f"create --nodes {THREE} --shards 12")
        before = snapshot(self.folder)
        self.assertIn("12 shards", self.setup(f"create --nodes {THREE}"))
        self.assertIn("Nothing was changed", self.setup(f"create --nodes {THREE} --shards 96", CONFIGURATION))
        self.assertEqual(changed(before, snapshot(self.folder)), [])
        self.assertIn("12 shards", self.bash(f"{pathlib.Path(program('ledgerd')).absolute()} init --data-centres dc1 --peers dc1=db1.example:7201"))

    def test_nodes_of_one_host_share_nothing_but_its_label(self):
        create = f"create --nodes {THREE},dc1=db4.example --nodes-per-host 3 --memory-mib 6000"
        self.setup(create)
        members = {node["name"]: node["peer_address"] for node in read_json(self.folder / "genesis.json")["nodes"]}
        self.assertEqual(len(members), 12)
        for machine, host in {"dc1-a": "db1.example", "dc2": "db2.example", "dc3": "db3.example", "dc1-b": "db4.example"}.items():
            for number in (1, 2, 3):
                node = f"{machine}-{number}"
                config = self.config(node)
                self.assertEqual((members[node], config["peers"]["listen"], config["https"]["advertise"]),
                                 (f"{host}:720{number}", f"0.0.0.0:720{number}", f"{host}:710{number}"))
                self.assertEqual([config[key] for key in ("machine", "nodes_on_machine", "memory_mib", "min_free_mib")], [machine, 3, 2000, 1536])
                self.assertEqual((config["data_dir"], config["master_key_file"]),
                                 (f"/var/lib/paxledger-nodes/{node}", f"/var/lib/paxledger-keys/{node}.master.key"))
                self.assertIn(f"https://{host}:710{number}", (self.folder / "env.sh").read_text())
        self.check_certificates("dc1-b-3", "db4.example")
        before = snapshot(self.folder)
        self.assertEqual(len({before[f"{node}/signing.key"] for node in members}), 3)
        self.setup(create)
        self.assertIn("Nothing was changed", self.setup(create.replace("host 3", "host 2"), CONFIGURATION))
        self.setup("renew --only dc2,dc3-2")
        self.assertEqual(changed(before, snapshot(self.folder)),
                         [f"{node}/{use}.pem" for node in ("dc2-1", "dc2-2", "dc2-3", "dc3-2") for use in ("https", "peer")])
        (self.folder / "dc2-2/ledgerd.json").write_bytes(before["dc2-2/ledgerd.json"].replace(b"dc2-2.master", b"dc2-1.master"))
        self.assertIn("same data_dir or master_key_file as dc2-1", self.setup("deploy --only dc2-2", CONFIGURATION))

    def test_hosts_get_more_nodes(self):
        self.setup(f"create --nodes {THREE} --memory-mib 6000")
        self.assertEqual(self.config("dc1").keys() & {"machine", "nodes_on_machine", "min_free_mib"}, set())
        before = snapshot(self.folder)
        output = self.setup("add-node dc1 --dc dc1 --host db1.example --nodes-per-host 3")
        self.assertIn('set "machine": "dc1", "nodes_on_machine": 3, "min_free_mib": 1536, "memory_mib": 2000.', output)
        self.assertIn("cluster add-node dc1-3 --dc dc1 --peer 'db1.example:7203'", output)
        self.assertEqual([name for name in changed(before, snapshot(self.folder)) if name in before], ["env.sh"])
        output = self.setup("add-node dc4 --dc dc4 --host db4.example --nodes-per-host 2 --peer-port 9000")
        self.assertEqual(re.findall(r"ledgerctl cluster (.*) --dc", output), ["grow --node dc4-1", "add-node dc4-2"])
        self.setup("add-node dc4 --dc dc4 --host db4.example --nodes-per-host 3")
        self.setup("add-node dc4-b --dc dc4 --host db5.example")
        for node, expected in {"dc1-2": ["dc1", 2000, 1536, "/var/lib/paxledger-nodes/dc1-2", "0.0.0.0:7202"],
                               "dc4-2": ["dc4", 3000, 1024, "/var/lib/paxledger-nodes/dc4-2", "0.0.0.0:9001"],
                               "dc4-3": ["dc4", 2000, 1536, "/var/lib/paxledger-nodes/dc4-3", "0.0.0.0:9002"],
                               "dc4-b": [None, 6000, 512, "/var/lib/paxledger", "0.0.0.0:9000"]}.items():
            config = self.config(node)
            self.assertEqual([*map(config.get, ("machine", "memory_mib", "min_free_mib", "data_dir")), config["peers"]["listen"]], expected)
        before = snapshot(self.folder)
        for clash in ("dc4 --dc dc4 --host db6.example", "dc4 --dc dc2 --host db4.example --nodes-per-host 4",
                      "dc2-b --dc dc2 --host db1.example --nodes-per-host 2", "dc2 --dc dc2 --host db6.example --nodes-per-host 2"):
            self.assertIn("already exists", self.setup(f"add-node {clash}", CONFIGURATION))
        self.assertEqual(changed(before, snapshot(self.folder)), [])

    def test_wrong_command_lines_write_nothing(self):
        for line in ("", "make", "create", "create --nodes dc1", "create --nodes ../up=db1.example", "create --nodes dc1=db1.example:7201",
                     "create --nodes dc1=-x", "create --nodes dc1=192.0.2.256", "create --nodes dc1=0.0.0.0", "create --nodes dc1=a..example",
                     "create --nodes dc1=db1.example,dc2=DB1.example", f"create --nodes {THREE} --days 0", f"create --nodes {THREE} --peer-port 7101",
                     f"create --nodes {THREE} --https-names a/b", f"create --nodes {THREE} more", "add-node --dc dc1 --host db4.example",
                     "create --nodes " + ",".join(f"dc1=db{n}.example" for n in range(27)), "deploy --replace",
                     f"create --nodes {THREE} --listen db1.example", "restore --from x --identity y"):
            self.assertIn("ledgerd setup: ", self.setup(line, USAGE))
        for flags, message in (("0", "1"), ("43", "42"), ("2 --peer-port 7102", "overlap"), ("2 --peer-port 65535", "65535"),
                               ("4 --memory-mib 255", "256"), ("33 --nodes {},dc4=db4.example", "at most 128"),
                               ("2 --nodes {},dc4=db1.example", "same port"), (f"2 --nodes {'d' * 31}=db1.example", "longer than 32")):
            flags += "" if "--nodes" in flags else " --nodes {}"
            self.assertIn(message, self.setup("create --nodes-per-host " + flags.format(THREE), USAGE))
        self.assertIn("genesis.json", self.setup("renew", CONFIGURATION))
        self.assertEqual(list(self.work.iterdir()), [])


class Manual(unittest.TestCase):
    def setUp(self):
        self.servers = self.enterContext(Servers())
        self.folder = "paxledger-setup"

    def run_here(self, script, code=0):
        return self.servers.admin(f"source {self.folder}/env.sh\n{script}", code)

    def api(self, method, path, body=None, host="db2.example"):
        data = f"-H 'Content-Type: application/json' -d '{json.dumps(body)}'" if body else ""
        return self.run_here(f'curl -sS --cacert "$PAXLEDGER_CA" -H "Authorization: Bearer $(cat "$PAXLEDGER_API_KEY_FILE")" -X {method} {data} '
                             f"https://{host}:{self.servers.https_port}{path}")

    def create(self):
        """A cluster with the personal data of two subjects."""
        self.servers.follow(CREATE.replace("setup create", "setup create --shards 2"))
        for subject in "12":
            account = {"id": f"a{subject}", "asset": "USD/2", "subject": subject, "personal": {"name": f"Customer {subject}"}}
            until(lambda account=account: "personal_sealed" in self.api("POST", "/v1/ledgers/main/accounts", account), 30, "the account exists")

    def check_erasure(self, host="db2.example"):
        main = "/v1/ledgers/main"
        until(lambda: "Customer 1" in self.api("GET", main + "/accounts/a1/personal", host=host), 30, "the personal data is restored")
        until(lambda: '"forgotten"' in self.api("DELETE", main + "/subjects/1/key", host=host), 30, "the erasure finishes")
        self.assertIn("Customer 2", self.api("GET", main + "/accounts/a2/personal", host=host))

    def test_at_most_eight_steps_of_one_command_each(self):
        for page in (CREATE, RESTORE):
            steps = re.split(r"^\d+\. ", page, flags=re.M)[1:]
            self.assertLessEqual(len(steps), 8)
            for step in steps:
                commands = "".join(commands for commands, _ in steps_of(step))
                self.assertLessEqual(len(commands.splitlines()), 1, step)
                self.assertNotRegex(commands, "[;&|]")

    def test_set_up_renew_and_grow(self):
        servers = self.servers
        servers.follow(CREATE + section("operating/production.md", "Make a test transfer"))
        etc = servers.root("db2.example") / "etc/paxledger"
        self.assertEqual(snapshot(etc), snapshot(servers.work / "paxledger-setup/dc2"))
        self.assertEqual({stat.S_IMODE(path.stat().st_mode) for path in etc.iterdir()}, {0o600})
        if SERVICE_USER:
            self.assertEqual({path.stat().st_uid for path in etc.iterdir()}, {SERVICE_USER})
        self.assertIn("dc2: all files are up to date", servers.admin("ledgerd setup deploy"))

        self.assertIn("dc2: already running", servers.follow(section("operating/certificates.md", "Renew the certificates")))
        renewed = (servers.work / "paxledger-setup/dc2/https.pem").read_text()
        until(lambda: ssl.get_server_certificate((HOSTS["db2.example"], servers.https_port)) == renewed, 30, "the node presents the new certificate")

        edited = json.dumps({**read_json(etc / "ledgerd.json"), "log_level": "warn"})
        (etc / "ledgerd.json").write_text(edited)
        before = snapshot(servers.root("db1.example") / "etc")
        self.assertIn("dc2: /etc/paxledger/ledgerd.json differs", servers.admin("ledgerd setup renew && ledgerd setup deploy", CONFIGURATION))
        self.assertEqual(changed(before, snapshot(servers.root("db1.example") / "etc")), [])
        servers.admin("ledgerd setup deploy --overwrite")
        self.assertEqual((etc / "ledgerd.json.previous").read_text(), edited)

        servers.admin(f"ledgerd setup create --folder other --nodes {THREE}")
        self.assertIn("unrelated data", servers.admin("ledgerd setup deploy --folder other --overwrite", CONFIGURATION))
        self.assertIn("nothing was stopped", servers.admin("ledgerd setup stop --folder other"))

        for heading in ("Add a node", "Add a data centre"):
            servers.follow(section("operating/cluster-changes.md", heading), before="source paxledger-setup/env.sh")
        self.assertIn("verdict: pass", self.run_here("ledgerctl audit quick --ledger smoke-test --wait 60s"))

    def running(self, host):
        return sorted(path.stem for path in self.servers.root(host).glob("run/*.pid"))

    def test_two_nodes_on_each_server_pay_renew_and_grow(self):
        servers = self.servers
        servers.follow(SEVERAL.replace("per-host 8", "per-host 2 --shards 6") + section("operating/production.md", "Make a test transfer"))
        self.assertEqual(self.running("db2.example"), ["paxledger@dc2-1", "paxledger@dc2-2"])
        root = servers.root("db2.example")
        for node in ("dc2-1", "dc2-2"):
            self.assertEqual(snapshot(root / "etc/paxledger" / node), snapshot(servers.work / "paxledger-setup" / node))
            self.assertTrue((root / f"var/paxledger-nodes/{node}/db").is_dir())
        labels = {f"dc{dc}-{n}": f"dc{dc}" for dc in "123" for n in "12"}
        until(lambda: {node["name"]: node.get("machine") for node in json.loads(self.api("GET", "/v1/cluster"))["nodes"]} == labels, 30,
              "each node has announced its machine")

        self.assertIn("dc2-2: already running", servers.admin("ledgerd setup renew --only dc2 && ledgerd setup deploy --only dc2"))
        renewed = (servers.work / "paxledger-setup/dc2-2/https.pem").read_text()
        until(lambda: ssl.get_server_certificate((HOSTS["db2.example"], servers.https_port + 1)) == renewed, 30, "the certificate is new")
        servers.admin(f"ledgerd setup create --folder other --nodes {THREE}")
        self.assertIn("unrelated data", servers.admin("ledgerd setup deploy --folder other", CONFIGURATION))

        output = servers.admin("ledgerd setup add-node dc2 --dc dc2 --host db2.example --nodes-per-host 3")
        self.run_here("\n".join(re.findall(r"^next: (ledger.*)", output, re.M)) + "\nledgerctl cluster wait")
        self.assertIn("paxledger@dc2-3", self.running("db2.example"))
        self.run_here("ledgerctl cluster can-stop --machine dc1 && ledgerd setup stop --only dc1")
        self.assertEqual(self.running("db1.example"), [])
        self.run_here("ledgerctl transfer create --id test-2 --debit a --credit b --amount 1.00 --ledger smoke-test")

    def test_restores_keep_or_change_the_nodes_of_each_server(self):
        servers = self.servers
        self.create()
        self.run_here(BACK_UP)
        source = "--from file:/mnt/backup --identity backup.key"
        servers.admin(f"ledgerd setup restore --old paxledger-setup --folder two {source} --nodes-per-host 2", USAGE)
        servers.admin(f"ledgerd setup restore --old paxledger-setup --folder two {source} --nodes-per-host 2 --nodes {THREE}")
        self.assertIn("add --replace", servers.admin(f"ledgerd setup deploy --folder two {source}", CONFIGURATION))
        self.assertEqual(self.running("db1.example"), ["paxledger"])
        servers.admin(f"ledgerd setup deploy --folder two {source} --replace")
        self.assertEqual(self.running("db1.example"), ["paxledger@dc1-1", "paxledger@dc1-2"])
        for folder, flags in (("listed", f"--nodes {THREE}"), ("again", "")):
            servers.admin(f"ledgerd setup restore --old two --folder {folder} {source} {flags}")
            self.assertEqual(*(read_json(servers.work / name / "dc3-2/ledgerd.json") for name in (folder, "two")))
        servers.admin(f"ledgerd setup deploy --folder again {source} --replace")
        self.folder = "again"
        self.run_here("ledgerctl transfer create --id restored --debit a1 --credit a2 --amount 1.00")

    def test_restore_on_the_old_servers_keeps_personal_data_without_a_mirror(self):
        servers = self.servers
        self.create()
        self.run_here(BACK_UP)
        old = snapshot(servers.work / "paxledger-setup")
        source = "--from file:/mnt/backup --identity backup.key"
        servers.admin(f"ledgerd setup restore --old paxledger-setup --folder drill {source} --drill --nodes {THREE}")
        self.assertIn("Run a drill on spare servers", servers.admin(f"ledgerd setup deploy --folder drill {source} --replace", CONFIGURATION))
        servers.admin(f"ledgerd setup restore --old paxledger-setup --folder early {source}")
        self.assertIn("add --replace", servers.admin(f"ledgerd setup deploy --folder early {source}", CONFIGURATION))
        self.assertIn("Nothing was changed", servers.admin(f"ledgerd setup restore --old paxledger-setup --folder drill {source}", CONFIGURATION))
        servers.admin(f"ledgerd setup create --folder other --nodes {THREE}")
        self.assertIn("has the keys of cluster", servers.admin(f"ledgerd setup restore --old other --folder wrong {source}", CONFIGURATION))
        self.run_here("ledgerctl status")

        servers.follow(RESTORE)
        self.assertIn("dc1: nothing to restore", servers.follow(RESTORE))
        self.assertEqual(changed(old, snapshot(servers.work / "paxledger-setup")), [])
        self.assertEqual(changed(old, snapshot(servers.work / "paxledger-restored")), [
            f"{node}/{name}" for node in ("dc1", "dc2", "dc3") for name in ("genesis.json", "https.key", "https.pem", "peer.key", "peer.pem")
        ] + ["genesis.json"])
        root = servers.root("db1.example")
        self.assertTrue((root / f"var/paxledger/replaced-{json.loads(old['genesis.json'])['cluster_id']}/db").is_dir())
        backup_key = re.search(rb"AGE-SECRET-KEY-\w+", (servers.work / "backup.key").read_bytes())[0]
        self.assertEqual([name for name, content in snapshot(root).items() if backup_key in content], [])
        self.folder = "paxledger-restored"
        self.check_erasure()
        self.assertEqual(len(subject_keys(servers.folder / "hosts")), 1)

    def test_restore_on_new_servers_reads_the_mirror(self):
        servers = self.servers
        self.create()
        config = servers.work / "paxledger-setup/dc1/ledgerd.json"
        mirror = re.search(r"```json\n(.*?)```", section("operating/personal-data-keys.md", "Back up the keys"), re.S)[1]
        config.write_text(config.read_text().replace("{", "{" + mirror, 1))
        servers.admin("install -d -o paxledger /mnt/key-mirror /mnt/key-mirror-key && ledgerd setup deploy --overwrite")
        servers.on("db1.example", "systemctl restart paxledger")
        until(lambda: len(subject_keys(servers.mnt)) == 2, 30, "the mirror has the keys")
        self.run_here(BACK_UP)
        for host in ("db1.example", "db2.example"):
            servers.destroy(host)
        self.assertIn("dc3: stopped", servers.admin("ledgerd setup stop", UNREACHABLE))
        self.assertIn("has stopped this cluster", servers.admin("ledgerd setup deploy --only dc3", CONFIGURATION))

        page = RESTORE[RESTORE.index("\n2. "):].replace("--old", "--nodes dc1=db4.example,dc2=db5.example,dc3=db6.example --old")
        key_file = servers.mnt / "key-mirror-key/mirror.key"
        key_file.rename(servers.work / "mirror.key")
        with self.assertRaisesRegex(AssertionError, "cannot be read without /mnt/key-mirror-key/mirror.key"):
            servers.follow(page)
        (servers.work / "mirror.key").rename(key_file)
        servers.follow(page)
        self.folder = "paxledger-restored"
        self.check_erasure("db5.example")
        self.assertIn("\npaxledger_key_mirror_failing 0\n", self.api("GET", "/metrics", host="db4.example"))
        self.assertEqual(len(subject_keys(servers.mnt, *map(servers.root, ("db4.example", "db5.example", "db6.example")))), 1)

        servers.destroy("db6.example")
        servers.install("db6.example")
        deploy = "ledgerd setup deploy --folder paxledger-restored --only dc3"
        self.assertIn("ledgerd rejoin", servers.admin(deploy, CONFIGURATION))
        servers.admin(deploy + " --no-start")
        run = "runuser -u paxledger -- ledgerd run --config /etc/paxledger/ledgerd.json"
        self.assertIn("run `ledgerd rejoin --config /etc/paxledger/ledgerd.json`", servers.on("db6.example", run, DATA))

    def test_set_up_and_restore_on_one_machine(self):
        shell = "```sh\n{}\n```\n".format
        audit = "paxledger-restored/env.sh ledgerctl account list --ledger smoke-test --json | grep -c '\"id\": *\"b\"'\n#> 1"
        self.servers.follow(section("operating/production.md", "Try these steps on one machine").replace("setup create", "setup create --shards 2")
                            + section("operating/production.md", "Make a test transfer") + shell(BACK_UP + "kill $(jobs -p); wait")
                            + RESTORE[RESTORE.index("\n2. "):RESTORE.index("\n3. ")].replace(" --closed", "").replace(" --pause", " --pause --closed")
                            + section("operating/restore.md", "Restore without SSH") + shell(audit) + shell(WHILE_CLOSED))


if __name__ == "__main__":
    unittest.main()
