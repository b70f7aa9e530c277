// Runs `migrate --apply` and `maintain --apply` on random models of a Swarm.
//
// An operator accepts some of the risks that the program names, and runs it again. In two runs of three, nodes die,
// roles and services change, and the program is killed. That happens at any moment except between a look at the Swarm
// and the action that follows it, where nobody could notice. No action may do harm that was not accepted, every
// undisturbed run must end, and one with pinned members and replicated services must end without any --allow.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <random>
#include <sstream>

#include "tests/support/random_cases.hpp"
#include "tests/unit/cli/applying/situation.hpp"

namespace cli::swarm_model {
namespace {

class Dice {
 public:
  explicit Dice(int seed) : engine_(static_cast<unsigned>(seed)) {}

  int below(std::size_t count) { return static_cast<int>(engine_() % count); }
  bool percent(int chance) { return below(100) < chance; }
  template <class List>
  auto& one_of(List& list) {
    return *std::next(list.begin(), below(list.size()));
  }
  std::string word(const Words& words) { return one_of(words); }

 private:
  std::mt19937 engine_;
};

std::vector<Service> random_members(Dice& dice, const std::string& kind) {
  if (kind == "managers") return {etcd("shop_etcd", "node.role == manager", std::nullopt)};
  if (kind == "global") return {etcd("shop_etcd", "node.labels.etcd == yes", std::nullopt)};
  std::vector<Service> members = pinned_etcd();
  if (kind == "full") {
    members = {etcd("shop_etcd", "node.labels.etcd == yes", 3)};
    members.front().per_node = 1;
  }
  for (std::size_t i = 0; i < members.size(); ++i) {
    const std::string home = Words{"a2", "b2", "c2"}[i];
    if (kind == "label") members[i].constraints = {"node.labels.seat == " + home};
    if (kind == "loose") members[i].constraints = {kOnWorkers};
    if (kind == "loose") members[i].start_on = {home};
    members[i].warm_up = dice.below(30);
  }
  return members;
}

std::vector<Node> random_nodes(Dice& dice, bool has_members_on_managers) {
  std::vector<Node> all = nodes("a1* b1* c1*");
  if (!has_members_on_managers && dice.percent(50)) all = drained(all);
  if (dice.percent(30)) all = all + drained(nodes("a4* b4*"));
  for (const char* name : {"a2", "b2", "c2"}) all = all + nodes(name, {{"etcd", "yes"}, {"seat", name}});
  for (const char* name : {"a3", "b3", "c3"})
    if (dice.percent(40)) all = all + nodes(name);
  return all;
}

/// A plain layout has two in each region, so that a reboot needs no consent.
std::vector<Node> random_balancers(Dice& dice, bool is_plain) {
  return balancers(is_plain ? dice.word({"", "a0 b0 u0 u1"}) : dice.word({"", "u0", "a0 u0", "a0 b0 u0", "a0 u0 u1"}));
}

std::vector<Service> random_services(Dice& dice, bool is_plain) {
  Service front = web(2 + dice.below(3));
  front.spread = dice.percent(50);
  front.health = is_plain || dice.percent(50);
  front.policy = {dice.below(3), dice.word({"stop-first", "start-first"}), "rollback"};
  if (!is_plain && dice.percent(50)) front.restarts = dice.below(2);
  const std::vector<Service> others{
      {.name = "shop_agent", .image = "shop/agent:1", .replicas = std::nullopt},
      {.name = "shop_cron", .image = "shop/cron:1", .restarts = 1},
      with_volume({.name = "shop_db", .image = "postgres:16", .constraints = {"node.hostname == b2"}}),
      {.name = "shop_files", .replicas = 2, .constraints = {kOnWorkers}, .mounts = {{"bind", "/data"}}},
      {.name = "shop_admin", .constraints = {"node.role == manager"}}};
  std::vector<Service> all{front};
  for (const Service& service : others)
    if (is_plain ? !service.replicas : dice.percent(25)) all.push_back(service);
  return all;
}

/// Replaces and relabels managers and workers. A plain change leaves the nodes of the members alone.
std::vector<Node> random_target(Dice& dice, Swarm& swarm, bool is_plain) {
  std::vector<Node> target(swarm.nodes.begin(), swarm.nodes.end());
  for (int changes = 1 + dice.below(3); changes > 0; --changes) {
    Node &old = dice.one_of(target), &other = dice.one_of(target);
    const std::string how = dice.word({"replace", "replace", "swap", "label"});
    if (old.name[1] > '4' || (is_plain && (old.name[1] == '2' || other.name[1] == '2'))) continue;
    if ((old.is_balancer() || other.is_balancer()) && (is_plain || how != "replace")) continue;
    if (how == "label") old.labels = {{"disk", "ssd"}};
    if (how == "swap") std::swap(old.role, other.role);
    if (how != "replace") continue;
    old.name[1] = old.name[1] == '0' ? '9' : static_cast<char>(old.name[1] + 4);
    swarm.nodes.push_back(outside(old.name).front());
  }
  return target;
}

std::string disturb(Dice& dice, Swarm& swarm) {
  Node& node = dice.one_of(swarm.nodes);
  Service& service = dice.one_of(swarm.services);
  Task& task = dice.one_of(swarm.tasks);
  const std::string what = dice.word(
      {"dies", "dies", "dies", "role", "availability", "crash", "add", "label", "remove", "unpin", "mount", "gone"});
  std::string event = fmt::format("{} {} {} at change {}", what, node.name, service.name, swarm.log.size());
  swarm.by_others([&] {
    ++node.version;
    if (what == "dies") node.back_at = dice.percent(50) ? 0 : swarm.now + 5 + dice.below(75);
    if (what == "dies") node.up = false;
    if (what == "gone" && node.role == "worker") node.up = node.listed = false;
    if (what == "role") node.role = node.role == "manager" ? "worker" : "manager";
    if (what == "availability") node.availability = dice.word({"active", "drain"});
    if (what == "label") node.labels["etcd"] = dice.word({"yes", "no"});
    if (what == "label") node.labels["seat"] = "a2";
    if (what == "crash" && task.wanted && task.node != nullptr) task.state = "failed";
    const Service added{fmt::format("other{}", swarm.services.size() + static_cast<std::size_t>(swarm.now))};
    if (what == "add") swarm.deploy(dice.percent(50) ? added : with_volume(added));
    if (what == "unpin") service.constraints.clear();
    if (what == "mount" && service.mounts.empty()) {
      service.mounts = {{"volume", "/new"}};
      service.homes.clear();
      for (const std::string& name : swarm.running_on(service)) service.homes.insert(&swarm.node(name));
    }
    if (what == "remove" && swarm.services.size() > 2) swarm.remove(service);
  });
  return event;
}

std::set<std::string> offers_in(const std::string& output) {
  std::set<std::string> offers;
  const std::string before = "accept the risk with --allow ";
  for (std::size_t at = output.find(before); at != std::string::npos; at = output.find(before, at + 1)) {
    std::string offer;
    std::istringstream(output.substr(at + before.size())) >> offer;
    offers.insert(offer);
  }
  return offers;
}

bool is_accepted(const std::string& harm, const std::set<std::string>& allowed) {
  const std::string kind = harm.substr(0, harm.find(' ')), name = harm.substr(kind.size() + 1);
  if (kind == "replica" || kind == "ingress") return allowed.contains(name);
  return allowed.contains(kind + ":" + name) ||
         (name == "etcd" && (allowed.contains("quorum:shop_etcd") || allowed.contains("unseen:shop_etcd")));
}

class RandomRun {
 public:
  explicit RandomRun(int seed) : dice_(seed), is_plain_(dice_.percent(40)), is_disturbed_(seed % 3 != 0) {}

  /// Returns true if the run has come to its end.
  bool check() {
    const std::string kind =
        dice_.word(with({"host", "label", "full", "global"}, is_plain_ ? Words() : Words{"loose", "managers"}));
    std::vector<Service> services = random_members(dice_, kind);
    for (const Service& service : random_services(dice_, is_plain_)) services.push_back(service);
    const std::vector<Node> entry = random_balancers(dice_, is_plain_);
    Machines lab(random_nodes(dice_, kind == "managers") + entry, services);
    const bool has_edge = !entry.empty() && dice_.percent(60);
    if (!is_plain_ && dice_.percent(15)) lab.swarm.node("b2").availability = "pause";
    const Words command = prepare(lab, has_edge ? kEdge : "");
    const Ended ended = operate(lab, command);
    INFO(story_);
    const bool has_ended = ended.code == 0 || ended.output.find("the migration is incomplete") != std::string::npos;
    // A member on a node without its data never catches up.
    const bool lacks_member = ended.output.find("for the command of --ready to succeed") != std::string::npos;
    CHECK((is_disturbed_ || (is_plain_ ? ended.code == 0 && allowed_.empty() : has_ended || lacks_member)));
    for (const Service& before : services)
      for (const Service& after : lab.swarm.services)
        if (has_ended && before.name == after.name) CHECK(before.policy == after.policy);
    return has_ended;
  }

 private:
  /// Only the spec knows an edge.
  Words prepare(Machines& lab, const std::string& edge) {
    lab.swarm.has_edge = !edge.empty();
    lab.before_look = [&] { maybe_disturb(lab, 2); };
    lab.after_change = [&](const std::string& change) {
      maybe_disturb(lab, change.starts_with("install") ? 10 : 3);
      return is_disturbed_ && dice_.percent(6);
    };
    if (dice_.percent(50)) {
      lab.write("cluster.toml", spec_of(random_target(dice_, lab.swarm, is_plain_), edge));
      return {"migrate", "--ready=synced"};
    }
    const std::vector<Node> all(lab.swarm.nodes.begin(), lab.swarm.nodes.end());
    if (dice_.percent(50)) {
      lab.swarm.quorums["galera"] = {2, {"a1", "b2", "c2"}};
      lab.write("cluster.toml", spec_of(all, "[quorums.galera]\nmembers = [\"a1\", \"b2\", \"c2\"]\n" + edge));
    } else if (!edge.empty()) {
      lab.write("cluster.toml", spec_of(all, edge));
    }
    const std::vector<Words> works{{"--reboot"}, {"--run=install 29.2.1"}, {"--run=install 29.2.1", "--reboot"}};
    return with({"maintain", "--ready=synced"}, dice_.one_of(works));
  }

  void maybe_disturb(Machines& lab, int chance) {
    if (is_disturbed_ && events_.size() < 3 && dice_.percent(chance)) events_.push_back(disturb(dice_, lab.swarm));
  }

  Ended operate(Machines& lab, const Words& command) {
    constexpr int kMostRuns = 20;
    Ended ended;
    for (int run = 0; run < kMostRuns; ++run) {
      Words arguments = command;
      for (const std::string& each : allowed_) arguments.push_back("--allow=" + each);
      ended = lab.run(arguments);
      story_ = fmt::format("{}\n{}\n{}\n{}", arguments, events_, lab.swarm.log, ended.output);
      INFO(story_);
      REQUIRE((ended.code == 0 || ended.code == 1 || ended.code == kKilled || (ended.code == 3 && is_disturbed_)));
      for (const std::string& harm : lab.swarm.harm) CHECK_MESSAGE(is_accepted(harm, allowed_), harm);
      std::set<std::string> offers = offers_in(ended.output);
      std::erase_if(offers, [](const std::string& offer) { return offer.starts_with("unchecked:"); });
      if (ended.code == kKilled)
        maybe_disturb(lab, 50);
      else if (!offers.empty() && is_disturbed_)
        allowed_.insert(dice_.one_of(offers));
      else if (!offers.empty())
        allowed_.merge(offers);
      else if (ended.output.find("To go on without the tasks") == std::string::npos)
        break;
    }
    return ended;
  }

  Dice dice_;
  bool is_plain_, is_disturbed_;
  std::set<std::string> allowed_;
  Words events_;
  std::string story_;
};

}  // namespace

TEST_CASE("no action of a random run does harm that the operator has not accepted") {
  const int runs = planner::test::cases(30);
  int ended = 0;
  for (int seed = 0; seed < runs; ++seed) {
    CAPTURE(seed);
    ended += RandomRun(seed).check() ? 1 : 0;
  }
  MESSAGE(ended, " of ", runs, " runs have ended");
  CHECK(ended > runs / 2);
}

}  // namespace cli::swarm_model
