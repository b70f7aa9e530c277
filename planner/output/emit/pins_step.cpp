// Writes the steps of NEXT.md that keep each service with its local data.
#include <algorithm>
#include <map>
#include <set>

#include "embedded/data.md.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/data_pins.hpp"
#include "planner/input/stackfile/mere_pin.hpp"
#include "planner/output/emit/next_steps.hpp"
#include "planner/output/report/steps/fix_lines.hpp"

namespace planner::emit {
namespace {

namespace data_md = embedded::data_md;

Markdown lines_for_missing_pins(const rules::Facts& facts) {
  const file_edits::WrittenInput input(facts);
  const advice::Edit pins = file_edits::missing_pins(input);
  if (pins.services.empty()) return "";
  std::vector<std::string> names;
  for (const auto& [index, edit] : pins.services) names.push_back(facts.cluster.services[index].name);
  Markdown text = fill_in(data_md::missing_pins, "services"_is(text::folded(names, 6)));
  for (const report::FixLines& snippet : report::lines_of(input, pins)) {
    std::string lines;
    for (const std::string& line : snippet.lines) lines += line + "\n";
    text += fill_in(data_md::lines_of_pin, "place"_is(snippet.lead),
                    "lines"_is(MarkdownLanguage::fenced(Markdown::of(snippet.language), lines, 3)));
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
    text += fill_in(data_md::labels_of_node, "node"_is(markdown_code(node)), "labels"_is(text::enumerate(keys)));
  return text.empty() ? text : fill_in(data_md::pin_labels, "nodes"_is(text));
}

}  // namespace

void add_pins_step(Guide& guide, const rules::Facts& facts) {
  const Markdown pins = lines_for_missing_pins(facts) + nodes_of_pins(facts.cluster);
  if (pins.empty()) return;
  guide.add_step(data_md::pins);
  guide.text += pins + data_md::guessed_node;
}

void add_compose_down_step(Guide& guide, const rules::Facts& facts) {
  const stackfile::DataPlaces places(facts.stack);
  std::set<std::string> projects;
  for (const model::Service& service : facts.cluster.services)
    if (!service.as_written && places.of(service).reach == stackfile::DataReach::node)
      projects.insert(text::lower_case(service.stack.empty() ? facts.cluster.name : service.stack));
  if (facts.cluster.compose.empty() || projects.empty()) return;
  Shell commands;
  for (const std::string& project : projects) commands += Shell("docker compose -p {} down\n", project);
  guide.add_step(data_md::stop_compose, "commands"_is(markdown_commands(commands, 1)));
}

}  // namespace planner::emit
