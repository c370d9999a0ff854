"""Downloads are bounded, go only to named hosts, resume, and never fail silently."""

import json
import ssl
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from exports import Object, channel, said, write
from file_host import Answer, FileHost, content, endless, file_host, in_turn, raw, redirect
from moves import Outcome, attempt

from parley_convert._retries import Throttling, retry_after

OK = b"HTTP/1.1 200 OK\r\n"


@pytest.fixture
def host() -> Iterator[FileHost]:
    with file_host() as started:
        started.answers["/good"] = content(b"good")
        yield started


@pytest.fixture
def other() -> Iterator[FileHost]:
    with file_host() as started:
        started.answers["/good"] = content(b"other")
        yield started


def export(folder: Path, *urls: str, **more: object) -> Path:
    messages = [said(at, "bob", "", attachments=[{"type": "file", "asset_url": x}], **more)
                for at, x in enumerate(urls, 1)]
    return write(folder / "export", {"a.json": channel("team:a", ["bob"], *messages)})


def download(folder: Path, host: FileHost, urls: list[str], *options: str) -> Outcome:
    return attempt("stream", export(folder, *(host.url + x if x[0] == "/" else x for x in urls)),
                   "--history=shared", "--files", folder / "files", "--download-from", host.url,
                   *options)


def arrived(folder: Path, done: Outcome) -> list[bytes | str]:
    """Returns the file of each message, or else its text."""
    lines: list[Object] = [json.loads(x) for x in done.lines.splitlines()]
    return [(folder / "files" / x["attachments"][0]["path"]).read_bytes() if "attachments" in x
            else x["text"] for x in lines if x["type"] == "message"]


def test_without_the_option_links_stay_with_a_warning(host: FileHost, tmp_path: Path) -> None:
    done = attempt("stream", export(tmp_path, f"{host.url}/good"), "--history=shared")
    assert (done.status, arrived(tmp_path, done), host.requests) == (0, [f"{host.url}/good"], [])
    assert "warning: links to files expire" in done.report
    assert f"{host.url} (1)" in done.report
    assert "warning" not in attempt("stream", export(tmp_path), "--history=shared").report


def test_the_import_is_advised_to_take_only_a_folder_with_files(host: FileHost,
                                                                tmp_path: Path) -> None:
    for urls in ([], ["/missing"]):
        assert "with --files" not in download(tmp_path, host, urls).report
        assert (tmp_path / "files").is_dir()  # A script may pass it anyway.
    for _ in ("downloaded", "already there"):
        assert f"with --files {tmp_path}/files" in download(tmp_path, host, ["/good"]).report


def test_only_named_hosts_get_requests(host: FileHost, other: FileHost, tmp_path: Path) -> None:
    (tmp_path / "private").write_text("needle")
    host.answers |= {"/away": redirect(f"{other.url}/good"), "/near": redirect("good"),
                     "/local": redirect((tmp_path / "private").as_uri())}
    disguised = f"{host.url}@{other.url.removeprefix('http://')}/good"
    urls = [f"{other.url}/good", "/away", disguised, (tmp_path / "private").as_uri(), "/local",
            host.url.replace("http:", "https:") + "/good", "/near"]
    done = download(tmp_path, host, urls)
    assert (other.requests, host.requests) == ([], ["/away", "/local", "/near", "/good"])
    assert [x for x in arrived(tmp_path, done) if isinstance(x, bytes)] == [b"good"]
    assert f"redirects to {other.url}, which --download-from does not name" in done.report
    assert done.report.count("not downloaded: ") == 6


def test_a_header_goes_only_to_its_host(host: FileHost, other: FileHost, tmp_path: Path) -> None:
    host.answers["/away"] = redirect(f"{other.url}/good")
    (tmp_path / "headers").write_text(f"\n{host.url} Api-Token: needle\n")
    headers = f"--download-headers={tmp_path}/headers"
    done = download(tmp_path, host, ["/away"], headers, f"--download-from={other.url}")
    assert (arrived(tmp_path, done), host.tokens, other.tokens) == ([b"other"], ["needle"], [None])
    refused = download(tmp_path, other, ["/good"], headers)
    assert "headers, line 2 must be" in str(refused.status)
    assert "needle" not in str(refused)


@pytest.mark.parametrize(("answer", "reason"), [
    (raw(b"HTTP/1.1 403 Forbidden\r\n\r\n"), "HTTP 403; the link may have expired"),
    (raw(b"HTTP/1.1 206 Partial Content\r\n\r\nha"), "HTTP 206"),
    (raw(b"hello\r\n"), "malformed"),
    (raw(OK + b"Content-Length: 9\r\n\r\nhalf"), "closed before the end"),
    (raw(OK + b"Transfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n"), "malformed"),
    (raw(OK + b"Content-Encoding: gzip\r\n\r\nxx"), "Content-Encoding"),
    (content(b"<form>", "text/html; charset=utf-8"), "login page"),
    (content(b"x" * 1025), "larger than --max-file-size"),
    (endless(OK + b"\r\n", b"x" * 100), "larger than --max-file-size"),
    (endless(OK + b"\r\n", b"x", 0.05), "longer than --download-timeout"),
    (endless(OK + b"Slow: ", b"x", 0.05), "longer than --download-timeout"),
    (redirect("/bad"), "redirects more than 5 times"),
    (redirect("http://["), "malformed"),
], ids=range(13))
def test_a_failed_download_is_named_and_counted_and_stays_a_link(
        host: FileHost, tmp_path: Path, answer: Answer, reason: str) -> None:
    host.answers["/bad"] = answer
    done = download(tmp_path, host, ["/bad?t=needle", "/good"], "--max-file-size=1K",
                    "--download-timeout=2")
    assert (done.status, arrived(tmp_path, done)) == (3, [f"{host.url}/bad?t=needle", b"good"])
    named = done.report.splitlines()[0]
    assert named.startswith(f"not downloaded: {host.url}/bad (message 'm1' in 'team:a'): ")
    assert reason in named
    assert "needle" not in done.report
    assert done.left_out == {"files that were not downloaded, and stay links": 1}
    kept = [x.read_bytes() for x in (tmp_path / "files").rglob("*") if x.is_file()]
    assert list(filter(None, kept)) == [b"good"]


def test_a_second_run_downloads_only_the_missing_files(host: FileHost, tmp_path: Path) -> None:
    host.answers["/flaky"] = raw(OK + b"Content-Length: 5\r\n\r\nwh")
    assert download(tmp_path, host, ["/good?Expires=1&Signature=a", "/flaky"]).status == 3
    host.answers["/flaky"] = content(b"whole", "image/png")
    host.requests.clear()
    urls = ["/good?Expires=2&Signature=b", "/flaky", "/good?id=2"]
    second, third = download(tmp_path, host, urls), download(tmp_path, host, urls)
    assert (second.status, arrived(tmp_path, second)) == (0, [b"good", b"whole", b"good"])
    assert (host.requests, third.lines) == (["/flaky", "/good?id=2"], second.lines)
    assert "files: 2 downloaded, 1 already there, 0 failed" in second.report


@pytest.mark.parametrize("answer", [content(b"good"), raw(OK + b"\r\ngood")], ids=range(2))
def test_a_run_stops_downloading_at_its_total(host: FileHost, tmp_path: Path,
                                              answer: Answer) -> None:
    host.answers["/good"] = answer
    done = download(tmp_path, host, ["/good?1", "/good?2", "/good?3"], "--max-total-size=11")
    assert arrived(tmp_path, done) == [b"good", b"good", f"{host.url}/good?3"]
    assert "more than --max-total-size" in done.report


def test_a_host_that_never_answers_is_given_up(host: FileHost, tmp_path: Path) -> None:
    host.answers["/mute"] = raw(b"")
    done = download(tmp_path, host, [*["/missing"] * 11, *["/mute"] * 12])
    assert (host.requests.count("/mute"), done.report.count("not downloaded: ")) == (10, 23)


def busy(status: int, seconds: int = 0) -> Answer:
    return raw(f"HTTP/1.1 {status} Busy\r\nRetry-After: {seconds}\r\n\r\n".encode())


def test_throttled_and_broken_downloads_are_retried(host: FileHost, tmp_path: Path) -> None:
    host.answers["/a"] = in_turn(busy(429, 1), busy(503), content(b"a"))
    host.answers["/b"] = in_turn(busy(502), raw(OK + b"Content-Length: 5\r\n\r\nwh"),
                                 content(b"whole"))
    began = time.monotonic()
    done = download(tmp_path, host, ["/a", "/b"])
    assert (done.status, arrived(tmp_path, done)) == (0, [b"a", b"whole"])
    assert time.monotonic() - began >= 1


def test_a_retry_checks_its_hosts_again(host: FileHost, other: FileHost, tmp_path: Path) -> None:
    host.answers["/away"] = in_turn(busy(429), redirect(f"{other.url}/good"))
    done = download(tmp_path, host, ["/away"])
    assert (host.requests, other.requests) == (["/away", "/away"], [])
    assert "which --download-from does not name" in done.report


def test_a_host_that_asks_for_an_hour_gets_no_more_requests(host: FileHost, tmp_path: Path) -> None:
    host.answers["/a"] = busy(429, 3600)
    done = download(tmp_path, host, ["/a", "/good"])
    assert (done.status, host.requests, done.report.count("not downloaded: ")) == (3, ["/a"], 2)


def test_a_host_that_only_throttles_is_waited_for_five_minutes() -> None:
    throttling, now = Throttling(since=0), 0.0
    while (pause := throttling.pause(now, 0, 0.5)) is not None:
        now += pause
    assert (260 < now <= 300, throttling.count < 20) == (True, True)


def test_retry_after_has_seconds_or_a_date() -> None:
    headers = ["7", "Thu, 01 Jan 1970 00:01:00 GMT", "", "-1", "nan", "\xb2"]
    assert [retry_after(x, 20) for x in headers] == [7, 40, 0, 0, 0, 0]


def test_files_of_withheld_messages_are_not_requested(host: FileHost, tmp_path: Path) -> None:
    done = attempt("stream", export(tmp_path, f"{host.url}/good", shadowed=True),
                   "--history=shared", f"--files={tmp_path}/files", f"--download-from={host.url}")
    assert (done.status, host.requests) == (0, [])


def test_https_needs_a_trusted_certificate(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    key, certificate = tmp_path / "key", tmp_path / "certificate"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=files",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
                   check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    with file_host(tls) as host:
        host.answers["/good"] = content(b"good")
        assert "certificate verify failed" in download(tmp_path, host, ["/good"]).report
        monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
        assert arrived(tmp_path, download(tmp_path, host, ["/good"])) == [b"good"]


def test_a_folder_that_cannot_be_written_ends_the_run(host: FileHost, tmp_path: Path) -> None:
    (tmp_path / "files").touch()
    assert "files cannot store the files" in str(download(tmp_path, host, ["/good"]).status)


@pytest.mark.parametrize(("options", "words"), [
    (["--files=a"], "--files needs --download-from"),
    (["--download-from=files.test"], "need --files"),
    (["--files=a", "--download-from=*.files.test"], "without path or wildcard"),
    (["--files=a", "--download-from=files.test/ours"], "without path or wildcard"),
    (["--max-file-size=-1"], "must be a size"),
    (["--download-timeout=0"], "must be 1 to"),
], ids=range(6))
def test_wrong_options_are_explained(tmp_path: Path, options: list[str], words: str) -> None:
    done = attempt("stream", export(tmp_path), "--history=shared", *options)
    assert (done.status, words in done.report) == (2, True)
