#include "tests/support/fuzz/made_inputs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <vector>

#include "cli/arguments/help.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/compare_swarm.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"
#include "planner/commands/pipeline/rebalance_swarm.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/output/report/json/snapshot_json.hpp"
#include "planner/output/report/report_formats.hpp"
#include "tests/support/fuzz/choices.hpp"
#include "tests/support/repository.hpp"

namespace planner::test {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 10> kNames{
    "a", "b", "eu-1", "EU-1", "us.west", "a b", "$x", "\"", "\x1b[2J", "",
};
constexpr std::array<std::string_view, 6> kKeys{"zone", "region", "rack", "role", "disk", "worker-zone"};
constexpr std::array<std::string_view, 4> kStates{"ready", "down", "unknown", "disconnected"};
constexpr std::array<std::string_view, 3> kAvailabilities{"active", "drain", "pause"};
constexpr std::array<std::string_view, 6> kConstraints{"node.role == worker",       "node.labels.zone == a",
                                                       "node.labels.zone != eu-1",  "node.hostname == n0",
                                                       "node.platform.os == linux", "nonsense"};

Json made_node(Choices& choices, std::size_t number) {
  Json node{
      {"ID", fmt::format("id{}", number)},
      {"Spec", {{"Role", choices.below(2) == 0 ? "manager" : "worker"}, {"Availability", choices.of(kAvailabilities)}}},
      {"Description",
       {{"Hostname", choices.below(8) == 7 ? choices.of(kNames) : fmt::format("n{}", number)},
        {"Platform", {{"Architecture", "x86_64"}, {"OS", choices.below(8) == 7 ? "windows" : "linux"}}},
        {"Resources", {{"NanoCPUs", 1'000'000'000 * choices.below(9)}, {"MemoryBytes", choices.below(9) << 30}}}}},
      {"Status", {{"State", choices.of(kStates)}, {"Addr", fmt::format("10.0.0.{}", choices.below(256))}}}};
  for (std::size_t labels = choices.below(4); labels > 0; --labels)
    node["Spec"]["Labels"][choices.of(kKeys)] = choices.of(kNames);
  if (node["Spec"]["Role"] == "manager")
    node["ManagerStatus"] = {{"Leader", number == 0 && choices.below(2) == 0},
                             {"Reachability", choices.below(4) == 3 ? "unreachable" : "reachable"}};
  return node;
}

Json made_service(Choices& choices, std::size_t number) {
  Json service{{"ID", fmt::format("s{}", number)}, {"Spec", {{"Name", fmt::format("shop_s{}", number)}}}};
  Json& spec = service["Spec"];
  spec["TaskTemplate"]["ContainerSpec"]["Image"] = choices.below(8) == 7 ? choices.of(kNames) : "box:1";
  if (choices.below(2) == 0) spec["Labels"]["com.docker.stack.namespace"] = "shop";
  if (choices.below(4) == 3)
    spec["Mode"]["Global"] = Json::object();
  else
    spec["Mode"]["Replicated"]["Replicas"] = choices.below(12);
  for (std::size_t rules = choices.below(3); rules > 0; --rules)
    spec["TaskTemplate"]["Placement"]["Constraints"].push_back(choices.of(kConstraints));
  if (choices.below(2) == 1)
    spec["TaskTemplate"]["Placement"]["Preferences"].push_back(
        Json{{"Spread", {{"SpreadDescriptor", "node.labels." + choices.of(kKeys)}}}});
  if (choices.below(4) == 3)
    spec["EndpointSpec"]["Ports"].push_back(Json{{"TargetPort", 80},
                                                 {"PublishedPort", 8000 + choices.below(9)},
                                                 {"Protocol", "tcp"},
                                                 {"PublishMode", "ingress"}});
  return service;
}

bool steers_a_terminal(std::string_view text) {
  return std::ranges::any_of(text, [](char c) { return (c >= 0 && c < 0x20 && c != '\n') || c == 0x7F; });
}

/// snapshot, stack --from-live and rebalance.
std::string broken_by_other_commands(std::string_view dump) {
  const std::string snapshot = report::make_snapshot(std::array{std::string(dump)}, false).text;
  if (steers_a_terminal(snapshot) || !(snapshot.empty() || Json::accept(snapshot))) return "a snapshot that is no JSON";
  const std::string stack = pipeline::write_live_stack(dump, "dump.json", "shop").content;
  if (steers_a_terminal(stack) || !(stack.empty() || yaml::read_yaml(stack, "stack.yml").root))
    return "a stack that is no YAML";
  return steers_a_terminal(pipeline::rebalance(dump, "dump.json", "text").content) ? "a control character in rebalance"
                                                                                   : "";
}

}  // namespace

std::string made_dump(std::string_view bytes) {
  Choices choices(bytes);
  Json dump = Json::array();
  const std::size_t nodes = 1 + choices.below(12), services = choices.below(4);
  for (std::size_t i = 0; i < nodes; ++i) dump.push_back(made_node(choices, i));
  for (std::size_t i = 0; i < services; ++i) {
    dump.push_back(made_service(choices, i));
    for (std::size_t slot = choices.below(5); slot > 0; --slot)
      dump.push_back({{"ID", fmt::format("t{}-{}", i, slot)},
                      {"ServiceID", fmt::format("s{}", i)},
                      {"NodeID", fmt::format("id{}", choices.below(nodes + 1))},
                      {"Slot", slot},
                      {"DesiredState", "running"},
                      {"Status", {{"State", choices.below(4) == 3 ? "pending" : "running"}}}});
  }
  return dump.dump();
}

std::string changed_dump(std::string_view bytes) {
  static const Json kWhole = Json::parse(read_file(repository("tests/data/fuzz/examples/live/shop.json")));
  static const Json kValues =
      Json::parse(R"([null, 0, -1, 1, 65536, 2147483648, 9223372036854775807, 1e300, 0.5, true, [], {},
      "", "a", "A", "a.b", "a b", "$x", "{{x}}", "{index}", "\"", "#", "a\nb", "\u001b[2J", "\u202e", "\u00e4", "n1", "s1", "down",
      "manager", "host", "0.0.0.0/0", "10.20.0.1", "::1", "9999-12-31T23:59:59Z", "node.labels.", "node.id == n4", "1.13"])");
  Choices choices(bytes);
  Json dump = kWhole;
  for (int changes = 0; changes < 8 && !choices.ended(); ++changes) {
    Json* value = &dump[choices.below(dump.size())];
    while (value->is_structured() && !value->empty() && choices.below(16) != 0)
      value = &*std::next(value->begin(), static_cast<std::ptrdiff_t>(choices.below(value->size())));
    const Json& other = kValues[choices.below(kValues.size())];
    if (value->is_object() && other.is_string())
      (*value)[other.get<std::string>()] = choices.of(kNames);
    else if (value->is_array() && !value->empty() && other.is_string())
      value->push_back(Json(value->front()));
    else
      *value = other;
  }
  return dump.dump();
}

std::string broken_by_dump(std::string_view text, bool any_values) {
  constexpr int kMostReplicas = 1000;  // more take minutes with sanitizers
  pipeline::Opened opened = pipeline::open_dump(text, "dump.json", {});
  const auto is_large = [](const model::Service& service) { return service.count() > kMostReplicas; };
  if (opened.cluster && std::ranges::any_of(opened.cluster->services, is_large)) return "";
  const pipeline::Assessed assessed = pipeline::assess(std::move(opened), "dump.json", {}, {});
  if (!assessed.report) return assessed.errors.empty() ? "a dump was refused without a word" : "";
  const std::string report = report::emit_report_text(*assessed.report);
  if (report != report::emit_report_text(
                    *pipeline::assess(pipeline::open_dump(text, "dump.json", {}), "dump.json", {}, {}).report)
                    .text())
    return "not the same bytes twice";
  if (steers_a_terminal(report)) return "a control character in the report";
  if (!Json::accept(report::emit_report_json(*assessed.report).text())) return "report.json is no JSON";
  const model::Topology& topology = assessed.report->facts.cluster.topology;
  if (!topology.domains.empty()) {
    pipeline::WhatIf question{{topology.domains.front().id}, {}, {}, ""};
    question.seeds = 2;
    if (pipeline::simulate(text, "dump.json", question, "text", {}).content.empty()) return "simulate prints nothing";
  }
  if (const std::string broken = broken_by_other_commands(text); !broken.empty()) return broken;
  const pipeline::Imported imported = pipeline::import_swarm(text, "dump.json", {});
  if (!imported.findings.empty()) return "";
  for (const text::Finding& finding : imported.to_mend)
    if (!any_values || finding.rule == "invalid-syntax")
      return "import prints a spec that is refused: " + finding.message;
  const pipeline::DriftAnswer drift = pipeline::find_drift({{"spec.toml", imported.spec}, {"dump.json", text}});
  return steers_a_terminal(drift.content) ? "a control character in drift" : "";
}

std::string broken_by_arguments(std::string_view bytes) {
  static const std::vector<cli::CommandDescription> commands = cli::describe_program().commands;
  constexpr std::array<std::string_view, 12> values{"-",   "a.toml", "",   "text",        "json",    "a:b",
                                                    "a,b", "0",      "-1", "99999999999", "\x1b[2J", "--"};
  Choices choices(bytes);
  std::vector<std::string> arguments;
  const cli::CommandDescription& command = commands[choices.below(commands.size())];
  if (choices.below(8) != 7) arguments.push_back(command.name);
  while (!choices.ended() && arguments.size() < 40) {
    const std::size_t what = choices.below(4);
    if (what == 0 || command.options.empty()) arguments.push_back(choices.of(values));
    if (what == 0 || command.options.empty()) continue;
    const std::string& option = command.options[choices.below(command.options.size())].names.front();
    arguments.push_back(what == 3 ? option + "=" + choices.of(values) : option);
  }
  const cli::Parsed parsed = cli::parse_arguments(arguments);
  const int code = cli::number_of(parsed.exit_code);
  if (code != 0 && code != 2) return "another exit code than 0 and 2";
  if ((code == 2) == parsed.err.empty()) return "refused without a word, or accepted with one";
  return steers_a_terminal(parsed.err.text()) ? "a control character in a message" : "";
}

}  // namespace planner::test
