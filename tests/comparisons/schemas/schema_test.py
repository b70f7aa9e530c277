#!/usr/bin/python3
"""schema_test.py BINARY: the JSON Schema of a spec, judged by a validator that is not ours.

Every example passes it once `swarmplan fmt` has made it TOML; specs with one mistake each fail it.
"""
import json
import os
import subprocess
import sys

try:
    import tomllib
    import jsonschema
except ImportError as missing:
    print(f"SKIPPED: {missing.name} is missing (packages python3 and python3-jsonschema)", file=sys.stderr)
    sys.exit(77)

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../../.."))
BINARY = sys.argv[1]

GOOD = "[fra.a]\nmanagers = 1\nworkers = { count = 2, cpus = 4, labels = { disk = 'ssd' } }\n"
BROKEN = {
    "unknown key": "[cluster]\nnam = 'x'\n",
    "wrong type": "[cluster]\nname = 3\n",
    "unknown choice": "[cluster]\ntopology = 'central'\n",
    "negative count": "[fra.a]\nworkers = -1\n",
    "fraction": "[fra.a]\nworkers = 1.5\n",
    "absurd count": "[fra.a]\nworkers = 1000000000000\n",
    "unknown key in a place": "[fra.a]\nwokers = 1\n",
    "unknown key in a pool": "[fra.a]\nworkers = { count = 1, cpu = 2 }\n",
    "node without a role": "[fra.a]\nnodes = [{ hostname = 'a' }]\n",
    "node without a name": "[fra.a]\nnodes = [{ role = 'manager' }]\n",
    "word for a count": "[fra.a]\nworkers = 'ten'\n",
    "bad place name": "[fra.'a b']\nworkers = 1\n",
    "image that is no text": "[services.web]\nimage = ['web']\n",
    "unknown key of Compose": "[services.web]\nimage = 'web:1'\nlogging = { drivr = 'local' }\n",
    "size without a unit": "[fra.a]\nworkers = { count = 1, memory = '512' }\n",
    "bad duration": "[goals]\ndowntime = '1 hour'\n",
    "p over one": "[availability]\nzone = { p = 2 }\n",
    "place inside a rack": "[fra.a.racks.r1.x]\nworkers = 1\n",
}
# By a spec with a misspelt key, the only message about it.
MISSPELT = {
    "[fra]\na = { managers = 1, worker = 2 }\n": "'worker'",
    "[fra]\nworker = { count = 2 }\na = { managers = 1 }\n": "'worker'",
    "[fra.a]\nmanagers = 1\nwokers = 2\n": "'wokers'",
    "[fra]\nengin = '28'\na = { managers = 1 }\n": "'a known key, or a table with the nodes of a location' was expected",
    "[goal]\nsurvive = { zone = 1 }\n" + GOOD: "'goal'",
    "[service.web]\nimage = 'nginx'\nreplicas = 1\n" + GOOD: "'service'",
    "[goals]\nsurvive = { zones = 1 }\n" + GOOD: "'zones'",
    "[goals]\nsurvive_together = [{ zone = 1, nodes = 1 }]\n[domains]\npower = ['fra.a']\n" + GOOD: "'nodes'",
}
# These look like the mistakes above, and are none.
UNUSUAL = [
    "name = 'shop'\nsurvive = 'zone'\navailability = 99.9\nmanagers = ['alpha', '10.0.0.2']\ncpus = 2\n",
    "[cluster]\nmanagers = 3\nssh_user = 'me'\ndomain = 'shop.example'\n[dns]\nprovider = 'gdnsd'\n",
    "[[nodes]]\nname = 'alpha'\nip = '10.0.0.1'\nrole = 'manager'\nregion = 'eu.west'\nzone = 'a'\n",
    "[name.cpus]\nmanagers = 1\nmemory = '4g'\n[services.web]\nimage = 'web:1'\nregion = 'name'\n",
    "[service.web]\nmanagers = 1\n",
    "[fra.a]\nmanagers = '10.0.0.2'\n",
    GOOD + "[services.web]\nimage = 'web:1'\nrestart = 'always'\nenvironment = { A = 1 }\nmode = 'global'\n"
    "labels = ['a=b']\nlogging = { driver = 'local' }\nhealthcheck = { disable = true }\n",
    "[goal.node.a]\nmanagers = 1\n",
    "[fra]\nworker = { managers = 1 }\nrack = { racks = { r1 = { workers = 1 } } }\n",
    "[goals]\nsurvive = { zones = 1 }\n[domains.zones]\none = ['fra.a']\n" + GOOD,
    "[goals]\nsurvive = { domain = 1 }\n[domains]\npower = ['fra.a']\n" + GOOD,
]


def is_refused(text):
    return subprocess.run([BINARY, "report", "-"], input=text.encode(), capture_output=True).returncode == 2


def wrong_messages(judge):
    for text, expected in MISSPELT.items():
        messages = [error.message for error in judge.iter_errors(tomllib.loads(text))]
        if not is_refused(text) or len(messages) != 1 or expected not in messages[0]:
            yield f"{text!r}: {messages}"
    for text in UNUSUAL:
        if is_refused(text) or not judge.is_valid(tomllib.loads(text)):
            yield f"{text!r}: the program or the schema refuses it"


def main():
    schema = json.loads(subprocess.run([BINARY, "schema"], capture_output=True, check=True).stdout)
    validator = jsonschema.Draft7Validator
    validator.check_schema(schema)
    judge = validator(schema)
    passed, failed = 0, []
    for folder, _, names in os.walk(os.path.join(ROOT, "examples")):
        for name in sorted(names):
            if not name.endswith(".toml"):
                continue
            path = os.path.join(folder, name)
            text = subprocess.run([BINARY, "fmt", path], capture_output=True, check=True).stdout.decode()
            errors = list(judge.iter_errors(tomllib.loads(text)))
            passed += not errors
            failed += [f"{path}: {error.message} at {list(error.absolute_path)}" for error in errors]
    if list(judge.iter_errors(tomllib.loads(GOOD))):
        failed.append("a good spec fails")
    for what, text in BROKEN.items():
        if not is_refused((GOOD if "fra.a" not in text else "") + text):
            failed.append(f"{what}: the program itself takes it")
        if judge.is_valid(tomllib.loads(text)):
            failed.append(f"{what}: passes the schema")
        else:
            passed += 1
    failed += wrong_messages(judge)
    print(*failed, sep="\n", file=sys.stderr)
    print(f"{passed} passed, {len(failed)} failed")
    sys.exit(1 if failed or passed < 20 else 0)


main()
