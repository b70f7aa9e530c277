#include "tests/support/fuzz/whole_spec_properties.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/output/report/report_formats.hpp"

namespace planner::test {
namespace {

using nlohmann::json;

constexpr std::size_t most_nodes = 2000;

std::string broken_loss(const json& loss) {
  const double p = loss["probability"], error = loss["error_bound"];
  if (!(p >= 0 && p <= 1 + 1e-9 && error >= 0)) return "a chance that is none";
  if (loss.contains("with_links") && double(loss["with_links"]) < p * (1 - 1e-9) - error)
    return "links that fail make a loss less likely";
  for (const json& weight : loss["importance"])
    if (double(weight["birnbaum"]) < -1e-12) return "a domain whose loss helps";
  return "";
}

std::string broken_report(const std::string& text) {
  const json report = json::parse(text, nullptr, false);
  if (report.is_discarded()) return "report.json is no JSON";
  const json& quorum = report["quorum"];
  if (quorum.is_null()) return "";
  for (const json& domain : quorum["domains"])
    if (domain.value("side", domain["left"].get<int>()) > domain["left"].get<int>())
      return "a side of more than is left";
  if (quorum.contains("latency")) {
    const json& latency = quorum["latency"];
    if (!(latency["best_ms"] <= latency["mean_ms"].get<double>() + 1e-9) ||
        !(latency["mean_ms"].get<double>() <= latency["worst_ms"].get<double>() + 1e-9))
      return "a mean that lies outside";
  }
  return quorum.contains("loss") ? broken_loss(quorum["loss"]) : "";
}

std::string broken_artifact(const model::Artifact& file) {
  if (file.content.find('\x1b') != std::string::npos) return "steers a terminal";
  if (!pipeline::has_plan_head(file.path, file.content)) return "does not say that swarmplan printed it";
  if (file.path.ends_with(".json") && !json::accept(file.content)) return "is no JSON";
  if (file.path.ends_with("ml") && !file.path.ends_with(".html") && !yaml::read_yaml(file.content, file.path).root) return "is no YAML";
  return "";
}

std::string broken_what_if(std::string_view text, const pipeline::WhatIf& question, const model::InputFiles& inputs) {
  const pipeline::WhatIfAnswer answer = pipeline::simulate(text, "spec.toml", question, "json", inputs);
  if (!answer.valid) return answer.findings.empty() ? "a question was refused without a word" : "";  // no compose file
  if (!answer.errors.empty()) return "a question about what there is was refused: " + answer.errors.front().what;
  const json reported = json::parse(answer.content, nullptr, false);
  if (reported.is_discarded()) return "simulate prints no JSON";
  if (!reported["quorum"].is_null() && reported["quorum"]["kept"].get<bool>() && reported["quorum"]["leaders"].empty())
    return "a quorum without anybody to lead";
  return pipeline::simulate(text, "spec.toml", question, "text", inputs).content.empty() ? "simulate prints nothing"
                                                                                         : "";
}

std::string broken_what_ifs(std::string_view text, const model::Cluster& cluster, const model::InputFiles& inputs) {
  const model::Topology& topology = cluster.topology;
  const std::string& first = topology.domains.front().id;
  const std::string& last = topology.domains.back().id;
  std::vector<pipeline::WhatIf> questions{{{first}, {}, {}, ""}, {{last}, {first}, {}, ""}};
  if (topology.domains.front().place && topology.domains.back().place && last.rfind(first, 0) != 0)
    questions.push_back({{}, {}, {first + ":" + last}, ""});
  if (cluster.control == model::Control::centralized && !model::managers_of(topology).empty() &&
      model::managers_of(topology).size() < 12)
    questions.push_back({{last}, {}, {}, topology.levels.back()});
  for (pipeline::WhatIf& question : questions) {
    question.seeds = 3;
    if (const std::string broken = broken_what_if(text, question, inputs); !broken.empty()) return broken;
  }
  return "";
}

}  // namespace

std::string broken_on_the_way(std::string_view text, const model::InputFiles& inputs) {
  const layout::Reading reading = layout::read_cluster(text, "spec.toml");
  if (!reading.cluster) return reading.findings.empty() ? "refused without a word" : "";
  if (reading.cluster->topology.nodes.size() > most_nodes) return "";
  const pipeline::Assessed assessed = pipeline::assess(text, "spec.toml", inputs, {.depth = pipeline::Depth::details});
  if (!assessed.report) return assessed.errors.at(0).rule == "invalid-compose" ? "" : "read, and then refused";
  const std::string report = report::emit_report_text(*assessed.report);
  const pipeline::Planned planned = pipeline::plan(text, "spec.toml", inputs);
  if (report.empty() || (planned.valid && report != planned.summary)) return "not the same bytes twice";
  for (const model::Artifact& file : planned.artifacts)
    if (const std::string broken = broken_artifact(file); !broken.empty()) return file.path + " " + broken;
  if (report::emit_report_markdown(*assessed.report).empty()) return "no Markdown";
  if (const std::string broken = broken_report(report::emit_report_json(*assessed.report)); !broken.empty())
    return broken;
  return broken_what_ifs(text, *reading.cluster, inputs);
}

}  // namespace planner::test
