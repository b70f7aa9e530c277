#!/usr/bin/env python3
"""Plants small mistakes in planner/ and reports those that no unit test notices.

usage: mutants.py BUILD [N [SEED [NUMBER…]]]    BUILD: a folder in which unit_tests is built; N: 20; SEED: 1;
                                                NUMBER: tries only these of the N, after a test was added

A mutant is one change inside a function of a .cpp file: an operator becomes another, a constant one more or less, true
becomes false, a condition its contrary, a statement goes. Comments, texts and asserts are left alone. All mutants are
compiled into one program, each as a copy of its function, and the variable MUTANT chooses the copy that runs. What does not
compile is not counted; nor is a function that the compiler itself must run. A first run notes which tests reach which
mutant. Each mutant then meets the tests that reach it, the quick ones first, until one fails or takes ten times as long as
it should. The same N, SEED and sources give the same mutants.

Survivors go to standard output, and are no failure: some change nothing that can be seen. Read each.
"""
import collections
import concurrent.futures
import itertools
import os
import pathlib
import random
import re
import resource
import signal
import subprocess
import sys
import tempfile
import time
import xml.etree.ElementTree
from dataclasses import dataclass

ROOT = pathlib.Path(__file__).resolve().parents[3]
JOBS = len(os.sched_getaffinity(0))
MEMORY = 6 << 30  # bytes: a loop that no longer ends shall not take the machine with it

TOKEN = re.compile(
    r'(?P<skip>//[^\n]*|/\*.*?\*/|^[ \t]*\#(?:[^\n\\]|\\.)*|R"(?P<mark>[^(\s]*)\(.*?\)(?P=mark)"'
    r'|"(?:[^"\\\n]|\\.)*"|\'(?:[^\'\\\n]|\\.)*\')'
    r"|(?P<blank>\s+)"
    r"|(?P<number>(?:0[xX][0-9a-fA-F']+|\d[\d']*(?:\.\d*)?(?:[eE][+-]?\d+)?|\.\d+(?:[eE][+-]?\d+)?)[a-zA-Z]*)"
    r'|(?P<word>[A-Za-z_]\w*)'
    r'|(?P<sign><=>|<<=|>>=|->\*|\.\.\.|->|::|\+\+|--|<=|>=|==|!=|&&|\|\||\+=|-=|\*=|/=|%=|&=|\|=|\^=|<<|.)', re.S | re.M)

# Where a sign is between blanks it is an operator of two sides, and no part of a type.
BETWEEN = {"==": ["!="], "!=": ["=="], "<": ["<=", ">="], ">": [">=", "<="], "<=": ["<", ">"], ">=": [">", "<"],
           "&&": ["||"], "||": ["&&"], "+": ["-"], "-": ["+"], "*": ["+"], "/": ["*"], "%": ["*"], "&": ["|"],
           "|": ["&"], "+=": ["-="], "-=": ["+="], "|=": ["&="], "&=": ["|="]}
STEPS = {"++": ["--"], "--": ["++"]}
WORDS = {"true": ["false"], "false": ["true"], "min": ["max"], "max": ["min"], "any_of": ["all_of"], "all_of": ["any_of"]}
NOT_DROPPED = {"return", "using", "const", "constexpr", "static", "auto", "struct", "if", "for", "while", "do", "switch",
               "case", "default", "throw", "goto", "enum", "namespace", "template", "typedef", "public", "private",
               "else", "try", "catch", "explicit", "assert", "static_assert", "friend", "extern", "inline"}

# What is between the last bracket of a function's head and its body.
BODY = re.compile(r"\)\s*(?:const|noexcept|mutable)?\s*(?:->[^;{}()]*)?$")


@dataclass(frozen=True)
class Token:
    kind: str
    text: str
    start: int

    @property
    def end(self):
        return self.start + len(self.text)


@dataclass(frozen=True)
class Mutation:
    file: str
    function: tuple
    start: int
    end: int
    text: str
    line: int
    what: str


def tokens_of(source):
    tokens = [Token(m.lastgroup if m.lastgroup != "mark" else "skip", m.group(), m.start()) for m in TOKEN.finditer(source)]
    return [t for t in tokens if t.kind not in ("skip", "blank")]


def partners(tokens):
    """Opening bracket → closing one, by index, and the other way."""
    closing, stack, pairs = {")": "(", "]": "[", "}": "{"}, [], {}
    for i, token in enumerate(tokens):
        if token.text in ("(", "[", "{"):
            stack.append(i)
        elif token.text in closing and stack and tokens[stack[-1]].text == closing[token.text]:
            pairs[i] = stack.pop()
            pairs[pairs[i]] = i
    return pairs


def functions_of(source, tokens, pairs):
    """(start, end) of what is between the braces of each function that is in no other."""
    end = 0
    for i, token in enumerate(tokens):
        if token.text == "{" and i in pairs and token.start >= end and BODY.search(source, end, token.start):
            end = tokens[pairs[i]].start
            yield token.end, end


def unseen(tokens, pairs):
    """Indices inside what no test can or need notice: asserts, and room made in advance."""
    inside = set()
    for i, token in enumerate(tokens):
        if token.text in ("assert", "static_assert", "reserve") and i + 1 in pairs:
            inside.update(range(i, pairs[i + 1] + 1))
    return inside


def other_numbers(text):
    match = re.fullmatch(r"(\d+)([uUlLzZ]*)", text)
    if match and not (len(match[1]) > 1 and match[1][0] == "0"):
        value = int(match[1])
        return [f"{n}{match[2]}" for n in (value + 1, value - 1) if n >= 0]
    if re.fullmatch(r"\d*\.\d*", text):
        return [repr(float(text) + 1), repr(float(text) / 2 if float(text) else 0.5)]
    return []


def conditions(source, tokens, pairs):
    for i, token in enumerate(tokens):
        if token.text not in ("if", "while") or i + 1 not in pairs or tokens[i + 1].text != "(":
            continue
        first, last, k = i + 2, pairs[i + 1], i + 2
        while k < last:
            if tokens[k].text == ";":
                first = k + 1
            k = pairs[k] if tokens[k].text in ("(", "[", "{") and k in pairs else k + 1
        if first < last and tokens[first].text not in ("auto", "const"):  # else it declares
            start, end = tokens[first].start, tokens[last].start
            yield start, end, f"!({source[start:end]})", "the condition became its contrary"


def statements(source, tokens, pairs):
    """Calls and assignments, `break` and `continue`, from the end of what is before to the semicolon."""
    depth_open = [i for i, t in enumerate(tokens) if t.text == "{"]
    for i, token in enumerate(tokens):
        before = tokens[i - 1].text if i else ""
        after_condition = before == ")" and (i - 1) in pairs and tokens[pairs[i - 1] - 1].text in ("if", "for", "while")
        starts = before in (";", "{", "}", "else") or after_condition
        if not starts or token.kind != "word" or token.text in NOT_DROPPED or not depth_open:
            continue
        k, calls = i, token.text in ("break", "continue")
        name = i  # the last word of a::b::c: a type, where a word or a < follows
        while name + 2 < len(tokens) and tokens[name + 1].text == "::":
            name += 2
        declares = name + 1 < len(tokens) and (tokens[name + 1].kind == "word" or tokens[name + 1].text in ("<", "&", "*", "{"))
        while k < len(tokens) and tokens[k].text != ";":
            calls = calls or tokens[k].text in ("(", "=", "+=", "-=", "|=", "&=", "++", "--")
            if tokens[k].text in ("(", "[", "{") and k in pairs:
                k = pairs[k]
            if tokens[k].text in ("}", ","):
                break
            k += 1
        if k < len(tokens) and tokens[k].text == ";" and calls and not declares and "reserve" not in source[token.start:tokens[k].start]:
            yield token.start, tokens[k].start, "", "dropped"


def mutations_of(file):
    source = (ROOT / file).read_text(encoding="utf-8")
    tokens = tokens_of(source)
    pairs = partners(tokens)
    hidden = unseen(tokens, pairs)
    functions = list(functions_of(source, tokens, pairs))
    found = []

    def add(start, end, text, what):
        for function in functions:
            if function[0] <= start < function[1]:
                found.append(Mutation(file, function, start, end, text, source.count("\n", 0, start) + 1, what))

    for i, token in enumerate(tokens):
        if i in hidden:
            continue
        others = []
        if token.kind == "number":
            others = other_numbers(token.text)
        elif token.text in WORDS:
            others = WORDS[token.text]
        elif token.text in STEPS:
            others = STEPS[token.text]
        elif token.text in BETWEEN and source[token.start - 1] == " " and source[token.end:token.end + 1] in (" ", "\n"):
            texts = token.text in ("+", "+=") and {source[token.start - 2], source[token.end + 1]} & {'"', "'"}
            others = [] if texts else BETWEEN[token.text]  # texts have no difference
        for other in others:
            add(token.start, token.end, other, f"{token.text} became {other}")
    hidden_places = {tokens[i].start for i in hidden}
    for start, end, text, what in [*conditions(source, tokens, pairs), *statements(source, tokens, pairs)]:
        if start not in hidden_places:
            add(start, end, text, what)
    return found


def planted(file, mutants):
    """The file's text, in which each mutant (number, mutation) is a copy of its function behind a switch. For the compiler a
    copy is in the file "mutant NUMBER"."""
    source = (ROOT / file).read_text(encoding="utf-8")
    text, done = "namespace mutants { bool on(int); }\n", 0
    for (start, end), inside in itertools.groupby(sorted(mutants, key=lambda m: m[1].function), lambda m: m[1].function):
        text += source[done:start]
        for number, m in inside:
            changed = source[start:m.start] + m.text + source[m.end:end]
            text += f'\n#line 1 "mutant {number}"\nif (::mutants::on({number})) {{{changed}\n}} else'
        text += f' {{\n#line {source.count(chr(10), 0, start) + 1} "{file}"\n{source[start:end]}}}'
        done = end
    return text + source[done:]


class Program:
    """The unit tests with all mutants inside."""

    def __init__(self, build, mutants):
        self.build, self.mutants, self.wrong = pathlib.Path(build).resolve(), mutants, set()
        self.folder = self.build / "mutants"
        self.file = self.folder / "unit_tests"
        self.folder.mkdir(exist_ok=True)
        commands = subprocess.run(["ninja", "-C", self.build, "-t", "commands", "unit_tests"], check=True, text=True,
                                  capture_output=True).stdout.splitlines()
        compiled = [command for line in commands if (command := re.fullmatch(r".* -o (\S+[.]o) -c (\S+)", line))]
        switch = next(command for command in compiled if command[2].endswith("tests/unit/main.cpp"))
        with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
            objects = [made for made in pool.map(self.room, compiled) if made]
        objects.append(self.compile(switch, ROOT / "tests/support/mutants/mutants.cpp")[0])
        # Before the libraries, which hold the same functions without mutants: the first definition counts.
        link = commands[-1].replace(" -o unit_tests ", f" {' '.join(objects)} -Wl,-z,muldefs -o {self.file} ")
        subprocess.run(link, shell=True, cwd=self.build, check=True)

    def compile(self, command, source):
        """The object and the errors, when the source is compiled in place of the command's own."""
        made = f"{self.folder}/{command[1].replace('/', '_')}"
        all_errors = "-ferror-limit=0" if "clang++" in command[0] else ""
        run = subprocess.run(f"{command[0].replace(command[1], made).replace(command[2], str(source))} -O1 -w {all_errors}", shell=True,
                             cwd=self.build, text=True, capture_output=True, check=False)
        return made, run.stderr if run.returncode else ""

    def room(self, command):
        """The object of a part of planner/ with its mutants, without those that do not compile; None if it has none."""
        unit = pathlib.Path(command[2])
        text = unit.read_text(encoding="utf-8") if unit.is_relative_to(self.build / "units") else ""
        files = collections.defaultdict(list)
        for number, m in self.mutants.items():
            if f'"{m.file}"' in text:
                files[m.file].append((number, m))
        if not files:
            return None
        for file in files:
            text = text.replace(f'"{file}"', f'"{self.folder / file}"')
        source = self.folder / (command[1].replace("/", "_") + ".cpp")
        source.write_text(text, encoding="utf-8")
        while True:
            for file, mutants in files.items():
                (self.folder / file).parent.mkdir(parents=True, exist_ok=True)
                (self.folder / file).write_text(planted(file, [m for m in mutants if m[0] not in self.wrong]), encoding="utf-8")
            made, errors = self.compile(command, source)
            if not errors:
                return made
            wrong = {int(number) for number in re.findall(r"\bmutant (\d+):", errors)}
            if not wrong - self.wrong:
                sys.exit(errors)
            self.wrong |= wrong

    def run(self, words, seconds, **variables):
        """Runs tests within a time of the processor, and ends what they started; the exit code and the output."""
        def limit():
            resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
            resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
            resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))

        with tempfile.TemporaryDirectory(prefix="swarmplan-mutants-") as folder, open(f"{folder}/output", "w+b") as output:
            child = subprocess.Popen([self.file, "--no-breaks", *words], cwd=ROOT, env={**os.environ, "TMPDIR": folder, **variables},
                                     stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.DEVNULL,
                                     start_new_session=True, preexec_fn=limit)
            try:
                code = child.wait(60 + 10 * seconds)  # of the clock: it may wait for something that never comes
            except subprocess.TimeoutExpired:
                code = 1
            try:
                os.killpg(child.pid, signal.SIGKILL)
            except ProcessLookupError:
                pass
            child.wait()
            output.seek(0)
            return code, output.read()

    def look(self):
        """Notes how long each test takes, and which of them reach which mutant."""
        notes = self.folder / "reached"
        notes.unlink(missing_ok=True)
        code, output = self.run(["--reporters=xml", "--duration=true"], 3600, MUTANTS_REACHED=str(notes))
        if code != 0:
            sys.exit("the unit tests fail without any mutant: ./dev test unit")
        cases = xml.etree.ElementTree.fromstring(output).iter("TestCase")
        self.seconds = {case.get("name"): float(result.get("duration")) for case in cases
                        if (result := case.find("OverallResultsAsserts")) is not None}
        self.reached = collections.defaultdict(set)
        for line in notes.read_text(encoding="utf-8").splitlines():
            number, test = line.split(" ", 1)
            self.reached[int(number)].update(self.seconds if test == "*" else [test])

    def survives(self, number):
        def pace(test):
            return sum(self.seconds[test] > limit for limit in (0.1, 1))

        for _, tests in itertools.groupby(sorted(self.reached[number], key=pace), pace):
            tests = list(tests)
            names = ",".join(re.sub(r"([\\,])", r"\\\1", test) for test in tests)
            seconds = 5 + int(10 * sum(self.seconds[test] for test in tests))
            if self.run(["--abort-after=1", f"-tc={names}"], seconds, MUTANT=str(number))[0] != 0:
                return False
        return True


def main():
    if len(sys.argv) < 2 or not all(word.isdecimal() for word in sys.argv[2:]):
        sys.exit("usage: mutants.py BUILD [N [SEED [NUMBER…]]]")
    wanted, seed, *only = [*map(int, sys.argv[2:]), *[20, 1][len(sys.argv) - 2:]]
    files = sorted(str(path.relative_to(ROOT)) for path in ROOT.glob("planner/**/*.cpp") if not path.name.endswith("_code.cpp"))
    queue = [mutation for file in files for mutation in mutations_of(file)]
    random.Random(seed).shuffle(queue)
    start = time.monotonic()
    program = Program(sys.argv[1], dict(enumerate(queue[:wanted * 5 // 4], 1)))
    numbers = sorted(program.mutants.keys() - program.wrong)[:wanted]
    program.look()
    print(f"{len(numbers)} of {len(queue)} possible mutants, seed {seed}; {time.monotonic() - start:.0f} s until now", file=sys.stderr)
    numbers = [number for number in numbers if not only or number in only]
    survivors = []
    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        for number, survives in zip(numbers, pool.map(program.survives, numbers)):
            m = program.mutants[number]
            print(f"{number} {'survived' if survives else 'died'} {m.file}:{m.line}: {m.what}", file=sys.stderr)
            if survives:
                survivors.append((m.file, m.line, m.what, number))
    for file, line, what, number in sorted(survivors):
        unreached = "" if program.reached[number] else ", and no test reaches it"
        text = (ROOT / file).read_text(encoding="utf-8").splitlines()[line - 1].strip()
        print(f"{file}:{line}: {what} (number {number}{unreached})\n    {text}")
    died = len(numbers) - len(survivors)
    print(f"{len(numbers)} mutants: {died} died, {len(survivors)} survived ({100 * died / max(len(numbers), 1):.1f} % died)")
    print(f"{time.monotonic() - start:.0f} s", file=sys.stderr)


if __name__ == "__main__":
    main()
