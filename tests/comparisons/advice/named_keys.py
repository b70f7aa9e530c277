"""named_keys.py SWARMPLAN: checks that each key of the spec that a message, a help text or a rule's page names exists.

It reads the texts from the sources, so it also covers messages that no test provokes."""
import functools
import json
import pathlib
import re
import subprocess
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCHEMA = json.loads(subprocess.run([sys.argv[1], "schema"], capture_output=True, check=True).stdout)
LITERAL = r'R"(\w*)\((.*?)\)\1"|"((?:\\.|[^"\\\n])*)"'
TOKEN = re.compile(rf"{LITERAL}|//[^\n]*|'(?:\\.|[^'\\])'|(\S)", re.S)
KEY = r"[a-z][a-z0-9_]*"
TABLE = rf"`?\[\[?(?P<table>{KEY})(?:\.[\w{{}}.]+)?\]\]?`?"
VALUE = r'(?:"[^"]*"|\[[^]]*\]|\{[^}]*\}+|\w+)'
# A plain word before "in [table]" is usually prose, so there it must look like a key.
IN_TABLE = [re.compile(each) for each in (
    rf"(?P<key>{KEY})(?: = {VALUE})?`? under {TABLE}",
    rf"(?P<key>{KEY})(?: = {VALUE}`?|`) (?:in|to|of) {TABLE}",
    rf"(?P<key>[a-z]+_{KEY}) (?:in|to|of) {TABLE}",
    rf"{TABLE}(?:\.|:? `?(?={KEY}(?: =|`)|[a-z]+_))(?P<key>{KEY})")]
ASSIGNED = re.compile(rf"\b(?:[Ww]rite|[Ss]et|[Aa]dd|[Gg]ive|with|as) `?(?P<key>{KEY}) = ")
# These are no keys, as in "name it under [cluster.labels]".
PROSE = {"data", "it", "keys", "label", "names", "range", "services", "stack", "write"}
WITH_FREE_KEYS = {"availability", "domains", "latency"}  # Their keys are levels, domains and places.


def keys_below(schema, seen):
    if isinstance(schema, list):
        return {key for each in schema for key in keys_below(each, seen)}
    if not isinstance(schema, dict):
        return set()
    keys = set(schema.get("properties", {})) | keys_below(list(schema.values()), seen)
    name = schema.get("$ref", "").removeprefix("#/definitions/")
    if name and name not in seen:
        seen.add(name)
        keys |= keys_below(functools.reduce(dict.get, name.split("/"), SCHEMA["definitions"]), seen)
    return keys


def texts_in(path):
    """Yields the string literals of C++, with adjacent ones joined, and the whole of other files."""
    source = path.read_text()
    if path.suffix not in (".cpp", ".hpp"):
        yield source
        return
    text = ""
    for _, raw, plain, other in TOKEN.findall(source):
        text += raw + plain.replace('\\"', '"').replace("\\n", " ")
        if other and text:
            yield text
            text = ""


def wrong_keys(text):
    text = " ".join(text.split())
    for found in (each for pattern in IN_TABLE for each in pattern.finditer(text)):
        if found["table"] in KEYS_OF and found["key"] not in KEYS_OF[found["table"]] | PROSE:
            yield found[0]
    yield from (found[0] for found in ASSIGNED.finditer(text) if found["key"] not in ALL_KEYS)


# The name of a section may also be that of a place, whose keys do not count for it.
KEYS_OF = {name: keys_below(schema, {"place"}) for name, schema in SCHEMA["properties"].items()
           if name not in WITH_FREE_KEYS}
ALL_KEYS = keys_below(SCHEMA, set()) | {"node", "zone", "region"}


class NamedKeys(unittest.TestCase):
    maxDiff = None

    def test_each_form_is_read(self):
        for form in ("with `{}` under [network]", "set {} under `[network]`", 'write {} = "a b" in [network]',
                     "see [network] {} = 1", "add it to [network].{}", "write {} = 1"):
            self.assertEqual(list(wrong_keys(form.format("wireguard_port"))), [], form)
            self.assertTrue(list(wrong_keys(form.format("wireguard"))), form)
        self.assertTrue(list(wrong_keys("set `wireguard_port` under [dns]")))

    def test_every_key_exists(self):
        paths = [path for folder in ("planner", "cli") for path in (ROOT / folder).rglob("*")
                 if path.suffix in (".cpp", ".hpp", ".md", ".sh")]
        self.assertEqual([f"{path.relative_to(ROOT)}: {words}" for path in paths for text in texts_in(path)
                          for words in wrong_keys(text)], [])


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
