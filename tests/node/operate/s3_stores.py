"""S3 stores on loopback: a double that can misbehave, and SeaweedFS.

Tests take SeaweedFS if PARLEY_WEED names its program.
"""
import base64
import hashlib
import hmac
import http.client
import http.server
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import threading
import time
import urllib.parse
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from ports import free_port
from webhook_receiver import wait_for

KEY_ID, SECRET, REGION, BUCKET = "parleytest", "a/secret+key", "us-east-1", "chat"


def signature(method, target, fields, signed, key_id=KEY_ID, secret=SECRET, service="s3"):
    """Signs as AWS describes version 4. The query is put in its canonical form first."""
    path, _, query = target.partition("?")
    pairs = sorted(urllib.parse.parse_qsl(query, keep_blank_values=True))
    request = "\n".join([
        method, path, urllib.parse.urlencode(pairs, quote_via=urllib.parse.quote),
        *(f"{x}:{fields[x]}" for x in signed), "", ";".join(signed),
        fields["x-amz-content-sha256"]])
    scope = [fields["x-amz-date"][:8], REGION, service, "aws4_request"]
    text = "\n".join(["AWS4-HMAC-SHA256", fields["x-amz-date"], "/".join(scope),
                      hashlib.sha256(request.encode()).hexdigest()])
    key = f"AWS4{secret}".encode()
    for part in *scope, text:
        key = hmac.digest(key, part.encode(), "sha256")
    return (f"AWS4-HMAC-SHA256 Credential={key_id}/{'/'.join(scope)}, "
            f"SignedHeaders={';'.join(signed)}, Signature={key.hex()}")


def md5_of(body):
    return base64.b64encode(hashlib.md5(body).digest()).decode()


class Store:
    """The side of a store that tests see. It has the bucket `chat`."""

    def __init__(self):
        self.place = tempfile.TemporaryDirectory(prefix="parley-s3-")
        self.port = free_port()
        self.key_file = pathlib.Path(self.place.name, "s3.key")
        self.key_file.write_text(f"{KEY_ID}:{SECRET}\n")
        self.options = ("--s3-url", f"http://127.0.0.1:{self.port}",
                        "--s3-key-file", str(self.key_file))

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.kill()
        self.place.cleanup()

    def call(self, method, target, body=b""):
        fields = {"host": f"127.0.0.1:{self.port}",
                  "x-amz-content-sha256": hashlib.sha256(body).hexdigest(),
                  "x-amz-date": time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())}
        fields["authorization"] = signature(method, target, fields, list(fields))
        fields["content-md5"] = md5_of(body)
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            connection.request(method, target, body, fields)
            said = connection.getresponse()
            return said.status, said.read()
        finally:
            connection.close()

    def names(self, prefix):
        found, query = [], {"list-type": "2", "prefix": prefix}
        while True:
            page = ElementTree.fromstring(
                self.call("GET", f"/{BUCKET}?{urllib.parse.urlencode(query)}")[1])
            found += [x.text for x in page.findall("{*}Contents/{*}Key")]
            if page.findtext("{*}IsTruncated") != "true":
                return [x for x in found if not x.endswith("/")]
            query["continuation-token"] = page.findtext("{*}NextContinuationToken")

    def read(self, name):
        return self.call("GET", f"/{BUCKET}/{name}")[1]

    def write(self, name, body):
        assert self.call("PUT", f"/{BUCKET}/{name}", body)[0] == 200


class Double(Store):
    """Checks signatures, lists three names a page, and fails every `busy`th request with 503.

    It demands Content-MD5, as a bucket with Object Lock does.
    """

    def __init__(self):
        super().__init__()
        self.objects = {}
        self.busy = self.requests = 0
        self.keeps_versions = False
        self.keys = {KEY_ID: (SECRET, None)}  # The secret and the session token of each id.
        self.refuses = lambda method, target: None  # It may return a status and a code.
        self.tls = None
        self.awake = threading.Event()
        self.server = None

    def start(self):
        double = self

        class Handler(http.server.BaseHTTPRequestHandler):
            disable_nagle_algorithm = True

            def do_GET(self):
                body = self.rfile.read(int(self.headers.get("content-length", 0)))
                double.awake.wait()
                status, answer = double.answer(self.command, self.path, self.headers, body)
                self.send_response(status)
                self.send_header("Content-Length", str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

            do_PUT = do_POST = do_DELETE = do_GET

            def log_message(self, *_):
                pass

        class Server(http.server.ThreadingHTTPServer):
            request_queue_size = 256

            def handle_error(self, *_):
                """Nodes hang up on a store that is frozen."""

        self.awake.set()
        self.server = Server(("127.0.0.1", self.port), Handler)
        if self.tls:
            self.server.socket = self.tls.wrap_socket(self.server.socket, server_side=True)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def kill(self):
        self.awake.set()
        self.server.shutdown()
        self.server.server_close()

    def freeze(self):
        self.awake.clear()

    def thaw(self):
        self.awake.set()

    def doubt_about(self, method, target, fields, body, service="s3"):
        """Returns the status and the code for a request that is not signed rightly."""
        key_id, signed = re.search("Credential=([^/]+).*SignedHeaders=([^,]+)",
                                   fields["authorization"]).groups()
        if key_id not in self.keys:
            return 400, "ExpiredToken"
        secret, token = self.keys[key_id]
        signed = signed.split(";")
        if (fields["authorization"] != signature(method, target, fields, signed, key_id, secret,
                                                 service)
                or fields["x-amz-content-sha256"] != hashlib.sha256(body).hexdigest()
                or any(x.lower().startswith("x-amz-") and x.lower() not in signed for x in fields)):
            return 403, "SignatureDoesNotMatch"
        return None if fields["x-amz-security-token"] == token else (400, "InvalidToken")

    def answer(self, method, target, fields, body):
        def error(status, code):
            return status, f"<Error><Code>{code}</Code><Message>no</Message></Error>".encode()
        if refusal := (self.doubt_about(method, target, fields, body)
                       or self.refuses(method, target)):
            return error(*refusal)
        if method == "PUT" and fields["content-md5"] != md5_of(body):
            return error(400, "InvalidRequest")
        self.requests += 1
        if self.busy and self.requests % self.busy == 0:
            return error(503, "SlowDown")
        path, _, query = target.partition("?")
        bucket, _, name = path[1:].partition("/")
        if bucket != BUCKET:
            return error(404, "NoSuchBucket")
        if query == "versioning=":
            status = "<Status>Enabled</Status>" if self.keeps_versions else ""
            return 200, f"<VersioningConfiguration>{status}</VersioningConfiguration>".encode()
        if query == "delete=":
            return self.delete_batch(fields, body)
        if not name:
            return 200, self.page(dict(urllib.parse.parse_qsl(query)))
        if method == "PUT":
            self.objects[name] = body
        elif method == "DELETE":
            self.objects.pop(name, None)
        elif name not in self.objects:
            return error(404, "NoSuchKey")
        return 200, self.objects.get(name, b"") if method == "GET" else b""

    def delete_batch(self, fields, body):
        if fields["content-md5"] != md5_of(body):
            return 400, b"<Error><Code>InvalidRequest</Code></Error>"
        for name in re.findall("<Key>(.*?)</Key>", body.decode()):
            self.objects.pop(name, None)
        return 200, b"<DeleteResult/>"

    def page(self, query):
        prefix, after = query.get("prefix", ""), query.get("continuation-token", "+/=")[3:]
        names = sorted(x for x in list(self.objects) if x.startswith(prefix) and x > after
                       and query.get("delimiter", "\n") not in x[len(prefix):])
        more = names[3:] and ("<IsTruncated>true</IsTruncated><NextContinuationToken>"
                              f"+/={names[2]}</NextContinuationToken>")
        keys = "".join(f"<Contents><Key>{escape(x)}</Key></Contents>" for x in names[:3])
        return f"<ListBucketResult>{keys}{more or ''}</ListBucketResult>".encode()


class Seaweed(Store):
    def __init__(self):
        super().__init__()
        self.ports = {f"{x}.port{y}": free_port() for x in ("master", "volume", "filer", "s3")
                      for y in ("", ".grpc")} | {"s3.port": self.port, "s3.port.iceberg": 0}
        self.process = None
        self.log = pathlib.Path(self.place.name, "log")

    def start(self):
        users = pathlib.Path(self.place.name, "users.json")
        users.write_text(json.dumps({"identities": [{
            "name": "tests", "credentials": [{"accessKey": KEY_ID, "secretKey": SECRET}],
            "actions": ["Admin", "Read", "Write", "List"]}]}))
        log = self.log.open("ab")
        self.process = subprocess.Popen(
            [os.environ["PARLEY_WEED"], "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1",
             "-master.telemetry=false", "-master.volumeSizeLimitMB=1024", "-volume.max=32", "-s3",
             "-s3.ip.bind=127.0.0.1", f"-s3.config={users}",
             *(f"-{name}={port}" for name, port in self.ports.items())],
            cwd=self.place.name, stdout=subprocess.DEVNULL, stderr=log)
        log.close()
        wait_for(self.takes_objects)

    def takes_objects(self):
        if self.process.poll() is not None:
            raise AssertionError(f"SeaweedFS has ended: {self.log.read_text()[-1000:]}")
        try:
            self.call("PUT", f"/{BUCKET}")
            return self.call("PUT", f"/{BUCKET}/probe", b"x" * 5000)[0] == 200
        except (OSError, http.client.HTTPException):
            return False

    def kill(self):
        self.process.kill()
        self.process.wait()

    def freeze(self):
        self.process.send_signal(signal.SIGSTOP)

    def thaw(self):
        self.process.send_signal(signal.SIGCONT)


def s3_store():
    return Seaweed() if "PARLEY_WEED" in os.environ else Double()
