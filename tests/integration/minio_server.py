"""A real MinIO server on loopback, with a bucket under Object Lock. `ops/install-packages ci` installs the program."""
import base64
import hashlib
import http.client
import os
import pathlib
import shutil
import subprocess
import time
import urllib.parse
from xml.etree import ElementTree

from cluster import free_ports, until
from optional_programs import needs_program
from s3_store import signature

TOOLS = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "paxledger/minio/bin"
MINIO = shutil.which("minio", path=str(TOOLS))
ADMIN, PASSWORD = "test-admin", "test-admin-password"
needs_minio = needs_program(MINIO, "MinIO", "ci")


class Minio:
    def __init__(self, folder, bucket):
        self.bucket, self.port = bucket, free_ports(1)[0]
        self.endpoint = f"http://127.0.0.1:{self.port}"
        settings = {"MINIO_ROOT_USER": ADMIN, "MINIO_ROOT_PASSWORD": PASSWORD, "MINIO_UPDATE": "off", "MINIO_BROWSER": "off", "MINIO_CI_CD": "on"}
        with open(os.path.join(folder, "minio.log"), "wb") as log:
            self.process = subprocess.Popen([MINIO, "server", "--quiet", "--address", f"127.0.0.1:{self.port}", os.path.join(folder, "minio")],
                                            stdout=log, stderr=log, env=os.environ | settings)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def call(self, method, name="", query=None, body=b"", headers=None, keys=None, service="s3"):
        """As the administrator, unless `keys` has other AWS_* variables. Returns the status and the body."""
        keys = keys or {"AWS_ACCESS_KEY_ID": ADMIN, "AWS_SECRET_ACCESS_KEY": PASSWORD}
        path = f"/{self.bucket}/{name}" if service == "s3" else "/"
        query = urllib.parse.urlencode(query or {}, quote_via=urllib.parse.quote)
        signed = {"host": f"127.0.0.1:{self.port}", "x-amz-date": time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()),
                  "x-amz-content-sha256": hashlib.sha256(body).hexdigest(), "content-md5": base64.b64encode(hashlib.md5(body).digest()).decode(),
                  **(headers or {}), **({"x-amz-security-token": keys["AWS_SESSION_TOKEN"]} if "AWS_SESSION_TOKEN" in keys else {})}
        scope = f"{signed['x-amz-date'][:8]}/us-east-1/{service}/aws4_request"
        authorization = (f"AWS4-HMAC-SHA256 Credential={keys['AWS_ACCESS_KEY_ID']}/{scope}, SignedHeaders={';'.join(sorted(signed))}, "
                         f"Signature={signature(keys['AWS_SECRET_ACCESS_KEY'], scope, method, path, query, signed, body)}")
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            connection.request(method, f"{path}?{query}", body, signed | {"Authorization": authorization})
            response = connection.getresponse()
            return response.status, response.read()
        finally:
            connection.close()

    def create_locked_bucket(self):
        def created():
            try:
                return self.call("PUT", headers={"x-amz-bucket-object-lock-enabled": "true"})[0] == 200
            except OSError:
                return False
        until(created, 120, "MinIO serves")
        rule = "<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule>"
        document = f"<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>{rule}</ObjectLockConfiguration>"
        status, body = self.call("PUT", query={"object-lock": ""}, body=document.encode())
        assert status == 200, body

    def keys_with(self, policy):
        """Temporary keys that the policy limits, as environment variables."""
        form = urllib.parse.urlencode({"Action": "AssumeRole", "Version": "2011-06-15", "DurationSeconds": 3600, "Policy": policy})
        status, body = self.call("POST", body=form.encode(), headers={"content-type": "application/x-www-form-urlencoded"}, service="sts")
        assert status == 200, body
        tags = {"AWS_ACCESS_KEY_ID": "AccessKeyId", "AWS_SECRET_ACCESS_KEY": "SecretAccessKey", "AWS_SESSION_TOKEN": "SessionToken"}
        return {name: ElementTree.fromstring(body).findtext(".//{*}" + tag) for name, tag in tags.items()}

    def versions(self, prefix=""):
        """The name of each version, so a name that was written twice appears twice."""
        listing = ElementTree.fromstring(self.call("GET", query={"versions": "", "prefix": prefix})[1])
        assert listing.findtext("{*}IsTruncated") == "false"
        return [key.text for key in listing.findall("{*}Version/{*}Key")]
