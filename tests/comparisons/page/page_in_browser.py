"""Tests the HTML report in Chromium: after random clicks it agrees with `simulate`, and it runs and requests nothing
else. page_under_node.py compares what the script computes, on many more layouts.

Usage: page_in_browser.py SWARMPLAN [SETS OF CLICKS FOR EACH LAYOUT]
The test exits with 77 if Chromium is missing."""
import base64
import collections
import json
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.parse

from browser import Browser
from random_layouts import dumped_nodes, eight_nodes

TOP = pathlib.Path(__file__).resolve().parents[3]
SHOP = TOP / "tests/comparisons/page/shop.toml"
STACK = TOP / "tests/comparisons/page/stack.yml"
LAYOUTS = [SHOP, TOP / "tests/comparisons/page/chain.toml", TOP / "examples/documents/centralized.toml",
           TOP / "examples/documents/decentralized.toml", TOP / "examples/edge/network.toml"]
HOSTILE = ["</script><script>alert(1)</script>", "\"><img src=missing.png onerror=alert(2)>", "'; alert(3); '",
           "<!--<script>", "&lt;b&gt;#%41+&fail=x", "__proto__", "`alert(4)` ${alert(5)}"]
FATES = ["works", "recovers", "unknown", "may-stop", "stops"]

CLICK = """(refs) => {
  const buttons = [...document.querySelectorAll("button[data-ref]")];
  for (const ref of refs) buttons.find((button) => button.dataset.ref === ref).click();
}"""
REFS = """(selector) => [...document.querySelectorAll(selector)].map((button) => button.dataset.ref)"""
SHOWN = """() => {
  const by = (selector, entry) => Object.fromEntries([...document.querySelectorAll(selector)].map(entry));
  return {
    quorum: document.querySelector("#verdict").dataset.quorum || null,
    verdict: document.querySelector("#verdict").textContent,
    parts: by("#parts [data-part]", (row) =>
      [row.dataset.part, [row.children[1].dataset.fate, row.children[2].textContent]]),
    boxes: by("[data-parts]", (box) => [box.firstChild.textContent, box.querySelector(".fate").textContent]),
    regions: by("[data-region]", (row) => [row.dataset.region, [row.querySelector("meter")?.value, row.textContent]]),
    counts: by(".counts", ({ parentElement: tile, textContent }) =>
      [tile.firstChild.dataset.ref, tile.dataset.state === "down" ? textContent.replace(/\\d+/g, "0") : textContent]),
    command: document.querySelector("#command").textContent,
    address: location.href,
  };
}"""
CUT_OFF = """() => {
  for (const folded of document.querySelectorAll("details")) folded.open = true;
  const sticksOut = (each) => each.getBoundingClientRect().right > innerWidth + 1;
  const scrolls = (each) => each.matches(".scrolls") && each.scrollWidth > each.clientWidth + 1;
  return [...document.querySelectorAll("main :not(svg *, .map, .graph, .scrolls > svg)")]
    .filter((each) => sticksOut(each) || scrolls(each)).map((each) => each.outerHTML.slice(0, 80));
}"""


def swarmplan(*words):
    done = subprocess.run([sys.argv[1], *map(str, words)], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), (words, done.stderr)
    return done.stdout


def page_of(layout, folder, *stacks):
    page = folder / f"{layout.stem}.html"
    page.write_text(swarmplan("report", layout, *stacks, "--format", "html"), encoding="utf-8")
    return page.as_uri()


def simulate(layout, refs):
    return json.loads(swarmplan("simulate", layout, "--format", "json", "--seeds", 1, *(f"--fail={r}" for r in refs)))


def dump_of(name, nodes, folder):
    (folder / name).write_text(json.dumps(dumped_nodes(nodes)), encoding="utf-8")
    return folder / name


def compare_rows(shown, told, seen):
    worst = max((fate for fate, _ in shown["parts"].values() if "blocked" not in fate), key=FATES.index)
    assert worst == told["application"]["state"].replace("_", "-"), told["application"]
    seen[worst] += 1


def compare_users(shown, told, seen):
    shares = {region["region"]: region["users"] for region in told.get("load", {}).get("regions", [])}
    for region in shares.keys() | shown["regions"].keys():
        assert abs((shown["regions"].get(region, [0])[0] or 0) - shares.get(region, 0)) < 1e-6, region
        seen["shares"] += 1
    for edge in told.get("edges", []):
        assert edge["up"] == (edge["id"] in shown["regions"]), edge
        if edge["up"]:
            words = f"served by {edge['serves']}." if edge["serves"] else "reaches no home"
            assert words in shown["regions"][edge["id"]][1], edge
            seen["served edges" if edge["serves"] else "dark edges"] += 1


def compare(shown, told, seen):
    if quorum := told["quorum"]:
        assert shown["quorum"] == ("kept" if quorum["kept"] else "lost")
        assert ("partitioned" in shown["verdict"]) == ("sides" in quorum)
        seen.update([shown["quorum"]] + ["partitions"] * ("sides" in quorum))
    else:
        assert shown["quorum"] is None
        assert "service:service hosts" in shown["parts"]
    for place in told["places"]:
        if place["id"] in shown["counts"]:
            up = [int(words.split()[0]) for words in shown["counts"][place["id"]].split(", ") if words != "no node"]
            assert up == [left for role, left in place["left"].items() if place["before"][role] and role != "total"]
    compare_rows(shown, told, seen)
    compare_users(shown, told, seen)


def check_clicks(browser, layout, folder, sets, seen):
    """A set of clicks starts from the state of the last one, so failures are taken back too."""
    browser.open(page_of(layout, folder))
    places, nodes = (browser.evaluate(REFS, selector) for selector in ("button.place", "button.node"))
    chance, failed = random.Random(layout.name), []
    for _ in range(sets):
        clicks = [ref for ref in failed if chance.random() < 0.8]
        clicks += chance.choices(places, k=chance.randint(0, 2)) + chance.choices(nodes, k=chance.randint(0, 3))
        for ref in clicks:
            failed = [each for each in failed if each != ref] if ref in failed else failed + [ref]
        browser.evaluate(CLICK, clicks)
        shown = browser.evaluate(SHOWN)
        try:
            assert re.findall(r"--fail (\S+)", shown["command"]) == failed
            compare(shown, simulate(layout, failed), seen)
        except AssertionError:
            print(shown["command"], json.dumps(shown, indent=1), sep="\n")
            raise
    assert not browser.troubles(), browser.troubles()
    browser.open(shown["address"])
    assert browser.evaluate(SHOWN) == shown, "the address does not keep the state"


def check_address_and_keyboard(browser, folder):
    page = page_of(SHOP, folder)
    browser.open(page + "#fail=gra,hel1:worker,nowhere")
    shown = browser.evaluate(SHOWN)
    compare(shown, simulate(SHOP, ["gra", "hel1:worker"]), collections.Counter())
    assert "not on this page: nowhere" in shown["verdict"]
    browser.open(page)
    for _ in range(20):
        browser.press("Tab", 9)
        if browser.evaluate("() => document.activeElement.dataset.ref") == "eu.fsn1":
            break
    for key, code, text, quorum in (("Enter", 13, "\r", "lost"), (" ", 32, " ", "kept")):
        browser.press(key, code, text)
        assert browser.evaluate(SHOWN)["quorum"] == quorum


def check_suggestion(browser, folder):
    """The switch on the page evaluates the layout that `suggest --format toml` prints."""
    better = folder / "better.toml"
    better.write_text(swarmplan("suggest", SHOP, "--format", "toml"), encoding="utf-8")
    browser.open(page_of(SHOP, folder))
    browser.evaluate("""() => document.querySelector('input[value="0"]').click()""")
    for ref in browser.evaluate(REFS, "button.place"):
        browser.evaluate(CLICK, [ref])
        fate, detail = browser.evaluate(SHOWN)["parts"]["suggested"]
        quorum = simulate(better, [ref])["quorum"]
        assert (fate == "works") == quorum["kept"] and detail.startswith(f"{quorum['left']} of {quorum['managers']} ")
        browser.evaluate(CLICK, [ref])


def check_dependencies(browser, folder):
    browser.open(page_of(eight_nodes(folder), folder, STACK))
    browser.evaluate(CLICK, ["host-3"])
    shown = browser.evaluate(SHOWN)
    assert shown["verdict"].startswith("The application stops: db stops; api uses it, and front and worker need it")
    assert (shown["boxes"]["db"], shown["boxes"]["front"]) == ("stops", "runs, but cannot work"), shown["boxes"]
    assert shown["parts"]["service:front"][0] == "blocked" and "service:portainer" not in shown["parts"]
    browser.evaluate(CLICK, ["host-3", "host-0"])
    shown = browser.evaluate(SHOWN)
    assert (shown["boxes"]["db"], shown["boxes"]["portainer"]) == ("works", "stops"), shown["boxes"]
    assert "portainer stops, but the application does not need it." in shown["verdict"]
    browser.open(page_of(STACK, folder))
    shown = browser.evaluate(SHOWN)
    assert shown["quorum"] is None and "swarm" not in shown["parts"] and "manager" not in shown["verdict"]
    assert not browser.troubles(), browser.troubles()


def check_good_and_bad(browser, folder):
    """Good and bad verdicts differ in their colour and in their sign, in light and in dark mode."""
    look = """(box, words) => [getComputedStyle(document.querySelector(box)).backgroundColor,
                               getComputedStyle(document.querySelector(words), "::before").content]"""
    (folder / "good.toml").write_text("".join(f"[r.{zone}]\nmanagers = 1\nworkers = 1\n" for zone in "abc"))
    pages = page_of(folder / "good.toml", folder), page_of(SHOP, folder) + "#fail=db-1"
    for scheme in ("dark", "light"):
        browser.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
        looks = []
        for page in pages:
            browser.open(page)
            looks.append(browser.evaluate(look, ".summary", ".summary p")
                         + browser.evaluate(look, "#verdict", ".headline"))
        assert all(good != bad for good, bad in zip(*looks, strict=True)), looks


def check_for_who_decides(browser, folder):
    """The first screen has the verdict, the figures and the first fix. Nothing in green contradicts the verdict, and
    the page prints on at most two sheets."""
    spec = folder / "rated.toml"
    spec.write_text('[availability]\nnode = { mtbf = "1y", mttr = "2h" }\n'
                    + "".join(f"[r.{zone}]\nmanagers = 1\nworkers = 2\n" for zone in "abc"))
    stack = folder / "one_database.yml"
    stack.write_text("services:\n  web: {image: shop/web:1, ports: ['80:80'], deploy: {replicas: 3}}\n"
                     "  db: {image: 'postgres:16', volumes: ['db:/var/lib/postgresql/data']}\nvolumes: {db: {}}\n")
    page = page_of(spec, folder, stack)
    for width, height in ((390, 844), (1280, 800)):
        browser.resize(width, height)
        browser.open(page)
        seen = browser.evaluate("""() => [...document.querySelectorAll("p")]
            .filter((each) => each.checkVisibility() && each.getBoundingClientRect().bottom < innerHeight)
            .map((each) => each.textContent).join(" ")""")
        assert all(words in seen for words in ("THE APPLICATION", "Availability: 99.", "Data: if", "1. ")), seen
    marks = browser.evaluate("""() => [...document.querySelectorAll("#try [data-fate], #verdict")]
        .map((each) => getComputedStyle(each).getPropertyValue("--sign"))""")
    assert marks and not any("✓" in mark for mark in marks), marks
    assert "application works" not in browser.evaluate(SHOWN)["verdict"]
    findings = browser.evaluate("""() => [...document.querySelectorAll(".findings li")]
        .map((each) => each.checkVisibility())""")
    assert findings and not any(findings)
    sheets = re.findall(rb"/Type\s*/Page\b", base64.b64decode(browser.call("Page.printToPDF")["data"]))
    assert 1 <= len(sheets) <= 2, len(sheets)


def check_hostile_names(browser, folder):
    nodes = [(name, f"z{number % 3}", number < 3, True) for number, name in enumerate(HOSTILE)]
    nodes += [(f"w{number}", name, False, True) for number, name in enumerate(HOSTILE)]
    page = page_of(dump_of("<svg onload=alert(6)>.json", nodes, folder), folder)
    browser.open(page + "#fail=" + urllib.parse.quote(HOSTILE[1] + "x") + ",%E0%A4%A")
    refs = browser.evaluate(REFS, "button[data-ref]")
    assert set(HOSTILE) <= set(refs), refs
    browser.evaluate(CLICK, HOSTILE)
    assert set(browser.evaluate(REFS, '[aria-pressed="true"]')) == set(HOSTILE)
    assert browser.evaluate("""() => document.querySelectorAll("script, img, [onload], [onerror]").length""") == 1
    assert not browser.troubles(), browser.troubles()
    # The policy refuses a script that is not the page's own, and this test notices that.
    browser.evaluate("""() => document.body.append(
        Object.assign(document.createElement("script"), { textContent: "window.ran = true" }))""")
    assert browser.evaluate("() => window.ran") is None and browser.troubles()


def check_small_and_plain(browser, folder):
    """Checks the page on a phone, and without JavaScript."""
    (folder / "one.toml").write_text("[r.a]\nmanagers = 1\n")
    (folder / "headless.toml").write_text("[r.a]\nworkers = 2\n")
    browser.resize(360, 740)
    for layout in (*LAYOUTS, folder / "one.toml", folder / "headless.toml"):
        browser.open(page_of(layout, folder))
        assert browser.evaluate("() => document.documentElement.scrollWidth") <= 360, layout
        assert browser.evaluate(CUT_OFF) == [], (layout, browser.evaluate(CUT_OFF))
        assert not browser.troubles(), browser.troubles()
    for inputs in ((SHOP, folder), (STACK, folder), (eight_nodes(folder), folder, STACK)):
        browser.open(page_of(*inputs))
        assert browser.evaluate(CUT_OFF) == [], (inputs, browser.evaluate(CUT_OFF))
    browser.call("Emulation.setScriptExecutionDisabled", value=True)
    browser.open(page_of(SHOP, folder))
    browser.call("Emulation.setScriptExecutionDisabled", value=False)
    words = " ".join(browser.evaluate("() => document.body.innerText").split())
    assert " ".join(swarmplan("report", SHOP, "--details").split("\n\n")[1].split()) in words, words
    assert "With JavaScript" in words and "db-1" in words


def main():
    if not shutil.which("chromium"):
        print("SKIPPED: chromium is not installed, the HTML report was NOT checked")
        sys.exit(77)
    sets, seen = int(sys.argv[2]) if len(sys.argv) > 2 else 50, collections.Counter()
    with tempfile.TemporaryDirectory() as name, Browser() as browser:
        folder = pathlib.Path(name)
        nodes = [(f"host-{i}", "abc"[i % 3] if i % 4 != 3 else None, i < 7, i not in (2, 9)) for i in range(12)]
        for layout in (*LAYOUTS, dump_of("damaged.json", nodes, folder)):
            check_clicks(browser, layout, folder, sets, seen)
        for check in (check_address_and_keyboard, check_suggestion, check_dependencies, check_good_and_bad,
                      check_for_who_decides, check_hostile_names, check_small_and_plain):
            check(browser, folder)
    print(f"{sets} sets of clicks on each of {len(LAYOUTS) + 1} layouts agree with simulate: {dict(seen)}")
    assert seen.keys() >= {"kept", "lost", "partitions", "shares", "dark edges", "works", "stops"}


main()
