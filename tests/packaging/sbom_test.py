#!/usr/bin/env python3
"""The bill of materials fits CycloneDX's schema, and has all that the programs contain or load."""
import io
import json
import os
import pathlib
import re
import subprocess
import tarfile
import tempfile
import tomllib
import unittest

from installation import BIN, SOURCE, output_of

SBOM = SOURCE / "packaging/sbom.py"
PYTHON = SOURCE / "build/venv/bin/python"  # web/openapi/test/install.sh puts the validator there.
VALIDATOR = """
import json, sys
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator
from packageurl import PackageURL
validator, text = JsonStrictValidator(SchemaVersion.V1_6), sys.stdin.read()
assert not (error := validator.validate_str(text)), error
assert validator.validate_str(text.replace('"id": "MIT"', '"id": "Expat"')), "it accepts anything"
for x in json.loads(text)["components"]:
    purl = PackageURL.from_string(x["purl"])
    assert (str(purl), purl.name, purl.version) == (x["purl"], x["name"], x.get("version")), x
"""

STATUS = "".join(f"""Package: {name}
Status: install ok installed
Maintainer: nobody
Architecture: arm64
Source: {source}
Version: 1:2.0+x-1+b1
Description: none

""" for name, source in (("tool", "tools (1:2.0+x-1)"), ("libtool1", "tools"), ("prose", "prose")))
COPYRIGHT = """Format: 1.0

Files: *
License: Expat

Files: lib/*
License: LGPL-2.1+

Files: debian/*
License: GPL-3

License: Unused
 Its text.
"""


def tar_of(files):
    """A value is the content in bytes, or the target of a link."""
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w") as archive:
        for name, value in files.items():
            entry = tarfile.TarInfo(name)
            if isinstance(value, str):
                entry.type, entry.linkname, value = tarfile.SYMTYPE, value, b""
            entry.size = len(value)
            archive.addfile(entry, io.BytesIO(value))
    return result.getvalue()


def small_image():
    return tar_of({"manifest.json": b'[{"Layers": ["blobs/layer"]}]', "blobs/layer": tar_of({
        "./etc/debian_version": b"13.1\n", "./var/lib/dpkg/status": STATUS.encode(),
        "./usr/share/doc/tool/copyright": COPYRIGHT.encode(), "./usr/share/doc/libtool1": "tool",
        "./usr/share/doc/prose/copyright": b"Do as you like."})})


def full_name(component):
    return "/".join(component[x] for x in ("group", "name") if x in component)


def debian_name(component):
    return component["name"] + ":" + re.search(r"arch=(\w+)", component["purl"])[1]


class Bill(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.place = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.place / "image.tar").write_bytes(small_image())
        cls.text = subprocess.check_output([SBOM, BIN.parent, "--image", cls.place / "image.tar"],
                                           text=True)
        cls.bill = json.loads(cls.text)
        cls.components = {x["bom-ref"]: x for x in cls.bill["components"]}

    def below(self, part, linkage):
        """Returns by name what the part whose purl begins like this contains or needs."""
        refs, = (x["dependsOn"] for x in self.bill["dependencies"]
                 if x["ref"].startswith(f"pkg:{part}@"))
        return {full_name(x): x for x in map(self.components.get, refs)
                if {"name": "parley:linkage", "value": linkage} in x["properties"]}

    def test_it_fits_the_official_schema_and_its_purls_are_canonical(self):
        done = subprocess.run([PYTHON, "-c", VALIDATOR], input=self.text, text=True, check=False,
                              capture_output=True)
        self.assertEqual(done.returncode, 0, done.stderr[-2000:])

    def test_each_component_is_needed_by_another_and_has_its_version_and_licence(self):
        self.assertEqual({x for y in self.bill["dependencies"] for x in y["dependsOn"]},
                         self.components.keys())
        shipped = [x for x in self.components.values()
                   if "scope" not in x and x["type"] != "container"]
        self.assertEqual([x for x in shipped if not (x["version"] and x["licenses"])], [])

    def test_it_has_each_library_that_a_program_loads(self):
        for program in "parleyd", "parleyctl", "parley", "parley-swarm":
            dynamic = self.below(f"generic/{program}", "dynamic")
            listed = [x for x in dynamic.values() if x["purl"].startswith("pkg:deb/")]
            of_gcc = [x for x in dynamic.values() if x not in listed]
            names = [debian_name(x) for x in listed]
            files = {os.path.realpath(x) for x in output_of("dpkg", "-L", *names).splitlines()
                     if ".so" in x}
            loaded = {os.path.realpath(x) for x in output_of("ldd", BIN / program).split()
                      if x.startswith("/")}
            self.assertGreater(len(loaded), 5)
            self.assertCountEqual([os.path.basename(x).partition(".so")[0] for x in loaded - files],
                                  [x["name"] for x in of_gcc], program)
            for x in of_gcc:
                self.assertIn(x["name"], ("libstdc++", "libgcc_s", "libatomic"))
                self.assertGreaterEqual(int(x["version"].partition(".")[0]), 16)
                self.assertEqual(x["licenses"],
                                 [{"expression": "GPL-3.0-or-later WITH GCC-exception-3.1"}])
            self.assertCountEqual(output_of("dpkg-query", "-Wf", "${Version}\n", *names).split(),
                                  [x["version"] for x in listed])

    def test_it_has_the_libraries_that_are_compiled_in(self):
        self.assertLessEqual({"libraft-dev", "librocksdb-dev"},
                             self.below("generic/parleyd", "static").keys())
        self.assertNotIn("libraft-dev", self.below("generic/parley-swarm", "static"))
        rules = (SOURCE / "packaging/debian/rules").read_text().replace("\\\n", "")
        compiled_in = {x for program in ("parleyd", "parleyctl", "parley")
                       for x in self.below(f"generic/{program}", "headers")}
        self.assertLessEqual(set(re.search("(?m)^STATIC = (.*)", rules)[1].split()), compiled_in)
        self.assertNotIn("librapidcheck-dev", {x["name"] for x in self.components.values()})

    def test_it_has_each_vendored_package(self):
        expected = {}
        for folder in (SOURCE / "web/vendor").iterdir():
            expected |= json.loads((folder / "package.json").read_text())["dependencies"]
        bundled = {x for path in SOURCE.glob("web/vendor/*/*.js") for x in
                   re.findall(r"(?m)^// node_modules/((?:@[^/]+/)?[^/]+)", path.read_text())}
        self.assertLessEqual(bundled | {"preact", "@noble/hashes"}, expected.keys())
        for part in "generic/parleyd", "npm/parley-chat":
            found = self.below(part, "bundled")
            self.assertEqual({name: x["version"] for name, x in found.items()}, expected)
            self.assertEqual([name for name, x in found.items() if "pedigree" in x], ["ts-mls"])

    def test_it_has_what_the_sdks_need_at_run_time(self):
        project = tomllib.loads((SOURCE / "tools/sdk/python/pyproject.toml").read_text())["project"]
        self.assertCountEqual([name + x["properties"][-1]["value"] for name, x
                               in self.below("pypi/parley-chat", "declared").items()
                               if x["scope"] == "required"], project["dependencies"])
        self.assertEqual(self.below("npm/parley-chat", "declared")["react"]["scope"], "optional")
        kotlin = self.below("maven/parley/parley-chat", "declared")
        self.assertRegex(kotlin["org.jetbrains.kotlin/kotlin-stdlib"]["version"], r"^\d[\d.]+$")
        self.assertIn("com.squareup.okhttp3/okhttp", kotlin)
        self.assertNotRegex(" ".join(kotlin), "junit|android")

    def test_it_has_the_packages_of_the_image(self):
        found = self.below("generic/parley-image", "image")
        self.assertEqual(found["tool"]["purl"], "pkg:deb/debian/tool@1:2.0%2Bx-1%2Bb1?arch=arm64"
                                                "&distro=debian-13&upstream=tools%401:2.0%2Bx-1")
        both = [{"id": "MIT"}, {"id": "LGPL-2.1-or-later"}]
        self.assertEqual({name: [y["license"] for y in x["licenses"]] for name, x in found.items()},
                         {"tool": both, "libtool1": both,
                          "prose": [{"name": "see /usr/share/doc/prose/copyright"}]})

    def test_a_library_that_no_package_has_is_an_error(self):
        build = self.place / "build"
        (build / "bin").mkdir(parents=True)
        (build / "bin/parleyd").symlink_to(BIN / "parleyd")
        (build / "CMakeCache.txt").write_text("CMAKE_CXX_COMPILER:FILEPATH=c++\n")
        (build / "build.ninja").write_text(
            f"rule link\n  command = true\nbuild parleyd: link {self.place}/libstray.a\n")
        done = subprocess.run([SBOM, build], text=True, check=False, capture_output=True)
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertRegex(done.stderr, "no Debian package has .*/libstray.a")


if __name__ == "__main__":
    unittest.main()
