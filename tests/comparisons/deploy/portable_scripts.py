"""portable_scripts.py SWARMPLAN: checks that the scripts which run on the operator's machine need nothing of Linux.

BusyBox stands in for the commands of macOS, and a changed BASH_VERSION for its bash. Set SWARMPLAN_SYSTEM_BASH to the
path of a real bash 3.2 to try that too.
"""
import glob
import json
import os
import pathlib
import re
import shutil
import tarfile

from deploy_runs import InProject, main, read, run, swarmplan, write

TOP = pathlib.Path(__file__).resolve().parents[3]
# macOS 12.3 has these commands. The scripts may also call docker and ssh.
COMMANDS = "awk cat chmod cksum cp cut dirname env find grep mkdir mktemp mv paste readlink rm sed sh sleep sort " \
           "tail tar tr uname".split()
ONLY_GNU = re.compile(r"""(^|[;&|({]|\b(then|do|else|exec)\b)\s*(
    timeout\ [-"$0-9] | (flock|nproc|tac|shuf|getent|setsid|realpath|stat|date|base64|wc|xargs|md5sum|sha\d+sum)[\ )] |
    sed\b[^|]*(\ -[a-zA-Z]*[irz]\b|\\[|+?tswxb]) | grep\ -\w*[Pz] | sort\ -\w*[Vzh] | head\ -[nc]\ ?- | cp\ -\w*[Ttu] |
    mv\ -\w*[Tt] | mktemp\ [^)]*(-p|--) | readlink\ -[em] | env\ -[CS-] | find\ .*-(printf|regextype)
    ) | \b(gensub|asort|strftime)\(""", re.VERBOSE)
# These lines run on a node.
EXEMPT = "setsid sh -c 'sleep ", "own=$(timeout 20 docker info "


def program(path, text):
    write(path, f"#!/bin/sh\n{text}\n")
    os.chmod(path, 0o755)


class Portable(InProject):
    def setUp(self):
        super().setUp()
        os.mkdir("bin")
        for name in COMMANDS:
            os.symlink(shutil.which("busybox"), f"bin/{name}")
        self.shell = {"PATH": os.path.abspath("bin")}

    def scripts(self):
        """Writes a script of each kind that needs bash."""
        swarmplan("plan", str(TOP / "examples/edge/network.toml"), "-o", "plan")
        scripts = sorted(set(glob.glob("plan/*.sh")) - {"plan/deploy.sh", "plan/labels.sh"})
        self.assertEqual([read(each).partition("\n")[0] for each in scripts], ["#!/usr/bin/env bash"] * 5)
        return scripts

    def test_another_shell_names_the_bash_to_install_and_does_nothing_else(self):
        shells = [[zsh, "-f"]] if (zsh := shutil.which("zsh")) else []
        shells += [[shutil.which("bash"), "-c", f'BASH_VERSION="{old}"; . "$0"'] for old in ("3.2.57(1)", "4.3.48(1)")]
        if real := os.environ.get("SWARMPLAN_SYSTEM_BASH"):
            shells += [[real], [real, "--posix"]]
        for script in self.scripts():
            for shell in shells:
                for options in [], ["--help"]:
                    with self.subTest(script=script, shell=shell, options=options):
                        done = run([*shell, script, *options], self.shell)
                        self.assertEqual((done.returncode, done.stdout), (2, ""), done.stderr)
                        self.assertRegex(done.stderr, r"\A[^\n]*bash 4\.4 or later[^\n]*brew install bash\n\Z")

    def test_no_line_has_a_known_form_of_gnu(self):
        for line in "x=$(date -d now)", "  timeout 5 ssh", "a | sed -i s/a/b/", "if a; then sed 's/a\\|b//'":
            self.assertRegex(line, ONLY_GNU)
        lines = {line.strip() for script in self.scripts() for line in read(script).splitlines()}
        self.assertEqual([line for line in lines if ONLY_GNU.search(line) and not line.startswith(("#", *EXEMPT))], [])

    def test_deploy_and_labels_need_only_a_posix_shell(self):
        self.scripts()
        program("bin/swarmplan", 'echo "$@"')
        os.symlink("plan/deploy.sh", "release")
        done = run(["bin/sh", "release", "--check"], self.shell)
        self.assertEqual((done.stdout, done.stderr), (f"deploy {TOP}/examples/edge/network.toml --check\n", ""))
        done = run(["bin/sh", "plan/labels.sh"], self.shell)
        self.assertEqual((done.stdout, done.stderr), (f"labels {TOP}/examples/edge/network.toml --apply\n", ""))

    def test_services_reads_the_hosts_and_packs_the_files_with_the_allowed_commands(self):
        swarmplan("plan", str(TOP / "examples/edge/network.toml"), "-o", "plan")
        program("on", 'cat >"../sent-to-$1.tar"')
        os.remove("bin/tar")
        program("bin/tar", f'[ "$COPYFILE_DISABLE" ] && exec {shutil.which("busybox")} tar "$@"')
        outputs = {"machines": {"value": {"lon-2": {"public": "192.0.2.2"}}}}
        for hosts, address in (b"Name;Public IP;Note\r\nlon-2;192.0.2.1;caf\xe9\r\n", "192.0.2.1"), \
                (json.dumps(outputs), "192.0.2.2"):
            write("hosts", hosts)
            done = run([shutil.which("bash"), "plan/services.sh", "--hosts", "hosts", "lon-2"],
                       {**self.shell, "SWARMPLAN_ON": os.path.abspath("on")})
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            with tarfile.open(f"sent-to-{address}.tar") as sent:
                self.assertEqual(sent.getnames(), ["edge.yml"])


main()
