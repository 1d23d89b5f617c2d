"""Backups in object stores: locks, errors, credentials, certificates and keys. Every server here is the test's own, on loopback."""
import collections
import contextlib
import datetime
import itertools
import json
import os
import pathlib
import re
import ssl
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.parse

from cluster import ROOT, Cluster, program, until
from minio_server import ADMIN, PASSWORD, Minio, needs_minio
from releases import needs_release, unpack
from s3_store import REGION, SECRET, S3Store, error, isolated_environment

PAGE = pathlib.Path(ROOT, "docs/operating/object-stores.md")
JOINED = re.compile(r"/\d{10}-\d{10}$")


def timestamp(seconds_from_now=0):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds_from_now)).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def cpu_seconds(process):
    return sum(map(int, pathlib.Path(f"/proc/{process.pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


class BackedUp(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(names=("dc1",), shards=2))
        cls.cluster.start()
        cls.cluster.wait_ready()
        for account in ("alice", "bob"):
            cls.cluster.open_account(account)

    def setUp(self):
        self.home = pathlib.Path(tempfile.mkdtemp(dir=self.cluster.folder))
        self.enterContext(isolated_environment(str(self.home)))
        os.environ.update(PAXLEDGER_ENDPOINTS=f"https://127.0.0.1:{self.cluster.https['dc1']}", PAXLEDGER_CA=self.cluster.ca,
                          PAXLEDGER_API_KEY_FILE=self.cluster.key_file)
        self.key = self.home / "backup.key"
        self.recipient = self.backup("key", "--out", self.key).stdout.strip()
        self.pay()

    def backup(self, *words, code=0, ledgerctl="ledgerctl"):
        done = self.cluster.run(ledgerctl, "backup", *words, check=False)
        self.assertEqual(done.returncode, code, done)
        return done

    def store(self, **options):
        store = self.enterContext(S3Store(**options))
        os.environ.update(store.environment)
        return store

    def file(self, name, text):
        """Replaces the file at once, as a tool that renews it would."""
        path = self.home / name
        path.parent.mkdir(exist_ok=True)
        (self.home / "next").write_text(text, encoding="utf-8")
        return str((self.home / "next").replace(path))

    def pay(self):
        transfer = {"debit_account": "alice", "credit_account": "bob", "amount": "7", "asset": "USD/2"}
        status, body = self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers", transfer)
        self.assertEqual(status, 201, body)

    def pay_until(self, condition, what):
        until(lambda: self.pay() or condition(), 120, what)

    def copy(self, url, **options):
        return self.backup("run", "--to", url, "--recipient", self.recipient, "--once", **options)

    def verify(self, url, key=None, code=0):
        return self.backup("verify", "--from", url, "--identity", key or self.key, "--scratch", tempfile.mkdtemp(dir=self.home), code=code)

    def status(self, url):
        (archive,) = json.loads(self.backup("status", "--from", url, "--json").stdout)["clusters"]
        return archive

    def assert_restores(self, url, key=None):
        with Cluster(names=("dc1",), restore=["--restore", url, "--identity", key or self.key]) as restored:
            restored.run("ledgerd", "restore", "--config", restored.config_path("dc1"), "--from", url, "--identity", key or self.key)
            restored.start()
            restored.wait_ready()
            self.assertEqual(restored.balance("dc1", "bob"), self.cluster.balance("dc1", "bob"))

    def said(self):
        return (self.home / "writer.log").read_text(encoding="utf-8")

    @contextlib.contextmanager
    def writer(self, url, *flags):
        """Runs a writer until the block ends. The block starts when the writer has caught up."""
        with open(self.home / "writer.log", "wb") as log:
            process = subprocess.Popen([program("ledgerctl"), "backup", "run", "--to", url, "--recipient", self.recipient, "--every", "50ms",
                                        *flags], stderr=log)
        try:
            until(lambda: "up to date" in self.said() or process.poll() is not None, 120, "the writer catches up")
            self.assertIsNone(process.poll(), self.said())
            yield process
        finally:
            process.terminate()
            process.wait(timeout=120)
        self.assertEqual(process.returncode, 0, self.said())

    def assert_copies(self, store):
        def slices():
            return {name for name in list(store.objects) if name[-1].isdigit() and not JOINED.search(name)}
        before = slices()
        self.pay_until(lambda: len(slices() - before) >= 2, "the writer stores new slices")


class Locks(BackedUp):
    def locked_minio(self):
        """Returns the server and the store's URL. The environment gets keys with the manual's policy."""
        minio = self.enterContext(Minio(self.home, "paxledger-backup"))
        minio.create_locked_bucket()
        (policy,) = re.findall(r"```json\n(.*?)```", PAGE.read_text(encoding="utf-8"), re.S)
        os.environ.update(minio.keys_with(json.dumps(json.loads(policy))))
        return minio, f"s3://paxledger-backup/live?endpoint={minio.endpoint}"

    @needs_minio
    def test_minio_with_object_lock_and_keys_that_cannot_delete(self):
        minio, url = self.locked_minio()
        with self.writer(url):
            self.pay_until(lambda: sum(name[-1].isdigit() for name in minio.versions()) > 64, "there are enough slices to merge")
            until(lambda: any(map(JOINED.search, minio.versions())), 60, "slices are merged")
        self.assertNotIn("waiting", self.said())
        self.copy(url)
        self.verify(url)
        names = minio.versions()
        self.assertEqual(len(names), len(set(names)))
        self.assertEqual(minio.call("DELETE", names[0], keys=os.environ)[0], 403)
        entries = self.status(url)["entries"]

        # An administrator overwrites half of the objects, and deletes two thirds.
        for number, name in enumerate(names):
            if number % 2 == 0:
                self.assertEqual(minio.call("PUT", name, body=b"overwritten")[0], 200)
            if number % 3 != 0:
                self.assertEqual(minio.call("DELETE", name)[0], 204)
        self.assertEqual(self.status(url)["entries"], entries)
        for name in names:
            minio.call("DELETE", name)
        self.assertIn("there is no backup", self.backup("status", "--from", url + "&versions=current", code=3).stdout)
        self.pay()
        self.assertLess(json.loads(self.backup("run", "--to", url, "--recipient", self.recipient, "--once", "--json").stdout)["entries"], 20)
        self.verify(url)
        self.assert_restores(url)

    @needs_minio
    @needs_release("7d732cd")
    def test_minio_with_the_archive_of_an_earlier_release(self):
        minio, url = self.locked_minio()
        old = os.path.join(unpack(self, "7d732cd"), "ledgerctl")
        self.copy(url, ledgerctl=old)
        (newest,) = {name for name in minio.versions() if name.endswith("newest.json")}
        progress = minio.call("GET", newest)[1]
        for _ in range(1010):  # as after 17 minutes: its versions fill more than a page of a listing
            self.assertEqual(minio.call("PUT", newest, body=progress)[0], 200)
        self.assertEqual(minio.call("DELETE", newest)[0], 204)
        self.pay()
        self.assertLess(json.loads(self.backup("run", "--to", url, "--recipient", self.recipient, "--once", "--json").stdout)["entries"], 5)
        self.verify(url)
        before = timestamp()
        time.sleep(0.01)  # MinIO's times have milliseconds
        self.assertEqual(minio.call("PUT", newest, body=b"overwritten")[0], 200)
        self.assertRegex(self.backup("status", "--from", url, code=3).stdout, r"missing or damaged: .*/newest\.json: invalid JSON")
        self.assert_restores(f"{url}&as_of={before}")
        self.assertIn("only for reading", self.copy(f"{url}&as_of={before}", code=2).stderr)

    @needs_minio
    def test_minio_assumes_a_role(self):
        minio, url = self.locked_minio()
        for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"):
            del os.environ[name]
        self.file(".aws/config", f"[default]\nendpoint_url = {minio.endpoint}\nrole_arn = arn:minio:iam:::role/any\nsource_profile = default\n"
                                 f"aws_access_key_id = {ADMIN}\naws_secret_access_key = {PASSWORD}\n")
        self.copy(url)
        self.assertTrue(self.status(url)["whole"])

    def test_a_store_that_forbids_overwriting_and_deleting(self):
        store, requests = self.store(), collections.Counter()

        def write_once(request):
            requests[request.command, request.name] += 1
            forbidden = request.command == "DELETE" or (request.command == "PUT" and request.headers["If-None-Match"] != "*")
            return error(403, "AccessDenied") if forbidden else None
        store.intercept = write_once
        with self.writer(store.url):
            self.pay_until(lambda: any(map(JOINED.search, list(store.objects))), "slices are merged")
        self.verify(store.url)
        self.verify(store.url)
        self.assertEqual({count for (method, _), count in requests.items() if method == "PUT"}, {1})
        self.assertEqual(sum(count for (method, _), count in requests.items() if method == "DELETE"), 1)

    def test_a_store_without_conditional_uploads_or_versions(self):
        store = self.store()
        self.assertIn("s3:ListBucketVersions", self.backup("status", "--from", store.url, code=3).stderr)
        store.intercept = lambda request: error(501, "NotImplemented") if request.headers["If-None-Match"] else None
        self.copy(store.url)
        self.verify(store.url)

    @needs_release("7d732cd")
    def test_an_earlier_release_says_that_it_cannot_read_a_writer(self):
        old, url = os.path.join(unpack(self, "7d732cd"), "ledgerctl"), tempfile.mkdtemp(dir=self.home)
        for ledgerctl in (old, "ledgerctl", old, "ledgerctl"):  # an upgrade, a rollback, and the upgrade again
            self.pay()
            self.copy(url, ledgerctl=ledgerctl)
        self.assertIn("format 2", self.backup("status", "--from", url, ledgerctl=old).stdout)
        self.assert_restores(url)


class Errors(BackedUp):
    def test_every_request_survives_a_transient_error(self):
        store, failed = self.store(), set()
        faults = itertools.cycle([error(503, "SlowDown"), error(500, "InternalError"), error(400, "RequestTimeout"), (0, b""),
                                  error(409, "ConditionalRequestConflict"), (404, b"no route"), (200, b"<html>maintenance</html>")])

        def fail_once(request):
            key = request.command, request.path, request.headers["Range"]
            if key in failed:
                return None
            failed.add(key)
            if request.command == "PUT" and len(failed) % 2 == 0:
                request.respond()  # stored, but the response is lost
            return next(faults)
        store.intercept = fail_once
        for command in (self.copy, self.verify, self.assert_restores):
            failed.clear()
            command(store.url)

    def test_an_unavailable_store_is_not_reported_as_damaged(self):
        store = self.store()
        self.copy(store.url)
        os.environ["AWS_MAX_ATTEMPTS"] = "2"
        kinds = (lambda request: not request.name, lambda request: "/progress/" in request.name, lambda request: "start.json" in request.name,
                 lambda request: request.headers["Range"])
        for fits, fault in itertools.product(kinds, (error(503, "SlowDown"), (404, b"no route"), (200, b"<html>maintenance</html>"))):
            store.intercept = lambda request, fits=fits, fault=fault: fault if fits(request) else None
            self.assertIn("the store is unavailable", self.verify(store.url, code=4).stderr)
        store.intercept = lambda request: error(503, "SlowDown")
        init = self.cluster.run("ledgerd", "init", "--restore", store.url, "--identity", self.key, "--data-centres", "dc1",
                                "--peers", "dc1=127.0.0.1:7201", "--out", str(self.home / "genesis.json"), check=False)
        self.assertEqual(init.returncode, 68, init.stderr)
        self.assertEqual([name for name in store.objects if "/drills/" in name], [])

    def test_a_check_costs_the_same_in_a_large_archive(self):
        store = self.store()
        store.page = 1000
        with self.writer(store.url) as process:
            folder = next(name for name in list(store.objects) if name.endswith("start.json")).removesuffix("start.json")

            def checked():
                newest = min(name for name in list(store.objects) if "/progress/" in name)
                return int(json.loads(store.objects[newest]).get("checked_number", 0))
            for objects in (86_400, 864_000):
                store.filler = [f"{folder}{number:010}" for number in range(1000, 1000 + objects)]
                before, store.listed, cpu = checked(), [], cpu_seconds(process)
                self.pay()
                until(lambda before=before: checked() > before, 60, "the writer checks")
                print(f"{objects} objects: {len(store.listed)} listings, {sum(store.listed)} names; {cpu_seconds(process) - cpu:.2f} s of CPU")
                self.assertLessEqual(len(store.listed), 2)
                self.assertLess(sum(store.listed), 30)

    def test_a_check_that_hangs_does_not_stop_copying(self):
        store, listing, release = self.store(), threading.Event(), threading.Event()

        def hang(request):
            if not request.name:
                listing.set()
                release.wait(120)
        with self.writer(store.url):
            store.intercept = hang
            try:
                self.assertTrue(listing.wait(60))
                self.assert_copies(store)
            finally:
                release.set()


class Encryption(BackedUp):
    KEY = "arn:aws:kms:eu-test-1:111122223333:key/books"

    def store_that_requires(self, *required):
        """Like Amazon S3 with a bucket policy on the two headers."""
        def check(request):
            names = ("x-amz-server-side-encryption", "x-amz-server-side-encryption-aws-kms-key-id")
            sent = {name: request.headers[name] for name in names if name in request.headers}
            if request.command != "PUT":
                return error(400, "InvalidArgument") if sent else None
            signed = re.search("SignedHeaders=([^,]*)", request.headers["Authorization"])[1].split(";")
            return None if tuple(sent.values()) == required and set(sent) <= set(signed) else error(403, "AccessDenied")

        store = self.store()
        store.intercept = check
        return store

    def test_uploads_ask_for_server_side_encryption(self):
        for query, required in (("sse=AES256", ["AES256"]), ("sse=aws:kms:dsse", ["aws:kms:dsse"]),
                                (f"sse=aws:kms&kms_key_id={self.KEY}", ["aws:kms", self.KEY])):
            with self.subTest(query):
                url = f"{self.store_that_requires(*required).url}&{query}"
                self.copy(url)
                self.assertTrue(self.status(url)["whole"])

    def test_mistakes_in_server_side_encryption_are_named(self):
        store = self.store_that_requires("aws:kms", self.KEY)
        self.assertIn("set sse= and kms_key_id=", self.copy(store.url, code=1).stderr)
        for query, text in (("sse=kms", "must be AES256, aws:kms or aws:kms:dsse"), ("kms_key_id=k", "needs sse=aws:kms"),
                            ("sse=AES256&kms_key_id=k", "needs sse=aws:kms"), ("sse=aws:kms&kms_key_id=k%0D%0AX:y", "control characters")):
            self.assertIn(text, self.copy(f"{store.url}&{query}", code=2).stderr)


class Credentials(BackedUp):
    """The store's server also plays STS and the container's endpoint, and every test names it as the endpoint of both."""

    def setUp(self):
        super().setUp()
        self.s3 = self.enterContext(S3Store())
        self.s3.intercept = self.issue
        self.url, self.asked = "s3://books/pax", []
        os.environ.update(AWS_ENDPOINT_URL=self.s3.endpoint, AWS_REGION=REGION)
        self.rotate("first")

    def rotate(self, token):
        """From now on the store accepts only the temporary keys with this token, and the keys of a role's caller."""
        self.keys = {"AccessKeyId": "temporary", "SecretAccessKey": SECRET, "Expiration": timestamp(3600)}
        self.token = token
        self.s3.keys = {("temporary", token), ("caller", None)}

    def issue(self, request):
        if request.path == "/container":
            self.asked.append(request.headers["Authorization"])
            return 200, json.dumps(self.keys | {"Token": self.token}).encode()
        if request.command != "POST":
            return None
        form = dict(urllib.parse.parse_qsl(request.body.decode()))
        self.asked.append(form)
        if len(self.asked) == 1:
            return 400, b"<ErrorResponse><Error><Code>Throttling</Code></Error></ErrorResponse>"
        action = form["Action"]
        if action == "AssumeRole" and (rejection := request.rejection("sts")):
            return rejection
        fields = "".join(f"<{name}>{value}</{name}>" for name, value in (self.keys | {"SessionToken": self.token}).items())
        return 200, f"<{action}Response><{action}Result><Credentials>{fields}</Credentials></{action}Result></{action}Response>".encode()

    def assert_renews(self, prepare):
        """`prepare(token)` updates the source of credentials."""
        prepare("first")
        with self.writer(self.url):
            self.rotate("second")
            prepare("second")
            self.assert_copies(self.s3)
        self.assertNotIn(SECRET, self.said())

    def test_a_renewed_credentials_file(self):
        self.assert_renews(lambda token: self.file(
            ".aws/credentials", f"[default]\naws_access_key_id = temporary\naws_secret_access_key = {SECRET}\naws_session_token = {token}\n"))

    def test_credential_process(self):
        self.file(".aws/config", f'[default]\ncredential_process = cat "{self.home}/my keys"\n')
        self.assert_renews(lambda token: self.file("my keys", json.dumps(self.keys | {"Version": 1, "SessionToken": token})))

    def test_web_identity(self):
        os.environ.update(AWS_ROLE_ARN="arn:aws:iam::1:role/backup", AWS_WEB_IDENTITY_TOKEN_FILE=str(self.home / "jwt"))
        self.file("jwt", "jwt+first\n")
        with self.writer(self.url):
            self.file("jwt", "jwt+second\n")
            self.rotate("second")
            self.assert_copies(self.s3)
        self.assertEqual([self.asked[0]["WebIdentityToken"], self.asked[-1]["WebIdentityToken"]], ["jwt+first", "jwt+second"])
        self.assertEqual(self.asked[-1]["RoleArn"], "arn:aws:iam::1:role/backup")

    def test_container_credentials(self):
        os.environ.update(AWS_CONTAINER_CREDENTIALS_FULL_URI=self.s3.endpoint + "/container", AWS_CONTAINER_AUTHORIZATION_TOKEN="unused",
                          AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=self.file("token", "pod first\n"))
        with self.writer(self.url):
            self.file("token", "pod second\n")
            self.rotate("second")
            self.assert_copies(self.s3)
        self.assertEqual([self.asked[0], self.asked[-1]], ["pod first", "pod second"])

    def test_a_profile_with_a_role_and_virtual_host_addressing(self):
        del os.environ["AWS_REGION"]
        port, hosts = self.s3.server.server_port, set()
        self.s3.intercept = lambda request: hosts.add((request.command == "POST", request.headers["Host"])) or self.issue(request)
        # libcurl resolves every name below localhost to loopback without asking DNS.
        os.environ.update(AWS_PROFILE="backup", AWS_ENDPOINT_URL_S3=f"http://localhost:{port}")
        self.file(".aws/credentials", f"[base]\naws_access_key_id = caller\naws_secret_access_key = {SECRET}\n")
        self.file(".aws/config", f"[profile backup]\nregion = {REGION}\nrole_arn = arn:aws:iam::1:role/backup\nsource_profile = base\n"
                                 "external_id = a&b\ns3 =\n  addressing_style = virtual\n")
        self.copy(self.url)
        self.assertEqual(hosts, {(True, f"127.0.0.1:{port}"), (False, f"books.localhost:{port}")})
        self.assertEqual(self.asked[-1]["ExternalId"], "a&b")

    def test_mistakes_in_a_profile_are_named(self):
        role = "role_arn = r\nsource_profile"
        for config, code, message in (("", 2, "no credentials for the object store"),
                                      (f"[default]\n{role} = b\n[profile b]\n{role} = default\n", 2, "form a loop"),
                                      (f"[default]\n{role} = absent\n", 2, "source_profile absent has no credentials"),
                                      ("[default]\nsso_session = work\n", 2, "needs a profile with credential_process"),
                                      ("[default]\nmax_attempts = 0\n", 2, "from 1 to 100"),
                                      ("[default]\ncredential_process = echo hunter2\n", 1, "must print JSON"),
                                      ("#" * (2**20 + 1), 2, "more than 1048576 bytes")):
            self.file(".aws/config", config)
            said = self.backup("status", "--from", self.url, code=code).stderr
            self.assertIn(message, said)
            self.assertNotIn("hunter2", said)
        self.assertEqual(self.asked, [])


class Rotation(BackedUp):
    def assert_follows_the_ca_file(self, store, url, flags):
        """`url` or `flags` name the file ca.pem."""
        ours = pathlib.Path(self.cluster.ca).read_text(encoding="utf-8")
        other = subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-keyout", self.home / "other.key", "-subj", "/CN=other"],
                               capture_output=True, text=True, check=True).stdout
        self.file("ca.pem", ours)
        with self.writer(url, *flags):
            self.file("ca.pem", other)
            self.pay_until(lambda: re.search("waiting: .*certificate", self.said()), "the removed CA is no longer trusted")
            self.file("ca.pem", other + ours)
            self.assert_copies(store)

    def test_the_ca_of_the_cluster_is_reloaded(self):
        store = self.store()
        self.assert_follows_the_ca_file(store, store.url, ["--ca", self.home / "ca.pem"])

    def test_the_ca_of_the_store_is_reloaded(self):
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(*(os.path.join(self.cluster.certificates, name) for name in ("dc1.pem", "dc1.key")))
        store = self.store(tls=tls)
        self.assert_follows_the_ca_file(store, f"{store.url}&ca={self.home}/ca.pem", [])

    def test_the_backup_key_is_rotated_as_the_manual_says(self):
        url, old_recipient = tempfile.mkdtemp(dir=self.home), self.recipient
        self.copy(url)
        self.pay()
        old_key = self.file("old.key", self.key.read_text(encoding="utf-8"))
        section = PAGE.with_name("backup.md").read_text(encoding="utf-8").split("## Rotate the backup key")[1].split("\n## ")[0]
        (self.home / "scratch").mkdir()
        self.file("backup-api.key", pathlib.Path(self.cluster.key_file).read_text(encoding="utf-8"))
        os.environ.update(store=url, PATH=os.path.abspath(program("")) + ":" + os.environ["PATH"])
        script = "".join(re.findall(r"```sh\n(.*?)```", section, re.S))
        done = subprocess.run(["bash", "-euc", script], cwd=self.home, capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, "PASSED" in done.stdout), (0, True), done)
        self.assert_restores(url)
        for key, recipient in ((old_key, old_recipient), (self.home / "backup-2.key", (self.home / "backup.pub").read_text().strip())):
            said = self.verify(url, key, code=1).stderr
            self.assertIn(f"only the private keys for {recipient}. If the backup key was rotated", said)
            self.assertNotIn("AGE-SECRET-KEY", said)


if __name__ == "__main__":
    unittest.main()
