// `maintain --apply` reaches each machine, runs the user's commands, and goes on after an interruption.
#include <filesystem>

#include "tests/unit/cli/applying/situation.hpp"

namespace cli::swarm_model {

TEST_CASE("each node reboots once, although the program is killed and reboots its own manager") {
  Situation lab(drained(nodes("a1* b1* c1*")) + nodes("a2 b2 c2"), pinned_etcd({web()}));
  lab.expect(2, {"maintain"}, "--run COMMAND or --reboot");
  lab.expect(0, {"maintain", "--dry-run", "--ready", "synced"}, "Nothing was changed");
  CHECK(lab.swarm.log.empty());
  lab.kill_after("reboot c1", kCheckedReboot);
  lab.expect(2, {"maintain", "--run", "true"}, "other options");
  lab.kill_after("drain b2", kCheckedReboot);
  lab.expect(0, kCheckedReboot, "Done.");
  CHECK(lab.changed("reboot") == "b1 c1 a1 a2 b2 c2");
  CHECK(lab.changed("active") == "a2 b2 c2");
  CHECK_FALSE(std::filesystem::exists("maintain.progress"));
}

TEST_CASE("a run goes on while the manager of the context is still rebooting") {
  Situation lab(nodes(), {web()});
  lab.kill_after("reboot a1", kReboot);
  SUBCASE("without a spec, it waits for that manager") {}
  SUBCASE("with a spec, another manager answers") {
    lab.write("cluster.toml", spec_of(nodes()));
    lab.expect(0, {"maintain", "--dry-run"}, "Connected to the manager b1");
  }
  lab.expect(0, with(kReboot, {"--allow", "update:shop_web"}));
  CHECK(lab.changed("reboot") == "b1 c1 a1 a2 b2 c2");
}

TEST_CASE("a maintenance goes on from the progress files of all versions") {
  Situation lab(nodes(), pinned_etcd({web()}));
  lab.set_availability("c1", "drain");
  lab.swarm.node("b1").boots = 1;
  std::string rebooted = "c1 a1 a2 b2 c2";
  SUBCASE("version 1") {
    lab.swarm.node("c1").boots = 1;
    lab.write("maintain.progress",
              "task 2848229315 24\nwas/b1 active\ndrained/1 yes\nboot/b1 idb1-0\nworked/b1 yes\ndone/1 yes\n"
              "tasks/2/shop_web 2\nwas/c1 active\ndrained/2 yes\nboot/c1 idc1-0\nworked/c1 yes\n");
    rebooted = "a1 a2 b2 c2";
  }
  SUBCASE("version 2") {
    lab.write("maintain.progress",
              "task maintain:\nwas/b1 active\nseen/b1 idb1-0\nboot/b1 idb1-0\ndone/1 yes\nwas/c1 active\n"
              "seen/c1 idc1-0\n");
  }
  SUBCASE("version 4") {
    lab.write("maintain.progress", std::string("task maintain:\nswarm ") + kSwarmId +
                                       "\nwas/b1 active\nseen/b1 idb1-0\nboot/b1 idb1-0\ndone/1 yes\nwas/c1 active\n");
  }
  SUBCASE("version 5") {
    lab.write("maintain.progress", std::string("task maintain:\nswarm ") + kSwarmId +
                                       "\ncommands 47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=\nwas/b1 active\n"
                                       "seen/b1 idb1-0\nboot/b1 idb1-0\ndone/1 yes\nwas/c1 active\n");
  }
  SUBCASE("version 3, saved with CRLF, and with the update policy in its label") {
    lab.write("maintain.progress",
              "task maintain:\r\nwas/b1 active\r\nseen/b1 idb1-0\r\nboot/b1 idb1-0\r\nspread/shop_web yes\r\n"
              "done/1 yes\r\nwas/c1 active\r\nseen/c1 idc1-0");
    lab.swarm.service("shop_web").labels["swarmplan.policy"] = "1 stop-first pause";
    lab.swarm.service("shop_web").policy.order = "start-first";
  }
  lab.expect(0, kCheckedReboot);
  CHECK(lab.changed("reboot") == rebooted);
  CHECK(lab.changed("active") == "c1 a1 a2 b2 c2");
  CHECK(lab.swarm.service("shop_web").policy == UpdatePolicy());
  CHECK(lab.swarm.service("shop_web").labels.empty());
}

TEST_CASE("neither another file nor the progress of another Swarm is taken for the progress") {
  Situation lab(nodes(), {});
  for (const std::string& text : {spec_of(nodes()), std::string("task maintain:\nwas/x1 active\ndone/1 yes\n"),
                                  std::string("task maintain:\nswarm other\nwas/b1 active\n")}) {
    lab.write("other", text);
    lab.expect(2, with(kReboot, {"--progress", "other"}), "belongs to another Swarm or to other options");
    CHECK(test::read_file("other") == text);
  }
}

TEST_CASE("a maintenance goes on only with the commands that began it") {
  Situation lab(nodes(), {});
  Words patched;
  lab.commands["first"] = [](Node& node) { return node.name == "c1" ? 1 : 0; };
  lab.commands["second"] = [&](Node& node) { return patched.push_back(node.name), 0; };
  lab.expect(1, {"maintain", "--run=first"});
  lab.expect(0, {"maintain", "--check"});
  lab.expect(2, {"maintain", "--run=second"}, "docker node update --availability active c1 rm maintain.progress");
  CHECK(patched.empty());
  lab.set_availability("c1", "active");
  std::filesystem::remove("maintain.progress");
  lab.expect(0, {"maintain", "--run=second"});
  CHECK(patched.size() == 6);
  CHECK(lab.swarm.node("c1").availability == "active");
}

TEST_CASE("a spec must name the Swarm that is maintained") {
  Situation lab(nodes(), {});
  std::string spec = spec_of(nodes());
  lab.write("cluster.toml", std::string(spec).replace(spec.find(kSwarmId), 1, "y"));
  lab.expect(1, kReboot, "correct swarm_id");
  lab.write("cluster.toml", spec.insert(spec.find("swarm_id"), "# "));
  lab.expect(1, kReboot, std::string("swarm_id = \"") + kSwarmId);
  CHECK(lab.swarm.log.empty());
  lab.expect(0, with(kReboot, {"--allow", "swarm"}));
}

TEST_CASE("every command that is given runs, in its order") {
  Situation lab(nodes(), {});
  for (const char* name : {"check1", "check2", "before1", "before2", "run1", "run2"})
    lab.commands[name] = [](Node&) { return 0; };
  lab.commands["fail"] = [](Node&) { return 1; };
  lab.expect(1, with(kReboot, {"--ready=fail", "--ready=check1"}), "said fail");
  lab.expect(1, with(kReboot, {"--ready=check1", "--ready=fail"}), "said fail");
  CHECK(lab.changed("drain").empty());
  lab.swarm.log.clear();
  lab.expect(0, {"maintain", "--ready=check1", "--ready=check2", "--before=before1", "--before=before2", "--run=run1",
                 "--run=run2"});
  lab.swarm.log.resize(11);
  CHECK(lab.swarm.log == Words{"check1 b1", "check2 b1", "before1 b1", "before2 b1", "pause b1", "drain b1", "run1 b1",
                               "run2 b1", "active b1", "check1 b1", "check2 b1"});
}

TEST_CASE("a check that fails after a reboot holds back the next batch, also in later runs") {
  Situation lab(nodes(), pinned_etcd());
  lab.commands["switch"] = [](Node&) { return 0; };
  lab.commands["synced"] = [](const Node& node) { return node.name == "a2" ? node.boots : 0; };
  const Words arguments = with(kCheckedReboot, {"--before", "switch"});
  lab.expect(1, arguments, "for the command of --ready to succeed on a2: said synced");
  lab.expect(1, arguments, "for the command of --ready to succeed on a2: said synced");
  CHECK(lab.changed("switch") == "b1 c1 a1 a2");
  lab.commands["synced"] = [](Node&) { return 0; };
  lab.kill_after("pause b2", arguments);
  lab.commands["synced"] = [](Node&) { return 1; };
  lab.expect(1, arguments);
  CHECK(lab.changed("drain") == "b1 c1 a1 a2");
}

TEST_CASE("a run that goes on makes its checks before it switches over") {
  Situation lab(nodes(), pinned_etcd());
  lab.commands["switch"] = [](Node&) { return 0; };
  const Words arguments = with(kCheckedReboot, {"--before", "switch"});
  lab.kill_after("pause a2", arguments);
  lab.set_up("c2", false);
  lab.expect(1, with(arguments, {"--dry-run"}), "It would go on with a2");
  lab.expect(1, arguments, "The node c2 is down");
  CHECK(lab.changed("switch") == "b1 c1 a1 a2");
}

TEST_CASE("an upgrade stops where the release has not changed, and leaves out the nodes that have it") {
  Situation lab(nodes(), {});
  lab.swarm.node("b1").engine = "28.5.2";
  lab.expect(1, {"maintain", "--engine=28.5.2", "--run=install 28.5.1"}, "c1 runs Docker Engine 28.5.1, not 28.5.2");
  lab.expect(0, {"maintain", "--engine=28.5.2", "--run=install 28.5.2"});
  CHECK(lab.changed("install") == "c1 c1 a1 a2 b2 c2");
}

TEST_CASE("an upgrade that breaks a service needs consent") {
  Situation lab(nodes(), {{.name = "shop_proxy",
                           .image = "traefik:v2.10",
                           .replicas = std::nullopt,
                           .constraints = {"node.role == manager"},
                           .mounts = {{"bind", "/var/run/docker.sock"}},
                           .arguments = {"--providers.docker.swarmMode"}}});
  const Words arguments{"maintain", "--engine=29.1.0", "--run=install 29.1.0"};
  lab.expect(1, arguments, "BREAKS: ");
  lab.expect(1, arguments, "--allow upgrade");
  CHECK(lab.swarm.log.empty());
  lab.kill_after("drain b1", with(arguments, {"--allow=upgrade"}));
  lab.expect(1, arguments, "--allow upgrade");
  CHECK(lab.changed("install").empty());
  lab.expect(0, with(arguments, {"--allow=upgrade"}));
}

TEST_CASE("the Swarm is read again after an interruption, and after each command") {
  Situation lab(nodes("a1* b1* c1* a2"), {});
  lab.commands["fail"] = [](Node&) { return 1; };
  lab.commands["slow"] = [&](Node&) { return lab.set_up("c1", false), 0; };
  lab.expect(1, with(kReboot, {"--run", "fail"}), "the command of --run failed on b1");
  lab.expect(1, with(kReboot, {"--run", "slow"}), "The manager c1 is down");
  lab.expect(1, with(kReboot, {"--run", "slow"}), "The manager c1 is down");
  lab.expect(1, with(kReboot, {"--run", "slow", "--allow", "missing:c1"}), "the managers would have no quorum");
  CHECK(lab.changed("slow") == "b1");
  CHECK(lab.changed("reboot").empty());
}

TEST_CASE("a node that was activated meanwhile is drained again") {
  Situation lab(nodes(), {{.name = "shop_web", .replicas = 6}});
  lab.kill_after("drain b1", kReboot);
  lab.set_availability("b1", "active");
  lab.expect(0, kReboot);
  CHECK(lab.changed("drain") == "b1 b1 c1 a1 a2 b2 c2");
}

TEST_CASE("a machine that is another node is not touched") {
  Situation lab(nodes(), {});
  lab.reached_as["a2"] = "c2";
  lab.expect(1, {"maintain", "--dry-run"}, "the machine that answers for a2 is another node, c2");
  lab.expect(1, kReboot, "the machine that answers for a2 is another node, c2");
  CHECK(lab.changed("drain") == "b1 c1 a1");
}

TEST_CASE("a run waits while Swarm lists a manager under the name of a worker") {
  Situation lab(nodes(), {});
  int looks = 0;
  lab.before_look = [&] {
    if (lab.changed("active") == "b1 c1 a1") ++looks;
    lab.swarm.node("idc1").name = looks > 0 && looks < 30 ? "a2" : "c1";
  };
  lab.reached_as = {{"a2", "ida2"}, {"c1", "idc1"}};
  lab.expect(0, kReboot);
  CHECK(lab.changed("reboot") == "b1 c1 a1 a2 b2 c2");
}

TEST_CASE("a reboot that ssh has not delivered is repeated by the next run") {
  Situation lab(nodes("a1* b1* c1* a2 a3"), {{.name = "shop_agent", .replicas = std::nullopt}});
  lab.after_change = [&](const std::string& change) {
    if (change == "reboot a2") lab.unreachable_once.insert("reboot");
    return false;
  };
  lab.expect(1, kReboot, "a3 has not rebooted yet");
  lab.unreachable_once.insert("reboot");
  lab.expect(1, kReboot, "the availability of a3 is drain");
  lab.expect(0, kReboot);
  CHECK(lab.changed("reboot") == "b1 c1 a1 a2 a3");
}

TEST_CASE("a change is made once, although Swarm refuses it at first or its reply is lost") {
  Service service = web();
  service.health = true;
  Situation lab(nodes("a1* b1* c1* a2 b2"), {service});
  lab.after_change = [&](const std::string&) {
    lab.refused_writes = 2;
    lab.lost_replies = 1;
    return false;
  };
  lab.expect(0, kReboot);
  CHECK(lab.changed("drain") == "b1 c1 a1 a2 b2");
  CHECK(lab.changed("force") == "shop_web shop_web");
}

}  // namespace cli::swarm_model
