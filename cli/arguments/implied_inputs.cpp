#include "cli/arguments/implied_inputs.hpp"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

namespace cli {
namespace {

/// drift and migrate compare a Swarm with a spec. If only the Swarm is named, the spec is the default one.
bool lacks_spec_beside_swarm(const std::string& first, const std::string& second, const LiveArguments& swarm) {
  return swarm.asked() ? first.empty() : !first.empty() && second.empty() && !first.ends_with(".toml");
}

}  // namespace

bool take_default_spec(const std::function<bool(const char*)>& is_given, Arguments& arguments) {
  const auto is_blank = [&](const char* name, const std::string& value) { return is_given(name) && value.empty(); };
  if (auto* drift = std::get_if<DriftArguments>(&arguments)) {
    if (is_blank("SPEC", drift->spec) || is_given("SNAPSHOT")) return false;
    if (!lacks_spec_beside_swarm(drift->spec, drift->dump, drift->swarm)) return false;
    drift->dump = std::exchange(drift->spec, kDefaultSpec);
    return true;
  }
  if (auto* maintain = std::get_if<MaintainArguments>(&arguments); maintain != nullptr && maintain->apply.is_asked) {
    maintain->swarm.live = true;  // The command looks for the default spec itself, because it works without one.
    return false;
  }
  if (auto* migrate = std::get_if<MigrateArguments>(&arguments)) {
    migrate->swarm.live = migrate->swarm.live || migrate->apply.is_asked;
    if (is_blank("FROM", migrate->spec) || is_given("TO")) return false;
    if (!lacks_spec_beside_swarm(migrate->spec, migrate->to, migrate->swarm)) return false;
    (migrate->swarm.asked() ? migrate->spec : migrate->to) = kDefaultSpec;
    return true;
  }
  if (auto* print = std::get_if<PrintArguments>(&arguments); print != nullptr && print->apply.is_asked) {
    if (!is_given("SPEC")) print->spec = kDefaultSpec;
    return !is_given("SPEC");
  }
  bool gives_files = is_given("--stack") && !std::holds_alternative<PrintArguments>(arguments);
  if (const auto* report = std::get_if<ReportArguments>(&arguments)) gives_files = !report->swarm.stacks.empty();
  constexpr std::array kInputOptions{"SPEC", "PATH", "--compose-file", "--live", "--context", "--from-live"};
  if (gives_files || std::ranges::any_of(kInputOptions, is_given)) return false;
  return std::visit(
      []<class Command>(Command& each) {
        if constexpr (std::is_same_v<Command, LintArguments>)
          each.paths = {kDefaultSpec};
        else if constexpr (requires { each.spec; })
          each.spec = kDefaultSpec;
        else
          return false;
        return true;
      },
      arguments);
}

void take_only_stack(LiveArguments& swarm) {
  const auto name = std::ranges::find_if(swarm.stacks, [](const std::string& value) {
    return !value.empty() && value.find_first_of("=./") == std::string::npos;
  });
  if (name == swarm.stacks.end()) return;
  swarm.only_stack = *name;
  swarm.stacks.erase(name);
}

std::string missing_input(const Arguments& arguments) {
  return std::visit(
      [](const auto& command) -> std::string {
        if constexpr (requires { command.swarm.live, command.paths; }) {
          const bool has_files = !command.paths.empty() || !command.merged.empty() || !command.swarm.stacks.empty();
          return command.swarm.asked() || has_files ? "" : "PATH";
        } else if constexpr (requires { command.swarm.live, command.dump; }) {
          return command.swarm.asked() || !command.dump.empty() ? "" : "SNAPSHOT or --live";
        } else if constexpr (requires { command.swarm.live, command.to; }) {
          return "";  // the command says how its two files go with --live
        } else if constexpr (requires { command.swarm.live, command.spec; }) {
          return command.swarm.asked() || !command.spec.empty() || !command.swarm.stacks.empty() ? "" : "SPEC";
        } else if constexpr (requires { command.from_live; }) {
          return !command.spec.empty() || !command.from_live.empty() ? "" : "SPEC";
        } else {
          return "";
        }
      },
      arguments);
}

}  // namespace cli
