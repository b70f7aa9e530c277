#!/usr/bin/python3
"""makers_accept.py SWARMPLAN octodns|cfn-lint FOLDER: checks that the upstream tools accept the files that `plan`
writes.

octoDNS loads octodns.yaml, and its provider for Route 53 makes records of it: it fails exactly where the file says so.
cfn-lint reads route53.json. No cloud API is called. pip installs what is missing into FOLDER, once. The test exits with
77 if the installation fails."""
import collections
import importlib.util
import os
import pathlib
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
PACKAGES = {"octodns": ("octodns_route53", ["octodns", "octodns-route53"]), "cfn-lint": ("cfnlint", ["cfn-lint"])}
NAMED = """[dns]
zone = "cdn.example"
caa = ["letsencrypt.org"]
[fra]
endpoint = "fra.lb.example"
location = { lat = 50.1, lon = 8.7 }
a = { managers = 1 }
[iad]
endpoint = "iad.lb.example"
location = { lat = 39.0, lon = -77.5 }
a = { managers = 1 }
[sin]
endpoint = "sin.lb.example"
location = { lat = 1.3, lon = 103.8 }
a = { managers = 1 }
"""


def install(tool, folder):
    """Installs the packages if they are missing, and restarts this program with them in its path."""
    module, packages = PACKAGES[tool]
    if importlib.util.find_spec(module):
        return
    if not (folder / module).exists():
        done = subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--target", folder, *packages],
                              capture_output=True, text=True, check=False)
        if done.returncode:
            print(f"SKIPPED: pip cannot install {tool}, which has NOT read the files: {done.stderr[-200:]}")
            sys.exit(77)
    os.execve(sys.executable, [sys.executable, "-B", *sys.argv],
              {**os.environ, "PYTHONPATH": str(folder), "PATH": f"{folder}/bin:{os.environ['PATH']}"})


def plans(swarmplan, work):
    """Yields the name, the zone and the folder of each plan."""
    five = (HERE / "providers.toml").read_text(encoding="utf-8")
    edges = (HERE / "../../../examples/edge/network.toml").read_text(encoding="utf-8")
    for name, spec in (("five regions", five), ("edges", edges), ("names", NAMED),
                       ("both families", (HERE / "../../engines/dns/world.toml").read_text(encoding="utf-8")),
                       ("a country", five + '[dns.overrides]\nFR = ["ap"]\n'),
                       ("a network", five + '[dns.overrides]\n"203.0.113.0/24" = ["ap"]\n')):
        (work / "cluster.toml").write_text(spec, encoding="utf-8")
        subprocess.run([swarmplan, "plan", work / "cluster.toml", "-o", work / name], check=True, capture_output=True)
        yield name, "network.example" if name == "edges" else "cdn.example", work / name


def route53_refuses(zone_name, plan):
    """Returns why octoDNS cannot write the zone to Route 53, or None. Any other mistake in the file raises an
    exception."""
    from octodns.provider import SupportsException
    from octodns.provider.yaml import YamlProvider
    from octodns.zone import Zone
    from octodns_route53.provider import Route53Provider, _Route53Record

    class Offline(Route53Provider):
        def get_health_check_id(self, *_, **__):
            return "none"

    (plan / "octodns.yaml").rename(plan / f"{zone_name}.yaml")
    zone = Zone(f"{zone_name}.", [])
    YamlProvider("plan", str(plan)).populate(zone)
    provider = Offline("route53", access_key_id="none", secret_access_key="none", root_ns_warnings=False)
    try:
        zone = provider._process_desired_zone(zone)
    except SupportsException as error:
        return str(error)
    counts = collections.Counter()
    for record in zone.records:
        if getattr(record, "dynamic", None):
            assert provider._healthcheck_failure_threshold(record) <= 3, "the threshold is not that of the spec"
        counts.update((each.fqdn, each._type) for each in _Route53Record.new(provider, record, "zone", True))
    most = max(counts.values())
    return f"it needs {most} records of one name" if most > 100 else None


def ask_octodns(swarmplan, work):
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    refused = []
    for name, zone, plan in plans(swarmplan, work):
        text = (plan / "octodns.yaml").read_text(encoding="utf-8")
        why = route53_refuses(zone, plan)
        print(f"{name}: {why or 'accepted'}")
        assert bool(why) == ("cannot write this zone to Route 53" in text), f"{name}: the file says otherwise"
        assert not why or why in text or "mixed geo and subnet" in why, f"{name}: the file has another reason"
        refused += [name] if why else []
    assert "a network" in refused and "names" not in refused, refused


def ask_cfn_lint(swarmplan, work):
    files = [plan / "route53.json" for _, _, plan in plans(swarmplan, work) if (plan / "route53.json").exists()]
    assert len(files) == 4, files
    subprocess.run(["cfn-lint", *files], check=True)
    files[0].write_text(files[0].read_text(encoding="utf-8").replace('"Port"', '"Prot"'), encoding="utf-8")
    assert subprocess.run(["cfn-lint", files[0]], capture_output=True, check=False).returncode, "it accepts anything"


def main():
    swarmplan, tool, folder = sys.argv[1:]
    install(tool, pathlib.Path(folder).resolve() / tool)
    with tempfile.TemporaryDirectory() as work:
        (ask_octodns if tool == "octodns" else ask_cfn_lint)(swarmplan, pathlib.Path(work))


main()
