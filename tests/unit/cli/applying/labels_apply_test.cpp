// `labels --apply` sets the labels of the spec, and keeps each service with its data.
#include <algorithm>

#include "tests/unit/cli/applying/situation.hpp"

namespace cli::swarm_model {
namespace {

const Words kLabelsCall{"labels"}, kLabelsDryRun{"labels", "--dry-run"}, kPinMove{"labels", "--allow", "data:shop_db"};

std::vector<Node> unlabelled(std::vector<Node> all) {
  for (Node& node : all) node.labels.clear();
  return all;
}

/// Returns the usual nodes, of which these have the label with the value true.
std::vector<Node> label_on(const std::string& key, const std::string& names, std::vector<Node> all = nodes()) {
  for (Node& node : all)
    if (names.find(node.name) != std::string::npos) node.labels[key] = "true";
  return all;
}

Service pinned_by_label(const std::string& name = "shop_db") {
  return with_volume({.name = name, .image = "shop/db:1", .constraints = {"node.labels.db == true"}});
}

std::string without_swarm_id(std::string spec) {
  const std::size_t line = spec.find("swarm_id");
  return spec.erase(line, spec.find('\n', line) - line);
}

bool has_planned_labels(Situation& lab, const std::vector<Node>& planned) {
  return std::ranges::all_of(planned,
                             [&](const Node& node) { return lab.swarm.node(node.name).labels == node.labels; });
}

}  // namespace

TEST_CASE("labels --apply labels every node, including managers, and a second run changes nothing") {
  Situation lab(unlabelled(nodes()), {web()});
  lab.write("cluster.toml", without_swarm_id(spec_of(nodes())));
  lab.expect(0, kLabelsDryRun, "would label a1 (ida1): region=eu role=manager zone=eu.a");
  lab.expect(0, kLabelsDryRun, "6 of 6 nodes would be labelled; nothing was changed");
  CHECK(lab.swarm.log.empty());
  int looks = 0;
  lab.before_look = [&] { ++looks; };
  lab.expect(0, kLabelsCall, "6 of 6 nodes labelled");
  CHECK(looks == 2);
  CHECK(has_planned_labels(lab, nodes()));
  lab.expect(0, kLabelsCall, "nothing to do: all 6 nodes");
  CHECK(lab.swarm.log.size() == 6);
}

TEST_CASE("labels --apply changes only wrong labels, and keeps those whose key the spec lacks") {
  Situation lab(label_on("ssd", "a2 b2"), {});
  lab.swarm.node("b2").labels["zone"] = "eu.c";
  lab.swarm.node("b2").labels["stale"] = R"(x,"role":"y)";
  lab.write("cluster.toml", spec_of(label_on("ssd", "a2")));
  lab.expect(0, kLabelsCall, "labelled b2 (idb2): zone=eu.b (without ssd) 1 of 6 nodes labelled");
  CHECK(lab.swarm.node("b2").labels ==
        Labels{{"region", "eu"}, {"role", "worker"}, {"stale", R"(x,"role":"y)"}, {"zone", "eu.b"}});
}

TEST_CASE("labels --apply needs swarm_id to change a label, and refuses another Swarm") {
  Situation lab(nodes(), {});
  lab.swarm.node("a2").labels.clear();
  std::string other = spec_of(nodes());
  lab.write("cluster.toml", other.replace(other.find(kSwarmId), 1, "y"));
  lab.expect(1, kLabelsCall, "a1 is a manager of the Swarm");
  lab.swarm.node("b2").labels["zone"] = "eu.c";
  lab.write("cluster.toml", without_swarm_id(spec_of(nodes())));
  lab.expect(1, kLabelsCall, "cluster.toml has no swarm_id");
  CHECK(lab.swarm.log.empty());
  lab.expect(0, {"labels", "--allow", "swarm"}, "2 of 6 nodes labelled");
}

TEST_CASE("labels --apply finishes after an interruption, a conflict or a lost reply") {
  Situation lab(unlabelled(nodes()), {});
  lab.write("cluster.toml", spec_of(nodes()));
  lab.refused_writes = 5;
  lab.expect(1, kLabelsCall, "could not update the node a1: update out of sequence");
  lab.refused_writes = 4;
  lab.kill_after("label b1", kLabelsCall);
  lab.lost_replies = 1;
  lab.expect(0, kLabelsCall, "3 of 6 nodes labelled");
  CHECK(lab.changed("label") == "a1 a2 b1 b2 c1 c2");
}

TEST_CASE("labels --apply does nothing without a leader, and labels a node that is down") {
  Situation lab(unlabelled(nodes()), {});
  lab.write("cluster.toml", spec_of(nodes()));
  lab.set_up("b1", false);
  lab.set_up("c1", false);
  lab.expect(3, kLabelsCall, "The swarm does not have a leader.");
  CHECK(lab.swarm.log.empty());
  lab.set_up("c1", true);
  lab.expect(0, with(kLabelsCall, {"--check"}), "6 of 6 nodes would be labelled");
  CHECK(lab.swarm.log.empty());
  lab.expect(0, kLabelsCall, "b1 is not Ready (idb1 is down)");
  CHECK(lab.changed("label") == "a1 a2 b1 b2 c1 c2");
}

TEST_CASE("the pin of a database moves away from a node that is lost, with consent") {
  Situation lab(nodes("a1* b1* c1* b2") + nodes("a2", {{"db", "yes"}}),
                {with_volume({.name = "shop_db", .image = "postgres:16", .constraints = {"node.labels.db == yes"}})});
  lab.set_up("a2", false);
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* a2") + nodes("b2", {{"db", "yes"}})));
  lab.expect(1, kLabelsCall, "--allow data:shop_db");
  CHECK(lab.swarm.log.empty());
  lab.expect(0, with(kLabelsCall, {"--allow=data:shop_db"}));
  CHECK_FALSE(lab.swarm.node("a2").labels.contains("db"));
  CHECK(lab.swarm.node("b2").labels.contains("db"));
}

TEST_CASE("labels --apply sends any value byte for byte") {
  Situation lab(nodes(), {});
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* a2 b2 c2", {{"disk", R"($(x) * [a] \\ | a:b\nc)"}})));
  lab.expect(0, kLabelsCall, "6 of 6 nodes labelled");
  CHECK(lab.swarm.node("c2").labels["disk"] == "$(x) * [a] \\ | a:b\nc");
  lab.expect(0, kLabelsCall, "nothing to do");
}

TEST_CASE("a label that would take a service away from its data is refused") {
  Situation lab(label_on("db", "a2"), {pinned_by_label()});
  std::vector<Node> planned = nodes();
  std::string words = "shop_db has its data on a2, and the new labels would move it off that node.";
  SUBCASE("the pin moves") { planned = label_on("db", "b2"); }
  SUBCASE("the pin gets another value") { planned[3].labels["db"] = "false"; }
  SUBCASE("a new label is one that a constraint excludes") {
    lab.swarm.service("shop_db").constraints.emplace_back("node.labels.gpu != true");
    planned = label_on("gpu", "a2", label_on("db", "a2"));
  }
  SUBCASE("a second node gets the pin") {
    planned = label_on("db", "a2 b2");
    words = "With the new labels it may start empty on b2.";
  }
  lab.write("cluster.toml", spec_of(planned));
  lab.expect(1, kLabelsCall, words);
  lab.expect(1, kLabelsDryRun, "--allow data:shop_db");
  CHECK(lab.swarm.log.empty());
  lab.expect(0, with(kPinMove, {"--dry-run"}), "would be labelled");
}

TEST_CASE("a pin that may move is never on two nodes, although the program is killed after any change") {
  for (const char* change : {"label c2", "label a2"}) {
    CAPTURE(change);
    Situation lab(label_on("db", "c2"), {pinned_by_label()});
    lab.write("cluster.toml", spec_of(label_on("db", "a2")));
    lab.accepted_harm = {"data shop_db", "replica shop_db"};
    lab.kill_after(change, kPinMove);
    if (lab.swarm.log.size() == 1) lab.expect(1, kLabelsCall, "may start empty on a2");
    lab.expect(0, kPinMove);
    CHECK(lab.changed("label") == "c2 a2");
    CHECK(has_planned_labels(lab, label_on("db", "a2")));
  }
}

TEST_CASE("a pin leaves a node that the spec does not know") {
  Situation lab(label_on("db", "c3", nodes() + nodes("c3")), {pinned_by_label()});
  lab.write("cluster.toml", spec_of(label_on("db", "a2")));
  lab.expect(1, kLabelsCall, "shop_db has its data on c3");
  lab.accepted_harm = {"data shop_db", "replica shop_db"};
  lab.expect(0, {"labels", "--allow", "data:db"}, "labelled c3 (idc3): (without db) labelled a2");
}

TEST_CASE("a pin that is on two nodes leaves the one without the data") {
  Service db = pinned_by_label();
  db.start_on = {"a2"};
  Situation lab(label_on("db", "a2 b2"), {db});
  lab.write("cluster.toml", spec_of(label_on("db", "a2")));
  lab.expect(0, kLabelsCall, "labelled b2 (idb2): (without db)");
}

TEST_CASE("without a task, the pin shows where the data is") {
  Service db = pinned_by_label();
  db.replicas = 0;
  Situation lab(label_on("db", "a2"), {db});
  std::string services;
  SUBCASE("the service is scaled to 0") {}
  SUBCASE("only the spec has the service") {
    lab.swarm.remove(lab.swarm.service("shop_db"));
    services = "[services.db]\nimage = 'shop/db:1'\nvolumes = ['data:/data']\nwhere = 'node.labels.db == true'\n";
  }
  lab.write("cluster.toml", spec_of(label_on("db", "b2"), services));
  lab.expect(1, kLabelsCall, "a2 has the label db=true, which the spec gives only to b2.");
  lab.expect(0, kPinMove);
  CHECK(lab.changed("label") == "a2 b2");
}

TEST_CASE("a label with the name of a pin is moved only by hand if no service is known for it") {
  Situation lab(label_on("shop.db-data", "a2"), {});
  lab.write("cluster.toml", spec_of(label_on("'shop.db-data'", "b2")));
  lab.expect(1, kLabelsCall, "docker node update --label-rm shop.db-data ida2");
  lab.swarm.node("a2").labels.erase("shop.db-data");
  lab.expect(0, kLabelsCall, "1 of 6 nodes labelled");
}

TEST_CASE("a short name lets only one service leave its data") {
  Service other = pinned_by_label("blog_db");
  other.labels["com.docker.stack.namespace"] = "blog";
  Situation lab(label_on("db", "a2"), {pinned_by_label(), other});
  lab.write("cluster.toml", spec_of(label_on("db", "b2")));
  lab.expect(1, {"labels", "--allow", "data:db"}, "--allow data:db fits data:blog_db and data:shop_db");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("what the spec declares about the data counts for the labels") {
  Situation lab(label_on("db", "a2"), {pinned_by_label()});
  lab.write("cluster.toml", spec_of(label_on("db", "a2 b2"),
                                    "[services.db]\nimage = 'shop/db:1'\ndata = 'all'\n"
                                    "volumes = ['data:/data']\n"));
  lab.expect(0, kLabelsCall, "1 of 6 nodes labelled");
}

TEST_CASE("replicas move to the nodes with their label one after the other") {
  Service front = web();
  front.constraints = {"node.labels.front == true"};
  Situation lab(label_on("front", "a1 a2"), {front});
  lab.write("cluster.toml", spec_of(label_on("front", "b2 c2")));
  lab.expect(0, kLabelsCall, "4 of 6 nodes labelled");
  CHECK(lab.changed("label") == "b2 c2 a1 a2");
}

TEST_CASE("a label does not stop the last replica unless the user allows it") {
  Service front = web(1);
  front.constraints = {"node.labels.front == true"};
  Situation lab(label_on("front", "a2"), {front});
  lab.write("cluster.toml", spec_of(label_on("front", "b2")));
  lab.expect(1, kLabelsCall, "shop_web has no running replica outside a2");
  CHECK(lab.swarm.log.empty());
  lab.accepted_harm = {"replica shop_web"};
  lab.expect(0, {"labels", "--allow", "web"});
}

TEST_CASE("labels that leave a service no node are refused before any change") {
  Service front = web();
  front.constraints = {"node.labels.front != true", kOnWorkers};
  Situation lab(nodes(), {front});
  lab.write("cluster.toml", spec_of(label_on("front", "a2 b2 c2")));
  lab.expect(1, kLabelsCall, "With the new labels, no node could run shop_web.");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("the pin of a member of a quorum moves only while the others are up") {
  std::vector<Service> members = pinned_etcd();
  members[0].constraints = {"node.labels.db == true"};
  Situation lab(label_on("db", "a2"), members);
  lab.write("cluster.toml", spec_of(label_on("db", "a1")));
  const Words call{"labels", "--allow", "data:shop_etcd1"};
  lab.expect(1, call, "--allow unchecked:");
  lab.set_availability("b2", "drain");
  lab.expect(1, call, "would keep only 1 of its 3 members");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("a change of a label is judged on the Swarm as it is just before") {
  Situation lab(label_on("db", "a2"), {});
  lab.write("cluster.toml", spec_of(label_on("db", "b2")));
  int looks = 0;
  lab.before_look = [&] {
    if (++looks == 2) lab.swarm.deploy(pinned_by_label());
  };
  lab.expect(1, kLabelsCall, "the Swarm has changed meanwhile");
  CHECK(lab.swarm.log.empty());
}

}  // namespace cli::swarm_model
