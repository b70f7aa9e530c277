// Distinguishes each file of a plan from somebody else's file of the same name.
#include <algorithm>
#include <array>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/output/deployment/deploy_record.hpp"

namespace planner::pipeline {
namespace {

struct Head {
  std::string_view ending;   // of the file's name
  int lines;                 // the pattern is within this number of lines from the top
  std::string_view pattern;  // how the file begins; * stands for any text
};

constexpr auto kHeads = std::to_array<Head>({
    {".sh", 20, "#!/usr/bin/env bash\n* Printed by swarmplan"},
    {".yml", 1, "# Printed by swarmplan"},
    {".yaml", 1, "# Printed by swarmplan"},
    {"cloud-init.yaml", 2, "#cloud-config\n* Printed by swarmplan"},
    {"machines.auto.tfvars.json", 2, "{\n  \"machines\": {\n"},
    {"deploy.json", 2, "{\n  \"swarmplan_record\": "},
    {".gitattributes", 1, "# Printed by swarmplan"},
    {".conf", 1, "# Printed by swarmplan"},
    {"powerdns.zone", 1, "; Printed by swarmplan"},
    {"gdnsd.zone", 1, "; *, printed by swarmplan: "},
    {"NEXT.md", 1, "# *: what to do next\n"},
    {"RUNBOOK.md", 1, "# *: what to do in an outage\n"},
    {"report.json", 6,
     "{\n  \"cluster\": {\n    \"name\": *\n    \"topology\": *\n    \"nodes\": {\n      \"manager\": "},
    {"report.html", 5, "<!DOCTYPE html>\n*<meta name=\"generator\" content=\"swarmplan\">"},
    {"dns.json", 4, "{\n  \"names\": *\n  \"ttl\": *\n  \"failover_s\": "},
    {"dns.csv", 1, "country,choice,region,km\n"},
    {"route53.json", 3, "{\n  \"AWSTemplateFormatVersion\": *Printed by swarmplan"},
    {"bunny.json", 14,
     "{\n  \"Domain\": *\n  \"Records\": [\n    {\n      \"Type\": *\"SmartRoutingType\": "
     "*\"MonitorType\": *\"Comment\": "},
    {"diagram.svg", 100, "<svg *</title>\n<style>\n*.sea{*</style>\n<rect class=\"page\" "},
    {"diagram.mmd", 2, "flowchart TB\n  subgraph p0[\""},
    {"diagram.mmd", 2, "flowchart TB\n  p0[\""},
    {"diagram.mmd", 2, "flowchart TB\n  none[\"no place\"]"},
});

std::string_view first_lines(std::string_view text, int lines) {
  std::size_t end = 0;
  for (; lines > 0 && end < text.size(); --lines) end = std::min(text.find('\n', end), text.size() - 1) + 1;
  return text.substr(0, end);
}

bool begins_like(std::string_view text, std::string_view pattern) {
  if (!text.starts_with(pattern.substr(0, pattern.find('*')))) return false;
  while (!pattern.empty()) {
    const std::string_view piece = pattern.substr(0, pattern.find('*'));
    const std::size_t at = text.find(piece);
    if (at == std::string_view::npos) return false;
    text.remove_prefix(at + piece.size());
    pattern.remove_prefix(std::min(piece.size() + 1, pattern.size()));
  }
  return true;
}

/// A report begins with the user's own words. It is known by its last words, wherever a line ends in them.
bool is_report(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  return text.find("RUNBOOK.md of the plan") != std::string::npos ||
         text.find("This is the plan, not the live swarm.") != std::string::npos;  // before 0.3.0
}

/// A formatter may have changed the indentation and the order of the keys.
bool has_key_of_record(std::string_view json) {
  bool found = false;
  live::read_json(text::without_byte_order_mark(json),
                  [&](const live::JsonValue& value) { found = found || value.has("swarmplan_record"); });
  return found;
}

}  // namespace

bool has_plan_head(std::string_view name, std::string_view content) {
  if (name == "report.txt") return is_report(std::string(content));
  if (name == deployment::kRecordFile && has_key_of_record(content)) return true;
  return is_plan_file(name) && std::ranges::any_of(kHeads, [&](const Head& head) {
           return name.ends_with(head.ending) && begins_like(first_lines(content, head.lines), head.pattern);
         });
}

}  // namespace planner::pipeline
