// The order matters. The members of a recipe need their labels before they start. The clients stop before their data is
// saved, and the old services go only afterwards. A recipe starts alone, because a client that finds an empty database
// may create its tables. The last deploy starts the clients again, so all data must be in place.
#include "planner/output/report/steps/before_deploy.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/steps/copy_steps.hpp"
#include "planner/output/report/steps/label_steps.hpp"
#include "planner/output/report/steps/stop_commands.hpp"

namespace planner::report {
namespace {

/// Returns a deploy command for each stack, in command-line order, because a stack may need an earlier one's networks.
std::vector<std::string> deploy_commands(const model::Cluster& cluster) {
  std::vector<std::string> commands;
  for (const model::StackSource& stack : cluster.stacks) {
    if (!cluster.only_stack.empty() && stack.name != cluster.only_stack) continue;
    std::vector<std::string> words{"docker", "stack", "deploy"};
    for (const std::string& file : model::files_of(cluster, stack)) words.insert(words.end(), {"-c", file});
    words.push_back(stack.name);
    commands.push_back(text::shell_command(words));
  }
  return commands;
}

class DeploySteps {
 public:
  DeploySteps(const rules::Facts& facts, const FixRecord& record)
      : facts_(facts), cluster_(facts.cluster), record_(record) {
    for (const NewRecipe& recipe : record.recipes)
      if (!recipe.move.save.empty()) stores_.insert(recipe.service);
    for (const file_edits::DataMove& move : record.moves) movers_.insert(move.services.begin(), move.services.end());
  }

  Section list() {
    if (!record_.earlier_steps.empty()) add(earlier_steps());
    add_storage();
    add_blocks(&recipes::MoveCommands::check);
    add_labels_for_data();
    for (std::string& sentences : file_edits::joined_phrases(record_.data_risks)) add(std::move(sentences));
    add_other_labels();
    add_checks();
    stop_clients();
    add_blocks(&recipes::MoveCommands::save);
    if (!record_.moves.empty())
      add("Copy the data to the new folders. " + copy_words(record_.moves),
          copy_commands(record_.moves, record_.shared_root));
    remove_old_services();
    add_blocks(&recipes::MoveCommands::load);
    start_stores();
    add_blocks(&recipes::MoveCommands::restore);
    add_deploy();
    add_later_changes();
    return std::move(section_);
  }

  std::string earlier_steps() const {
    return fmt::format(
        "If you have not yet followed {}, do that first, but leave its last deploy to the end of these steps.",
        text::enumerate(record_.earlier_steps));
  }

  /// Returns sentences on what starts empty, or an empty string.
  std::string empty_start() const {
    std::string words;
    if (!stores_.empty())
      words = fmt::format("The new {} {} empty. ", text::enumerate({stores_.begin(), stores_.end()}),
                          stores_.size() == 1 ? "starts" : "start");
    if (const bool one = record_.moves.size() == 1; !record_.moves.empty())
      words += fmt::format("The new {} of {} {} empty. ", one ? "folder" : "folders",
                           text::enumerate({movers_.begin(), movers_.end()}), one ? "starts" : "start");
    if (std::ranges::any_of(record_.labels, &advice::NodeLabel::for_data))
      words += "A pinned service needs its label on the node that has its data. ";
    return words;
  }

 private:
  bool has_spec() const { return cluster_.has_layout() && !cluster_.live; }

  void add(std::string words, std::vector<std::string> commands = {}) {
    section_.blocks.emplace_back(Paragraph{std::move(words), "", fmt::format("{}.", ++number_), 0});
    if (!commands.empty()) section_.blocks.emplace_back(Listing{"sh", std::move(commands), 1});
  }

  /// Adds a paragraph to the last step.
  void go_on(std::string words, std::vector<std::string> commands = {}) {
    section_.blocks.emplace_back(Paragraph{std::move(words), "", "", 1});
    if (!commands.empty()) section_.blocks.emplace_back(Listing{"sh", std::move(commands), 1});
  }

  std::string stack_of(const NewRecipe& recipe) const {
    return recipe.stack.empty() ? model::implied_stack(cluster_) : recipe.stack;
  }

  void add_storage() {
    if (record_.moves.empty()) return;
    add(
        fmt::format("Mount {} on every node. {} No other stack may use the new folders. Without old data, create them "
                    "with the owner that the service needs, and skip the copy.",
                    record_.shared_root, kExportWords));
  }

  /// Each block has the names and functions that it needs, so that it can be pasted into any shell. It stops at the
  /// first error.
  void add_blocks(std::vector<recipes::CommandBlock> recipes::MoveCommands::*phase) {
    for (const NewRecipe& recipe : record_.recipes)
      for (const recipes::CommandBlock& block : recipe.move.*phase) {
        const std::string names =
            fmt::format("stack={} {}", text::shell_word(stack_of(recipe)), fmt::join(recipe.move.names, " "));
        std::vector<std::string> lines = block.lines;
        std::string lead = fmt::format(fmt::runtime(block.lead), recipe.service);
        if (!block.stays_in_shell) {
          lines.insert(lines.begin() + 1, recipe.move.functions.begin(), recipe.move.functions.end());
          lines.insert(lines.begin() + 1, {"(set -e", names});
          lines.emplace_back(")");
          if (names.find("=USER") != std::string::npos || names.find("=DATABASE") != std::string::npos)
            lead += " Replace the values in capitals with your own.";
          if (names.find("${") != std::string::npos) lead += " First set the variables as for the deploy.";
        }
        add(std::move(lead), std::move(lines));
      }
  }

  void add_labels_for_data() {
    std::vector<std::string> commands;
    const bool knows_nodes = cluster_.live && cluster_.live->shows_tasks;
    for (const advice::NodeLabel& label : record_.labels)
      if (label.for_data)
        commands.insert(commands.end(), {fmt::format("! docker node ls -qf node.label={} | grep . &&", label.key),
                                         "  " + file_edits::label_command(label.key, label.value,
                                                                          knows_nodes ? label.nodes.front() : "NODE")});
    if (!commands.empty() && !has_spec())
      add(fmt::format("A pinned service starts empty on any other node. On a manager, label the node that has its "
                      "data{}. If this prints an ID, that node has the label already: stop, and check why.",
                      knows_nodes ? "" : " (NODE)"),
          std::move(commands));
  }

  void add_labels_of_spec() {
    const std::string spec = text::shell_word(facts_.file), plan = "swarmplan plan " + spec + facts_.typed.variables;
    if (!cluster_.has_given_stacks() && record_.labels.empty()) add("Write the plan:", {plan});
    if (record_.labels.empty()) return;
    if (cluster_.has_given_stacks())
      add("Label the nodes:", {fmt::format("swarmplan labels {} --apply", spec)});
    else
      add("Write the plan. If the Swarm already runs, label its nodes:", {plan, "plan/labels.sh"});
  }

  void add_other_labels() {
    if (has_spec()) return add_labels_of_spec();
    std::set<std::string> keys;
    std::vector<std::string> commands;
    for (const advice::NodeLabel& label : record_.labels) {
      if (label.for_data) continue;
      keys.insert(label.key);
      for (const std::string& node : label.nodes)
        commands.push_back(file_edits::label_command(label.key, label.value, node));
    }
    if (keys.empty()) return;
    if (cluster_.has_layout()) return add("Label the nodes. On a manager, run:", std::move(commands));
    commands = label_commands(facts_, keys);
    for (auto key = keys.rbegin(); key != keys.rend(); ++key)
      commands.insert(commands.begin(), "docker node ls -f node.label=" + *key);
    add("Label the nodes, in different zones if you have some. If `docker node ls` lists nodes that have a label "
        "already, use those. On a manager, run this with your node names:",
        std::move(commands));
  }

  /// Returns the services of the recipes, of which only the old stores run.
  std::set<std::string> services_of_recipes() const {
    std::set<int> files;
    for (const NewRecipe& recipe : record_.recipes)
      files.insert(
          model::origin_of(cluster_, *std::ranges::find(cluster_.services, recipe.service, &model::Service::name))
              .file);
    std::set<std::string> names;
    for (const model::Service& service : cluster_.services)
      if (files.contains(model::origin_of(cluster_, service).file)) names.insert(service.name);
    return names;
  }

  void stop_clients() {
    if (stores_.empty() && movers_.empty()) return;
    std::vector<std::string> words{"docker", "service", "ps", "--filter", "desired-state=running"};
    for (const std::set<std::string>* names : {&stores_, &movers_})
      for (const std::string& name : *names)
        std::ranges::move(running_names(cluster_, record_, name), std::back_inserter(words));
    add("Note the nodes that have the data. On a manager, run:", {text::shell_command(words)});
    add(stores_.empty()
            ? "Stop all that uses the data, and keep it stopped until the last deploy."
            : "Stop all that may use the data, also jobs, other stacks and programs outside the Swarm, and keep it "
              "stopped until the last deploy.",
        stop_commands(cluster_, record_, stores_, movers_, services_of_recipes()));
  }

  void remove_old_services() {
    std::vector<std::string> removal{"docker", "service", "rm"};
    for (const NewRecipe& recipe : record_.recipes)
      std::ranges::move(running_names(cluster_, record_, recipe.service), std::back_inserter(removal));
    if (!record_.recipes.empty())
      add("Remove what the recipes replace, because Swarm cannot change the mode of a service. The volumes stay, as "
          "your way back.",
          {text::shell_command(removal)});
  }

  /// Docker reads the relative paths of a file on standard input from the working folder.
  void start_stores() {
    std::vector<std::string> commands;
    for (const NewRecipe& recipe : record_.recipes) {
      if (recipe.move.restore.empty()) continue;
      const std::string& first =
          cluster_.compose_source.files[model::find_stack(cluster_, recipe.stack)->files.front() + 1];
      const std::string folder = first.substr(0, first.rfind('/') + 1);
      const std::string deploy = "docker stack deploy -c - " + text::shell_word(stack_of(recipe));
      commands.push_back(fmt::format(
          "{} <{}", folder.empty() ? deploy : fmt::format("(cd {} && {})", text::shell_word(folder), deploy),
          text::shell_word(fmt::format("{}/{}", recipe.folder, stackfile::kRecipeStackFile))));
    }
    if (commands.empty()) return;
    std::string words = "Start the new database alone. Export the variables of your deploy first.";
    if (!cluster_.has_given_stacks() && cluster_.network.mtu)
      words +=
          " Also copy the `driver_opts` of its network from the plan into its file, because Docker never changes "
          "a network.";
    add(std::move(words), std::move(commands));
  }

  void add_checks() {
    std::vector<std::string> sentences;
    for (const NewRecipe& recipe : record_.recipes) {
      if (recipe.has_certificates)
        sentences.push_back(
            fmt::format("The new {} starts without certificates, and each manager requests its own. "
                        "{}/README.md has the limits of that.",
                        recipe.service, recipe.folder));
      for (const std::string& note : recipe.notes)
        sentences.push_back(record_.recipes.size() == 1 ? note : fmt::format("For {}: {}", recipe.service, note));
    }
    for (std::string& check : file_edits::joined_phrases(record_.checks)) sentences.push_back(std::move(check));
    for (std::size_t i = 0; i < sentences.size(); ++i)
      if (i == 0)
        add(std::move(sentences[i]));
      else
        go_on(std::move(sentences[i]));
  }

  void add_deploy() {
    if (!cluster_.has_given_stacks()) return add("Deploy as plan/NEXT.md says.");
    if (std::ranges::any_of(cluster_.stacks, &model::StackSource::needs_conversion))
      return add("Docker refuses the files as they are, so write a spec that converts them, and deploy with it.",
                 {"swarmplan init", "swarmplan deploy"});
    std::string words = record_.recipes.empty() ? "Deploy." : "From now on, deploy with all of these files.";
    if (facts_.typed.variables.find("--env-file") != std::string::npos)
      words += " Export your variables first, because Docker does not read their file.";
    if (model::implied_stack(cluster_) == model::kUnknownStack && record_.recipes.empty() && record_.moves.empty())
      words += " STACK is the name of your stack.";
    add(std::move(words), deploy_commands(cluster_));
  }

  void add_later_changes() {
    if (record_.recipes.empty()) return;
    add("Update everything else that uses the old files:");
    go_on(
        "Release scripts and pipelines need the new deploy command. With `--prune`, the old one removes the recipe. A "
        "replaced service has another image and mode, which a script may check.");
    go_on(
        "An override file must make its changes in the recipe. `swarmplan lint -c` with all files finds the usual "
        "cases.");
    go_on("`docker compose up` no longer finds the removed services, so give it a file of its own that has them.");
    if (!stores_.empty())
      go_on(
          "A backup that reads the old volume, or uses `docker exec`, now misses the data: the container with the "
          "old name is a proxy. The recipe's manual has the new way.");
  }

  const rules::Facts& facts_;
  const model::Cluster& cluster_;
  const FixRecord& record_;
  std::set<std::string> stores_;  // Recipes have replaced these data stores.
  std::set<std::string> movers_;  // These services mount a new folder.
  Section section_{"Before you deploy", {}};
  int number_ = 0;
};

}  // namespace

bool must_save_steps(const rules::Facts& facts, const FixRecord& record) {
  constexpr int kMostLines = 16;
  if (record.files.empty()) return false;
  return !record.recipes.empty() || !record.moves.empty() ||
         std::ranges::count(
             story_text({.name = "", .findings = "", .file = "", .sections = {DeploySteps(facts, record).list()}}),
             '\n') > kMostLines;
}

Section before_deploy_section(const rules::Facts& facts, const FixRecord& record) {
  DeploySteps steps(facts, record);
  if (record.steps_file.empty()) return steps.list();
  const std::string others = record.earlier_steps.empty() ? "" : " They begin with those of an earlier run.";
  return {"Before you deploy",
          {Paragraph{fmt::format("{}Follow the steps in {}.{}", steps.empty_start(), record.steps_file, others), "",
                     "-", 0}}};
}

std::string before_deploy_page(const rules::Facts& facts, const FixRecord& record) {
  DeploySteps steps(facts, record);
  const bool lacks_name =
      facts.cluster.has_given_stacks() && model::implied_stack(facts.cluster) == model::kUnknownStack;
  const std::string start = fmt::format(
      "{}Follow these steps in their order, and stop if a command fails. For a stack that has never run, skip the "
      "steps that stop services or move data. {}Delete this file when you are done.",
      steps.empty_start(), lacks_name ? "STACK is the name of your stack. " : "");
  Markdown page = "# Before you deploy\n\n" + markdown_block(plain(start));
  for (const Block& block : steps.list().blocks) page += "\n" + markdown_block(block);
  return page.text();
}

}  // namespace planner::report
