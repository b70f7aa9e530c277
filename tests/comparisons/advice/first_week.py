"""first_week.py SWARMPLAN: checks that the output says what matters first, and once."""
import re
import sys
import unittest

from fix_cases import SHOP, SPEC, InOwnFolder, read, write
from fix_runs import one_line, swarmplan

GOAL = "[goals]\nsurvive = { zone = 1 }\n"
PIN = '[cluster.labels]\n"a.db-data=true" = ["fra-b-worker-1"]\n[services.db]\nwhere = "node.labels.a.db-data == true"\n'


def plan():
    done = swarmplan("plan")
    return (done.stdout + done.stderr).decode()


class FirstWeek(InOwnFolder):
    def setUp(self):
        super().setUp()
        write("stack.yml", SHOP.replace('volumes: ["files:/app/uploads"]', ""))
        write("cluster.toml", GOAL + SPEC + PIN)

    def test_every_file_begins_with_the_node_that_stops_the_application(self):
        said = plan()
        self.assertRegex(said, r"cluster.toml\n\nLOSING fra-b-worker-1 STOPS THE APPLICATION")
        self.assertIn("Result: the application stops if fra-b-worker-1 fails", said)
        for text in (said, read("plan/report.html")):
            self.assertNotIn("GOAL IS MET", text)
        self.assertIn("losing fra-b-worker-1 stops db", read("plan/diagram.svg"))
        self.assertNotIn("stops the Swarm", read("plan/diagram.svg"))
        self.assertRegex(re.split("^## ", read("plan/RUNBOOK.md"), flags=re.M)[1], r"\| db \| fra-b-worker-1 \|")

    def test_a_first_plan_does_not_speak_of_an_earlier_one(self):
        self.assertNotRegex(plan() + read("plan/NEXT.md") + read("plan/RUNBOOK.md"), "earlier|last plan")

    def test_a_second_plan_says_only_what_changes(self):
        plan()
        said = plan()
        self.assertIn("No changes.", said)
        self.assertLessEqual(len(said.splitlines()), 5)
        write("stack.yml", read("stack.yml").replace("web:1", "web:2"))
        self.assertIn("image: shop/web:1 -> shop/web:2", one_line(plan().encode()))


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
