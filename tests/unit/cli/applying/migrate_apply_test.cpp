// `migrate --apply` takes the steps that are safe, and goes on after an interruption.
#include "tests/unit/cli/applying/situation.hpp"

namespace cli::swarm_model {
namespace {

const Words kMigrateCall{"migrate"}, kCheckedMigration{"migrate", "--ready", "synced"};

Service on_each_worker(const std::string& name, const std::string& image) {
  return with_volume({.name = name, .image = image, .replicas = std::nullopt, .constraints = {kOnWorkers}});
}

}  // namespace

TEST_CASE("the manager of the context is replaced, although the program is killed after any change") {
  const Words changes{"join a3",  "label a3", "promote a3", "demote a1",
                      "pause a1", "drain a1", "leave a1",   "remove a1"};
  for (const std::string& change : changes) {
    CAPTURE(change);
    Situation lab(nodes() + outside("a3"), pinned_etcd({web()}));
    lab.write("cluster.toml", spec_of(nodes("a3* b1* c1* a2 b2 c2")));
    lab.kill_after(change, kMigrateCall);
    lab.expect(0, kMigrateCall, "The nodes are as cluster.toml says");
    CHECK(lab.changed("promote") + " " + lab.changed("demote") + " " + lab.changed("remove") == "a3 a1 a1");
    CHECK(lab.swarm.node("a3").availability == "active");
  }
}

TEST_CASE("a dry run of migrate changes nothing, and asks the machines") {
  Situation lab(nodes() + outside("a3"), pinned_etcd({web()}));
  lab.write("cluster.toml", spec_of(nodes("a3* b1* c1* a2 b2 c2")));
  lab.expect(0, {"migrate", "--dry-run"}, "Promote a3");
  lab.reached_as["a3"] = "c2";
  lab.expect(1, {"migrate", "--dry-run"}, "the machine that answers for a3 has the host name c2");
  lab.reached_as = {{"a1", "c2"}};
  lab.expect(1, kMigrateCall, "the machine that answers for a1 is another node, c2");
  lab.reached_as = {{"b1", "c1"}};
  lab.expect(1, kMigrateCall, "the machine that answers for b1 is another node, c1");
  lab.reached_as = {{"a1", "a3"}};
  lab.expect(1, kMigrateCall, "the engine of a1 says that its Swarm is inactive");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("--check before the spec changes nothing") {
  Situation lab(nodes(), {});
  lab.write("new.toml", spec_of(drained(nodes("a1* b1* c1*")) + nodes("a2 b2 c2")));
  lab.write("cluster.toml", spec_of(nodes()));
  lab.expect(0, {"migrate", "--check", "new.toml"}, "Drain a1");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("a load balancer is replaced, and goes only after the change of DNS") {
  Situation lab(nodes() + balancers("a0 u0") + outside("u1"), {web(3)});
  lab.swarm.has_edge = true;
  lab.write("cluster.toml", spec_of(nodes() + balancers("a0 u1"), kEdge));
  lab.expect(1, {"migrate", "--check"}, "CAREFUL: u0 is a load balancer, and DNS may still send clients to it");
  lab.expect(1, kMigrateCall, "--allow dns:u0");
  CHECK(lab.changed("join") == "u1");
  CHECK(lab.changed("drain").empty());
  lab.accepted_harm = {"dns u0"};
  lab.expect(0, {"migrate", "--allow=dns:u0"});
  CHECK(lab.changed("remove") == "u0");
}

TEST_CASE("the only load balancer of an edge's home is not removed by the consent for DNS") {
  Situation lab(nodes() + balancers("a0 u0") + nodes("u2"), {web(3)});
  lab.swarm.has_edge = true;
  lab.write("cluster.toml", spec_of(nodes() + balancers("a0") + nodes("u2"), kEdge));
  lab.expect(1, {"migrate", "--allow=dns:u0"}, "Without u0, the ingress would stop");
  CHECK(lab.changed("drain").empty());
}

TEST_CASE("a machine of another Swarm is not joined") {
  Situation lab(nodes() + outside("a3"), {});
  lab.swarm.node("a3").member = true;
  lab.write("cluster.toml", spec_of(nodes() + nodes("a3")));
  lab.expect(1, kMigrateCall, "a3 belongs to another Swarm");
}

TEST_CASE("a worker joins while another one is down, and a service is incomplete") {
  Situation lab(nodes() + outside("a3"), pinned_etcd());
  lab.set_up("c2", false);
  lab.write("cluster.toml", spec_of(nodes() + nodes("a3")));
  lab.expect(0, kMigrateCall);
  CHECK(lab.swarm.log == Words{"join a3", "label a3"});
}

TEST_CASE("no demotion takes a quorum that runs on the managers") {
  Situation lab(nodes() + outside("a3 b3 c3"), {etcd("etcd", "node.role == manager", std::nullopt)});
  lab.write("cluster.toml", spec_of(nodes("a3* b3* c3* a2 b2 c2")));
  for (int run = 0; run < 2; ++run)
    lab.expect(1, with(kCheckedMigration, {"--allow=data:etcd"}), "is not demoted, because etcd would keep only 1");
  CHECK((lab.changed("demote") + lab.changed("promote") + lab.changed("drain")).empty());
}

TEST_CASE("a global service does not leave its data") {
  Service files = on_each_worker("shop_files", "shop/web:1");
  SUBCASE("it may be a cluster") { files.image = "influxdb:2"; }
  SUBCASE("it is an agent") {}
  Situation lab(nodes(), {files});
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* a2 b2")));
  lab.expect(1, with(kCheckedMigration, {"--allow=shop_files"}), "--allow data:shop_files");
  lab.accepted_harm = {"data shop_files"};
  lab.expect(0, with(kCheckedMigration, {"--allow=data:shop_files"}), "CAREFUL");
}

TEST_CASE("a drained node with the data of a global member is removed only with consent") {
  const Labels holder{{"etcd", "yes"}};
  Situation lab(nodes("a1* b1* c1*") + nodes("a2 b2 c2", holder),
                {etcd("shop_etcd", "node.labels.etcd == yes", std::nullopt)});
  lab.set_availability("c2", "drain");
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1*") + nodes("a2 b2", holder)));
  lab.expect(1, kCheckedMigration, "shop_etcd may have left its data on c2");
  lab.expect(0, with(kCheckedMigration, {"--allow=data:shop_etcd"}));
  CHECK(lab.changed("remove") == "c2");
}

TEST_CASE("a node with the only copy of a global service's data is not removed") {
  Service files = on_each_worker("shop_files", "shop/web:1");
  files.labels["swarmplan.data"] = "node";
  Situation lab(nodes(), {files});
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* a2 b2")));
  lab.expect(1, {"migrate", "--allow=data:shop_files"}, "shop_files would stop");
  CHECK(lab.changed("drain").empty());
}

TEST_CASE("a demotion spares a service that is deployed during the run") {
  Situation lab(nodes(), {});
  lab.write("cluster.toml", spec_of(nodes("a1 b1* c1* a2* b2 c2")));
  lab.after_change = [&](const std::string&) {
    lab.swarm.deploy({.name = "admin", .constraints = {"node.role == manager", "node.hostname == a1"}});
    return false;
  };
  lab.expect(1, kMigrateCall, "no other node may run admin");
  CHECK(lab.swarm.log == Words{"promote a2"});
}

TEST_CASE("the risk of a later change of a role stops a migration before its first step") {
  Situation lab(nodes(), {{.name = "admin", .constraints = {"node.role == manager"}, .start_on = {"a1"}}});
  lab.write("cluster.toml", spec_of(nodes("a1 b1* c1* a2* b2 c2")));
  lab.expect(1, kMigrateCall, "admin has no running replica outside a1");
  CHECK(lab.swarm.log.empty());
  lab.accepted_harm = {"replica admin"};
  lab.expect(0, {"migrate", "--allow=admin"});
}

TEST_CASE("no drain while a member is missing, or without a check") {
  Service members = etcd("shop_etcd", kOnWorkers, std::nullopt);
  members.mounts.clear();
  Situation lab(nodes(), {members});
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* b2 c2")));
  lab.expect(1, {"migrate", "--allow=data:shop_etcd"}, "--allow unchecked:");
  Situation::keep_starting(lab.swarm.tasks.back());
  const Words arguments = with(kCheckedMigration, {"--allow=data:shop_etcd"});
  lab.expect(1, arguments, "shop_etcd runs 2 of 3 tasks");
  lab.expect(1, with(arguments, {"--allow=missing:shop_etcd"}), "would keep only 1 of its");
  CHECK(lab.changed("drain").empty());
}

TEST_CASE("a label that pins data does not come to a second node") {
  Situation lab(nodes("a1* b1* c1* b2") + nodes("a2", {{"db", "yes"}}),
                {with_volume({.name = "shop_db", .image = "postgres:16", .constraints = {"node.labels.db == yes"}})});
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* a2") + nodes("b2", {{"db", "yes"}})));
  lab.expect(1, {"migrate", "--allow=data:shop_db", "--allow=shop_db"}, "could then start there without its data");
  CHECK(lab.swarm.node("a2").labels.contains("db"));
  CHECK_FALSE(lab.swarm.node("b2").labels.contains("db"));
}

TEST_CASE("a database that waits for its node does not start on one that gets its label") {
  Situation lab(nodes("a1* b1* c1* b2") + nodes("a2", {{"db", "yes"}}) + outside("c2"),
                {with_volume({.name = "shop_db", .image = "postgres:16", .constraints = {"node.labels.db == yes"}})});
  lab.set_up("a2", false);
  SUBCASE("a node of the Swarm") {
    lab.write("cluster.toml", spec_of(nodes("a1* b1* c1*") + nodes("b2", {{"db", "yes"}})));
  }
  SUBCASE("a new node") { lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* b2") + nodes("c2", {{"db", "yes"}}))); }
  lab.expect(1, kMigrateCall, "shop_db waits for the node with its data, and would start empty");
}

TEST_CASE("a task of a service that may be sealed is stopped only while the others pass a check") {
  const Service vault{.name = "shop_vault",
                      .image = "hashicorp/vault:1.17",
                      .replicas = 2,
                      .constraints = {kOnWorkers},
                      .arguments = {"server", "-config", "/c.hcl"}};
  Situation lab(nodes("a1* a2 a3") + outside("a4 a5"), {vault});
  lab.write("cluster.toml", spec_of(nodes("a1* a4 a5")));
  lab.expect(1, kMigrateCall, "--allow unchecked:shop_vault");
  CHECK(lab.changed("drain").empty());
  lab.expect(0, kCheckedMigration);
}

TEST_CASE("a lost manager is demoted first, and only while it is lost") {
  Situation lab(nodes(), {});
  lab.set_up("c1", false);
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c2* a2 b2")));
  int looks = 0;
  lab.before_look = [&] { lab.set_up("c1", ++looks > 2); };
  lab.expect(1, kMigrateCall, "but the steps expect a1, b1 and c1 (unreachable)");
  CHECK(lab.swarm.log.empty());
  lab.before_look = [] {};
  lab.set_up("c1", false);
  lab.expect(0, kMigrateCall);
  lab.swarm.log.resize(2);
  CHECK(lab.swarm.log == Words{"demote c1", "promote c2"});
}

TEST_CASE("a manager that dies between two changes of roles stops the migration") {
  Situation lab(nodes(), {});
  lab.write("cluster.toml", spec_of(nodes("a1 b1* c1* a2* b2 c2")));
  lab.after_change = [&](const std::string&) { return lab.set_up("b1", false), false; };
  lab.expect(1, kMigrateCall, "b1 (unreachable)");
  CHECK(lab.changed("demote").empty());
}

}  // namespace cli::swarm_model
