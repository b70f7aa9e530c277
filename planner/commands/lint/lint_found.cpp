// Judges files that were found in folders: each for what it is, stack files and compose files folder by folder.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "planner/base/text/wording.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/commands/lint/found_neighbours.hpp"
#include "planner/commands/lint/incomplete_files.hpp"
#include "planner/commands/lint/join_dumps.hpp"
#include "planner/commands/lint/lint_stacks.hpp"
#include "planner/commands/lint/on_all_cores.hpp"
#include "planner/commands/lint/parts_of_stack.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/input/stackfile/moved_service.hpp"
#include "planner/input/stackfile/named_files.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/rules/allow.hpp"
#include "planner/rules/rule.hpp"

namespace planner::lint {
namespace {

void add_to(std::vector<text::Finding>& to, std::vector<text::Finding> from) {
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

std::string folder_of(const std::string& name) { return name.substr(0, name.rfind('/') + 1); }

/// Mistakes for docker compose too. All others speak of Swarm.
bool holds_for_compose(const Found& found, const text::Finding& finding) {
  if (rules::group_of(*rules::find_rule(finding.rule)).name == "comments") return true;
  if (finding.for_compose_too) return true;
  if (rules::id_of(finding) == rules::RuleId::object_undefined) return found.stack.root.find("include") == nullptr;
  return rules::id_of(finding) == rules::RuleId::stack_key_unknown;
}

bool is_refused_by_parser(const Found& found, const text::Finding& finding) {
  return std::ranges::any_of(found.stack.refused,
                             [&](const text::Finding& refused) { return refused.where == finding.where; });
}

std::vector<text::Finding> hint_on_incomplete(const std::string& name, std::string why) {
  const stackfile::StackFile file{.file = name, .why_incomplete = std::move(why)};
  const model::Cluster no_layout;
  const rules::FileAndLayout input{file, nullptr, no_layout, {}};
  return rules::run_rules({.files = {&input, 1}},
                          [](const rules::Rule& rule) { return rule.id == rules::RuleId::stack_file_incomplete; });
}

bool is_error(const text::Finding& each) { return each.severity == text::Severity::error; }

bool lacks_base(const text::Finding& each) {
  return rules::id_of(each) == rules::RuleId::image_missing || rules::id_of(each) == rules::RuleId::object_undefined;
}

/// Returns true if a script gives the file to `docker stack deploy` without the other one.
bool is_deployed_without(const std::string& file, const std::string& other, const LintInput& input) {
  return std::ranges::any_of(input.commands, [&](const ProjectCommand& command) {
    return command.kind == ProjectCommand::Kind::deploy && std::ranges::count(command.files, file) > 0 &&
           std::ranges::count(command.files, other) == 0;
  });
}

bool has_all_images(const stackfile::StackFile& file) {
  return std::ranges::all_of(file.services, [](const model::Service& service) { return service.image.is_given(); });
}

bool only_amends_services(const stackfile::StackFile& file) {
  return std::ranges::none_of(stackfile::written_services(file), [](const yaml::YamlField& service) {
    return service.value.get("image") != nullptr || service.value.get("build") != nullptr;
  });
}

/// Replaces the findings of a template with errors by one hint. So it does for an override that lacks its base, apart
/// from what Docker refuses with any base. Returns whether it did.
bool excuse_incomplete(const IncompleteFiles& incomplete, const LintInput& input, const Found& one,
                       std::vector<text::Finding>& findings) {
  if (std::ranges::none_of(findings, is_error)) return false;
  const std::string& name = one.names.front();
  std::string why = incomplete.why_template(name, &one.stack);
  const bool is_template = !why.empty();
  if (!is_template && std::ranges::any_of(findings, lacks_base) && only_amends_services(one.stack) &&
      !is_deployed_without(name, "", input))
    why = "none of its services has an image, so it adds to another file";
  if (why.empty()) return false;
  std::erase_if(findings, [&](const text::Finding& each) {
    return is_template || !is_error(each) || lacks_base(each) || !rules::find_rule(each.rule)->refused;
  });
  add_to(findings, hint_on_incomplete(name, std::move(why)));
  return true;
}

struct FolderReader {
  const text::Sources& sources;
  const LintInput& input;
  const std::vector<std::string>& used;
  const model::InputFiles& inputs;
  Linted& linted;
  const IncompleteFiles incomplete{sources, input.unread, inputs.read};
  std::map<std::string_view, FoundFile> words{};
  std::map<std::string, std::vector<Found>> folders{};
  std::vector<Found> of_specs{};
  std::map<std::string, int> recipe_uses{};  // Each recipe is deployed with this many files.

  void read_all(const std::vector<std::string>& names) {
    std::vector<stackfile::StackReading> readings = read_stack_files(sources, names);
    for (std::size_t i = 0; i < names.size(); ++i) take(names[i], std::move(readings[i]));
  }
  void take(const std::string& name, stackfile::StackReading reading) {
    const auto with_recipes = input.with_recipes.find(name);
    if (with_recipes != input.with_recipes.end()) return take_with_recipes(with_recipes->second);
    if (std::ranges::find(used, name) != used.end()) {
      words[name].words = "a compose file of the spec, judged with it";
      if (reading.stack) of_specs.push_back({{name}, std::move(*reading.stack), false, true});
      return;
    }
    if (!reading.stack) return take_unparsed(name, std::move(reading.findings));
    Recognized recognized = recognize_services(*reading.stack);
    if (recognized.kind == FoundKind::compose && is_deployed_without(name, "", input))
      recognized = {FoundKind::stack, "a command of the project deploys it"};
    const bool compose = recognized.kind == FoundKind::compose;
    if (recognized.kind == FoundKind::other) {
      words[name] = {name, recognized.why, true};
      return;
    }
    words[name].words = (compose ? "a compose file: " : "a stack file: ") + recognized.why;
    if (compose) linted.as_compose.insert(name);
    if (!compose && inputs.variables)
      reading = pipeline::with_values(std::move(*reading.stack), *inputs.variables, inputs.lacks_values);
    linted.invalid = linted.invalid || !reading.stack;
    if (!reading.stack) return add_to(linted.findings, std::move(reading.findings));
    folders[folder_of(name)].push_back({{name}, std::move(*reading.stack), compose});
  }
  void take_unparsed(const std::string& name, std::vector<text::Finding> errors) {
    if (!is_meant_for_docker(name, sources.find(name)->second)) {
      words[name] = {name, "it is not valid YAML, and has no containers", true};
    } else if (std::string why = incomplete.why_template(name, nullptr); !why.empty()) {
      words[name].words = "a template";
      add_to(linted.findings, hint_on_incomplete(name, std::move(why)));
    } else {
      linted.invalid = true;
      words[name].words = "not valid YAML";
      add_to(linted.findings, std::move(errors));
    }
  }
  void take_with_recipes(const std::vector<std::string>& names) {
    const std::string& name = names.front();
    const bool of_spec = std::ranges::find(used, name) != used.end();
    words[name].words =
        fmt::format("{}, whose comments name {}", of_spec ? "a compose file of the spec" : "a stack file",
                    text::enumerate({names.begin() + 1, names.end()}));
    stackfile::StackReading reading =
        pipeline::merge_stacks(sources, names, inputs.variables, pipeline::MergedBy::deploy, inputs.lacks_values);
    if (reading.stack && of_spec) {
      reading.stack->file = name;
      of_specs.push_back({names, std::move(*reading.stack), false, true});
    } else if (reading.stack) {
      folders[folder_of(name)].push_back({names, std::move(*reading.stack)});
    } else if (!of_spec) {
      linted.invalid = true;
      add_to(linted.findings, std::move(reading.findings));
    }
  }

  /// Returns true for a recipe whose service another file defines, so that the recipe is not deployed.
  bool is_replaced_recipe(const std::string& name) const {
    const auto uses = recipe_uses.find(name);
    return uses != recipe_uses.end() && uses->second == 0;
  }

  /// Merges the files that are deployed together. A recipe that none of them needs any more is judged by itself.
  void merge_all() {
    for (const auto& [name, files] : input.with_recipes)
      for (std::size_t i = 1; i < files.size(); ++i) ++recipe_uses[files[i]];
    std::vector<Found> of_commands = take_files_of_commands();
    for (auto& [folder, found] : folders) {
      merge_override(found);
      merge_addition(found);
    }
    for (Found& one : of_commands) folders[folder_of(one.names.front())].push_back(std::move(one));
    for (const auto& [recipe, uses] : recipe_uses) {
      if (uses > 0 || words.contains(recipe)) continue;
      take(recipe, stackfile::read_stack_file(sources.find(recipe)->second, recipe));
      linted.found.push_back(words.at(recipe));
      linted.found.back().file = recipe;
    }
  }

  Found* found_alone(const std::string& name) {
    const auto folder = folders.find(folder_of(name));
    if (folder == folders.end()) return nullptr;
    const auto one = std::ranges::find(folder->second, std::vector{name}, &Found::names);
    return one == folder->second.end() ? nullptr : &*one;
  }

  /// Returns nullopt if a spec has all files of the command, or if one of them is not checked.
  std::optional<Found> merge_command(const ProjectCommand& command) {
    const std::vector<std::string>& files = command.files;
    const auto is_used = [&](const std::string& name) { return std::ranges::count(used, name) > 0; };
    bool compose = true;
    for (const std::string& name : files) {
      const Found* one = found_alone(name);
      if (one == nullptr && !(is_used(name) && sources.contains(name))) return std::nullopt;
      compose = compose && (one == nullptr || one->compose || command.kind == ProjectCommand::Kind::compose_up);
    }
    if (std::ranges::all_of(files, is_used)) return std::nullopt;
    const bool by_deploy = !compose && command.kind == ProjectCommand::Kind::deploy;
    stackfile::StackReading merged = pipeline::merge_stacks(
        sources, files, compose ? std::nullopt : inputs.variables,
        by_deploy ? pipeline::MergedBy::deploy : pipeline::MergedBy::compose, inputs.lacks_values);
    if (!merged.stack) return std::nullopt;
    return Found{.names = files, .stack = std::move(*merged.stack), .compose = compose, .is_rendered = !by_deploy};
  }

  /// Merges the files of each command, and takes them out of `folders`. A file stays there too if a command has it
  /// alone, or if only Compose is known to get a whole stack file.
  std::vector<Found> take_files_of_commands() {
    std::vector<Found> all;
    std::set<std::string> earlier(used.begin(), used.end()), taken, alone;
    for (const ProjectCommand& command : input.commands) {
      const bool is_variant =
          std::ranges::any_of(command.files, [&](const auto& name) { return earlier.contains(name); });
      earlier.insert(command.files.begin(), command.files.end());
      if (command.files.size() == 1) {
        alone.insert(command.files.front());
        if (Found* one = found_alone(command.files.front()))
          one->is_rendered = command.kind == ProjectCommand::Kind::rendered_by_compose;
      } else if (std::optional<Found> merged = merge_command(command)) {
        for (const std::string& name : command.files) {
          const Found* one = found_alone(name);
          if (one == nullptr || (merged->compose && !one->compose && has_all_images(one->stack))) continue;
          if (taken.insert(name).second) words.at(name).words += "; merged as in " + command.place;
          if (!merged->compose) linted.as_compose.erase(name);
        }
        merged->is_deployed = !is_variant;
        all.push_back(std::move(*merged));
      }
    }
    const auto is_taken = [&](const Found& one) {
      return taken.contains(one.names[0]) && !alone.contains(one.names[0]);
    };
    for (auto& [folder, found] : folders) std::erase_if(found, is_taken);
    return all;
  }

  /// docker compose reads both. A stack may be deployed without the override, unless that too is for a Swarm.
  void merge_override(std::vector<Found>& found) {
    std::vector<std::string> names;
    for (const Found& one : found) names.push_back(one.names.front());
    for (std::size_t i = 0; i < found.size(); ++i) {
      const std::string more = override_of(found[i].names.front(), names);
      const auto other = std::ranges::find(names, more);
      if (other == names.end()) continue;
      const std::size_t at = static_cast<std::size_t>(other - names.begin());
      if (found[at].compose != found[i].compose) continue;
      return merge(found, i, at);
    }
  }

  /// stack.yml and stack.prod.yml. With several additions to one file, or several files for one addition, it is unknown
  /// which are deployed together.
  void merge_addition(std::vector<Found>& found) {
    std::vector<std::pair<std::size_t, std::size_t>> pairs;
    for (std::size_t more = 0; more < found.size(); ++more) {
      if (has_all_images(found[more].stack)) continue;
      for (std::size_t base = 0; base < found.size(); ++base)
        if (!found[more].compose && !found[base].has_addition && !found[more].has_addition &&
            adds_to(found[more].stack, found[base].stack))
          pairs.emplace_back(base, more);
    }
    if (pairs.size() == 1) merge(found, pairs[0].first, pairs[0].second);
  }

  /// Returns `files`, followed by those of the `recipes` that define a service which the files lack.
  std::vector<std::string> with_needed_recipes(std::vector<std::string> files,
                                               const std::vector<std::string>& recipes) const {
    const auto count_missing = [&] {
      std::vector<model::GivenStack> texts;
      for (const std::string& name : files) texts.push_back({name, sources.find(name)->second});
      return stackfile::services_moved_from(texts).size();
    };
    for (const std::string& recipe : recipes) {
      const std::size_t missing = count_missing();
      files.push_back(recipe);
      if (count_missing() == missing) files.pop_back();
    }
    return files;
  }

  void merge(std::vector<Found>& found, std::size_t base, std::size_t more) {
    std::vector<std::string> recipes(found[base].names.begin() + 1, found[base].names.end());
    recipes.insert(recipes.end(), found[more].names.begin() + 1, found[more].names.end());
    const std::vector<std::string> both =
        with_needed_recipes({found[base].names.front(), found[more].names.front()}, recipes);
    stackfile::StackReading merged =
        found[more].compose
            ? pipeline::merge_stacks(sources, both, std::nullopt, pipeline::MergedBy::compose)
            : pipeline::merge_stacks(sources, both, inputs.variables, pipeline::MergedBy::deploy, inputs.lacks_values);
    if (!merged.stack) return;
    words.at(both[1]).words += "; merged into " + both[0];
    for (const std::string& recipe : recipes)
      if (std::ranges::count(both, recipe) == 0) --recipe_uses[recipe];
    if (found[base].compose && !found[more].compose) linted.as_compose.erase(both.front());
    found[base] = {
        .names = both, .stack = std::move(*merged.stack), .compose = found[more].compose, .has_addition = true};
    found.erase(found.begin() + static_cast<std::ptrdiff_t>(more));
  }
};

/// Takes the findings out, and counts those that comments silence.
std::vector<text::Finding> counted(rules::Checked checked, Linted& linted) {
  linted.allowed += static_cast<int>(checked.allowed.size());
  return std::move(checked.findings);
}

/// Those findings that hold for the kind of the file, each with the name of the file that it is in.
std::vector<text::Finding> own_findings(const Found& one, std::vector<text::Finding> findings) {
  std::erase_if(findings, [&](const text::Finding& finding) {
    const rules::Rule* rule = rules::find_rule(finding.rule);
    if (one.is_rendered && rule != nullptr && rule->refused && !holds_for_compose(one, finding) &&
        !is_refused_by_parser(one, finding))
      return true;
    return (finding.file != one.stack.file && std::ranges::count(one.names, finding.file) == 0) ||
           (one.compose && !holds_for_compose(one, finding) && !is_refused_by_parser(one, finding));
  });
  if (one.names.size() > 1) pipeline::name_origins(findings, one.names);
  return findings;
}

/// Lists the templates that were not read. If a repository has nothing else, each gets its hint.
void add_templates(const LintInput& input, Linted& linted) {
  const bool has_others = !input.order.empty() || !input.merged.empty() || !input.stacks.empty() ||
                          !std::ranges::all_of(linted.found, &FoundFile::left_alone);
  for (const std::string& name : input.unread) {
    if (!is_template_of_stack(name)) continue;
    linted.found.push_back({name, "a template of another program", has_others});
    if (!has_others) add_to(linted.findings, hint_on_incomplete(name, "its name says that it is a template"));
  }
}

/// Returns the names of the stack files that are only parts of a stack, and adds one hint for all of them.
std::set<std::string> excuse_parts(const FolderReader& reader) {
  std::vector<Definitions> files;
  for (const auto& [folder, found] : reader.folders)
    for (const Found& one : found) {
      files.push_back({one.names.front()});
      files.back().add(one.stack);
    }
  std::map<std::size_t, PartOfStack> parts = find_parts_of_stack(files);
  std::set<std::string> excused;
  std::erase_if(parts, [&](const auto& part) {
    const std::string &own = files[part.first].path, &other = files[part.second.supplier].path;
    const bool is_alone = is_deployed_without(own, other, reader.input);
    if (!is_alone) excused.insert(own);
    // The rules accept a definition in the same folder, so only the hint tells of that.
    return folder_of(own) != folder_of(other) && is_alone;
  });
  if (parts.empty()) return {};

  std::vector<std::string> names;
  for (const auto& [index, part] : parts) names.push_back(files[index].path);
  const PartOfStack& first = parts.begin()->second;
  std::string why = fmt::format("it lacks {}, which {} defines. So it looks like a part of one stack", first.lacks,
                                files[first.supplier].path);
  if (names.size() > 1) why += ", like " + text::folded({names.begin() + 1, names.end()}, 5);
  for (text::Finding& hint : hint_on_incomplete(names.front(), std::move(why))) {
    hint.guessed = true;
    reader.linted.findings.push_back(std::move(hint));
  }
  return excused;
}

using FindingPlaces = std::set<std::tuple<std::string, std::string, int, int>>;

/// Several commands may share a file with each other, or with a spec. Each of its findings is reported once.
void add_new_findings(std::vector<text::Finding> findings, const FolderReader& reader, FindingPlaces& known) {
  const auto place_of = [](const text::Finding& each) {
    return FindingPlaces::value_type(each.rule, each.file, each.where.line, each.where.column);
  };
  std::erase_if(findings, [&](const text::Finding& each) {
    return known.contains(place_of(each)) || std::ranges::count(reader.used, each.file) > 0;
  });
  for (const text::Finding& each : findings) known.insert(place_of(each));
  add_to(reader.linted.findings, std::move(findings));
}

/// Judges the files of each folder as one deployment, and appends those that are stack files to `stacks`.
void judge_folders(FolderReader& reader, const StackJudge& judge, std::vector<Found>& stacks) {
  std::vector<std::vector<stackfile::StackFile>> deployments;  // they borrow the stacks: a copy takes long
  std::vector<LooseFile> files;
  const std::set<std::string> parts = excuse_parts(reader);
  for (auto& [folder, found] : reader.folders) {
    std::ranges::copy_if(reader.of_specs, std::back_inserter(found),
                         [&name = folder](const Found& one) { return folder_of(one.names.front()) == name; });
    deployments.emplace_back().reserve(found.size());
    for (Found& one : found) {
      stackfile::look_up_sizes(one.stack, reader.inputs.size);
      if (!one.of_spec) add_to(reader.linted.findings, stackfile::look_up_env_files(one.stack, reader.inputs));
      one.stack.found = true;
      deployments.back().push_back(std::move(one.stack));
    }
    for (std::size_t i = 0; i < found.size(); ++i) {
      const bool is_stack = !found[i].compose && !found[i].of_spec;
      files.push_back(
          {deployments.back()[i], is_stack ? found[i].names : std::vector<std::string>(), deployments.back()});
    }
  }
  std::vector<rules::Checked> checked = judge.check(files);
  FindingPlaces known;
  auto result = checked.begin();
  auto deployment = deployments.begin();
  for (auto& [folder, found] : reader.folders) {
    auto stack = (deployment++)->begin();
    for (Found& one : found) {
      one.stack = std::move(*stack++);
      rules::Checked& own = *result++;
      if (one.of_spec) continue;
      std::vector<text::Finding> findings = own_findings(one, counted(std::move(own), reader.linted));
      const bool is_part = parts.contains(one.names.front());
      if (is_part) std::erase_if(findings, [](const auto& each) { return !is_error(each) || lacks_base(each); });
      const bool is_incomplete = is_part || excuse_incomplete(reader.incomplete, reader.input, one, findings);
      add_new_findings(std::move(findings), reader, known);
      one.stack.file = one.names.front();
      one.is_deployed = one.is_deployed && !is_incomplete && !reader.is_replaced_recipe(one.stack.file) &&
                        !judge.is_beside_list(one.stack.file);
      if (!one.compose) stacks.push_back(std::move(one));
    }
  }
}

}  // namespace

std::vector<stackfile::StackReading> read_stack_files(const text::Sources& sources,
                                                      const std::vector<std::string>& names) {
  std::vector<stackfile::StackReading> readings(names.size());
  on_all_cores(names.size(), [&](std::size_t i) {
    readings[i] = stackfile::read_stack_file(sources.find(names[i])->second, names[i]);
  });
  return readings;
}

FoundFiles::FoundFiles(const text::Sources& of, const std::vector<std::string>& found) : sources(of), files(found) {
  std::vector<std::string> of_swarms;
  std::ranges::copy_if(found, std::back_inserter(of_swarms),
                       [&](const std::string& name) { return may_be_part_of_dump(name, of.find(name)->second); });
  const auto has_nodes = [&](const std::string& name) {
    return recognize_text(name, of.find(name)->second).kind == FoundKind::dump;
  };
  const bool several = std::ranges::count_if(of_swarms, has_nodes) > 1;
  std::map<std::string, std::vector<std::string>> of_dumps;  // by folder, if there are several Swarms
  for (const std::string& name : of_swarms) of_dumps[several ? folder_of(name) : ""].push_back(name);
  std::map<std::string, std::string> joined_to;
  for (const auto& [folder, names] : of_dumps) {
    JoinedDump dump = join_dumps(of, names);
    if (dump.name.empty() || !has_nodes(dump.name)) continue;
    for (const std::string& part : dump.parts) joined_to[part] = dump.name;
    joined.emplace(dump.name, std::move(dump.text));
  }
  for (const std::string& name : found) {
    if (const auto whole = joined_to.find(name); whole != joined_to.end()) {
      words.push_back({name, "a part of the snapshot " + whole->second, false});
      continue;
    }
    const Recognized recognized = recognize_text(name, of.find(name)->second);
    if (recognized.kind == FoundKind::stack) {
      services.push_back(name);
      continue;
    }
    if (recognized.kind == FoundKind::spec) specs.push_back(name);
    if (recognized.kind == FoundKind::dump) dumps.push_back(name);
    words.push_back({name,
                     recognized.kind == FoundKind::spec   ? "a spec"
                     : recognized.kind == FoundKind::dump ? "a snapshot of a running Swarm"
                                                          : recognized.why,
                     recognized.kind == FoundKind::other});
  }
}

std::vector<std::string> FoundFiles::judge_services(std::vector<stackfile::StackFile> named,
                                                    const std::vector<std::string>& used,
                                                    const model::InputFiles& inputs, const StackJudge& judge,
                                                    const LintInput& input, Linted& linted) {
  if (files.empty() && input.unread.empty()) return {};
  FolderReader reader{sources, input, used, inputs, linted};
  reader.read_all(services);
  reader.merge_all();
  std::vector<Found> stacks;
  for (stackfile::StackFile& stack : named) stacks.push_back({{stack.file}, std::move(stack)});
  stacks.insert(stacks.end(), reader.of_specs.begin(), reader.of_specs.end());
  const std::size_t judged = stacks.size();
  judge_folders(reader, judge, stacks);
  add_to(linted.findings, counted(clashes(stacks, judged, inputs.today), linted));
  for (const FoundFile& word : words) reader.words[word.file] = word;
  for (const std::string& name : files) {
    linted.found.push_back(std::move(reader.words[name]));
    linted.found.back().file = name;
  }
  add_templates(input, linted);
  const auto meets_others = [&](const Found& one) {
    return judge.layout_of(one.stack.file) != nullptr || may_depend_on_others(one);
  };
  may_meet = !linted.as_compose.empty() || share_a_port(stacks) ||
             (services.size() > 1 && std::ranges::any_of(stacks, meets_others));
  std::vector<std::string> names, unlisted;
  std::set<std::string> seen(used.begin(), used.end());
  for (std::size_t i = judged; i < stacks.size(); ++i)
    for (const std::string& name : stacks[i].names)
      if (seen.insert(name).second) (judge.is_beside_list(stacks[i].names.front()) ? unlisted : names).push_back(name);
  if (!unlisted.empty())
    linted.looked_at.push_back(
        fmt::format("No [stacks.NAME] lists these files, so they were checked without a layout: {}.",
                    text::visible_text(text::folded(unlisted, 3))));
  return names;
}

}  // namespace planner::lint
