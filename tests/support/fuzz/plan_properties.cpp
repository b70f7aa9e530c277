#include "tests/support/fuzz/plan_properties.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "cli/process/process.hpp"
#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/brute_force.hpp"
#include "tests/support/repository.hpp"

namespace planner::test {
namespace {

bool same_cut_sets(const quorum::CutSets& cuts, IdSets expected) {
  if (cuts.count.decimal != std::to_string(expected.size())) return false;
  if (cuts.truncated) expected.resize(cuts.sets.size());
  return cuts.sets == expected;
}

}  // namespace

std::string broken_against_brute_force(std::string_view spec) {
  constexpr std::size_t kMostDomains = 14;  // each one doubles the time
  const std::optional<model::Cluster> cluster = layout::read_cluster(spec, "spec.toml").cluster;
  if (!cluster || spec.find("links") != std::string_view::npos) return "";
  const std::optional<quorum::Quorum> quorum = links::analyse_quorum(*cluster);
  if (!quorum) return "";
  for (const quorum::LevelQuorum& level : quorum->levels) {
    if (brute_domains(*cluster, level.level).size() > kMostDomains) continue;
    const BruteLevel expected = brute_level(*cluster, level.level);
    if (level.survives != expected.survives || level.spare != expected.spare ||
        !same_cut_sets(level.cut_sets, expected.cuts))
      return "brute force differs at the level " + level.level;
  }
  if (cluster->topology.domains.size() > kMostDomains) return "";
  return same_cut_sets(quorum->mixed, brute_mixed(*cluster)) ? "" : "brute force finds other mixed cut sets";
}

std::string broken_script(const std::string& script) {
  std::string folder = (std::filesystem::temp_directory_path() / "swarmplan-XXXXXX").string();
  if (mkdtemp(folder.data()) == nullptr) return "no temporary folder";
  std::ofstream(folder + "/script.sh") << script;
  const std::string alarm = folder + "/alarm";
  const std::vector<std::string> environment{"PATH=" + repository("tests/support/fuzz/stubs") + ":/usr/bin:/bin",
                                             "ALARM=" + alarm};
  const std::vector<cli::Outcome> runs =
      cli::run_all({{{"/bin/bash", "-n", "script.sh"}, environment, "", 600, folder},
                    {{"/bin/bash", "script.sh", "--dry-run"}, environment, "", 600, folder}});
  std::string broken = std::filesystem::exists(alarm) ? read_file(alarm) : runs[0].err;
  if (runs[1].timed_out) broken += "it does not end";
  if (runs[1].err.find("script.sh: line ") != std::string::npos) broken += runs[1].err;  // a message of bash itself
  std::filesystem::remove_all(folder);
  return broken;
}

std::string broken_against_stubs(std::string_view spec) {
  for (const model::Artifact& artifact : pipeline::plan(spec, "$(canary)\ncanary\n'.toml").artifacts)
    if (const std::string broken = artifact.executable ? broken_script(artifact.content) : ""; !broken.empty())
      return artifact.path + ": " + broken;
  return "";
}

}  // namespace planner::test
