// Each choice is made on the judged spec: the text is written, assessed like any other, and then completed.
#include "planner/commands/init/first_spec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "planner/base/docker/names.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/init/compose_choices.hpp"
#include "planner/commands/init/env_files.hpp"
#include "planner/commands/init/example_nodes.hpp"
#include "planner/commands/init/like_compose.hpp"
#include "planner/commands/init/project_paths.hpp"
#include "planner/commands/init/running_names.hpp"
#include "planner/commands/init/spec_parts.hpp"
#include "planner/commands/pipeline/stopping_findings.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/input/live/import_spec.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/output/reference/starter_spec.hpp"
#include "planner/rules/rule.hpp"

namespace planner::init {
namespace {

constexpr const char* kVariablesAtDeploy =
    "variables = \"deploy\"  # ${NAME} in this spec is a variable, from the shell or else from env_file\n";

constexpr const char* kOnManagersToo =
    "on = [\"manager\", \"worker\"]  # the managers run services, also after you add workers\n";

std::string one_or_list(const std::vector<std::string>& texts) {
  return texts.size() == 1 ? file_edits::toml_texts(texts).front() : file_edits::toml_list(texts);
}

std::string skipped_comment(const lint::FoundStacks& found) {
  constexpr std::size_t kMostListed = 50;
  std::string text;
  for (const std::string& sentence : found.notes) text += fmt::format("# {}\n\n", text::visible_text(sentence));
  for (const auto& [why, files] : found.skipped) {
    text += fmt::format("# Skipped ({}):\n", why);
    for (std::size_t i = 0; i < std::min(files.size(), kMostListed); ++i)
      text += fmt::format("#   {}\n", text::visible_text(files[i]));
    text += files.size() > kMostListed ? fmt::format("#   and {} more\n\n", files.size() - kMostListed) : "\n";
  }
  return text;
}

std::string origin_comment(const lint::FoundStacks& found, const std::string& stack) {
  const auto line = found.deployed_by.find(stack), name = found.named_by.find(stack);
  std::string words = line == found.deployed_by.end() ? "" : "as in " + line->second;
  if (name == found.named_by.end() || words.empty() || name->second != line->second)
    words += fmt::format("{}the name is {}", words.empty() ? "" : "; ",
                         name == found.named_by.end() ? "a guess" : "from " + name->second);
  return text::visible_text(words);
}

/// Swarm limits the whole name of a service.
std::string stack_name_for(std::string project, const std::optional<model::Cluster>& cluster) {
  constexpr std::size_t kLongestStackName = 40;
  std::size_t longest = kLongestStackName;
  if (cluster)
    for (const model::Service& service : cluster->services)
      longest = std::min(longest,
                         docker::kLongestServiceName - std::min(service.name.size() + 1, docker::kLongestServiceName));
  project.resize(std::min(project.size(), longest));
  project.erase(project.find_last_not_of("-_") + 1);
  return project.empty() ? "a" : project;
}

class SpecWriter {
 public:
  explicit SpecWriter(Project project)
      : project_(std::move(project)), found_(project_.found), read_(project_.inputs.read) {
    if (project_.swarm == nullptr) return;
    spec_.notes = take_running_names(*project_.swarm->dump, read_, found_);
    parts_.nodes = {live::import_layout(*project_.swarm->dump, *project_.swarm->cluster).text(), ""};
  }

  FirstSpec write() {
    if (project_.host) take_files_of_compose();
    if (found_.stacks.size() == 1 && needs_conversion(found_.stacks.front())) {
      project_.compose_files = found_.stacks.front().files;
      name_variable_line_ = name_variable_line(found_.stacks.front().stack);
      if (found_.compose.line && found_.compose.line->files != project_.compose_files) found_.compose = {};
      if (found_.named_by.contains(found_.stacks.front().stack)) deployed_name_ = found_.stacks.front().stack;
      if (found_.by_compose.contains(project_.compose_files.front()))
        env_lines_ = env_file_lines(found_.stacks.front(), found_, read_);
      found_.stacks.clear();
    }
    if (!project_.compose_files.empty() && (found_.stacks.empty() || is_side_stack()))
      convert_compose_file();
    else if (found_.stacks.empty() && project_.swarm == nullptr && !found_.has_skipped_services)
      return {reference::sample_spec(),
              "with three example zones",
              std::move(found_),
              {"The service web is only a sample, because no Compose file or stack file was found."}};
    else
      list_stacks();
    add_alternatives();
    tell_of_stops();
    tell_of_unnamed_builds();
    spec_.text = parts_.text();
    spec_.left_out = std::move(found_);
    return std::move(spec_);
  }

 private:
  /// Compose runs the files, also if they look like those of a stack.
  void take_files_of_compose() {
    std::vector<std::string>& files = project_.compose_files;
    for (const lint::StackFiles& stack : std::exchange(found_.stacks, {}))
      if (files.empty() || (!found_.compose.line && stack.files.front() == files.front()))
        files = stack.files;
      else
        std::ranges::copy(stack.files,
                          std::back_inserter(found_.skipped["not used: --from takes one Compose project"]));
  }

  /// Returns the line of [stack] that keeps the managers running tasks, unless a running Swarm has drained one.
  const char* roles_line() const {
    const auto is_drained_manager = [](const model::Pool& pool) {
      return pool.role == model::Role::manager && pool.availability == model::Availability::drain;
    };
    if (project_.swarm == nullptr) return kOnManagersToo;
    return std::ranges::any_of(project_.swarm->cluster->topology.pools, is_drained_manager) ? "" : kOnManagersToo;
  }

  /// Files that compete with no stack count only if the spec is a guess. If it has several stacks, they must be more
  /// than a base and its addition.
  void add_alternatives() {
    const bool has_several = found_.stacks.size() > 1;
    std::map<std::string, std::string> stack_of;
    for (const lint::StackFiles& stack : found_.stacks) stack_of[stack.files.front()] = stack.stack;
    for (const auto& [files, rival] : found_.choices) {
      const bool replaces_one = has_several && stack_of.contains(rival);
      const bool replaces_all =
          rival.empty() ? found_.deployed_by.empty() && (!has_several || files.size() > 2) : !has_several;
      if ((replaces_one || replaces_all) && std::ranges::count(spec_.alternatives, files, &Alternative::files) == 0)
        spec_.alternatives.push_back({files, replaces_one ? stack_of.at(rival) : ""});
    }
    if (found_.stacks.empty())
      for (const lint::DeployLine& rival : found_.compose.rivals) spec_.alternatives.push_back({rival.files, ""});
    const auto has_services = [](const auto& reason) { return !reason.first.starts_with("not checked"); };
    if (std::ranges::any_of(found_.skipped, has_services) && spec_.alternatives.empty() && found_.deployed_by.empty() &&
        !has_several)
      spec_.notes.emplace_back("To use other files, remove the spec, and run swarmplan init with -f before each file.");
  }

  /// Returns true if the only stack file is a guess in another folder, and has none of the Compose file's services.
  bool is_side_stack() const {
    const lint::StackFiles& stack = found_.stacks.front();
    if (found_.stacks.size() > 1 || !found_.deployed_by.empty() || project_.swarm != nullptr ||
        text::folder_of(stack.files.front()).empty())
      return false;
    const std::string& file = project_.compose_files.front();
    const std::optional<stackfile::StackFile> compose =
        stackfile::read_stack_file(read_(file).text.value_or(""), file).stack;
    return compose && std::ranges::none_of(compose->services, [&](const model::Service& service) {
             return found_.services.at(stack.stack).contains(service.name);
           });
  }

  /// A file that is written for Swarm may still have keys that only Compose accepts.
  bool needs_conversion(const lint::StackFiles& stack) const {
    const auto name = found_.named_by.find(stack.stack);
    const bool is_running = name != found_.named_by.end() && name->second == kNamedBySwarm;
    if (is_running && !found_.by_compose.contains(stack.files.front())) return false;
    return is_refused(stack.files, "files") && !is_refused(stack.files, "compose");
  }

  /// `key` is "files" or "compose".
  bool is_refused(const std::vector<std::string>& files, const char* key) const {
    SpecParts trial{.nodes = nodes_of_new_swarm()};
    trial.stacks = fmt::format("[stacks.a]\n{} = {}\n{}", key, one_or_list(files),
                               env_file_line(env_file_of_project(files, read_), read_));
    return count_refusals(*SpecJudge(project_.inputs).assess(trial)) > 0;
  }

  std::string name_variable_line(const std::string& stack) const {
    const auto variable = found_.name_variables.find(stack);
    if (variable == found_.name_variables.end()) return "";
    return fmt::format("name_variable = \"{}\"  # The files get the name of the stack from it.\n", variable->second);
  }

  std::string table_of(const lint::StackFiles& stack) const {
    const bool converts = found_.by_compose.contains(stack.files.front()) && needs_conversion(stack);
    return fmt::format("[stacks.{}]  # {}\n{} = {}\n{}{}\n", stack.stack, origin_comment(found_, stack.stack),
                       converts ? "compose" : "files", one_or_list(stack.files), name_variable_line(stack.stack),
                       env_file_lines(stack, found_, read_));
  }

  void list_stacks() {
    parts_.stacks = fmt::format(
        "[stack]\n{}{}# shared = \"/mnt/shared\"  # if all nodes mount network storage there\n\n"
        "# Each name must be the one that `docker stack ls` shows. Under another name, a stack starts with empty "
        "volumes.\n{}",
        kVariablesAtDeploy, roles_line(), found_.stacks.empty() ? "# [stacks.NAME]\n# files = \"PATH\"\n\n" : "");
    std::vector<std::string> names, guessed;
    for (const lint::StackFiles& stack : found_.stacks) {
      parts_.stacks += table_of(stack);
      names.push_back(stack.stack);
      if (!found_.named_by.contains(stack.stack)) guessed.push_back(stack.stack);
    }
    parts_.stacks += skipped_comment(found_);
    spec_.content = names.empty() ? "without a stack"
                                  : fmt::format("with {}: {}", text::counted(static_cast<int>(names.size()), "stack"),
                                                text::enumerate(names));
    if (names.empty())
      spec_.notes.emplace_back("To use a file, write files = \"PATH\" under [stacks.NAME] in the spec.");
    if (project_.swarm != nullptr) {
      with_goals_ = state_met_goals(parts_, judge_);
      return;
    }
    parts_.nodes = fitting_nodes(parts_, judge_);
    suggest_first_goal(parts_);
    if (!guessed.empty())
      spec_.notes.push_back(fmt::format("These names are guesses: {}. Change them to those that docker stack ls shows.",
                                        text::folded(guessed, 6)));
    spec_.notes.emplace_back("The nodes are examples. Enter your own, or let swarmplan init --live read them.");
  }

  void write_compose_table(const std::vector<std::string>& as_configs) {
    const std::string env_file =
        env_lines_.value_or(env_file_line(env_file_of_project(project_.compose_files, read_), read_));
    const std::optional<lint::DeployLine>& line = found_.compose.line;
    const std::string origin = line && !line->has_default_files ? "  # as in " + text::visible_text(line->place()) : "";
    parts_.stacks = fmt::format("[stack]\ncompose = {}{}\n{}{}{}{}", file_edits::toml_list(project_.compose_files),
                                origin, name_variable_line_, env_file, kVariablesAtDeploy, roles_line());
    if (!as_configs.empty())
      parts_.stacks += fmt::format(
          "# These files travel with the stack, so no node needs them. Remove any that a service writes to.\n"
          "# A file with a password becomes a secret. The others become configs, which Docker shows on every manager.\n"
          "as_configs = {}\n",
          file_edits::toml_list(as_configs));
  }

  /// An override file is often for development, so it is added only if the stack does not work without it.
  void settle_override() {
    std::vector<std::string>& files = project_.compose_files;
    const std::string& other = project_.override_file;
    if (other.empty() || std::ranges::count(files, other) > 0) return;
    const auto count_flaws = [&] {
      write_compose_table({});
      const auto judged = judge_.assess(parts_);
      const pipeline::Assessed& assessed = *judged;
      const auto has_port = [](const model::Service& each) { return !each.ports.empty(); };
      const bool is_reached = assessed.report && std::ranges::any_of(assessed.report->facts.cluster.services, has_port);
      const std::size_t builds =
          assessed.report ? assessed.report->facts.cluster.compose_source.unnamed_builds.size() : 0;
      return std::pair(count_refusals(assessed) + builds, !is_reached);
    };
    const auto without = count_flaws();
    files.insert(files.begin() + 1, other);
    if (count_flaws() < without) return;
    files.erase(files.begin() + 1);
    spec_.notes.push_back(other + " was left out. If production needs it, add it to compose in the spec.");
  }

  /// Returns the services whose data folder has a mount in a file that was left out.
  std::set<std::string> warn_of_other_mounts(const rules::Facts& facts) {
    std::set<std::string> names;
    for (const auto& [why, paths] : found_.skipped)
      for (const std::string& path : paths) {
        if (!text::folder_of(path).empty() || std::ranges::count(project_.compose_files, path) > 0) continue;
        for (const std::string& name : services_with_data_in(path, facts, read_)) {
          names.insert(name);
          spec_.notes.push_back(
              fmt::format("{} mounts the data folder of {}. If your data is there, add that file to compose.",
                          text::visible_text(path), name));
          parts_.services[name] += fmt::format("# {}\n", spec_.notes.back());
        }
      }
    return names;
  }

  void name_stack() {
    if (!deployed_name_.empty()) {
      parts_.name = fmt::format("name = \"{}\"  # {}\n", deployed_name_, origin_comment(found_, deployed_name_));
      return;
    }
    std::string folder = project_.folder_name;
    if (project_.host) folder = project_.host->path_of(text::folder_of(project_.compose_files.front()));
    folder.erase(0, folder.rfind('/') + 1);
    const std::optional<lint::DeployLine>& line = found_.compose.line;
    std::vector<std::string> env_files{env_file_of_project(project_.compose_files, read_)};
    if (line && !line->up->env_files.empty()) env_files = line->up->env_files;
    const std::string project = line && !line->stack.empty()
                                    ? line->stack
                                    : compose_project_name(project_.compose_files, env_files, folder, read_);
    compose_name_ = project;
    const pipeline::Opened opened = pipeline::open_layout(parts_.text(), "cluster.toml", project_.inputs);
    const std::string name = stack_name_for(project.empty() ? "app" : project, opened.cluster);
    parts_.name = fmt::format("name = \"{}\"  # {}\n", name,
                              name == project ? "Compose's project name, so the volumes keep their names"
                                              : "the name of the stack, with which the names of its volumes begin");
    if (name == project && project_.host)
      spec_.notes.push_back(fmt::format(
          "The stack is named {0}, so it finds the volumes of the Compose project {0}. Check with docker compose ls "
          "on {1}. If that shows another name, write it as name under [cluster]. If it shows other files, remove the "
          "spec, and give them to swarmplan init with -f.",
          name, project_.host->name));
    if (name != project && !project.empty())
      spec_.notes.push_back(
          fmt::format("The project name {} is too long for Swarm, so the stack is named {}. To keep a "
                      "volume that exists, set its name in the Compose file.",
                      project, name));
  }

  /// The three zones stay, unless the services ask for other nodes. Returns a note on the choice.
  std::string fit_example_nodes() {
    SpecParts whole = parts_;
    for (const lint::StackFiles& stack : found_.stacks) whole.stacks += "\n" + table_of(stack);
    const std::optional<NodesText> nodes = better_nodes(std::move(whole), judge_);
    if (nodes) parts_.nodes = *nodes;
    return fmt::format("The {} are examples{}. Replace each placeholder with the host name of one of your machines.",
                       nodes ? "nodes" : "three zones", nodes ? " that suit the services" : "");
  }

  /// Maps each service to the node that has its data, as far as that is known.
  NodesOfServices find_data(const rules::Facts& facts) {
    if (project_.swarm != nullptr) return nodes_of_services(*project_.swarm->dump, facts.cluster.name);
    NodesOfServices nodes;
    if (!project_.host) return nodes;
    if (name_node_after(*project_.host, facts, parts_.nodes))
      for (const model::Service& service : facts.cluster.services) nodes[service.name] = project_.host->name;
    else
      spec_.notes.push_back(fmt::format(
          "The placement constraints of the Compose file do not let one node run all services with data, but {} has "
          "all of it. Remove those constraints and the spec, and run swarmplan init again.",
          project_.host->name));
    return nodes;
  }

  /// The choices do not depend on the names of the images, so the spec stays valid when the user adds them.
  void tell_of_unnamed_builds() {
    const std::vector<std::string>& names = unnamed_builds_;
    if (names.empty()) return;
    spec_.notes.push_back(fmt::format(
        "A deploy builds nothing, so give {} an image in the Compose file, in a registry that every node reaches. Keep "
        "build, so that docker compose build --push fills the registry. The spec needs no change. For example:",
        text::enumerate(names)));
    spec_.notes.push_back(fmt::format("    image: registry.example/{}:1", text::lower_case(names.front())));
  }

  void add_notes(const std::vector<std::string>& notes) {
    std::ranges::copy_if(notes, std::back_inserter(spec_.notes), [](const std::string& note) { return !note.empty(); });
  }

  /// Only the owner can make the choices that are left.
  void tell_of_stops() {
    // A goal changes only the lines at which the stops stand.
    const bool has_no_stop =
        with_goals_ && with_goals_->report && pipeline::stops_among(with_goals_->report->findings).empty();
    const auto judged = has_no_stop ? with_goals_ : judge_.assess(parts_);
    const pipeline::Assessed& assessed = *judged;
    if (!assessed.report) return;
    const std::vector<text::Finding> stops = pipeline::stops_among(assessed.report->findings);
    if (!stops.empty())
      spec_.notes.emplace_back(
          "Decide this first, because swarmplan plan stops for it. swarmplan lint prints the fix.");
    for (const text::Finding& stop : stops)
      spec_.notes.push_back(fmt::format("  {}:{}: {}", stop.file, stop.where.line, stop.message));
    for (const text::Finding& each : assessed.report->findings) {
      if (rules::id_of(each) != rules::RuleId::only_port_dropped) continue;
      const std::size_t end = each.help.find('\n');
      spec_.notes.push_back(fmt::format("{}. To fix that, {}", each.message, each.help.substr(0, end)));
      spec_.notes.push_back("  " + each.help.substr(end + 1));
    }
  }

  void tell_of_missing(const model::ComposeSource& source) {
    for (const text::Finding& build : source.unnamed_builds) unnamed_builds_.push_back(build.place);
    std::vector<std::string> names;
    for (const model::LeftOutService& service : source.left_out) names.push_back(service.name);
    if (!names.empty())
      spec_.notes.push_back(fmt::format(
          "These services have a profile, and are left out: {}. To run them, set COMPOSE_PROFILES in .env, remove the "
          "spec, and run swarmplan init again.",
          text::enumerate(names)));
    if (!source.absent_env_files.empty())
      spec_.notes.push_back(
          fmt::format("{}. swarmplan plan needs that file.", source.absent_env_files.front().message));
  }

  void make_choices() {
    const auto plain = judge_.assess(parts_);
    has_refusals_ = count_refusals(*plain) > 0;
    if (!plain->report) return;
    const NodesOfServices running = find_data(plain->report->facts);
    const std::vector<std::string>& used = plain->report->facts.cluster.compose_source.files;
    for (auto& [why, files] : found_.skipped)  // A variable can hide from the search that a file is included.
      std::erase_if(files, [&](const std::string& file) { return std::ranges::count(used, file) > 0; });
    tell_of_missing(plain->report->facts.cluster.compose_source);
    const bool is_deployed = project_.host || !running.empty() || !deployed_name_.empty();
    ProjectPaths paths = settle_project_paths(plain->report->facts, read_, is_deployed);
    write_compose_table(paths.as_configs);
    parts_.mounts = std::move(paths.volumes);
    add_notes(paths.notes);
    if (!project_.host) add_notes({paths.note_on_rest});

    const auto mounted = judge_.assess(parts_);
    has_refusals_ = count_refusals(*mounted) > 0;
    if (!mounted->report) return;
    const rules::Facts& facts = mounted->report->facts;
    add_needs_of_stores(facts, warn_of_other_mounts(facts), parts_.services, parts_.mounts);
    add_host_names(facts, mounted->report->findings, parts_.services);
    add_restart_policies(facts, parts_.services);
    if (project_.host) {
      add_notes(steps_to_keep_host_names(*project_.host, compose_name_, mounted->report->findings));
      add_notes(steps_to_fill(*project_.host, compose_name_, facts.cluster.name, parts_.mounts));
    }

    const auto loose = judge_.assess(parts_);
    has_refusals_ = count_refusals(*loose) > 0;
    if (!loose->report) return;
    WrittenPins pins = add_pins(loose->report->facts, running, parts_.services);
    parts_.labels = std::move(pins.labels);
    add_notes({pins.note});
    if (project_.host) {
      add_notes(keep_paths_of(*project_.host, loose->report->facts, parts_));
      add_notes({note_on_anonymous_data(loose->report->facts)});
    } else if (!is_deployed && project_.swarm == nullptr && !parts_.labels.empty()) {
      spec_.notes.emplace_back(
          "If Compose already runs this project, remove the spec, and run swarmplan init --from HOST:FOLDER. The stack "
          "then finds the volumes and the files on that host.");
    }
  }

  /// A service with a profile runs if the spec names it.
  void take_options_of_command() {
    if (!found_.compose.line) return;
    const lint::DeployLine& line = *found_.compose.line;
    const std::string place = text::visible_text(line.place());
    if (!line.has_default_files)
      spec_.notes.push_back(
          fmt::format("{} names the Compose files. Check that they are those for production.", place));
    if (!line.up->env_files.empty()) env_lines_ = fmt::format("env_file = {}\n", one_or_list(line.up->env_files));
    for (const auto& [service, profile] : services_with_profiles(project_.compose_files, line.up->profiles, read_))
      parts_.services[service] +=
          fmt::format("# It runs, because {} chooses the profile {}.\n", place, text::visible_text(profile));
  }

  void convert_compose_file() {
    if (project_.swarm == nullptr) parts_.nodes = nodes_of_new_swarm(project_.host ? project_.host->name : "");
    parts_.name = "name = \"a\"\n";
    take_options_of_command();
    settle_override();
    write_compose_table({});
    name_stack();
    const std::string note_on_nodes = project_.swarm == nullptr ? fit_example_nodes() : "";
    make_choices();
    if (has_refusals_)
      spec_.notes.emplace_back(
          "The Compose file has errors, so the spec may lack pins and configs. swarmplan lint shows them. Fix them, "
          "remove the spec, and run swarmplan init again.");
    for (const lint::StackFiles& stack : found_.stacks) parts_.stacks += "\n" + table_of(stack);
    with_goals_ = state_met_goals(parts_, judge_);

    for (auto& [why, files] : found_.skipped)
      std::erase_if(files, [&](const std::string& file) {
        return file == project_.override_file || std::ranges::count(project_.compose_files, file) > 0;
      });
    std::erase_if(found_.skipped, [](const auto& reason) { return reason.second.empty(); });
    spec_.content = "for " + text::enumerate(project_.compose_files);
    if (!found_.stacks.empty()) spec_.content += ", and the stack " + found_.stacks.front().stack;
    if (!note_on_nodes.empty()) spec_.notes.push_back(note_on_nodes);
  }

  Project project_;
  lint::FoundStacks& found_;
  const model::FileLookup& read_;
  std::string deployed_name_;             // of a file that is converted although a line deploys it
  std::optional<std::string> env_lines_;  // for the env file that such a line gives to Compose
  std::string name_variable_line_;
  std::string compose_name_;  // Compose runs the project under this name, which may be too long for a stack.
  std::vector<std::string> unnamed_builds_;  // These services have `build` and no image.
  bool has_refusals_ = false;                // of the spec as make_choices has judged it last
  SpecJudge judge_{project_.inputs};
  std::shared_ptr<const pipeline::Assessed> with_goals_;
  SpecParts parts_;
  FirstSpec spec_;
};

}  // namespace

FirstSpec first_spec(Project project) { return SpecWriter(std::move(project)).write(); }

}  // namespace planner::init
