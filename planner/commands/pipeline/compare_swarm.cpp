#include "planner/commands/pipeline/compare_swarm.hpp"

#include <utility>

#include "planner/base/text/shell_word.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/output/report/moves/drift_formats.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::pipeline {

DriftAnswer find_drift(const DriftQuestion& question) {
  const NamedText &spec = question.spec, &dump = question.snapshot;
  const model::InputFiles& inputs = question.inputs;
  if (std::optional<text::Finding> refused =
          intake::refuse_kind(spec.text, spec.name, intake::Wanted::spec, "drift")) {
    if (intake::kind_of("-", spec.text) == intake::FileKind::dump)
      refused->help = "write the spec first: swarmplan drift cluster.toml swarm.json";
    return {{std::move(*refused)}, {}};
  }
  if (question.asked == nullptr && intake::kind_of("-", dump.text) != intake::FileKind::dump &&
      layout::read_cluster(dump.text, dump.name, inputs.read).cluster)
    return {{{.rule = "unknown-file",
              .message = "drift compares a spec with a running Swarm, and this is a second spec",
              .file = std::string(dump.name),
              .help = "for the steps from one spec to another: " +
                      text::shell_command({"swarmplan", "migrate", std::string(dump.name), std::string(spec.name)})}},
            {}};
  model::InputFiles without_secrets = inputs;
  without_secrets.hides_secrets = true;
  Opened opened = open_layout(spec.text, spec.name, without_secrets);
  if (!opened.cluster) return {std::move(opened.errors), {}};
  if (auto errors = errors_for_deploy(*opened.cluster, opened.compose); !errors.empty()) return {std::move(errors), {}};
  const model::Cluster& planned = *opened.cluster;
  if (planned.control == model::Control::decentralized)
    return {{{.rule = "unknown-file",
              .message = "this plan is decentralized: it has no Swarm that could differ from it",
              .file = std::string(spec.name)}},
            {}};
  live::DumpReading reading;
  if (question.asked == nullptr) {
    if (std::optional<text::Finding> refused = intake::refuse_kind(dump.text, dump.name, intake::Wanted::dump, "drift"))
      return {{std::move(*refused)}, {}};
    reading = live::read_dump(dump.text, dump.name);
    if (!reading.dump) return {reading.findings, {}};
  }
  const live::Swarm& swarm = question.asked == nullptr ? *reading.dump : *question.asked;
  if (std::vector<text::Finding> mixed = rules::run_rules({.dump = &swarm}, rules::voids_dump); !mixed.empty())
    return {std::move(mixed), {}};
  if (swarm.nodes.empty() || swarm.nodes.front().source > live::NodeSource::node_ls)
    return {{{.rule = "unknown-file",
              .message = "drift compares nodes by their names, and this text does not list them all",
              .file = std::string(dump.name),
              .help = "add the output of docker node ls, or use swarmplan snapshot"}},
            {}};
  const drift::Drift found =
      drift::find_drift(planned, swarm, {std::string(spec.name), question.context}, question.compare_services);
  const report::Compared compared{planned.name, std::string(spec.name), std::string(dump.name)};
  return {{},
          question.format == "json" ? report::emit_drift_json(found).text()
                                    : report::emit_drift_text(found, compared, question.columns).text(),
          !found.differences.empty(),
          found.lacks_services};
}

}  // namespace planner::pipeline
