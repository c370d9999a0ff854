#!/usr/bin/env python3
"""Writes the software bill of materials of a release, in CycloneDX 1.6.

    packaging/sbom.py BUILD [--image parley.tar] >parley.cdx.json

BUILD is a folder in which Ninja has built the programs, on this system. No component is listed
here: they come from Ninja's records, ldd, dpkg, web/vendor, the SDKs' manifests and the image.
"""
import argparse
import datetime
import json
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile
import tomllib
import urllib.parse
import uuid
from collections.abc import Iterable, Iterator
from typing import Any
from xml.etree import ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[1]
OWN_LICENSE = [{"license": {"id": "Apache-2.0"}}]

# The short names of Debian's copyright files that are unambiguous in SPDX, apart from GNU's.
SPDX_IDS = {"expat": "MIT", **{x.lower(): x for x in (
    "Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "BSL-1.0", "CC0-1.0", "curl", "ISC", "MIT",
    "MPL-2.0", "Zlib")}}

Json = dict[str, Any]


class UnknownError(Exception):
    """The facts are incomplete, and so the bill would be."""


def output(*command: str | pathlib.Path) -> str:
    return subprocess.check_output(command, text=True, env=os.environ | {"LC_ALL": "C"})


def component(ecosystem: str, name: str, version: str = "", query: Json | None = None,
              **fields: Any) -> Json:
    """`name` may begin with a namespace and a slash."""
    purl = f"pkg:{ecosystem}/{urllib.parse.quote(name)}"
    if version:
        purl += "@" + urllib.parse.quote(version, safe=":")
        fields["version"] = version
    if query:
        purl += "?" + urllib.parse.urlencode(sorted(query.items()), safe=":")
    group, _, last = name.rpartition("/")
    if group and ecosystem != "deb":
        fields["group"] = group
    return {"type": "library", "bom-ref": purl, "name": last, "purl": purl, **fields}


def noted(x: Json, name: str, value: str) -> Json:
    return {**x, "properties": [*x.get("properties", []),
                                {"name": f"parley:{name}", "value": value}]}


# -- Debian ---------------------------------------------------------------------------------------

def license_of(short_name: str) -> Json:
    if gnu := re.fullmatch(r"(GPL-[123]|LGPL-[23]|AGPL-3|LGPL-2\.1)(?:\.0)?(\+?)", short_name):
        base = gnu[1] if "." in gnu[1] else f"{gnu[1]}.0"
        return {"id": base + ("-or-later" if gnu[2] else "-only")}
    known = SPDX_IDS.get(short_name.lower())
    return {"id": known} if known else {"name": short_name}


def licenses_in(copyright_file: pathlib.Path) -> list[Json]:
    """Returns those of the whole source package, without those of Debian's packaging."""
    text = copyright_file.read_text(errors="replace") if copyright_file.exists() else ""
    names = [found[1].strip() for paragraph in re.split(r"\n\s*\n", text)
             if re.search(r"(?m)^Files:(?!\s*debian/)", paragraph)
             and (found := re.search(r"(?m)^License:(.+)", paragraph))]
    result = [license_of(x) for x in names]
    if not result:  # The file is free text.
        result = [{"name": f"see /usr/share/doc/{copyright_file.parent.name}/copyright"}]
    return [{"license": x} for at, x in enumerate(result) if x not in result[:at]]


def debian_packages(root: pathlib.Path, names: Iterable[str] = ()) -> list[Json]:
    """Describes these packages of the system at `root`, or else all."""
    distro = "debian-" + (root / "etc/debian_version").read_text().strip().partition(".")[0]
    fields = "${Package} ${Version} ${Architecture} ${source:Package} ${source:Version}\n"
    result = []
    for line in output("dpkg-query", f"--admindir={root / 'var/lib/dpkg'}", "--show",
                       f"--showformat={fields}", *names).splitlines():
        name, version, arch, source, source_version = line.split()
        query = {"arch": arch, "distro": distro}
        if (source, source_version) != (name, version):  # Debian's advisories name the source.
            query["upstream"] = source + ("" if source_version == version else f"@{source_version}")
        result.append(component("deb", f"debian/{name}", version, query,
                                licenses=licenses_in(root / f"usr/share/doc/{name}/copyright")))
    return result


def packages_with(files: set[str]) -> list[Json]:
    """dpkg knows some files of /usr/lib by their older place in /lib."""
    if not files:
        return []
    paths = files | {x.removeprefix("/usr") for x in files if x.startswith("/usr/lib")}
    found = subprocess.run(["dpkg-query", "--search", *sorted(paths)], text=True, check=False,
                           capture_output=True).stdout
    owners = {path.removeprefix("/usr"): name
              for name, path in re.findall(r"(?m)^([^\s,]+)(?:, \S+)*: (/.*)", found)}
    if unknown := sorted(x for x in files if x.removeprefix("/usr") not in owners):
        raise UnknownError(f"no Debian package has {unknown[0]}")
    return debian_packages(pathlib.Path("/"), sorted(set(owners.values())))


def compiler_of(build: pathlib.Path) -> tuple[str, str]:
    """Returns the directory in which GCC is installed, and its version."""
    program, = re.findall(r"(?m)^CMAKE_CXX_COMPILER:\w+=(.*)",
                          (build / "CMakeCache.txt").read_text())
    # This is PREFIX/lib/gcc/TARGET/VERSION/libgcc.a.
    libgcc = pathlib.Path(output(program, "-print-libgcc-file-name").strip()).resolve()
    return f"{libgcc.parents[4]}/", output(program, "-dumpfullversion").strip()


def part_of_gcc(file: str, version: str) -> Json:
    """A shared library is a component of its own, because the packages contain it."""
    name, is_shared, _ = os.path.basename(file).partition(".so.")
    return component("generic", name if is_shared else "gcc", version,
                     licenses=[{"expression": "GPL-3.0-or-later WITH GCC-exception-3.1"}])


def libraries_of(build: pathlib.Path, program: str) -> Iterator[Json]:
    def ninja(*words: str) -> str:
        return output("ninja", "-C", build, "-n", "-t", *words)  # With -n it writes nothing.

    def foreign(paths: Iterable[str]) -> set[str]:
        """Leaves out Parley's sources, and what the build has made of them."""
        source = re.findall(r"(?m)^CMAKE_HOME_DIRECTORY:INTERNAL=(.*)",
                            (build / "CMakeCache.txt").read_text())
        own = tuple(os.path.realpath(x) + "/" for x in (ROOT, build, *source))
        return {x for x in (os.path.realpath(build / y) for y in set(paths))
                if not x.startswith(own)}

    inputs = ninja("inputs", program).splitlines()
    records = ninja("deps", *(x for x in inputs if x.endswith((".o", ".gch", ".pch"))))
    loaded = output("ldd", build / "bin" / program)
    if lacks := re.search(r"(\S+)(: deps| =>) not found", records + loaded):
        raise UnknownError(f"{program} is not built on this system: {lacks[1]} is missing")
    prefix, version = compiler_of(build)
    for linkage, paths in (("dynamic", re.findall(r"(/.*) \(0x", loaded)),
                           ("static", [x for x in inputs if x.endswith(".a")]),
                           ("headers", re.findall(r"(?m)^    (.+)", records))):
        files = foreign(paths)
        if prefix != "/usr/" and (of_gcc := {x for x in files if x.startswith(prefix)}):
            files -= of_gcc  # Debian has not installed this compiler.
            yield from (noted(part_of_gcc(x, version), "linkage", linkage) for x in of_gcc)
        for package in packages_with(files):
            yield noted(package, "linkage", linkage)


def packages_in(image: pathlib.Path) -> list[Json]:
    """`image` is an archive of image.py, which has one layer."""
    wanted = r"(\./)?(etc/debian_version|var/lib/dpkg/status|usr/share/doc/[^/]+(/copyright)?)"
    with tarfile.open(image) as archive, tempfile.TemporaryDirectory() as place:
        manifest = archive.extractfile("manifest.json")
        assert manifest
        layer, = json.load(manifest)[0]["Layers"]
        with tarfile.open(fileobj=archive.extractfile(layer)) as files:
            files.extractall(place, [x for x in files if re.fullmatch(wanted, x.name)])
        return [noted(x, "linkage", "image") for x in debian_packages(pathlib.Path(place))
                if x["name"] != "parleyd"]


# -- JavaScript and the SDKs ----------------------------------------------------------------------

def vendored() -> Iterator[Json]:
    """A lock file also has indirect dependencies, which no bundle contains."""
    for folder in sorted((ROOT / "web/vendor").glob("*/")):
        locked = json.loads((folder / "package-lock.json").read_text())["packages"]
        for name in locked[""]["dependencies"]:
            package = locked[f"node_modules/{name}"]
            x = component("npm", name, package["version"],
                          licenses=[{"expression": package["license"]}])
            if (folder / f"{name}.patch").exists():
                x["pedigree"] = {"patches": [{"type": "unofficial"}]}
            yield noted(x, "linkage", "bundled")


def declared(x: Json, versions: str, is_optional: bool = False) -> Json:
    """The app's package manager installs it, and chooses its version."""
    x = {**x, "scope": "optional" if is_optional else "required"}
    return noted(noted(x, "linkage", "declared"), "requirement", versions or "*")


def javascript_sdk() -> tuple[Json, list[Json]]:
    manifest = json.loads((ROOT / "web/client/package.json").read_text())
    peers = manifest.get("peerDependenciesMeta", {})
    needs = [declared(component("npm", name), versions, peers.get(name, {}).get("optional", False))
             for kind in ("dependencies", "peerDependencies")
             for name, versions in manifest.get(kind, {}).items()]
    return component("npm", manifest["name"], manifest["version"]), [*needs, *vendored()]


def python_sdk() -> tuple[Json, list[Json]]:
    project = tomllib.loads((ROOT / "tools/sdk/python/pyproject.toml").read_text())["project"]
    extras = [x for some in project.get("optional-dependencies", {}).values() for x in some]
    needs = [declared(component("pypi", name.lower().replace("_", "-")), versions, x in extras)
             for x in (*project["dependencies"], *extras)
             for name, versions in re.findall(r"^([\w.-]+)\s*(.*)", x)]
    return component("pypi", project["name"], project["version"]), needs


def kotlin_sdk() -> tuple[Json, list[Json]]:
    pom = ElementTree.parse(ROOT / "tools/sdk/kotlin/pom.xml").getroot()

    def text(x: ElementTree.Element, name: str) -> str:
        return re.sub(r"\$\{(.+?)\}", lambda y: pom.findtext(f"{{*}}properties/{{*}}{y[1]}", ""),
                      x.findtext(f"{{*}}{name}", ""))

    def artifact(x: ElementTree.Element) -> Json:
        name = f"{text(x, 'groupId')}/{text(x, 'artifactId')}"
        return component("maven", name, text(x, "version"))

    return artifact(pom), [declared(y := artifact(x), y["version"], text(x, "optional") == "true")
                           for x in pom.findall("{*}dependencies/{*}dependency")
                           if text(x, "scope") in ("", "compile", "runtime")]


# -- the bill -------------------------------------------------------------------------------------

def parts_of(build: pathlib.Path, version: str,
             image: pathlib.Path | None) -> Iterator[tuple[Json, list[Json]]]:
    """Yields each of Parley's own parts with what it contains or needs."""
    installed, = re.findall(r"set\(PROGRAMS (.*)\)",
                            (ROOT / "packaging/CMakeLists.txt").read_text())
    programs = {x: component("generic", x, version, type="application", licenses=OWN_LICENSE)
                for x in installed.split()}
    for name, program in programs.items():
        yield program, [*libraries_of(build, name), *(vendored() if name == "parleyd" else ())]
    for sdk, needs in javascript_sdk(), python_sdk(), kotlin_sdk():
        yield {**sdk, "licenses": OWN_LICENSE}, needs
    if image:
        yield (component("generic", "parley-image", version, type="container"),
               [programs["parleyd"], programs["parleyctl"], *packages_in(image)])


def bill(build: pathlib.Path, image: pathlib.Path | None) -> Json:
    version = re.findall(r"\((.*?)\)", (ROOT / "packaging/debian/changelog").read_text())[0]
    release = component("generic", "parley-release", version, type="application",
                        licenses=OWN_LICENSE)
    components: dict[str, Json] = {}
    needs: dict[str, set[str]] = {release["purl"]: set()}
    for part, others in parts_of(build, version, image):
        needs[release["purl"]].add(part["purl"])
        needs[part["purl"]] = {x["purl"] for x in others}
        for x in part, *others:
            known = components.setdefault(x["purl"], x).setdefault("properties", [])
            known += [y for y in x.get("properties", []) if y not in known]
    return {
        "bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1,
        "serialNumber": uuid.uuid4().urn,
        "metadata": {"timestamp": datetime.datetime.now(datetime.UTC).isoformat(timespec="seconds"),
                     "component": release},
        "components": [components[x] for x in sorted(components)],
        "dependencies": [{"ref": x, "dependsOn": sorted(needs[x])} for x in sorted(needs)]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("build", type=pathlib.Path, metavar="BUILD")
    parser.add_argument("--image", type=pathlib.Path, help="adds the packages of this image")
    args = parser.parse_args()
    try:
        json.dump(bill(args.build.absolute(), args.image), sys.stdout, indent=2)
        print()
    except subprocess.CalledProcessError as failed:
        parser.exit(1, f"sbom: {failed.cmd[0]} failed\n")
    except (OSError, tarfile.TarError, UnknownError) as failed:
        parser.exit(1, f"sbom: {failed}\n")


if __name__ == "__main__":
    main()
