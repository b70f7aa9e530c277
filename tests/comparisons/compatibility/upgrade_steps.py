"""Lists the stacks of earlier releases that now stop, each with the edit that its user makes to go on."""

from pathlib import Path
from typing import NamedTuple


class Step(NamedTuple):
    line: str  # The first recorded command line that stops.
    rule: str
    file: str
    old: str
    new: str

    def apply(self, folder):
        path = Path(folder, self.file)
        text = path.read_text(encoding="utf-8")
        assert text.count(self.old) == 1, f"{self.file} must have {self.old!r} once"
        path.write_text(text.replace(self.old, self.new), encoding="utf-8")


# A mount or a label would change the service, and hide whether `plan` finds it unchanged in the old plan folder.
ALLOWED_DB = "  # swarmplan: allow data-folder-not-mounted because it is filled at each start\n  db:\n"
STEPS = {
    "14a2ae35": [
        Step("plan next.toml -o plan --check", "data-folder-not-mounted", "wiki/next.yml", "  db:\n", ALLOWED_DB),
        Step("plan", "data-folder-not-mounted", "wiki/stack.yml", "  db:\n", ALLOWED_DB),
    ],
    "bc8eb404": [
        Step("plan examples/compose/shop.toml -o compose-shop", "volume-left-behind", "examples/compose/shop.toml",
             "node.labels.zone == fra.a", "node.hostname == fra-a-worker-1"),
    ],
}
