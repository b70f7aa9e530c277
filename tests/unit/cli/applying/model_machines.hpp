// Runs `migrate --apply` and `maintain --apply` on a model of a Swarm. No command is executed, and a pause only lets
// time pass in the model.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/applying/surroundings.hpp"
#include "tests/support/outcome.hpp"
#include "tests/unit/cli/applying/model_answers.hpp"

namespace cli::swarm_model {

inline constexpr int kKilled = -9;

struct Ended {
  int code = 0;
  std::string output;  // both streams, with one blank for each run of white space
};

/// Makes a new folder the working folder, as long as it exists.
class Machines {
 public:
  Machines(const std::vector<Node>& nodes, const std::vector<Service>& services);

  Swarm swarm;
  std::string context = "a1";                     // The Docker client connects to this machine.
  std::map<std::string, std::string> reached_as;  // An entry redirects a name to another machine.
  /// Each argument of sh -c maps to a function that acts on a node, and returns the exit code. The commands "synced"
  /// and "install RELEASE" are built in.
  std::map<std::string, std::function<int(Node&)>> commands;
  std::set<std::string> unreachable_once;  // The connection fails once for a command that ends in one of these words.
  int refused_writes = 0;                  // So many further writes fail, as if the object had just changed.
  int lost_replies = 0;                    // So many further writes are made, and get no reply.
  std::function<void()> before_look = [] {};
  /// Gets each entry of the log. The program is killed if it returns true.
  std::function<bool(const std::string&)> after_change = [](const std::string&) { return false; };

  void write(const std::string& name, const std::string& content) const { folder_.write(name, content); }
  /// Adds --apply, and a timeout of 60 seconds if the command has one.
  Ended run(std::vector<std::string> arguments);
  /// Returns the names in the entries of the log that begin with this word, separated by blanks.
  std::string changed(const std::string& what) const;

 private:
  Node& machine(const std::string& name);
  void record(const std::string& what, const std::string& name);
  HttpReply answer(const Node& node, const HttpRequest& request);
  HttpReply write_to_swarm(const HttpRequest& request);
  void update_node(Node& node, const std::string& body);
  void update_service(Service& service, const std::string& body);
  Outcome run_on(Node& node, const Words& words);
  Outcome run_shell(Node& node, const std::string& command);
  void restart(Node& node);
  void join(Node& node);
  Surroundings surroundings();

  test::TemporaryFolder folder_;
  test::WorkingFolder working_{folder_.path};
  bool is_migrating_ = false;
  double seconds_left_over_ = 0;
};

/// Returns a node for each name, labelled as its spec says. A name begins with its zone; * marks a manager.
std::vector<Node> nodes(const std::string& names = "a1* b1* c1* a2 b2 c2", const Labels& labels = {});
std::vector<Node> balancers(const std::string& names);
std::vector<Node> drained(std::vector<Node> all);
/// Returns machines that have not joined.
std::vector<Node> outside(const std::string& names);
std::vector<Node> operator+(std::vector<Node> first, const std::vector<Node>& second);

/// These lines of a spec go with Swarm::has_edge.
inline const std::string kEdge = "[pop]\nkind = \"edge\"\nhome = [\"us\"]\np = { loadbalancer = 1 }\n";

inline const std::string kOnWorkers = "node.role == worker";

Service etcd(const std::string& name, const std::string& constraint, std::optional<int> replicas = 1);
/// Returns shop_etcd1 to shop_etcd3, pinned to a2, b2 and c2, followed by `more`.
std::vector<Service> pinned_etcd(const std::vector<Service>& more = {});
Service web(int replicas = 2);
Service with_volume(Service service);

}  // namespace cli::swarm_model
