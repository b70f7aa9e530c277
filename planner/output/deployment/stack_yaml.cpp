// stack.yml: the written stack, below a comment that says how to deploy it.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>

#include "planner/base/catalogue/data_ports.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/last_day.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/output/deployment/listed_stacks.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/stack_settings.hpp"
#include "planner/output/deployment/written_stack.hpp"
#include "planner/output/report/story/yaml_head.hpp"
#include "planner/rules/rule.hpp"

namespace planner::deployment {
namespace {

std::vector<std::string> names_of(const std::vector<model::ComposeFile>& files) {
  std::vector<std::string> names;
  for (const model::ComposeFile& file : files) names.push_back(file.name);
  return names;
}

/// Docker alone takes a secret or config only from a file.
void add_inline_objects(const rules::Facts& facts, std::vector<std::string>& lines) {
  std::vector<std::string> names;
  for (const model::InlineObject& object : input_of(facts.cluster).outside.inline_objects)
    names.push_back(fmt::format("the {} {}", object.kind, object.key));
  if (!names.empty())
    lines.push_back(
        fmt::format("swarmplan deploy creates {}, which Docker alone expects to exist.", text::enumerate(names)));
}

std::vector<std::string> head(const rules::Facts& facts, const WrittenStack& written) {
  std::vector<std::string> lines = report::head_lines(facts);
  const model::StackSource* source = model::find_stack(facts.cluster, "");
  const bool is_listed = source != nullptr && !source->of_cluster;
  const std::string file = is_listed ? planned_file_of(*source) : "stack.yml";
  lines.emplace_back("Run labels.sh, and then swarmplan deploy.");
  if (!written.has_stand_ins) {
    lines.emplace_back(reads_files(facts.stack)
                           ? "To use Docker alone, run this in the folder of the spec, where relative paths begin:"
                           : "To use Docker alone, run this on a manager:");
    lines.push_back(
        reads_files(facts.stack)
            ? fmt::format("  docker stack deploy{} -c - {} < {}, with the path of this file", login_option(facts.stack),
                          facts.stack.name, file)
            : fmt::format("  docker stack deploy{} -c {} {}", login_option(facts.stack), file, facts.stack.name));
  }
  for (std::string& line : variables_note(facts, written)) lines.push_back(std::move(line));
  if (!facts.cluster.compose.empty())
    lines.push_back(fmt::format("Taken from {}: {}; swarmplan stack {}{} --explain lists each.",
                                fmt::join(names_of(facts.cluster.compose), ", "),
                                changes_in_short(facts.cluster, facts.stack), spec_name(facts),
                                is_listed ? " --stack " + source->name : ""));
  lines.emplace_back(
      "By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm");
  lines.emplace_back("watches each new task for 30s and rolls back if one fails.");
  if (!objects_to_create(facts, "secret").empty() || !objects_to_create(facts, "config").empty())
    lines.emplace_back("The secrets and configs named at the end must exist before it is deployed.");
  add_inline_objects(facts, lines);
  return lines;
}

/// The comments that say how the members of a quorum are updated, by the file and the line to which they apply.
using UpdateNotes = std::map<std::pair<int, int>, std::string>;

UpdateNotes update_notes(const model::Cluster& cluster) {
  UpdateNotes notes;
  const auto add = [&](std::size_t file, const std::vector<text::Allowance>& comments) {
    for (const text::Allowance& each : comments) {
      if (each.rule != rules::rule_name(rules::RuleId::update_restarts_all_members) ||
          !text::is_in_force(each, cluster.today))
        continue;
      for (const int line : {each.where.line, each.where.line + 1})
        notes[{file == 0 ? each.where.file : static_cast<int>(file), line}] =
            fmt::format("swarmplan: allow {} because {}", each.rule, each.reason);
    }
  };
  add(0, cluster.allowances);
  for (std::size_t file = 1; file < cluster.compose_source.allowances.size(); ++file)
    add(file, cluster.compose_source.allowances[file]);
  return notes;
}

/// Whoever deploys this file needs them as much as whoever edits its sources.
yaml::YamlValue with_update_notes(yaml::YamlValue tree, const UpdateNotes& notes) {
  yaml::YamlValue* services = yaml::value_in(tree, "services");
  if (services == nullptr) return tree;
  for (yaml::YamlField& service : services->entries)
    for (yaml::YamlField& entry : service.value.entries) {
      const auto note = notes.find({entry.where.file, entry.where.line});
      if (entry.key == "image" && note != notes.end()) entry.comment.push_back(note->second);
    }
  return tree;
}

/// The long form of a port has no address, so a comment keeps what 0.0.0.0 has said about a data port.
void mark_public_ports(yaml::YamlValue& tree, const model::Cluster& cluster) {
  std::set<text::SourceRange> ports;
  for (const model::Service& service : cluster.services)
    for (const model::PortMapping& port : service.ports)
      if (port.may_be_public && catalogue::is_data_port(service, port)) ports.insert(port.where);
  if (ports.empty()) return;
  for (yaml::YamlField& service : yaml::mapping_in(tree, "services").entries)
    if (yaml::YamlValue* list = yaml::value_in(service.value, "ports"))
      for (yaml::YamlValue& port : list->items)
        if (!port.entries.empty() && ports.contains(port.where))
          port.entries.front().comment = {"swarmplan: allow port-misread because its source has the address 0.0.0.0"};
}

}  // namespace

std::string emit_judged_stack(const report::Report& report) {
  return yaml_document(judged_stack(report.facts).tree).text();
}

Yaml emit_stack_yaml(const report::Report& report) {
  WrittenStack written = written_stack(report.facts);
  const Yaml comments = comment_block(head(report.facts, written));
  mark_public_ports(written.tree, report.facts.cluster);
  return comments + yaml_document(with_update_notes(std::move(written.tree), update_notes(report.facts.cluster)));
}

}  // namespace planner::deployment
