#include "cli/commands/other_environments.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <set>

#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/read_cluster.hpp"

namespace cli {
namespace {

std::set<std::string> specs_near(const planner::rules::Facts& facts) {
  std::vector<std::string> known = facts.cluster.bases;
  known.push_back(facts.file);
  std::set<std::string> specs;
  for (const std::string& spec : known) {
    std::error_code failed;
    std::filesystem::recursive_directory_iterator entry(
        planner::text::folder_of(spec) + ".", std::filesystem::directory_options::skip_permission_denied, failed);
    for (; !failed && entry != std::filesystem::recursive_directory_iterator(); entry.increment(failed)) {
      if (entry.depth() > 0) entry.disable_recursion_pending();
      if (entry->path().extension() == ".toml") specs.insert(entry->path().lexically_normal().string());
    }
  }
  specs.erase(std::filesystem::path(facts.file).lexically_normal().string());
  return specs;
}

}  // namespace

std::vector<std::string> notes_on_shared_files(const planner::report_fix::FixResult& fixed) {
  using planner::text::path_from;
  const planner::model::Cluster& cluster = fixed.report->facts.cluster;
  if (!cluster.is_planned()) return {};
  const planner::model::FileLookup& read = fixed.project.inputs.read;
  std::vector<std::string> notes;
  std::set<std::string> of_bases;
  for (std::size_t i = 0; i < cluster.compose.size(); ++i)
    if (const std::string& path = cluster.compose_source.files[i + 1];
        cluster.compose[i].where.file < 0 && fixed.project.edited.contains(path))
      of_bases.insert(path);

  for (const std::string& spec : specs_near(fixed.report->facts)) {
    const std::optional<planner::model::Cluster> other =
        planner::layout::read_cluster(read(spec).text.value_or(""), spec, read).cluster;
    if (!other) continue;
    std::vector<std::string> shared;
    for (const planner::model::ComposeFile& file : other->compose)
      if (std::string path = path_from(planner::text::folder_of(spec), file.name); fixed.project.edited.contains(path))
        shared.push_back(std::move(path));
    for (const std::string& path : shared) of_bases.erase(path);
    if (!shared.empty())
      notes.push_back(fmt::format("{0} also deploys {1}, and may now lack a label or a file. Run `swarmplan lint {0}`.",
                                  spec, planner::text::enumerate(shared)));
  }
  if (!of_bases.empty())
    notes.push_back(fmt::format("Other specs that extend {} also deploy {}. Run `swarmplan lint` on them.",
                                cluster.bases.back(), planner::text::enumerate({of_bases.begin(), of_bases.end()})));
  return notes;
}

}  // namespace cli
