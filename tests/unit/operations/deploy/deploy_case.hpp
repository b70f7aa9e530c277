// DeployCase is the fixture of these tests. It holds the answers of an engine and a request, and plans their deploy.
#pragma once

#include <list>
#include <map>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "planner/input/live/read_swarm.hpp"
#include "planner/operations/deploy/refusals.hpp"
#include "tests/unit/operations/deploy/service_body.hpp"

namespace planner::deploy::test {

using Names = std::vector<std::string>;

/// It equals each text that contains the words, so that a failed check prints the whole text.
struct Has {
  std::string words;

  friend bool operator==(const std::string& text, const Has& has) { return text.find(has.words) != std::string::npos; }
  friend std::ostream& operator<<(std::ostream& out, const Has& has) { return out << "a text with " << has.words; }
};

/// Returns the image with the digest of its first, second or a later build.
std::string built(const std::string& image, int build = 1);

/// Returns the request with which the client creates a network, secret or config of the stack shop.
Recorded object(const std::string& kind, const std::string& name, const Body& more = Body::object());

/// The Swarm has the managers n1 and n3 in the zone fra.a, and n2 in fra.b. Their addresses are 10.0.0.1 to 3.
class DeployCase {
 public:
  DeployCase();

  // ---- The Swarm. A test may edit the JSON that these methods return.

  Body& node(const std::string& name) { return nodes.at(name); }
  Body& stored(const std::string& name) { return services.at(name); }
  /// Creates or updates the service with the first build of its image, and leaves its tasks alone.
  Body& store(const Service& service, bool adds_digest = true);
  /// Adds a task with the stored spec. It is the newest, and has had its state since `clock`.
  Body& add_task(const std::string& service, const std::string& state, const std::string& node = "n1", int slot = 1);
  /// Stores the service, shuts its tasks down, and starts one on each of these nodes.
  void start(const Service& service, const Names& hosts = {"n1"}, bool adds_digest = true);
  /// Gives this state to the tasks that are meant to run, and makes Swarm give them up.
  void end_tasks(const std::string& service, const std::string& state);
  void remove(const std::string& service);
  void create(const Recorded& object);
  void set_update(const std::string& service, const std::string& state);

  live::SwarmAnswers answers() const;
  Swarm read() const;

  // ---- The request

  /// Sets the content of the services' stack, which is a stack file. A new stack comes after the others.
  RequestedStack& ask(const std::vector<Service>& wanted, const std::vector<Recorded>& objects = {});

  // ---- The decisions. Each call plans anew, and ends the life of earlier results.

  const Changes& plan();
  const ServiceChange& change(const std::string& name = "shop_web");
  /// Returns a line for each service that is sent, such as "update shop_web, restarts: image, ports".
  std::string actions();
  std::string list();
  std::string refusals();
  std::string unconfirmed();
  std::string notes();
  /// Returns "not refused", or else the offered values of --allow if the deploy passes with them, or else "refused".
  std::string way_out();
  /// Returns the spec that is sent for the service.
  Body sent(const std::string& name = "shop_web");

  std::map<std::string, Body> nodes, services;
  std::list<Body> tasks;
  std::map<std::string, Body> objects{{"network", Body::array()}, {"secret", Body::array()}, {"config", Body::array()}};
  std::string api_version = "1.51";
  int clock = 0;  // in seconds

  /// The registries have the first build of every image, unless one of these members says otherwise.
  std::map<std::string, int> builds;
  std::set<std::string> absent_images, private_images, images_on_engine;
  bool is_registry_down = false;

  /// The client has this login. The registries accept only `valid_login`.
  std::string login;
  const std::string valid_login = "eyJ1c2VybmFtZSI6Im1lIiwicGFzc3dvcmQiOiJvayJ9";  // me, ok
  const std::string wrong_login = "eyJ1c2VybmFtZSI6Im1lIiwicGFzc3dvcmQiOiJubyJ9";  // me, no

  Request request;
  Swarm swarm;      // as the last plan has read it
  Lookups lookups;  // of the last plan

 private:
  LookupAnswer answer_to(const Lookup& lookup) const;

  Changes changes_;
  int serial_ = 0;
};

}  // namespace planner::deploy::test
