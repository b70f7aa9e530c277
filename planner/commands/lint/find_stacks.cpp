// A line that deploys a stack decides its files and its name. Without one, `docker compose up` decides the files of the
// Compose application. The other files of one folder form groups, each of which is one stack in its variants. The first
// file of a group is the base. Another one is used only if it has no rival.
#include "planner/commands/lint/find_stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/names.hpp"
#include "planner/base/text/path.hpp"
#include "planner/commands/lint/agreed_lines.hpp"
#include "planner/commands/lint/followed_files.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/commands/lint/incomplete_files.hpp"
#include "planner/commands/lint/parts_of_stack.hpp"
#include "planner/commands/lint/script_paths.hpp"
#include "planner/commands/lint/stack_candidates.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {
namespace {

using stackfile::name_has_word;

constexpr const char* kVariants = "not used: variants or overrides; add those that you deploy";
constexpr const char* kUnused = "not used; add those that you deploy";
constexpr const char* kWithoutBase = "not complete without another file";
constexpr const char* kPortTaken = "not used: another stack publishes the same port";
constexpr const char* kParts = "parts of one stack; list them all in one table, or list the merged file";

/// A name that is too long for its services loses its first words.
std::string free_stack_name(const std::string& first_file, const std::set<std::string>& services,
                            const std::string& top, std::set<std::string>& taken) {
  constexpr std::size_t kLongestName = 36, kShortestName = 4;
  std::size_t longest = kLongestName;
  for (const std::string& service : services)
    if (service.size() + kShortestName < docker::kLongestServiceName)
      longest = std::min(longest, docker::kLongestServiceName - service.size() - kShortestName);
  const auto fitted = [&](std::string name) {
    while (name.size() > longest && name.find('-') != std::string::npos) name.erase(0, name.find('-') + 1);
    return name.empty() ? "app" : name.substr(0, longest);
  };
  const std::string path = top + "/" + first_file;
  std::string name = fitted(stackfile::stack_name_of_path(path));
  for (std::string folder = text::folder_of(path); taken.contains(name) && !folder.empty();
       folder = text::folder_of(folder)) {
    const std::string outer = stackfile::stack_name_of_path(folder);
    if (!outer.empty() && !name.starts_with(outer)) name = fitted(fmt::format("{}-{}", outer, name));
    folder.pop_back();
  }
  const std::string stem = name;
  for (int number = 2; !taken.insert(name).second; ++number) name = fmt::format("{}-{}", stem, number);
  return name;
}

/// A running stack may still have some services that its file no longer has.
bool may_run_as(const StackCandidate& file, const std::set<std::string>& running) {
  return file.services.size() * 2 > running.size() && std::ranges::includes(running, file.services);
}

/// Returns "a/" for a/b/file.yml, and an empty string for a file that is less deep.
std::string tree_of(const std::string& path) {
  return std::ranges::count(path, '/') < 2 ? "" : path.substr(0, path.find('/') + 1);
}

/// Leaves out the lines of examples, of tests and of the past.
std::vector<DeployLine> own_lines(const Repository& repository, bool follows_compose) {
  std::vector<DeployLine> lines =
      find_deploy_lines(repository.scripts, repository.yaml_files, repository.read, follows_compose);
  std::erase_if(lines, [](const DeployLine& line) {
    return is_in_examples(line.script) || name_has_word(line.script, " changelog ");
  });
  return lines;
}

class StackFinder {
 public:
  explicit StackFinder(const Repository& repository)
      : repository_(repository), incomplete_(repository.yaml_files, repository.unread, repository.read) {
    for (DeployLine& line : own_lines(repository, repository.for_spec.has_value()))
      (line.up ? up_lines_ : lines_).push_back(std::move(line));
  }

  FoundStacks find() {
    for (const std::string& path : repository_.unread)
      if (is_template_of_stack(path)) found_.skipped[kTemplates].push_back(path);
    candidates_ = read_candidates(repository_.yaml_files, incomplete_, found_);
    const auto unread =
        std::ranges::find_if(lines_, [](const DeployLine& line) { return line.files.empty() && !line.is_in_manual(); });
    if (unread != lines_.end())
      found_.notes.push_back(fmt::format(
          "{} deploys files that its text does not show, or that do not exist. Check that the list of stacks has them.",
          unread->place()));
    add_deployed(lines_);
    // A spec converts these files with their project, so they are neither stacks nor left out.
    const std::set<std::string> followed =
        repository_.for_spec ? followed_files(repository_.yaml_files) : std::set<std::string>();
    std::erase_if(candidates_, [&](const StackCandidate& each) {
      return followed.contains(each.path) && !deployed_.contains(each.path);
    });
    mark_files_for_swarm();
    mark_trees_for_compose();
    for (const Variants& group : group_variants(candidates_)) choose_from(group);
    skip_parts(unread != lines_.end());
    if (const auto parts = found_.skipped.find(kParts); parts != found_.skipped.end() && unread != lines_.end())
      found_.line_of_parts = DeployLine{.script = unread->script, .line = unread->line, .files = parts->second};
    const bool deploys_stacks = !found_.stacks.empty() || !second_stacks_.empty() || unread != lines_.end();
    if (runs_on_compose() || (repository_.for_spec && !deploys_stacks)) choose_compose_files();
    for (const Variants& files : guessed_) add_guessed(files);
    add_second_stacks();
    std::ranges::sort(found_.stacks, {}, &StackFiles::stack);
    for (auto& [why, files] : found_.skipped)
      std::erase_if(files,
                    [&](const std::string& file) { return deployed_.contains(file) || followed.contains(file); });
    std::erase_if(found_.skipped, [](const auto& reason) { return reason.second.empty(); });
    found_.has_skipped_services = !found_.skipped.empty();
    return std::move(found_);
  }

  FoundStacks find_chosen() {
    const std::vector<std::string>& chosen = repository_.for_spec->chosen;
    for (const std::string& path : chosen) candidates_.push_back(read_candidate(path, repository_.yaml_files.at(path)));
    for (auto* lines : {&lines_, &up_lines_})
      std::erase_if(*lines, [&](const DeployLine& line) { return line.files != chosen; });
    add_deployed(lines_);
    add_second_stacks();
    mark_files_for_swarm();
    Variants files;
    for (const StackCandidate& each : candidates_) files.push_back(&each);
    found_.skipped.clear();
    if (!found_.stacks.empty() && !runs_on_compose()) return std::move(found_);
    if (!up_lines_.empty()) found_.compose.line = with_agreed_options(up_lines_);
    const bool is_for_compose = !up_lines_.empty() && chosen.size() > 1 && !has_running_stacks();
    if (!is_for_compose && !runs_on_compose() && std::ranges::any_of(files, &StackCandidate::for_swarm))
      add_guessed(files);
    return std::move(found_);
  }

 private:
  bool runs_on_compose() const { return repository_.for_spec && repository_.for_spec->runs_on_compose; }
  bool has_running_stacks() const { return repository_.for_spec && !repository_.for_spec->running.empty(); }

  /// A line may deploy any file with services, whatever its name says, unless it is an example or a template.
  void read_files_of(const std::vector<DeployLine>& lines) {
    for (const StackCandidate& each : candidates_) in_reach_.emplace(each.path, each);
    const std::vector<std::string>& trials = found_.skipped[kTrials];
    for (const DeployLine& line : lines)
      for (const std::string& path : line.files)
        if (const std::string& text = repository_.yaml_files.at(path);
            !in_reach_.contains(path) && std::ranges::count(trials, path) > 0 && !is_in_examples(path) &&
            !has_template_syntax(text))
          in_reach_.emplace(path, read_candidate(path, text));
  }

  void add_deployed(std::vector<DeployLine> lines) {
    read_files_of(lines);
    std::map<std::string, std::set<std::string>> services;
    for (const auto& [path, file] : in_reach_) services[path] = file.services;
    const std::vector<std::string>& templates = found_.skipped[kTemplates];
    std::erase_if(lines, [&](const DeployLine& line) {
      const auto is_template = [&](const std::string& file) { return std::ranges::count(templates, file) > 0; };
      const auto has_services = [&](const std::string& file) { return services.contains(file); };
      return std::ranges::any_of(line.files, is_template) || std::ranges::none_of(line.files, has_services);
    });
    for (const DeployLine& line : lines) {
      in_lines_.insert(line.files.begin(), line.files.end());
      in_lines_.insert(line.outputs.begin(), line.outputs.end());
      if (line.by_compose) found_.by_compose.insert(line.files.begin(), line.files.end());
    }
    std::vector<AgreedLine> first_stacks;
    for (AgreedLine& line : agreed_lines(std::move(lines), services, found_.notes)) {
      const bool is_second = line.is_variant || std::ranges::any_of(line.files, is_named_for_trials);
      if (!is_second) taken_.insert(line.stack);
      (is_second ? second_stacks_ : first_stacks).push_back(std::move(line));
    }
    for (const AgreedLine& line : first_stacks)
      if (line.is_in_manual && has_port_among(files_of(line), deployed_ports_))  // A manual may offer alternatives.
        second_stacks_.push_back(line);
      else
        add_stack_of(line);
  }

  void add_stack_of(const AgreedLine& line) {
    const std::string name =
        line.stack.empty() ? free_stack_name(line.files.front(), line.services, repository_.name, taken_) : line.stack;
    const Variants files = files_of(line);
    StackFiles& stack = found_.stacks.emplace_back(StackFiles{name, line.files});
    for (const std::string& path : paths_of(files))
      if (std::ranges::count(stack.files, path) == 0) stack.files.push_back(path);
    for (const std::vector<std::string>& rival : line.rivals)
      if (rival != line.files) found_.choices.push_back({rival, line.files.front()});
    found_.services[name] = line.services;
    found_.deployed_by[name] = line.place;
    if (!line.place_of_name.empty()) found_.named_by[name] = line.place_of_name;
    if (!line.name_variable.empty()) found_.name_variables[name] = line.name_variable;
    deployed_.insert(line.files.begin(), line.files.end());
    deployed_services_.insert(line.services.begin(), line.services.end());
    for (const StackCandidate* file : files) deployed_ports_.insert(file->ports.begin(), file->ports.end());
  }

  Variants files_of(const AgreedLine& line) const {
    Variants files;
    for (const std::string& path : line.files)
      if (const auto file = in_reach_.find(path); file != in_reach_.end()) files.push_back(&file->second);
    return files;
  }

  /// Returns a clause that says why a stack for a second environment is not for this Swarm, or else null.
  const char* why_elsewhere(const AgreedLine& line) const {
    const auto repeats_services = [&](const auto& stack) { return have_common_service(stack.second, line.services); };
    if (found_.services.contains(line.stack)) return "another stack has that name";
    if (line.stack.empty() && std::ranges::any_of(found_.services, repeats_services))
      return "another stack has those services";
    if (has_port_among(files_of(line), deployed_ports_) || has_port_among(files_of(line), guessed_ports_))
      return "another stack publishes the same port";
    if (has_running_stacks() && !found_.stacks.empty() && !repository_.for_spec->running.contains(line.stack))
      return "this Swarm does not run it";
    return nullptr;
  }

  void add_second_stacks() {
    for (const AgreedLine& line : second_stacks_) {
      const std::string what = what_line_deploys(line.place, line.files, line.stack);
      if (const char* why = why_elsewhere(line)) {
        found_.notes.push_back(
            fmt::format("{}, but {}. If it is for another Swarm, give it a spec of its own.", what, why));
        found_.choices.push_back({line.files, found_.stacks.size() == 1 ? found_.stacks.front().files.front() : ""});
        continue;
      }
      if (!found_.stacks.empty())
        found_.notes.push_back(fmt::format("{}. If it is for another Swarm, remove it from the list.", what));
      taken_.insert(line.stack);
      add_stack_of(line);
    }
  }

  /// A line that has none of the services of the top folder's Compose file starts a tool, and not the application.
  bool starts_other_services(const DeployLine& line, const std::string& compose_file) const {
    const auto base = in_reach_.find(compose_file);
    return base != in_reach_.end() && line.script != ".env" &&
           std::ranges::none_of(line.files, [&](const std::string& path) {
             return in_reach_.contains(path) && in_reach_.at(path).shares_service(base->second);
           });
  }

  /// `docker compose up` is often only for development, so it replaces a guessed stack only if it adds to its files.
  void choose_compose_files() {
    const std::vector<std::string> usual = ScriptPaths(repository_.yaml_files).default_files("");
    const bool has_compose_file = !usual.empty();
    std::erase_if(up_lines_, [&](const DeployLine& line) {
      return std::ranges::any_of(line.files, is_in_examples) ||
             (has_compose_file && starts_other_services(line, usual.front()));
    });
    ComposeStart start = choose_compose_start(std::move(up_lines_), has_compose_file);
    const auto adds_to_guesses = [&](const DeployLine& line) {
      const auto is_in_line = [&](const StackCandidate* file) {
        return std::ranges::count(line.files, file->path) > 0;
      };
      return !line.has_default_files && std::ranges::all_of(guessed_, [&](const Variants& files) {
        return files.size() < line.files.size() && std::ranges::all_of(files, is_in_line);
      });
    };
    if (start.line && lines_.empty() && !has_running_stacks() && adds_to_guesses(*start.line)) guessed_.clear();
    if (runs_on_compose() || (start.line && has_compose_file) || guessed_.empty()) found_.compose = std::move(start);
  }

  void mark_files_for_swarm() {
    std::set<std::set<std::string>> running;
    if (repository_.for_spec)
      for (const auto& [name, services] : repository_.for_spec->running) running.insert(services);
    // In a repository of stacks, a file is one even if it says nothing of Swarm.
    is_of_stacks_ = std::ranges::count(candidates_, true, &StackCandidate::for_swarm) > 1 || found_.stacks.size() > 1;

    // Beside a stack, though, a compose.yml is a tool for developers.
    std::set<std::string> folders_of_stacks;
    for (const StackCandidate& each : candidates_)
      if (each.for_swarm) std::erase_if(running, [&](const auto& keys) { return may_run_as(each, keys); });
    for (StackCandidate& each : candidates_) {
      if (each.for_swarm && name_has_word(each.path, " stack ")) folders_of_stacks.insert(text::folder_of(each.path));
      each.for_swarm =
          each.for_swarm || std::ranges::any_of(running, [&](const auto& keys) { return may_run_as(each, keys); });
    }
    for (StackCandidate& each : candidates_)
      if (each.subject.empty() && folders_of_stacks.contains(text::folder_of(each.path))) each.fits_swarm = false;
  }

  /// Compose projects often have a tree of their own, as in compose/wiki/ beside stacks/.
  void mark_trees_for_compose() {
    std::set<std::string> trees;
    for (const StackCandidate& each : candidates_)
      if (each.has_restart && !tree_of(each.path).empty()) trees.insert(tree_of(each.path));
    for (const StackCandidate& each : candidates_)
      if (each.for_swarm || deployed_.contains(each.path)) trees.erase(each.path.substr(0, each.path.find('/') + 1));
    for (StackCandidate& each : candidates_)
      if (trees.contains(tree_of(each.path))) each.fits_swarm = false;
  }

  /// The Compose file at the top often has the same services as the stack that a line deploys.
  bool is_variant_of_deployed(const StackCandidate& file) const {
    const auto is_deployed = [&](const std::string& service) { return deployed_services_.contains(service); };
    return in_lines_.contains(file.path) || (text::folder_of(file.path).empty() && file.subject.empty() &&
                                             std::ranges::any_of(file.services, is_deployed));
  }

  void choose_from(const Variants& group) {
    Variants files = deployed_of(group);
    const bool has_line = std::ranges::any_of(group, [&](const auto* file) { return is_variant_of_deployed(*file); });
    const bool for_swarm =
        files.back()->for_swarm || files.front()->for_swarm || (is_of_stacks_ && files.front()->fits_swarm);
    const bool lacks_base = !files.front()->is_whole() && (files.front()->without_image == files.front()->services ||
                                                           name_has_word(files.front()->path, " override "));
    const char* why = has_line ? kVariants : lacks_base ? kWithoutBase : for_swarm ? kVariants : kUnused;
    if (lacks_base && !has_line) without_base_.push_back(files);
    if (has_line || lacks_base || !for_swarm) files.clear();
    for (const StackCandidate* file : group)
      if (std::ranges::count(files, file) == 0 && !deployed_.contains(file->path))
        found_.skipped[why].push_back(file->path);
    if (!files.empty()) guessed_.push_back(std::move(files));
  }

  /// If many stacks turn out to be parts, then those that happen to lack nothing are parts too. So are
  /// those in the folder of a part, if a script deploys a list of files that could not be read.
  void skip_parts(bool has_unread_line) {
    std::vector<Variants> all = guessed_;
    all.insert(all.end(), without_base_.begin(), without_base_.end());
    std::vector<Definitions> stacks;
    for (const Variants& files : all) {
      stacks.push_back({files.front()->path});
      for (const StackCandidate* file : files) stacks.back().add(file->definitions);
    }
    const std::map<std::size_t, PartOfStack> lacking = find_parts_of_stack(stacks);
    const bool are_all_parts = lacking.size() > 2 && lacking.size() * 2 > all.size();
    std::set<std::size_t> parts;
    for (const auto& [index, part] : lacking)
      if (index < guessed_.size()) parts.insert({index, part.supplier});
    std::set<std::string> folders;
    for (const std::size_t part : parts) folders.insert(text::folder_of(stacks[part].path));
    for (std::size_t i = 0; has_unread_line && i < guessed_.size(); ++i)
      if (folders.contains(text::folder_of(stacks[i].path))) parts.insert(i);
    if (are_all_parts) found_.skipped.erase(kWithoutBase);
    std::vector<Variants> whole;
    Variants merged;
    for (std::size_t i = 0; i < all.size(); ++i)
      if (are_all_parts || (i < guessed_.size() && parts.contains(i)))
        merged.insert(merged.end(), all[i].begin(), all[i].end());
      else if (i < guessed_.size())
        whole.push_back(all[i]);
    guessed_ = std::move(whole);
    for (const StackCandidate* file : merged) found_.skipped[kParts].push_back(file->path);
    if (folders.size() == 1) found_.choices.insert(found_.choices.begin(), {paths_of(merged), ""});
  }

  /// A guess gives way to a stack that a line deploys, unless a running Swarm can settle that.
  void add_guessed(const Variants& files) {
    if (!has_running_stacks() && has_port_among(files, deployed_ports_)) {
      for (const StackCandidate* file : files) found_.skipped[kPortTaken].push_back(file->path);
      return;
    }
    std::set<std::string> services;
    for (const StackCandidate* file : files) {
      services.insert(file->services.begin(), file->services.end());
      guessed_ports_.insert(file->ports.begin(), file->ports.end());
    }
    const std::string name = free_stack_name(files.front()->path, services, repository_.name, taken_);
    found_.stacks.push_back({name, paths_of(files)});
    found_.services[name] = std::move(services);
  }

  const Repository& repository_;
  const IncompleteFiles incomplete_;
  std::vector<DeployLine> lines_, up_lines_;
  std::vector<StackCandidate> candidates_;
  std::map<std::string, StackCandidate> in_reach_;  // A line may deploy these files.
  std::vector<AgreedLine> second_stacks_;           // They are for a second environment, and so are added last.
  PublishedPorts deployed_ports_, guessed_ports_;
  std::vector<Variants> guessed_, without_base_;
  std::set<std::string> taken_, deployed_, deployed_services_;  // names of stacks, files, and keys of services
  std::set<std::string> in_lines_;  // Some line deploys these files, even if another line has won.
  bool is_of_stacks_ = false;
  FoundStacks found_;
};

}  // namespace

FoundStacks find_stacks(const Repository& repository) {
  StackFinder finder(repository);
  return repository.for_spec && !repository.for_spec->chosen.empty() ? finder.find_chosen() : finder.find();
}

std::vector<ProjectCommand> find_commands(const Repository& repository) {
  using Kind = ProjectCommand::Kind;
  std::vector<DeployLine> lines = own_lines(repository, true);
  sort_by_rank(lines);
  std::ranges::stable_sort(lines, {}, [](const DeployLine& line) { return line.up.has_value(); });
  std::vector<ProjectCommand> commands;
  std::set<std::vector<std::string>> seen{{}};
  for (const DeployLine& line : lines)
    if (const Kind kind = line.up           ? Kind::compose_up
                          : line.by_compose ? Kind::rendered_by_compose
                                            : Kind::deploy;
        seen.insert(line.files).second)
      commands.push_back({line.files, kind, line.place()});
  return commands;
}

}  // namespace planner::lint
