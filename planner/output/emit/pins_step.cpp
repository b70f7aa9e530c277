#include "planner/output/emit/pins_step.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/data_pins.hpp"
#include "planner/input/stackfile/mere_pin.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/report/steps/fix_lines.hpp"

namespace planner::emit {
namespace {

Markdown lines_for_missing_pins(const rules::Facts& facts) {
  const file_edits::WrittenInput input(facts);
  const advice::Edit pins = file_edits::missing_pins(input);
  if (pins.services.empty()) return "";
  std::vector<std::string> names;
  for (const auto& [index, edit] : pins.services) names.push_back(facts.cluster.services[index].name);
  Markdown text(
      "   **Swarm may start {} on a node that lacks the data.** Add the pins below, and plan again. "
      "If all nodes share a folder, list it as `shared` under `[stack]` instead.\n\n",
      text::folded(names, 6));
  for (const report::FixLines& snippet : report::lines_of(input, pins)) {
    std::string lines;
    for (const std::string& line : snippet.lines) lines += line + "\n";
    text += Markdown("   {}\n\n{}\n", snippet.lead, MarkdownLanguage::fenced(Markdown::of(snippet.language), lines, 3));
  }
  return text;
}

Markdown nodes_of_pins(const model::Cluster& cluster) {
  std::map<std::string, std::vector<std::string>> labels;  // The key is a host name.
  for (const model::Node& node : cluster.topology.nodes)
    for (const auto& [key, value] : cluster.topology.pools[node.pool].labels)
      if (stackfile::is_pin_label(key) && cluster.listed_labels.contains(key + "=" + value))
        labels[node.id].push_back(key);
  Markdown text;
  for (const auto& [node, keys] : labels)
    text += Markdown("   - {} gets {}.\n", markdown_code(node), text::enumerate(keys));
  return text.empty() ? text : "   These labels pin services to the nodes of their data:\n\n" + text + "\n";
}

}  // namespace

Markdown pins_step(const rules::Facts& facts, int number) {
  const Markdown pins = lines_for_missing_pins(facts) + nodes_of_pins(facts.cluster);
  if (pins.empty()) return "";
  return Markdown(
      "{}. Check where the data is.\n\n{}"
      "   If swarmplan chose the node, it is a guess. To keep data that exists, name the machine that has it under "
      "`[cluster.labels]`, and plan again. That machine must be a node of the Swarm, and `docker volume ls` there must "
      "show the volumes as `STACK_VOLUME`.\n\n",
      number, pins);
}

Markdown compose_down_step(const rules::Facts& facts, int number) {
  const stackfile::DataPlaces places(facts.stack);
  std::set<std::string> projects;
  for (const model::Service& service : facts.cluster.services)
    if (!service.as_written && places.of(service).reach == stackfile::DataReach::node)
      projects.insert(text::lower_case(service.stack.empty() ? facts.cluster.name : service.stack));
  if (facts.cluster.compose.empty() || projects.empty()) return "";
  Shell commands;
  for (const std::string& project : projects) commands += Shell("docker compose -p {} down\n", project);
  return Markdown(
      "{}. If Compose still runs this project, back up its data. Then stop it on that machine, so that "
      "no two containers write to one volume. Do not add `--volumes`, which deletes the data:\n\n{}\n",
      number, markdown_commands(commands, 1));
}

}  // namespace planner::emit
