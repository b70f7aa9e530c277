// The order matters. The members of a recipe need their labels before they start. The clients stop before their data is
// saved, and the old services go only afterwards. A deploy starts the clients again, so all folders must be there.
#include "planner/output/report/before_deploy.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/label_steps.hpp"

namespace planner::report {
namespace {

/// Returns a deploy command for each stack, in command-line order, because a stack may need an earlier one's networks.
std::vector<std::string> deploy_commands(const model::AsWritten& written) {
  std::vector<std::string> stacks, commands;
  for (const std::string& stack : written.stacks)
    if (std::ranges::count(stacks, stack) == 0) stacks.push_back(stack);
  for (const std::string& stack : stacks) {
    std::vector<std::string> words{"docker", "stack", "deploy"};
    for (std::size_t i = 0; i < written.files.size(); ++i)
      if (written.stacks[i] == stack) words.insert(words.end(), {"-c", written.files[i]});
    words.push_back(!stack.empty() ? stack : written.stack.empty() ? std::string(model::kUnknownStack) : written.stack);
    commands.push_back(text::shell_command(words));
  }
  return commands;
}

class DeploySteps {
 public:
  DeploySteps(const rules::Facts& facts, const FixRecord& record)
      : facts_(facts), cluster_(facts.cluster), record_(record) {
    for (const NewRecipe& recipe : record.recipes)
      if (!recipe.recipe->data_steps.empty()) stores_.push_back(recipe.service);
    for (const edits::DataMove& move : record.moves) movers_.insert(move.services.begin(), move.services.end());
  }

  Section list() {
    warn_of_empty_start();
    add_demands();
    add_labels_for_data();
    for (std::string& sentences : edits::joined_phrases(record_.data_risks)) add(std::move(sentences));
    add_other_labels();
    add_checks();
    add_old_services();
    add_moves();
    add_deploy();
    add_restores();
    return std::move(section_);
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

  std::string running_name(const std::string& service) const {
    const std::string& stack = cluster_.as_written ? cluster_.as_written->stack : cluster_.name;
    return stack.empty() ? service : stackfile::deployed_name(stack, service);
  }

  void warn_of_empty_start() {
    std::vector<std::string> sentences;
    if (!stores_.empty())
      sentences.push_back(
          fmt::format("The new {} {} empty.", text::enumerate(stores_), stores_.size() == 1 ? "starts" : "start"));
    if (const bool one = record_.moves.size() == 1; !record_.moves.empty())
      sentences.push_back(fmt::format("The new {} of {} {} empty.", one ? "folder" : "folders",
                                      text::enumerate({movers_.begin(), movers_.end()}), one ? "starts" : "start"));
    if (!sentences.empty())
      add(fmt::format("{} If you have data, the next steps move it. Keep their order.", fmt::join(sentences, " ")));
  }

  void add_demands() {
    std::set<const stackfile::TestedRecipe*> named;
    for (const NewRecipe& recipe : record_.recipes) {
      if (recipe.check_query.empty() || !named.insert(recipe.recipe).second) continue;
      add(fmt::format("{}/README.md says what the cluster demands of your application. {}", recipe.folder,
                      recipe.recipe->demands));
      section_.blocks.emplace_back(Listing{"sql", recipe.check_query, 1});
    }
  }

  void add_labels_for_data() {
    std::vector<std::string> commands;
    for (const fixes::NodeLabel& label : record_.labels)
      if (label.for_data) commands.push_back(edits::label_command(label.key, label.value, "NODE"));
    if (!commands.empty() && !has_spec())
      add("A pinned service starts empty on any node but the one that has its data. On a manager, run this with that "
          "node in place of NODE:",
          std::move(commands));
  }

  void add_labels_of_spec() {
    const std::string spec = text::shell_word(facts_.file), plan = "swarmplan plan " + spec + facts_.typed.variables;
    if (!cluster_.as_written && record_.labels.empty()) add("Write the plan:", {plan});
    if (record_.labels.empty()) return;
    if (cluster_.as_written)
      add("Label the nodes. On a manager, run:", {fmt::format("swarmplan labels {} | bash", spec)});
    else
      add("Write the plan. If the Swarm already runs, label its nodes:", {plan, "plan/labels.sh"});
  }

  void add_other_labels() {
    if (has_spec()) return add_labels_of_spec();
    std::set<std::string> keys;
    std::vector<std::string> commands;
    for (const fixes::NodeLabel& label : record_.labels) {
      if (label.for_data) continue;
      keys.insert(label.key);
      for (const std::string& node : label.nodes)
        commands.push_back(edits::label_command(label.key, label.value, node));
    }
    if (keys.empty()) return;
    if (cluster_.has_layout()) return add("Label the nodes. On a manager, run:", std::move(commands));
    add("Label the nodes, in different zones if you have some. On a manager, run this with your node names:",
        label_commands(facts_, keys));
  }

  /// Returns the commands that stop the users of a new data store or folder. Swarm cannot scale a global service, so
  /// such a service is removed.
  std::vector<std::string> stop_commands() const {
    const std::set<std::string> stores(stores_.begin(), stores_.end());
    std::vector<std::string> scale{"docker", "service", "scale"}, remove{"docker", "service", "rm"};
    const std::size_t empty = scale.size();
    for (std::size_t i = 0; i < cluster_.roles.size(); ++i) {
      const model::Service& service = cluster_.services[i];
      const auto is_store = [&](const std::string& used) { return stores.contains(used); };
      if (!movers_.contains(service.name) && std::ranges::none_of(cluster_.roles[i].uses, is_store)) continue;
      if (service.is_global())
        remove.push_back(running_name(service.name));
      else if (!service.is_job())
        scale.push_back(running_name(service.name) + "=0");
    }
    std::vector<std::string> commands;
    for (const std::vector<std::string>* words : {&scale, &remove})
      if (words->size() > empty) commands.push_back(text::shell_command(*words));
    return commands;
  }

  void add_old_services() {
    std::vector<std::string> removal{"docker", "service", "rm"};
    for (const NewRecipe& recipe : record_.recipes) removal.push_back(running_name(recipe.service));
    const std::string remove = fmt::format("remove the old {}, because Swarm cannot change the mode of a service",
                                           record_.recipes.size() == 1 ? "service" : "services");
    if (stores_.empty() && movers_.empty()) {
      if (!record_.recipes.empty()) add("If the stack already runs, " + remove + ":", {text::shell_command(removal)});
      return;
    }

    add("If the stack already runs, stop all that uses the data:", stop_commands());
    if (!stores_.empty()) go_on("Also stop clients that get the address from a variable or a file.");
    for (const NewRecipe& recipe : record_.recipes)
      if (!recipe.recipe->data_steps.empty())
        go_on(fmt::format("Save the data of {}, and do not deploy yet: {}/{}.", recipe.service, recipe.folder,
                          recipe.recipe->data_steps));
    if (!record_.recipes.empty()) go_on("Then " + remove + ". The volumes stay:", {text::shell_command(removal)});
  }

  void add_moves() {
    if (record_.moves.empty()) return;
    const bool one = record_.moves.size() == 1;
    add(fmt::format("Mount {} on every node. No other stack may use the new {}. Without old data, create {} with the "
                    "owner that the service needs. Otherwise run this as root on each node that has some:",
                    record_.shared_root, one ? "folder" : "folders", one ? "it" : "each"),
        copy_commands(record_.moves, record_.shared_root));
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
    for (std::string& check : edits::joined_phrases(record_.checks)) sentences.push_back(std::move(check));
    for (std::size_t i = 0; i < sentences.size(); ++i)
      if (i == 0)
        add(std::move(sentences[i]));
      else
        go_on(std::move(sentences[i]));
  }

  void add_deploy() {
    if (!cluster_.as_written) return add("Deploy as plan/NEXT.md says.");
    std::string words = record_.recipes.empty() ? "Deploy." : "From now on, deploy with all of these files.";
    if (facts_.typed.variables.find("--env-file") != std::string::npos)
      words += " Export your variables first, because Docker does not read their file.";
    if (cluster_.as_written->stack == model::kUnknownStack) words += " In all steps, STACK is the name of your stack.";
    add(std::move(words), deploy_commands(*cluster_.as_written));
  }

  void add_restores() {
    for (const NewRecipe& recipe : record_.recipes)
      if (!recipe.recipe->restore_steps.empty())
        add(
            fmt::format("If you have saved the data of {}, stop its clients again, and restore it: {}/{}. A second "
                        "deploy starts the clients.",
                        recipe.service, recipe.folder, recipe.recipe->restore_steps));
  }

  const rules::Facts& facts_;
  const model::Cluster& cluster_;
  const FixRecord& record_;
  std::vector<std::string> stores_;  // Recipes have replaced these data stores.
  std::set<std::string> movers_;     // These services mount a new folder.
  Section section_{"Before you deploy", {}};
  int number_ = 0;
};

}  // namespace

Section before_deploy_section(const rules::Facts& facts, const FixRecord& record) {
  return DeploySteps(facts, record).list();
}

}  // namespace planner::report
