"""A small copy of this project with the real scripts of release/. Its ./dev and its packages wrap a built program."""
import hashlib
import io
import shutil
import subprocess
import tarfile

from github import ROOT

VERSION = subprocess.check_output([ROOT / "release/version"], text=True).strip()
ARCHIVES = [f"swarmplan-linux-{architecture}.tar.gz" for architecture in ("amd64", "arm64")]


def write_script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


def write_sources(folder, program):
    shutil.copytree(ROOT / "release", folder / "release")
    for name in ("CMakeLists.txt", "CMakePresets.json", "CHANGELOG.md"):
        shutil.copy(ROOT / name, folder)
    for name in ("cli", "examples/recipes", "planner", "schemas"):
        (folder / name).mkdir(parents=True)
        (folder / name / "source").write_text(name)
    write_script(folder / "built", f'echo "the built program"; exec "{program}" "$@"')
    write_script(folder / "dev", 'echo compiling; cd "${0%/*}" && install -D built build/release/swarmplan')


def archive_of(script):
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w:gz") as archive:
        entry = tarfile.TarInfo("swarmplan-linux/swarmplan")
        entry.size, entry.mode = len(script.encode()), 0o755
        archive.addfile(entry, io.BytesIO(script.encode()))
    return content.getvalue()


def packages_of(folder, program):
    """Returns the content of each file of a release, by name."""
    files = dict.fromkeys(ARCHIVES, archive_of(f'#!/bin/sh\necho "the released program"; exec "{program}" "$@"\n'))
    files["SOURCE_DIGEST"] = subprocess.check_output([folder / "release/source_digest"])
    sums = "".join(f"{hashlib.sha256(content).hexdigest()}  {name}\n" for name, content in files.items())
    return {**files, "SHA256SUMS": sums.encode()}
