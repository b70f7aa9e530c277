#include "planner/commands/pipeline/rehearse_network.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/geodns/country_database.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/drills/booted.hpp"
#include "planner/commands/drills/network_layout.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/dns/dns_text.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::pipeline {
namespace {

std::vector<model::QuestionError> not_of_networks(const RehearsalQuestion& question) {
  std::vector<model::QuestionError> errors;
  const auto refuse = [&](model::Asking asked, const std::vector<std::string>& values) {
    if (!values.empty())
      errors.push_back({asked, values.front(), "a rehearsal of the network tries only losses", model::Asking::fail});
  };
  refuse(model::Asking::stop, question.stop);
  refuse(model::Asking::drain, question.drain);
  refuse(model::Asking::cut, question.cut);
  refuse(model::Asking::one_way, question.one_way);
  refuse(model::Asking::slow, question.slow);
  refuse(model::Asking::lossy, question.lossy);
  refuse(model::Asking::flap, question.flap);
  refuse(model::Asking::scale, question.scale);
  return errors;
}

/// Returns why no client of an edge could be served; empty if one can.
std::string network_refusal(const model::Cluster& layout, std::string_view file) {
  if (std::ranges::none_of(layout.topology.places, &model::Place::edge))
    return fmt::format("{}: no region is an edge, so there is no network between edges and their homes", file);
  const std::string missing = scripts::missing_haproxy_script(layout);
  return missing.empty() ? "" : fmt::format("{}: {}", file, missing);
}

std::vector<std::string> network_notes(const model::Cluster& whole, const model::Cluster& layout) {
  const int before = model::count_roles(whole.topology).total();
  const int after = static_cast<int>(layout.topology.nodes.size());
  if (before == after) return {};
  return {fmt::format("Booted were {} of {} nodes: {}a load balancer of each zone, and what passes packets on.", after,
                      before, model::managers_of(layout.topology).empty() ? "" : "all managers, ")};
}

/// The engines of these machines, and what joins them to a Swarm.
void add_swarm(const report::Report& report, drills::NetworkPlan& plan) {
  const model::Cluster& layout = report.facts.cluster;
  if (model::managers_of(layout.topology).empty()) {
    plan.notes.emplace_back("Web servers that name their region replace the services.");
    return;
  }
  plan.swarm.name = layout.name;
  plan.swarm.engines = drills::engines_of(layout);
  plan.swarm.bootstrap = scripts::emit_bootstrap_script(report);
  plan.swarm.images = {"rehearsal"};
  plan.notes.emplace_back(
      "One service of the Swarm replaces yours: its task on each load balancer names the region. Their ports are in "
      "mode host, so the routing mesh is not tested.");
}

/// Fast checks, because a drill waits for them, and of the port alone: where no home serves an edge, a check by HTTP
/// fails at the edge too, and DNS would send its clients on.
model::HealthCheck rehearsed_check(int port) { return {"", port, 2, 1, 2}; }

/// The clients of each edge find it through the files that `plan` writes for gdnsd.
void add_dns(report::Report& report, drills::NetworkPlan& plan) {
  model::Cluster& layout = report.facts.cluster;
  if (!layout.dns) return;
  layout.dns->providers.clear();
  layout.dns->check = rehearsed_check(plan.port);
  constexpr std::size_t networks_in_database = 250;
  std::string missing = dns::missing_gdnsd(layout);
  if (plan.edges.size() > networks_in_database) missing = "there are too many edges";
  if (!missing.empty()) {
    plan.notes.push_back(fmt::format("Clients know the load balancer of their edge. DNS is not tested: {}.", missing));
    return;
  }
  report.facts.dns = geodns::make_decision_table(layout);
  report.facts.endpoints = edges::endpoints_of(layout);
  drills::add_countries(layout, plan);
  std::vector<std::string_view> countries;
  std::vector<std::string> elsewhere;
  for (const drills::RehearsedEdge& edge : plan.edges) {
    countries.push_back(edge.country.empty() ? "AQ" : std::string_view(edge.country));
    if (edge.country.empty()) elsewhere.push_back(edge.id);
  }
  const geodns::DnsZone zone = geodns::make_zone(layout, *report.facts.dns, report.facts.endpoints);
  plan.dns = {dns::emit_gdnsd_config(report), dns::emit_gdnsd_zone(report), zone.name,
              geodns::country_database(countries), dns::checked_host(zone)};
  plan.notes.push_back(
      "Clients resolve the name again for each request, without the TTL. The DNS server runs gdnsd.conf with checks of "
      "the port every 2 s, and never fails.");
  if (!elsewhere.empty())
    plan.notes.push_back(
        fmt::format("DNS sends no country to {}: its clients ask it without DNS.", text::folded(elsewhere, 3)));
}

}  // namespace

PlannedNetworkRehearsal plan_network_rehearsal(std::string_view text, std::string_view file,
                                               const RehearsalQuestion& question, const model::InputFiles& inputs) {
  if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::spec, "rehearse"))
    return {false, {std::move(*refused)}, {}, {}};
  Opened opened = open_layout(text, file, inputs);
  if (!opened.cluster) return {false, std::move(opened.errors), {}, {}};
  if (!opened.compose.empty()) return {false, std::move(opened.compose), {}, {}};
  PlannedNetworkRehearsal planned{true, {}, not_of_networks(question), {}};
  report::Report report;
  report.facts.file = file;
  report.facts.cluster = drills::network_layout(*opened.cluster);
  const model::Cluster& layout = report.facts.cluster;
  if (const std::string refusal = network_refusal(layout, file); !refusal.empty())
    planned.errors.push_back({{}, "", refusal});
  if (!planned.errors.empty()) return planned;
  drills::NetworkPlan& plan = planned.plan;
  plan.name = layout.name;
  plan.file = file;
  plan.port = scripts::ports_of_haproxy(layout).front();
  plan.notes = network_notes(*opened.cluster, layout);
  drills::add_machines(layout, plan);
  add_swarm(report, plan);
  add_dns(report, plan);
  drills::add_network_drills(layout, question.fail, question.all, plan, planned.errors);
  planned.errors = model::visible(std::move(planned.errors));
  if (scripts::no_tunnels(layout).empty()) plan.wireguard = scripts::emit_wireguard_script(report);
  plan.haproxy = scripts::emit_haproxy_script(report);
  return planned;
}

std::string print_network_rehearsal(const drills::NetworkPlan& plan, const drills::NetworkSeen& seen,
                                    std::string_view format, int columns) {
  if (format == "json") return drills::emit_network_rehearsal_json(plan, seen);
  if (format == "junit") return drills::emit_network_rehearsal_junit(plan, seen);
  report::Story story = drills::network_rehearsal_story(plan, seen);
  story.columns = columns;
  return terminal_lines(report::story_text(story));
}

}  // namespace planner::pipeline
