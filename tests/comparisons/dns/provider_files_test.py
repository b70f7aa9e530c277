#!/usr/bin/env python3
"""What swarmplan writes for octoDNS, Route 53 and Bunny keeps the rules of each format, and answers as its table does.

Usage: provider_files_test.py SWARMPLAN SPEC

Each format has a strict reader, written from the format's documentation, and a model of how the service answers. Both are asked
for clients in every country, with everything up and with each region down, and compared with `swarmplan dns resolve`.
Then the files are broken by hand: the readers must notice each time.
Exits with 77 where python3-yaml is missing."""
import copy
import ipaddress
import json
import math
import os
import re
import subprocess
import sys
import tempfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../engines/dns"))
from continents import CONTINENT_OF

try:
    import yaml
except ImportError:
    print("SKIPPED: python3-yaml is not installed, the files for DNS providers were NOT checked")
    sys.exit(77)

KINDS = {"A": ipaddress.IPv4Address, "AAAA": ipaddress.IPv6Address}


def is_address(kind, text):
    try:
        KINDS[kind](text)
        return True
    except ValueError:
        return False


def km(a, b):
    lat1, lon1, lat2, lon2 = map(math.radians, (*a, *b))
    half = math.sin((lat2 - lat1) / 2) ** 2 + math.cos(lat1) * math.cos(lat2) * math.sin((lon2 - lon1) / 2) ** 2
    return 2 * 6371.0088 * math.asin(min(1, math.sqrt(half)))


class Mistakes(list):
    def check(self, good, text):
        if not good:
            self.append(text)
        return good

    def keys(self, where, mapping, required, optional=()):
        if not self.check(isinstance(mapping, dict), f"{where}: no mapping"):
            return False
        for key in required:
            self.check(key in mapping, f"{where}: {key} is missing")
        for key in mapping:
            self.check(key in required or key in optional, f"{where}: unknown key {key}")
        return all(key in mapping for key in required)


# octoDNS: https://octodns.readthedocs.io/en/latest/dynamic_records.html

def natural(text):
    return [(0, int(part), "") if part.isdigit() else (1, 0, part) for part in re.split(r"(\d+)", str(text)) if part]


def check_order(mistakes, where, value):
    """octoDNS refuses a mapping whose keys are not in natural order."""
    if isinstance(value, dict):
        mistakes.check(list(value) == sorted(value, key=natural), f"{where}: keys out of order")
        for key, inner in value.items():
            check_order(mistakes, f"{where}.{key}", inner)
    if isinstance(value, list):
        for inner in value:
            check_order(mistakes, where, inner)


def check_pools(mistakes, where, kind, pools):
    for name, pool in pools.items():
        here = f"{where}.{name}"
        mistakes.check(len(str(name)) <= 48, f"{here}: the name is too long for a DNS label of Route 53")
        if not mistakes.keys(here, pool, ["values"], ["fallback"]):
            continue
        mistakes.check(pool["values"], f"{here}: no values")
        for value in pool["values"]:
            mistakes.keys(here, value, ["value"], ["status", "weight"])
            mistakes.check(is_address(kind, value.get("value")), f"{here}: {value} is no {kind}")
            mistakes.check(1 <= value.get("weight", 1) <= 100, f"{here}: weight")
        mistakes.check(len(pool["values"]) > 1 or pool["values"][0].get("weight", 1) == 1, f"{here}: weight of one value")
        seen, at = set(), name
        while at is not None:
            if not mistakes.check(at in pools, f"{here}: no pool {at}") or not mistakes.check(at not in seen, f"{here}: loop"):
                break
            seen.add(at)
            at = pools[at].get("fallback")


def check_rules(mistakes, where, pools, rules):
    seen_geos, seen_pools, seen_subnets = [], set(), []
    for i, rule in enumerate(rules):
        here = f"{where}.rules[{i}]"
        if not mistakes.keys(here, rule, ["pool"], ["geos", "subnets"]):
            continue
        last = i == len(rules) - 1
        mistakes.check(last == ("geos" not in rule and "subnets" not in rule),
                       f"{here}: the last rule, and no other, is for all clients")
        mistakes.check(rule["pool"] in pools, f"{here}: no pool {rule['pool']}")
        mistakes.check(last or rule["pool"] not in seen_pools, f"{here}: pool {rule['pool']} is the target of two rules")
        for subnet in map(ipaddress.ip_network, rule.get("subnets", [])):
            mistakes.check(not any(subnet.version == other.version and subnet.subnet_of(other) for other in seen_subnets),
                           f"{here}: {subnet} is covered already")
            mistakes.check(not seen_geos, f"{here}: {subnet} after countries")
            seen_subnets.append(subnet)
        seen_pools.add(rule["pool"])
        for geo in rule.get("geos", []):
            mistakes.check(re.fullmatch(r"(AF|AN|AS|EU|NA|OC|SA)(-[A-Z]{2})?|NA-US-[A-Z]{2}", geo), f"{here}: {geo}")
            mistakes.check(not any(geo.startswith(other) for other in seen_geos), f"{here}: {geo} is covered already")
            seen_geos.append(geo)
    used = seen_pools | {pool.get("fallback") for pool in pools.values() if isinstance(pool, dict)}
    mistakes.check(not set(pools) - used, f"{where}: unused pools {sorted(set(pools) - used)}")


def octodns_mistakes(zone):
    mistakes = Mistakes()
    check_order(mistakes, "", zone)
    for name, records in zone.items():
        mistakes.check(name != "@" and not str(name).endswith("."), f"{name}: no name of octoDNS")
        for record in records if isinstance(records, list) else [records]:
            where = f"{name}/{record.get('type')}"
            if not mistakes.keys(where, record, ["ttl", "type", "values"], ["dynamic", "octodns"]):
                continue
            kind = record["type"]
            if not mistakes.check(kind in KINDS, f"{where}: type"):
                continue
            mistakes.check(isinstance(record["ttl"], int) and record["ttl"] >= 0, f"{where}: ttl")
            mistakes.check(record["values"] and all(is_address(kind, v) for v in record["values"]), f"{where}: values")
            if "octodns" in record:
                health = record["octodns"].get("healthcheck", {})
                mistakes.keys(where, health, ["port", "protocol"], ["host", "path"])
                mistakes.check(health.get("protocol") in ("HTTP", "HTTPS", "TCP"), f"{where}: protocol")
                mistakes.check(health.get("protocol") != "TCP" or "path" not in health, f"{where}: a path without HTTP")
            if "dynamic" in record and mistakes.keys(where, record["dynamic"], ["pools", "rules"]):
                check_pools(mistakes, where, kind, record["dynamic"]["pools"])
                check_rules(mistakes, where, record["dynamic"]["pools"], record["dynamic"]["rules"])
    return mistakes


def octodns_answer(record, client, down, continent=None):
    """The first rule that fits the client, its pool, then the fallbacks, at last all values. `client`: "FR", "US-CA", or an
    address."""
    def fits(rule):
        if "subnets" in rule:
            return not client[:2].isalpha() and any(ipaddress.ip_address(client) in ipaddress.ip_network(s) for s in rule["subnets"])
        return "geos" not in rule or any(g == continent or client == g[3:] or client.startswith(g[3:] + "-")
                                         for g in rule["geos"])

    dynamic = record["dynamic"]
    rule = next(r for r in dynamic["rules"] if fits(r))
    pool = rule["pool"]
    while pool is not None:
        alive = {v["value"] for v in dynamic["pools"][pool]["values"]} - down
        if alive:
            return alive
        pool = dynamic["pools"][pool].get("fallback")
    return set(record["values"])


# Route 53: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-properties-route53-recordsetgroup-recordset.html
# and https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/DNSLimitations.html

def check_health_check(mistakes, where, resource):
    properties = resource["Properties"]
    if not mistakes.keys(where, properties, ["HealthCheckConfig"], ["HealthCheckTags"]):
        return
    config = properties["HealthCheckConfig"]
    kind = config.get("Type")
    http = ["FullyQualifiedDomainName", "ResourcePath"] if kind in ("HTTP", "HTTPS") else []
    mistakes.keys(where, config, ["FailureThreshold", "IPAddress", "Port", "RequestInterval", "Type"], http + ["EnableSNI"])
    mistakes.check(kind in ("HTTP", "HTTPS", "TCP"), f"{where}: type {kind}")
    mistakes.check(config.get("RequestInterval") in (10, 30), f"{where}: interval")
    mistakes.check(1 <= config.get("FailureThreshold", 0) <= 10, f"{where}: threshold")
    mistakes.check(1 <= config.get("Port", 0) <= 65535, f"{where}: port")
    mistakes.check(any(is_address(kind, config.get("IPAddress")) for kind in KINDS), f"{where}: address")
    mistakes.check(len(config.get("ResourcePath", "")) <= 255, f"{where}: path")
    for tag in properties.get("HealthCheckTags", []):
        mistakes.keys(where, tag, ["Key", "Value"])
        mistakes.check(len(tag.get("Value", "")) <= 256, f"{where}: tag")


def check_place(mistakes, where, location):
    if not mistakes.keys(where, location, ["Coordinates"]):
        return
    coordinates = location["Coordinates"]
    if mistakes.keys(where, coordinates, ["Latitude", "Longitude"]):
        mistakes.check(re.fullmatch(r"[-+]?[0-9]{1,2}(\.[0-9]{0,2})?", str(coordinates["Latitude"])), f"{where}: latitude")
        mistakes.check(re.fullmatch(r"[-+]?[0-9]{1,3}(\.[0-9]{0,2})?", str(coordinates["Longitude"])), f"{where}: longitude")


def check_record(mistakes, where, record, resources):
    common = ["Name", "SetIdentifier", "Type"]
    if "SetIdentifier" not in record:  # the only record of its name and type
        mistakes.keys(where, record, ["AliasTarget", "Name", "Type"])
        mistakes.keys(where, record["AliasTarget"], ["DNSName", "EvaluateTargetHealth", "HostedZoneId"])
        return
    if "AliasTarget" in record:
        mistakes.keys(where, record, common + ["AliasTarget", "GeoProximityLocation"])
        mistakes.keys(where, record["AliasTarget"], ["DNSName", "EvaluateTargetHealth", "HostedZoneId"])
        check_place(mistakes, where, record.get("GeoProximityLocation"))
    else:
        mistakes.keys(where, record, common + ["HealthCheckId", "ResourceRecords", "TTL", "Weight"])
        mistakes.check(re.fullmatch(r"[0-9]+", str(record.get("TTL"))), f"{where}: TTL")
        mistakes.check(0 <= record.get("Weight", -1) <= 255, f"{where}: weight")
        check = record.get("HealthCheckId", {}).get("Ref")
        mistakes.check(resources.get(check, {}).get("Type") == "AWS::Route53::HealthCheck", f"{where}: check {check}")
        for value in record.get("ResourceRecords", []):
            mistakes.check(is_address(record["Type"], value), f"{where}: {value} is no {record['Type']}")
    mistakes.check(record["Name"].endswith("."), f"{where}: the name ends with no dot")
    mistakes.check(1 <= len(record.get("SetIdentifier", "")) <= 128, f"{where}: identifier")


def route53_mistakes(template):
    mistakes = Mistakes()
    mistakes.keys("template", template, ["AWSTemplateFormatVersion", "Description", "Parameters", "Resources"])
    mistakes.check(template.get("AWSTemplateFormatVersion") == "2010-09-09", "version")
    mistakes.check(len(template.get("Description", "").encode()) <= 1024, "description")
    resources, sets = template["Resources"], {}
    for name in list(resources) + list(template["Parameters"]):
        mistakes.check(re.fullmatch(r"[A-Za-z0-9]{1,255}", name), f"{name}: no logical id")
    for reference in re.findall(r'"Ref": "([^"]*)"', json.dumps(template)):
        mistakes.check(reference in resources or reference in template["Parameters"], f"{reference}: refers to nothing")
    for name, resource in resources.items():
        if not mistakes.keys(name, resource, ["Properties", "Type"]):
            continue
        if resource["Type"] == "AWS::Route53::HealthCheck":
            check_health_check(mistakes, name, resource)
            continue
        mistakes.check(resource["Type"] == "AWS::Route53::RecordSetGroup", f"{name}: {resource['Type']}")
        mistakes.keys(name, resource["Properties"], ["HostedZoneId", "RecordSets"], ["Comment"])
        for record in resource["Properties"].get("RecordSets", []):
            check_record(mistakes, f"{name}/{record['Name']}", record, resources)
            sets.setdefault((record["Name"], record["Type"]), []).append(record)
    for key, records in sets.items():
        identifiers = {r.get("SetIdentifier") for r in records}
        mistakes.check(len(identifiers) == len(records), f"{key}: an identifier twice")
        mistakes.check(None not in identifiers or len(records) == 1, f"{key}: a record without an identifier among others")
        mistakes.check(len({"AliasTarget" in r for r in records}) == 1, f"{key}: two routing policies")
        mistakes.check(len(records) <= (30 if "AliasTarget" in records[0] else 100), f"{key}: {len(records)} records")
    for records in sets.values():
        for record in records:
            target = record.get("AliasTarget", {})
            if target.get("HostedZoneId") == {"Ref": "HostedZoneId"}:
                mistakes.check((target["DNSName"], record["Type"]) in sets, f"{record['Name']}: alias to {target['DNSName']}")
    return mistakes


def route53_answer(template, name, kind, client, down):
    """The nearest alias with a healthy record behind it; the values of that record set which are up."""
    records = [r for resource in template["Resources"].values() for r in resource["Properties"].get("RecordSets", [])]
    aliases = [r for r in records if r["Name"] == name + "." and r["Type"] == kind]

    def distance(alias):
        place = alias["GeoProximityLocation"]["Coordinates"]
        return km(client, (float(place["Latitude"]), float(place["Longitude"])))

    for alias in sorted(aliases, key=distance):
        target = alias["AliasTarget"]["DNSName"]
        alive = {v for r in records if (r["Name"], r["Type"]) == (target, kind) for v in r["ResourceRecords"]} - down
        if alive:
            return alive
    return None


# Bunny: https://github.com/BunnyWay/cli/blob/main/packages/api/specs/core.json
BUNNY_TYPES = {0: "A", 1: "AAAA"}


def bunny_mistakes(zone):
    mistakes = Mistakes()
    mistakes.keys("zone", zone, ["Domain", "Records"])
    for i, record in enumerate(zone.get("Records", [])):
        where = f"Records[{i}]"
        if not mistakes.keys(where, record, ["GeolocationLatitude", "GeolocationLongitude", "MonitorType", "Name",
                                             "SmartRoutingType", "Ttl", "Type", "Value", "Weight"], ["Comment"]):
            continue
        mistakes.check(is_address(BUNNY_TYPES.get(record["Type"], "A"), record["Value"]), f"{where}: value")
        mistakes.check(record["Type"] in BUNNY_TYPES, f"{where}: type")
        mistakes.check(record["SmartRoutingType"] == 2, f"{where}: routing")
        mistakes.check(record["MonitorType"] in (1, 2), f"{where}: monitor")
        mistakes.check(isinstance(record["Ttl"], int) and record["Ttl"] > 0, f"{where}: ttl")
        mistakes.check(0 <= record["Weight"] <= 100, f"{where}: weight")
        mistakes.check(abs(record["GeolocationLatitude"]) <= 90 and abs(record["GeolocationLongitude"]) <= 180, f"{where}: place")
        mistakes.check(not record["Name"].endswith(zone["Domain"]) and record["Name"] != "@", f"{where}: name")
    return mistakes


def bunny_answer(zone, name, kind, client, down):
    """Records with the same coordinates are one set; the nearest set with a record that is up answers."""
    places = {}
    for record in zone["Records"]:
        if (record["Name"], BUNNY_TYPES[record["Type"]]) == (name, kind):
            place = record["GeolocationLatitude"], record["GeolocationLongitude"]
            places.setdefault(place, set()).add(record["Value"])
    for place in sorted(places, key=lambda place: km(client, place)):
        if places[place] - down:
            return places[place] - down
    return None


# The comparison

class Asked:
    """Answers of `swarmplan dns resolve`."""

    def __init__(self, binary, spec):
        self.command = [binary, "dns", "resolve", spec, "--format", "json"]

    def answers(self, where, down=()):
        options = [word for place in down for word in ("--down", place)]
        run = subprocess.run([*self.command, f"--from={where}", *options], capture_output=True, check=False)
        if run.returncode not in (0, 1):
            sys.exit(f"{' '.join(run.args)}: {run.stderr.decode()}")
        return [answer for answer in json.loads(run.stdout)["answers"] if answer["addresses"]]


def addresses(answer, kind):
    return {address for address in answer["addresses"] if is_address(kind, address)}


def clients():
    """Country and position of the largest city of each time zone, from the system's own table."""
    def degrees(text):
        sign, digits = -1 if text[0] == "-" else 1, text[1:]
        size = 2 if len(digits) in (4, 6) else 3
        parts = digits[:size], digits[size:size + 2], digits[size + 2:] or "0"
        return sign * (int(parts[0]) + int(parts[1]) / 60 + int(parts[2]) / 3600)

    with open("/usr/share/zoneinfo/zone.tab", encoding="utf-8") as table:
        for line in table:
            if line.startswith("#"):
                continue
            country, position = line.split("\t")[:2]
            lat, lon = re.fullmatch(r"([+-]\d+)([+-]\d+)", position).groups()
            yield country, (degrees(lat), degrees(lon))


def compare_by_country(asked, records, regions):
    """octoDNS knows countries: each of them, with everything up and with each region down."""
    compared = 0
    for country in sorted({country for country, _ in clients()}):
        order = asked.answers(country)
        for down in [None, *regions]:
            left = [answer for answer in order if answer["place"] != down]
            for record in records:
                gone = set().union(*(addresses(a, record["type"]) for a in order if a["place"] == down))
                got = octodns_answer(record, country, gone, CONTINENT_OF[country])
                want = next((addresses(a, record["type"]) for a in left if addresses(a, record["type"])), None)
                if got != want:
                    sys.exit(f"octoDNS, {country}, {down} down: {got}, the table says {want}")
                compared += 1
    return compared


# In the states at the edge between two regions, and in the middle of others.
PROVINCES = {"US-CA": "34.05,-118.24", "US-WA": "47.61,-122.33", "US-HI": "21.31,-157.86", "US-NY": "40.71,-74.01",
             "US-FL": "25.77,-80.19"}


def compare_provinces(asked, record):
    """octoDNS divides the United States: the first region of each state is the nearest one. Canada stays whole."""
    for province, place in PROVINCES.items():
        got, want = octodns_answer(record, province, set(), "NA"), addresses(asked.answers(place)[0], record["type"])
        if got != want:
            sys.exit(f"octoDNS, {province}: {got}, the table says {want}")
    if octodns_answer(record, "CA-BC", set(), "NA") != addresses(asked.answers("CA")[0], record["type"]):
        sys.exit("octoDNS: British Columbia does not get the region of Canada")
    if octodns_answer(record, "US-CA", set(), "NA") == octodns_answer(record, "US-NY", set(), "NA"):
        sys.exit("octoDNS: California and New York get the same region")


def compare_networks(asked, records, spec):
    """Networks of [dns.overrides], without a database."""
    compared = 0
    for network in re.findall(r'^"([0-9a-f:./]+)" *= ', spec, re.M):
        client = str(ipaddress.ip_network(network)[9])
        for record in records:
            got, want = octodns_answer(record, client, set()), addresses(asked.answers(client)[0], record["type"])
            if got != want:
                sys.exit(f"octoDNS, {client}: {got}, the table says {want}")
            compared += 1
    return compared


def compare_by_place(asked, answer_of, name, regions, every):
    """Route 53 and Bunny measure the distance themselves: cities, with everything up and with each region down."""
    compared = 0
    for _, client in list(clients())[::every]:
        order = asked.answers(f"{client[0]},{client[1]}")
        if len(order) > 1 and order[1]["km"] - order[0]["km"] < 3:
            continue  # coordinates with two decimal places may tell otherwise
        for down in [None, *regions]:
            left = [a for a in order if a["place"] != down and addresses(a, "A")]
            if len(left) > 1 and left[1]["km"] - left[0]["km"] < 3:
                continue
            gone = set().union(*(addresses(a, "A") for a in order if a["place"] == down))
            got = answer_of(name, "A", client, gone)
            if got != addresses(left[0], "A"):
                sys.exit(f"{answer_of.__name__}, {client}, {down} down: {got}, the table says {left[0]}")
            compared += 1
    return compared


def broken_octodns(zone):
    """Copies with one mistake each."""
    def change(edit):
        copied = copy.deepcopy(zone)
        edit(copied[next(iter(copied))][0])
        return copied

    yield "a pool that no rule uses", change(lambda r: r["dynamic"]["pools"].update({"pool-999": {"values": [{"value": "192.0.2.1"}]}}))
    yield "a loop", change(lambda r: [pool.update(fallback="pool-1") for pool in r["dynamic"]["pools"].values()])
    yield "no last rule", change(lambda r: r["dynamic"]["rules"].pop())
    yield "a province of Canada", change(lambda r: r["dynamic"]["rules"][0]["geos"].append("NA-CA-BC"))
    yield "a country twice", change(lambda r: r["dynamic"]["rules"][0]["geos"].append(r["dynamic"]["rules"][0]["geos"][0]))
    yield "an unknown continent", change(lambda r: r["dynamic"]["rules"][0]["geos"].append("XX-FR"))
    yield "an address that is none", change(lambda r: r["values"].append("192.0.2.256"))
    yield "keys out of order", change(lambda r: r.update(dynamic=r.pop("dynamic")))


def broken_route53(template):
    def change(edit):
        copied = copy.deepcopy(template)
        edit(copied["Resources"], copied["Resources"]["Records"]["Properties"]["RecordSets"])
        return copied

    check = next(iter(template["Resources"]))
    alias = next(i for i, r in enumerate(template["Resources"]["Records"]["Properties"]["RecordSets"]) if "AliasTarget" in r)
    yield "a check that does not exist", change(lambda resources, _: resources.pop(check))
    yield "three decimal places", change(
        lambda _, records: records[alias]["GeoProximityLocation"]["Coordinates"].update(Latitude="50.123"))
    yield "an alias to nothing", change(lambda _, records: records[alias]["AliasTarget"].update(DNSName="x."))
    yield "an identifier twice", change(lambda _, records: records.append(records[alias]))
    yield "a number as TTL of an alias", change(lambda _, records: records[alias].update(TTL="60"))
    yield "an interval of 20 s", change(
        lambda resources, _: resources[check]["Properties"]["HealthCheckConfig"].update(RequestInterval=20))


def broken_bunny(zone):
    for what, key, value in (("an unknown routing", "SmartRoutingType", "Nearest"), ("a full name", "Name", "www." + zone["Domain"]),
                             ("a latitude of 91", "GeolocationLatitude", 91), ("an IPv6 address as A", "Value", "2001:db8::1")):
        copied = copy.deepcopy(zone)
        copied["Records"][0][key] = value
        yield what, copied


NETWORKS = """
[dns.overrides]
"198.18.0.0/15" = ["ap"]
"198.18.7.0/24" = ["us.iad", "eu"]
"2001:db8::/32" = ["sa"]
"198.20.0.0/16" = ["sa"]
CA = ["eu"]
"""


def check_networks(binary, spec, folder):
    """The same spec with orders of its own for networks and a country."""
    stated = os.path.join(folder, "stated.toml")
    with open(spec, encoding="utf-8") as file, open(stated, "w", encoding="utf-8") as copy_of:
        copy_of.write(file.read() + NETWORKS)
    subprocess.run([binary, "plan", stated, "-o", os.path.join(folder, "stated")], check=True, capture_output=True)
    with open(os.path.join(folder, "stated/octodns.yaml"), encoding="utf-8") as file:
        zone = yaml.safe_load(file)
    if octodns_mistakes(zone):
        sys.exit("octodns.yaml with networks: " + "\n".join(octodns_mistakes(zone)[:20]))
    if compare_networks(Asked(binary, stated), zone["www"], NETWORKS) < 3:
        sys.exit("too few networks were compared")
    for missing in ("route53.json", "bunny.json"):
        if os.path.exists(os.path.join(folder, "stated", missing)):
            sys.exit(f"{missing} is there, though it knows no networks")


def check_edges():
    """The plan of the example with edges: each region has a name of its own."""
    plan = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../data/golden/edge-network")
    with open(os.path.join(plan, "octodns.yaml"), encoding="utf-8") as file:
        octodns = yaml.safe_load(file)
    with open(os.path.join(plan, "route53.json"), encoding="utf-8") as file:
        route53 = json.load(file)
    with open(os.path.join(plan, "bunny.json"), encoding="utf-8") as file:
        bunny = json.load(file)
    found = list(octodns_mistakes(octodns)) + list(route53_mistakes(route53)) + list(bunny_mistakes(bunny))
    if found:
        sys.exit("the example with edges: " + "\n".join(found[:20]))
    names = {name for name in octodns if str(name).startswith("*.")}
    if names != {"*.fra", "*.nyc", "*.sfo", "*.tor", "*.sgp", "*.syd"}:
        sys.exit(f"the regions of the example have the names {names}")


# Stands for Bunny's API: answers GET with the zone, and notes all other requests.
CURL = """#!/bin/sh
while [ "$1" != -X ]; do shift; done
if [ "$2" = GET ]; then cat zone.json; else echo "$2 ${3#*/dnszone/7}" >>requests; fi
"""


def check_second_publication(bunny, folder):
    """The script of NEXT.md, on a zone that lacks one record of the file, and has an old one and one of the user's."""
    with open(os.path.join(folder, "plan/NEXT.md"), encoding="utf-8") as file:
        script = re.search(r"```bash\n(.*?)```", file.read(), re.S)[1]
    kept = [{**record, "Id": i} for i, record in enumerate(bunny["Records"][1:], 10)]
    others = [{**kept[0], "Value": "192.0.2.250", "Id": 1}, {**kept[0], "Name": "mail", "SmartRoutingType": 0, "Id": 2}]
    folder = os.path.join(folder, "plan")
    for name, text in (("curl", CURL), ("zone.json", json.dumps({"Records": others + kept}))):
        with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
            file.write(text)
    os.chmod(os.path.join(folder, "curl"), 0o755)
    subprocess.run(["bash", "-c", script], cwd=folder, check=True,
                   env={"PATH": f"{folder}:{os.environ['PATH']}", "KEY": "key", "ZONE": "7"})
    with open(os.path.join(folder, "requests"), encoding="utf-8") as file:
        made = file.read().splitlines()
    if made != ["PUT /records", *(f"POST /records/{record['Id']}" for record in kept), "DELETE /records/1"]:
        sys.exit(f"the second publication at Bunny makes these requests: {made}")


def main():
    binary, spec = sys.argv[1:]
    check_edges()
    with tempfile.TemporaryDirectory() as folder:
        check_networks(binary, spec, folder)
        subprocess.run([binary, "plan", spec, "-o", os.path.join(folder, "plan")], check=True, capture_output=True)
        with open(os.path.join(folder, "plan/octodns.yaml"), encoding="utf-8") as file:
            octodns = yaml.safe_load(file)
        with open(os.path.join(folder, "plan/route53.json"), encoding="utf-8") as file:
            route53 = json.load(file)
        with open(os.path.join(folder, "plan/bunny.json"), encoding="utf-8") as file:
            bunny = json.load(file)
        check_second_publication(bunny, folder)
    for name, mistakes, content, broken in (("octodns.yaml", octodns_mistakes, octodns, broken_octodns),
                                            ("route53.json", route53_mistakes, route53, broken_route53),
                                            ("bunny.json", bunny_mistakes, bunny, broken_bunny)):
        if mistakes(content):
            sys.exit(f"{name}: " + "\n".join(mistakes(content)[:20]))
        for what, wrong in broken(content):
            if not mistakes(wrong):
                sys.exit(f"{name}: the reader accepts {what}")
    asked = Asked(binary, spec)
    regions = [answer["place"] for answer in asked.answers("FR")]
    name = "www"
    full = f"{name}.{bunny['Domain']}"

    def route53_nearest(_, kind, client, down):
        return route53_answer(route53, full, kind, client, down)

    def bunny_nearest(_, kind, client, down):
        return bunny_answer(bunny, name, kind, client, down)

    compare_provinces(asked, octodns[name][0])
    counts = (compare_by_country(asked, octodns[name], regions), compare_by_place(asked, route53_nearest, name, regions, 4),
              compare_by_place(asked, bunny_nearest, name, regions, 4))
    print(f"{len(regions)} regions: {counts[0]} answers of octoDNS, {counts[1]} of Route 53 and {counts[2]} of Bunny are the table's")
    if min(counts) < 200:
        sys.exit("too few answers were compared")


main()
