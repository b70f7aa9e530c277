"""page_in_use.py SWARMPLAN: uses the HTML report in Chromium with a mouse, with a keyboard, and on a phone.

The test exits with 77 if Chromium is missing."""
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from browser import Browser

HERE = pathlib.Path(__file__).resolve().parent
EXAMPLES = HERE.parents[2] / "examples"
SHOP, EDGES = HERE / "shop.toml", EXAMPLES / "edge/network.toml"
LAYOUTS = [SHOP, EDGES, EXAMPLES / "three-zones.toml"]
DESKTOP, TABLET, PHONE = (1280, 800), (900, 700), (390, 844)

# Clicks each button on top of the earlier ones, and returns those that have moved some button in the window.
MOVERS = """() => {
  const buttons = [...document.querySelectorAll("button[data-ref]")];
  const corners = () => buttons.flatMap((each) => [each.getBoundingClientRect().x, each.getBoundingClientRect().y]);
  const moves = (button) => {
    button.scrollIntoView({ block: "center" });
    const before = corners();
    button.click();
    return corners().some((value, index) => Math.abs(value - before[index]) > 1);
  };
  const alone = buttons.filter((button) => [moves(button), moves(button)].includes(true));
  return [...alone, ...buttons.toReversed().filter(moves)].map((button) => button.dataset.ref);
}"""
CUT_VERDICTS = """() => [...document.querySelectorAll("button[data-ref]")].filter((button) => {
  const verdict = document.querySelector("#verdict");
  button.click();
  const cut = verdict.scrollHeight > verdict.clientHeight;
  button.click();
  return cut;
}).map((button) => button.dataset.ref)"""
BANNER_AFTER = """(places) => {
  for (const place of places) document.querySelector(`button[data-ref="${place}"]`).click();
  return document.querySelector("#verdict").innerText;
}"""
TABLE_FITS = """() => document.querySelector(".losses table").getBoundingClientRect().right <=
  document.querySelector(".losses").getBoundingClientRect().right"""
CENTRE = """(selector) => {
  const { x, y, width, height } = document.querySelector(selector).getBoundingClientRect();
  return [x + width / 2, y + height / 2];
}"""
SCROLL_TO = """(selector) => document.querySelector(selector).scrollIntoView({ block: "center" })"""
FAILED = """() => [...document.querySelectorAll('[aria-pressed="true"]')].map((each) => each.dataset.ref)"""
FOCUS = """() => {
  const focus = document.activeElement;
  const top = focus.getBoundingClientRect().top;
  return [focus.dataset.ref, top >= document.querySelector("#verdict").getBoundingClientRect().bottom];
}"""
SMALLEST_LABEL = """(selector) => Math.min(...[...document.querySelectorAll(selector + " text")]
  .map((each) => parseFloat(getComputedStyle(each).fontSize) * each.getScreenCTM().a))"""


class Page(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.browser = cls.enterClassContext(Browser())
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))

    def open(self, size, *inputs, code=0):
        done = subprocess.run([sys.argv[1], "report", *inputs, "--format", "html"], capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        page = self.folder / "report.html"
        page.write_bytes(done.stdout)
        self.browser.resize(*size)
        self.browser.open(page.as_uri())

    def test_no_click_moves_a_tile(self):
        for layout in LAYOUTS:
            for size in DESKTOP, PHONE:
                with self.subTest(layout=layout.name, size=size):
                    self.open(size, layout)
                    self.assertEqual(self.browser.evaluate(MOVERS), [])

    def test_the_banner_shows_the_whole_verdict_of_one_loss(self):
        for layout in LAYOUTS:
            for size in DESKTOP, TABLET, PHONE, (320, 568):
                with self.subTest(layout=layout.name, size=size):
                    self.open(size, layout)
                    self.assertEqual(self.browser.evaluate(CUT_VERDICTS), [])

    def test_the_banner_says_what_simulate_says_first(self):
        centralized, with_edges = EXAMPLES / "documents/centralized.toml", EXAMPLES / "edge/cluster.toml"
        for layout, places, words in [(EDGES, ["us.nyc"], "edge_rtt"), (centralized, ["eu.north"], "heartbeat"),
                                      (with_edges, ["eu.fra", "us.iad"], "which reach no home")]:
            with self.subTest(layout=layout.name):
                self.open(DESKTOP, layout)
                self.assertIn(words, self.browser.evaluate(BANNER_AFTER, places))

    def test_the_table_of_losses_shows_all_its_columns(self):
        for width in 1280, 1920:
            self.open((width, 800), EDGES)
            self.assertTrue(self.browser.evaluate(TABLE_FITS), width)

    def test_a_second_click_on_the_same_spot_restores_the_node(self):
        node = '[data-ref="db-1"]'
        for size in DESKTOP, PHONE:
            self.open(size, SHOP)
            self.browser.evaluate(SCROLL_TO, node)
            spot = self.browser.evaluate(CENTRE, node)
            for failed in ["db-1"], []:
                self.browser.click(*spot)
                self.assertEqual(self.browser.evaluate(FAILED), failed)

    def test_the_focus_is_never_under_the_banner(self):
        for size in DESKTOP, PHONE:
            self.open(size, EDGES)
            refs = self.browser.evaluate("""() => {
              const buttons = [...document.querySelectorAll("button[data-ref]")];
              buttons.at(-1).focus();
              return buttons.map((each) => each.dataset.ref);
            }""")
            for ref in reversed(refs[:-1]):
                self.browser.press("Tab", 9, shift=True)
                self.assertEqual(self.browser.evaluate(FOCUS), [ref, True], size)

    def test_escape_and_the_button_before_the_tiles_restore_everything(self):
        for keys in [("Escape", 27)], [("Tab", 9, "", True), ("Enter", 13, "\r")]:
            self.open(DESKTOP, SHOP)
            self.browser.evaluate("""() => document.querySelector("button[data-ref]").focus()""")
            self.browser.press("Enter", 13, "\r")
            self.assertEqual(len(self.browser.evaluate(FAILED)), 1)
            for key in keys:
                self.browser.press(*key)
            self.assertEqual(self.browser.evaluate(FAILED), [])
            self.assertEqual(self.browser.evaluate("() => location.hash"), "")

    def test_a_phone_shows_the_reset_button_beside_every_tile(self):
        self.open(PHONE, EDGES)
        refs = self.browser.evaluate("""() => [...document.querySelectorAll("button.place")]
            .map((each) => each.dataset.ref)""")
        for ref in refs[0], refs[-1]:
            place = f'[data-ref="{ref}"]'
            self.browser.evaluate(SCROLL_TO, place)
            for selector, failed in (place, [ref]), ("#restore", []):
                self.browser.click(*self.browser.evaluate(CENTRE, selector))
                self.assertEqual(self.browser.evaluate(FAILED), failed)

    def test_drawings_scroll_and_keep_their_labels_readable(self):
        for drawing, inputs in (".map", [EDGES]), (".graph", [HERE / "stack.yml"]):
            for size in TABLET, PHONE:
                with self.subTest(drawing, size=size):
                    self.open(size, *inputs)
                    self.assertTrue(9 <= self.browser.evaluate(SMALLEST_LABEL, drawing) <= 16)
                    self.assertEqual(self.browser.evaluate("() => document.documentElement.scrollWidth"), size[0])

    def test_files_that_cannot_be_read_get_their_error_and_no_simulator(self):
        (self.folder / "good.yml").write_text("services: {web: {image: 'web:1'}}\n")
        (self.folder / "cut.yml").write_text("services:\n  web: [\n")
        (self.folder / "wrong.yml").write_text("services: {web: {image: 'web:1', ports: [http]}}\n")
        for name, stacks in ("one", '[stack]\ncompose = "cut.yml"\n'), (
                "two", '[stacks.good]\ncompose = "good.yml"\n[stacks.cut]\ncompose = "cut.yml"\n'):
            (self.folder / f"{name}.toml").write_text(stacks + "[fra]\na = { managers = 3, workers = 2 }\n")
        for name in "one.toml", "two.toml", "wrong.yml":
            with self.subTest(name):
                self.open(DESKTOP, self.folder / name, code=2)
                words = self.browser.evaluate("() => document.body.innerText")
                self.assertIn("COULD NOT BE READ", words.partition("Findings: ")[0])
                self.assertEqual(self.browser.evaluate("() => document.querySelectorAll('#try, script').length"), 0)
                self.assertEqual(self.browser.troubles(), [])


if not shutil.which("chromium"):
    print("SKIPPED: chromium is not installed, the HTML report was NOT checked")
    sys.exit(77)
unittest.main(argv=sys.argv[:1] + sys.argv[2:])
