#include "planner/output/report/steps/replacement_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/auto_fixes.hpp"
#include "planner/output/report/steps/copy_steps.hpp"

namespace planner::report {
namespace {

std::string root_of_examples(const file_edits::WrittenInput& input) {
  const std::string root = file_edits::root_for_data(input);
  return root.empty() ? std::string(file_edits::kUsualRoot) : root;
}

bool has_two_zones(const model::Topology& topology) {
  const auto is_zone = [](const model::Place& place) { return place.level == model::Level::zone && !place.edge; };
  return std::ranges::count_if(topology.places, is_zone) >= 2;
}

/// Returns the edits that are described in words. The first clause removes the service.
std::vector<std::string> removal_clauses(const file_edits::WrittenInput& input, const file_edits::Draft& draft,
                                         const advice::Replacement& replacement) {
  std::vector<std::string> clauses = clauses_of(input, draft);
  if (clauses.empty())
    clauses.push_back(
        fmt::format("take the service {} out of your stack file", input.cluster.services[replacement.service].name));
  return clauses;
}

/// Says how to deploy the recipe if no spec lists the stack files.
std::string deploy_clause(const model::Cluster& cluster, const advice::RecipeUse& recipe) {
  const std::string file = text::shell_word(fmt::format("{}/{}", recipe.folder, stackfile::kRecipeStackFile));
  if (!cluster.has_given_stacks()) return fmt::format("deploy {} with it", file);
  const std::string_view stack = cluster.services[recipe.replacement.service].stack;
  return fmt::format("name {} as the last file for swarmplan and for docker stack deploy{}", file,
                     stack.empty() ? "" : fmt::format(", as a file of the stack {}", stack));
}

}  // namespace

ReplacementSteps::ReplacementSteps(const file_edits::WrittenInput& input)
    : input_(input), cluster_(input.cluster), storage_(input, root_of_examples(input)) {}

void ReplacementSteps::add_managed(const advice::Replacement& replacement, std::vector<FixLines>& steps) const {
  const bool can_be_stated = input_.has_spec() && !cluster_.written.database && !replacement.engine.empty() &&
                             has_two_zones(cluster_.topology);
  if (!can_be_stated && replacement.has_own_recipe()) return;
  const advice::Edit change{.managed = replacement};
  const file_edits::Draft draft = file_edits::draft_of(input_, change);
  const std::string removal = removal_clauses(input_, draft, replacement).front();
  if (!can_be_stated)
    return steps.push_back(
        {fmt::format("For a managed service, {}, and give its clients the new address. The report "
                     "then does not check that service, so choose one that fails over by itself.",
                     removal)});
  steps.push_back(lines_of(input_, change, draft).front());
  steps.back().lead = fmt::format(
      "For a managed database, {}, and give its clients the new address. In {}, add this with the zones of the "
      "database servers:",
      removal, input_.facts.file);
}

std::vector<FixLines> ReplacementSteps::recipe_for(const advice::Replacement& replacement) const {
  const advice::Edit change = file_edits::recipe_fix(input_, replacement).change;
  const file_edits::Draft draft = file_edits::draft_of(input_, change);
  const bool has_file = model::origin_of(cluster_, cluster_.services[replacement.service]).file > 0;
  std::vector<FixLines> steps;
  if (replacement.changes_product) steps.push_back({std::string(stackfile::kFromMySqlToMariaDb)});
  for (const auto& [file, changes] : draft.stacks)
    if (input_.has_several_stacks(file))
      steps.push_back(
          {fmt::format("Several stacks have the file {}. If this stack has no copy yet, make one in the same folder, "
                       "and list it in place of that file. Then name the copy after --in.",
                       cluster_.compose_source.files[at(file)])});
  steps.push_back({has_file ? "To write a tested stack file that keeps the name and the port of your service, run:"
                            : "To write a tested stack file, run this, and copy the passwords, the version, the "
                              "networks and the ports of your service into it:",
                   "",
                   "sh",
                   {advice::command_for(cluster_, replacement).line}});
  std::vector<std::string> clauses = removal_clauses(input_, draft, replacement);
  if (!cluster_.is_planned()) clauses.push_back(deploy_clause(cluster_, change.recipes.front()));
  steps.push_back({fmt::format("Then {}.", text::join(clauses, ", and "))});
  std::ranges::move(lines_of(input_, change, draft), std::back_inserter(steps));
  if (!draft.obstacle.empty()) steps.push_back({fmt::format("For the recipe, {}.", draft.obstacle)});
  return steps;
}

void ReplacementSteps::add_move(const std::string& lead, const advice::Edit& change,
                                std::vector<FixLines>& steps) const {
  const file_edits::Draft draft = file_edits::draft_of(input_, change);
  if (!draft.obstacle.empty()) return;
  const std::string& root = storage_.root();
  steps.push_back({fmt::format("{}, mount it at {} on every node. {} Stop the services, and copy their data. {}", lead,
                               root, kExportWords, copy_words(draft.moves)),
                   "", "sh", copy_commands(draft.moves, root)});
  std::ranges::move(lines_of(input_, change, draft), std::back_inserter(steps));
  std::vector<std::string> clauses = clauses_of(input_, draft);
  if (!input_.has_spec() && file_edits::root_for_data(input_).empty())
    clauses.push_back("give swarmplan the option --shared " + root);
  if (!clauses.empty()) steps.push_back({fmt::format("Then {}.", text::join(clauses, ", and "))});
}

void ReplacementSteps::add_single_task(const advice::Replacement& replacement, std::vector<FixLines>& steps) {
  const model::Service& service = cluster_.services[replacement.service];
  const application::Part& part = *input_.part_of(service);
  const bool is_last_option = !replacement.has_own_recipe();
  if (!part.service.store || (!is_last_option && cluster_.shared.empty())) return;
  if (is_last_option)
    steps.push_back(
        {fmt::format("As one pinned task, {0} {1} its data, but the application stops with its node. If "
                     "that node never returns, only a backup has the data.",
                     service.name, part.service.pinned ? "keeps" : "would keep")});
  if (cluster_.only_runs()) return;
  const file_edits::StorageMove storage_move = storage_.plan_move(replacement.service);
  if (!storage_move.obstacle.empty() && is_last_option)
    steps.push_back(
        {fmt::format("Do not put {} on shared storage as it is, because {}.", service.name, storage_move.obstacle)});
  if (!storage_move.obstacle.empty()) return;
  add_move("For one task on storage that all nodes share", storage_move.change, steps);
  steps.push_back({storage_move.risk});
}

std::vector<FixLines> ReplacementSteps::instead_of(const advice::Replacement& replacement) {
  std::vector<FixLines> steps;
  add_managed(replacement, steps);
  if (replacement.recipe != nullptr) std::ranges::move(recipe_for(replacement), std::back_inserter(steps));
  add_single_task(replacement, steps);
  return steps;
}

std::vector<FixLines> ReplacementSteps::sharing_data_of(const std::vector<std::string>& services) {
  if (cluster_.control != model::Control::centralized || cluster_.only_runs()) return {};
  advice::Edit change;
  std::vector<FixLines> remarks;
  for (const std::string& name : services) {
    const file_edits::StorageMove storage_move = storage_.plan_move(*input_.index.service(name));
    advice::merge(change, storage_move.change);
    if (!storage_move.risk.empty()) remarks.push_back({storage_move.risk});
    if (!storage_move.obstacle.empty())
      remarks.push_back({fmt::format("There are no lines for {}, because {}.", name, storage_move.obstacle)});
  }
  std::vector<FixLines> steps;
  if (!change.sharing.root.empty()) add_move("For a file server", change, steps);
  std::ranges::move(remarks, std::back_inserter(steps));
  return steps;
}

}  // namespace planner::report
