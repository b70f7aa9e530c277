// Models a Swarm by the rules of swarmkit, and notices when an action loses a quorum, a last replica or data. It counts
// what runs after each action, and shares no code with the evaluator.
//
// Time passes in ticks of a second. A task starts in two ticks and stops in two; a reboot takes six. The sources in
// moby/swarmkit are manager/orchestrator (restart, update, global, constraintenforcer) and manager/scheduler.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace cli::swarm_model {

using Words = std::vector<std::string>;
using Labels = std::map<std::string, std::string>;

inline constexpr int kNever = 1'000'000;

struct Node {
  std::string name;  // It begins with its zone.
  std::string id = {}, role = "worker", availability = "active", engine = "28.5.1";
  Labels labels = {};
  bool up = true;
  bool listed = true;  // The node appears in `docker node ls`.
  bool member = true;  // The node's engine belongs to the Swarm.
  int boots = 0, back_at = 0, version = 1;

  bool is_ready() const { return up && member && listed; }
  bool is_balancer() const { return labels.contains("role") && labels.at("role") == "loadbalancer"; }
  /// The zone u is in the region us, and all others are in eu.
  std::string region() const { return name.starts_with('u') ? "us" : "eu"; }
};

struct UpdatePolicy {
  int parallelism = 1;
  std::string order = "stop-first", failure_action = "pause";

  bool operator==(const UpdatePolicy&) const = default;
};

struct Service {
  std::string name;
  std::string image = "shop/web:1";
  std::optional<int> replicas = 1;  // nullopt for a global service
  Words constraints = {};
  int per_node = 0;
  std::vector<std::pair<std::string, std::string>> mounts = {};  // the type and the target; each holds data
  Words arguments = {};
  UpdatePolicy policy = {};
  std::optional<int> restarts = {};  // A task is replaced at most this often.
  bool spread = false;
  bool health = false;  // A health check passes once the task is warm.
  int delay = 0;        // between two tasks of an update
  int warm_up = 0;      // A task serves, or has caught up, so long after its start.
  Words start_on = {};
  Labels labels = {};

  int forced = 0, version = 1, next_at = 0;
  std::string update = {};
  std::set<const Node*> homes = {};  // These nodes have the data of the service.
};

struct Task {
  Service* service = nullptr;
  int number = 0, slot = 0, forced = 0, since = 0;
  Node* node = nullptr;
  std::string state = "pending";
  bool wanted = true;
  int tries = 0;
  bool blamed = false;  // An action of the program stopped the task that this one replaces.
};

struct Quorum {
  int needs = 0;
  Words members;  // the names of services or nodes
};

struct Swarm {
  Swarm(const std::vector<Node>& machines, const std::vector<Service>& stack);
  Swarm(const Swarm&) = delete;
  Swarm& operator=(const Swarm&) = delete;

  std::list<Node> nodes;
  std::list<Service> services;
  std::list<Task> tasks;
  std::map<std::string, Quorum> quorums;
  bool has_edge = false;  // An edge outside the Swarm has its only home in the region us.
  int now = 0;
  /// Each entry is a kind and a name: "quorum swarm", "quorum etcd", "replica shop_web", "data shop_db", "gap
  /// shop_web", "undrained a2", "ingress entry", or "dns u1" for a load balancer that is taken from its clients for
  /// good.
  std::set<std::string> harm;
  Words log;  // of the program's actions, such as "drain a2"
  bool update_is_blamed = false;

  Node& node(const std::string& name_or_id);
  Service& service(const std::string& name);
  void deploy(const Service& service);
  void remove(const Service& service);

  bool has_quorum() const;
  const Node* leader() const;
  Words running_on(const Service& service) const;
  /// Returns false if the node has a task of a quorum that lacks its data, or has not caught up.
  bool has_caught_up(const Node& node) const;

  /// Makes a change, and blames the program for what is lost. With `for_good`, no stopped task comes back.
  void by_program(const std::function<void()>& change, bool for_good = false);
  void by_others(const std::function<void()>& change);
  void tick();

 private:
  std::vector<Task*> tasks_of(const Service& service);
  bool serves(const Task& task) const;
  static bool serves_clients(const Node& node);
  bool is_member(const Service& service) const;
  int members_of(const std::string& name) const;
  std::set<std::string> what_holds() const;
  Task& add_task(Service& service, int slot);
  Node* choose_node(const Service& service);
  void start_global(Service& service);
  void stop(Task& task) const;
  void stop_misplaced(bool blamed);
  void advance(Task& task);
  void roll(Service& service);
  void roll_start_first(Service& service);

  int tasks_made_ = 0;
};

}  // namespace cli::swarm_model
