// `maintain --apply` stops before a step that would cost a quorum, a last replica or data.
#include "tests/support/given_stack.hpp"
#include "tests/unit/cli/applying/situation.hpp"

namespace cli::swarm_model {
namespace {

const std::string kOnHolders = "node.labels.etcd == yes";

std::vector<Node> with_holders(const std::string& others = "") {
  return drained(nodes("a1* b1* c1*")) + nodes("a2 b2 c2", {{"etcd", "yes"}}) + nodes(others);
}

Service one_member_each(Service service) {
  service.per_node = 1;
  return service;
}

}  // namespace

TEST_CASE("a member goes down only when the others have caught up") {
  std::vector<Service> members = pinned_etcd();
  for (Service& member : members) member.warm_up = 40;
  Situation lab(nodes(), members);
  SUBCASE("without a check it stops, and no other option replaces one") {
    lab.expect(1, with(kReboot, {"--allow=quorum:shop_etcd", "--allow=shop_etcd1"}), "--allow unchecked:shop_etcd");
    CHECK(lab.changed("drain") == "b1 c1 a1");
  }
  SUBCASE("the check waits") { lab.expect(0, kCheckedReboot); }
  SUBCASE("the check also runs on the other members, which may have restarted by themselves") {
    for (Task& task : lab.swarm.tasks)
      if (task.node->name == "c2") task.since = kNever;
    lab.expect(1, kCheckedReboot, "for the command of --ready to succeed on c2");
    CHECK(lab.changed("drain") == "b1 c1 a1");
  }
  SUBCASE("the model notices what the check prevents") {
    lab.accepted_harm = {"quorum etcd"};
    lab.expect(0, with(kReboot, {"--allow=unchecked:shop_etcd"}));
  }
}

TEST_CASE("a member that is not in the Swarm does not count") {
  std::vector<Service> members = pinned_etcd();
  SUBCASE("the members are pinned") {}
  SUBCASE("they are not") {
    for (Service& member : members) member.constraints = {kOnWorkers};
  }
  members.pop_back();
  Situation lab(nodes(), members);
  lab.expect(1, with(kCheckedReboot, {"--allow=data:shop_etcd1"}), "--allow unseen:shop_etcd");
}

TEST_CASE("a pin does not keep data that is in no mount") {
  Situation lab(nodes(), {{.name = "shop_db", .image = "postgres:16", .constraints = {"node.hostname == b1"}}});
  lab.expect(1, with(kReboot, {"--allow=shop_db"}), "shop_db has its data in no mount");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("a service that the spec lacks is spared like any other, and its passwords stay unsaid") {
  Situation lab(nodes(), {{.name = "other_queue",
                           .image = "rabbitmq:4",
                           .constraints = {"node.hostname == c1"},
                           .arguments = {"--password=hunter2hunter2"}}});
  lab.write("cluster.toml", spec_of(nodes()));
  lab.expect(1, kReboot, "--allow other_queue");
  CHECK((lab.run(kReboot).output + test::read_file("maintain.progress")).find("hunter2") == std::string::npos);
}

TEST_CASE("a paused node may have a member, and is paused again") {
  Situation lab(with_holders("b3 c3"), {etcd("shop_etcd", kOnHolders, std::nullopt)});
  lab.set_availability("b2", "pause");
  lab.expect(0, kCheckedReboot);
  CHECK(lab.swarm.running_on(lab.swarm.service("shop_etcd")) == Words{"a2", "b2", "c2"});
  CHECK(lab.swarm.node("b2").availability == "pause");
}

TEST_CASE("tasks beyond the members do not stand in for them") {
  Situation lab(with_holders("b3 c3"), {etcd("shop_etcd", kOnHolders, std::nullopt)});
  lab.swarm.by_others([&] { lab.swarm.service("shop_etcd").constraints.clear(); });
  lab.expect(1, kCheckedReboot, "for the command of --ready to succeed on c3");
  CHECK(lab.changed("drain").empty());
}

TEST_CASE("a manager that has rejoined, and whose old entry still counts, stops a maintenance") {
  Node ghost = nodes("c1*").front();
  ghost.id = "idold";
  ghost.member = false;
  Situation lab(nodes() + std::vector{ghost}, {});
  lab.expect(1, kReboot, "The manager c1 is down");
  lab.expect(1, with(kReboot, {"--allow=missing:c1"}), "The list of managers is misleading");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("the order is that of the running managers, whatever the spec says") {
  Situation lab(nodes("a2* b2* c1* a1 b1 c2"), {});
  lab.context = "a2";
  lab.write("cluster.toml", spec_of(nodes()));
  lab.expect(0, kReboot);
  CHECK(lab.changed("reboot") == "b2 c1 a2 a1 b1 c2");
}

TEST_CASE("a single manager needs consent, which is not that to another Swarm") {
  Situation lab(nodes("a1* a2"), {});
  lab.expect(1, with(kReboot, {"--allow=swarm"}), "Without a1, the managers would have no quorum");
  lab.accepted_harm = {"quorum swarm"};
  lab.expect(0, with(kReboot, {"--allow=quorum:swarm"}));
}

TEST_CASE("tasks return despite a paused node and a limit of restarts") {
  Service database = with_volume({.name = "shop_db", .image = "postgres:16", .constraints = {"node.hostname == a2"}});
  database.restarts = 0;
  Service limited = web();
  limited.restarts = 1;
  Situation lab(nodes(), {database, limited});
  lab.set_availability("a2", "pause");
  lab.accepted_harm = {"replica shop_db"};
  lab.expect(0, with(kReboot, {"--allow=shop_db", "--allow=update:shop_web"}), "CAREFUL");
  CHECK(lab.swarm.running_on(lab.swarm.service("shop_db")) == Words{"a2"});
  CHECK(lab.swarm.running_on(lab.swarm.service("shop_web")).size() == 2);
  CHECK(lab.swarm.node("a2").availability == "pause");
}

TEST_CASE("data in a bind mount stays, also while the task starts") {
  Service files = web();
  files.mounts = {{"bind", "/data"}};
  Situation lab(nodes("a1* b1* c1* a2 b2"), {files});
  lab.expect(1, kReboot, "A task of shop_web would leave its data behind on a2");
  for (Task& task : lab.swarm.tasks) Situation::keep_starting(task);
  lab.expect(1, with(kReboot, {"--allow=missing:shop_web"}), "A task of shop_web would leave its data behind on a2");
}

TEST_CASE("the spec's word on data counts for the service that runs") {
  Situation lab(nodes(), {with_volume(web())});
  lab.write("cluster.toml", spec_of(nodes(), "[services.web]\nimage = \"shop/web:1\"\ndata = \"disposable\"\n"));
  lab.expect(0, {"maintain", "--dry-run"});
  lab.write("cluster.toml", spec_of(nodes()));
  lab.expect(1, {"maintain", "--dry-run"}, "--allow data:shop_web");
}

TEST_CASE("no option for a service or a node switches off its quorum") {
  Situation lab(with_holders(), {one_member_each(etcd("etcd", kOnHolders, 3))});
  lab.expect(0, kCheckedReboot);
  lab.set_up("c2", false);
  lab.expect(1, with(kCheckedReboot, {"--allow=etcd", "--allow=missing:etcd", "--allow=missing:c2"}),
             "etcd would keep only 1 of its 3 members and needs 2");
}

TEST_CASE("a member does not move to a node that gets its label during the run") {
  Situation lab(with_holders("a3"), {one_member_each(etcd("shop_etcd", kOnHolders, 3))});
  lab.after_change = [&](const std::string& change) {
    if (change == "reboot a1") lab.swarm.node("a3").labels["etcd"] = "yes";
    return false;
  };
  lab.expect(1, kCheckedReboot, "A task of shop_etcd would leave its data behind on a2");
  lab.accepted_harm = {"data shop_etcd"};
  lab.expect(1, with(kCheckedReboot, {"--allow=data:shop_etcd"}), "for the command of --ready to succeed on a3");
}

TEST_CASE("consent to an interruption is not consent to lose data") {
  Situation lab(nodes("a1* b1* c1*") + nodes("a2 b2", {{"db", "yes"}}),
                {with_volume({.name = "shop_db", .image = "postgres:16", .constraints = {"node.labels.db == yes"}})});
  lab.expect(1, with(kReboot, {"--allow=shop_db"}), "--allow data:shop_db");
}

TEST_CASE("a task that Swarm does not replace is restarted, or spared") {
  Service service = one_member_each(web(3));
  SUBCASE("an update brings it back") {
    service.restarts = 0;
    Situation lab(nodes(), {service});
    lab.expect(1, kReboot, "may leave a drained task without a replacement");
    lab.expect(0, with(kReboot, {"--allow=update:shop_web"}));
    CHECK(lab.swarm.running_on(lab.swarm.service("shop_web")).size() == 3);
  }
  SUBCASE("no update may touch a member") {
    service = one_member_each(etcd("shop_etcd", kOnWorkers, 3));
    service.restarts = 0;
    Situation(nodes(), {service}).expect(1, kCheckedReboot, "Swarm would not replace the task of shop_etcd");
  }
}

TEST_CASE("a batch has one member of a store") {
  Situation lab(nodes("a1* b1* c1* a2 a3 b2"), {});
  lab.swarm.quorums["pg"] = {2, {"a2", "a3", "b2"}};
  lab.write("cluster.toml",
            spec_of(nodes("a1* b1* c1* a2 a3 b2"), "[quorums.pg]\nmembers = [\"a2\", \"a3\", \"b2\"]\nneeds = 1\n"));
  lab.expect(0, kCheckedReboot, "4. a2 (eu.a)");
}

TEST_CASE("a quorum of the spec whose services have other names in the Swarm stops a maintenance") {
  Situation lab(nodes(), {{.name = "other_vote", .replicas = 3}});
  lab.write("cluster.toml", spec_of(nodes(),
                                    "[services.vote]\nimage = \"shop/web:1\"\nreplicas = 3\n"
                                    "[quorums.votes]\nservices = [\"vote\"]\n"));
  lab.expect(1, {"maintain", "--dry-run"}, "The Swarm has no service shop_vote");
}

TEST_CASE("no node goes down while a task is missing") {
  Situation lab(nodes(), {etcd("shop_etcd", kOnWorkers, std::nullopt)});
  lab.expect(0, kCheckedReboot);
  Situation::keep_starting(lab.swarm.tasks.back());
  lab.expect(1, with(kCheckedReboot, {"--dry-run"}), "shop_etcd runs 2 of 3 tasks");
  lab.expect(1, kCheckedReboot, "--allow missing:shop_etcd");
}

TEST_CASE("a run of a job is not stopped, although it has a task elsewhere") {
  const Service job{.name = "shop_migrate",
                    .replicas = 2,
                    .restarts = 0,
                    .start_on = {"b1", "c2"},
                    .labels = {{"swarmplan.once", "true"}}};
  Situation lab(nodes(), {job});
  lab.expect(1, kReboot, "A run of shop_migrate on b1 would be stopped");
  CHECK(lab.swarm.log.empty());
}

TEST_CASE("members on hosts need a check, and all their nodes") {
  Situation lab(nodes(), {});
  lab.swarm.quorums["galera"] = {2, {"a2", "b2", "c2"}};
  lab.write("cluster.toml", spec_of(nodes(), "[quorums.galera]\nmembers = [\"a2\", \"b2\", \"c2\"]\n"));
  lab.expect(1, kReboot, "--allow unchecked:galera");
  lab.set_up("c2", false);
  lab.expect(1, kCheckedReboot, "The node c2 is down");
  lab.expect(1, with(kCheckedReboot, {"--allow=missing:c2"}), "galera would keep only 1");
  lab.set_up("c2", true);
  lab.expect(0, kCheckedReboot);
}

TEST_CASE("a member on a host counts only while the Swarm has its node, also beside an old entry of that") {
  Node ghost = nodes("a2").front();
  ghost.id = "idold";
  ghost.member = false;
  Situation lab(nodes() + std::vector{ghost}, {});
  lab.swarm.quorums["galera"] = {2, {"a2", "b2", "c2"}};
  lab.write("cluster.toml", spec_of(nodes(), "[quorums.galera]\nmembers = [\"a2\", \"b2\", \"c2\"]\n"));
  lab.swarm.node("c2").up = lab.swarm.node("c2").listed = false;
  lab.expect(1, with(kCheckedReboot, {"--allow=missing:a2"}), "Without a2, galera would keep only 1");
}

TEST_CASE("a declared quorum needs the majority of the members that the spec has") {
  std::string more = "[quorums.votes]\nservices = [\"v1\", \"v2\"]\n";
  more += "[services.v1]\nimage = \"shop/web:1\"\nreplicas = 3\n[services.v2]\nimage = \"shop/web:1\"\nreplicas = 2\n";
  Situation lab(nodes(), {one_member_each({.name = "shop_v1", .replicas = 3, .constraints = {kOnWorkers}})});
  lab.write("cluster.toml", spec_of(nodes(), more));
  lab.expect(1, with(kCheckedReboot, {"--allow=missing:shop_v2"}),
             "votes would keep only 2 of its 3 members and needs 3");
}

TEST_CASE("members without a mount are not wiped in turn without a check") {
  std::vector<Service> members = pinned_etcd();
  for (Service& member : members) member.mounts.clear();
  Situation(nodes(), members).expect(1, with(kReboot, {"--allow=unchecked:shop_etcd"}), "--allow data:shop_etcd1");
}

TEST_CASE("a node that is down is left out, and the run says so") {
  Situation lab(nodes(), {});
  lab.set_up("b2", false);
  lab.expect(1, with(kReboot, {"--allow=missing:b2"}), "were left out: b2");
  CHECK(lab.changed("reboot") == "b1 c1 a1 a2 c2");
}

TEST_CASE("the last load balancer needs consent") {
  std::vector<Node> all = nodes();
  all.back().labels["role"] = "loadbalancer";
  Situation(all, {web(3)}).expect(1, {"maintain", "--dry-run"}, "Without c2, the ingress would stop");
}

TEST_CASE("the only load balancer of an edge's home is named in the order, and needs consent") {
  const std::vector<Node> all = nodes() + balancers("a0 u0");
  Situation lab(all, {web(3)});
  lab.swarm.has_edge = true;
  lab.write("cluster.toml", spec_of(all, kEdge));
  const std::string remark =
      "u0 (us.u) CAREFUL: this stops the ingress, because DNS keeps sending clients to the edge pop";
  lab.expect(1, {"maintain", "--check"}, remark);
  CHECK(test::GivenStack::words({"maintain", "cluster.toml"}).find(remark) != std::string::npos);
  lab.expect(1, kReboot, "Without u0, the ingress would stop: DNS keeps sending clients to the edge pop");
  CHECK(lab.changed("drain").find("u0") == std::string::npos);
  lab.accepted_harm = {"ingress entry"};
  lab.expect(0, with(kReboot, {"--allow=entry"}));
}

TEST_CASE("the two load balancers of an edge's home are not in one batch") {
  const std::vector<Node> all = nodes() + balancers("a0 u0 u1");
  Situation lab(all, {web(3)});
  lab.swarm.has_edge = true;
  lab.write("cluster.toml", spec_of(all, kEdge));
  lab.expect(0, kReboot, "u1 (us.u)");
  CHECK(lab.run({"maintain", "--check"}).output.find("u0, u1") == std::string::npos);
}

}  // namespace cli::swarm_model
