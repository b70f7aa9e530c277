#include "tests/unit/analysis/application/busy_application.hpp"

#include <fmt/format.h>

#include <random>

namespace planner::test {
namespace {

class BusyDrawer {
 public:
  explicit BusyDrawer(std::uint64_t seed) : engine_(seed) {}

  BusyApplication draw() {
    drawn_.goal = one_in(4);
    const int regions = 1 + below(4);
    for (int region = 0; region < regions; ++region)
      for (int zones = regions == 1 ? 3 : 1 + below(2); zones > 0; --zones)
        add_zone(fmt::format("r{}", region), fmt::format("r{}.z{}", region, zones));
    if (regions > 1 && one_in(2))
      for (int region = 1; region < regions; ++region)
        add_to_both(fmt::format("[[links]]\nfrom = \"r{}\"\nto = [\"r{}\"]\n", region, below(region)));
    drawn_.stack = "version: '3.8'\nservices:\n";
    for (int number = 1 + below(4); number > 0; --number) add_service(std::string(1, static_cast<char>('a' + number)));
    drawn_.stack += volumes_.empty() ? "" : "volumes:\n" + volumes_;
    if (one_in(5)) add_to_both(fmt::format("[quorums.q]\nservices = [\"b\"]\n{}", one_in(3) ? "needs = 1\n" : ""));
    if (one_in(12))
      add_to_both("[database]\nengine = \"postgresql\"\nregions = [\"r0\"]\n");
    else if (zones_.size() == 5)
      add_to_both(
          fmt::format("[database]\nengine = \"postgresql\"\nregions = [\"r0\", \"{}\"]\nfailover = \"automatic\"\n",
                      zones_.back()));
    if (drawn_.goal) add_to_both("[goals]\napplication = { zone = 1 }\n");
    add_to_both("[cluster]\nengine = \"28.5\"\n[stack]\ncompose = \"stack.yml\"\nshared = [\"/pool\"]\n");
    return std::move(drawn_);
  }

 private:
  int below(int end) { return static_cast<int>(engine_() % static_cast<std::uint64_t>(end)); }
  bool one_in(int cases) { return below(cases) == 0; }
  const std::string& one_of(const std::vector<std::string>& names) { return names[engine_() % names.size()]; }
  void add_to_both(const std::string& text) {
    drawn_.spec += text;
    drawn_.smaller += text;
  }

  void add_zone(const std::string& region, const std::string& zone) {
    drawn_.domains[region] = "region";
    drawn_.domains[zone] = "zone";
    zones_.push_back(zone);
    add_to_both(fmt::format("[{}]\n", zone));
    if (one_in(5)) {
      drawn_.pools = true;
      add_to_both(fmt::format("workers = {{ min = {}, max = 4, cpus = 4 }}\n", below(3)));
    }
    add_to_both("nodes = [\n");
    for (int left = 2 + below(2), first = left; left > 0; --left) {
      const bool manager = left == first && (zones_.size() <= 3 || one_in(3));
      const bool balancer = !manager && drawn_.hosts.size() > 1 && one_in(5);
      const std::string& name = drawn_.hosts.emplace_back(fmt::format("h{}", drawn_.hosts.size()));
      const std::string line = fmt::format("{{ hostname = \"{}\", role = \"{}\", cpus = {} }},\n", name,
                                           manager    ? "manager"
                                           : balancer ? "loadbalancer"
                                                      : "worker",
                                           2 + 2 * below(3));
      if (!manager && !balancer) workers_.push_back(name);
      const bool leaves = !manager && !balancer && drawn_.leaving.empty() && workers_.size() > 1;
      if (leaves) drawn_.leaving = name;
      drawn_.spec += line;
      drawn_.smaller += leaves ? "" : line;
    }
    add_to_both("]\n");
  }

  /// Chooses random mounts and returns the items of the service's `volumes` list.
  std::string draw_mount(const std::string& name, BusyService& service) {
    const auto volume = [&](DataLocation data, const std::string& definition) {
      service.data = data;
      volumes_ += fmt::format("  of-{}: {{{}}}\n", name, definition);
      return fmt::format("'of-{}:/data'", name);
    };
    const auto path = [&](DataLocation data, const char* entry) {
      service.data = data;
      return std::string(entry);
    };
    switch (below(20)) {
      case 0: return volume(DataLocation::on_node, "");
      case 1: return volume(DataLocation::on_node, "driver_opts: {type: none, o: bind, device: /srv/x}");
      case 2: return volume(DataLocation::everywhere, "driver_opts: {type: nfs, o: addr=192.0.2.9, device: ':/x'}");
      case 3:
        service.server = one_of(drawn_.hosts);
        return volume(DataLocation::on_server,
                      fmt::format("driver_opts: {{type: nfs, o: addr={}, device: ':/x'}}", service.server));
      case 4: return volume(DataLocation::in_zone, "driver: rexray/ebs");
      case 5: return volume(DataLocation::somewhere, "driver: acme/store");
      case 6: return path(DataLocation::on_node, "'/srv/x:/data'");
      case 7: return path(DataLocation::everywhere, "'/pool/x:/data'");
      case 8: return path(DataLocation::everywhere, "'/mnt/cephfs/x:/data'");
      case 9: return path(DataLocation::nothing, "'/srv/x:/data:ro', '/var/run/docker.sock:/var/run/docker.sock'");
      case 10: return path(DataLocation::nothing, "{type: tmpfs, target: /data}");
      default: return "";
    }
  }

  std::string draw_placement(bool global) {
    std::string placement = "constraints: [node.role == worker";
    if (const int pin = below(8); pin == 0)
      placement += ", node.hostname == " + one_of(workers_);
    else if (pin == 1)
      placement += ", node.labels.zone == " + one_of(zones_);
    else if (pin == 2)
      placement += ", node.labels.region != r0";
    placement += "]";
    if (global) return placement;
    if (one_in(4)) placement += fmt::format(", max_replicas_per_node: {}", 1 + below(2));
    constexpr const char* kSpreads[] = {"{spread: node.labels.zone}", "{spread: node.labels.region}",
                                        "{spread: node.labels.region}, {spread: node.labels.zone}"};
    return one_in(3) ? placement : fmt::format("{}, preferences: [{}]", placement, kSpreads[below(3)]);
  }

  void add_service(const std::string& name) {
    const bool global = one_in(8);
    std::string deploy = global ? "mode: global" : fmt::format("replicas: {}", one_in(3) ? 1 : 1 + below(5));
    deploy += fmt::format(", placement: {{{}}}", draw_placement(global));
    if (one_in(2)) deploy += fmt::format(", resources: {{reservations: {{cpus: '{}'}}}}", global ? 1 : 1 + below(3));
    if (one_in(12)) deploy += one_in(2) ? ", restart_policy: {condition: none}" : ", restart_policy: {max_attempts: 1}";
    const std::string mount = draw_mount(name, drawn_.services[name]);
    drawn_.stack +=
        fmt::format("  {0}:\n    image: example/{0}:1\n    volumes: [{1}]\n    deploy: {{{2}}}\n", name, mount, deploy);
    if (one_in(10)) drawn_.stack += "    ports: [{target: 80, published: 8080, mode: host}]\n";
  }

  std::mt19937_64 engine_;
  BusyApplication drawn_;
  std::vector<std::string> zones_, workers_;
  std::string volumes_;
};

}  // namespace

BusyApplication draw_busy_application(std::uint64_t seed) { return BusyDrawer(seed).draw(); }

}  // namespace planner::test
