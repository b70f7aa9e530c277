#include "planner/commands/pipeline/compare_swarm.hpp"

#include <utility>

#include "planner/base/text/shell_word.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/report/moves/drift_formats.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::pipeline {

DriftAnswer find_drift(const NamedText& spec, const NamedText& dump, std::string_view format,
                       const model::InputFiles& inputs, int columns, const std::string& context) {
  if (std::optional<text::Finding> refused =
          intake::refuse_kind(spec.text, spec.name, intake::Wanted::spec, "drift")) {
    if (intake::kind_of("-", spec.text) == intake::FileKind::dump)
      refused->help = "write the spec first: swarmplan drift cluster.toml swarm.json";
    return {{std::move(*refused)}, {}};
  }
  if (intake::kind_of("-", dump.text) != intake::FileKind::dump &&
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
  if (std::optional<text::Finding> refused = intake::refuse_kind(dump.text, dump.name, intake::Wanted::dump, "drift"))
    return {{std::move(*refused)}, {}};
  const live::DumpReading reading = live::read_dump(dump.text, dump.name);
  if (!reading.dump) return {reading.findings, {}};
  if (std::vector<text::Finding> mixed = rules::run_rules({.dump = &*reading.dump}, rules::voids_dump); !mixed.empty())
    return {std::move(mixed), {}};
  if (reading.dump->nodes.front().source > live::NodeSource::node_ls)
    return {{{.rule = "unknown-file",
              .message = "drift compares nodes by their names, and this text does not list them all",
              .file = std::string(dump.name),
              .help = "add the output of docker node ls, or use swarmplan snapshot"}},
            {}};
  const drift::Drift found =
      drift::find_drift(planned, stackfile::make_stack(planned), *reading.dump, {std::string(spec.name), context});
  const report::Compared compared{planned.name, std::string(spec.name), std::string(dump.name)};
  return {{},
          format == "json" ? report::emit_drift_json(found).text()
                           : report::emit_drift_text(found, compared, columns).text(),
          !found.differences.empty()};
}

}  // namespace planner::pipeline
