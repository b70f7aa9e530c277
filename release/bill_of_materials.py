#!/usr/bin/python3
"""bill_of_materials.py BUILD VERSION LICENCES: prints what the program in BUILD is made of, as CycloneDX 1.5, and writes
the licences of these parts to the file LICENCES.

Nothing is listed by hand: the linker says which archives it took code from, Ninja which headers were compiled in, and
dpkg to which packages they belong.
"""
import json
import os
import re
import subprocess
import sys
import tempfile

# Their licences ask for no copy in programs: the Boost Software License, and GCC's Runtime Library Exception.
FREE_IN_PROGRAMS = ("boost", "gcc")
OWN_PARTS = re.compile(r"^CMakeFiles/(planner|cli|swarmplan)\.dir/")


def lines_of(command, folder, **options):
    return subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, text=True, check=True, **options).stdout.splitlines()


def linked_archives(build):
    """Links the program once more, and has the linker name the archive of each object that it takes (--trace twice)."""
    link = lines_of(["ninja", "-t", "commands", "swarmplan"], build)[-1]
    with tempfile.NamedTemporaryFile() as other:
        again = re.sub(r" -o swarmplan\b", f" -Wl,--trace,--trace -o {other.name}", link)
        traced = lines_of(["sh", "-c", again], build)
    archives = {match.group(1) for match in (re.match(r"\((/.*\.a)\)", line) for line in traced) if match}
    if not archives:
        sys.exit("the linker named no archive, so the list would be incomplete")
    objects = {line for line in traced if line.startswith("/") and line.endswith(".o")}
    return archives | objects


def included_headers(build):
    headers, own = set(), False
    for line in lines_of(["ninja", "-t", "deps"], build):
        if not line.startswith(" "):
            own = bool(OWN_PARTS.match(line))
        elif own and line.strip().startswith("/usr/"):
            headers.add(os.path.realpath(line.strip()))
    return headers


def packages_with(files):
    """Of Debian: those of the system, and for arm64 the same ones in the folder of release/arm64_libraries."""
    files = {re.sub(r"^.*/build/arm64/usr/lib/aarch64-linux-gnu/", "/usr/lib/x86_64-linux-gnu/", os.path.normpath(file))
             for file in files}
    found = lines_of(["dpkg", "-S", *sorted(files)], "/", stderr=subprocess.DEVNULL)
    names = {name.strip().partition(":")[0] for line in found for name in line.rpartition(": ")[0].split(",")}
    return names - {"linux-libc-dev"}  # its headers have numbers, no code


def components(packages):
    """One for each source package, in the order of their names."""
    fields = "${source:Package}\t${source:Version}\t${Package}\n"
    sources = {}
    for line in lines_of(["dpkg-query", "-W", "-f", fields, *sorted(packages)], "/"):
        source, version, package = line.split("\t")
        sources.setdefault(re.sub(r"-cross.*", "", source), (version, package))
    return sorted((source, *rest) for source, rest in sources.items())


def copyright_of(package):
    with open(f"/usr/share/doc/{package}/copyright", encoding="utf-8") as file:
        return file.read()


def main():
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    build, version, licences = sys.argv[1:]
    with open(os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(__file__))), "LICENSE"), encoding="utf-8") as file:
        texts = [file.read()]
    parts = []
    for source, source_version, package in components(packages_with(linked_archives(build) | included_headers(build))):
        parts.append({"type": "library", "name": source, "version": source_version,
                      "purl": f"pkg:deb/debian/{source}@{source_version.replace('+', '%2B')}?arch=source"})
        if not source.startswith(FREE_IN_PROGRAMS):
            texts.append(f"{'=' * 80}\nswarmplan contains code of {source} {source_version}:\n\n{copyright_of(package)}")
    with open(licences, "w", encoding="utf-8") as file:
        file.write("\n".join(texts))
    program = {"type": "application", "name": "swarmplan", "version": version, "licenses": [{"license": {"id": "MIT"}}]}
    json.dump({"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1, "metadata": {"component": program},
               "components": parts}, sys.stdout, indent=2)
    print()


main()
