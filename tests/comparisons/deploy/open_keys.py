"""open_keys.py SWARMPLAN: puts a variable into each value of each key of a service.

A stack is converted once, with the values. So a step that forgot the open text of a value would write that value into
the plan. This checks that the written stack has the variable or names it as fixed, and that `stack --values` gives the
stack of the plain file."""
import contextlib
import json
import multiprocessing
import re
import sys
import tempfile

import yaml
from deploy_runs import LAYOUT, SWARMPLAN, run, write
from override_values import CASES

OBJECTS = {"networks": {"front": {}, "back": {}}, "volumes": {"one": {}, "two": {}},
           "secrets": {"key": {"external": True}, "pass": {"external": True}},
           "configs": {"site": {"external": True}, "menu": {"external": True}}}


def with_variable(value):
    """Yields the value with ${VALUE} in place of each scalar, together with the text of that scalar."""
    if isinstance(value, dict):
        yield from (({**value, key: new}, text) for key in value for new, text in with_variable(value[key]))
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from (([*value[:index], new, *value[index + 1:]], text) for new, text in with_variable(item))
    elif value is not None:
        yield "${VALUE}", value if isinstance(value, str) else json.dumps(value)


def printed(path, value, *options):
    for key in reversed(path.split(".")):
        value = {key: value}
    write("compose.yml", json.dumps({"services": {"web": {"image": "web:1", **value}, "db": {"image": "b:1"}},
                                     **OBJECTS}))
    return run([SWARMPLAN, "stack", *options])


def comparable(value):
    """A variable can change the order of items, the spelling of a scalar, and whether a default is written."""
    if isinstance(value, dict):
        return sorted(f"{key}={comparable(each)}" for key, each in value.items() if each not in ("tcp", "ingress"))
    if isinstance(value, list):
        return sorted(str(comparable(each)) for each in value)
    if amount := re.fullmatch(r"([\d.]+)([kmg]?)(ib)?", str(value).lower()):
        return str(value) if amount[1].count(".") > 1 else float(amount[1]) * 1024 ** " kmg".index(amount[2] or " ")
    return str(value).lower()


def faults_of(case):
    path, plain = case
    faults = []
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        write("cluster.toml", LAYOUT + '[stack]\ncompose = "compose.yml"\nenv_file = ".env"\n')
        for name in ".env", "one.env", "two.env":
            write(name, "")
        wanted = printed(path, plain, "--values")
        is_left_out = wanted.stdout == printed("image", "web:1", "--values").stdout
        for value, text in with_variable(plain) if wanted.returncode == 0 and not is_left_out else ():
            write(".env", f'VALUE="{text}"\n')
            filled, written = printed(path, value, "--values"), printed(path, value)
            if comparable(yaml.safe_load(filled.stdout)) != comparable(yaml.safe_load(wanted.stdout)):
                faults.append(f"{path}: {value} with {text} gives another stack than {plain}: {filled.stderr}")
            elif not re.search(r"\bVALUE\b|SWARMPLAN_", written.stdout):
                faults.append(f"{path}: the written stack of {value} lacks the variable: {written.stderr}")
    return faults


if __name__ == "__main__":
    cases = [(path, later) for path, pairs in CASES.items() for _, later in pairs]
    with multiprocessing.Pool(2) as pool:
        all_faults = sum(pool.map(faults_of, cases), [])
    print(*all_faults, f"{len(cases)} cases, {len(all_faults)} faults", sep="\n")
    sys.exit(bool(all_faults))
