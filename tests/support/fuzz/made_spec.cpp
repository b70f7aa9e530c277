#include "tests/support/fuzz/made_spec.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <vector>

#include "tests/support/fuzz/choices.hpp"

namespace planner::test {
namespace {

constexpr std::string_view kSections = R"(
<|[goals]
<|survive = { <zone|region|node> = <1|2> }>
<|survive_together = [{ zone = 1, node = 1 }]>
<|capacity = { <zone|node> = 1 }>
<|max_managers = <3|7>>
<|<|<|commit_latency = "50ms"|downtime = "1h"|edges = { region = 1 }|edge_rtt = "80ms">>>>
<|[domains.provider]
one = ["<PLACE>"]
<|two = ["<ZONE>"<|, "<REGION>">]>>
<|[availability]
<|region = { p = <1e-4|0|0.5|1> }>
node = { mtbf = "180d", mttr = "<2h|1y>" }>
<|[network]
<|wireguard_port = 51820>
<|mtu = <1420|1280|9000>>
<|ssh_from = "<192.0.2.0/24|2001:db8::/48>">>
<|[dns]
zone = "cdn.example"
<|records = [<"@"|"www", "*"|"a.b">]>
<|ttl = <0|60|86400>>
<|requests = <10|9000>>
<|servers = ["192.0.2.53"]>
<|domains = { "<shop.example|api.cdn.example>" = "<nearest|REGION>" }>
<|overrides = { <FR|africa|"203.0.113.0/24"> = ["<REGION>"] }>
<|check = { path = "/<health|up|TEXT>", port = <80|443> }>>
<|[residency]
data = ["<PLACE>"]
<|logs = ["<REGION>"]>
<||users = ["DE"]>>
<|[storage]
driver = "<s3|r2|local>"
<|bucket = "<files|TEXT>">
<|regions = ["<REGION>"]>>
<|[database]
engine = "<postgresql|cockroachdb>"
hosting = "<self|managed>"
<|regions = ["<REGION>"]|regions = ["<PLACE>", "<PLACE>"]>
<|failover = "<automatic|manual>">
<|backups = ["<REGION>"]>>
)";

constexpr std::string_view kService = R"(
image = "<box:1|traefik:v3.5|postgres:16|appwrite/appwrite>"
<replicas = <1|0|3|9>|per_zone = <1|2>|global = true>
<|||on = "<loadbalancer|manager>">
<||where = "node.labels.<disk == ssd|zone != <ZONE>|region == <REGION>>">
<|||max_per_node = 1|spread = ["region"]>
<|||edge = true>
<|reserve = { cpus = <0.5|3>, memory = "<64MiB|6GiB>" }>
<|ports = [<"80:80"|"22:22"|"53:53/udp"|{ target = 443, published = 443, mode = "host" }>]>
<||volumes = ["<data|/srv>:/data"]>
<|env = { A = "<TEXT><TEXT>" }>
<|command = ["<TEXT>"]>
<|update = { order = "start-first" }>
)";

struct SpecMaker {
  Choices choices;
  Grammar grammar{
      {"TEXT", R"(<a|$(canary)|`canary`|'; canary '|\"; canary \"|\ncanary\n|\nEND\n|\n```\n|\\|\u001b[2J>)"},
      {"PLACE", "<REGION|ZONE>"},
      {"MACHINE", R"(<|, cpus = <4|1>, memory = "8GiB"><|, labels = { disk = "ssd" }><|, requests = 900>)"}};
  std::string text = {};
  std::vector<std::string> regions = {}, zones = {}, edges = {};
  std::size_t addresses = choices.below(3);  // none, IPv4, IPv6
  bool located = choices.below(4) > 0;
  int nodes = 0;

  void add(std::string_view pattern) { text += choices.fill(pattern, grammar) + "\n"; }

  void add_pool(std::string_view role, std::size_t count) {
    std::vector<std::string> inner, outer;
    for (std::size_t i = 0; i < count && addresses > 0; ++i) {
      inner.push_back(fmt::format("\"{}{}\"", addresses == 1 ? "10.99.0." : "fd00::", ++nodes));
      outer.push_back(fmt::format("\"{}{}\"", addresses == 1 ? "198.51.100." : "2001:db8::", nodes));
    }
    const std::string listed =
        inner.empty() ? ""
                      : fmt::format(", address = [{}], public = [{}]", fmt::join(inner, ", "), fmt::join(outer, ", "));
    if (count > 0) add(fmt::format("{} = {{ count = {}{}<MACHINE> }}", role, count, listed));
  }

  void begin_place(const std::string& id) {
    add("[" + id + "]");
    if (located) add("location = { lat = <50.1|39|1.3|-34|90>, lon = <8.7|-77|104|151|-180> }");
  }

  void add_region(const std::string& id, bool swarm) {
    begin_place(regions.emplace_back(id));
    for (std::size_t zone = 1 + choices.below(2); zone > 0; --zone) {
      add("[" + zones.emplace_back(fmt::format("{}.z{}", id, zone)) + "]");
      const std::size_t managers = swarm ? (1 + choices.below(3)) % 3 : 0;
      add_pool("managers", managers);
      add_pool("loadbalancer", choices.below(2));
      add_pool(swarm ? "workers" : "services", choices.below(3) + (managers == 0 ? 1 : 0));
    }
  }

  void add_edge(const std::string& id) {
    begin_place(edges.emplace_back(id));
    const std::size_t home = choices.below(regions.size());
    add(fmt::format("kind = \"edge\"\nhome = [\"{}\"{}]\n[{}.a]", regions[home],
                    home == 0 ? "" : ", \"" + regions[choices.below(home)] + "\"", id));
    add_pool("loadbalancer", 1);
    add_pool("services", choices.below(2));
  }

  /// Links a place to at least one of the first regions.
  void add_links(const std::string& from, std::size_t first) {
    const std::size_t chosen = 1 + choices.below((std::size_t{1} << first) - 1);
    for (std::size_t to = 0; to < first; ++to)
      if ((chosen >> to & 1) != 0)
        add(fmt::format("[[links]]\nbetween = [\"{}\", \"{}\"]\n<|rtt_ms = <8|140|0|900>>\n<|p = 0.01>", from,
                        regions[to]));
  }
};

}  // namespace

std::string made_spec(std::string_view bytes) {
  SpecMaker maker{Choices(bytes)};
  Choices& choices = maker.choices;
  const bool swarm = choices.below(6) < 5;
  maker.add("[cluster]\n<|engine = \"<20.10|26.1|28.5|29.0>\">");
  if (swarm) maker.add("<||autolock = true>");
  constexpr std::array<const char*, 4> ids{"eu.fra", "us.iad", "eu.par", "sin"};
  for (const char* id : std::span(ids).first(1 + choices.below(ids.size()))) maker.add_region(id, swarm);
  maker.grammar["REGION"] = fmt::format("<{}>", fmt::join(maker.regions, "|"));
  maker.grammar["ZONE"] = fmt::format("<{}>", fmt::join(maker.zones, "|"));
  for (std::size_t edge = choices.below(3); edge > 0; --edge) maker.add_edge(fmt::format("pop.e{}", edge));
  if (choices.below(2) == 1) {
    for (std::size_t i = 1; i < maker.regions.size(); ++i) maker.add_links(maker.regions[i], i);
    for (const std::string& edge : maker.edges) maker.add_links(edge, maker.regions.size());
  }
  maker.add(kSections);
  for (std::size_t service = choices.below(4); service > 0; --service)
    maker.add(fmt::format("[services.s{}]{}", service, kService));
  return maker.text;
}

}  // namespace planner::test
