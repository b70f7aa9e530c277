#pragma once
// An output format: its name, its file in `plan -o DIR`, and the function that prints it.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/emit/languages.hpp"
#include "planner/report/report.hpp"

namespace planner::emit {

enum class For { centralized, decentralized, both };

/// The analysis that an emitter needs.
enum class Needs { layout, stack, quorum, everything };

struct Emitter {
  std::string_view name;     // unique: "report-text"
  std::string_view file;     // in DIR; empty if `plan` does not write it
  std::string_view summary;  // one line, shown in NEXT.md and docs
  For control;               // the kinds of plan that have it
  Needs needs;
  bool executable;
  Printer<report::Report> emit;
  /// Returns why `plan` leaves the file out, "no node has an address"; empty if it writes it. Null: always written.
  std::string (*missing)(const model::Cluster& cluster) = nullptr;
};

/// All emitters in the order in which `plan` writes them.
std::span<const Emitter> all_emitters();

const Emitter* find_emitter(std::string_view name);

// Each function has its own file.
Terminal emit_report_text(const report::Report& report);
JsonText emit_report_json(const report::Report& report);
Markdown emit_report_markdown(const report::Report& report);
Yaml emit_stack_yaml(const report::Report& report);         // centralized
Terminal emit_stack_changes(const report::Report& report);  // how compose files were changed
Yaml emit_compose_yaml(const report::Report& report);
Yaml emit_edge_yaml(const report::Report& report);  // one service host of an edge
Shell emit_labels_script(const report::Report& report);
JsonText emit_labels_json(const report::Report& report);
Shell emit_bootstrap_script(const report::Report& report);
Shell emit_wireguard_script(const report::Report& report);
Shell emit_firewall_script(const report::Report& report);
Shell emit_services_script(const report::Report& report);  // decentralized
Shell emit_haproxy_script(const report::Report& report);
JsonText emit_route53_json(const report::Report& report);  // CloudFormation
Yaml emit_octodns_yaml(const report::Report& report);
JsonText emit_bunny_json(const report::Report& report);
Xml emit_diagram_svg(const report::Report& report);
Mermaid emit_diagram_mermaid(const report::Report& report);
Markdown emit_next_markdown(const report::Report& report);
JsonText emit_dns_json(const report::Report& report);
Csv emit_dns_csv(const report::Report& report);
Gdnsd emit_gdnsd_config(const report::Report& report);
Zone emit_gdnsd_zone(const report::Report& report);
Zone emit_powerdns_zone(const report::Report& report);

/// Returns why the plan has no tunnels; empty if it has.
std::string no_tunnels(const model::Cluster& cluster);
/// Returns why the plan has no services.sh, no haproxy.sh; empty if it has.
std::string missing_services_script(const model::Cluster& cluster);
std::string missing_edge_yaml(const model::Cluster& cluster);
std::string missing_haproxy_script(const model::Cluster& cluster);
/// Returns why the plan has no table of DNS answers, no gdnsd.conf, no powerdns.zone; empty if it has.
std::string missing_dns(const model::Cluster& cluster);
std::string missing_gdnsd(const model::Cluster& cluster);
std::string missing_powerdns(const model::Cluster& cluster);

/// Returns why the plan has no file for this DNS provider; empty if it has.
std::string missing_route53_json(const model::Cluster& cluster);
std::string missing_octodns_yaml(const model::Cluster& cluster);
std::string missing_bunny_json(const model::Cluster& cluster);

/// The TCP ports that the load balancers of haproxy.sh pass on, sorted.
std::vector<int> ports_of_haproxy(const model::Cluster& cluster);

}  // namespace planner::emit
