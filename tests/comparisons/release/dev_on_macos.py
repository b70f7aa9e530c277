"""dev_on_macos.py: runs ./dev, pip's backend and the macOS job of the workflow on a simulated Mac.

Homebrew, CMake, CTest and Apple's programs are stand-ins, and PATH lacks the programs that only Linux has. The shell is
/bin/bash, or the one that SWARMPLAN_SYSTEM_BASH names, such as a bash 3.2.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile

import yaml

from small_project import ROOT, VERSION, write_script

BASH = os.environ.get("SWARMPLAN_SYSTEM_BASH", "/bin/bash")
FOR_BUILD = "cmake ninja boost cli11 fmt nlohmann-json tomlplusplus libyaml nettle gmp utf8proc libmaxminddb doctest"
PLAN = ("run", "plan", "examples/three-zones.toml")
COMMON_PROGRAMS = "awk cat chmod cmp cp dirname grep ln mkdir readlink rm sh"

BREW = """case $1 in
  --prefix) echo "$PREFIX" ;;
  install) shift
    for name; do
      mkdir -p "$PREFIX/Cellar/$name/1/bin" && ln -s "../Cellar/$name/1" "$PREFIX/opt/$name" || exit 1
      case $name in
        cmake) cp "$WORK/cmake" "$WORK/ctest" "$PREFIX/bin" ;;
        ninja) cp "$WORK/ninja" "$PREFIX/bin" ;;
        bash) cp "$WORK/ninja" "$PREFIX/opt/bash/bin/bash" ;;
      esac
    done ;;
  *) exit 1 ;;
esac"""
CMAKE = """echo "cmake $*" >>"$WORK/calls"
if [ "$1" = --build ]; then
  cp "$WORK/swarmplan" "build/$3/"
else
  mkdir -p "build/$2" && echo SWARMPLAN_STATIC:BOOL=OFF >"build/$2/CMakeCache.txt"
fi"""
CTEST = """echo "ctest $* with $(command -v bash) in $TMPDIR" >>"$WORK/calls"
printf '<testcase name="%s" status="%s">\\n' first run second "${SECOND-run}" >build/quick/results.xml"""
SYSCTL = 'case $* in "-n hw.logicalcpu") echo 8 ;; "-n hw.memsize") echo $((GIB << 30)) ;; *) exit 1 ;; esac'


class Mac(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.project, self.prefix, self.bin = self.work / "my project", self.work / "homebrew", self.work / "bin"
        shutil.copytree(ROOT / "release", self.project / "release")
        for name in "dev", "CMakeLists.txt", "CMakePresets.json", "LICENSE", "README.md":
            shutil.copy(ROOT / name, self.project)
        for name, text in {"bin/uname": 'if [ "$1" = -m ]; then echo arm64; else echo "$SYSTEM"; fi',
                           "bin/sw_vers": "echo 15.3.1", "bin/xcode-select": 'echo "$WORK"', "bin/sysctl": SYSCTL,
                           "bin/clang++": "", "bin/c++": "", "homebrew/bin/brew": BREW, "cmake": CMAKE, "ctest": CTEST,
                           "ninja": "", "swarmplan": 'printf "<%s>" "$@"'}.items():
            write_script(self.work / name, text)
        for name in COMMON_PROGRAMS.split():
            (self.bin / name).symlink_to(shutil.which(name))
        (self.bin / "bash").symlink_to(BASH)
        (self.prefix / "opt").mkdir()
        (self.work / "link").symlink_to(self.work)
        self.environment = {"PATH": f"{self.prefix}/bin:{self.bin}", "WORK": str(self.work), "GIB": "16",
                            "PREFIX": str(self.prefix), "SYSTEM": "Darwin", "TMPDIR": f"{self.work}/link/"}

    def start(self, *command, **variables):
        done = subprocess.run(command, cwd=self.project, env={**self.environment, **variables}, capture_output=True,
                              text=True, check=False)
        return done.returncode, done.stdout, done.stderr

    def dev(self, *words, **variables):
        return self.start("./dev", *words, **variables)

    def pip(self, platform="darwin", **variables):
        call = f"import sys, python_wheel; sys.platform = '{platform}'; print(python_wheel.build_wheel('.'))"
        return self.start(sys.executable, "-B", "-c", call, PYTHONPATH="release", **variables)

    def install(self, formulae):
        self.assertEqual(self.start("brew", "install", *formulae.split()), (0, "", ""))

    def calls(self):
        """Returns the calls of CMake and CTest since the last time."""
        file = self.work / "calls"
        lines = file.read_text().splitlines() if file.exists() else []
        file.unlink(missing_ok=True)
        return lines

    def configuration(self, preset):
        return (f"cmake --preset {preset} -DCMAKE_PREFIX_PATH={self.prefix} -DCMAKE_CXX_COMPILER=/usr/bin/clang++ "
                "-DSWARMPLAN_SLOW_TESTS=OFF -DSWARMPLAN_STATIC=OFF")

    def assert_asks(self, result, *commands):
        code, out, said = result
        self.assertEqual((code, out, re.findall(r"^  (.*)", said, re.MULTILINE)), (3, "", list(commands)), said)
        self.assertTrue(said.endswith("Then try again.\n"), said)
        self.assertEqual(self.calls(), [])

    def test_one_line_names_all_that_is_missing(self):
        for result in self.dev(*PLAN), self.dev("build"), self.dev("update"), self.pip():
            self.assert_asks(result, f"brew install {FOR_BUILD}")
        for words in ["test"], ["test", "unit"]:
            self.assert_asks(self.dev(*words), f"brew install {FOR_BUILD} bash")
        self.assertEqual(list((self.prefix / "opt").iterdir()), [])

    def test_what_is_installed_is_left_out(self):
        self.install("ninja boost cli11 nlohmann-json tomlplusplus libyaml gmp utf8proc libmaxminddb doctest")
        shutil.copy(self.work / "cmake", self.bin)  # This CMake is not from Homebrew.
        self.assert_asks(self.dev(*PLAN), "brew install fmt nettle")
        self.install("fmt nettle")
        self.assertEqual(self.dev(*PLAN)[0], 0)

    def test_a_new_mac_gets_all_steps_at_once(self):
        (self.prefix / "bin/brew").unlink()
        write_script(self.bin / "xcode-select", "echo 'error: no active developer directory' >&2; exit 2")
        result = self.dev(*PLAN, HOMEBREW_PREFIX=str(self.prefix))
        self.assert_asks(result, "xcode-select --install", f"brew install {FOR_BUILD}")
        self.assertIn("Homebrew is missing", result[2])

    def test_command_line_tools_that_were_removed(self):
        self.install(FOR_BUILD)
        write_script(self.bin / "xcode-select", 'echo "$WORK/removed"')
        self.assert_asks(self.dev("build"), "xcode-select --install")

    def test_homebrew_outside_the_path(self):
        outside = {"PATH": str(self.bin), "HOMEBREW_PREFIX": str(self.prefix)}
        self.assert_asks(self.dev("build", **outside), f"{self.prefix}/bin/brew install {FOR_BUILD}")
        self.install(FOR_BUILD)
        self.assertEqual(self.dev("build", **outside), (0, "", ""))
        self.assertEqual(self.calls()[0], self.configuration("release"))

    def test_run_configures_once_and_again_after_an_upgrade(self):
        self.install(FOR_BUILD)
        build = "cmake --build --preset quick -j 5 --target swarmplan"
        self.assertEqual(self.dev("run", "plan", "my spec.toml")[:2], (0, "<plan><my spec.toml>"))
        self.assertEqual(self.calls(), [self.configuration("quick"), build])
        self.assertEqual(self.dev("run"), (0, "<>", ""))
        self.assertEqual(self.calls(), [build])
        (self.prefix / "Cellar/fmt/1").rename(self.prefix / "Cellar/fmt/2")
        (self.prefix / "opt/fmt").unlink()
        (self.prefix / "opt/fmt").symlink_to("../Cellar/fmt/2")
        self.assertEqual(self.dev(*PLAN)[0], 0)
        self.assertEqual(self.calls(), [self.configuration("quick"), build])

    def test_memory_and_processors_limit_the_compilers(self):
        self.install(FOR_BUILD)
        for gib, jobs in (2, 1), (8, 2), (128, 8):
            self.assertEqual(self.dev("build", GIB=str(gib)), (0, "", ""))
            self.assertEqual(self.calls()[-1], f"cmake --build --preset release -j {jobs} --target swarmplan")

    def test_the_tests_get_the_newer_bash_and_are_counted(self):
        self.install(f"{FOR_BUILD} bash")
        self.assertEqual(self.dev("test"), (0, "2 passed, 0 failed, 0 skipped\n", ""))
        self.assertEqual(self.calls()[-1], "ctest --test-dir build/quick -j 8 --output-on-failure --no-tests=error "
                         f"--output-junit {self.project}/build/quick/results.xml -LE . "
                         f"with {self.prefix}/opt/bash/bin/bash in {self.work}")
        self.assertEqual(self.dev("test", SECOND="fail"), (1, "1 passed, 1 failed, 0 skipped\n", ""))
        self.assertEqual(self.dev("test", "unit"), (0, "", ""))
        self.assertIn(" -R ^unit_ ", self.calls()[-1])

    def test_every_other_command_needs_linux(self):
        code, usage, _ = self.dev("help")
        commands = set(re.findall(r"^\./dev (test [a-z]+|[a-z-]+)", usage, re.MULTILINE))
        self.assertEqual(code, 0)
        self.assertIn("test engines", commands)
        for command in commands - {"run", "build", "test", "test unit", "update", "new-rule"}:
            code, out, said = self.dev(*command.split())
            self.assertEqual((code, out), (3, ""), command)
            self.assertRegex(said, rf"\A\./dev {command} needs Linux\..*\n\Z")
        for words in ["biuld"], ["test", "engine"], ["new-rule", "No name"]:
            self.assertEqual(self.dev(*words)[0], 2, words)

    def test_the_wheel_is_for_this_mac(self):
        self.install(FOR_BUILD)
        tag = f"py3-none-macosx_15_0_{os.uname().machine}"
        name = f"swarmplan-{VERSION}-{tag}.whl"
        for variables in {}, {"SWARMPLAN_PROGRAM": str(self.work / "swarmplan")}:
            self.assertEqual(self.pip(**variables), (0, f"{name}\n", ""))
            with zipfile.ZipFile(self.project / name) as wheel:
                about = wheel.read(f"swarmplan-{VERSION}.dist-info/WHEEL").decode()
                self.assertEqual(re.findall("Tag: (.*)", about), [tag])
                self.assertEqual(wheel.read(f"swarmplan-{VERSION}.data/scripts/swarmplan"),
                                 (self.work / "swarmplan").read_bytes())

    def test_the_workflow_installs_what_is_asked_for(self):
        steps = yaml.safe_load((ROOT / ".github/workflows/test.yml").read_text())["jobs"]["macos"]["steps"]
        printed = ""
        for line in [step["run"] for step in steps if "pip install" not in step.get("run", "pip install")]:
            code, out, said = self.start(BASH, "-ec", line.replace("/bin/bash", BASH))
            self.assertEqual(code, 0, said)
            printed += out
        self.assertEqual(printed, "<plan><examples/three-zones.toml>2 passed, 0 failed, 0 skipped\n")
        self.assertCountEqual(os.listdir(self.prefix / "opt"), [*FOR_BUILD.split(), "bash"])

    def test_another_system_gets_one_message(self):
        message = (ROOT / "release/other_systems.txt").read_text(encoding="utf-8")
        self.assertIn("container image", message)
        self.assertEqual(self.dev("help", SYSTEM="FreeBSD"), (3, "", message))
        self.assertEqual(self.pip("win32"), (1, "", message))


unittest.main()
