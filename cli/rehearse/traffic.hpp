#pragma once
// Web servers that answer with a name, and clients that send requests all the time and record who answers.
#include <optional>
#include <string>
#include <vector>

namespace cli::inline rehearse {

struct Door {
  std::string network;  // its namespace, for `ip netns`
  std::string address;  // IPv4; with a name, of the DNS server
  int port = 0;
  std::string name = {};  // resolved for each request; empty: the address is the door's own
};

/// Answers every request with `name`, in a process of its own, which ends with this one.
void start_server(const Door& door, const std::string& name);

/// What the client of one door hears now.
struct Hearing {
  std::string name;  // of who answers; empty: nobody
  double since = 0;  // seconds of now(): the start of the first request that was answered so
  int times = 0;     // answers in a row; 0: none yet
};

/// One client for each door, each in a process of its own.
class Clients {
 public:
  explicit Clients(const std::vector<Door>& doors);
  ~Clients();
  Clients(const Clients&) = delete;
  Clients& operator=(const Clients&) = delete;

  /// Records the answers of the next `seconds`.
  void listen(double seconds);
  const std::vector<Hearing>& heard() const { return heard_; }

 private:
  void take(const std::string& line);

  std::vector<Hearing> heard_;  // by door
  int news_ = -1;
  std::string rest_;
};

}  // namespace cli::inline rehearse
